/*
 * manifest_day.c: loads the manifest's settings for counting and weights, the consensus engine and
 * access to the archive (formats-files.md §2).
 *
 * Invariant: in format 1, every contest is counted by weight and the manifest's field `day` is all
 * zero.
 */
#include "common/define/manifest_load.h"

#include <string.h>

enum { FINISH_MINUTES_MAX = 1440, ARCHIVE_DAYS_MAX = 36500, DECIMALS_MAX = 6, EACH_MAX_2 = 100,
       DKG_MINUTES_MIN = 60 };

/* The supported consensus engines.  Format 1 always uses the first. */
static const char *const ENGINES[] = { "kalpis", "cometbft", NULL };

/* --- contests ------------------------------------------------------------------------------ */

static enum status load_weight(struct manifest_box *box, struct manifest_contest *c,
                               const struct jnode *at)
{
	struct jnode decimals = jnode_child(at, "weight_decimals");
	struct jnode name = jnode_child(at, "weight_name");
	uint32_t value;
	enum status st;

	if (c->count == COUNT_HEADS) {
		if (decimals.json != NULL || name.json != NULL)
			return jnode_refuse(decimals.json != NULL ? &decimals : &name, ST_DEFINITION,
			                    "this contest is not weighted, so its weights cannot be named");
		return ST_OK;
	}
	if (decimals.json == NULL)
		return jnode_refuse(at, ST_DEFINITION, "the key \"weight_decimals\" is missing");
	if ((st = jnode_uint(&decimals, &value, 0, DECIMALS_MAX)) != ST_OK)
		return st;
	c->weight_decimals = (uint8_t)value;
	return name.json == NULL ? ST_OK : load_text(box, &c->weight_name, &name);
}

enum status load_counting(struct manifest_box *box, struct manifest_contest *c,
                          const struct jnode *at)
{
	static const char *const counts[] = { "heads", "weight", "both", NULL };
	static const char *const actions[] = { "withhold", "publish", NULL };
	struct jnode count = jnode_child(at, "count");
	struct jnode each_max = jnode_child(at, "each_max");
	unsigned int which, too_small;
	enum status st;

	c->count = COUNT_WEIGHT;
	if (manifest_is_first(&box->m))   /* format 1 */
		return ST_OK;
	if ((st = load_choice(&which, at, "count", counts)) != ST_OK ||
	    (st = load_choice(&too_small, at, "too_small", actions)) != ST_OK)
		return st;
	c->count = which == 0 ? COUNT_HEADS : which == 1 ? COUNT_WEIGHT : COUNT_BOTH;
	c->publish_small = too_small == 1;
	if (c->count != COUNT_HEADS && !box->m.weights_reveal)
		return jnode_refuse(&count, ST_DEFINITION,
		                    "this election does not allow weights, so no contest can be weighted");
	if (c->each_max > EACH_MAX_2)   /* the limit since format 2 */
		return jnode_refuse(&each_max, ST_LIMIT, "at most %d points are allowed, because more "
		                    "could reveal who gave them",
		                    EACH_MAX_2);
	return load_weight(box, c, at);
}

/* --- units --------------------------------------------------------------------------------- */

static uint16_t root_of(const struct manifest *m, uint16_t unit)
{
	while (m->units[unit].parent != MANIFEST_NONE)
		unit = m->units[unit].parent;
	return unit;
}

/* Checks that all districts that vote on a contest merge, through "merge_into", into the same
 * top-level district.  Otherwise several groups of ballots could each be too small to publish, with
 * nothing left to merge them into. */
static enum status check_one_root(const struct manifest *m, const struct jnode *root)
{
	struct jnode list = jnode_child(root, "contests");

	for (uint16_t c = 0; c < m->contests_len; c++) {
		uint16_t first = MANIFEST_NONE;

		for (uint16_t s = 0; s < m->styles_len; s++) {
			uint16_t unit = m->styles[s].unit;
			struct jnode item = jnode_item(&list, c);

			if (manifest_style_contest(m, s, c) == NULL)
				continue;
			if (first == MANIFEST_NONE)
				first = unit;
			if (root_of(m, unit) != root_of(m, first))
				return jnode_refuse(&item, ST_DEFINITION,
				                    "the units \"%s\" and \"%s\" both vote on \"%s\" but never "
				                    "merge into one unit: add \"merge_into\" to one of them",
				                    m->units[first].id, m->units[unit].id, m->contests[c].id);
		}
	}
	return ST_OK;
}

/* --- the consensus engine and the archive -------------------------------------------------- */

