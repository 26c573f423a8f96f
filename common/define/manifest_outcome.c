/*
 * manifest_outcome.c: loads a contest's rule for who is elected, and the order in which its options
 * are shown (formats-files.md 2.11, 2.12).
 *
 * Invariant: an unranked contest without the key "needed" has no outcome rule.
 */
#include "common/define/manifest_load.h"

const char *const RULE_NEEDED[] = { "most", "half", "two-thirds", "three-quarters", NULL };
const char *const RULE_NEEDED_OF[] = { "votes", "ballots", "cards", "roll", NULL };
const char *const RULE_ORDER[] = { "fixed", "rotated", "shuffled", NULL };

/* outcomes.md 1.4.  A fraction is {"at_least": [n, d]} or {"more_than": [n, d]}. */
static enum status load_fraction(struct quorum_share *share, const struct jnode *at)
{
	struct jnode pair, numerator, denominator;
	enum status st;

	share->is_more_than = json_object_get(at->json, "more_than") != NULL;
	pair = jnode_child(at, share->is_more_than ? "more_than" : "at_least");
	if (json_object_size(at->json) != 1 || json_array_size(pair.json) != 2)
		return jnode_refuse(at, ST_DEFINITION,
		                    "write a fraction like {\"at_least\": [1, 3]} or "
		                    "{\"more_than\": [1, 2]}");
	numerator = jnode_item(&pair, 0);
	denominator = jnode_item(&pair, 1);
	if ((st = jnode_uint(&denominator, &share->denominator, 1u + share->is_more_than,
	                     QUORUM_DENOMINATOR_MAX)) != ST_OK)
		return st;
	return jnode_uint(&numerator, &share->numerator, 1, share->denominator - share->is_more_than);
}

static enum status load_quorum(uint32_t *number, struct quorum_share *share, const struct jnode *at,
                               uint32_t max)
{
	if (json_is_object(at->json))
		return load_fraction(share, at);
	return at->json == NULL ? ST_OK : jnode_uint(at, number, 1, max);
}

static enum status load_quorums(const struct manifest *m, struct outcome_rule *o,
                                const struct jnode *at)
{
	struct jnode heads = jnode_child(at, "quorum"), weight = jnode_child(at, "quorum_weight");
	enum status st = load_quorum(&o->quorum, &o->quorum_share, &heads, LIMIT_VOTERS);

	if (st != ST_OK)
		return st;
	if (weight.json != NULL && !m->weights_reveal)
		return jnode_refuse(&weight, ST_DEFINITION,
		                    "this election does not allow weights, so a "
		                    "quorum cannot refer to them");
	return load_quorum(&o->quorum_weight, &o->quorum_weight_share, &weight, UINT32_MAX);
}

/* Refuses the JSON keys that are allowed only together with "needed". */
static enum status refuse_dependent_keys(const struct jnode *at)
{
	static const char *const keys[] = { "needed_of", "seats", "tie", "quorum", "quorum_weight" };

	for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
		struct jnode node = jnode_child(at, keys[i]);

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

enum status load_seats(const struct manifest *m, struct manifest_contest *c, const struct jnode *at)
{
	const struct jnode seats = jnode_child(at, "seats");
	uint32_t most = c->options_len;

	if (!manifest_is_ranked(c) && json_object_get(at->json, "apportion") != NULL)
		most = OUTCOME_SEATS_MAX;
	else if (m->format >= MANIFEST_FORMAT_6 && m->suite == group_ristretto255() &&
	         json_object_get(at->json, "budget") == NULL)
		most = manifest_is_ranked(c) ? (uint32_t)RANKING_OPTIONS_MAX : (uint32_t)LIMIT_OPTIONS;
	return jnode_uint(&seats, &c->outcome.seats, 1, most);
}

enum status load_outcome(const struct manifest *m, struct manifest_contest *c,
                         const struct jnode *at)
{
	static const char *const ties[] = { "again", "lot", NULL };
	struct jnode needed = jnode_child(at, "needed");
	struct outcome_rule *o = &c->outcome;
	unsigned int order, majority = NEEDED_OTHER, tie;
	enum status st;

	if (m->format < MANIFEST_FORMAT_3)
		return ST_OK;
	if ((st = load_choice(&order, at, "order", RULE_ORDER)) != ST_OK)
		return st;
	c->order = (enum contest_order)order;
	if (manifest_is_ranked(c))
		return load_quorums(m, o, at);
	if (needed.json == NULL)
		return refuse_dependent_keys(at);
	st = json_is_object(needed.json) ? load_fraction(&o->needed_share, &needed) :
	                                   load_choice(&majority, at, "needed", RULE_NEEDED);
	if (st != ST_OK)
		return st;
	o->needed = (enum outcome_needed)majority;
	if ((st = load_base(c, at)) != ST_OK ||
	    (st = load_seats(m, c, at)) != ST_OK ||
	    (st = load_choice(&tie, at, "tie", ties)) != ST_OK ||
	    (st = load_quorums(m, o, at)) != ST_OK)
		return st;
	c->has_outcome = true;
	c->is_tie_by_lot = tie == 1;
	return ST_OK;
}
