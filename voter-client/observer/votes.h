/*
 * votes.h: what the commands do differently with several votes of one meeting (hall.md 5.7).
 */
#ifndef KALPIS_OBSERVER_VOTES_H
#define KALPIS_OBSERVER_VOTES_H

#include "common/audit/succession/succession.h"
#include "voter-client/observer/observer.h"

/* Is --fingerprint that of a meeting's first vote, and are other votes' archives beside this one?
 * If so, the caller must call succession_free. */
bool votes_begin(struct succession *s, const char *archive);
/* Audits the next vote, and replaces *a, which starts zeroed, by that audit. It fails like
 * succession_next, which leaves *a as it is, or like succession_accept. */
MUST_USE enum status votes_next(struct succession *s, struct audit *a,
                                const struct observe_hook *hook, struct fault *fault);
/* Prints the number and title of a vote. */
void votes_print_heading(const struct manifest *m);
/* Says that this vote names a successor whose archive was not found. */
void votes_tell_unseen(const struct manifest *m);
/* `verify`. Returns the exit code. */
int votes_verify(struct succession *s);

#endif
