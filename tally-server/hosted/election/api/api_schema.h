/*
 * api_schema.h: the keys that a request's body may have, as in docs/spec/openapi.yaml.
 *
 * Invariant: a key that is not listed is refused, so no request can reach an operator's setting.
 */
#ifndef KALPIS_HOST_API_API_SCHEMA_H
#define KALPIS_HOST_API_API_SCHEMA_H

#include "tally-server/hosted/election/api/api.h"

struct api_key {
	const char *path;      /* a JSON pointer with "#" for each index; NULL ends a table */
	json_type type;        /* JSON_TRUE: a boolean */
	uint32_t max;          /* largest number, string length or array size */
	bool may_be_null, may_be_rule;   /* the latter: any name in the registry of counting rules */
	const char *words;     /* allowed strings, as in "|a|b|"; NULL: any */
	const char *const *needs;   /* the keys that an object must have, or NULL */
};

extern const struct api_key API_NOMINATION_KEYS[];
extern const struct api_key API_DRAFT_KEYS[], API_DECISION_KEYS[], API_ORDER_KEYS[];
extern const struct api_key API_QUERY_KEYS[];

/* Validates a JSON value against a table. On a mismatch it returns ST_FORMAT, and sets a->field to
 * the offending field. */
MUST_USE enum status api_schema_check(struct api *a, json_t *value, const struct api_key *keys,
                                      struct fault *fault);
/* Validates the query's string parameters. Returns ST_FORMAT if one is invalid. */
MUST_USE enum status api_schema_check_query(const struct api *a, struct fault *fault);

#endif
