/*
 * manifest_reopen.c: loads the option to re-open nominations (outcomes.md 1.7), and the rule "No
 * further places" (ranked.md 4.3).
 */
#include "common/define/manifest_load.h"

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
	if (c->rule != NULL && c->rule->reopens_one_seat && o->seats > 1 &&
	    (o->is_format10 || !o->no_further_places))
		return jnode_refuse(at, ST_DEFINITION,
		                    "this counting method can re-open nominations only "
		                    "for a single seat: choose the Scottish single transferable vote");
	if (o->is_format10 && c->rule == NULL && (manifest_has_points(c) || c->max > 1))
		return jnode_refuse(at, ST_DEFINITION,
		                    "with several votes or points, nobody can tell whom "
		                    "a voter rejects: remove the option to re-open nominations, and "
		                    "require more than half of all ballots instead");
	if (c->options_len < 2)
		return jnode_refuse(at, ST_DEFINITION, "add a candidate besides the option to re-open "
		                    "nominations");
	if (is_candidate)
		return jnode_refuse(at, ST_DEFINITION, "the option to re-open nominations cannot be a "
		                    "placeholder or belong to a category");
	return ST_OK;
}

static enum status load_no_further_places(struct manifest_contest *c, const struct jnode *at)
{
	const struct jnode node = jnode_child(at, "no_further_places");

	if (node.json == NULL)
		return ST_OK;
	if (!json_is_true(node.json))
		return jnode_refuse(&node, ST_DEFINITION, "write true, or remove this key");
	if (!manifest_is_stv(c) || json_object_get(at->json, "reopen") == NULL)
		return jnode_refuse(&node, ST_DEFINITION, "the rule \"No further places\" needs a single "
		                    "transferable vote with an option to re-open nominations");
	if (c->outcome.categories_len > 0)
		return jnode_refuse(&node, ST_DEFINITION, "the rule \"No further places\" cannot be "
		                    "combined with limits for categories: remove one of them");
	c->outcome.no_further_places = true;
	return ST_OK;
}

enum status load_reopen(struct manifest_contest *c, const struct jnode *at)
{
	const struct jnode node = jnode_child(at, "reopen");
	const char *id;
	enum status st;

	if ((st = load_no_further_places(c, at)) != ST_OK || node.json == NULL ||
	    (st = jnode_string(&node, &id, LIMIT_ID_BYTES)) != ST_OK)
		return st;
	if ((c->outcome.reopen = manifest_find_option(c, id)) == MANIFEST_NONE)
		return jnode_refuse(&node, ST_DEFINITION, "this contest has no option \"%s\"", id);
	c->outcome.has_reopen = true;
	return check_reopen(c, &node);
}
