/*
 * manifest_follows.c: does a manifest continue an evening's earlier votes (hall.md 5.4)?
 */
#include "common/define/manifest_load.h"

#include <assert.h>
#include <string.h>

static bool may_differ(const char *key)
{
	static const char *const KEYS[] = {
		"announce_by", "closes",          "contests", "if_declined", "opens",       "previous",
		"run_off",     "run_off_changes", "styles",   "title",       "uncontested",
	};

	for (size_t i = 0; i < sizeof(KEYS) / sizeof(KEYS[0]); i++)
		if (strcmp(KEYS[i], key) == 0)
			return true;
	return false;
}

/* Condition 3. */
static enum status compare_keys(const struct jnode *root, const json_t *first)
{
	const char *key;

	for (size_t i = 0; (key = load_key_at(IN_ELECTION, i)) != NULL; i++) {
		const struct jnode node = jnode_child(root, key);
		const json_t *old = json_object_get(first, key);

		if (!may_differ(key) && (node.json != NULL || old != NULL) && !json_equal(node.json, old))
			return jnode_refuse(&node, ST_DEFINITION, "this differs from the first vote");
	}
	return ST_OK;
}

/* Condition 4. The units are the same, so their indices are too. */
static enum status compare_styles(const struct jnode *root, const struct manifest *next,
                                  const struct manifest *first)
{
	const struct jnode styles = jnode_child(root, "styles");

	for (uint16_t i = 0; i < next->styles_len; i++) {
		const struct jnode item = jnode_item(&styles, i);
		const uint16_t old = manifest_find_style(first, next->styles[i].id);

		if (old == MANIFEST_NONE || first->styles[old].unit != next->styles[i].unit)
			return jnode_refuse(&item, ST_DEFINITION, "this differs from the first vote");
	}
	return ST_OK;
}

/* Conditions 2 and 5. */
static enum status compare_previous(const struct jnode *root, const struct manifest *next,
                                    const struct manifest *const *earlier, size_t count)
{
	const struct jnode node = jnode_child(root, "previous");
	const struct manifest_previous *p = &next->previous;

	if (earlier[0]->previous.number != 0 || p->number != count + 1 ||
	    memcmp(p->first, earlier[0]->election_id, sizeof(p->first)) != 0 ||
	    memcmp(p->before, earlier[count - 1]->election_id, sizeof(p->before)) != 0)
		return jnode_refuse(&node, ST_ELECTION, "this does not name the votes that came before");
	for (uint16_t i = 0; i < next->posts_len; i++)
		if ((p->run_off_posts >> i & 1) != 0 &&
		    manifest_find_post(earlier[p->run_off_vote - 1], next->contests[i].id) == MANIFEST_NONE)
			return jnode_refuse(&node, ST_DEFINITION, "vote %u had no post \"%s\"", p->run_off_vote,
			                    next->contests[i].id);
	return ST_OK;
}

enum status manifest_follows(const struct manifest *next, struct refusal *why,
                             const struct manifest *const *earlier, size_t count)
{
	struct jnode root = { 0 }, first = { 0 };
	enum status st;

	assert(count > 0);
	if ((st = jnode_parse(&root, why, next->bytes, next->len)) == ST_OK &&
	    (st = jnode_parse(&first, why, earlier[0]->bytes, earlier[0]->len)) == ST_OK &&
	    (st = compare_previous(&root, next, earlier, count)) == ST_OK &&
	    (st = compare_keys(&root, first.json)) == ST_OK)
		st = compare_styles(&root, next, earlier[0]);
	json_decref(root.json);
	json_decref(first.json);
	return st;
}
