/*
 * web_draft.h: a meeting on a server that has not started yet. It has no service process, so the
 * API process carries out the chair's commands itself.
 */
#ifndef KALPIS_HOST_MEETING_WEB_WEB_DRAFT_H
#define KALPIS_HOST_MEETING_WEB_WEB_DRAFT_H

#include "tally-server/hosted/election/meeting/web/web_chair.h"

struct web_draft {
	struct web_chair chair;
	json_t *settings;    /* borrowed: the API's MeetingDraft */
	json_t *problems;    /* what keeps the meeting from starting */
	json_t *addresses;   /* the members' email addresses, indexed by card */
};

/* Completes a MeetingDraft with the defaults.  NULL: it does not fit the schema. */
json_t *web_draft_settings(json_t *given, const char *language);
/* Loads the agenda and the member list into h.  Call web_draft_close afterwards, also after a
 * failure. */
MUST_USE enum status web_draft_open(struct web_draft *d, struct meeting *h, json_t *settings,
                                    struct fault *fault);
void web_draft_close(struct web_draft *d);
/* Carries out a command of the chair, which changes the agenda or starts the meeting. */
void web_draft_order(struct web_draft *d, struct envelope *response, json_t *order);

#endif
