/*
 * test_hand_count.c: the findings of docs/spec/hall.md 7.4, by exhaustive search. Each election has
 * three kinds of ballot. Every electronic count of it meets every box of papers, and each finding
 * is held against every way in which that box could have lost or gained papers.
 */
#include "common/audit/hand_count/verdict.h"
#include "common/audit/result_count.h"
#include "common/audit/run_off.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

enum { OPTIONS = 3, KINDS = 3, BALLOTS = 8, SIDE = BALLOTS + 3, ROLL = 12 };

#define EACH(v, size) \
	for ((v)[0] = 0; (v)[0] <= (size); (v)[0]++) \
		for ((v)[1] = 0; (v)[2] = (size) - (v)[0] - (v)[1], (v)[2] >= 0; (v)[1]++)

struct rule {
	const char *name, *ranked;
	uint8_t kind[KINDS][OPTIONS]; /* marks, points or ranks; all zeros is blank */
	struct outcome_rule outcome;
	uint32_t max, each_max;
};

static const uint32_t SIZES[OPTIONS] = { 3, 3, 3 }, COSTS[OPTIONS] = { 2, 2, 1 };
static const struct outcome_category FIRST_TWO = { .has = { true, true }, .max = 1 };

#define SINGLE \
	{ \
		{ 1, 0, 0 }, { 0, 1, 0 }, \
		{ \
			0, 0, 1 \
		} \
	}
#define WITH_BLANK \
	{ \
		{ 1, 0, 0 }, { 0, 1, 0 }, \
		{ \
			0, 0, 0 \
		} \
	}
#define SEVERAL \
	{ \
		{ 1, 1, 0 }, { 0, 1, 1 }, \
		{ \
			1, 0, 0 \
		} \
	}
#define RANKINGS \
	{ \
		{ 1, 0, 2 }, { 0, 1, 0 }, \
		{ \
			0, 2, 1 \
		} \
	}
#define LISTS(by) \
	{ \
		.seats = 3, .apportion = { by, 10, .lists_len = OPTIONS, .sizes = SIZES } \
	}

static const struct rule RULES[] = {
	{ "most votes", NULL, SINGLE, { .seats = 1 }, 1, 1 },
	{ "half", NULL, WITH_BLANK, { .seats = 1, .needed = NEEDED_HALF }, 1, 1 },
	{ "half, of three", NULL, SINGLE, { .seats = 1, .needed = NEEDED_HALF }, 1, 1 },
	{ "two thirds of the ballots",
	  NULL,
	  WITH_BLANK,
	  { .seats = 1, .needed = NEEDED_TWO_THIRDS, .base = BASE_BALLOTS },
	  1,
	  1 },
	{ "half of the roll",
	  NULL,
	  SINGLE,
	  { .seats = 1, .needed = NEEDED_HALF, .base = BASE_ROLL },
	  1,
	  1 },
	{ "a quorum", NULL, SINGLE, { .seats = 1, .quorum = BALLOTS - 1 }, 1, 1 },
	{ "two seats", NULL, SEVERAL, { .seats = 2 }, 2, 1 },
	{ "points", NULL, { { 2, 0, 0 }, { 0, 1, 1 }, { 1, 2, 0 } }, { .seats = 1 }, 3, 2 },
	{ "a cap", NULL, SEVERAL, { .seats = 2, .categories_len = 1, .categories = &FIRST_TWO }, 2, 1 },
	{ "a budget", NULL, SEVERAL, { .seats = 3, .budget = { 3, false, COSTS } }, 2, 1 },
	{ "re-opening", NULL, SINGLE, { .seats = 1, .has_reopen = true, .reopen = 2 }, 1, 1 },
	{ "no rule", NULL, SINGLE, { .seats = 0 }, 1, 1 },
	{ "D'Hondt", NULL, SINGLE, LISTS(METHOD_DHONDT), 1, 1 },
	{ "Sainte-Lague", NULL, SINGLE, LISTS(METHOD_SAINTE_LAGUE), 1, 1 },
	{ "Hare", NULL, SINGLE, LISTS(METHOD_HARE), 1, 1 },
	{ "instant run-off", "stv", RANKINGS, { .seats = 1 }, 2, 1 },
	{ "STV", "stv", RANKINGS, { .seats = 2 }, 2, 1 },
	{ "Meek", "meek", RANKINGS, { .seats = 2 }, 2, 1 },
	{ "Schulze", "schulze", RANKINGS, { .seats = 1 }, 2, 1 },
	{ "Borda", "borda", RANKINGS, { .seats = 1 }, 2, 1 },
};

