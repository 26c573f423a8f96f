/*
 * manifest_card_changes.c: loads how many voting cards may be changed for each reason, and derives
 * the keys of the vacant places for late voters (protocol.md 7.20, 7.24).
 */
#include "common/define/manifest_load.h"

#include "common/define/derived_keys.h"

#include <stdlib.h>
#include <string.h>

static int compare_keys(const void *a, const void *b)
{
	return memcmp(a, b, MANIFEST_VACANT_KEY_BYTES);
}

bool manifest_is_vacant_key(const struct manifest *m, const uint8_t *key)
{
	return manifest_vacant_count(m) > 0 &&
	       bsearch(key, m->vacant_keys, manifest_vacant_count(m), MANIFEST_VACANT_KEY_BYTES,
	               compare_keys) != NULL;
}

static enum status derive_vacant_keys(struct manifest_box *box)
{
	const uint32_t count = manifest_vacant_count(&box->m);
	uint8_t *keys;

	if (count == 0)
		return ST_OK;
	if ((keys = arena_alloc(&box->arena, count, MANIFEST_VACANT_KEY_BYTES)) == NULL)
		return ST_NO_MEMORY;
	for (uint32_t i = 0; i < count; i++) {
		struct element key;
		enum status st = derived_vacant_key(&key, &box->m, i);

		if (st != ST_OK)
			return st;
		group_encode(box->m.suite, keys + i * (size_t)MANIFEST_VACANT_KEY_BYTES, &key);
	}
	qsort(keys, count, MANIFEST_VACANT_KEY_BYTES, compare_keys);
	box->m.vacant_keys = keys;
	return ST_OK;
}

enum status load_card_changes(struct manifest_box *box, const struct jnode *root)
{
	const struct jnode changes = jnode_child(root, "card_changes");
	uint32_t *limit = box->m.day.card_changes;
	enum status st = load_keys(&changes, IN_CARD_CHANGES, box->m.format, NULL);
	const char *key;

	for (size_t i = 0; st == ST_OK && (key = load_key_at(IN_CARD_CHANGES, i)) != NULL; i++) {
		const struct jnode node = jnode_child(&changes, key);

		if (node.json != NULL)
			st = jnode_uint(&node, &limit[i], 0, CARD_CHANGES_MAX);
		if (st == ST_OK && limit[i] > 0 && manifest_is_belenios(&box->m))
			return jnode_refuse(&changes, ST_DEFINITION, "cards cannot be replaced in a Belenios "
			                    "election, so these limits must be 0");
	}
	return st == ST_OK ? derive_vacant_keys(box) : st;
}

/* protocol.md 7.26: paper ballots must fit the other rules; members get an earlier deadline. */
enum status load_paper(struct manifest *m, const struct jnode *root)
{
	struct jnode changes = jnode_child(root, "card_changes");
	struct jnode paper = jnode_child(&changes, "paper");
	struct jnode deadline = jnode_child(root, "members_close");
	enum status st;

	if (!manifest_has_paper(m))
		return deadline.json == NULL ? ST_OK :
		                               jnode_refuse(&deadline, ST_DEFINITION,
		                                            "members have a deadline of their own only "
		                                            "in an election with paper ballots");
	if (m->weights_reveal || m->revote == REVOTE_LAST)
		return jnode_refuse(&paper, ST_DEFINITION,
		                    "paper ballots cannot be combined with unequal "
		                    "weights or with voting again");
	if (m->day.closes == 0 || deadline.json == NULL)
		return jnode_refuse(&paper, ST_DEFINITION,
		                    "paper ballots need the times \"closes\" and "
		                    "\"members_close\"");
	if ((st = jnode_uint(&deadline, &m->day.members_close, 1, UINT32_MAX)) != ST_OK)
		return st;
	if (m->day.members_close <= m->day.opens || m->day.members_close > m->day.closes)
		return jnode_refuse(&deadline, ST_DEFINITION,
		                    "the members' deadline must be after the "
		                    "opening time, and no later than the closing time");
	return ST_OK;
}
