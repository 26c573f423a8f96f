/*
 * session.h: the main loop of `kalpis new` and `kalpis join`.  It starts each dialogue when it is
 * due, and in between shows the election's state and reads commands.
 *
 * Invariant: this process receives nothing from the network, and uses no key.  It asks for the
 * secret words only to test them before it destroys the keys (leave/leave.h).
 */
#ifndef KALPIS_JOIN_SESSION_H
#define KALPIS_JOIN_SESSION_H

#include "tally-server/join/enter.h"
#include "tally-server/join/screen/screen.h"

/* Runs until the user leaves.  The caller holds the member's terminal lock.  New invitations are
 * valid for this many minutes. */
MUST_USE enum status session_run(const struct member *m, const struct enter_options *options,
                                 uint64_t minutes, struct fault *fault);

/* --- shared with the commands (session_commands.c) ------------------------------------------- */

/* What makes a dialogue a new one.  After a person declines one, it does not start again by itself
 * until this changes. */
struct occasion {
	uint8_t ballot[32];
	unsigned int role, step, act, machines, is_admitted, has_files, statements, draft;
};

struct session {
	const struct enter_options *options;
	uint64_t minutes;
	struct roles roles;
	struct {
		struct visitor visitor;
		struct occasion offered;
		uint64_t handed;     /* the state that a staying program saw last */
		int changes, window; /* inotify for its files; MEMBER_WINDOW_LOCK */
		bool is_current;     /* its snapshot is */
	} of[ROLES_MAX];
	int contacts; /* inotify for MEMBER_CONTACTS */
	struct screen screen;
	struct notices messages;
	uint64_t messages_until_ms;
	bool messages_need_open_polls; /* they are the desk's instructions during the vote */
	bool is_done;
};

/* Runs a dialogue of role number i, or with ROLE_REQUEST_UNATTENDED a step that needs none. */
MUST_USE enum status session_visit(struct session *s, size_t i, enum person_role role,
                                   enum role_request request, struct fault *fault);
/* Loads what has changed, and brings the situations up to date. */
MUST_USE enum status session_refresh(struct session *s, struct fault *fault);
MUST_USE enum status session_obey(struct session *s, const char *line, struct fault *fault);

#endif
