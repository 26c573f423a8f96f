/*
 * delivery.h: the delivery state of each member's voting code.
 *
 * Every member is in exactly one state, so the totals add up to the number of members. The state is
 * derived from the mail queue, the pending card changes and marker files. Members count from 1,
 * except as an index into an array.
 */
#ifndef KALPIS_HOST_STATE_DELIVERY_H
#define KALPIS_HOST_STATE_DELIVERY_H

#include "tally-server/hosted/election/state/changes.h"
#include "tally-server/hosted/election/state/members.h"

enum delivery_state {
	DELIVERY_WAITING,    /* for the opening, the mail queue, a letter or a new code */
	DELIVERY_SENT,       /* the mail server accepted the first code */
	DELIVERY_REFUSED,    /* the last attempt to mail the code failed, or the mail came back */
	DELIVERY_PRINTED,    /* the code is in a letter */
	DELIVERY_REPLACED,   /* the mail server accepted a new code, and the first is invalid */
	DELIVERY_REMOVED,    /* the member has no valid code, and gets none */
	DELIVERY_STATES,     /* the number of states that every election has */
	DELIVERY_SIGN_IN = DELIVERY_STATES   /* the code is stored for a member who signs in */
};

struct delivery {
	struct members members;
	struct changes changes;
	enum delivery_state *state;          /* one for each member */
	size_t total[DELIVERY_SIGN_IN + 1];  /* number of members in each state */
	size_t letters;                      /* number of codes that wait to be printed */
};

/* Reads the members, the pending card changes and each member's delivery state. Call delivery_free
 * afterwards, also after a failure. */
MUST_USE enum status delivery_read(struct delivery *out, const struct election_dir *dir,
                                   struct fault *fault);
void delivery_free(struct delivery *d);

/* "waiting", "sent" and so on, as commands and JSON spell them. */
const char *delivery_state_name(enum delivery_state state);
bool delivery_is_unsent(enum delivery_state state);   /* waiting or refused */

/*
 * Records a state that the queue cannot show: removed, printed, replaced, and after the close
 * waiting or refused.  DELIVERY_SENT and DELIVERY_REPLACED are for a code that was just queued, and
 * take effect once it has left the queue.
 */
MUST_USE enum status delivery_mark(const struct election_dir *dir, size_t member,
                                   enum delivery_state state, struct fault *fault);
bool delivery_is_removed(const struct election_dir *dir, size_t member);
/* Has the member with this index been removed, or is the removal waiting for its batch? */
bool delivery_ends(const struct delivery *d, size_t index);
bool delivery_is_printed(const struct election_dir *dir, size_t member);
/* Counts the members who got no code and sent no paper ballot. Afterwards, they are the only ones
 * whom *d has as waiting or refused. */
size_t delivery_unreached(struct delivery *d, const struct election_dir *dir);

#endif
