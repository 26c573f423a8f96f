/*
 * manifest_format5.c: recognises the additions of format 5, and loads the election-wide ones
 * (docs/spec/formats-files.md 2.13, 2.16; protocol.md 7.26).
 */
#include "common/define/manifest_load.h"

#include "crypto/belenios/belenios.h"

#include <string.h>

static const char *const ELECTION_KEYS[] = { FORMAT5_ELECTION_KEYS, NULL };
static const char *const CARD_CHANGE_KEYS[] = { "paper", "removed", NULL };

/* --- where the additions are allowed ---------------------------------------------------------- */

static enum status refuse_addition(const struct jnode *at, const char *key, bool is_belenios)
{
	struct jnode node = jnode_child(at, key);

	if (is_belenios)
		return jnode_refuse(&node, ST_DEFINITION, "an election with a Belenios suite cannot "
		                    "have this key: remove it, or use the suite \"ristretto255\"");
	return jnode_refuse(&node, ST_DEFINITION, "this needs format 5: set \"format\" to 5");
}

static const char *find_key(const json_t *object, const char *const *keys)
{
	while (*keys != NULL && json_object_get(object, *keys) == NULL)
		keys++;
	return *keys;
}

static bool has_word(const json_t *object, const char *key, const char *word)
{
	const char *value = json_string_value(json_object_get(object, key));

	return value != NULL && strcmp(value, word) == 0;
}

static const char *find_contest_addition(const json_t *contest)
{
	const json_t *quorum = json_object_get(contest, "quorum");

	if (json_object_get(contest, "quorum_weight") != NULL)
		return "quorum_weight";
	if (json_is_object(json_object_get(contest, "needed")))
		return "needed";
	if (json_is_object(quorum) || (quorum != NULL && has_word(contest, "type", "ranked")))
		return "quorum";
	return has_word(contest, "order", "shuffled") ? "order" : NULL;
}

/* formats-files.md 2.13.  Long descriptions are refused where they are loaded. */
static enum status refuse_additions(const struct jnode *root, bool is_belenios)
{
	struct jnode changes = jnode_child(root, "card_changes");
	struct jnode contests = jnode_child(root, "contests");
	const char *key;

	if ((key = find_key(root->json, ELECTION_KEYS)) != NULL)
		return refuse_addition(root, key, is_belenios);
	if ((key = find_key(changes.json, CARD_CHANGE_KEYS)) != NULL)
		return refuse_addition(&changes, key, is_belenios);
	for (size_t i = 0; i < json_array_size(contests.json); i++) {
		struct jnode contest = jnode_item(&contests, i);

		if ((key = find_contest_addition(contest.json)) != NULL)
			return refuse_addition(&contest, key, is_belenios);
	}
	return ST_OK;
}

/* formats-files.md 2.13. */
enum status load_format5_allowed(const struct manifest *m, const struct jnode *root)
{
	const bool is_belenios = belenios_group_name(m->suite) != NULL;

	return m->format >= MANIFEST_FORMAT_5 && !is_belenios ? ST_OK :
	       refuse_additions(root, is_belenios);
}

bool manifest_is_long_text(const char *text)
{
	return strlen(text) > LIMIT_TEXT_BYTES || strchr(text, '\n') != NULL;
}

static enum status refuse_long_text(const struct jnode *at)
{
	json_t *texts = json_object_get(at->json, "description");

	for (void *i = json_object_iter(texts); i != NULL; i = json_object_iter_next(texts, i)) {
		const char *text = json_string_value(json_object_iter_value(i));

		if (text != NULL && manifest_is_long_text(text))
			return refuse_addition(at, "description", false);
	}
	return ST_OK;
}

