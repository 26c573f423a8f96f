/*
 * slate.c: counts whole slates (docs/spec/slate.md) with the product's loader and result code, but
 * without ballots or a chain. It reads one JSON case per line, and prints one answer per line.
 *
 * A case has a "definition" with "contests", and optionally "uncontested" and "if_declined". Its
 * "decisions" are [kind, contest, option]. Each of its "counts" is null if withheld, or has
 * "withdrawn", "roll" and "ballots" (by heads, by weight), and "votes" and "blank" (one entry for
 * each way of counting), "papers" ([number, option, ...]) or "before" (the pairwise counts).
 * "removed" is the number of members, each of weight 1, who are no longer on the roll.
 *
 * The answer has "steps": all posts after the count and after each decision. Or it has "refused".
 */
#include "common/audit/result_count.h"
#include "tests/unit/lib/must.h"
#include "tests/unit/lib/old_formats.h"
#include "tests/unit/lib/town.h"   /* town: an election in memory */

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const uint8_t SEED[32];
static const char BASE[] =
	"{\"format\":8, \"title\":{\"en\":\"Slate\"}, \"languages\":[\"en\"], \"rehearsal\":true,"
	"\"threshold\":1, \"trustees\":[\"t1.card\"], \"registrar\":\"registrar.card\","
	"\"officer\":\"officer.card\", \"weights_reveal\":\"accepted\","
	"\"units\":[{\"id\":\"all\", \"name\":{\"en\":\"All\"}}],"
	"\"styles\":[{\"id\":\"all\", \"unit\":\"all\", \"contests\":[\"q\"]}],"
	"\"contests\":[{\"id\":\"q\", \"title\":{\"en\":\"Q\"}, \"type\":\"choose\", \"max\":1,"
	"\"options\":[{\"id\":\"a\", \"name\":{\"en\":\"A\"}}]}]}";
static struct town town;

static enum status read_card(void *ctx, const char *name, uint8_t *out, size_t cap, size_t *len)
{
	const size_t index = name[0] == 't' ? 0 : name[0] == 'r' ? 1 : 2;

	(void)ctx;
	must((*len = town.card_len[index]) <= cap);
	memcpy(out, town.card[index], *len);
	return ST_OK;
}

static struct manifest *compile(struct refusal *why, json_t *part)
{
	json_t *all = json_loads(BASE, 0, NULL), *ids = json_array(), *contest;
	struct manifest *m;
	size_t i;
	char *text;

	json_array_foreach(json_object_get(part, "contests"), i, contest)
		(void)json_array_append(ids, json_object_get(contest, "id"));
	must(json_object_set_new(json_array_get(json_object_get(all, "styles"), 0), "contests",
	                         ids) == 0);
	must(json_object_update(all, part) == 0 && (text = json_dumps(all, 0)) != NULL);
	if (old_formats_compile(&m, why, text, strlen(text),
	                        &(struct card_source){ read_card, NULL }) != ST_OK)
		m = NULL;
	free(text);
	json_decref(all);
	return m;
}

static uint32_t item(const json_t *list, size_t index)
{
	return (uint32_t)json_integer_value(json_array_get(list, index));
}

static void read_ranked(struct result_contest *c, const json_t *of)
{
	const json_t *papers = json_object_get(of, "papers"), *before = json_object_get(of, "before");

	c->has_rounds = manifest_is_stv(c->contest);
	c->has_pairs = !c->has_rounds;
	c->piles_len = json_array_size(papers);
	must((c->piles = calloc(c->piles_len + 1, sizeof(*c->piles))) != NULL);
	for (size_t i = 0; i < c->piles_len; i++) {
		const json_t *pile = json_array_get(papers, i);
		struct ranking *r = &c->piles[i].ranking;

		must(json_array_size(pile) <= RANKING_RANKS_MAX + 1);
		c->piles[i].papers = item(pile, 0);
		for (; r->len + 1u < json_array_size(pile); r->len++)
			r->option[r->len] = (uint8_t)item(pile, r->len + 1u);
	}
	for (size_t i = 0; i < c->contest->options_len; i++)
		for (size_t j = 0; j < c->contest->options_len; j++)
			c->pairs.before[i][j] = item(json_array_get(before, i), j);
}

static void read_counts(struct result_contest *c, const json_t *of, uint32_t more_members)
{
	const struct manifest_contest *def = c->contest;
	const json_t *ballots = json_object_get(of, "ballots");
	const json_t *withdrawn = json_object_get(of, "withdrawn");

	for (size_t i = 0; i < json_array_size(withdrawn); i++) {
		c->is_passed_over[item(withdrawn, i)] = true;
		c->option[item(withdrawn, i)].status = RESULT_WITHDRAWN;
	}
	c->state = json_is_object(of) ? RESULT_COMPLETE : RESULT_WITHHELD;
	if (c->state == RESULT_WITHHELD)
		return;
	c->ways = def->count == COUNT_BOTH ? 2 : 1;
	for (size_t w = 0; w < 2; w++)
		c->roll[w][0] = c->roll[w][1] = item(json_object_get(of, "roll"), w) + more_members;
	for (size_t w = 0; w < c->ways; w++) {
		const bool is_weighted = w == 1 || def->count == COUNT_WEIGHT;
		uint64_t *counts = c->total_counts + w * (LIMIT_OPTIONS + 1);

		counts[0] = item(json_object_get(of, "blank"), w);
		for (size_t i = 0; i < def->options_len; i++)
			counts[view_first(def) + i] = item(json_array_get(json_object_get(of, "votes"), w), i);
		c->view[w] = c->total[w] = (struct view){
			.contest = def, .counts = counts, .is_weighted = is_weighted,
			.decimals = is_weighted ? def->weight_decimals : 0, .ballots = item(ballots, 0),
			.weight = item(ballots, 1), .power = item(ballots, is_weighted) };
	}
	if (manifest_is_ranked(def))
		read_ranked(c, of);
}

