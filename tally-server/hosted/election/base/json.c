/*
 * json.c: reads members of JSON objects, and reads and writes the JSON files in a folder.
 */
#include "tally-server/hosted/election/base/json.h"

#include "common/text/clean.h"
#include "common/text/text.h"

#include <stdlib.h>
#include <string.h>

enum { FILE_BYTES = 256 << 20 };

const char *json_text(const json_t *object, const char *key)
{
	const char *text = json_string_value(json_object_get(object, key));

	return text == NULL ? "" : text;
}

uint64_t json_uint(const json_t *object, const char *key)
{
	return (uint64_t)json_integer_value(json_object_get(object, key));
}

json_t *json_read(const struct dir *d, const char *name)
{
	uint8_t *bytes;
	size_t len;
	json_t *value = dir_read(d, name, &bytes, &len, FILE_BYTES) != ST_OK ? NULL :
	                json_loadb((const char *)bytes, len, 0, NULL);

	free(bytes);
	return value;
}

enum status json_save(const struct dir *d, const char *name, const json_t *value,
                      struct fault *fault)
{
	char *text = value == NULL ? NULL : json_dumps(value, JSON_COMPACT);
	const enum status st = text == NULL ? fault_set(fault, ST_NO_MEMORY, "not enough memory") :
	                       dir_write(d, fault, name, text, strlen(text), FILE_PRIVATE);

	free(text);
	return st;
}

enum status json_publish(const struct dir *d, const char *name, const json_t *value,
                         struct fault *fault)
{
	const size_t len = json_dumpb(value, NULL, 0, 0);
	char *text = malloc(len + 1);
	enum status st;

	if (len == 0 || text == NULL || json_dumpb(value, text, len, 0) != len) {
		st = fault_set(fault, ST_NO_MEMORY, "not enough memory");
	} else {
		text[len] = '\n';
		st = dir_write(d, fault, name, text, len + 1, FILE_PUBLIC);
	}
	free(text);
	return st;
}

json_t *json_of_text(const char *text)
{
	json_t *value = text == NULL ? json_null() : json_string(text);
	char *copy = value != NULL || text == NULL ? NULL : strdup(text);

	if (copy != NULL) {
		text_mask(copy);
		value = json_string(copy);
	}
	free(copy);
	return value;
}

static void clean_string(json_t *value)
{
	char quote[CLEAN_QUOTE_BYTES];
	char *clean = clean_quote(quote, json_string_value(value)) == 0 ? NULL :
	              clean_copy(json_string_value(value));

	(void)json_string_set(value, clean);   /* does nothing with NULL */
	free(clean);
}

void json_clean(json_t *value)
{
	json_t *pending = json_pack("[O]", value), *member;
	const char *key;

	for (size_t i = 0; (value = json_array_get(pending, i)) != NULL; i++) {
		if (json_is_string(value))
			clean_string(value);
		(void)json_array_extend(pending, value);   /* does nothing unless it is an array */
		json_object_foreach(value, key, member)
			(void)json_array_append(pending, member);
	}
	json_decref(pending);
}

json_t *json_put(json_t *parent, const char *key, json_t *value)
{
	return json_object_set_new(parent, key, value) == 0 ? value : NULL;
}

json_t *json_append(json_t *array, json_t *value)
{
	return json_array_append_new(array, value) == 0 ? value : NULL;
}

void json_put_text(json_t *parent, const char *key, const char *text)
{
	json_put(parent, key, json_of_text(text));
}

void json_put_number(json_t *parent, const char *key, uint64_t number)
{
	json_put(parent, key, json_integer((json_int_t)number));
}
