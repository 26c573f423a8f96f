/*
 * visit.h: starts the program of the person's role for one dialogue, and lets it use the terminal
 * (common/member/role_program.h).
 */
#ifndef KALPIS_JOIN_VISIT_H
#define KALPIS_JOIN_VISIT_H

#include "common/prompt/notices.h"
#include "common/member/role_program.h"

#include <sys/types.h>

/* The options that are passed on to the programs. */
struct visit_options {
	const char *spare, *definition;
	bool is_rehearsal, is_plain;
};

/* A trustee's program stays between visits while its key is unlocked. */
struct visitor {
	const struct visit_options *options;
	const struct member *organiser;      /* this trustee's other role, or NULL */
	pid_t pid;                           /* 0: none is running */
	int requests;                        /* our end of its ROLE_REQUEST_FD */
	int code;                            /* the last exit code */
	void (*tick)(void *context);         /* is called every few seconds during a dialogue */
	void *context;
};

/* Returns when the program has ended or finished the request.  It reports its own failures.
 * ST_DENIED: it was interrupted. */
MUST_USE enum status visit_run(struct visitor *v, const struct member *m, enum person_role role,
                               enum role_request request, struct fault *fault);
/* Adds what the program said after its last question, and forgets it.  `to` may be NULL. */
void visit_take_messages(struct notices *to, const struct member *m);
/* While a child uses the terminal, keeps Ctrl-C from ending this process too. */
void visit_leave_signals(bool leaves, enum person_role role);
/* Makes a program that has stayed lock its key and exit. */
void visit_finish(struct visitor *v);

#endif
