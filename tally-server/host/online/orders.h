/*
 * orders.h: the organiser's commands during an online election.
 */
#ifndef KALPIS_HOST_ONLINE_ORDERS_H
#define KALPIS_HOST_ONLINE_ORDERS_H

#include "tally-server/host/online/online.h"

/* ST_USAGE if order_give does not know this command. */
MUST_USE enum status order_check_name(const char *name, struct fault *fault);
/* The commands that a menu should offer, separated by commas. */
const char *order_names(bool is_over);
/* words: the command and its arguments, ending with NULL.  Missing ones are asked for.  The caller
 * must not hold the election's lock. */
MUST_USE enum status order_give(struct online *o, const char *const *words, struct fault *fault);

/* --- between orders.c and orders_members.c ---------------------------------------------------- */

struct order_call {
	char argument[2][TALK_LINE];   /* "" if missing */
	bool is_urgent;                /* --now */
	bool is_json;
	bool was_asked;                /* the arguments were typed at prompts */
};

typedef enum status order_fn(struct online *o, const struct order_call *call, struct fault *fault);
order_fn order_members, order_add, order_resend, order_replace, order_remove, order_letters;

/* Takes the election's lock, and tells the service that something may change. */
MUST_USE enum status order_lock(const struct online *o, int *lock, struct fault *fault);
MUST_USE enum status order_check_not_closed(const struct online *o, struct fault *fault);
MUST_USE enum status order_check_open(const struct online *o, struct fault *fault);

#endif
