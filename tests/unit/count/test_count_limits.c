/*
 * test_count_limits.c: the properties of caps and re-open nominations (outcomes.md 12.3) hold in
 * formats 7 and 8, and the same search finds counterexamples in format 6.
 *
 * Format 6 lacks its guarantees 3 and 5. Without re-opening or a recount, both formats must elect
 * the same candidates.
 */
#include "tests/unit/lib/count_trial.h"

#include <string.h>

enum { CAPS, KEPT, ABOVE_REOPEN, FILLED, AS_BEFORE, BLOC, DROOP, AHEAD, CAUSES, PROPERTIES };
static const char *const NAMES[PROPERTIES] = {
	"caps", "protection", "support", "no needless vacancy", "continuity", "decisive bloc",
	"proportionality", "ahead of R", "true causes"
};

static bool is_format7, is_format8;
static unsigned int broken[PROPERTIES], broken_by_caps_alone, elections, recounts;

/* Returns how many more seats the option's fullest category permits; negative if it is exceeded. */
static int room_for(const struct trial *e, uint64_t winners, unsigned int option)
{
	int least = OPTIONS;

	for (unsigned int k = 0; k < e->limits.categories_len; k++) {
		int room = (int)e->category[k].max;

		for (unsigned int i = 0; i < e->options; i++)
			room -= e->category[k].has[i] && count_has(winners, i);
		least = e->category[k].has[option] && room < least ? room : least;
	}
	return least;
}

static void check_options(bool *fails, const struct trial *e, const struct count *c, uint64_t won)
{
	const struct outcome_rule *o = &e->limits;
	unsigned int candidates = 0, capped = 0, free = 0, taken = 0;
	bool is_valid = false;

	for (uint16_t i = 0; i < e->options; i++) {
		const int room = room_for(e, won, i);
		const bool is_candidate = !e->withdrawn[i] && !outcome_is_reopen(o, i);

		fails[CAPS] |= room < 0 || (c->outcome.reason[i] == REASON_CAP && room > 0) ||
		               (count_has(won, i) && !is_candidate);
		fails[ABOVE_REOPEN] |= o->has_reopen && count_has(won, i) &&
			preferring(e, o->reopen, OPTIONS) > 0 && preferring(e, i, o->reopen) == 0 &&
			(e->rule == NULL || e->rule->encoding == ENCODING_RANKINGS);
		is_valid |= !e->withdrawn[i] && preferring(e, i, OPTIONS) > 0;
		candidates += is_candidate;
		capped += is_candidate && !count_has(won, i) && room == 0;
		free += is_candidate && !count_has(won, i) && room > 0;
	}
	fails[CAPS] |= size_of(won) > o->seats;
	if (c->outcome.tied > 0)
		return;
	fails[FILLED] = e->rule != NULL && !o->has_reopen && is_valid && size_of(won) < o->seats &&
	                free > 0;
	for (unsigned int s = 0; o->has_reopen && s < c->rounds_len; s++)
		taken += count_has(c->round[s].elected, o->reopen);
	fails[CAUSES] = c->outcome.vacant[VACANT_REOPEN] < taken ||
		c->outcome.vacant[VACANT_CAP] > capped ||
		(c->outcome.vacant[VACANT_CANDIDATES] > 0 && candidates >= o->seats) ||
		(c->outcome.vacant[VACANT_REOPEN] > 0 && !o->has_reopen) ||
		(c->outcome.vacant[VACANT_VOTES] > 0 && e->rule != NULL && is_valid);
}

