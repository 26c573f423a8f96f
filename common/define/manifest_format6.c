/*
 * manifest_format6.c: recognises the additions of format 6, and loads a contest's seats and its
 * option to re-open nominations (docs/spec/formats-files.md 2.13; outcomes.md 1.7).
 */
#include "common/define/manifest_load.h"

#include <stdio.h>

static bool has_key(const json_t *contest, const char *key)
{
	return json_object_get(contest, key) != NULL;
}

static const char *find_addition(const json_t *contest)
{
	const struct count_rule *rule = count_find(json_string_value(json_object_get(contest, "rule")));
	const size_t options = json_array_size(json_object_get(contest, "options"));

	if (rule != NULL && rule->first_format >= MANIFEST_FORMAT_6)
		return "rule";
	if (rule != NULL && rule->caps_format >= MANIFEST_FORMAT_6 && has_key(contest, "categories"))
		return "categories";
	if (json_integer_value(json_object_get(contest, "seats")) > (json_int_t)options &&
	    !has_key(contest, "apportion"))
		return "seats";
	return has_key(contest, "reopen") ? "reopen" : NULL;
}

bool load_find_format6_key(char path[static REFUSAL_PATH_BYTES], const struct jnode *root)
{
	const json_t *contests = json_object_get(root->json, "contests");
	const char *key = NULL;

	for (size_t i = 0; key == NULL && i < json_array_size(contests); i++)
		if ((key = find_addition(json_array_get(contests, i))) != NULL)
			(void)snprintf(path, REFUSAL_PATH_BYTES, "contests[%zu].%s", i, key);
	return key != NULL;
}

enum status load_seats(const struct manifest *m, struct manifest_contest *c, const struct jnode *at)
{
	const struct jnode seats = jnode_child(at, "seats");
	uint32_t most = c->options_len;

	if (!manifest_is_ranked(c) && has_key(at->json, "apportion"))
		most = OUTCOME_SEATS_MAX;
	else if (m->format >= MANIFEST_FORMAT_6 && m->suite == group_ristretto255() &&
	         !has_key(at->json, "budget"))
		most = manifest_is_ranked(c) ? (uint32_t)RANKING_OPTIONS_MAX : (uint32_t)LIMIT_OPTIONS;
	return jnode_uint(&seats, &c->outcome.seats, 1, most);
}

static enum status check_reopen(const struct manifest_contest *c, const struct jnode *at)
{
	const struct outcome_rule *o = &c->outcome;
	bool is_candidate = c->options[o->reopen].is_spare;

	for (uint16_t i = 0; i < o->categories_len; i++)
		is_candidate |= o->categories[i].has[o->reopen];
	if (c->rule == NULL && !c->has_outcome)
		return jnode_refuse(at, ST_DEFINITION, "this rule decides who wins, so the contest also "
		                    "needs \"needed\"");
	if (o->budget.amount > 0 || o->apportion.method != METHOD_NONE)
		return jnode_refuse(at, ST_DEFINITION, "nominations cannot be re-opened in a vote on a "
		                    "budget or on party lists");
	if (c->rule != NULL && c->rule->reopens_one_seat && o->seats > 1 && !o->no_further_places)
		return jnode_refuse(at, ST_DEFINITION, "this counting method can re-open nominations only "
		                    "for a single seat: choose another method, or the rule \"No further "
		                    "places\" if your bylaws have it");
	if (c->options_len < 2)
		return jnode_refuse(at, ST_DEFINITION, "add a candidate besides the option to re-open "
		                    "nominations");
	if (is_candidate)
		return jnode_refuse(at, ST_DEFINITION, "the option to re-open nominations cannot be a "
		                    "placeholder or belong to a category");
	return ST_OK;
}

enum status load_require_format(const struct manifest *m, const struct jnode *at,
                                enum manifest_format first)
{
	if (m->suite != group_ristretto255())
		return jnode_refuse(at, ST_DEFINITION, "an election with a Belenios suite cannot have "
		                    "this key: remove it, or use the suite \"ristretto255\"");
	if (m->format < first)
		return jnode_refuse(at, ST_DEFINITION, "this needs format %u: set \"format\" to %u",
		                    first, first);
	return ST_OK;
}

enum status load_reopen(const struct manifest *m, struct manifest_contest *c,
                        const struct jnode *at)
{
	const struct jnode node = jnode_child(at, "reopen");
	const char *id;
	enum status st;

	if (node.json == NULL)
		return ST_OK;
	if ((st = load_require_format(m, &node, MANIFEST_FORMAT_6)) != ST_OK ||
	    (st = jnode_string(&node, &id, LIMIT_ID_BYTES)) != ST_OK)
		return st;
	if ((c->outcome.reopen = manifest_find_option(c, id)) == MANIFEST_NONE)
		return jnode_refuse(&node, ST_DEFINITION, "this contest has no option \"%s\"", id);
	c->outcome.has_reopen = true;
	return check_reopen(c, &node);
}
