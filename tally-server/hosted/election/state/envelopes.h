/*
 * envelopes.h: the envelopes with paper ballots that tellers have checked in (docs/spec/paper.md).
 *
 * Invariant: an envelope is ENVELOPE_ACCEPTED only once the chain has taken the member's online
 * code away, and from then on it accounts for one number of the pile.  A caller that saves holds
 * the election's lock.
 */
#ifndef KALPIS_HOST_STATE_ENVELOPES_H
#define KALPIS_HOST_STATE_ENVELOPES_H

#include "tally-server/hosted/election/base/layout.h"

/* The values are stored.  Those from ENVELOPE_VOTED to ENVELOPE_LATE are refusals. */
enum envelope_state {
	ENVELOPE_WAITING,
	ENVELOPE_ACCEPTED,
	ENVELOPE_VOTED,      /* the member has voted online */
	ENVELOPE_REMOVED,    /* the member was removed */
	ENVELOPE_NO_PLACE,   /* a late member who is not on the roll yet */
	ENVELOPE_LIMIT,      /* the election allows no more paper ballots */
	ENVELOPE_LATE,       /* the time for typing was over */
	ENVELOPE_MISTAKEN,   /* it was accepted, but the member sent none */
	ENVELOPE_RELEASING,  /* the same, and a new code was requested */
	ENVELOPE_RELEASED    /* its place is removed, and the member has a new line in the list */
};

struct paper_envelope {
	size_t member;       /* from 1 */
	enum envelope_state state;
	uint64_t time;       /* of the check-in, in minutes since 1970 */
	uint32_t place;      /* ROLL_NONE until the service has found it */
};

/* At most one for each member. */
struct envelopes {
	struct paper_envelope *at;
	size_t count;
};

/* Reads the list, with room for `spare` more.  Call envelopes_free, also after a failure. */
MUST_USE enum status envelopes_read(struct envelopes *out, const struct election_dir *dir,
                                    size_t spare, struct fault *fault);
MUST_USE enum status envelopes_save(const struct envelopes *list, const struct election_dir *dir,
                                    struct fault *fault);
void envelopes_free(struct envelopes *list);

/* Returns NULL if the member has no envelope. */
struct paper_envelope *envelopes_find(const struct envelopes *list, size_t member);
size_t envelopes_count(const struct envelopes *list, enum envelope_state state);
/* Refuses an ordinary change to the code of a member who was checked in by mistake. */
MUST_USE enum status envelopes_check_change(const struct election_dir *dir, size_t member,
                                            struct fault *fault);
/* Sets has_voted[i] if the envelope of the member with index i was accepted. */
MUST_USE enum status envelopes_mark(const struct election_dir *dir, bool *has_voted, size_t count,
                                    struct fault *fault);

#endif
