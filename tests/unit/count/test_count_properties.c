/*
 * test_count_properties.c: each rule has the properties that the registry declares, and there is a
 * counterexample to each of the others (outcomes.md 12.1, 12.2).
 */
#include "tests/unit/lib/count_trial.h"

enum {
	FOR_CANDIDATES = PROPERTY_SYMMETRY | PROPERTY_MONOTONE | PROPERTY_MAJORITY | PROPERTY_DROOP |
	                 PROPERTY_CONDORCET_WINNER | PROPERTY_CONDORCET_LOSER,
	FOR_LISTS = PROPERTY_SYMMETRY | PROPERTY_MONOTONE | PROPERTY_LOWER_QUOTA |
	            PROPERTY_UPPER_QUOTA | PROPERTY_HOUSE_MONOTONE,
	SEARCH_MAX = 1000000   /* draws, while a counterexample is missing */
};

static unsigned int declared, broken;

/* --- candidates ------------------------------------------------------------------------------ */

/* Moves one ballot of a pile to a new last pile, and returns that. */
static struct count_pile *split_pile(struct trial *e, unsigned int index)
{
	e->pile[e->piles] = e->pile[index];
	e->pile[e->piles].papers = 1;
	e->pile[index].papers--;
	return &e->pile[e->piles++];
}

static bool is_symmetric(const struct trial *e, const struct count *c, uint64_t winners)
{
	const struct ranking names = draw_order(e->options), order = draw_order(e->piles);
	struct trial other = *e;
	uint64_t renamed = 0;

	for (unsigned int i = 0; i < e->piles; i++)
		other.pile[i] = e->pile[order.option[i]];
	split_pile(&other, 0);
	if (trial_winners(&other) != winners)
		return false;
	for (unsigned int s = 0; s < c->rounds_len; s++)
		if (c->round[s].tied != 0 && c->round[s].tie_round == 0)
			return true;   /* a lot depends on the order of the names */
	for (struct count_pile *p = other.pile; p < other.pile + other.piles; p++)
		for (unsigned int i = 0; i < p->ranking.len; i++)
			p->ranking.option[i] = names.option[p->ranking.option[i]];
	for (unsigned int i = 0; i < e->options; i++)
		renamed |= count_has(winners, i) ? only(names.option[i]) : 0;
	return trial_winners(&other) == renamed;
}

/* One ballot moves the only winner up by one rank. */
static bool is_monotone(struct trial e, unsigned int winner)
{
	struct ranking *r = &split_pile(&e, below(e.piles))->ranking;
	const unsigned int at = rank_of(r, winner);
	struct count c;

	if (at == 0 || at == OPTIONS)
		return true;
	r->option[at] = r->option[at - 1];
	r->option[at - 1] = (uint8_t)winner;
	trial_count(&c, e);
	count_free(&c);
	return c.outcome.is_elected[winner] || c.outcome.is_tied[winner];
}

static unsigned int check_option(const struct trial *e, unsigned int option, bool has_won)
{
	unsigned int first = 0, wins = 0, losses = 0, fails = 0;

	for (unsigned int i = 0; i < e->piles; i++)
		first += e->pile[i].ranking.option[0] == option ? e->pile[i].papers : 0;
	fails |= 2 * first > ballots_of(e) && !has_won ? PROPERTY_MAJORITY : 0;
	if (e->limits.seats > 1)
		return fails;
	for (unsigned int i = 0; i < e->options; i++) {
		wins += preferring(e, option, i) > preferring(e, i, option);
		losses += preferring(e, option, i) < preferring(e, i, option);
	}
	fails |= wins + 1 == e->options && !has_won ? PROPERTY_CONDORCET_WINNER : 0;
	fails |= losses + 1 == e->options && has_won ? PROPERTY_CONDORCET_LOSER : 0;
	return fails | (has_won && !is_monotone(*e, option) ? PROPERTY_MONOTONE : 0);
}

static void check(struct trial e)
{
	struct count c;
	const uint64_t winners = trial_count(&c, e);

	broken |= is_symmetric(&e, &c, winners) ? 0 : PROPERTY_SYMMETRY;
	broken |= c.outcome.tied > 0 || is_proportional(&e, winners, 0) ? 0 : PROPERTY_DROOP;
	for (unsigned int i = 0; i < e.options; i++)
		broken |= check_option(&e, i, count_has(winners, i));
	count_free(&c);
	if ((broken & declared) != 0)
		trial_print(&e);
	assert_int_equal(broken & declared, 0);
}

