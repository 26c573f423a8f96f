/*
 * manifest_keys.c: every key of the manifest's election, contests and options, and the format that
 * introduced it (formats-files.md §2, 2.13; protocol.md C1).
 *
 * To add a key, put it in KEYS. It is then refused in earlier formats and with Belenios suites.
 */
#include "common/define/manifest_load.h"

#include <assert.h>
#include <string.h>

enum { REQUIRED = true, OPTIONAL = false, ROW_KEYS_MAX = 20, KEYS_MAX = 64 };

static const struct row {
	unsigned int objects;
	unsigned int format;
	bool is_required;
	const char *keys[ROW_KEYS_MAX + 1];
} KEYS[] = {
	{ IN_ELECTION,
	  1,
	  REQUIRED,
	  { "batch_min", "batch_wait_ms", "contests", "dkg_min_minutes", "format", "languages",
	    "officer", "publish_min", "registrar", "rehearsal", "revote", "styles", "suite",
	    "tests_per_kiosk", "threshold", "title", "trustees", "units", "weights_reveal" } },
	{ IN_ELECTION, 1, OPTIONAL, { "belenios" } },
	{ IN_ELECTION,
	  2,
	  REQUIRED,
	  { "archive_days", "archive_readers", "card_changes", "engine", "finish_minutes" } },
	{ IN_ELECTION, 2, OPTIONAL, { "closes", "officer_deputy", "opens", "registrar_deputy" } },
	{ IN_ELECTION, 4, OPTIONAL, { "closing", "remote" } },
	{ IN_ELECTION,
	  5,
	  OPTIONAL,
	  { "announce_by", "description", "members_close", "operator", "organisation", "voted_list" } },
	{ IN_ELECTION, 7, OPTIONAL, { "logo" } },
	{ IN_ELECTION, 8, OPTIONAL, { "if_declined", "uncontested" } },
	{ IN_ELECTION, 9, OPTIONAL, { "hall", "paper_record", "previous" } },
	{ IN_ELECTION, 10, OPTIONAL, { "run_off", "run_off_changes" } },
	/* These are in the order of enum card_reason (protocol.md 7.24). */
	{ IN_CARD_CHANGES, 2, REQUIRED, { "lost", "proxy_given", "proxy_withdrawn" } },
	{ IN_CARD_CHANGES, 4, OPTIONAL, { "added" } },
	{ IN_CARD_CHANGES, 5, OPTIONAL, { "paper", "removed" } },
	{ IN_CONTEST, 1, REQUIRED, { "id", "options", "title", "type" } },
	{ IN_MARKED, 1, REQUIRED, { "blank", "max", "min" } },
	{ IN_SCORE, 1, REQUIRED, { "each_max" } },
	{ IN_CONTEST, 2, REQUIRED, { "count", "too_small" } },
	{ IN_MARKED, 2, OPTIONAL, { "weight_decimals", "weight_name" } },
	{ IN_CONTEST, 3, REQUIRED, { "order" } },
	{ IN_CONTEST, 3, OPTIONAL, { "quorum" } },
	{ IN_MARKED, 3, OPTIONAL, { "needed", "needed_of", "seats", "tie" } },
	{ IN_RANKED, 3, REQUIRED, { "ranks", "rule", "seats" } },
	{ IN_RANKED, 3, OPTIONAL, { "equal" } },
	{ IN_CONTEST,
	  4,
	  OPTIONAL,
	  { "apportion", "budget", "categories", "description", "link", "min_votes" } },
	{ IN_CONTEST, 5, OPTIONAL, { "quorum_weight" } },
	{ IN_CONTEST, 6, OPTIONAL, { "reopen" } },
	{ IN_CONTEST, 7, OPTIONAL, { "no_further_places" } },
	{ IN_OPTION, 1, REQUIRED, { "id", "name" } },
	{ IN_OPTION, 3, OPTIONAL, { "spare" } },
	{ IN_OPTION, 4, OPTIONAL, { "cost", "description", "link", "size" } },
	{ IN_OPTION, 7, OPTIONAL, { "picture" } },
	{ IN_OPTION, 8, OPTIONAL, { "person" } },
};
#define KEYS_END (KEYS + sizeof(KEYS) / sizeof(KEYS[0]))

