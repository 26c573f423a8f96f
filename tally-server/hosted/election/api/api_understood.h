/*
 * api_understood.h: shows the organiser what was made of a member list: the addresses on the
 * letters, and the columns that look important but are not used. It runs in the sandboxed process.
 */
#ifndef KALPIS_HOST_API_API_UNDERSTOOD_H
#define KALPIS_HOST_API_API_UNDERSTOOD_H

#include "tally-server/hosted/election/api_json.h"
#include "tally-server/officer/screening/postal_doubts.h"

struct api_understood {
	struct postal_doubts doubts;
	json_t *doubtful, *plain;   /* the two halves of Findings.envelopes */
};

void api_understood_begin(struct api_understood *u, const struct voters *v, const struct postal *p);
/* Lists the letter to this row, which has that id. Returns whether to ask about its address. */
bool api_understood_add_letter(struct api_understood *u, size_t row, uint32_t id);
/* Adds `envelopes` and `unused` to the Findings. */
void api_understood_put(json_t *findings, const struct api_understood *u, bool is_meeting);
/* Adds `weights`, unless all are 1, and a meeting's `proxies`. */
void api_understood_put_votes(json_t *findings, const struct voters *v, bool is_meeting);

#endif