/* Compares with the count that has no caps, and with format 6. */
static void check_against_uncapped(bool *fails, struct trial e, const struct count *c, uint64_t won)
{
	struct trial uncapped = e;
	struct count plain;
	uint64_t all, kept = 0, excluded = e.limits.has_reopen ? only(e.limits.reopen) : 0;

	uncapped.limits.categories_len = 0;
	all = trial_count(&plain, uncapped);
	for (unsigned int place = 1; place <= e.options; place++)
		for (unsigned int i = 0; i < e.options; i++)
			if (plain.place[i] == place && count_has(all, i) && room_for(&e, kept, i) > 0 &&
			    (count_has_quota(&plain, i) || room_for(&e, all, i) >= 0))
				kept |= only(i);
	count_free(&plain);
	for (unsigned int i = 0; i < c->earlier_len; i++)
		fails[KEPT] |= (c->earlier[i].kept & ~won) != 0;
	fails[KEPT] |= (kept & ~won) != 0;
	for (unsigned int i = 0; i < e.options; i++)
		excluded |= e.withdrawn[i] ? only(i) : 0;
	fails[DROOP] = kept == all && !e.limits.no_further_places &&
	               !is_proportional(&e, won, excluded);
	e.limits.is_format7 = e.limits.is_format8 = false;
	fails[AS_BEFORE] = kept == all && !e.limits.has_reopen && trial_winners(&e) != won;
}

/* Equal ballots with a quota for every seat elect their first names within the caps, down to R. */
static bool follows_bloc(const struct trial *e, const struct count_pile *p, uint64_t won)
{
	const uint32_t seats = e->limits.seats;
	uint64_t wanted = 0;

	if (p->papers < seats * (ballots_of(e) / (seats + 1) + 1))
		return true;
	for (unsigned int i = 0; i < p->ranking.len && size_of(wanted) < seats; i++) {
		const uint8_t option = p->ranking.option[i];

		if (outcome_is_reopen(&e->limits, option))
			return won == wanted;
		if (!e->withdrawn[option] && room_for(e, wanted, option) > 0)
			wanted |= only(option);
	}
	return (wanted & ~won) == 0;
}

/* An unprotected winner without a quota had more votes than R in R's last round. */
static bool is_ahead_of_reopen(const struct trial *e, const struct count *c, uint64_t won)
{
	const unsigned int out = c->eliminated_in[e->limits.reopen];
	const uint64_t *votes = c->round[out > 0 ? out - 2 : c->rounds_len - 1].votes;

	for (unsigned int i = 0; i < e->options; i++)
		if (count_has(won & ~c->protected, i) && !count_has_quota(c, i) &&
		    votes[i] <= votes[e->limits.reopen])
			return false;
	return true;
}

/* Skips combinations that the format refuses. */
static void check(struct trial e)
{
	const bool is_stv = e.rule != NULL && e.rule->encoding == ENCODING_RANKINGS;
	const struct outcome_rule *o = &e.limits;
	bool fails[PROPERTIES] = { false };
	struct count c;
	uint64_t won;

	if (o->no_further_places ? !is_format7 || !is_stv || o->categories_len > 0 :
	    is_stv && o->has_reopen && e.rule->reopens_one_seat && o->seats > 1)
		return;
	e.limits.is_format7 = is_format7;
	e.limits.is_format8 = is_format8;
	won = trial_count(&c, e);
	check_options(fails, &e, &c, won);
	if (c.rounds_len > 0) {
		check_against_uncapped(fails, e, &c, won);
		fails[AHEAD] = o->has_reopen && !is_format8 && !is_ahead_of_reopen(&e, &c, won);
		for (unsigned int i = 0; i < e.piles; i++)
			fails[BLOC] |= !follows_bloc(&e, &e.pile[i], won);
	}
	for (unsigned int i = 0; i < PROPERTIES; i++)
		if (fails[i] && broken[i]++ == 0) {
			print_message("\"%s\" does not hold: ", NAMES[i]);
			trial_print(&e);
		}
	broken_by_caps_alone += fails[BLOC] && !o->has_reopen;
	elections++;
	recounts += c.earlier_len;
	count_free(&c);
}

