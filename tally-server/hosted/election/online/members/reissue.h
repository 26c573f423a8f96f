/*
 * reissue.h: the organiser's changes to single members: adding one, sending a voting code again,
 * and removing one.
 *
 * These functions check the change and write files for the service, which changes voting cards in
 * batches. They print nothing, so the command line and the web console can both use them. A
 * member's index counts from 0.
 */
#ifndef KALPIS_HOST_ONLINE_MEMBERS_REISSUE_H
#define KALPIS_HOST_ONLINE_MEMBERS_REISSUE_H

#include "tally-server/hosted/election/state/delivery.h"
#include "tally-server/hosted/election/online/online.h"

struct reissue {
	const struct online *o;
	struct audit chain;          /* chain.election is NULL until voting has opened */
	struct delivery delivery;
	bool *has_voted;             /* one for each member, as of the last export of the chain */
	uint32_t left;               /* how many more codes may be replaced */
	uint64_t closes;             /* in minutes since 1970; 0: never */
	bool may_share_address;      /* the organiser has said that two members have one mailbox */
	bool is_borrowed;            /* `chain` belongs to the service and is not freed */
};

enum reissue_way {
	REISSUE_AT_OPENING,   /* no code has been issued yet */
	REISSUE_UNSEEN,       /* the code had reached nobody, so it is redirected or destroyed */
	REISSUE_FIRST_CARD,   /* a late voter gets a vacant place with the next batch */
	REISSUE_NEW_CARD      /* the card is changed; until then the old code works */
};

struct reissue_outcome {
	enum reissue_way way;
	uint64_t due;         /* of the batch, in minutes since 1970 */
};

/* Verifies the last export of the chain, which may be slow, and reads the members. Before a change,
 * take the lock and call reissue_refresh. Call reissue_close afterwards, also after a failure. */
MUST_USE enum status reissue_begin(struct reissue *r, const struct online *o, struct fault *fault);
/* Replaces reissue_begin in the service, which already holds the lock and the verified chain. */
MUST_USE enum status reissue_borrow(struct reissue *r, const struct online *o, struct fault *fault);
MUST_USE enum status reissue_refresh(struct reissue *r, struct fault *fault);
void reissue_close(struct reissue *r);

/* Checks an identifier that the organiser typed for the member with index `own`, or for a new one
 * if that is SIZE_MAX. It may be "". out has IDENTIFIER_BYTES. */
MUST_USE enum status reissue_check_identifier(char *out, const struct reissue *r, const char *typed,
                                              size_t own, struct fault *fault);

/* Adds a member with the address, name and checked identifier of `who`. The member gets the same
 * ballot style as the one named by `like`, and the lowest weight in that style. `like` may be "" if
 * all members have the same style. With a name or an identifier, the address may be "". */
MUST_USE enum status reissue_add_member(struct reissue *r, struct reissue_outcome *out,
                                        const struct member *who, const char *like,
                                        struct fault *fault);
/* Returns true if the member has been removed, or if the removal is pending. */
bool reissue_is_removed(const struct reissue *r, size_t index);
/* Sends the member's code again, or requests a new one. address is the new email address, or "" to
 * keep the old one; a replaced address gets a notice. Returns ST_VOTED if the member has voted, and
 * ST_QUOTA if no more codes may be replaced. It also sets a checked identifier, unless that is
 * NULL. Once voting has opened, a member who signs in always gets a new card, so that the change is
 * publicly counted. */
MUST_USE enum status reissue_change(struct reissue *r, struct reissue_outcome *out, size_t index,
                                    const char *address, const char *identifier, bool is_urgent,
                                    struct fault *fault);
/* Removes a member. Returns ST_VOTED if the member has voted, and ST_QUOTA if no more codes may be
 * replaced. */
MUST_USE enum status reissue_remove(struct reissue *r, struct reissue_outcome *out, size_t index,
                                    bool is_urgent, struct fault *fault);
/* Corrects the name in the list, and in mails and letters from now on.  r borrows the name. */
MUST_USE enum status reissue_rename(struct reissue *r, size_t index, const char *name,
                                    struct fault *fault);

#endif
