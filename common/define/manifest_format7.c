/*
 * manifest_format7.c: loads the keys of format 7: "No further places" (docs/spec/ranked.md 4.3) and
 * the hashes of pictures (formats-files.md 2.15).
 */
#include "common/define/manifest_load.h"

#include <stdio.h>

bool load_find_format7_key(char path[static REFUSAL_PATH_BYTES], const struct jnode *root)
{
	const json_t *contests = json_object_get(root->json, "contests");

	if (json_object_get(root->json, "logo") != NULL)
		return snprintf(path, REFUSAL_PATH_BYTES, "logo") > 0;
	for (size_t i = 0; i < json_array_size(contests); i++) {
		const json_t *contest = json_array_get(contests, i);
		const json_t *options = json_object_get(contest, "options");

		if (json_object_get(contest, "no_further_places") != NULL)
			return snprintf(path, REFUSAL_PATH_BYTES, "contests[%zu].no_further_places", i) > 0;
		for (size_t k = 0; k < json_array_size(options); k++)
			if (json_object_get(json_array_get(options, k), "picture") != NULL)
				return snprintf(path, REFUSAL_PATH_BYTES, "contests[%zu].options[%zu].picture", i,
				                k) > 0;
	}
	return false;
}

enum status load_picture(struct manifest_box *box, const uint8_t **out, const struct jnode *at,
                         const char *key)
{
	const struct jnode node = jnode_child(at, key);
	uint8_t *hash;
	enum status st;

	if (node.json == NULL)
		return ST_OK;
	if ((st = load_require_format(&box->m, &node, MANIFEST_FORMAT_7)) != ST_OK)
		return st;
	if (json_is_true(json_object_get(at->json, "spare")))
		return jnode_refuse(&node, ST_DEFINITION, "a placeholder cannot have a picture");
	if ((hash = arena_alloc(&box->arena, HASH256_BYTES, 1)) == NULL)
		return ST_NO_MEMORY;
	*out = hash;
	return jnode_hex(&node, hash, HASH256_BYTES);
}

enum status load_format7_rules(const struct manifest *m, struct manifest_contest *c,
                               const struct jnode *at)
{
	const struct jnode node = jnode_child(at, "no_further_places");
	enum status st;

	c->outcome.is_format7 = m->format >= MANIFEST_FORMAT_7;
	if (node.json == NULL)
		return ST_OK;
	if ((st = load_require_format(m, &node, MANIFEST_FORMAT_7)) != ST_OK)
		return st;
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
