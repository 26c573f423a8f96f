/*
 * test_slate.c: the guarantees of docs/spec/slate.md §4 on drawn slates, with every counting rule,
 * caps, re-opening, weights, ties, uncontested posts and random decisions.
 */
#include "common/audit/result_count.h"
#include "tests/unit/lib/count_trial.h"

#include <stdlib.h>
#include <string.h>

enum { POSTS = 4, PEOPLE = 9, DECISIONS = 8 };
enum method { PLURALITY, APPROVAL, BOTH_COUNTS, STV, MEEK, SCHULZE, BORDA, METHODS };

static const char *const PERSON[PEOPLE] = { "a", "b", "c", "d", "e", "f", "g", "h", "i" };
static struct manifest manifest;
static struct manifest_contest contest[POSTS];
static struct manifest_option option[POSTS][OPTIONS];
static struct trial trial[POSTS];
static enum method method[POSTS];
static unsigned int recounts, moves, waits, left_out;

static void draw_contest(unsigned int index)
{
	static const char *const RULE[METHODS] = { [STV] = "stv", "meek", "schulze", "borda" };
	struct trial *e = &trial[index];
	struct outcome_rule *o = &e->limits;

	*e = trial_draw(count_find(RULE[method[index]]));
	o->is_format8 = true;
	o->seats = 1 + below(3);
	o->has_reopen = below(3) == 0;
	o->reopen = (uint16_t)(o->has_reopen ? e->options - 1 : 0);
	o->no_further_places = o->has_reopen && ((method[index] == MEEK && o->seats > 1) ||
	                                         (method[index] == STV && below(4) == 0));
	o->categories = e->category;
	o->categories_len = (uint16_t)(o->no_further_places || method[index] == BOTH_COUNTS ? 0 :
	                               below(3));
	for (unsigned int k = 0; k < o->categories_len; k++) {
		e->category[k].max = 1;
		for (uint16_t i = 0; i < e->options; i++)
			e->category[k].has[i] = !outcome_is_reopen(o, i) && below(3) == 0;
	}
	contest[index] = (struct manifest_contest){
		.type = e->rule != NULL ? CONTEST_RANKED : CONTEST_CHOOSE, .rule = e->rule, .blank = true,
		.has_outcome = e->rule == NULL, .outcome = *o, .options_len = e->options };
}

/* Every other slate ends with an uncontested post, which is counted at a random position. */
static void draw_slate(enum method main)
{
	manifest = (struct manifest){ .contests = contest, .posts_len = POSTS,
	                              .contests_len = (uint16_t)(POSTS - below(2)),
	                              .counts_again = below(4) > 0 };
	for (uint8_t p = 0; p < POSTS; p++) {
		const unsigned int at = p < manifest.contests_len ? p : below(POSTS);
		const unsigned int first = below(PEOPLE);

		method[p] = below(4) == 0 ? (enum method)below(METHODS) : main;
		draw_contest(p);
		if (p >= manifest.contests_len)
			contest[p] = (struct manifest_contest){ .is_uncontested = true, .outcome.seats = 2,
			                                        .options_len = (uint16_t)below(3) };
		contest[p].options = option[p];
		contest[p].is_post = true;
		for (uint16_t i = 0; i < OPTIONS; i++)
			option[p][i].person = outcome_is_reopen(&contest[p].outcome, i) ? NULL :
			                      PERSON[(first + i) % PEOPLE];
		memmove(manifest.counting_order + at + 1, manifest.counting_order + at, p - at);
		manifest.counting_order[at] = p;
	}
}

