/*
 * test_unused_cards.c: `voter-observer unused` detects votes that were cast with uncollected cards.
 * The generator of codes is wrapped, so that the test knows them.
 */
#include "common/base/file.h"
#include "common/text/hex.h"
#include "tests/unit/lib/attack.h"
#include "tests/unit/lib/scratch.h"
#include "tests/unit/lib/test.h"
#include "voter-client/observer/observer.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct observer_options opt;

static struct credential_code codes[64];
static size_t count;
static const char *line_end = "\n";
static bool is_unknown;          /* the election's fingerprint is not given */

void __real_credential_code_generate(struct credential_code *out);
void __wrap_credential_code_generate(struct credential_code *out);
void __wrap_credential_code_generate(struct credential_code *out)
{
	__real_credential_code_generate(out);
	assert_true(count < sizeof(codes) / sizeof(codes[0]));
	codes[count++] = *out;
}

/* Writes these voters' codes to a file. The list ends with -1. */
static void put_cards(struct town *t, const int *voters)   /* town: an election in memory */
{
	char text[CREDENTIAL_CODE_TEXT];
	FILE *f = fopen(scratch_path("cards"), "wb");

	assert_non_null(f);
	for (; *voters >= 0; voters++) {
		struct credential c;
		size_t i = 0;

		do
			assert_int_equal(credential_derive(&c, t->m->suite, t->m->election_id, &codes[i]),
			                 ST_OK);
		while (*voters < (int)t->voters && memcmp(c.key_bytes, t->voter[*voters].key_bytes, 32) != 0
		       && ++i < count);
		assert_true(i < count);
		credential_code_format(text, &codes[*voters < (int)t->voters ? i : count - 1]);
		assert_true(fprintf(f, "%s%s", text, line_end) > 0);
	}
	assert_int_equal(fclose(f), 0);
}

/* Runs the command on these voters' cards. Returns its exit code, and its output in `said`. */
static int ask(enum election_phase phase, const int *voters, char said[static 4096])
{
	static char archive[SCRATCH_PATH_BYTES], cards[SCRATCH_PATH_BYTES];
	struct credential not_enrolled;
	char print[65];
	struct town *t;
	uint8_t *text;
	size_t len;
	int code, terminal = dup(STDOUT_FILENO);
	FILE *f;

	count = 0;
	t = attack_town(ATTACK_NEVER, phase);   /* an election without revoting */
	town_credential(t, &not_enrolled);
	put_cards(t, voters);
	(void)snprintf(archive, sizeof(archive), "%s", scratch_path("archive"));
	(void)snprintf(cards, sizeof(cards), "%s", scratch_path("cards"));
	f = fopen(archive, "wb");
	assert_non_null(f);
	town_archive(t, f, 4);
	assert_int_equal(fclose(f), 0);
	hex_encode(print, t->m->election_id, sizeof(t->m->election_id));
	opt.fingerprint = is_unknown ? NULL : print;
	opt.archive = archive;
	opt.file = cards;
	(void)fflush(stdout);
	assert_non_null(freopen(scratch_path("said"), "we", stdout));
	code = run_unused();
	(void)fflush(stdout);
	assert_true(dup2(terminal, STDOUT_FILENO) == STDOUT_FILENO);
	assert_int_equal(close(terminal), 0);
	assert_int_equal(file_read(scratch_path("said"), &text, &len, 4095), ST_OK);
	memcpy(said, text, len + 1);
	free(text);
	attack_town_free(t);
	return code;
}

/* Voters 1, 2 and 5 have a ballot. */
static void cards_with_which_somebody_voted_are_named(void **state)
{
	char said[4096];

	assert_int_equal(ask(PHASE_ENDED, (const int[]){ 0, 1, 3, 5, 6, -1 }, said), CLI_NO);
	assert_non_null(strstr(said, "cards=5\nvoted=2\ntwice=0\nunknown=0\n"));
	assert_non_null(strstr(said, "SOMEBODY HAS VOTED"));
}

static void unused_cards_give_one_sentence(void **state)
{
	char said[4096];

	assert_int_equal(ask(PHASE_ENDED, (const int[]){ 0, 3, 4, -1 }, said), CLI_YES);
	assert_non_null(strstr(said, "Nobody has voted with any of the 3 cards."));
	assert_int_equal(ask(PHASE_ENDED, (const int[]){ 0, -1 }, said), CLI_YES);
	assert_non_null(strstr(said, "Nobody has voted with this card."));
}

/* Of eight voters, 0, 3, 4, 6 and 7 have no ballot. */
static void unused_cards_that_were_not_shown_are_counted(void **state)
{
	char said[4096];

	assert_int_equal(ask(PHASE_ENDED, (const int[]){ 0, -1 }, said), CLI_YES);
	assert_non_null(strstr(said, "4 unused cards were not shown."));
	assert_int_equal(ask(PHASE_ENDED, (const int[]){ 0, 3, 4, 6, 7, -1 }, said), CLI_YES);
	assert_null(strstr(said, "not shown"));
	assert_non_null(strstr(said, "register"));
	assert_int_equal(ask(PHASE_ENDED, (const int[]){ -1 }, said), CLI_UNSURE);
	assert_non_null(strstr(said, "5 unused cards were not shown."));
	assert_null(strstr(said, "Nobody has voted"));
}

static void duplicate_and_unknown_cards_are_reported(void **state)
{
	char said[4096];

	assert_int_equal(ask(PHASE_ENDED, (const int[]){ 0, 3, 0, 99, -1 }, said), CLI_UNSURE);
	assert_non_null(strstr(said, "cards=3\nvoted=0\ntwice=1\nunknown=1\n"));
	assert_non_null(strstr(said, "1 card is not in this vote's record"));
	assert_non_null(strstr(said, "Nobody has voted with the other 2 cards."));
}

static void a_file_from_windows_is_read(void **state)
{
	char said[4096];

	line_end = "\r\n\xef\xbb\xbf";
	assert_int_equal(ask(PHASE_ENDED, (const int[]){ 0, 3, 4, -1 }, said), CLI_YES);
	line_end = "\n";
	assert_non_null(strstr(said, "cards=3\n"));
}

/* Anybody with the codes could have forged this archive. */
static void there_is_no_verdict_without_the_fingerprint(void **state)
{
	char said[4096];

	is_unknown = true;
	assert_int_equal(ask(PHASE_ENDED, (const int[]){ 0, -1 }, said), CLI_UNSURE);
	is_unknown = false;
	assert_null(strstr(said, "cards="));
}

static void while_people_vote_no_card_is_read(void **state)
{
	char said[4096];

	assert_int_not_equal(ask(PHASE_OPEN, (const int[]){ 0, -1 }, said), CLI_YES);
	assert_null(strstr(said, "cards="));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(cards_with_which_somebody_voted_are_named),
		cmocka_unit_test(unused_cards_give_one_sentence),
		cmocka_unit_test(unused_cards_that_were_not_shown_are_counted),
		cmocka_unit_test(duplicate_and_unknown_cards_are_reported),
		cmocka_unit_test(a_file_from_windows_is_read),
		cmocka_unit_test(there_is_no_verdict_without_the_fingerprint),
		cmocka_unit_test(while_people_vote_no_card_is_read),
	};

	return cmocka_run_group_tests(tests, NULL, scratch_end);
}
