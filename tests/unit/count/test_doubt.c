/*
 * test_doubt.c: the rule of outcomes.md §10 against its vectors, and against an exhaustive search
 * over all that the doubtful members of a small random election could have done.
 */
#include "common/count/doubt.h"
#include "tests/unit/lib/effort.h"
#include "tests/unit/lib/prng.h"
#include "tests/unit/lib/test.h"

#include <jansson.h>
#include <string.h>

enum { OPTIONS = 3, DOUBTFUL_MAX = 3, EXTRA_MAX = 3, ELECTIONS = 12000 };
/* What a member does. From MARKS on, the digits in base 3 are the points for each option. */
enum { NO_MEMBER, ABSTAINS, BLANK, MARKS, ACTS = MARKS + 27 };
enum kind { PLAIN, ORDER, CATEGORIES, BUDGET, SCHULZE, BORDA, LISTS, STV, KINDS };

struct totals {
	uint64_t roll[2], ballots[2], blank[2], votes[2][OPTIONS];   /* by heads, then by weight */
	uint32_t before[OPTIONS][OPTIONS];
};

struct trial {
	struct doubt_contest c;
	bool withdrawn[OPTIONS];
	struct outcome_category category;
	unsigned int acts[ACTS], acts_len, ways, doubtful;
	uint64_t weight[DOUBTFUL_MAX];
	unsigned int extra, extra_act[EXTRA_MAX]; /* ballots that may stay or be taken out */
	uint64_t extra_weight[EXTRA_MAX];
	struct totals others, actual;
	struct count_pairs pairs;
};

static struct prng rng;

static unsigned int below(unsigned int bound)
{
	return (unsigned int)prng_below(&rng, bound);
}

static unsigned int points(unsigned int act, unsigned int option)
{
	return act < MARKS ? 0 : (act - MARKS) / (option == 0 ? 1 : option == 1 ? 3 : 9) % 3;
}

static void add(struct totals *t, unsigned int act, uint64_t weight)
{
	for (unsigned int w = 0; w < 2; w++) {
		const uint64_t n = w == 0 ? 1 : weight;

		t->roll[w] += act != NO_MEMBER ? n : 0;
		t->ballots[w] += act >= BLANK ? n : 0;
		t->blank[w] += act == BLANK ? n : 0;
		for (unsigned int i = 0; i < OPTIONS; i++)
			t->votes[w][i] += n * points(act, i);
	}
	for (unsigned int i = 0; i < OPTIONS; i++)
		for (unsigned int j = 0; j < OPTIONS; j++)
			t->before[i][j] += points(act, i) > points(act, j);
}

static void copy_pairs(struct count_pairs *out, const struct totals *t)
{
	for (unsigned int i = 0; i < OPTIONS; i++)
		memcpy(out->before[i], t->before[i], sizeof(t->before[i]));
}

static void count(struct outcome *o, const struct trial *e, const struct totals *t)
{
	static struct count_pairs pairs;
	const struct count_input in = { OPTIONS, e->withdrawn, &e->c.rule, .pairs = &pairs };
	struct outcome_count counts[2];
	struct count ranked;

	if (e->c.ranked != NULL) {
		copy_pairs(&pairs, t);
		assert_int_equal(count_run(&ranked, e->c.ranked, &in), ST_OK);
		*o = ranked.outcome;
		count_free(&ranked);
		return;
	}
	for (unsigned int i = 0; i < e->ways; i++) {
		const bool w = e->c.counts[i].is_weighted;

		counts[i] = (struct outcome_count){ t->votes[w], t->ballots[w] - t->blank[w], t->ballots[w],
			                                t->roll[w], .decimals = 0 };
	}
	outcome_compute(o, &e->c.rule, counts, e->ways, t->ballots[0], e->withdrawn, OPTIONS);
}

enum { WITHHELD = -1, NO_QUORUM = -2 };

