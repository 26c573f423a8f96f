/*
 * api_suspects.h: finds rows that the member list's parser accepts, but that the organiser should
 * look at.
 *
 * They are those of screening.h and namesakes.h, and those whose email address is in doubt. This
 * runs in the sandboxed child process, after the parser has classified the rows.
 */
#ifndef KALPIS_HOST_API_API_SUSPECTS_H
#define KALPIS_HOST_API_API_SUSPECTS_H

#include "tally-server/officer/screening/namesakes.h"
#include "tally-server/officer/screening/screening.h"

struct api_suspects {
	const struct voters *v;
	uint8_t *standing;       /* for each row; the caller marks those that are NAMESAKES_LEFT_OUT */
	screening_report *report;
	namesakes_report *link;  /* follows the report of a repeated member */
	void *context;
};

/* Reports members who are listed twice. Call it first: a row gets only one question, and no answer
 * to another may give somebody two votes. Fails only with ST_NO_MEMORY. */
MUST_USE enum status api_suspects_find_members(const struct api_suspects *s);
/* Reports copied rows, unusual statuses, ended memberships and mistyped domains. */
void api_suspects_find(const struct api_suspects *s);

#endif
