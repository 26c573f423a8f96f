/*
 * form_slate.h: applies the organiser's rules for motions and for a slate of posts
 * (docs/spec/slate.md) to a plan, whether that comes from prompts, a form or the console.
 */
#ifndef KALPIS_OFFICER_FORM_SLATE_H
#define KALPIS_OFFICER_FORM_SLATE_H

#include "common/define/rule_words.h"
#include "common/text/answer_names.h"
#include "tally-server/officer/form/rule_reader.h"
#include "tally-server/officer/form/form_persons.h"

enum { FORM_DECLARATION_BYTES = 8192 };

/* Removes an option, and whatever refers to it by its position. */
void form_drop_option(struct plan_contest *c, uint16_t index);

/* Makes a contest of two or three options a motion with these answers.  A third one abstains. */
void form_make_motion(struct plan_contest *c, uint16_t yes, uint16_t no);
/* If a motion's majority is of the votes cast, or an unusual fraction, its third answer gives way
 * to the blank vote.  Returns the name that was removed, or NULL. */
const char *form_settle_abstention(struct plan_contest *c);

/* Are its answers words for yes and no, and perhaps one to abstain? */
bool form_is_plain_motion(const struct plan_contest *c);

/* What the option's name suggests.  It is ordinary if the contest's rules already say what it
 * is. */
enum answer_meaning form_answer_meaning(const struct plan_contest *c, uint16_t option);
/* Replaces an abstention with the blank vote.  Returns false if it stays, because it is the only
 * option, or is a motion's third answer that counts like a vote against. */
bool form_drop_abstention(struct plan_contest *c, uint16_t option);

/* Sets what the rule states, unless it is in doubt or does not suit the contest.  Then it returns
 * ST_FORMAT, and changes nothing. */
MUST_USE enum status form_apply_rule(struct plan_contest *c, const struct written_rule *rule,
                                     struct fault *fault);
/* Says which majority and how many seats the contest has.  Returns out. */
const char *form_rule_words(char out[static RULE_WORDS_TEXT], const struct plan_contest *c,
                            const char *language);
/* Returns true, with the reason in `fault`, if the contest's title contradicts its rules. */
bool form_title_differs(struct title_claim *out, const struct plan_contest *c, struct fault *fault);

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

/* Returns a refusal, for words_in, if the contest's rules are known to go wrong together, and
 * otherwise NULL. */
const char *form_unsound(const struct plan_contest *c);

#endif