static const struct rule *rule;
static struct manifest_option options[OPTIONS];
static struct manifest_contest contest;
static struct manifest manifest = { .contests = &contest, .contests_len = 1, .posts_len = 1 };
static struct result *terms;
static unsigned int outcome[SIDE][SIDE][SIDE];
static unsigned long found[FINDING_IDENTICAL + 1];

static struct hand_totals add_up(const int v[static KINDS])
{
	struct hand_totals t = { .papers = 0 };

	for (int k = 0; k < KINDS; k++) {
		uint8_t marks[RANKING_OPTIONS_MAX] = { 0 };

		memcpy(marks, rule->kind[k], OPTIONS);
		if (rule->ranked != NULL && v[k] > 0)
			assert_int_equal(hand_totals_add_ranks(&t, &contest, marks, (uint32_t)v[k]), ST_OK);
		if (rule->ranked != NULL)
			continue;
		t.papers += (uint32_t)v[k];
		t.blank += marks[0] + marks[1] + marks[2] == 0 ? (uint32_t)v[k] : 0;
		for (int i = 0; i < OPTIONS; i++)
			t.votes[i] += (uint64_t)(marks[i] * v[k]);
	}
	return t;
}

static struct result_contest *count(const int v[static KINDS])
{
	struct hand_totals t = add_up(v);
	struct result_contest *c;

	assert_int_equal(hand_recount(&c, terms->contests, &t), ST_OK);
	hand_totals_free(&t);
	return c;
}

static bool is_in_run_off(const struct result_contest *c, int option)
{
	struct run_off next;

	run_off_find(&next, c);
	for (uint16_t i = 0; i < next.len; i++)
		if (next.options[i] == option)
			return true;
	return false;
}

static unsigned int outcome_of(const int v[static KINDS])
{
	struct result_contest *c = count(v);
	unsigned int bits = c->outcome.kind;

	for (uint16_t i = 0; i < OPTIONS; i++)
		bits = bits << 6 | c->outcome.list[i].seats << 4 | (unsigned int)c->option[i].status << 1 |
		       (!c->has_outcome && v[i] >= v[0] && v[i] >= v[1] && v[i] >= v[2]);
	for (int i = 0; i < OPTIONS; i++)
		bits = bits << 1 | (run_off_missed_seats(c) > 0 && is_in_run_off(c, i));
	hand_recount_free(c);
	return bits;
}

static void begin(const struct rule *r)
{
	int v[KINDS];

	rule = r;
	contest = (struct manifest_contest){ .type = r->ranked != NULL ? CONTEST_RANKED :
		                                                             CONTEST_CHOOSE,
		                                 .rule = count_find(r->ranked),
		                                 .blank = true,
		                                 .max = r->max,
		                                 .each_max = r->each_max,
		                                 .count = COUNT_HEADS,
		                                 .has_outcome = r->ranked == NULL && r->outcome.seats > 0,
		                                 .outcome = r->outcome,
		                                 .options = options,
		                                 .choices = options,
		                                 .sure_len = OPTIONS,
		                                 .options_len = OPTIONS,
		                                 .ciphertexts_len = OPTIONS + 1 };
	contest.outcome.is_format7 = contest.outcome.is_format8 = true;
	assert_non_null(terms = calloc(1, sizeof(*terms)));
	terms->manifest = &manifest;
	assert_int_equal(result_begin_contests(terms), ST_OK);
	terms->contests->roll[0][0] = ROLL;
	for (int size = 0; size < SIDE; size++)
		EACH(v, size) outcome[v[0]][v[1]][v[2]] = outcome_of(v);
}

static enum statement_finding finding(const struct result_contest *electronic,
                                      const int papers[static KINDS], uint32_t least, uint32_t most)
{
	const struct hand_question q = { .named = OPTIONS, .least = least, .most = most };
	struct hand_totals t = add_up(papers);
	enum statement_finding f;

	assert_int_equal(hand_verdict(&f, electronic, &t, &q), ST_OK);
	hand_totals_free(&t);
	return f;
}

