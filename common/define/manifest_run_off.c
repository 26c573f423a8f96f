/*
 * manifest_run_off.c: loads the keys of a run-off: the vote whose seats it fills, and how it
 * differs from the usual one (docs/spec/run-off.md §1).
 */
#include "common/define/manifest_load.h"

bool manifest_allows_run_off(const struct manifest_contest *c)
{
	return manifest_fills_seats(c) && !c->is_uncontested && !c->is_motion;
}

static enum status find_post(uint16_t *post, const struct manifest *m, const struct jnode *at)
{
	const char *id;
	const enum status st = jnode_string(at, &id, LIMIT_ID_BYTES);

	*post = st == ST_OK ? manifest_find_post(m, id) : MANIFEST_NONE;
	return st;
}

enum status load_run_off_posts(uint64_t *set, const struct manifest *m, const struct jnode *list)
{
	size_t len;
	enum status st = jnode_list(list, &len, LIMIT_CONTESTS);

	for (size_t i = 0; st == ST_OK && i < len; i++) {
		const struct jnode item = jnode_item(list, i);
		uint16_t post;

		if ((st = find_post(&post, m, &item)) != ST_OK)
			return st;
		if (post == MANIFEST_NONE || *set >> post != 0)
			return jnode_refuse(&item, ST_DEFINITION,
			                    "list this ballot's contests and then its "
			                    "uncontested posts by id, in order and once each");
		*set |= UINT64_C(1) << post;
	}
	return st;
}

/* 1.1 */
static enum status load_link(struct manifest_box *box, const struct jnode *at)
{
	static const char *const keys[] = { "election", "posts", NULL };
	const struct jnode election = jnode_child(at, "election"), posts = jnode_child(at, "posts");
	uint8_t *fingerprint = arena_alloc(&box->arena, 1, ELECTION_ID_BYTES);
	enum status st;

	if (fingerprint == NULL)
		return ST_NO_MEMORY;
	if (box->m.previous.run_off_vote != 0)
		return jnode_refuse(at, ST_DEFINITION, "\"previous\" names the earlier vote already");
	if ((st = jnode_keys(at, keys, JNODE_NO_KEYS)) != ST_OK ||
	    (st = jnode_hex(&election, fingerprint, ELECTION_ID_BYTES)) != ST_OK)
		return st;
	box->m.run_off.election = fingerprint;
	return load_run_off_posts(&box->m.run_off.posts, &box->m, &posts);
}

/* --- changes (1.2) --------------------------------------------------------------------------- */

static enum status load_members(struct manifest_change *change, const struct jnode *at)
{
	enum status st;

	if ((st = load_number(&change->added, at, "added", 0, LIMIT_VOTERS)) != ST_OK ||
	    (st = load_number(&change->removed, at, "removed", 0, LIMIT_VOTERS)) != ST_OK)
		return st;
	if (change->added == 0 && change->removed == 0)
		return jnode_refuse(at, ST_DEFINITION, "no member was added or removed");
	return ST_OK;
}

static enum status load_candidate(struct manifest_box *box, struct manifest_change *change,
                                  const struct jnode *at)
{
	const struct manifest_contest *post = &box->m.contests[change->post];
	const struct jnode id = jnode_child(at, "option"), name = jnode_child(at, "name");
	const enum status st = load_id(box, &change->option, &id);
	uint16_t option;

	if (st != ST_OK)
		return st;
	option = manifest_find_option(post, change->option);
	if ((option == MANIFEST_NONE) != (change->kind == CHANGE_DROPPED))
		return jnode_refuse(
			&id, ST_DEFINITION,
			"an added candidate must be on this ballot, and a dropped one must not");
	if (option == MANIFEST_NONE)
		return load_text(box, &change->name, &name);
	change->name = post->options[option].name;
	return ST_OK;
}

static enum status load_change(struct manifest_box *box, struct manifest_change *change,
                               const struct jnode *at)
{
	static const char *const KINDS[] = { "dropped", "added", "majority", "members", NULL };
	static const char *const KEYS[][6] = {
		[CHANGE_DROPPED] = { "by", "change", "name", "option", "post" },
		[CHANGE_ADDED] = { "by", "change", "option", "post" },
		[CHANGE_MAJORITY] = { "by", "change", "post" },
		[CHANGE_MEMBERS] = { "added", "by", "change", "removed" },
	};
	static const char *const OPTIONAL[] = { "reason", NULL };
	const struct jnode post = jnode_child(at, "post"), reason = jnode_child(at, "reason");
	unsigned int kind;
	enum status st;

	if ((st = load_choice(&kind, at, "change", KINDS)) != ST_OK ||
	    (st = jnode_keys(at, KEYS[kind], OPTIONAL)) != ST_OK ||
	    (st = load_name(box, &change->by, at, "by")) != ST_OK ||
	    (reason.json != NULL && (st = load_text(box, &change->reason, &reason)) != ST_OK))
		return st;
	change->kind = (enum manifest_change_kind)kind;
	if (change->kind == CHANGE_MEMBERS)
		return load_members(change, at);
	if ((st = find_post(&change->post, &box->m, &post)) != ST_OK)
		return st;
	if (change->post == MANIFEST_NONE || !count_has(box->m.run_off.posts, change->post))
		return jnode_refuse(&post, ST_DEFINITION, "this is not one of the run-off's posts");
	return change->kind == CHANGE_MAJORITY ? ST_OK : load_candidate(box, change, at);
}

enum status load_run_off(struct manifest_box *box, const struct jnode *root)
{
	const struct jnode link = jnode_child(root, "run_off");
	const struct jnode list = jnode_child(root, "run_off_changes");
	struct manifest_run_off *run_off = &box->m.run_off;
	struct manifest_change *changes;
	size_t len;
	enum status st = ST_OK;

	run_off->posts = box->m.previous.run_off_posts;
	if ((link.json != NULL && (st = load_link(box, &link)) != ST_OK) || list.json == NULL ||
	    (st = jnode_list(&list, &len, MANIFEST_CHANGES_MAX)) != ST_OK)
		return st;
	if (run_off->posts == 0)
		return jnode_refuse(&list, ST_DEFINITION, "this needs the key \"run_off\"");
	if ((changes = arena_alloc(&box->arena, len, sizeof(*changes))) == NULL)
		return ST_NO_MEMORY;
	for (size_t i = 0; st == ST_OK && i < len; i++) {
		const struct jnode item = jnode_item(&list, i);

		st = load_change(box, &changes[i], &item);
	}
	run_off->changes = changes;
	run_off->changes_len = (uint16_t)len;
	return st;
}
