/*
 * api.h: one request to `kalpis-host api`, and what its handlers share (docs/spec/openapi.yaml).
 *
 * The handlers translate between JSON and the functions that the terminal uses, and decide nothing
 * about an election themselves.  A GET takes no lock and verifies no chain.
 */
#ifndef KALPIS_HOST_API_API_H
#define KALPIS_HOST_API_API_H

#include "tally-server/host/api/request.h"
#include "tally-server/host/online/online.h"

/* Files in the work folder, which are deleted with the other personal data. */
#define API_FOLDER    "console"
#define API_DRAFT     API_FOLDER "/draft.json"
#define API_FORM      API_FOLDER "/form"
#define API_FORM_NAME API_FOLDER "/form-name"
#define API_LIST      API_FOLDER "/list"            /* the member list as it was uploaded */
#define API_FINDINGS  API_FOLDER "/findings.json"   /* how it was read */
#define API_ROWS      API_FOLDER "/rows"
#define API_LETTERS   API_FOLDER "/letters.pdf"
/* Files in the home folder, which stay. */
#define API_RECORD    "election.json"               /* the draft at the start, without its people */
#define API_RESULT    "outcome.json"

enum { API_FILE_BYTES = 256 << 20, API_FIELD_BYTES = 96 };
enum { API_OK = 200, API_ACCEPTED = 202 };

struct api {
	struct online *o;
	struct envelope request, response;
	const char *language;          /* of the response */
	bool is_meeting;               /* then o has no answers of its own */
	json_t *body;                  /* of the request, if its route has a schema */
	json_t *draft;
	json_t *record;                /* API_RECORD; NULL before the start */
	json_t *problems;
	char field[API_FIELD_BYTES];   /* the part of the request that a refusal concerns, or "" */
};

/* On success it has set the response.  A fault becomes the API's Error. */
typedef enum status api_handler(struct api *a, struct fault *fault);

/* --- reading JSON: a missing value or one of another type is "" or 0 -------------------------- */

const char *api_text(const json_t *object, const char *key);
uint32_t api_number(const json_t *object, const char *key);
bool api_is(const json_t *object, const char *key, const char *text);
const char *api_query(const struct api *a, const char *key);
/* *out is unchanged if the parameter is missing. */
MUST_USE enum status api_query_number(size_t *out, const struct api *a, const char *key,
                                      struct fault *fault);
/* NULL if the file is missing or damaged. */
json_t *api_load(const struct dir *d, const char *name);

/* --- writing JSON.  These take the reference to value; without memory it is left out. --------- */

void api_put(json_t *object, const char *key, json_t *value);
void api_append(json_t *array, json_t *value);
json_t *api_integer(uint64_t number);
/* Null for 0. */
json_t *api_time(uint64_t seconds);
/* Whatever is not printable becomes "?". */
json_t *api_string(const char *text);
/* A fault's phrase, with a capital letter and a full stop. */
json_t *api_sentence(const char *phrase);
/* Borrows value. */
MUST_USE enum status api_save(const struct dir *d, const char *name, const json_t *value,
                              struct fault *fault);

/* --- answering -------------------------------------------------------------------------------- */

/* Takes the reference to value.  ST_NO_MEMORY if it is NULL. */
MUST_USE enum status api_reply(struct api *a, unsigned int status, json_t *value,
                               struct fault *fault);
/* Notes which field is to blame if st is a refusal.  Returns st. */
enum status api_blame(struct api *a, const char *field, enum status st);
/* {what, next} of a fault.  Advice that names a command is left out. */
json_t *api_explain(const struct fault *fault);
/* Those that block the start stay in front.  field is "" after the start. */
void api_add_problem(struct api *a, const char *code, const char *field, bool blocks,
                     const struct fault *fault);
/* Adds them in the same way, and releases the array. */
void api_merge_problems(struct api *a, json_t *problems);
enum status api_no_memory(struct fault *fault);
/* ST_QUOTA, with the operator's limit. */
enum status api_refuse_members(const struct api *a, struct fault *fault);
/* ST_PHASE unless the election is a draft, or has started, as the request needs. */
MUST_USE enum status api_check_phase(const struct api *a, bool needs_draft, struct fault *fault);

#endif
