/*
 * pages.h: what somebody looks at before signing: the rules, the ballot as voters will read it in
 * each language, what is ready, and the result.
 */
#ifndef KALPIS_DESK_PAGES_H
#define KALPIS_DESK_PAGES_H

#include "common/desk/desk.h"

/* Page by page; Enter turns it.  ST_DENIED: somebody gave up. */
MUST_USE enum status pages_ballot(const struct manifest *m);
/*
 * One of the six words of the poster is missing, and is typed from it.  ST_ELECTION: twice another
 * word; ST_AGAIN: only Enter.
 */
MUST_USE enum status pages_poster(const struct manifest *m);
/* The same list as tally-officer's before this step, without ids.  *is_red: votes or a count would
 * be lost. */
MUST_USE enum status pages_ready(const struct desk *d, enum tx_type step, bool *is_red);
/* What an official brings forward (motion.h).  ST_FORMAT: it cannot be shown, so nobody signs. */
MUST_USE enum status pages_motion(const struct election *e, const struct proposal *p);
/* What the votes of all voters weigh together before and after a correction; nothing where all
 * weigh the same. */
void pages_weights(const struct manifest *m, uint64_t now, uint64_t then);
/* The groups of ballots that will be decrypted, or with t NULL those that may be (consent.h).  A
 * person at a terminal is asked about a small one.  ST_AGAIN: they refuse; ST_DENIED: no answer. */
MUST_USE enum status pages_groups(const struct manifest *m, const struct tally *t);
/* The counts that trustees sign, in an election of format 1. */
MUST_USE enum status pages_counts(const struct election *e, const struct proposal *p);
/* What this laptop has counted; nothing before there is a result. */
void pages_result(const struct election *e);

#endif
