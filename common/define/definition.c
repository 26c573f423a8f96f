/*
 * definition.c: the definition completed to a manifest (formats-files.md §2).
 *
 * Nothing is judged here but what a manifest does not have: names of card files and members left
 * out.  What is of a wrong type is left as it is, for manifest_load to refuse at the same path.
 *
 * Invariant: the tree that is loaded differs from the officer's by added members, cards in place
 * of their names, the form's name, and a score contest's max lowered to what its options take.
 */
#include "common/define/definition.h"

#include "common/base/fault.h"
#include "common/base/file.h"
#include "common/define/manifest_load.h"
#include "common/define/paper_record.h"
#include "common/text/moment.h"
#include "common/text/plain.h"
#include "common/text/text.h"

#include <stdlib.h>
#include <string.h>

static const char *const REQUIRED_KEYS[] = {
	"contests", "languages", "officer", "registrar", "styles", "threshold", "title", "trustees",
	"units", NULL
};

/* Of a definition that does not say, and that every format takes. */
enum { USUAL_FORMAT = MANIFEST_FORMAT_3, USUAL_RANKS = 3 };
static const char USUAL_ENGINE[] = "kalpis", ENGINE_WITH_KEYS[] = "cometbft";

/* What is meant when nothing is said. */
static const struct {
	const char *key;
	json_int_t value;
} USUAL_NUMBERS[] = {
	{ "batch_min", 1 }, { "batch_wait_ms", 500 }, { "dkg_min_minutes", 0 }, { "publish_min", 1 },
	{ "tests_per_kiosk", 200 },
}, USUAL_NUMBERS_2[] = {
	{ "archive_days", 0 }, { "finish_minutes", 30 },
};
static const struct {
	const char *key;
	const char *value;
} USUAL_WORDS[] = {
	{ "revote", "never" }, { "suite", "ristretto255" }, { "weights_reveal", "refused" },
};

/* Add a member unless it is there.  Consumes value. */
static enum status add_usual(json_t *object, const char *key, json_t *value)
{
	if (json_object_get(object, key) != NULL) {
		json_decref(value);
		return ST_OK;
	}
	return json_object_set_new(object, key, value) == 0 ? ST_OK : ST_NO_MEMORY;
}

/* "2026-11-03T08:00+01:00" becomes minutes; a number stays one. */
static enum status complete_time(const struct jnode *root, const char *key)
{
	struct jnode node = jnode_child(root, key);
	uint32_t minutes;

	if (!json_is_string(node.json))
		return ST_OK;
	if (moment_read(&minutes, json_string_value(node.json)) != ST_OK)
		return jnode_refuse(&node, ST_DEFINITION,
		                    "write the time like \"2026-11-03T08:00+01:00\": the date, the time, "
		                    "and the offset from UTC");
	return json_object_set_new(root->json, key, json_integer(minutes)) == 0 ? ST_OK : ST_NO_MEMORY;
}

/* From format 4 on a definition may give only some of the limits, such as "added". */
static enum status complete_card_changes(const struct jnode *root, unsigned int format,
                                         bool is_belenios)
{
	json_t *given = json_object_get(root->json, "card_changes");
	json_t *usual = json_pack("{s:i, s:i, s:i}", "lost", is_belenios ? 0 : 100, "proxy_given", 0,
	                          "proxy_withdrawn", 0);

	if (usual == NULL || (format >= MANIFEST_FORMAT_4 && json_is_object(given) &&
	                      json_object_update_missing(given, usual) != 0)) {
		json_decref(usual);
		return ST_NO_MEMORY;
	}
	return add_usual(root->json, "card_changes", usual);
}

/* formats-files.md 2.1. */
static enum status complete_day(const struct jnode *root, unsigned int format)
{
	bool is_rehearsal = json_is_true(json_object_get(root->json, "rehearsal"));
	bool is_belenios = json_object_get(root->json, "belenios") != NULL;
	enum status st;