/* Returns a number that identifies the outcome. Under STV, any other ballot counts as a change. */
static int64_t outcome_of(const struct trial *e, const struct totals *t)
{
	const struct outcome_rule *r = &e->c.rule;
	const uint64_t *votes = t->votes[e->c.counts[0].is_weighted];
	struct outcome o;
	int64_t id;

	if (t->ballots[0] > 0 && t->ballots[0] < e->c.minimum)
		return WITHHELD;
	if (t->ballots[0] < outcome_quorum(r->quorum, r->quorum_share, t->roll[0]) ||
	    t->ballots[1] < outcome_quorum(r->quorum_weight, r->quorum_weight_share, t->roll[1]))
		return NO_QUORUM;
	if (e->c.ranked != NULL && e->c.ranked->encoding == ENCODING_RANKINGS)
		return (int64_t)t->ballots[0];
	count(&o, e, t);
	id = o.kind;
	for (unsigned int i = 0; i < OPTIONS; i++) {
		id = ((id * 2 + o.is_elected[i]) * 2 + o.is_tied[i]) * 4 + o.list[i].seats;
		for (unsigned int j = 0; e->c.is_order && j < OPTIONS; j++)
			id = id * 2 + (!e->withdrawn[i] && !e->withdrawn[j] && votes[i] > votes[j]);
	}
	return id;
}

static bool can_change(const struct trial *e)
{
	const int64_t actual = outcome_of(e, &e->actual);

	for (unsigned int n = 0;; n++) {
		struct totals t = e->others;
		unsigned int rest = n;

		for (unsigned int i = 0; i < e->doubtful; i++, rest /= e->acts_len)
			add(&t, e->acts[rest % e->acts_len], e->weight[i]);
		for (unsigned int i = 0; i < e->extra; i++, rest /= 2)
			add(&t, rest % 2 == 0 ? ABSTAINS : e->extra_act[i], e->extra_weight[i]);
		if (rest > 0)
			return false;
		if (outcome_of(e, &t) != actual)
			return true;
	}
}

static struct quorum_share draw_share(void)
{
	return (struct quorum_share){ 1 + below(4), 5, below(2) == 0 };
}

static void draw_rule(struct trial *e, enum kind kind)
{
	static const uint32_t COSTS[OPTIONS] = { 2, 3, 4 }, SIZES[OPTIONS] = { 3, 3, 3 };
	struct outcome_rule *r = &e->c.rule;

	r->seats = kind == ORDER ? 1 : 1 + below(OPTIONS);
	if (kind == PLAIN || kind == CATEGORIES) {
		r->needed = (enum outcome_needed)below(NEEDED_OTHER + 1);
		r->needed_share = draw_share();
		r->base = (enum outcome_base)below(BASE_ROLL + 1);
		r->min_votes = below(4) == 0 ? below(8) : 0;
	}
	e->category = (struct outcome_category){ { true, below(2) == 0 }, below(2), 1 };
	r->categories = &e->category;
	r->categories_len = kind == CATEGORIES || ((kind == SCHULZE || kind == BORDA) && below(3) == 0);
	if (kind == BUDGET)
		r->budget = (struct outcome_budget){ 4 + below(5), below(2) == 0, COSTS };
	if (kind == LISTS)
		r->apportion = (struct outcome_apportion){ (enum outcome_method)(1 + below(3)), 10, 0,
		                                           OPTIONS, SIZES, NULL };
	if (below(5) == 0)
		r->quorum_share = draw_share();
	else if (below(6) == 0)
		r->quorum = below(16);
	if (below(6) == 0)
		r->quorum_weight_share = draw_share();
}

