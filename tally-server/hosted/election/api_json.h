/*
 * api_json.h: builds the JSON values that the console's API returns.
 */
#ifndef KALPIS_HOST_API_JSON_H
#define KALPIS_HOST_API_JSON_H

#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/problems.h"

bool api_is(const json_t *object, const char *key, const char *text);   /* object[key] == text */
json_t *api_integer(uint64_t number);
/* Returns a Unix time as a JSON number, or JSON null if it is 0. */
json_t *api_time(uint64_t seconds);
/* Returns a JSON string on one line, without forbidden characters (clean.h). */
json_t *api_string(const char *text);
/* Returns an error message as a JSON string that ends with punctuation. Its first letter is
 * capitalised, unless the first word is an address or a file name. */
json_t *api_sentence(const char *phrase);

enum status api_no_memory(struct fault *fault);
/* Returns the API's Problem object, which the caller releases. */
json_t *api_problem(const struct problems *list, enum problem_kind kind, const char *language);

#endif
