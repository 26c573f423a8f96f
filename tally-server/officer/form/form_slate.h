/*
 * form_slate.h: applies the organiser's rules for a slate of posts (docs/spec/slate.md) to a plan,
 * whether that comes from a form or from the console. In `posts`, bit i means that contest i elects
 * people.
 */
#ifndef KALPIS_OFFICER_FORM_SLATE_H
#define KALPIS_OFFICER_FORM_SLATE_H

#include "common/define/plan.h"

enum { FORM_KNOWN_PERSONS = 1000, FORM_DECLARATION_BYTES = 8192 };

/* Gives the options of each candidate who stands for several posts one `person`, and all others 0.
 * Names match in any case and word order. The caller may first number people whom it can tell
 * apart, below FORM_KNOWN_PERSONS; two of those never match by name. */
void form_find_persons(struct plan *p, uint64_t posts);
/* Sets or clears "one post each" in the whole plan. Returns whether it applies to anybody. */
bool form_limit_posts(struct plan *p, bool is_one_post);

/* Can all candidates have a seat? Not if the organiser has put re-opening on the ballot. */
bool form_is_unopposed(const struct plan_contest *c);
/* Makes such a post uncontested or, if it needs a vote, adds the option to re-open nominations. */
void form_settle_unopposed(struct plan *p, struct plan_contest *c, bool needs_vote);
bool form_has_vote(const struct plan *p);
/* Says who gets an uncontested post if no earlier post has a vote. Returns out. */
const char *form_declare(char out[static FORM_DECLARATION_BYTES], const struct plan *p,
                         const struct plan_contest *c, const char *language);

#endif