	for (size_t i = 0; i < sizeof(USUAL_NUMBERS_2) / sizeof(USUAL_NUMBERS_2[0]); i++)
		if ((st = add_usual(root->json, USUAL_NUMBERS_2[i].key,
		                    json_integer(USUAL_NUMBERS_2[i].value))) != ST_OK)
			return st;
	if ((st = add_usual(root->json, "dkg_min_minutes",
	                    json_integer(is_rehearsal ? 0 : 60))) != ST_OK ||
	    (st = add_usual(root->json, "publish_min", json_integer(is_belenios ? 1 : 10))) != ST_OK ||
	    (st = add_usual(root->json, "archive_readers", json_string("anybody"))) != ST_OK ||
	    (st = add_usual(root->json, "engine", json_string(USUAL_ENGINE))) != ST_OK ||
	    (st = complete_card_changes(root, format, is_belenios)) != ST_OK ||
	    (st = complete_time(root, "members_close")) != ST_OK ||
	    (st = complete_time(root, "announce_by")) != ST_OK ||
	    (st = complete_time(root, "opens")) != ST_OK)
		return st;
	return complete_time(root, "closes");
}

static enum status read_format(unsigned int *format, const struct jnode *root)
{
	struct jnode node = jnode_child(root, "format");
	uint32_t value = USUAL_FORMAT;
	enum status st = node.json == NULL ? ST_OK :
	                 jnode_uint(&node, &value, MANIFEST_FORMAT_1, MANIFEST_FORMAT_NEWEST);

	*format = value;
	return st;
}

static enum status complete_root(const struct jnode *root, unsigned int format)
{
	enum status st = add_usual(root->json, "rehearsal", json_false());

	if (st == ST_OK && format != MANIFEST_FORMAT_1)
		st = complete_day(root, format);

	for (size_t i = 0; i < sizeof(USUAL_NUMBERS) / sizeof(USUAL_NUMBERS[0]) && st == ST_OK; i++)
		st = add_usual(root->json, USUAL_NUMBERS[i].key, json_integer(USUAL_NUMBERS[i].value));
	for (size_t i = 0; i < sizeof(USUAL_WORDS) / sizeof(USUAL_WORDS[0]) && st == ST_OK; i++)
		st = add_usual(root->json, USUAL_WORDS[i].key, json_string(USUAL_WORDS[i].value));
	if (st == ST_OK && json_object_set_new(root->json, "format",
	                                       json_sprintf("kalpis/v%u/manifest", format)) != 0)
		st = ST_NO_MEMORY;
	return st;
}

/* --- contests ------------------------------------------------------------------------------ */

/*
 * formats-files.md 2.4: max := min(max, n * each_max), which is also what is meant when nothing is
 * said.
 */
static enum status complete_score(json_t *contest)
{
	const json_t *max = json_object_get(contest, "max");
	const json_t *each_max = json_object_get(contest, "each_max");
	json_int_t options = (json_int_t)json_array_size(json_object_get(contest, "options"));
	json_int_t each = json_integer_value(each_max);
	json_int_t sum = 1;   /* never seen: what makes it unknown is refused */

	if (options >= 1 && options <= LIMIT_OPTIONS && each >= 1 && each <= LIMIT_EACH_MAX)
		sum = options * each;
	if (max != NULL && (!json_is_integer(max) || json_integer_value(max) <= sum))
		return ST_OK;
	return json_object_set_new(contest, "max", json_integer(sum)) == 0 ? ST_OK : ST_NO_MEMORY;
}

/* formats-files.md 2.4. */
static enum status complete_counting(json_t *contest, bool has_weights)
{
	const char *count = has_weights ? "weight" : "heads";
	enum status st;

	if ((st = add_usual(contest, "count", json_string(count))) != ST_OK ||
	    (st = add_usual(contest, "too_small", json_string("withhold"))) != ST_OK)
		return st;
	count = json_string_value(json_object_get(contest, "count"));
	if (count != NULL && strcmp(count, "heads") == 0)
		return ST_OK;
	return add_usual(contest, "weight_decimals", json_integer(0));
}

/* outcomes.md 7.2.  Lists have no usual number of seats. */
static enum status complete_allocation(json_t *contest)
{
	json_t *budget = json_object_get(contest, "budget");
	json_t *lists = json_object_get(contest, "apportion");
	const char *method = json_string_value(json_object_get(lists, "method"));
	const json_int_t options = (json_int_t)json_array_size(json_object_get(contest, "options"));
	enum status st = ST_OK;

