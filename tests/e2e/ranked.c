/*
 * ranked.c: counts ranked elections with the product's code. It reads one JSON case per line from
 * standard input, and prints one answer per line. ranked_count.py defines the format.
 */
#include "common/count/count.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const uint8_t SEED[32];

static unsigned int number(const json_t *of, const char *key)
{
	return (unsigned int)json_integer_value(json_object_get(of, key));
}

static uint32_t number_at(const json_t *list, size_t index)
{
	return (uint32_t)json_integer_value(json_array_get(list, index));
}

static void append(json_t *list, uint64_t value)
{
	(void)json_array_append_new(list, json_integer((json_int_t)value));
}

static json_t *members(uint64_t set)
{
	json_t *out = json_array();

	for (unsigned int i = 0; i < RANKING_OPTIONS_MAX; i++)
		if (count_has(set, i))
			append(out, i);
	return out;
}

/* With a rule, the stage includes what format 6 adds. */
static json_t *stage_of(const struct count_round *s, size_t options, const struct count_rule *rule)
{
	json_t *votes = json_array(), *out;
	json_t *keep = rule != NULL && rule->has_keep_factors ? json_array() : NULL;

	for (size_t i = 0; i < options; i++) {
		append(votes, s->votes[i]);
		append(keep, s->keep[i]);
	}
	out = json_pack("{s:o, s:I, s:o, s:b, s:b, s:o, s:o*}", "votes", votes, "lost",
	                (json_int_t)s->exhausted, "from",
	                count_source(s) == COUNT_NOBODY ? json_null() : json_integer(count_source(s)),
	                "surplus", s->surplus != 0, "lot", s->tied != 0 && s->tie_round == 0,
	                "elected", members(s->elected), "keep", keep);
	if (rule != NULL)
		(void)json_object_update_new(out, json_pack("{s:I, s:I, s:o}", "quota",
			(json_int_t)s->quota, "set_aside", (json_int_t)s->set_aside, "eliminated",
			members(s->eliminated)));
	return out;
}

/* If the case has "ranks", ballots are given as ranking numbers, otherwise as lists. */
static void read_pile(struct count_pile *out, const json_t *from, size_t options,
                      unsigned int ranks)
{
	*out = (struct count_pile){ .papers = (uint32_t)json_integer_value(json_array_get(from, 0)) };
	if (ranks > 0) {
		uint32_t which = (uint32_t)json_integer_value(json_array_get(from, 1));

		ranking_read(&out->ranking, which, (unsigned int)options, ranks);
		if (ranking_number(&out->ranking, (unsigned int)options, ranks) != which)
			abort();
		return;
	}
	if (json_array_size(from) > RANKING_RANKS_MAX + 1)
		abort();
	for (size_t i = 1; i < json_array_size(from); i++)
		out->ranking.option[out->ranking.len++] =
			(uint8_t)json_integer_value(json_array_get(from, i));
}

static void read_category(struct outcome_category *out, const json_t *from)
{
	const json_t *options = json_object_get(from, "options");

	*out = (struct outcome_category){ .max = number(from, "max") };
	for (size_t i = 0; i < json_array_size(options); i++)
		out->has[number_at(options, i)] = true;
}

/* Counts a case by the named rule, and returns its number of options. */
static size_t run(struct count *out, const char *rule, const json_t *of)
{
	const json_t *papers = json_object_get(of, "papers"), *gone = json_object_get(of, "withdrawn");
	const json_t *caps = json_object_get(of, "categories"), *before = json_object_get(of, "before");
	const size_t len = json_array_size(papers), options = json_array_size(gone);
	struct outcome_category categories[OUTCOME_CATEGORIES_MAX];
	struct count_pile *piles = calloc(len + 1, sizeof(*piles));
	bool withdrawn[RANKING_OPTIONS_MAX];
	struct count_pairs pairs;
	const struct outcome_rule limits = { .seats = papers != NULL ? number(of, "seats") : 1,
		                                 .reopen = (uint16_t)number(of, "reopen"),
		                                 .has_reopen = json_object_get(of, "reopen") != NULL,
		                                 .is_format7 = number(of, "format") >= 7,
		                                 .is_format8 = number(of, "format") >= 8,
		                                 .is_format10 = number(of, "format") >= 10,
		                                 .no_further_places = json_is_true(
											 json_object_get(of, "no_further_places")),
		                                 .categories = categories,
		                                 .categories_len = (uint16_t)json_array_size(caps) };
	const struct count_input in = { (uint16_t)options, withdrawn, &limits, piles, len, &pairs,
	                                { { 0 }, SEED, 32, number(of, "contest") } };

	if (piles == NULL || options > RANKING_OPTIONS_MAX || count_find(rule) == NULL)
		abort();
	for (size_t i = 0; i < options; i++) {
		withdrawn[i] = json_is_true(json_array_get(gone, i));
		for (size_t j = 0; j < options; j++)
			pairs.before[i][j] = number_at(json_array_get(before, i), j);
	}
	for (size_t i = 0; i < limits.categories_len; i++)
		read_category(&categories[i], json_array_get(caps, i));
	for (size_t i = 0; i < len; i++)
		read_pile(&piles[i], json_array_get(papers, i), options, number(of, "ranks"));
	if (count_run(out, count_find(rule), &in) != ST_OK)
		abort();
	free(piles);
	return options;
}

