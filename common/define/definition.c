/*
 * definition.c: the definition completed to a manifest (formats-files.md §2).
 *
 * Only the names of card files are judged here; every other rule is manifest_load's.
 *
 * Invariant: the tree that is loaded differs from the officer's by its defaults (defaults.h), and
 * by cards in place of their names.
 */
#include "common/define/definition.h"

#include "common/base/fault.h"
#include "common/base/file.h"
#include "common/define/defaults.h"
#include "common/define/manifest_load.h"
#include "common/define/paper_record.h"
#include "common/text/text.h"

#include <stdlib.h>
#include <string.h>

static const char *const REQUIRED_KEYS[] = {
	"contests", "languages", "officer", "registrar", "styles", "threshold", "title", "trustees",
	"units", NULL
};

static const char *const OFFICES[] = { "registrar", "officer", "registrar_deputy", "officer_deputy",
	                                   NULL };
static const char ENGINE_WITH_KEYS[] = "cometbft";

/* What readers know, or will, and the kiosks of this program do not. */
static enum status refuse_for_now(const struct jnode *root)
{
	struct jnode list = jnode_child(root, "contests");

	for (size_t i = 0; i < json_array_size(list.json); i++) {
		struct jnode item = jnode_item(&list, i);
		struct jnode type = jnode_child(&item, "type");

		if (jnode_has_word(item.json, "type", "write-in"))
			return jnode_refuse(&type, ST_DEFINITION, "write-in candidates are not supported, "
			                    "because the names would have to be decrypted before counting");
	}
	return ST_OK;
}

/* The answers to doubts are no part of the manifest. */
static void drop_answers(const struct jnode *root)
{
	json_t *contest;
	size_t i;

	json_array_foreach(json_object_get(root->json, "contests"), i, contest)
		if (json_is_array(json_object_get(contest, "as_written")))
			(void)json_object_del(contest, "as_written");
}

/* --- cards --------------------------------------------------------------------------------- */

/* "a.card", "cards/a.card": relative and without "." or ".." on the way (attacks.md N73). */
static bool is_plain_path(const char *name)
{
	if (text_flaw(name, strlen(name), NULL) != TEXT_FINE)
		return false;
	for (const char *part = name;;) {
		size_t n = strcspn(part, "/");

		if (n == 0 || (n == 1 && part[0] == '.') || (n == 2 && memcmp(part, "..", 2) == 0))
			return false;
		if (part[n] == '\0')
			return true;
		part += n + 1;
	}
}

/* What CometBFT needs stands on a card of its own, beside the one that was read (card_beside). */
static enum status add_engine_keys(uint8_t bytes[static CARD_BYTES_MAX], size_t *len,
                                   const struct card *plain, const char *name,
                                   const struct jnode *at, const struct card_source *cards)
{
	uint8_t more[CARD_BYTES_MAX];
	char beside[LIMIT_PATH_BYTES];
	struct card checked;
	size_t more_len = 0;

	if (plain->role != CARD_TRUSTEE || plain->has_engine_keys)
		return ST_OK;
	if (card_beside(beside, sizeof(beside), name) != ST_OK ||
	    cards->read(cards->ctx, beside, more, sizeof(more), &more_len) != ST_OK ||
	    card_read(&checked, NULL, more, more_len) != ST_OK || !card_is_same(plain, &checked) ||
	    !checked.has_engine_keys)
		return jnode_refuse(at, ST_DEFINITION, "the card of \"%s\" has no keys for the engine "
		                    "\"%s\": put %s.cometbft, which tally-trustee card also wrote, in the "
		                    "same folder", plain->name, ENGINE_WITH_KEYS, name);
	memcpy(bytes, more, more_len);
	*len = more_len;
	return ST_OK;
}

/* A card's tree, checked; the caller owns it. */
static enum status read_card(json_t **out, const struct jnode *at, const struct card_source *cards,
                             bool needs_engine_keys)
{
	uint8_t bytes[CARD_BYTES_MAX];
	struct refusal inner = { .reason = "" };
	struct jnode card;
	struct card checked;
	const char *name;
	size_t len = 0;
	enum status st;

	*out = NULL;
	if ((st = jnode_string(at, &name, LIMIT_PATH_BYTES)) != ST_OK)
		return st;
	if (!is_plain_path(name))
		return jnode_refuse(at, ST_DEFINITION,
		                    "this must be the name of a card file, relative to the definition");
	if ((st = cards->read(cards->ctx, name, bytes, sizeof(bytes), &len)) != ST_OK)
		return jnode_refuse(at, st, "the card \"%s\" cannot be read: %s", name, fault_reason(st));
	if ((st = card_read(&checked, &inner, bytes, len)) != ST_OK)
		return jnode_refuse(at, st, "the card \"%s\" is invalid%s%s: %s", name,
		                    inner.path[0] == '\0' ? "" : fault_word(" at "), inner.path,
		                    inner.reason);
	if (needs_engine_keys &&
	    (st = add_engine_keys(bytes, &len, &checked, name, at, cards)) != ST_OK)
		return st;
	if ((st = jnode_parse(&card, at->why, bytes, len)) == ST_OK)
		*out = card.json;
	return st;
}

static enum status inline_trustees(const struct jnode *root, const struct card_source *cards)
{
	struct jnode list = jnode_child(root, "trustees");
	bool needs_keys = jnode_has_word(root->json, "engine", ENGINE_WITH_KEYS);
	size_t len;
	enum status st = jnode_list(&list, &len, LIMIT_TRUSTEES);

	for (size_t i = 0; i < len && st == ST_OK; i++) {
		struct jnode item = jnode_item(&list, i);
		json_t *card;

		st = read_card(&card, &item, cards, needs_keys);
		if (st == ST_OK && json_array_set_new(list.json, i, card) != 0)
			st = ST_NO_MEMORY;
	}
	return st;
}