/* In the weighted count, the ballots of pile k have the weight k + 1. */
static void fill_counts(struct result_contest *c)
{
	const struct trial *e = &trial[c->index];
	const unsigned int marks = method[c->index] == PLURALITY ? 1 : 3;

	c->ways = method[c->index] == BOTH_COUNTS ? 2 : 1;
	for (size_t w = 0; w < c->ways; w++) {
		uint64_t *counts = c->total_counts + w * (OPTIONS + 1);

		for (unsigned int k = 0; k < e->piles; k++)
			for (unsigned int i = 0; i < marks && i < e->pile[k].ranking.len; i++)
				counts[1 + e->pile[k].ranking.option[i]] += e->pile[k].papers * (1 + w * k);
		c->view[w] = c->total[w] = (struct view){ .contest = c->contest, .counts = counts };
	}
	c->has_rounds = e->rule != NULL && e->rule->encoding == ENCODING_RANKINGS;
	c->has_pairs = e->rule != NULL && !c->has_rounds;
	assert_non_null(c->piles = malloc(sizeof(e->pile)));
	memcpy(c->piles, e->pile, sizeof(e->pile));
	c->piles_len = e->piles;
	for (unsigned int i = 0; i < e->options; i++)
		for (unsigned int j = 0; j < e->options; j++)
			c->pairs.before[i][j] = preferring(e, i, j);
}

static struct result *count_slate(void)
{
	struct result *r = calloc(1, sizeof(*r));

	assert_non_null(r);
	r->manifest = &manifest;
	assert_int_equal(result_begin_contests(r), ST_OK);
	for (uint16_t p = 0; p < r->contests_len; p++)
		fill_counts(&r->contests[p]);
	assert_int_equal(result_count_all(r), ST_OK);
	return r;
}

/* Finds the position in the counting order of each person's post, or POSTS. It checks that nobody
 * holds two, and that no seat or cap is exceeded. */
static void find_holders(unsigned int held[static PEOPLE], const struct result *r)
{
	for (unsigned int i = 0; i < PEOPLE; i++)
		held[i] = POSTS;
	for (unsigned int at = 0; at < POSTS; at++) {
		const struct result_contest *c = &r->contests[manifest.counting_order[at]];
		unsigned int elected = 0, in_category[CATEGORIES] = { 0 };

		for (uint16_t i = 0; i < c->contest->options_len; i++) {
			if (c->option[i].status != RESULT_ELECTED)
				continue;
			assert_int_equal(held[c->contest->options[i].person[0] - 'a'], POSTS);
			held[c->contest->options[i].person[0] - 'a'] = at;
			assert_true(++elected <= c->rule.seats);
			for (unsigned int k = 0; k < c->rule.categories_len; k++)
				assert_true((in_category[k] += c->rule.categories[k].has[i]) <= 1);
		}
	}
}

/* Prefers an option on which the decision has an effect. */
static uint16_t draw_option(const struct result_contest *c, enum decision_kind kind)
{
	const enum result_status wanted = kind == DECISION_LOT ? RESULT_TIED : RESULT_ELECTED;
	uint16_t i = (uint16_t)below(c->contest->options_len);

	for (unsigned int n = 0; n < 8 && c->option[i].status != wanted; n++)
		i = (uint16_t)below(c->contest->options_len);
	return i;
}

static void decide_and_check(struct result *r, const struct result_contest *c)
{
	const enum decision_kind kind = below(10) == 0 ? DECISION_ANNULLED :
	                                below(2) == 0 ? DECISION_LOT : DECISION_DECLINED;
	const uint16_t subject = draw_option(c, kind);
	unsigned int before[PEOPLE], after[PEOPLE], moved = 0;

	find_holders(before, r);
	assert_int_equal(result_decide(r, kind, c->index, subject), ST_OK);
	find_holders(after, r);
	for (unsigned int i = 0; i < PEOPLE; i++) {
		const bool leaves = kind != DECISION_LOT &&
		                    c->contest->options[subject].person == PERSON[i];

		assert_true(after[i] <= before[i] ||
		            (leaves && manifest.counting_order[before[i]] == c->index));
		moved += after[i] < before[i] && before[i] < POSTS;
	}
	moves += moved;
	assert_true(manifest.counts_again || moved == 0);
	for (uint16_t post = MANIFEST_NONE, mover; result_next_mover(r, &post, &mover);)
		moved -= r->contests[post].won_in[mover] > 0;   /* the others are tied */
	assert_int_equal(moved, 0);
}