	if (budget != NULL || lists != NULL || json_object_get(contest, "categories") != NULL ||
	    json_object_get(contest, "min_votes") != NULL || json_object_get(contest, "reopen") != NULL)
		st = add_usual(contest, "needed", json_string("most"));
	if (st == ST_OK && json_is_object(budget) &&
	    (st = add_usual(budget, "overrun", json_string("skip"))) == ST_OK)
		st = add_usual(contest, "seats", json_integer(options));
	if (st == ST_OK && json_is_object(lists))
		st = add_usual(lists, "threshold", json_integer(0));
	if (st == ST_OK && method != NULL && strcmp(method, "sainte-lague") == 0)
		st = add_usual(lists, "first_divisor", json_integer(OUTCOME_DIVISOR_MIN));
	return st;
}

/* formats-files.md 2.11. */
static enum status complete_outcome(json_t *contest)
{
	const char *needed = json_string_value(json_object_get(contest, "needed"));
	enum status st = add_usual(contest, "order", json_string("fixed"));

	if (st != ST_OK || json_object_get(contest, "needed") == NULL)
		return st;
	if ((json_object_get(contest, "apportion") == NULL &&
	     (st = add_usual(contest, "seats", json_integer(1))) != ST_OK) ||
	    (st = add_usual(contest, "tie", json_string("again"))) != ST_OK)
		return st;
	return needed != NULL && strcmp(needed, "most") == 0 ? ST_OK :
	       add_usual(contest, "needed_of", json_string("votes"));
}

/* ranked.md 4.1. */
static enum status complete_ranked(json_t *contest, unsigned int format)
{
	json_int_t options = (json_int_t)json_array_size(json_object_get(contest, "options"));
	const char *rule = json_string_value(json_object_get(contest, "rule"));
	bool is_cut = format < MANIFEST_FORMAT_4 && rule != NULL && strcmp(rule, "stv") == 0;
	enum status st;

	if ((st = add_usual(contest, "count", json_string("heads"))) != ST_OK ||
	    (st = add_usual(contest, "too_small", json_string("withhold"))) != ST_OK ||
	    (st = add_usual(contest, "order", json_string("fixed"))) != ST_OK ||
	    (st = add_usual(contest, "seats", json_integer(1))) != ST_OK)
		return st;
	return add_usual(contest, "ranks", json_integer(options > USUAL_RANKS && is_cut ? USUAL_RANKS :
	                                                options - 1));
}

/* The usual values of the types that every format has. */
static enum status complete_marked(json_t *contest, unsigned int format, bool has_weights)
{
	enum status st;

	if ((st = add_usual(contest, "min", json_integer(0))) != ST_OK ||
	    (st = add_usual(contest, "blank", json_false())) != ST_OK ||
	    (format != MANIFEST_FORMAT_1 &&
	     (st = complete_counting(contest, has_weights)) != ST_OK) ||
	    (format >= MANIFEST_FORMAT_4 && (st = complete_allocation(contest)) != ST_OK) ||
	    (format >= MANIFEST_FORMAT_3 && (st = complete_outcome(contest)) != ST_OK))
		return st;
	return ST_OK;
}

static enum status complete_contest(json_t *contest, unsigned int format, bool has_weights)
{
	const char *name = json_string_value(json_object_get(contest, "type"));
	enum contest_type type;
	enum status st;

	if (name == NULL || manifest_type_by_name(&type, name) != ST_OK)
		return ST_OK;   /* manifest_load refuses it */
	switch (type) {
	case CONTEST_SCORE:
		st = complete_marked(contest, format, has_weights);
		return st == ST_OK ? complete_score(contest) : st;
	case CONTEST_CHOOSE:
		return complete_marked(contest, format, has_weights);
	case CONTEST_RANKED:
		return complete_ranked(contest, format);
	}
	return ST_OK;
}

static enum status complete_contests(const struct jnode *root, unsigned int format)
{
	const json_t *list = json_object_get(root->json, "contests");
	const char *weights = json_string_value(json_object_get(root->json, "weights_reveal"));
	bool has_weights = weights != NULL && strcmp(weights, "accepted") == 0;
	enum status st;

	for (size_t i = 0; i < json_array_size(list); i++) {
		json_t *contest = json_array_get(list, i);

		if (json_is_object(contest) &&
		    (st = complete_contest(contest, format, has_weights)) != ST_OK)
			return st;
	}
	return ST_OK;
}

/* What readers know, or will, and the kiosks of this program do not. */
static enum status refuse_for_now(const struct jnode *root)
{
	struct jnode list = jnode_child(root, "contests");

