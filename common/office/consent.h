/*
 * consent.h: the lines of text that a trustee reads before signing a manifest or decrypting a
 * tally.
 *
 * tally-trustee's commands, its guided workflow and the trustee's web page all show these same
 * lines. They differ only in layout.
 *
 * Invariant: changing any field of the manifest changes the displayed text, unless
 * tests/trustees/test_trustee_consent lists that field with the reason why it need not be shown.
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
	CONSENT_NOTE = 2,          /* a note on the preceding contest, or else on the election */
	CONSENT_OPTION = 3,
	CONSENT_OPTION_NOTE = 4,   /* a note on the preceding option */
	CONSENT_GROUP = 5,         /* label: contest and unit; text: the number of ballots */
	CONSENT_WARNING = 6        /* a group has fewer than CONSENT_GROUP_MIN ballots */
};

/* The manifest to describe, and the callback `put` that receives each line. label is "" for kinds
 * of line without one. label and text are valid only during the call. */
struct consent {
	void (*put)(enum consent_kind kind, const char *label, const char *text);
	const struct manifest *m;
	const char *language;      /* the language of the program's own sentences */
	uint16_t names;            /* index of the language for the manifest's titles and names */
	bool omits_descriptions;   /* the caller shows them itself */
};

/* Emits the rules of the whole election. The title and the trustees' names are left out. */
void consent_terms(const struct consent *c);
/* Emits every contest with its rules and options. If the election has several languages, also emits
 * the districts' names and the help text for voters, where it has them. */
void consent_ballot(const struct consent *c);

/*
 * Returns the size of the smallest group of ballots that is decrypted. If t is NULL, this is the
 * smallest size that the manifest allows. Otherwise a line is emitted for every group of the tally
 * t, and 0 means that no ballot is decrypted. Emits a warning if consent_is_small holds for the
 * size. The online ballots in a group with paper ballots also count as a group.
 */
uint32_t consent_groups(const struct consent *c, const struct tally *t);

static inline bool consent_is_small(uint32_t ballots)
{
	return ballots > 0 && ballots < CONSENT_GROUP_MIN;
}

/* Tellers can subtract the papers, so the online ballots beside them need the election's own
 * minimum. */
static inline bool consent_is_few_online(const struct manifest *m, uint32_t ballots)
{
	return consent_is_small(ballots) || (ballots > 0 && ballots < m->publish_min);
}

#endif
