/*
 * manifest_outcome.c: loads a contest's rule for who is elected, and the order in which its options
 * are shown (formats-files.md 2.11, 2.12).
 *
 * Invariant: an unranked contest without the key "needed" has no outcome rule.
 */
#include "common/define/manifest_load.h"

const char *const RULE_METHOD[] = { "stv", "schulze", "borda", NULL };
const char *const RULE_NEEDED[] = { "most", "half", "two-thirds", "three-quarters", NULL };
const char *const RULE_NEEDED_OF[] = { "votes", "ballots", "cards", "roll", NULL };

/* Refuses the JSON keys that are allowed only together with "needed". */
static enum status refuse_alone(const struct jnode *at)
{
	static const char *const beside[] = { "needed_of", "seats", "tie", "quorum" };

	for (size_t i = 0; i < sizeof(beside) / sizeof(beside[0]); i++) {
		struct jnode node = jnode_child(at, beside[i]);

		if (node.json != NULL)
			return jnode_refuse(&node, ST_DEFINITION,
			                    "this key affects who is elected, so the contest also needs "
			                    "\"needed\"");
	}
	return ST_OK;
}

/* Loads "needed_of", the total that a required majority is a fraction of.  It does not apply when
 * the most votes win. */
static enum status load_base(struct manifest_contest *c, const struct jnode *at)
{
	struct jnode needed = jnode_child(at, "needed"), node = jnode_child(at, "needed_of");
	unsigned int which;
	enum status st;

	if (c->outcome.needed == NEEDED_MOST)
		return node.json == NULL ? ST_OK :
		       jnode_refuse(&node, ST_DEFINITION, "\"needed_of\" has no meaning when the most "
		                    "votes win: remove it");
	if (manifest_has_points(c))
		return jnode_refuse(&needed, ST_DEFINITION, "a contest with points must have \"needed\" "
		                    "set to \"most\"");
	if ((st = load_choice(&which, at, "needed_of", RULE_NEEDED_OF)) != ST_OK)
		return st;
	c->outcome.base = (enum outcome_base)which;
	if (c->outcome.base == BASE_VOTES && c->min == 0)
		return jnode_refuse(&node, ST_DEFINITION, "\"min\" is 0, so empty ballots cannot be "
		                    "counted: set \"min\" to 1 and add \"blank\" if voters may choose "
		                    "nothing, or set \"needed_of\" to \"ballots\"");
	return ST_OK;
}

enum status load_outcome(const struct manifest *m, struct manifest_contest *c,
                         const struct jnode *at)
{
	static const char *const orders[] = { "fixed", "rotated", NULL };
	static const char *const ties[] = { "again", "lot", NULL };
	struct jnode seats = jnode_child(at, "seats"), quorum = jnode_child(at, "quorum");
	const bool has_lists = jnode_child(at, "apportion").json != NULL;
	struct outcome_rule *o = &c->outcome;
	unsigned int order, part, tie;
	enum status st;

	if (m->format < MANIFEST_FORMAT_3)
		return ST_OK;
	if ((st = load_choice(&order, at, "order", orders)) != ST_OK)
		return st;
	c->order = (enum contest_order)order;
	if (manifest_is_ranked(c))
		return ST_OK;
	if (jnode_child(at, "needed").json == NULL)
		return refuse_alone(at);
	if ((st = load_choice(&part, at, "needed", RULE_NEEDED)) != ST_OK)
		return st;
	o->needed = (enum outcome_needed)part;
	if ((st = load_base(c, at)) != ST_OK ||
	    (st = jnode_uint(&seats, &o->seats, 1,
	                     has_lists ? OUTCOME_SEATS_MAX : c->options_len)) != ST_OK ||
	    (st = load_choice(&tie, at, "tie", ties)) != ST_OK ||
	    (quorum.json != NULL && (st = jnode_uint(&quorum, &o->quorum, 1, LIMIT_VOTERS)) != ST_OK))
		return st;
	c->has_outcome = true;
	c->is_tie_by_lot = tie == 1;
	return ST_OK;
}
