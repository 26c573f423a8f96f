/*
 * api.h: the state of one request to `kalpis-host api`, the back end of the web console, and the
 * helpers that its handlers share. Capitalised names such as Error are schemas in
 * docs/spec/openapi.yaml.
 *
 * The handlers translate between JSON and the functions that the command line uses, and decide
 * nothing about an election themselves. A GET takes no lock and verifies no chain. fault_word
 * translates a message into the language of the response.
 */
#ifndef KALPIS_HOST_API_API_H
#define KALPIS_HOST_API_API_H

#include "tally-server/hosted/election/api_json.h"
#include "tally-server/hosted/election/api_request.h"
#include "tally-server/hosted/election/online/online.h"

enum { API_FILE_BYTES = 256 << 20, API_FIELD_BYTES = 96 };
enum { API_OK = 200, API_ACCEPTED = 202 };

struct api {
	struct online *o;              /* the election's folders and settings ("answers") */
	struct envelope request, response;
	const char *language;          /* of the response */
	bool is_meeting;               /* if so, o has no setup answers */
	json_t *body;                  /* of the request, if its route has a schema */
	json_t *draft;
	json_t *record;                /* API_RECORD; NULL while the election is a draft */
	json_t *problems;
	char field[API_FIELD_BYTES];   /* the part of the request that a refusal concerns, or "" */
};

/* A route's handler sets a->response on success. On failure, the caller turns *fault into an Error
 * response. */
typedef enum status api_handler(struct api *a, struct fault *fault);

/* --- reading JSON: a missing value or one of another type is 0 -------------------------------- */

uint32_t api_number(const json_t *object, const char *key);
const char *api_query(const struct api *a, const char *key);   /* a query parameter's value */
/* Parses the query parameter `key` as a number. *out is unchanged if the parameter is missing. */
MUST_USE enum status api_query_number(size_t *out, const struct api *a, const char *key,
                                      struct fault *fault);

/* --- answering -------------------------------------------------------------------------------- */

/* Sets the response to this HTTP status with `value` as its body, and takes over the reference to
 * value. ST_NO_MEMORY if value is NULL. */
MUST_USE enum status api_reply(struct api *a, unsigned int status, json_t *value,
                               struct fault *fault);
/* If st is an error other than ST_PHASE or ST_AGAIN, records the request field that caused it in
 * a->field. Returns st. */
enum status api_blame(struct api *a, const char *field, enum status st);
/* Returns the error as {what, next}: what happened, and what to do next. Advice that names a
 * terminal command is left out. */
json_t *api_explain(const struct fault *fault);
/* Adds a problem to a->problems. Problems that block the election's start are kept before the
 * others. field names the draft's field, and is "" once the election has started. Returns
 * the problem, which is borrowed. */
json_t *api_add_problem(struct api *a, const char *code, const char *field, bool blocks,
                        const struct fault *fault);
/* Adds a blocking problem that needs no advice. `what` is untranslated: mark it with FAULT_TEXT. */
void api_add_blocker(struct api *a, const char *code, const char *field, const char *what);
/* Adds each problem in the array to a->problems, blocking ones first, and releases the array. */
void api_merge_problems(struct api *a, json_t *problems);
/* Make this problem, or the first of a->problems, the refusal of this request. */
MUST_USE enum status api_refuse_problem(struct api *a, const json_t *problem, struct fault *fault);
MUST_USE enum status api_refuse_first_problem(struct api *a, struct fault *fault);
/* Returns ST_QUOTA, with an error message that states the operator's limit on the number of
 * members. */
enum status api_refuse_members(const struct api *a, struct fault *fault);

#endif