static void draw_contest(struct trial *e, enum kind kind)
{
	const bool is_ranked = kind == SCHULZE || kind == BORDA || kind == STV;
	const unsigned int max = is_ranked ? 3 : 1 + below(3);

	*e = (struct trial){ .c = {
		.ranked = count_find(kind == SCHULZE ? "schulze" : kind == BORDA ? "borda" :
		                     kind == STV ? "stv" : NULL), .is_order = kind == ORDER,
		.options = OPTIONS, .withdrawn = e->withdrawn, .pairs = &e->pairs } };
	e->c.each_max = is_ranked || below(4) == 0 ? 2 : 1;
	e->c.minimum = below(4) == 0 ? below(12) : 0;
	e->withdrawn[1] = below(5) == 0;
	e->ways = kind == PLAIN && below(4) == 0 ? 2 : 1;
	e->c.counts[e->ways - 1].is_weighted = e->ways == 2 || (!is_ranked && below(3) == 0);
	draw_rule(e, kind);
	for (unsigned int act = 0; act < ACTS; act++) {
		const unsigned int a = points(act, 0), b = points(act, 1), c = points(act, 2);

		if (a + b + c <= max && (e->c.each_max == 2 || (a | b | c) <= 1))
			e->acts[e->acts_len++] = act;
	}
}

/* A doubtful member who is no member was removed. An unidentified one is only stated. */
static void add_doubtful(struct doubt_members *m, unsigned int act, bool is_unidentified,
                         uint64_t weight)
{
	m->doubtful += weight;
	m->counted += is_unidentified || act >= BLANK ? weight : 0;
	m->missing += is_unidentified || act < BLANK ? weight : 0;
	m->removed += act == NO_MEMBER ? weight : 0;
}

static void draw_extra_ballots(struct trial *e, unsigned int heaviest, unsigned int favourite)
{
	e->extra = below(2) == 0 ? 0 : 1 + below(EXTRA_MAX);
	for (unsigned int i = 0; i < e->extra; i++) {
		e->extra_act[i] = favourite >= BLANK && below(2) == 0 ?
		                      favourite :
		                      e->acts[BLANK + below(e->acts_len - BLANK)];
		add(&e->actual, e->extra_act[i], e->extra_weight[i] = 1 + below(heaviest));
	}
	e->c.heads.extra = e->extra;
	e->c.weight.extra = (uint64_t)e->extra * heaviest;
}

static void draw_members(struct trial *e)
{
	const unsigned int heaviest = 1 + below(3), favourite = e->acts[1 + below(e->acts_len - 1)];

	for (unsigned int n = below(30); n > 0; n--) {
		const unsigned int act = below(2) == 0 ? favourite : e->acts[1 + below(e->acts_len - 1)];

		add(&e->others, act, 1 + below(heaviest));
	}
	e->actual = e->others;
	draw_extra_ballots(e, heaviest, favourite);
	e->doubtful = e->extra > 0 ? below(2) : 1 + below(e->acts_len > 10 ? 2 : DOUBTFUL_MAX);
	for (unsigned int i = 0; i < e->doubtful; i++) {
		const unsigned int act = e->acts[below(below(3) == 0 ? BLANK : e->acts_len)];
		const bool is_unidentified = act != NO_MEMBER && below(4) == 0;

		add(&e->actual, act, e->weight[i] = 1 + below(heaviest));
		add_doubtful(&e->c.heads, act, is_unidentified, 1);
		add_doubtful(&e->c.weight, act, is_unidentified, is_unidentified ? heaviest : e->weight[i]);
	}
	for (unsigned int i = 0; i < 2; i++) {
		struct doubt_members *m = i == 0 ? &e->c.heads : &e->c.weight;

		m->roll = e->actual.roll[i];
		m->ballots = e->actual.ballots[i];
		e->c.counts[i].votes = e->actual.votes[e->c.counts[i].is_weighted];
		e->c.counts[i].blank = e->actual.blank[e->c.counts[i].is_weighted];
	}
	copy_pairs(&e->pairs, &e->actual);
	e->c.counts_len = outcome_of(e, &e->actual) == WITHHELD ? 0 : e->ways;
}

