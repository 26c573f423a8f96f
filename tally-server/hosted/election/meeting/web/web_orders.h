/*
 * web_orders.h: carries out the commands ("orders") that the chair sends from a browser, the API's
 * MeetingOrder (docs/spec/openapi.yaml).
 *
 * Invariant: an order that opens, closes or counts a vote names what it acts on, so a repeated or
 * outdated order is refused.
 */
#ifndef KALPIS_HOST_MEETING_WEB_WEB_ORDERS_H
#define KALPIS_HOST_MEETING_WEB_WEB_ORDERS_H

#include "tally-server/hosted/election/meeting/web/web_chair.h"

/* Carries out an order, and builds its response. ST_AGAIN: the order was refused. After any other
 * failure, the meeting must be loaded again. */
enum status web_orders_run(struct web_chair *c, struct envelope *response, json_t *order);

#endif
