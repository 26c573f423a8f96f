/*
 * api_validate.c: validates the JSON body and the query of an API request against the tables of
 * api_schema.c.
 */
#include "tally-server/hosted/election/api/api_schema.h"

#include "common/count/count.h"
#include "common/text/bounded.h"

#include <string.h>

enum { DEPTH_MAX = 8, SHORT_TEXT = 64 };

/* --- one value -------------------------------------------------------------------------------- */

static size_t count_characters(const char *text)
{
	size_t count = 0;

	for (; *text != '\0'; text++)
		count += ((unsigned char)*text & 0xc0) != 0x80;
	return count;
}

static bool is_listed(const char *words, const char *text)
{
	char word[SHORT_TEXT];

	return strchr(text, '|') == NULL &&
	       bounded_printf(word, sizeof(word), "|%s|", text) &&
	       strstr(words, word) != NULL;
}

static enum status check_value(const struct api_key *key, const json_t *value, struct fault *fault)
{
	const char *text = json_string_value(value);

	if (json_is_null(value) ? key->may_be_null : key->may_be_rule && count_find(text) != NULL)
		return ST_OK;
	if ((json_is_false(value) ? JSON_TRUE : json_typeof(value)) != key->type ||
	    (key->words != NULL && !is_listed(key->words, text)))
		return fault_set(fault, ST_FORMAT, "this value is not allowed here");
	for (const char *const *name = key->needs; name != NULL && *name != NULL; name++)
		if (json_object_get(value, *name) == NULL)
			return fault_set(fault, ST_FORMAT, "the key \"%s\" is missing", *name);
	if (json_integer_value(value) < 0 || json_integer_value(value) > key->max)
		return fault_set(fault, ST_FORMAT, "give a number from 0 to %u", key->max);
	if (json_array_size(value) > key->max)
		return fault_set(fault, ST_FORMAT, "the list has %zu entries; at most %zu are allowed",
		                 json_array_size(value), (size_t)key->max);
	if (text != NULL && count_characters(text) > key->max)
		return fault_set(fault, ST_FORMAT, "shorten this text to %u characters", key->max);
	return ST_OK;
}

enum status api_schema_check_query(const struct api *a, struct fault *fault)
{
	for (const struct api_key *key = API_QUERY_KEYS; key->path != NULL; key++) {
		const json_t *value = json_object_get(json_object_get(a->request.head, "query"), key->path);

		if (value != NULL && check_value(key, value, NULL) != ST_OK)
			return fault_set(fault, ST_FORMAT, "the parameter \"%s\" is not valid", key->path);
	}
	return ST_OK;
}

/* --- the walk --------------------------------------------------------------------------------- */

/* An object or array whose members are being visited. */
struct level {
	json_t *value;
	void *member;                  /* for an object: iterator at the next member */
	size_t index;                  /* for an array: index of the next element */
	char pattern[API_FIELD_BYTES], field[API_FIELD_BYTES];
};

/* Moves to the parent's next member, and describes it in *child. Returns false if there are no
 * more. */
static bool take_next(struct level *child, struct level *parent)
{
	char index[24];
	const char *key = index;

	if (parent->member != NULL) {
		key = json_object_iter_key(parent->member);
		child->value = json_object_iter_value(parent->member);
		parent->member = json_object_iter_next(parent->value, parent->member);
	} else if (parent->index < json_array_size(parent->value)) {
		(void)snprintf(index, sizeof(index), "%zu", parent->index);
		child->value = json_array_get(parent->value, parent->index++);
	} else {
		return false;
	}
	child->member = json_object_iter(child->value);
	child->index = 0;
	(void)snprintf(child->field, API_FIELD_BYTES, "%.60s/%.30s", parent->field, key);
	(void)snprintf(child->pattern, API_FIELD_BYTES, "%.60s/%.30s", parent->pattern,
	               key == index ? "#" : strpbrk(key, "/#") != NULL ? "?" : key);
	return true;
}

static enum status check_level(struct api *a, const struct level *at, const struct api_key *key,
                               struct fault *fault)
{
	while (key->path != NULL && strcmp(key->path, at->pattern) != 0)
		key++;
	return api_blame(a, at->field, key->path != NULL ? check_value(key, at->value, fault) :
	                 fault_set(fault, ST_FORMAT, "unknown key \"%s\"", at->field));
}

/* Every path in the tables has fewer than DEPTH_MAX components, so a deeper key is refused before
 * the stack is full. */
enum status api_schema_check(struct api *a, json_t *value, const struct api_key *keys,
                             struct fault *fault)
{
	struct level stack[DEPTH_MAX + 1] = { { .value = value, .member = json_object_iter(value) } };
	enum status st = value == NULL ? api_no_memory(fault) : check_level(a, stack, keys, fault);

	for (size_t depth = 1; st == ST_OK && depth > 0;) {
		struct level child;

		if (take_next(&child, &stack[depth - 1])) {
			stack[depth++] = child;
			st = check_level(a, &child, keys, fault);
		} else {
			depth--;
		}
	}
	return st;
}
