/*
 * consent.h: what a trustee reads before signing a manifest or decrypting a tally.
 *
 * tally-trustee's commands, its guided workflow and the trustee's page all show these lines, and
 * only lay them out.
 *
 * Invariant: every key of a manifest changes a line, unless tests/web/test_trustee_consent lists it
 * with the reason why it need not.
 */
#ifndef KALPIS_OFFICE_CONSENT_H
#define KALPIS_OFFICE_CONSENT_H

#include "common/rules/tally.h"

/* A trustee confirms separately that a group of fewer ballots than this may be decrypted. */
enum { CONSENT_GROUP_MIN = 5 };

/* The kinds of line.  The trustee's web page relies on these numeric values. */
enum consent_kind {
	CONSENT_TERM = 0,          /* a rule of the whole election: label and text */
	CONSENT_CONTEST = 1,       /* label: its title; text: how to vote */
	CONSENT_NOTE = 2,          /* about the last contest */
	CONSENT_OPTION = 3,
	CONSENT_OPTION_NOTE = 4,   /* about the last option */
	CONSENT_GROUP = 5,         /* label: contest and unit; text: the number of ballots */
	CONSENT_WARNING = 6        /* a group is below CONSENT_GROUP_MIN */
};

/* Where the lines go.  label is "" for kinds without one.  Both texts are valid during the call. */
struct consent {
	void (*put)(enum consent_kind kind, const char *label, const char *text);
	const struct manifest *m;
	const char *language;      /* the language of the program's own sentences */
	uint16_t names;            /* index of the language for the manifest's titles and names */
};

/* The rules of the whole election, apart from its title and the trustees' names. */
void consent_terms(const struct consent *c);
/* Every contest with its rules and options, and the other texts that voters read. */
void consent_ballot(const struct consent *c);

/*
 * The fewest ballots that are decrypted together.  If t is NULL, it is the fewest that the manifest
 * allows.  Otherwise every group of the tally is listed, and 0 means that none is decrypted.  A
 * warning is put if the number is small.
 */
uint32_t consent_groups(const struct consent *c, const struct tally *t);

static inline bool consent_is_small(uint32_t ballots)
{
	return ballots > 0 && ballots < CONSENT_GROUP_MIN;
}

#endif
