/*
 * orders.h: the organiser's commands during an online election, as a terminal shows them.
 */
#ifndef KALPIS_HOST_ONLINE_TERMINAL_ORDERS_H
#define KALPIS_HOST_ONLINE_TERMINAL_ORDERS_H

#include "tally-server/hosted/election/orders/order.h"

/* Runs one of the organiser's commands. `words` is the command and its arguments, ending with NULL.
 * The caller must not hold the election's lock. */
MUST_USE enum status terminal_order_give(struct online *o, const char *const *words,
                                         struct fault *fault);

/* --- between orders.c and orders_members.c ---------------------------------------------------- */

order_handler terminal_list, terminal_add, terminal_resend, terminal_remove, terminal_letters;
/* Asks the organiser to confirm by typing the order's name, if somebody is at the terminal. */
order_handler terminal_order_confirm;

#endif
