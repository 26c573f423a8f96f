/*
 * form_persons.h: finds the people who stand for several posts.  In `posts`, bit i means that
 * contest i elects people.
 *
 * Invariant: two options become one person only if their names are equal, or the organiser says so.
 */
#ifndef KALPIS_OFFICER_FORM_PERSONS_H
#define KALPIS_OFFICER_FORM_PERSONS_H

#include "common/define/plan.h"

enum { FORM_KNOWN_PERSONS = 1000 };

enum form_match {
	FORM_NAMES_DIFFER,
	FORM_NAMES_AKIN,      /* similar only by a nickname, or by two letters that changed places */
	FORM_NAMES_SIMILAR,   /* by a title, an initial, a remark in brackets or a letter's spelling */
	FORM_NAMES_REORDERED, /* similar: the same words, apart from order, brackets and punctuation */
	FORM_NAMES_EQUAL      /* apart from case, accents and white space */
};

enum form_match form_match_names(const char *one, const char *other);
/* Is it like "Ines Varga": at least two words that begin with capitals, and no word of an answer
 * such as "Strongly Agree"? */
bool form_is_full_name(const char *name);

/* Two options of different posts whose names do not differ. */
struct form_namesakes {
	const struct plan_contest *earlier_post, *post;
	const struct plan_option *earlier;
	struct plan_option *option;
	enum form_match match;
};

/* Visits each option without `same_as` together with each of its earlier namesakes, those with an
 * equal name first, until `visit` sets its `same_as`.  Stops at any status but ST_OK, and returns
 * that. */
MUST_USE enum status form_visit_namesakes(struct plan *p, uint64_t posts,
                                          enum status (*visit)(void *context,
                                                               const struct form_namesakes *pair),
                                          void *context);

/* Gives the options of each candidate who stands for several posts one `person`, and all others 0.
 * An option follows its `same_as`, or else joins one with an equal name.  The caller may first
 * number people whom it can tell apart, below FORM_KNOWN_PERSONS; two of those never match. */
void form_find_persons(struct plan *p, uint64_t posts);
/* Is this person, who may be 0, a candidate in the contest? */
bool form_stands_in(const struct plan_contest *c, uint32_t person);

#endif