static void nobody_holds_two_posts_or_loses_one_by_a_decline(void **state)
{
	for (enum method main = 0; main < METHODS; main++) {
		recounts = moves = waits = left_out = 0;
		for (unsigned int n = effort(1000, 20000); n > 0; n--) {
			struct result *r;

			draw_slate(main);
			r = count_slate();
			for (const struct result_contest *c = r->contests; c < r->contests + POSTS; c++) {
				waits += c->waits_for != MANIFEST_NONE;
				left_out += c->option[0].reason == RESULT_BY_OTHER_POST;
			}
			for (unsigned int k = 0; k < DECISIONS; k++) {
				const struct result_contest *c = &r->contests[below(POSTS)];

				if (c->contest->options_len > 0)
					decide_and_check(r, c);
			}
			for (const struct result_contest *c = r->contests; c < r->contests + POSTS; c++)
				recounts += c->previous != NULL;
			result_free(r);
		}
		print_message("method %d: %u left out, %u waited, %u counted again, %u moved up\n",
		              (int)main, left_out, waits, recounts, moves);
		assert_true(left_out > 0 && waits > 0 && recounts > 0 && moves > 0);
	}
}

/* Draws a lot for every option, once for each seat. */
static void draw_all_lots(struct result *r)
{
	for (unsigned int at = 0; at < POSTS; at++) {
		const uint8_t p = manifest.counting_order[at];

		for (unsigned int k = 0; k < contest[p].outcome.seats * contest[p].options_len; k++)
			assert_int_equal(result_decide(r, DECISION_LOT, p,
			                               (uint16_t)(k % contest[p].options_len)), ST_OK);
	}
}

static void lots_end_every_wait(void **state)
{
	waits = 0;
	for (unsigned int n = effort(2100, 70000); n > 0; n--) {
		struct result *r;

		draw_slate((enum method)(n % METHODS));
		r = count_slate();
		for (uint16_t p = 0; p < POSTS; p++)
			for (uint16_t i = 0; i < contest[p].options_len; i++)
				if (r->contests[p].option[i].status == RESULT_TIED)
					assert_int_equal(result_decide(r, below(2) ? DECISION_DECLINED :
					                               DECISION_ANNULLED, p, i), ST_OK);
		for (uint16_t p = 0; p < POSTS; p++)
			waits += r->contests[p].waits_for != MANIFEST_NONE;
		draw_all_lots(r);
		for (uint16_t p = 0; p < POSTS; p++) {
			assert_int_equal(r->contests[p].waits_for, MANIFEST_NONE);
			for (uint16_t i = 0; i < contest[p].options_len; i++)
				assert_int_not_equal(r->contests[p].option[i].status, RESULT_UNDECIDED);
		}
		result_free(r);
	}
	assert_true(waits > 0);
}

/* Two copies of a slate get the same lots and declines, and one also gets an annulment. A tied
 * option that is annulled causes no new count if it moves up, so such a run stops there. */
static unsigned int annul_in_one_copy(uint16_t post, uint16_t annulled)
{
	struct result *plain = count_slate(), *r = count_slate();
	const struct result_option *was = plain->contests[post].option;
	unsigned int vacated = 0;

	for (unsigned int k = 0, when = below(3); k < DECISIONS; k++) {
		const uint16_t p = (uint16_t)below(manifest.contests_len);
		const enum decision_kind kind = below(2) ? DECISION_LOT : DECISION_DECLINED;
		const uint16_t subject = draw_option(&plain->contests[p], kind);
		const enum result_status status = was[annulled].status;

		if (k == when)
			assert_int_equal(result_decide(r, DECISION_ANNULLED, post, annulled), ST_OK);
		if (p == post && subject == annulled && kind == DECISION_DECLINED)
			continue;
		assert_int_equal(result_decide(plain, kind, p, subject), ST_OK);
		assert_int_equal(result_decide(r, kind, p, subject), ST_OK);
		if (was[annulled].status == RESULT_WITHDRAWN && status != RESULT_ELECTED)
			break;
		vacated += k >= when && status != RESULT_ELECTED && was[annulled].status == RESULT_ELECTED;
		for (uint16_t i = 0; i < contest[post].options_len; i++)
			assert_true(i == annulled || r->contests[post].option[i].status == was[i].status);
	}
	result_free(plain);
	result_free(r);
	return vacated;
}

