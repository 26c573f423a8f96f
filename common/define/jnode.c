/*
 * jnode.c: strict reading of a JSON tree (formats-files.md §1).
 *
 * Invariant: a refusal holds nothing that a terminal obeys, whatever the tree holds (N21), and the
 * first refusal is the one that is told: a reader stops at it.
 */
#include "common/define/jnode.h"

#include "common/base/fault.h"
#include "common/base/limits.h"
#include "common/text/hex.h"
#include "common/text/nearest.h"
#include "common/text/text.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Root first: "contests[2].max". */
static void show_path(char *out, size_t cap, const struct jnode *at)
{
	const struct jnode *way[JNODE_DEPTH];
	size_t depth = 0;
	size_t pos = 0;

	for (; at->parent != NULL && depth < JNODE_DEPTH; at = at->parent)
		way[depth++] = at;
	out[0] = '\0';
	while (depth-- > 0 && pos < cap) {
		const struct jnode *step = way[depth];
		int n = step->key == NULL ? snprintf(out + pos, cap - pos, "[%zu]", step->index) :
		        snprintf(out + pos, cap - pos, "%s%s", pos == 0 ? "" : ".", step->key);

		pos += n > 0 ? (size_t)n : 0;
	}
	text_mask(out);
}

enum status jnode_refuse(const struct jnode *at, enum status st, const char *format, ...)
{
	struct refusal *why = at->why;
	va_list args;

	if (why == NULL)
		return st;
	show_path(why->path, sizeof(why->path), at);
	va_start(args, format);
	(void)vsnprintf(why->reason, sizeof(why->reason), fault_word(format), args);
	va_end(args);
	text_mask(why->reason);
	why->line = 0;
	return st;
}

enum status jnode_parse(struct jnode *root, struct refusal *why, const void *bytes, size_t len)
{
	json_error_t error;
	enum status st;

	*root = (struct jnode){ .why = why };
	root->json = json_loadb(bytes, len, JSON_REJECT_DUPLICATES, &error);
	if (root->json == NULL && len >= 2 && strchr("\xef\xff\xfe", *(const char *)bytes) != NULL)
		return jnode_refuse(root, ST_FORMAT, "it was changed by an editor: copy it again");
	if (root->json == NULL) {
		st = jnode_refuse(root, ST_FORMAT, "this is not JSON: %s%s", error.text,
		                  json_error_code(&error) == json_error_invalid_utf8 ?
		                  fault_word("; save it as text in UTF-8") : "");
		if (why != NULL && error.line > 0)
			why->line = (unsigned int)error.line;
		return st;
	}
	if (!json_is_object(root->json)) {
		json_decref(root->json);
		root->json = NULL;
		return jnode_refuse(root, ST_FORMAT, "the file must be one JSON object");
	}
	return ST_OK;
}

struct jnode jnode_child(const struct jnode *at, const char *key)
{
	return (struct jnode){ .json = json_object_get(at->json, key), .parent = at, .key = key,
	                       .why = at->why };
}

struct jnode jnode_item(const struct jnode *at, size_t index)
{
	return (struct jnode){ .json = json_array_get(at->json, index), .parent = at, .index = index,
	                       .why = at->why };
}

bool jnode_has_word(const json_t *object, const char *key, const char *word)
{
	const char *value = json_string_value(json_object_get(object, key));

	return value != NULL && strcmp(value, word) == 0;
}

static bool is_listed(const char *const *list, const char *name)
{
	for (; *list != NULL; list++)
		if (strcmp(*list, name) == 0)
			return true;
	return false;
}

static void offer_all(struct nearest *near, const char *const *list)
{
	for (; *list != NULL; list++)
		nearest_offer(near, *list);
}

static enum status refuse_key(const struct jnode *child, const struct nearest *near)
{
	const char *best = nearest_best(near);

	if (best == NULL)
		return jnode_refuse(child, ST_DEFINITION, "unknown key \"%s\"", child->key);
	return jnode_refuse(child, ST_DEFINITION, "unknown key \"%s\"; did you mean \"%s\"?",
	                    child->key, best);
}

const char *const JNODE_NO_KEYS[] = { NULL };

enum status jnode_keys(const struct jnode *at, const char *const *required,
                       const char *const *optional)
{
	if (!json_is_object(at->json))
		return jnode_refuse(at, ST_FORMAT, "this must be an object, {...}");
	for (void *it = json_object_iter(at->json); it != NULL;
	     it = json_object_iter_next(at->json, it)) {
		struct jnode child = jnode_child(at, json_object_iter_key(it));
		struct nearest near;

		if (is_listed(required, child.key) || is_listed(optional, child.key))
			continue;
		nearest_init(&near, child.key);
		offer_all(&near, required);
		offer_all(&near, optional);
		return refuse_key(&child, &near);
	}
	for (; *required != NULL; required++)
		if (json_object_get(at->json, *required) == NULL)
			return jnode_refuse(at, ST_DEFINITION, "the key \"%s\" is missing", *required);
	return ST_OK;
}

