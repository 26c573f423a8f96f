/*
 * answer_names.h: recognises the names on a ballot that are no person, in English, German, French
 * and Spanish.
 */
#ifndef KALPIS_TEXT_ANSWER_NAMES_H
#define KALPIS_TEXT_ANSWER_NAMES_H

#include <stdbool.h>

enum answer_meaning {
	ANSWER_NAME_ORDINARY,
	ANSWER_NAME_ABSTAINS,    /* "Abstain" */
	ANSWER_NAME_MAY_ABSTAIN, /* "Blanc", which is also a surname */
	ANSWER_NAME_UNDECIDED,   /* "Don't know", which abstains only among candidates */
	ANSWER_NAME_REJECTS_ALL  /* "None of the above" */
};

/* Ignores case, accents, punctuation, a list's number, and what follows in brackets. */
enum answer_meaning answer_name_meaning(const char *name);
/* Whether it is neither for nor against a motion, like "Abstain" and "Don't know". */
bool answer_name_is_neutral(const char *name);
/* Guesses from its first word whether a question asks where, when or how much, so that its options
 * are not people. */
bool answer_title_asks_for_things(const char *title);
/* Is it a question that yes or no cannot answer, such as "Who shall chair?" */
bool answer_title_asks_for_names(const char *title);

#endif