static void no_alternative_changes_an_outcome_that_is_called_safe(void **state)
{
	const unsigned int elections = effort(ELECTIONS / 3, ELECTIONS);
	unsigned int harmless = 0, by_count[KINDS] = { 0 };
	struct trial e;

	prng_seed(&rng, "doubt");
	for (unsigned int n = 0; n < elections; n++) {
		const enum kind kind = n % 2 == 0 ? PLAIN : (enum kind)below(KINDS);

		draw_contest(&e, kind);
		draw_members(&e);
		if (!doubt_is_harmless(&e.c))
			continue;
		if (can_change(&e))
			fail_msg("election %u of kind %d can change", n, (int)kind);
		harmless++;
		by_count[kind] += outcome_of(&e, &e.actual) >= 0;
	}
	print_message("%u of %u elections were called safe\n", harmless, elections);
	for (enum kind kind = PLAIN; kind < LISTS; kind++)
		assert_true(by_count[kind] > 0);
}

/* --- vectors --------------------------------------------------------------------------------- */

static uint32_t number(const json_t *object, const char *key, uint32_t usual)
{
	const json_t *value = json_object_get(object, key);

	return value == NULL ? usual : (uint32_t)json_integer_value(value);
}

static uint32_t item(const json_t *list, size_t index)
{
	return (uint32_t)json_integer_value(json_array_get(list, index));
}

static struct doubt_members members_of(const json_t *m)
{
	return (struct doubt_members){ number(m, "roll", 0),     number(m, "ballots", 0),
		                           number(m, "doubtful", 0), number(m, "counted", 0),
		                           number(m, "missing", 0),  number(m, "removed", 0),
		                           number(m, "extra", 0) };
}

static bool is_harmless(const json_t *v)
{
	static const bool NONE[OPTIONS];
	const json_t *given = json_object_get(v, "votes"), *before = json_object_get(v, "before");
	const json_t *weight = json_object_get(v, "weight"), *quorum = json_object_get(v, "quorum");
	const char *method = json_string_value(json_object_get(v, "method"));
	const char *half_of = json_string_value(json_object_get(v, "half_of"));
	const uint64_t votes[OPTIONS] = { item(given, 0), item(given, 1), item(given, 2) };
	struct count_pairs pairs = { 0 };
	struct doubt_contest c = {
		.rule = { .seats = number(v, "seats", 1),
		          .base = BASE_ROLL,
		          .needed = half_of != NULL ? NEEDED_HALF : NEEDED_MOST,
		          .quorum_share = { item(quorum, 0), item(quorum, 1), false } },
		.options = (uint16_t)json_array_size(given != NULL ? given : before),
		.withdrawn = NONE,
		.each_max = number(v, "each_max", 1),
		.minimum = number(v, "minimum", 0),
		.heads = members_of(json_object_get(v, "heads")),
		.weight = members_of(weight),
		.counts_len = given != NULL || before != NULL,
		.pairs = &pairs,
		.counts = { { .is_weighted = weight != NULL, .votes = votes } },
	};

	c.ranked = count_find(method != NULL && strcmp(method, "unknown") == 0 ? "stv" : method);
	if (half_of != NULL && strcmp(half_of, "votes") == 0)
		c.rule.base = BASE_VOTES;
	c.is_order = method != NULL && strcmp(method, "order") == 0;
	for (size_t i = 0; i < OPTIONS; i++)
		for (size_t j = 0; j < OPTIONS; j++)
			pairs.before[i][j] = item(json_array_get(before, i), j);
	return doubt_is_harmless(&c);
}

static void the_vectors_get_their_verdicts(void **state)
{
	json_t *all = json_load_file("tests/vectors/doubt.json", 0, NULL), *v;
	size_t i;

	assert_true(json_array_size(all) > 0);
	json_array_foreach(all, i, v)
		if (is_harmless(v) != json_is_true(json_object_get(v, "harmless")))
			fail_msg("%s", json_string_value(json_object_get(v, "name")));
	json_decref(all);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_alternative_changes_an_outcome_that_is_called_safe),
		cmocka_unit_test(the_vectors_get_their_verdicts),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
