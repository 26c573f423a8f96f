/*
 * ballot_doubts.h: lists what a question's words and rules leave in doubt about who wins.
 *
 * Prompts, forms, definitions, the API and meetings all call it, and only show its doubts
 * differently.  Each doubt blocks until the question is corrected, or until the organiser confirms
 * the very text that raised it.  For a list of members, see screening.h and list_doubts.h.
 */
#ifndef KALPIS_OFFICER_BALLOT_DOUBTS_H
#define KALPIS_OFFICER_BALLOT_DOUBTS_H

#include "tally-server/officer/form/rule_reader.h"

enum ballot_doubt_kind {
	BALLOT_DOUBT_TITLE,      /* "Committee (3 seats)" elects one */
	BALLOT_DOUBT_NO_NAMES,   /* "Who shall be treasurer?" is answered with yes or no */
	BALLOT_DOUBT_NO_SEATS,   /* voters choose several people, but nobody is elected */
	BALLOT_DOUBT_UNWEIGHTED, /* a ranking ignores the voters' weights */
	BALLOT_DOUBT_ABSTENTION, /* "Abstain" can win */
	BALLOT_DOUBT_REJECTION,  /* "None of the above" can win */
	BALLOT_DOUBT_TOTAL,      /* "Total" can win */
	BALLOT_DOUBT_LOOKALIKE,  /* a name looks like an earlier one */
	BALLOT_DOUBT_TRUSTEE,    /* a candidate holds a share of the key */
	BALLOT_DOUBT_ELECTED     /* in a meeting, a candidate has won another post */
};

struct ballot_doubt {
	/* The caller sets these facts about the election. */
	bool has_weights;
	bool elects_unopposed;               /* without a vote */
	const char *trustee[LIMIT_TRUSTEES]; /* their names, and NULL in the other places */

	enum ballot_doubt_kind kind;
	bool is_about_title;
	const char *code;         /* as the API names the kind */
	const char *text;         /* the title or name; it belongs to the contest */
	uint16_t option;          /* unless it is about the title */
	struct title_claim claim; /* for BALLOT_DOUBT_TITLE */
	struct fault fault;       /* the doubt, and how to correct the question */
	unsigned int passed;      /* how many texts have been looked at, the title first */
};

/* Finds the next open doubt.  Zero d->passed at first, and after changing the contest. */
bool ballot_doubts_next(struct ballot_doubt *d, const struct plan_contest *c);
/* Records that the title or name with this text is meant as written.  Returns false if the contest
 * has none.  Another text in its place is in doubt again. */
bool ballot_doubts_confirm(struct plan_contest *c, const char *text);
/* Do at least half of the options look like people's names? */
bool ballot_doubts_has_people(const struct plan_contest *c);
/* Returns true, with the doubt in `fault`, if this trustee seems to be on the ballot of `m`. */
bool ballot_doubts_is_candidate(const struct manifest *m, const char *trustee, struct fault *fault);
/* Returns the first post in which somebody seems to stand again, with the doubt in `fault`, or
 * NULL.  The organiser must then say whether one person may hold several.  In `posts`, bit i means
 * that contest i elects people.  Options with different numbers in `person` are different
 * people. */
const struct plan_contest *ballot_doubts_one_post(struct plan *p, uint64_t posts,
                                                  struct fault *fault);
/* Refuses a minimum of ballots that could withhold a quorate result.  `members` is 0 while the list
 * is unknown. */
MUST_USE enum status ballot_doubts_check_minimum(const struct manifest *m, uint64_t members,
                                                 struct fault *fault);
/* Records, for the definition, that the contest's names may also win other posts. */
void ballot_doubts_confirm_namesakes(struct plan *p, struct plan_contest *c);

/* Refuses the first open doubt of a definition, which has been compiled to `m`.  A contest's key
 * "as_written" lists the texts that are confirmed. */
MUST_USE enum status ballot_doubts_check_definition(const struct manifest *m, const void *text,
                                                    size_t len, struct fault *fault);

#endif
