/*
 * json_result.h: the result as members of the object that `verify --json` prints.
 */
#ifndef KALPIS_OBSERVER_JSON_RESULT_H
#define KALPIS_OBSERVER_JSON_RESULT_H

#include "common/audit/result.h"

#include <jansson.h>

/* Adds what is known in the election's phase: nothing, the turnout, or the whole result. With
 * compares_rules, each contest also lists whom the newest format would seat or unseat. */
void json_result_add(json_t *root, const struct result *r, bool compares_rules);

#endif