/* All rankings occur, so R can be the last option, and the category the first few. */
static void check_all_limits(struct trial e)
{
	for (unsigned int kind = 0; kind < 3; kind++) {
		e.limits.has_reopen = kind > 0;
		e.limits.reopen = (uint16_t)(kind > 0 ? e.options - 1 : 0);
		e.limits.no_further_places = kind == 2;
		e.limits.categories_len = 0;
		check(e);
		e.limits.categories_len = 1;
		e.category[0] = (struct outcome_category){ 0 };
		for (unsigned int last = 0; last + e.limits.has_reopen < e.options; last++)
			for (uint32_t max = 0; max <= last && max < e.limits.seats; max++) {
				e.category[0].has[last] = true;
				e.category[0].max = max;
				check(e);
			}
	}
}

static void check_drawn_limits(struct trial e)
{
	e.limits.has_reopen = below(2) == 0;
	e.limits.reopen = (uint16_t)(e.limits.has_reopen ? below(e.options) : 0);
	e.limits.categories_len = (uint16_t)below(CATEGORIES + 1);
	e.limits.no_further_places = e.limits.has_reopen && e.limits.categories_len == 0 &&
	                             below(2) == 0;
	for (unsigned int k = 0; k < CATEGORIES; k++)
		e.category[k].max = (below(6) + 2) / 3;
	for (uint16_t i = 0; i < e.options; i++) {
		e.withdrawn[i] = !outcome_is_reopen(&e.limits, i) && below(16) == 0;
		for (unsigned int k = 0; k < CATEGORIES; k++)
			e.category[k].has[i] = !outcome_is_reopen(&e.limits, i) && below(5) < 2;
	}
	check(e);
}

static void search(const struct count_rule *rule, unsigned int draws)
{
	memset(broken, 0, sizeof(broken));
	broken_by_caps_alone = elections = recounts = 0;
	trial_enumerate(check_all_limits, rule, 3, is_full_effort() ? 5 : 2);
	if (is_full_effort() && is_format7)
		trial_enumerate(check_all_limits, rule, 4, 3);
	for (unsigned int n = 0; n < draws; n++)
		check_drawn_limits(trial_draw(rule));
	print_message("%s: %u elections, %u recounts\n", rule != NULL ? rule->name : "plurality",
	              elections, recounts);
}

static void format_7_has_every_property(void **state)
{
	const struct count_rule *const *rule = COUNT_RULES;

	is_format7 = true;
	do {   /* the NULL that ends the list stands for plurality */
		search(*rule, effort(2000, 100000));
		for (unsigned int i = 0; i < PROPERTIES; i++)
			assert_int_equal(broken[i], 0);
	} while (*rule++ != NULL);
}

static void format_8_keeps_those_of_stv(void **state)
{
	is_format7 = is_format8 = true;
	for (const struct count_rule *const *rule = COUNT_RULES; *rule != NULL; rule++) {
		if ((*rule)->encoding != ENCODING_RANKINGS)
			continue;
		search(*rule, effort(2000, 100000));
		for (unsigned int i = 0; i < PROPERTIES; i++)
			assert_int_equal(broken[i], 0);
	}
}

static void format_6_ignores_ballots_under_a_cap_and_elects_rejected_candidates(void **state)
{
	is_format7 = is_format8 = false;
	search(count_find("stv"), 3000);
	assert_true(broken_by_caps_alone > 0 && broken[ABOVE_REOPEN] > 0 && broken[CAUSES] > 0);
	search(count_find("meek"), 3000);
	assert_true(broken_by_caps_alone > 0 && broken[AHEAD] + broken[ABOVE_REOPEN] > 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(format_7_has_every_property),
		cmocka_unit_test(format_8_keeps_those_of_stv),
		cmocka_unit_test(format_6_ignores_ballots_under_a_cap_and_elects_rejected_candidates),
	};

	prng_seed(&rng, "elections");
	return cmocka_run_group_tests(tests, NULL, NULL);
}
