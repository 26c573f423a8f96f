/*
 * form_slate.h: applies the organiser's rules for motions and for a slate of posts
 * (docs/spec/slate.md) to a plan, whether that comes from prompts, a form or the console.
 */
#ifndef KALPIS_OFFICER_FORM_SLATE_H
#define KALPIS_OFFICER_FORM_SLATE_H

#include "tally-server/officer/form/form_persons.h"

enum { FORM_DECLARATION_BYTES = 8192 };

/* Makes a contest of two or three options a motion with these answers.  A third one abstains. */
void form_make_motion(struct plan_contest *c, uint16_t yes, uint16_t no);
/* If a motion's majority is of the votes cast, abstentions do not count, so its third answer gives
 * way to the blank vote.  Returns the name that was removed, or NULL. */
const char *form_settle_abstention(struct plan_contest *c);

/* The seats of a post: as many as a voter may choose, unless the rules name a number. */
uint32_t form_seats(const struct plan_contest *c);
/* Can all candidates have a seat? Not if the organiser has put re-opening on the ballot. */
bool form_is_unopposed(const struct plan_contest *c);
/* Makes such a post uncontested unless it needs a vote.  Then each of several candidates who are
 * ticked needs more than half of all ballots; other posts get the option to re-open nominations. */
void form_settle_unopposed(struct plan *p, struct plan_contest *c, bool needs_vote);
/* Returns the earlier uncontested post in which this option's `person` stands, or NULL. */
const struct plan_contest *form_elected_in(const struct plan *p, const struct plan_contest *c,
                                           uint16_t option);
/* Removes such an option, which cannot win, unless a category or a placeholder needs it.  Returns
 * whether it did.  Go through the posts in order, and call it before form_is_unopposed. */
bool form_drop_elected(const struct plan *p, struct plan_contest *c, uint16_t option);
bool form_has_vote(const struct plan *p);
/* Says who gets an uncontested post if no earlier post has a vote. Returns out. */
const char *form_declare(char out[static FORM_DECLARATION_BYTES], const struct plan *p,
                         const struct plan_contest *c, const char *language);

/* Returns a warning, for words_in, if the contest's rules are known to go wrong together, and
 * otherwise NULL. */
const char *form_unsound(const struct plan_contest *c);

#endif
