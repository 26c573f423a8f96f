/*
 * run.h: the loop of a running kiosk.
 */
#ifndef KALPIS_KIOSK_RUN_H
#define KALPIS_KIOSK_RUN_H

#include "voter-client/kiosk/booth/booth.h"
#include "voter-client/kiosk/staff/staff.h"

#include <signal.h>

struct run_options {
	bool once;                           /* stop after one voter, or when none can be served */
	uint64_t patience_ms;                /* with `once`: then nobody came; 0: wait for ever.  Else
	                                        whoever stops before a voter began leaves at once */
	bool next;                           /* with `once`: report RUN_SERVED */
	bool day;                            /* stop when the polls have closed */
	const char *code;                    /* unless NULL: typed for the voter of a rehearsal */
	const volatile sig_atomic_t *stop;   /* nonzero: stop soon */
	struct staff *staff;                   /* of the poll workers; NULL: none */
};

enum run_end {
	RUN_STOPPED,  /* told to stop, or the input ended between voters */
	RUN_SERVED,   /* `next`, and a voter's visit is over, with or without a vote */
	RUN_CLOSED,   /* `once`, and the kiosk does not serve: not open, closed, cut off, ... */
	RUN_UNLOCKED, /* a poll worker chose to end the program */
	RUN_LEFT      /* the input ended while a voter was at work: nothing of them was cast */
};

/* Serve voters until told to stop. */
enum run_end run_kiosk(struct booth *b, const struct face *face, const struct port *port,
                       const struct run_options *o);

#endif
