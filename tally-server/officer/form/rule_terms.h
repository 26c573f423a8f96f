/*
 * rule_terms.h: splits the text of a rule into terms, in English, German, French and Spanish.
 *
 * Invariant: every character but white space, apostrophes and the hyphens within words belongs to
 * a term.  What the vocabulary lacks becomes TERM_UNKNOWN.
 */
#ifndef KALPIS_OFFICER_RULE_TERMS_H
#define KALPIS_OFFICER_RULE_TERMS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum rule_term_kind {
	TERM_UNKNOWN,
	TERM_FILLER, /* "the": it changes no meaning */
	TERM_OF,
	TERM_REQUIRES,
	TERM_WITH,
	TERM_VOTE,
	TERM_REFERENCE, /* "see", "§" */
	TERM_OPEN,      /* brackets */
	TERM_CLOSE,
	TERM_COMMA,
	TERM_AND,
	TERM_ARTICLE, /* "a", which can mean one */
	TERM_NUMBER,  /* value / divisor */
	TERM_SLASH,
	TERM_NOT,
	TERM_NO,     /* a negation, or the answer against */
	TERM_FAVOUR, /* the answer in favour */
	TERM_AS,
	TERM_RESOLUTION, /* "special resolution", whose share depends on the society */
	TERM_VOTES,
	TERM_KIND, /* value: enum plan_kind */
	TERM_ROLE, /* value: enum rule_role */
	TERM_TIE,  /* value: whether lots are drawn */
	/* A remark that has one of the following may change who wins. */
	TERM_CONDITION, /* "unless": no rule can express it */
	TERM_DENOMINATOR,
	TERM_FRACTION, /* value / divisor */
	TERM_PERCENT,
	TERM_MORE_THAN,
	TERM_AT_LEAST,
	TERM_PLUS_ONE,
	TERM_MOST,
	TERM_MAJORITY,
	TERM_SIMPLE,
	TERM_ABSOLUTE,
	TERM_QUALIFIED,
	TERM_BASE, /* value: enum outcome_base; divisor: TERM_OF_PEOPLE or 0 */
	TERM_ABSTENTIONS,
	TERM_COUNTED,
	TERM_SEATS,
	TERM_ELECT,
	TERM_SHARES,
	TERM_TURNOUT
};

struct rule_term {
	enum rule_term_kind kind;
	uint64_t value;
	uint32_t divisor;
	const char *text; /* borrowed, and not terminated */
	size_t len;
};

/* The word says what people do, as in "members present" and "members voting". */
enum { TERM_OF_PEOPLE = 1 };
enum { RULE_TERMS_MAX = 256 };

/* Returns the number of terms.  If there are too many, the last one is unknown. */
size_t rule_terms_split(struct rule_term out[static RULE_TERMS_MAX], const char *text);
/* Do two bases of one clause form a known phrase, which means the narrower of them?  "Members
 * present" and "votes cast by members" do, but "valid members" and "members to be present" do
 * not. */
bool rule_terms_narrow(const struct rule_term *first, const struct rule_term *second);
/* For titles: gives TERM_SEATS to the word after the number in "Two auditors" or "3 board
 * members". */
void rule_terms_find_seats(struct rule_term *terms, size_t count);

#endif