enum status jnode_list(const struct jnode *at, size_t *len, size_t max)
{
	*len = 0;
	if (!json_is_array(at->json))
		return jnode_refuse(at, ST_FORMAT, "this must be a list, [...]");
	*len = json_array_size(at->json);
	if (*len == 0)
		return jnode_refuse(at, ST_DEFINITION, "the list has 0 entries; it needs at least 1");
	if (*len > max)
		return jnode_refuse(at, ST_LIMIT, "the list has %zu entries; at most %zu are allowed",
		                    *len, max);
	return ST_OK;
}

enum status jnode_uint(const struct jnode *at, uint32_t *out, uint32_t min, uint32_t max)
{
	json_int_t value;

	*out = 0;
	if (!json_is_integer(at->json))
		return jnode_refuse(at, ST_FORMAT, "this must be a whole number");
	value = json_integer_value(at->json);
	if (value < (json_int_t)min)
		return jnode_refuse(at, ST_DEFINITION, "%lld is too small; at least %u is needed",
		                    (long long)value, min);
	if (value > (json_int_t)max)
		return jnode_refuse(at, ST_LIMIT, "%lld is too large; at most %u is allowed",
		                    (long long)value, max);
	*out = (uint32_t)value;
	return ST_OK;
}

enum status jnode_bool(const struct jnode *at, bool *out)
{
	*out = json_is_true(at->json);
	if (!json_is_boolean(at->json))
		return jnode_refuse(at, ST_FORMAT, "this must be true or false");
	return ST_OK;
}

enum status jnode_string(const struct jnode *at, const char **out, size_t max)
{
	size_t len;

	*out = NULL;
	if (!json_is_string(at->json))
		return jnode_refuse(at, ST_FORMAT, "this must be a string, \"...\"");
	len = json_string_length(at->json);
	if (len == 0)
		return jnode_refuse(at, ST_DEFINITION, "this text is empty");
	if (len > max)
		return jnode_refuse(at, ST_LIMIT, "this text has %zu bytes; at most %zu are allowed", len,
		                    max);
	*out = json_string_value(at->json);
	return ST_OK;
}

enum status jnode_text(const struct jnode *at, const char **out)
{
	enum status st = jnode_string(at, out, LIMIT_TEXT_BYTES);
	enum text_flaw flaw;

	if (st != ST_OK)
		return st;
	flaw = text_flaw(*out, json_string_length(at->json), NULL);
	if (flaw != TEXT_FINE)
		return jnode_refuse(at, ST_DEFINITION, "this text %s", fault_word(text_flaw_phrase(flaw)));
	return ST_OK;
}

enum status jnode_hex(const struct jnode *at, uint8_t *out, size_t len)
{
	memset(out, 0, len);
	if (!json_is_string(at->json) ||
	    hex_decode(out, len, json_string_value(at->json), json_string_length(at->json)) != ST_OK)
		return jnode_refuse(at, ST_FORMAT, "this must be %zu lower-case hexadecimal digits",
		                    2 * len);
	return ST_OK;
}

json_t *jnode_make_hex(const uint8_t *bytes, size_t len)
{
	char text[2 * JNODE_HEX_BYTES + 1];

	if (len > JNODE_HEX_BYTES)
		return NULL;
	hex_encode(text, bytes, len);
	return json_stringn(text, 2 * len);
}

enum status jnode_encode(const json_t *json, uint8_t *out, size_t cap, size_t *len)
{
	size_t need = json_dumpb(json, (char *)out, cap, JSON_SORT_KEYS | JSON_COMPACT);

	*len = 0;
	if (need == 0)
		return ST_NO_MEMORY;
	if (need > cap)
		return ST_LIMIT;
	*len = need;
	return ST_OK;
}

/* As this library writes them, every fraction and exponent has a point. */
enum status jnode_whole(const struct jnode *root, const void *bytes, size_t len)
{
	const char *json = bytes;
	bool is_string = false;

	for (size_t i = 0; i < len; i++) {
		if (json[i] == '"')
			is_string = !is_string;
		else if (json[i] == '\\')
			i++;
		else if (json[i] == '.' && !is_string)
			return jnode_refuse(root, ST_FORMAT,
			                    "only whole numbers are allowed");
	}
	return ST_OK;
}

enum status jnode_canonical(const struct jnode *root, const void *bytes, size_t len)
{
	uint8_t *again = malloc(len + 1);
	size_t again_len;
	enum status st;

	if (again == NULL)
		return ST_NO_MEMORY;
	st = jnode_encode(root->json, again, len + 1, &again_len);
	if (st != ST_NO_MEMORY && (st != ST_OK || again_len != len || memcmp(again, bytes, len) != 0))
		st = jnode_refuse(root, ST_FORMAT, "this is not canonical JSON (sorted keys, no "
		                  "spaces): it was changed by an editor: copy it again");
	free(again);
	return st;
}
