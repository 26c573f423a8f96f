/*
 * json.h: reads members of JSON objects, and reads and writes the JSON files in a folder.
 */
#ifndef KALPIS_HOST_JSON_H
#define KALPIS_HOST_JSON_H

#include "tally-server/hosted/election/base/dir.h"

#include <jansson.h>

/* Returns the string under `key`, or "" if it is missing or not a string. object may be NULL. */
const char *json_text(const json_t *object, const char *key);
/* Returns the integer under `key`, or 0 if there is none. */
uint64_t json_uint(const json_t *object, const char *key);
/* Returns a value that the caller releases, or NULL if the file is missing or damaged. */
json_t *json_read(const struct dir *d, const char *name);
/* Writes a private file. The caller keeps its reference. ST_NO_MEMORY if value is NULL. */
MUST_USE enum status json_save(const struct dir *d, const char *name, const json_t *value,
                               struct fault *fault);
/* Writes a public file of one line. Scripts rely on the space after each colon and comma. */
MUST_USE enum status json_publish(const struct dir *d, const char *name, const json_t *value,
                                  struct fault *fault);

/* Returns null for NULL. Unlike json_string, it masks invalid UTF-8 instead of failing. */
json_t *json_of_text(const char *text);
/* Cleans (common/text/clean.h) each string in the value that has a forbidden character. */
void json_clean(json_t *value);
/* In these two, the object or array takes the reference to `value`. They return `value`, or omit it
 * and return NULL if memory ran out. */
json_t *json_append(json_t *array, json_t *value);
json_t *json_put(json_t *parent, const char *key, json_t *value);
void json_put_text(json_t *parent, const char *key, const char *text);
void json_put_number(json_t *parent, const char *key, uint64_t number);

#endif
