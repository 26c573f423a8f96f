/*
 * outcome.c: reads one case a line from standard input, as JSON in the form of
 * tests/vectors/outcome.json, and prints the product's outcome for each.
 *
 * "ways" are the counts (unweighted, weighted). Without them, Schulze or Borda "places" decide.
 */
#include "common/count/outcome.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char *const NEEDED[] = { "most", "half", "two-thirds", "three-quarters" };
static const char *const BASES[] = { "votes", "ballots", "cards", "roll" };
static const char *const METHODS[] = { "", "dhondt", "sainte-lague", "hare" };
static const char *const KINDS[] = { "decided", "no-quorum", "depends" };

/* Storage for the arrays that an outcome rule points to. */
struct parts {
	struct outcome_category categories[OUTCOME_CATEGORIES_MAX];
	uint32_t costs[LIMIT_OPTIONS], sizes[LIMIT_OPTIONS];
	uint8_t list_of[LIMIT_OPTIONS];
};

static unsigned int index_of(const char *const names[4], const json_t *name)
{
	for (unsigned int i = 0; i < 4; i++)
		if (strcmp(names[i], json_string_value(name)) == 0)
			return i;
	abort();
}

static uint64_t number(const json_t *of, const char *key)
{
	return (uint64_t)json_integer_value(json_object_get(of, key));
}

static uint64_t item(const json_t *list, size_t i)
{
	return (uint64_t)json_integer_value(json_array_get(list, i));
}

static uint32_t bound(const json_t *value)
{
	return json_is_integer(value) ? (uint32_t)json_integer_value(value) : OUTCOME_UNBOUNDED;
}

static void read_apportion(struct outcome_apportion *out, struct parts *p, const json_t *how)
{
	const json_t *sizes = json_object_get(how, "sizes"), *lists = json_object_get(how, "lists");

	*out = (struct outcome_apportion){
		.method = index_of(METHODS, json_object_get(how, "method")),
		.first_divisor = (uint32_t)number(how, "first_divisor"),
		.threshold = (uint32_t)number(how, "threshold"),
		.lists_len = (uint16_t)json_array_size(sizes), .sizes = p->sizes,
		.list_of = lists == NULL ? NULL : p->list_of,
	};
	for (size_t l = 0; l < out->lists_len; l++) {
		const json_t *names = json_array_get(lists, l);

		p->sizes[l] = bound(json_array_get(sizes, l));
		for (size_t k = 0; k < json_array_size(names); k++)
			p->list_of[item(names, k)] = (uint8_t)l;
	}
}

static void read_rule(struct outcome_rule *rule, struct parts *p, const json_t *of)
{
	const json_t *categories = json_object_get(of, "categories");
	const json_t *budget = json_object_get(of, "budget"), *costs = json_object_get(budget, "costs");
	const char *overrun = json_string_value(json_object_get(budget, "overrun"));

	memset(p, 0, sizeof(*p));
	*rule = (struct outcome_rule){
		.needed = index_of(NEEDED, json_object_get(of, "needed")),
		.base = index_of(BASES, json_object_get(of, "of")),
		.seats = (uint32_t)number(of, "seats"), .quorum = (uint32_t)number(of, "quorum"),
		.min_votes = (uint32_t)number(of, "min_votes"),
		.categories_len = (uint16_t)json_array_size(categories), .categories = p->categories,
		.budget = { (uint32_t)number(budget, "amount"),
		            overrun != NULL && strcmp(overrun, "stop") == 0, p->costs },
	};
	for (size_t c = 0; c < rule->categories_len; c++) {
		const json_t *one = json_array_get(categories, c), *has = json_object_get(one, "options");

		p->categories[c].min = (uint32_t)number(one, "min");
		p->categories[c].max = bound(json_object_get(one, "max"));
		for (size_t k = 0; k < json_array_size(has); k++)
			p->categories[c].has[item(has, k)] = true;
	}
	for (size_t i = 0; i < json_array_size(costs); i++)
		p->costs[i] = (uint32_t)item(costs, i);
	if (json_object_get(of, "apportion") != NULL)
		read_apportion(&rule->apportion, p, json_object_get(of, "apportion"));
}

