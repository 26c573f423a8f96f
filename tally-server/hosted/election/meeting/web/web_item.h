/*
 * web_item.h: a question as the API's AgendaItem (docs/spec/openapi.yaml).
 */
#ifndef KALPIS_HOST_MEETING_WEB_WEB_ITEM_H
#define KALPIS_HOST_MEETING_WEB_WEB_ITEM_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

#include <jansson.h>

/*
 * Replaces the text, names and rules of q with those of `item`. q keeps its state and its links to
 * other questions. The caller still has to validate q. ST_FORMAT: the item does not fit the schema.
 * ST_AGAIN: the item is refused.
 */
MUST_USE enum status web_item_read(struct meeting_question *q, json_t *item, struct fault *fault);
/* Returns q as an AgendaItem that web_item_read accepts, with its rule described in words. */
json_t *web_item_describe(const struct meeting_question *q);
/* Like web_item_describe, but adds the question's state and result. q must be on the agenda. */
json_t *web_item_report(const struct meeting *h, const struct meeting_question *q);
/* Returns n / 10^decimals as a JSON number. */
json_t *web_item_figure(uint64_t n, uint64_t decimals);
/* Returns q's open doubts as Problems. */
json_t *web_item_doubts(const struct meeting *h, const struct meeting_question *q);

#endif
