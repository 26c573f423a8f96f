/*
 * orders.h: the organiser's commands during an online election, as a terminal shows them.
 */
#ifndef KALPIS_HOST_ONLINE_TERMINAL_ORDERS_H
#define KALPIS_HOST_ONLINE_TERMINAL_ORDERS_H

#include "tally-server/host/online/online.h"

/* ST_USAGE if order_give does not know this command. */
MUST_USE enum status order_check_name(const char *name, struct fault *fault);
/* The commands that a menu should offer, separated by commas. */
const char *order_names(const struct online *o);
/* Runs one of the organiser's commands. `words` is the command and its arguments, ending with NULL.
 * If no argument is given and somebody is at the terminal, the arguments are asked for. The caller
 * must not hold the election's lock. */
MUST_USE enum status order_give(struct online *o, const char *const *words, bool is_urgent,
                                bool is_json, struct fault *fault);

/* --- between orders.c and orders_members.c ---------------------------------------------------- */

struct order_call {
	char argument[2][TALK_LINE];   /* "" if missing */
	bool is_urgent;                /* --now */
	bool is_json;
};

typedef enum status order_fn(struct online *o, const struct order_call *call, struct fault *fault);
order_fn order_members, order_add, order_resend, order_replace, order_remove, order_letters;

/* Asks the organiser to confirm by typing `word`. Succeeds without asking unless o->is_asking. */
MUST_USE enum status order_confirm(const struct online *o, const char *word, struct fault *fault);

#endif
