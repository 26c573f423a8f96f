/*
 * orders.h: the organiser's commands during an online election.
 */
#ifndef KALPIS_HOST_ONLINE_ORDERS_H
#define KALPIS_HOST_ONLINE_ORDERS_H

#include "tally-server/host/online/online.h"

/* ST_USAGE if order_give does not know this command. */
MUST_USE enum status order_check_name(const char *name, struct fault *fault);
/* words: the command and its arguments, ending with NULL.  Missing ones are asked for. */
MUST_USE enum status order_give(struct online *o, const char *const *words, struct fault *fault);

#endif