	for (size_t i = 0; i < json_array_size(list.json); i++) {
		struct jnode item = jnode_item(&list, i);
		struct jnode type = jnode_child(&item, "type");
		const char *name = json_string_value(type.json);

		if (name != NULL && strcmp(name, "write-in") == 0)
			return jnode_refuse(&type, ST_DEFINITION, "write-in candidates are not supported, "
			                    "because the names would have to be decrypted before counting");
	}
	return ST_OK;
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
	const char *engine = json_string_value(json_object_get(root->json, "engine"));
	bool needs_keys = engine != NULL && strcmp(engine, ENGINE_WITH_KEYS) == 0;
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
	static const char *const offices[] = { "officer", "registrar", "officer_deputy",
		                                   "registrar_deputy" };
	const json_t *trustees = json_object_get(root, "trustees");
	json_t *hall = json_object_get(root, "hall"), *list;

	if (!json_is_object(hall) || json_object_get(hall, "officials") != NULL)
		return ST_OK;
	if (json_object_set_new(hall, "officials", list = json_array()) != 0)
		return ST_NO_MEMORY;
	for (size_t i = 0; i < json_array_size(trustees); i++) {
		const json_t *name = json_object_get(json_array_get(trustees, i), "name");
		bool is_official = false;

		for (size_t k = 0; k < sizeof(offices) / sizeof(offices[0]); k++)
			if (json_equal(name, json_object_get(json_object_get(root, offices[k]), "name")))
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

static enum status compile_tree(struct manifest **out, const struct jnode *root,
                                const struct card_source *cards)
{
	static const char *const deputies[] = { "registrar_deputy", "officer_deputy" };
	unsigned int format;
	enum status st;

	if ((st = load_keys(root, IN_ELECTION, MANIFEST_FORMAT_NEWEST, REQUIRED_KEYS)) != ST_OK ||
	    (st = read_format(&format, root)) != ST_OK ||
	    (st = refuse_for_now(root)) != ST_OK ||
	    (st = complete_root(root, format)) != ST_OK ||
	    (st = complete_contests(root, format)) != ST_OK ||
	    (st = inline_trustees(root, cards)) != ST_OK ||
	    (st = inline_official(root, "registrar", cards)) != ST_OK ||
	    (st = inline_official(root, "officer", cards)) != ST_OK)
		return st;
	for (size_t i = 0; i < sizeof(deputies) / sizeof(deputies[0]); i++)
		if (json_object_get(root->json, deputies[i]) != NULL &&
		    (st = inline_official(root, deputies[i], cards)) != ST_OK)
			return st;
	if ((st = complete_hall(root->json)) != ST_OK || (st = load_tree(out, root)) != ST_OK)
		return st;
	return check_paper_length(out, root);
}

/* --- a definition that does not say its format (formats-files.md 2.13) ----------------------- */

static enum status compile_as(struct manifest **out, const struct jnode *root, unsigned int format,
                              const struct card_source *cards)
{
	struct jnode copy = *root;
	enum status st = ST_NO_MEMORY;

	copy.json = json_deep_copy(root->json);
	if (copy.json != NULL &&
	    json_object_set_new(copy.json, "format", json_integer(format)) == 0)
		st = compile_tree(out, &copy, cards);
	json_decref(copy.json);
	return st;
}

/* Would format 3 let voters rank fewer candidates than there are, without being asked to? */
static bool cuts_rankings(const struct jnode *root)
{
	const json_t *contest;
	size_t i;

	json_array_foreach(json_object_get(root->json, "contests"), i, contest)
		if (count_find(json_string_value(json_object_get(contest, "rule"))) == count_find("stv") &&
		    json_object_get(contest, "ranks") == NULL &&
		    json_array_size(json_object_get(contest, "options")) > USUAL_RANKS + 1)
			return true;
	return false;
}

/* What only format 1 takes is of format 1: its definitions had no member "format". */
static enum status compile_unsaid(struct manifest **out, char by[static REFUSAL_PATH_BYTES],
                                  const struct jnode *root, const struct card_source *cards)
{
	unsigned int format = load_find_format(by, root);
	struct refusal first;
	enum status st;

	if (format == 0)
		memcpy(by, "format", sizeof("format"));
	if (format == MANIFEST_FORMAT_9 || (format < MANIFEST_FORMAT_4 && cuts_rankings(root)))
		format = MANIFEST_FORMAT_10;
	if (format != 0)
		return compile_as(out, root, format, cards);
	st = compile_as(out, root, USUAL_FORMAT, cards);
	if (st == ST_OK || st == ST_NO_MEMORY)
		return st;
	first = *root->why;
	if (compile_as(out, root, MANIFEST_FORMAT_1, cards) == ST_OK) {
		memcpy(by, first.path, sizeof(first.path));
		return ST_OK;
	}
	*root->why = first;
	return st;
}

static enum status compile_text(struct manifest **out, char by[static REFUSAL_PATH_BYTES],
                                struct jnode *root, const char *text, size_t len,
                                const struct card_source *cards)
{
	enum status st = jnode_parse(root, root->why, text, len);

	if (st != ST_OK)
		return st;
	st = json_object_get(root->json, "format") == NULL ? compile_unsaid(out, by, root, cards) :
	     compile_tree(out, root, cards);
	json_decref(root->json);
	if (st != ST_OK && st != ST_NO_MEMORY)
		root->why->line = refusal_line(text, len, root->why->path);
	return st;
}

enum status definition_compile(struct manifest **out, struct refusal *why, const void *text,
                               size_t len, const struct card_source *cards)
{
	char by[REFUSAL_PATH_BYTES];

	return definition_compile_by(out, by, why, text, len, cards);
}

enum status definition_compile_by(struct manifest **out, char by[static REFUSAL_PATH_BYTES],
                                  struct refusal *why, const void *text, size_t len,
                                  const struct card_source *cards)
{
	struct refusal local;
	struct jnode root = { .why = why == NULL ? &local : why };
	char *plain;
	size_t plain_len;
	enum status st;

	*out = NULL;
	by[0] = '\0';
	if (len > LIMIT_MANIFEST_BYTES)
		return jnode_refuse(&root, ST_LIMIT, "a definition has at most %d bytes",
		                    LIMIT_MANIFEST_BYTES);
	st = plain_copy(&plain, &plain_len, text, len, PLAIN_COMPOSED);
	if (st == ST_FORMAT)
		return compile_text(out, by, &root, text, len, cards);   /* it names byte and line */
	if (st == ST_OK)
		st = compile_text(out, by, &root, plain, plain_len, cards);
	free(plain);
	return st == ST_NO_MEMORY ?
	       jnode_refuse(&(struct jnode){ .why = why }, st, "there is not enough memory") : st;
}

bool definition_is_outdated(const struct manifest *m)
{
	for (const struct manifest_contest *c = m->contests; c < m->contests + m->contests_len; c++)
		if (count_is_outdated(c->rule, &c->outcome) ||
		    (manifest_is_ranked(c) && c->outcome.has_reopen && !c->outcome.is_format10))
			return true;
	return false;
}

enum status definition_renew(struct manifest **m, struct refusal *why)
{
	struct jnode root = { .json = NULL };
	enum status st = jnode_parse(&root, why, (*m)->bytes, (*m)->len);

	manifest_free(*m);
	*m = NULL;
	if (st == ST_OK &&
	    json_object_set_new(root.json, "format",
	                        json_sprintf("kalpis/v%u/manifest", MANIFEST_FORMAT_NEWEST)) != 0)
		st = ST_NO_MEMORY;
	if (st == ST_OK)
		st = load_tree(m, &root);
	json_decref(root.json);
	return st;
}

void definition_glance(struct definition_glance *out, const void *text, size_t len)
{
	struct jnode root = { .json = NULL };
	const json_t *suite;
	const char *engine;
	char *plain;
	size_t plain_len;

	*out = (struct definition_glance){ .suite = NULL };
	if (plain_copy(&plain, &plain_len, text, len, PLAIN_COMPOSED) == ST_OK) {
		if (jnode_parse(&root, NULL, plain, plain_len) == ST_OK) {
			out->is_rehearsal = json_is_true(json_object_get(root.json, "rehearsal"));
			suite = json_object_get(root.json, "suite");
			engine = json_string_value(json_object_get(root.json, "engine"));
			out->needs_engine_keys = engine != NULL && strcmp(engine, ENGINE_WITH_KEYS) == 0;
			out->suite = json_is_string(suite) ? group_by_name(json_string_value(suite)) : NULL;
		}
		free(plain);
	}
	json_decref(root.json);
	if (out->suite == NULL)
		out->suite = group_ristretto255();
}