static bool is_searching(unsigned int draws, unsigned int all)
{
	return draws < effort(2000, 200000) || ((broken | declared) != all && draws < SEARCH_MAX);
}

static void rules_for_candidates_have_exactly_their_declared_properties(void **state)
{
	const struct count_rule *const *rule = COUNT_RULES;

	do {   /* the NULL that ends the list stands for plurality */
		print_message("%s\n", *rule != NULL ? (*rule)->name : "plurality");
		declared = *rule != NULL ? (*rule)->properties : COUNT_METHOD_PROPERTIES[METHOD_NONE];
		broken = 0;
		trial_enumerate(check, *rule, 3, is_full_effort() ? 7 : 3);
		trial_enumerate(check, *rule, 4, is_full_effort() ? 3 : 1);
		for (unsigned int n = 0; is_searching(n, FOR_CANDIDATES); n++)
			check(trial_draw(*rule));
		assert_int_equal(broken | declared, FOR_CANDIDATES);
	} while (*rule++ != NULL);
}

/* --- lists ----------------------------------------------------------------------------------- */

struct lists {
	enum outcome_method method;
	uint32_t seats;
	uint64_t votes[OPTIONS];
};

/* Each list's seats if it loses every tie, and if it wins every tie. */
struct shares {
	uint32_t least[OPTIONS], most[OPTIONS];
};

static struct shares apportion(const struct lists *e)
{
	uint32_t sizes[OPTIONS];
	const struct outcome_rule rule = { .seats = e->seats, .apportion = {
		e->method, OUTCOME_DIVISOR_MIN, .lists_len = OPTIONS, .sizes = sizes } };
	struct outcome o;
	struct shares out;

	for (unsigned int i = 0; i < OPTIONS; i++)
		sizes[i] = OUTCOME_UNBOUNDED;
	outcome_compute(&o, &rule, &(struct outcome_count){ .votes = e->votes }, 1, 1, NULL, OPTIONS);
	for (unsigned int i = 0; i < OPTIONS; i++) {
		out.least[i] = o.list[i].seats;
		out.most[i] = o.list[i].seats + o.is_tied[i];
	}
	return out;
}

static void check_lists(const struct lists *e)
{
	const struct ranking names = draw_order(OPTIONS);
	const struct shares now = apportion(e);
	struct lists larger = *e, stronger = *e, renamed = *e;
	struct shares more, same;
	uint64_t all = 0;

	larger.seats++;
	stronger.votes[0] += 1 + below(9);
	for (unsigned int i = 0; i < OPTIONS; i++) {
		all += e->votes[i];
		renamed.votes[names.option[i]] = e->votes[i];
	}
	more = apportion(&larger);
	same = apportion(&renamed);
	broken |= apportion(&stronger).least[0] < now.least[0] ? PROPERTY_MONOTONE : 0;
	for (unsigned int i = 0; all > 0 && i < OPTIONS; i++) {
		broken |= now.least[i] < e->votes[i] * e->seats / all ? PROPERTY_LOWER_QUOTA : 0;
		broken |= now.most[i] > (e->votes[i] * e->seats + all - 1) / all ? PROPERTY_UPPER_QUOTA : 0;
		broken |= more.least[i] < now.least[i] ? PROPERTY_HOUSE_MONOTONE : 0;
		broken |= same.least[names.option[i]] != now.least[i] ||
		          same.most[names.option[i]] != now.most[i] ? PROPERTY_SYMMETRY : 0;
	}
	assert_int_equal(broken & declared, 0);
}

static void rules_for_lists_have_exactly_their_declared_properties(void **state)
{
	for (enum outcome_method method = METHOD_DHONDT; method <= METHOD_HARE; method++) {
		declared = COUNT_METHOD_PROPERTIES[method];
		broken = 0;
		for (unsigned int n = 0; n < 5 * 5 * 5 * 5; n++)
			check_lists(&(struct lists){ method, 1 + n / 125, { n % 5, n / 5 % 5, n / 25 % 5 } });
		for (unsigned int n = 0; is_searching(n, FOR_LISTS); n++) {
			struct lists e = { method, .seats = 1 + below(20) };

			for (unsigned int i = 0; i < OPTIONS; i++)
				e.votes[i] = below(below(4) == 0 ? 1000 : 50);
			check_lists(&e);
		}
		assert_int_equal(broken | declared, FOR_LISTS);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(rules_for_candidates_have_exactly_their_declared_properties),
		cmocka_unit_test(rules_for_lists_have_exactly_their_declared_properties),
	};

	prng_seed(&rng, "elections");
	return cmocka_run_group_tests(tests, NULL, NULL);
}