static json_t *list(const uint64_t *figures, const bool *those, size_t len)
{
	json_t *out = json_array();

	for (size_t i = 0; i < len; i++)
		if (those == NULL || those[i])
			(void)json_array_append_new(out, json_integer((json_int_t)(those == NULL ? figures[i]
			                                                                         : i)));
	return out;
}

static json_t *write_outcome(const struct outcome *o, const struct outcome_rule *rule,
                             size_t options, size_t ways)
{
	json_t *reasons = json_array(), *lists = json_array();

	for (size_t i = 0; i < options; i++)
		(void)json_array_append_new(reasons, o->reason[i] == REASON_CAP ?
		                            json_sprintf("cap %u", o->category[i]) :
		                            json_string(outcome_reason_name(o->reason[i])));
	for (size_t l = 0; l < rule->apportion.lists_len; l++)
		(void)json_array_append_new(lists, json_pack(
			"{s:I, s:i, s:i, s:s}", "votes", (json_int_t)o->list[l].votes, "seats",
			(int)o->list[l].seats, "vacant", (int)o->list[l].vacant, "reason",
			outcome_reason_name(o->list[l].reason)));
	return json_pack("{s:s, s:o, s:o, s:o, s:o, s:o, s:I, s:o}", "kind", KINDS[o->kind], "least",
	                 list(o->least, NULL, ways), "most", list(o->most, NULL, ways), "elected",
	                 list(NULL, o->is_elected, options), "level", list(NULL, o->is_tied, options),
	                 "reasons", reasons, "spent", (json_int_t)o->spent, "lists", lists);
}

static json_t *answer(const json_t *of)
{
	static struct parts parts;
	uint64_t votes[2][LIMIT_OPTIONS];
	struct outcome_count counts[2];
	bool withdrawn[LIMIT_OPTIONS];
	uint8_t places[LIMIT_OPTIONS];
	const json_t *ways = json_object_get(of, "ways"), *gone = json_object_get(of, "withdrawn");
	size_t options = json_array_size(gone), len = json_array_size(ways);
	struct outcome_rule rule;
	struct outcome o;

	if (options > LIMIT_OPTIONS || len > 2)
		abort();
	read_rule(&rule, &parts, of);
	for (size_t w = 0; w < len; w++) {
		const json_t *way = json_array_get(ways, w);

		for (size_t i = 0; i < options; i++)
			votes[w][i] = item(json_object_get(way, "votes"), i);
		counts[w] = (struct outcome_count){ votes[w], number(way, "valid"), number(way, "ballots"),
			                                number(way, "roll"),
			                                .decimals = (unsigned int)number(way, "decimals") };
	}
	for (size_t i = 0; i < options; i++) {
		withdrawn[i] = json_is_true(json_array_get(gone, i));
		places[i] = (uint8_t)item(json_object_get(of, "places"), i);
	}
	if (len == 0)
		outcome_from_places(&o, &rule, places, (uint16_t)options);
	else
		outcome_compute(&o, &rule, counts, (unsigned int)len, number(of, "ballots"), withdrawn,
		                (uint16_t)options);
	return write_outcome(&o, &rule, options, len);
}

int main(void)
{
	char *line = NULL;
	size_t room = 0;

	while (getline(&line, &room, stdin) > 0) {
		json_t *of = json_loads(line, 0, NULL), *said = of == NULL ? NULL : answer(of);

		if (said == NULL || json_dumpf(said, stdout, JSON_COMPACT) != 0 || putchar('\n') == EOF)
			return 1;
		json_decref(of);
		json_decref(said);
	}
	free(line);
	return 0;
}