bool load_find_format5_key(char path[static REFUSAL_PATH_BYTES], const struct jnode *root)
{
	struct refusal found;
	const struct jnode probe = { .json = root->json, .why = &found };
	const struct jnode contests = jnode_child(&probe, "contests");
	enum status st = refuse_additions(&probe, false);

	for (size_t i = 0; st == ST_OK && i < json_array_size(contests.json); i++) {
		const struct jnode contest = jnode_item(&contests, i);
		const struct jnode options = jnode_child(&contest, "options");

		st = refuse_long_text(&contest);
		for (size_t k = 0; st == ST_OK && k < json_array_size(options.json); k++) {
			const struct jnode option = jnode_item(&options, k);

			st = refuse_long_text(&option);
		}
	}
	if (st != ST_OK)
		memcpy(path, found.path, REFUSAL_PATH_BYTES);
	return st != ST_OK;
}

/* --- loading ---------------------------------------------------------------------------------- */

/* formats-files.md 2.16. */
static enum status load_name(struct manifest_box *box, const char **out, const struct jnode *root,
                             const char *key)
{
	struct jnode node = jnode_child(root, key);
	const char *text;
	enum status st;

	if (node.json == NULL)
		return ST_OK;
	if ((st = jnode_text(&node, &text)) != ST_OK)
		return st;
	*out = arena_text(&box->arena, text);
	return *out == NULL ? ST_NO_MEMORY : ST_OK;
}

/* formats-files.md 2.16. */
static enum status load_claims(struct manifest_box *box, const struct jnode *root)
{
	static const char *const readers[] = { "organisers", NULL };
	struct jnode announce = jnode_child(root, "announce_by");
	struct manifest_claims *c = &box->m.claims;
	const uint32_t closes = box->m.day.closes;
	unsigned int who;
	enum status st;

	c->has_voted_list = json_object_get(root->json, "voted_list") != NULL;
	if ((st = load_name(box, &c->organisation, root, "organisation")) != ST_OK ||
	    (st = load_name(box, &c->operator, root, "operator")) != ST_OK ||
	    (c->has_voted_list && (st = load_choice(&who, root, "voted_list", readers)) != ST_OK) ||
	    announce.json == NULL ||
	    (st = jnode_uint(&announce, &c->announce_by, 1, UINT32_MAX)) != ST_OK)
		return st;
	if (closes == 0 || c->announce_by <= closes ||
	    c->announce_by - closes > MANIFEST_ANNOUNCE_MINUTES)
		return jnode_refuse(&announce, ST_DEFINITION, "the result must be announced after the "
		                    "closing time, and within 30 days of it");
	return ST_OK;
}

/* protocol.md 7.26. */
static enum status load_paper(struct manifest *m, const struct jnode *root)
{
	struct jnode changes = jnode_child(root, "card_changes");
	struct jnode paper = jnode_child(&changes, "paper");
	struct jnode deadline = jnode_child(root, "members_close");
	enum status st;

	if (!manifest_has_paper(m))
		return deadline.json == NULL ? ST_OK :
		       jnode_refuse(&deadline, ST_DEFINITION, "members have a deadline of their own only "
		                    "in an election with paper ballots");
	if (m->weights_reveal || m->revote == REVOTE_LAST)
		return jnode_refuse(&paper, ST_DEFINITION, "paper ballots cannot be combined with unequal "
		                    "weights or with voting again");
	if (m->day.closes == 0 || deadline.json == NULL)
		return jnode_refuse(&paper, ST_DEFINITION, "paper ballots need the times \"closes\" and "
		                    "\"members_close\"");
	if ((st = jnode_uint(&deadline, &m->day.members_close, 1, UINT32_MAX)) != ST_OK)
		return st;
	if (m->day.members_close <= m->day.opens || m->day.members_close > m->day.closes)
		return jnode_refuse(&deadline, ST_DEFINITION, "the members' deadline must be after the "
		                    "opening time, and no later than the closing time");
	return ST_OK;
}

enum status load_format5(struct manifest_box *box, const struct jnode *root)
{
	enum status st;

	if ((st = load_details(box, &box->m.details, root)) != ST_OK ||
	    (st = load_claims(box, root)) != ST_OK)
		return st;
	return load_paper(&box->m, root);
}
