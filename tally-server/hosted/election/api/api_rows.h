/*
 * api_rows.h: parses a member list in the sandboxed child process. It classifies each row (its
 * "fate"), and collects questions for the organiser ("doubts"). Capitalised names are schemas in
 * docs/spec/openapi.yaml.
 *
 * A row's id is its number in the spreadsheet. If several sheets are read as one list, the ids of
 * each sheet continue after the last row of the one before.
 */
#ifndef KALPIS_HOST_API_API_ROWS_H
#define KALPIS_HOST_API_API_ROWS_H

#include "tally-server/hosted/election/accounts/identifier.h"
#include "tally-server/hosted/election/api/api_reader.h"

struct api_rows_input {
	const char *name;                  /* of the file; "" for pasted rows */
	const uint8_t *bytes;
	size_t len;
	json_t *decisions;                 /* Decisions: the organiser's answers to doubts */
	const struct manifest *manifest;   /* for its ballot styles, districts and weights */
	struct identifier_rule rule;       /* of the provider, if members sign in */
	const char *encoding;              /* set by api_list_parse; may be NULL */
	bool is_western;                   /* stored without findings.encodings: ask no question */
};

/*
 * Parses the member list in a struct api_rows_input. Returns {refusal} if the file has no table,
 * and only findings.voters if it has far more rows than the server allows. Otherwise it returns:
 *
 * - findings: the API's Findings, without `file` and `decisions`
 * - rows: a line "ID FATE ACCESS JSON" for each row that is not empty, with the API's Row
 * - members: the stored list (state/members.h); only if no doubt is open
 */
api_reader_job api_rows_read;

#endif
