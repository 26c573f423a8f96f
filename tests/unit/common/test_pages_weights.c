/*
 * test_pages_weights.c: officials are shown the voters' weights before they sign the ballot or a
 * correction of the roll.
 */
#include "common/audit/audit.h"
#include "common/base/file.h"
#include "common/base/writer.h"
#include "common/desk/review/pages.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static char said[1 << 14];
static int terminal;

/* Redirects standard output to a file, and supplies an Enter for each page. */
static void begin_capture(void)
{
	FILE *f = fopen(scratch_path("said"), "we");

	assert_non_null(f);
	(void)fflush(stdout);
	terminal = dup(STDOUT_FILENO);
	assert_true(terminal >= 0 && dup2(fileno(f), STDOUT_FILENO) == STDOUT_FILENO);
	assert_int_equal(fclose(f), 0);
	assert_int_equal(file_write(scratch_path("typed"), "\n\n\n\n", 4, FILE_REPLACE, FILE_PUBLIC),
	                 ST_OK);
	assert_non_null(freopen(scratch_path("typed"), "r", stdin));
}

/* Restores standard output, and stores the captured text in `said`, with its lines joined. */
static void end_capture(void)
{
	uint8_t *text;
	size_t len, end = 0;

	(void)fflush(stdout);
	assert_int_equal(dup2(terminal, STDOUT_FILENO), STDOUT_FILENO);
	assert_int_equal(close(terminal), 0);
	assert_int_equal(file_read(scratch_path("said"), &text, &len, sizeof(said) - 1), ST_OK);
	for (size_t i = 0; i < len; i++)
		if ((text[i] != ' ' && text[i] != '\n') || (end > 0 && said[end - 1] != ' '))
			said[end++] = text[i] == '\n' ? ' ' : (char)text[i];
	said[end] = '\0';
	free(text);
}

static struct town *make(const char *more)
{
	char definition[4096];

	assert_in_range(snprintf(definition, sizeof(definition), "{%s%s", more, ACTS_TOWN + 1), 1,
	                sizeof(definition) - 1);
	return acts_town(definition, PHASE_ENROL, 4, 4);
}

/* The first voter's card is replaced by one of this weight. */
static void show_heavier(struct town *t, uint32_t weight)
{
	static uint8_t tx[1 << 12];
	struct credential fresh;
	struct roll_entry first;
	uint8_t entry[64];
	struct draft_change change = { .struck_count = 1, .added = entry, .added_count = 1 };
	struct roll *next;
	struct fault fault = { 0 };
	struct proposal p;
	struct writer w;

	roll_at(election_roll(t->e), 0, &first);
	change.struck = first.key;
	town_credential(t, &fresh);
	writer_init(&w, entry, sizeof(entry));
	roll_entry_write(&w, t->m->suite, &(struct roll_entry){ .key = fresh.key_bytes,
	                                                        .weight = weight });
	assert_int_equal(draft_roll(&p, tx, sizeof(tx), &next, election_roll(t->e), &change, &fault),
	                 ST_OK);
	begin_capture();
	assert_int_equal(pages_motion(t->e, &p), ST_OK);
	end_capture();
	roll_free(next);
}

static void signers_see_how_votes_are_counted(void **state)
{
	struct town *t = make("\"weights_reveal\": \"accepted\", ");

	begin_capture();
	assert_int_equal(pages_ballot(t->m, NULL), ST_OK);
	end_capture();
	assert_non_null(strstr(said, "some votes count more than others"));
	assert_non_null(strstr(said, "Mayor [choose 1 of 2, or blank] votes are weighted"));
	acts_town_free(t);
}

/* The rule is part of the signed manifest, so the review page must show it. */
static void signers_see_the_outcome_rule(void **state)
{
	static const char RULE[] = "\"needed\": \"two-thirds\", \"needed_of\": \"ballots\", "
	                           "\"seats\": 1, \"tie\": \"lot\", \"quorum\": 4, \"order\": "
	                           "\"rotated\", \"id\": \"mayor\"";
	const char *at = strstr(ACTS_TOWN, "\"id\": \"mayor\"");
	char definition[4096];
	struct town *t;

	assert_non_null(at);
	assert_in_range(snprintf(definition, sizeof(definition), "%.*s%s%s", (int)(at - ACTS_TOWN),
	                         ACTS_TOWN, RULE, at + strlen("\"id\": \"mayor\"")), 1,
	                sizeof(definition) - 1);
	*strstr(definition, "2") = '3';   /* the format */
	t = acts_town(definition, PHASE_ENROL, 4, 4);
	begin_capture();
	assert_int_equal(pages_ballot(t->m, NULL), ST_OK);
	end_capture();
	assert_non_null(strstr(said, "To win, a name needs at least two thirds of all ballots, "
	                             "including blank ones. An abstention has the same effect as a "
	                             "vote against. A "
	                             "tie does not reach this majority, so no lot is drawn. "
	                             "With fewer than 4 "
	                             "ballots nothing is decided. The name that appears first on "
	                             "the ballot varies from one voting card to another."));
	acts_town_free(t);
}

static void signers_see_the_total_weight_before_and_after_a_correction(void **state)
{
	struct town *t = make("\"weights_reveal\": \"accepted\", ");

	show_heavier(t, 900000);
	assert_non_null(strstr(said, "all votes changes from 8 to 900007."));
	acts_town_free(t);
}

static void equal_weights_are_not_mentioned(void **state)
{
	struct town *t = make("");

	begin_capture();
	assert_int_equal(pages_ballot(t->m, NULL), ST_OK);
	end_capture();
	assert_non_null(strstr(said, "Mayor [choose 1 of 2, or blank]"));
	assert_null(strstr(said, "eigh"));
	show_heavier(t, 1);
	assert_non_null(strstr(said, "number of voters changes from 8 to 8."));
	assert_null(strstr(said, "times"));
	acts_town_free(t);
}

/* A budget is counted both unweighted and by shares with one decimal. */
static void both_counts_are_shown_with_their_decimals(void **state)
{
	const struct audit_options options = { .jobs = 1 };
	FILE *f = fopen("tests/compat/v2/borough.kalpis", "re");
	struct audit a;

	assert_non_null(f);
	assert_int_equal(audit_run(&a, f, &options), ST_OK);
	assert_int_equal(fclose(f), 0);
	begin_capture();
	pages_result(a.election);
	end_capture();
	assert_non_null(strstr(said, "Unweighted: every ballot counts the same. Parks 5 Roads 4 "
	                             "Budget In points. Weighted: some voters have more votes than "
	                             "others. Votes are counted in share. Parks 0.6 Roads 0.7"));
	audit_free(&a);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(signers_see_how_votes_are_counted),
		cmocka_unit_test(signers_see_the_outcome_rule),
		cmocka_unit_test(signers_see_the_total_weight_before_and_after_a_correction),
		cmocka_unit_test(equal_weights_are_not_mentioned),
		cmocka_unit_test(both_counts_are_shown_with_their_decimals),
	};

	return cmocka_run_group_tests(tests, NULL, scratch_end);
}