static void an_annulment_elects_nobody_else(void **state)
{
	unsigned int vacated = 0;

	for (unsigned int n = effort(2100, 70000); n > 0; n--) {
		uint16_t post;

		draw_slate((enum method)(n % METHODS));
		post = (uint16_t)below(manifest.contests_len);
		vacated += annul_in_one_copy(post, (uint16_t)below(contest[post].options_len));
	}
	assert_true(vacated > 0);
}

/* Post 2 shares a person only with post 1, and post 1 with post 0. Post 3 shares none. */
static void a_margin_is_the_least_of_the_linked_posts(void **state)
{
	static const uint64_t LEADER[POSTS] = { 12, 40, 60, 80 };
	struct result *r = calloc(1, sizeof(*r));

	assert_non_null(r);
	manifest = (struct manifest){ .contests = contest, .contests_len = POSTS, .posts_len = POSTS,
	                              .counts_again = true, .counting_order = { 0, 1, 2, 3 } };
	r->manifest = &manifest;
	for (unsigned int p = 0; p < POSTS; p++) {
		contest[p] = (struct manifest_contest){
			.type = CONTEST_CHOOSE, .has_outcome = true, .is_post = true, .outcome.seats = 1,
			.each_max = 1, .options = option[p], .options_len = 2, .ciphertexts_len = 2 };
		option[p][0].person = PERSON[p + p / 3];
		option[p][1].person = PERSON[p + p / 3 + 1];
	}
	assert_int_equal(result_begin_contests(r), ST_OK);
	for (struct result_contest *c = r->contests; c < r->contests + POSTS; c++) {
		c->ways = 1;
		c->total_counts[0] = LEADER[c->index];
		c->total_counts[1] = 8;
		c->view[0] = (struct view){ .contest = c->contest, .counts = c->total_counts };
	}
	assert_int_equal(result_count_all(r), ST_OK);
	for (unsigned int p = 0; p < POSTS; p++)
		assert_int_equal(result_narrowest(&r->contests[p]), p < 3 ? 2 : 36);
	assert_int_equal(result_decide(r, DECISION_DECLINED, 1, 0), ST_OK);
	for (unsigned int p = 0; p < POSTS; p++)
		assert_int_equal(result_narrowest(&r->contests[p]), p == 0 ? 2 : p == 3 ? 36 : 0);
	result_free(r);
}

static void without_a_double_candidate_nothing_changes(void **state)
{
	static char names[POSTS][OPTIONS][3];

	for (unsigned int n = effort(2100, 70000); n > 0; n--) {
		struct result *slate, *plain;

		draw_slate((enum method)(n % METHODS));
		for (unsigned int i = 0; i < POSTS * OPTIONS; i++) {
			names[i / OPTIONS][i % OPTIONS][0] = (char)('A' + i);
			option[i / OPTIONS][i % OPTIONS].person = names[i / OPTIONS][i % OPTIONS];
		}
		slate = count_slate();
		for (unsigned int p = 0; p < manifest.contests_len; p++)
			contest[p].is_post = false;
		plain = count_slate();
		for (unsigned int p = 0; p < POSTS; p++)
			assert_memory_equal(slate->contests[p].option, plain->contests[p].option,
			                    sizeof(plain->contests[p].option));
		result_free(slate);
		result_free(plain);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(nobody_holds_two_posts_or_loses_one_by_a_decline),
		cmocka_unit_test(lots_end_every_wait),
		cmocka_unit_test(an_annulment_elects_nobody_else),
		cmocka_unit_test(a_margin_is_the_least_of_the_linked_posts),
		cmocka_unit_test(without_a_double_candidate_nothing_changes),
	};

	prng_seed(&rng, "slates");
	return cmocka_run_group_tests(tests, NULL, NULL);
}