static json_t *places(const uint8_t *place, size_t options)
{
	json_t *out = json_array();

	for (size_t i = 0; i < options; i++)
		(void)json_array_append_new(out, json_integer(place[i]));
	return out;
}

static json_t *outcome_of(const struct count *c, size_t options)
{
	json_t *reasons = json_array(), *vacant = json_array();

	for (size_t i = 0; i < options; i++)
		(void)json_array_append_new(reasons, c->outcome.reason[i] == REASON_CAP ?
		                            json_sprintf("cap %u", c->outcome.category[i]) :
		                            json_string(outcome_reason_name(c->outcome.reason[i])));
	for (size_t i = 0; i < VACANT_CAUSES; i++)
		append(vacant, c->outcome.vacant[i]);
	return json_pack("{s:o, s:o, s:o}", "places", places(c->place, options), "reasons", reasons,
	                 "vacant", vacant);
}

static json_t *stages_of(const struct count *c, size_t options, const char *rule)
{
	json_t *stages = json_array();

	for (unsigned int i = 0; i < c->rounds_len; i++)
		(void)json_array_append_new(stages, stage_of(&c->round[i], options, count_find(rule)));
	return stages;
}

static json_t *earlier_counts(const struct count *c, size_t options, const char *rule)
{
	json_t *out = json_array();

	for (unsigned int i = 0; i < c->earlier_len; i++)
		(void)json_array_append_new(out, json_pack("{s:o, s:o, s:o, s:o}",
			"stages", stages_of(&c->earlier[i], options, rule),
			"places", places(c->earlier[i].place, options), "kept", members(c->earlier[i].kept),
			"passed_over", members(count_at(c, i + 1)->passed_over)));
	return out;
}

/* A case that names its rule is one of count_cases.py.  The others are counted by Scottish STV. */
static json_t *count_papers(const json_t *of)
{
	const char *rule = json_string_value(json_object_get(of, "rule"));
	struct count c;
	const size_t options = run(&c, rule != NULL ? rule : "stv", of);
	json_t *out = rule != NULL ? outcome_of(&c, options) :
	              json_pack("{s:I, s:I}", "papers", (json_int_t)c.papers, "quota",
	                        (json_int_t)count_quota(&c));

	(void)json_object_set_new(out, "stages", stages_of(&c, options, rule));
	if (c.earlier_len > 0)
		(void)json_object_set_new(out, "earlier", earlier_counts(&c, options, rule));
	count_free(&c);
	return out;
}

static json_t *count_pairs(const json_t *of, const char *rule)
{
	struct count c;
	const size_t options = run(&c, rule, of);

	return places(c.place, options);
}

/* The ranking that a mixed ballot's numbers encode, and its numbers again; null if invalid. */
static json_t *decode(const json_t *of, const json_t *given)
{
	const unsigned int options = (unsigned int)json_integer_value(json_object_get(of, "options"));
	const unsigned int ranks = (unsigned int)json_integer_value(json_object_get(of, "ranks"));
	const unsigned int width = ranking_width(options, ranks);
	uint32_t numbers[RANKING_WIDTH_MAX] = { 0 };
	struct ranking r;
	json_t *again;

	for (unsigned int k = 0; k < width; k++)
		numbers[k] = (uint32_t)json_integer_value(json_array_get(given, k));
	if (!ranking_decode(&r, numbers, options, ranks))
		return json_pack("{s:n}", "ranking");
	ranking_encode(numbers, &r, options, ranks);
	again = json_array();
	for (unsigned int k = 0; k < width; k++)
		(void)json_array_append_new(again, json_integer(numbers[k]));
	return json_pack("{s:o, s:o}", "ranking", places(r.option, r.len), "numbers", again);
}

int main(void)
{
	char *line = NULL;
	size_t room = 0;

	while (getline(&line, &room, stdin) > 0) {
		json_t *of = json_loads(line, 0, NULL), *said;
		const json_t *numbers = json_object_get(of, "numbers");

		if (of == NULL)
			return 1;
		said = numbers != NULL ? decode(of, numbers) :
		       json_object_get(of, "papers") != NULL ? count_papers(of) :
		       json_pack("{s:o, s:o}", "schulze", count_pairs(of, "schulze"), "borda",
		                 count_pairs(of, "borda"));
		if (said == NULL || json_dumpf(said, stdout, JSON_COMPACT) != 0 || putchar('\n') == EOF)
			return 1;
		json_decref(of);
		json_decref(said);
	}
	free(line);
	return 0;
}