static json_t *post_of(const struct result_contest *c)
{
	static const char *const KINDS[] = { "decided", "no-quorum", "depends" };
	json_t *options = json_array(), *vacant = json_array();
	int counts = 1;

	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		const char *status = result_status_name(c->option[i].status);
		const char *reason = result_reason_name(c->option[i].reason);

		(void)json_array_append_new(options, c->option[i].reason == RESULT_BY_OTHER_POST ?
		                            json_sprintf("%s/%s/%u", status, reason, c->other_post[i]) :
		                            json_sprintf("%s/%s", status, reason));
	}
	for (size_t i = 0; i < VACANT_CAUSES; i++)
		(void)json_array_append_new(vacant, json_integer(c->settled.vacant[i]));
	for (const struct result_contest *old = c->previous; old != NULL; old = old->previous)
		counts++;
	return json_pack("{s:s?, s:o, s:o, s:o, s:i, s:b, s:I}", "kind", !c->has_outcome ? NULL :
	                 c->is_annulled ? "annulled" : KINDS[c->outcome.kind], "options", options,
	                 "vacant", vacant, "waits_for",
	                 c->waits_for == MANIFEST_NONE ? json_null() : json_integer(c->waits_for),
	                 "counts", counts, "changed", c->is_changed_by_removals, "margin",
	                 (json_int_t)result_narrowest(c));
}

static void add_step(json_t *steps, struct result *r, const struct result *raised)
{
	json_t *posts = json_array();

	result_compare(r, raised);
	for (uint16_t i = 0; i < r->posts_len; i++)
		(void)json_array_append_new(posts, post_of(&r->contests[i]));
	(void)json_array_append_new(steps, posts);
}

static enum decision_kind kind_of(const json_t *decision)
{
	const char *name = json_string_value(json_array_get(decision, 0));

	return strcmp(name, "lot") == 0      ? DECISION_LOT :
	       strcmp(name, "run-off") == 0  ? DECISION_RUN_OFF :
	       strcmp(name, "declined") == 0 ? DECISION_DECLINED :
	       strcmp(name, "annulled") == 0 ? DECISION_ANNULLED :
	                                       DECISION_OTHER;
}

static struct result *count_all(const struct manifest *m, const json_t *of, uint32_t more_members)
{
	struct result *r = malloc(sizeof(*r));

	must(r != NULL);
	*r = (struct result){ .manifest = m, .lot = { .seed = SEED, .seed_len = sizeof(SEED) } };
	must_ok(result_begin_contests(r));
	for (size_t i = 0; i < r->contests_len; i++)
		read_counts(&r->contests[i], json_array_get(json_object_get(of, "counts"), i),
		            more_members);
	must_ok(result_count_all(r));
	return r;
}

static json_t *answer(const json_t *of)
{
	struct refusal why;
	struct manifest *m = compile(&why, json_object_get(of, "definition"));
	json_t *steps, *decision;
	struct result *r, *raised;
	size_t i;

	if (m == NULL)
		return json_pack("{s:o}", "refused", json_sprintf("%s: %s", why.path, why.reason));
	r = count_all(m, of, 0);
	raised = count_all(m, of, (uint32_t)json_integer_value(json_object_get(of, "removed")));
	must((steps = json_array()) != NULL);
	add_step(steps, r, raised);
	json_array_foreach(json_object_get(of, "decisions"), i, decision) {
		for (int k = 0; k < 2; k++)
			must_ok(result_decide(k == 0 ? r : raised, kind_of(decision),
			                      (uint16_t)item(decision, 1), (uint16_t)item(decision, 2)));
		add_step(steps, r, raised);
	}
	result_free(r);
	result_free(raised);
	manifest_free(m);
	return json_pack("{s:o}", "steps", steps);
}

int main(void)
{
	char *line = NULL;
	size_t capacity = 0;

	town_new(&town, 1, BASE);
	while (getline(&line, &capacity, stdin) > 0) {
		json_t *of = json_loads(line, 0, NULL), *said = of == NULL ? NULL : answer(of);

		must(said != NULL && json_dumpf(said, stdout, JSON_COMPACT) == 0 && putchar('\n') != EOF);
		json_decref(of);
		json_decref(said);
	}
	free(line);
	town_free(&town);
	return 0;
}