bool manifest_is_usual_engine(const struct manifest *m)
{
	return strcmp(m->engine, ENGINES[0]) == 0;
}

/* Returns the static copy of an engine's name, or NULL if it is not supported. */
static const char *find_engine(const char *name)
{
	for (size_t i = 0; ENGINES[i] != NULL; i++)
		if (strcmp(ENGINES[i], name) == 0)
			return ENGINES[i];
	return NULL;
}

static enum status load_known_type(const struct manifest *m, const struct jnode *contest)
{
	struct jnode node = jnode_child(contest, "type");
	const char *name = json_string_value(node.json);
	const bool is_ranked = jnode_has_word(contest->json, "type",
	                                      manifest_type_name(CONTEST_RANKED));
	enum contest_type type;

	if (is_ranked && m->format >= MANIFEST_FORMAT_3)
		return load_known_rule(m, contest);
	if (name == NULL || (!is_ranked && manifest_type_by_name(&type, name) == ST_OK))
		return ST_OK;
	return jnode_refuse(&node, ST_VERSION, "contests of the type \"%s\" are not supported in this "
	                    "format", name);
}

enum status load_known(const struct manifest *m, const struct jnode *root)
{
	struct jnode engine = jnode_child(root, "engine"), list = jnode_child(root, "contests");
	const char *name = json_string_value(engine.json);
	enum status st;

	if (manifest_is_first(m))
		return ST_OK;
	if (name != NULL && find_engine(name) == NULL)
		return jnode_refuse(&engine, ST_VERSION, "the consensus engine \"%s\" is not supported",
		                    name);
	for (size_t i = 0; i < json_array_size(list.json); i++) {
		struct jnode item = jnode_item(&list, i);

		if ((st = load_known_type(m, &item)) != ST_OK)
			return st;
	}
	return ST_OK;
}

/* protocol.md 7.13, 7.18 */
static enum status load_deadlines(struct manifest_day *d, const struct jnode *root)
{
	static const char *const words[] = { "automatic", NULL };
	struct jnode closes = jnode_child(root, "closes"), closing = jnode_child(root, "closing");
	unsigned int which;
	enum status st;

	if ((st = load_optional(&d->opens, root, "opens", 1, UINT32_MAX, 0)) != ST_OK ||
	    (st = load_optional(&d->closes, root, "closes", 1, UINT32_MAX, 0)) != ST_OK)
		return st;
	if (d->opens != 0 && d->closes != 0 && d->closes <= d->opens)
		return jnode_refuse(&closes, ST_DEFINITION, "the polls would close before they open");
	if (closing.json == NULL || (st = load_choice(&which, root, "closing", words)) != ST_OK)
		return st;
	if (d->closes == 0)
		return jnode_refuse(&closing, ST_DEFINITION,
		                    "automatic closing needs a closing time: add \"closes\"");
	d->closes_automatically = true;
	return ST_OK;
}

enum status load_day(struct manifest_box *box, const struct jnode *root)
{
	static const char *const readers[] = { "anybody", "voters", "officials", NULL };
	struct jnode minutes = jnode_child(root, "dkg_min_minutes");
	struct jnode engine = jnode_child(root, "engine");
	const char *name;
	struct manifest_day *d = &box->m.day;
	unsigned int who;
	enum status st;

	box->m.engine = ENGINES[0];
	if (manifest_is_first(&box->m))
		return ST_OK;
	if (box->m.dkg_min_minutes < DKG_MINUTES_MIN && !box->m.rehearsal)
		return jnode_refuse(&minutes, ST_DEFINITION,
		                    "trustees must be given at least %d minutes to respond, unless this is "
		                    "a rehearsal", DKG_MINUTES_MIN);
	if ((st = jnode_string(&engine, &name, LIMIT_ID_BYTES)) != ST_OK || /* checked by
	                                                                       * load_known */
	    (st = load_choice(&who, root, "archive_readers", readers)) != ST_OK ||
	    (st = load_number(&d->archive_days, root, "archive_days", 0, ARCHIVE_DAYS_MAX)) != ST_OK ||
	    (st = load_number(&d->finish_minutes, root, "finish_minutes", 0, FINISH_MINUTES_MAX)) !=
	        ST_OK ||
	    (st = load_deadlines(d, root)) != ST_OK || (st = load_card_changes(box, root)) != ST_OK)
		return st;
	box->m.engine = find_engine(name);
	d->archive_readers = (enum manifest_readers)who;   /* readers[] is in enum order */
	return check_one_root(&box->m, root);
}