enum status load_keys(const struct jnode *at, unsigned int object, enum manifest_format format,
                      const char *const *required)
{
	const char *needed[KEYS_MAX + 1] = { NULL }, *known[KEYS_MAX + 1] = { NULL };
	size_t needed_len = 0, known_len = 0;

	for (const struct row *r = KEYS; r < KEYS_END; r++) {
		if ((r->objects & object) == 0 || (r->format > format && r->format < MANIFEST_FORMAT_4))
			continue;
		for (const char *const *key = r->keys; *key != NULL; key++) {
			assert(known_len < KEYS_MAX);
			known[known_len++] = *key;
			if (r->is_required && r->format <= format)
				needed[needed_len++] = *key;
		}
	}
	return jnode_keys(at, required != NULL ? required : needed, known);
}

const char *load_key_at(unsigned int object, size_t index)
{
	for (const struct row *r = KEYS; r < KEYS_END; r++)
		for (const char *const *key = r->keys; (r->objects & object) != 0 && *key != NULL; key++)
			if (index-- == 0)
				return *key;
	return NULL;
}

/* --- additions: the keys and values that one format introduced ------------------------------- */

struct search {
	enum manifest_format format;
	bool is_belenios;
};

/* The alphabetically first key of this format that the object has, or NULL. */
static const char *find_key(const json_t *json, unsigned int object, enum manifest_format format)
{
	const char *found = NULL;

	for (const struct row *r = KEYS; r < KEYS_END; r++)
		for (const char *const *key = r->keys; *key != NULL; key++)
			if (r->format == format && (r->objects & object) != 0 &&
			    json_object_get(json, *key) != NULL && (found == NULL || strcmp(*key, found) < 0))
				found = *key;
	return found;
}

/* An older key of a contest whose value needs the format that is searched for, or NULL. */
static const char *find_value(const json_t *contest, const struct search *s)
{
	const json_t *quorum = json_object_get(contest, "quorum");

	if (s->format != MANIFEST_FORMAT_5)
		return NULL;
	if (json_is_object(json_object_get(contest, "needed")))
		return "needed";
	if (json_is_object(quorum) || (quorum != NULL && jnode_has_word(contest, "type", "ranked")))
		return "quorum";
	return jnode_has_word(contest, "order", "shuffled") ? "order" : NULL;
}

static enum status refuse_in(const struct jnode *at, unsigned int object, const struct search *s)
{
	const char *key = object == IN_CONTEST ? find_value(at->json, s) : NULL;
	struct jnode node;

	if (key == NULL)
		key = find_key(at->json, object, s->format);
	if (key == NULL)
		return ST_OK;
	node = jnode_child(at, key);
	if (s->is_belenios)
		return jnode_refuse(&node, ST_DEFINITION, "an election with a Belenios suite cannot have "
		                    "this key: remove it, or use the suite \"ristretto255\"");
	return jnode_refuse(&node, ST_DEFINITION, "this needs format %u: set \"format\" to %u",
	                    s->format, s->format);
}

/* Refuses the first addition of one format, anywhere in the manifest or definition. */
static enum status refuse_addition(const struct jnode *root, const struct search *s)
{
	const struct jnode changes = jnode_child(root, "card_changes");
	const struct jnode contests = jnode_child(root, "contests");
	enum status st = refuse_in(root, IN_ELECTION, s);

	if (st == ST_OK)
		st = refuse_in(&changes, IN_CARD_CHANGES, s);
	for (size_t i = 0; st == ST_OK && i < json_array_size(contests.json); i++) {
		const struct jnode contest = jnode_item(&contests, i);
		const struct jnode options = jnode_child(&contest, "options");

		st = refuse_in(&contest, IN_CONTEST, s);
		for (size_t k = 0; st == ST_OK && k < json_array_size(options.json); k++) {
			const struct jnode option = jnode_item(&options, k);

			st = refuse_in(&option, IN_OPTION, s);
		}
	}
	return st;
}

enum status load_refuse_additions(const struct manifest *m, const struct jnode *root)
{
	struct search s = { MANIFEST_FORMAT_NEWEST, m->suite != group_ristretto255() };
	enum status st = ST_OK;

	for (; st == ST_OK && s.format >= MANIFEST_FORMAT_4; s.format--)
		if (s.format > m->format || s.is_belenios)
			st = refuse_addition(root, &s);
	return st;
}

enum status load_without_group(const struct manifest *m, const struct jnode *root)
{
	const bool is_first = m->format == MANIFEST_FORMAT_1;
	struct search s = { is_first ? MANIFEST_FORMAT_5 : MANIFEST_FORMAT_8, true };

	for (; s.format <= MANIFEST_FORMAT_NEWEST; s.format++)
		if (s.format > m->format && refuse_in(root, IN_ELECTION, &s) != ST_OK)
			return ST_DEFINITION;
	return ST_VERSION;
}
