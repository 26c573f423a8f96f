/*
 * enter.h: finds or creates the member that `kalpis new` or `kalpis join` is about.  On success,
 * this process holds the member's terminal lock until it ends.
 */
#ifndef KALPIS_JOIN_ENTER_H
#define KALPIS_JOIN_ENTER_H

#include "tally-server/join/roles.h"
#include "tally-server/join/visit.h"

struct enter_options {
	const char *home;
	const char *address;                 /* NULL: keep it, or find it out */
	bool reuses_answers;
	bool is_nearby; /* join another election, even if this computer has one */
	bool lists_all; /* offer finished elections too */
	struct visit_options visit;
};

/* Asks for a new election.  ST_AGAIN: the officer's program ended without one, and has said why. */
MUST_USE enum status enter_new(struct member *m, const struct enter_options *o,
                               struct fault *fault);
/* Uses the invitation in the text.  If the text is NULL or only an address, it continues with a
 * role that this computer has, or else gets an invitation.  ST_EXISTS, without a fault: another
 * window has the election, and the address has been passed on. */
MUST_USE enum status enter_join(struct member *m, const struct enter_options *o, const char *text,
                                struct fault *fault);
/* Lets the member look for the other hosts at this address. */
MUST_USE enum status enter_hint(const struct member *m, const struct address *at);

/* Lists m and, for an organiser who is a trustee, her other role, unless another window has it. */
MUST_USE enum status enter_other_role(struct member out[static ROLES_MAX], size_t *count,
                                      const struct member *m, const struct enter_options *o,
                                      struct fault *fault);
/* Makes the organiser the trustee in this slot, whose invitation must be unused. */
MUST_USE enum status enter_own_invitation(struct member *m, const struct member *organiser,
                                          unsigned int slot, const struct enter_options *o,
                                          struct fault *fault);

#endif
