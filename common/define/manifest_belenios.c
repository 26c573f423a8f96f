/*
 * manifest_belenios.c: what a manifest of a Belenios suite has more, and what it may not have
 * (formats-files.md §3.8; protocol-belenios.md §1).
 *
 * Belenios knows one list of questions for all voters, no units, no points, and publishes every
 * sum: what goes beyond is refused here, by name.
 *
 * Invariant: a manifest that was loaded with a Belenios suite can be written as a Belenios
 * election, and its longest ballot fits a transaction.
 */
#include "common/define/dialect.h"
#include "common/define/manifest_load.h"

/* A choice has 1,600 characters and more, 3,700 in rfc3526-2048, and 260 bytes at most open it. */
_Static_assert((int)MANIFEST_BALLOT_TEXT_MAX + MANIFEST_BALLOT_TEXT_MAX / 1600 * 260 / 2 + 8192 <=
               (int)LIMIT_TX_BYTES, "a ballot fits a transaction, and so does one that is opened");

static const char *const BELENIOS_KEYS[] = { "administrator", "credential_authority", NULL };

static enum status check_contests(const struct manifest *m, const struct jnode *root)
{
	struct jnode list = jnode_child(root, "contests");

	for (uint16_t i = 0; i < m->contests_len; i++) {
		struct jnode item = jnode_item(&list, i);
		struct jnode type = jnode_child(&item, "type");

		if (manifest_has_points(&m->contests[i]) || manifest_is_ranked(&m->contests[i]))
			return jnode_refuse(&type, ST_DEFINITION,
			                    "a Belenios election has only \"choose\" contests");
	}
	if (dialect_ballot_max(m) > MANIFEST_BALLOT_TEXT_MAX)
		return jnode_refuse(&list, ST_LIMIT,
		                    "a ballot could be %zu bytes long in Belenios's format, but the limit "
		                    "is %d: use fewer questions or options", dialect_ballot_max(m),
		                    MANIFEST_BALLOT_TEXT_MAX);
	return ST_OK;
}

static enum status check_shape(const struct manifest *m, const struct jnode *root)
{
	struct jnode units = jnode_child(root, "units"), styles = jnode_child(root, "styles");
	struct jnode publish_min = jnode_child(root, "publish_min");

	if (m->units_len != 1)
		return jnode_refuse(&units, ST_DEFINITION,
		                    "a Belenios election has only one unit, because Belenios does not "
		                    "support districts");
	if (m->styles_len != 1)
		return jnode_refuse(&styles, ST_DEFINITION,
		                    "a Belenios election has one ballot style: all voters are asked the "
		                    "same questions");
	if (m->publish_min != 1)
		return jnode_refuse(&publish_min, ST_DEFINITION,
		                    "a Belenios election publishes every count, so publish_min is 1");
	return check_contests(m, root);
}

enum status load_belenios(struct manifest_box *box, const struct jnode *root)
{
	struct jnode node = jnode_child(root, "belenios");
	struct manifest *m = &box->m;
	bool is_theirs = belenios_group_name(m->suite) != NULL;
	enum status st;

	if (!is_theirs && node.json != NULL)
		return jnode_refuse(&node, ST_DEFINITION,
		                    "this key is only for elections with a Belenios suite, but the suite "
		                    "is \"%s\"", group_name(m->suite));
	if (!is_theirs)
		return ST_OK;
	if (node.json == NULL)
		return jnode_refuse(root, ST_DEFINITION,
		                    "the key \"belenios\" is missing: the suite \"%s\" needs the names of "
		                    "administrator and credential authority", group_name(m->suite));
	if ((st = jnode_keys(&node, BELENIOS_KEYS, JNODE_NO_KEYS)) != ST_OK ||
	    (st = load_name(box, &m->belenios.administrator, &node, "administrator")) != ST_OK ||
	    (st = load_name(box, &m->belenios.credential_authority, &node,
	                    "credential_authority")) != ST_OK)
		return st;
	dialect_uuid(m->belenios.uuid, m->election_id);
	return check_shape(m, root);
}