/* `own` are the voters' own papers, and the box is `p`. */
static bool may_become(const int own[static KINDS], const int p[static KINDS], int missing,
                       int extra)
{
	for (int k = 0; k < KINDS; k++)
		*(own[k] > p[k] ? &missing : &extra) -= abs(own[k] - p[k]);
	return missing >= 0 && extra >= 0;
}

static void check_box(const struct result_contest *electronic, const int e[static KINDS],
                      const int p[static KINDS], int most)
{
	const int size = p[0] + p[1] + p[2];
	const int missing = most > size ? most - size : 0, extra = size > BALLOTS ? size - BALLOTS : 0;
	const enum statement_finding f = finding(electronic, p, BALLOTS, (uint32_t)most);
	const bool is_same = outcome[p[0]][p[1]][p[2]] == outcome[e[0]][e[1]][e[2]];
	int own[KINDS];

	found[f]++;
	if ((missing + extra == 0 && (is_same ? f < FINDING_AGREE_NOT_CERTAIN : f != FINDING_DIFFER)) ||
	    (may_become(e, p, 0, 0) && f != FINDING_IDENTICAL) ||
	    (f == FINDING_IDENTICAL && (size != BALLOTS || !is_same)) ||
	    (f == FINDING_DIFFER && (is_same || may_become(e, p, missing, extra))) ||
	    (rule == &RULES[0] && f != FINDING_DIFFER && !is_same && p[0] > e[0] + extra) ||
	    (f == FINDING_AGREE_NOT_CERTAIN && !is_same))
		fail_msg("%s: %d %d %d against papers %d %d %d", rule->name, e[0], e[1], e[2], p[0], p[1],
		         p[2]);
	for (int n = BALLOTS; f == FINDING_AGREE && n <= most; n++)
		EACH(own, n)
	if (may_become(own, p, missing, extra) &&
	    outcome[own[0]][own[1]][own[2]] != outcome[e[0]][e[1]][e[2]])
		fail_msg("%s: %d %d %d agrees with %d %d %d", rule->name, e[0], e[1], e[2], p[0], p[1],
		         p[2]);
}

static void missing_or_extra_papers_never_make_a_finding_false(void **state)
{
	/* The papers in the box, and the signatures. */
	static const int BOXES[][2] = { { BALLOTS, BALLOTS },     { BALLOTS - 1, BALLOTS },
		                            { BALLOTS - 2, BALLOTS }, { BALLOTS + 1, BALLOTS },
		                            { BALLOTS, BALLOTS + 1 }, { BALLOTS + 1, BALLOTS + 2 } };
	int e[KINDS], p[KINDS];

	for (size_t r = 0; r < sizeof(RULES) / sizeof(RULES[0]); r++) {
		begin(&RULES[r]);
		EACH(e, BALLOTS)
		{
			struct result_contest *electronic = count(e);

			for (size_t i = 0; i < sizeof(BOXES) / sizeof(BOXES[0]); i++)
				EACH(p, BOXES[i][0]) check_box(electronic, e, p, BOXES[i][1]);
			hand_recount_free(electronic);
		}
		result_free(terms);
	}
	for (int f = FINDING_DIFFER; f <= FINDING_IDENTICAL; f++) {
		print_message("finding %d: %lu times\n", f, found[f]);
		assert_true(found[f] > 0);
	}
}

static void check_one_missing(const int e[static KINDS])
{
	struct result_contest *electronic = count(e);
	const uint32_t size = (uint32_t)(e[0] + e[1] + e[2]);
	unsigned int findings = 0;

	for (int k = 0; k < KINDS; k++)
		if (e[k] > 0)
			findings |= 1U << finding(electronic,
			                          (const int[]){ e[0] - (k == 0), e[1] - (k == 1),
			                                         e[2] - (k == 2) },
			                          size, size);
	if ((findings & (findings - 1)) != 0)
		fail_msg("%s: %d %d %d", rule->name, e[0], e[1], e[2]);
	hand_recount_free(electronic);
}

static void the_finding_never_shows_what_one_missing_paper_said(void **state)
{
	int e[KINDS];

	for (size_t r = 0; r < sizeof(RULES) / sizeof(RULES[0]); r++) {
		begin(&RULES[r]);
		for (int size = 2; size <= 16; size++)
			EACH(e, size) check_one_missing(e);
		check_one_missing((const int[]){ 30, 29, 0 });
		result_free(terms);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(missing_or_extra_papers_never_make_a_finding_false),
		cmocka_unit_test(the_finding_never_shows_what_one_missing_paper_said),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