static enum status inline_official(const struct jnode *root, const char *key,
                                   const struct card_source *cards)
{
	struct jnode node = jnode_child(root, key);
	json_t *card;
	enum status st = read_card(&card, &node, cards, false);

	if (st == ST_OK && json_object_set_new(root->json, key, card) != 0)
		st = ST_NO_MEMORY;
	return st;
}

/* hall.md 1.3: by default, `officials` lists the trustees with the name of an official. */
static enum status complete_hall(json_t *root)
{
	const json_t *trustees = json_object_get(root, "trustees");
	json_t *hall = json_object_get(root, "hall"), *list;

	if (!json_is_object(hall) || json_object_get(hall, "officials") != NULL)
		return ST_OK;
	if (json_object_set_new(hall, "officials", list = json_array()) != 0)
		return ST_NO_MEMORY;
	for (size_t i = 0; i < json_array_size(trustees); i++) {
		const json_t *name = json_object_get(json_array_get(trustees, i), "name");
		bool is_official = false;

		for (const char *const *key = OFFICES; *key != NULL; key++)
			if (json_equal(name, json_object_get(json_object_get(root, *key), "name")))
				is_official = true;
		if (is_official && json_array_append_new(list, json_integer((json_int_t)i + 1)) != 0)
			return ST_NO_MEMORY;
	}
	return ST_OK;
}

static enum status read_folder(void *ctx, const char *name, uint8_t *out, size_t cap, size_t *len)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = file_join(path, sizeof(path), ctx, name);

	*len = 0;
	return st != ST_OK ? st : file_read_into(path, out, len, cap);
}

struct card_source card_source_folder(const char *folder)
{
	/* read_folder does not write to its context. */
	return (struct card_source){ .read = read_folder, .ctx = (void *)(uintptr_t)folder };
}

/* --- all together -------------------------------------------------------------------------- */

static enum status load_tree(struct manifest **out, const struct jnode *root)
{
	uint8_t *bytes = malloc(LIMIT_MANIFEST_BYTES);
	size_t len;
	enum status st = ST_NO_MEMORY;

	if (bytes != NULL)
		st = jnode_encode(root->json, bytes, LIMIT_MANIFEST_BYTES, &len);
	if (st == ST_OK)
		st = manifest_load(out, root->why, bytes, len);
	else if (st == ST_LIMIT)
		st = jnode_refuse(root, st, "the manifest would be longer than %d bytes",
		                  LIMIT_MANIFEST_BYTES);
	free(bytes);
	return st;
}

/* Frees the manifest if no kiosk could print its paper record. */
static enum status check_paper_length(struct manifest **m, const struct jnode *root)
{
	const struct jnode paper = jnode_child(root, "paper_record");

	if (!(*m)->hall.has_paper_record || paper_record_fits(*m))
		return ST_OK;
	manifest_free(*m);
	*m = NULL;
	return jnode_refuse(
		&paper, ST_DEFINITION,
		"this ballot is too long for a paper record, which has at most %d lines and "
		"%d cm: use fewer names or languages, or vote without one",
		PAPER_RECORD_LINES_MAX, PAPER_RECORD_LENGTH_MAX_MM / 10);
}

struct compilation {
	struct manifest **out;
	const struct card_source *cards;
	definition_defaults *complete;
};

static enum status compile_tree(const struct jnode *root, void *compilation)
{
	const struct compilation *c = compilation;
	enum status st;

	drop_answers(root);
	if ((st = load_keys(root, IN_ELECTION, MANIFEST_FORMAT_NEWEST, REQUIRED_KEYS)) != ST_OK ||
	    (st = refuse_for_now(root)) != ST_OK || (st = c->complete(root)) != ST_OK ||
	    (st = inline_trustees(root, c->cards)) != ST_OK)
		return st;
	for (const char *const *key = OFFICES; *key != NULL; key++)
		if (json_object_get(root->json, *key) != NULL &&
		    (st = inline_official(root, *key, c->cards)) != ST_OK)
			return st;
	if ((st = complete_hall(root->json)) != ST_OK || (st = load_tree(c->out, root)) != ST_OK)
		return st;
	return check_paper_length(c->out, root);
}

enum status definition_compile(struct manifest **out, struct refusal *why, const void *text,
                               size_t len, const struct card_source *cards)
{
	return definition_compile_with(out, why, text, len, cards, defaults_for_new);
}

enum status definition_compile_with(struct manifest **out, struct refusal *why, const void *text,
                                    size_t len, const struct card_source *cards,
                                    definition_defaults *complete)
{
	*out = NULL;
	if (len > LIMIT_MANIFEST_BYTES)
		return jnode_refuse(&(struct jnode){ .why = why }, ST_LIMIT,
		                    "a definition has at most %d bytes", LIMIT_MANIFEST_BYTES);
	return jnode_read(why, text, len, compile_tree, &(struct compilation){ out, cards, complete });
}

static enum status glance(const struct jnode *root, void *found)
{
	const char *suite = json_string_value(json_object_get(root->json, "suite"));
	struct definition_glance *out = found;

	out->is_rehearsal = json_is_true(json_object_get(root->json, "rehearsal"));
	out->needs_engine_keys = jnode_has_word(root->json, "engine", ENGINE_WITH_KEYS);
	out->suite = suite == NULL ? NULL : group_by_name(suite);
	return ST_OK;
}

void definition_glance(struct definition_glance *out, const void *text, size_t len)
{
	*out = (struct definition_glance){ .suite = NULL };
	if (jnode_read(NULL, text, len, glance, out) != ST_OK || out->suite == NULL)
		out->suite = group_ristretto255();
}
