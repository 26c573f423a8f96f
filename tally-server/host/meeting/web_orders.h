/*
 * web_orders.h: the API's MeetingOrder (docs/spec/openapi.yaml), as calls of the meeting's logic.
 *
 * Invariant: an order that opens, closes or counts names what it acts on, so a repeated or
 * outdated one is refused.
 */
#ifndef KALPIS_HOST_MEETING_WEB_ORDERS_H
#define KALPIS_HOST_MEETING_WEB_ORDERS_H

#include "tally-server/host/meeting/web_chair.h"

/* Carries out an order, and makes its response.  Returns as web_chair_end takes it.  After any
 * failure other than ST_AGAIN, the meeting must be loaded again. */
enum status web_orders_run(struct web_chair *c, struct envelope *response, json_t *order);

#endif
