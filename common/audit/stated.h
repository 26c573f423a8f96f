/*
 * stated.h: what the publisher of a result says about the election, and the archive cannot confirm.
 *
 * The result page and the report attribute these numbers to the publisher. Nothing here changes an
 * outcome.
 */
#ifndef KALPIS_AUDIT_STATED_H
#define KALPIS_AUDIT_STATED_H

#include "common/base/fault.h"

#include <stdint.h>

enum stated_count {
	STATED_RESTORES,     /* restores from a backup that may have lost ballots */
	STATED_LOST,         /* ballots that they are known to have lost */
	STATED_STOPPED,      /* not 0 if the operator stopped the election while it was open */
	STATED_INTERRUPTED,  /* minutes of the voting period that were lost to outages */
	STATED_LAST_HOUR,    /* those of them that were in its last hour */
	STATED_UNREACHED,    /* members who never got a code */
	STATED_REMOVED,      /* members whom the organiser took off the list */
	STATED_PRINTED,      /* codes that the organiser printed */
	STATED_REDIRECTED,   /* codes that went to an address other than the listed one */
	STATED_BLOCKED,      /* codes that the organiser made invalid */
	STATED_SPOILED,      /* paper ballots that the tellers found invalid */
	STATED_UNTYPED,      /* paper ballots that were neither entered nor spoiled */
	STATED_UNOPENED,     /* members' envelopes that were refused */
	STATED_CONFIRMERS,   /* organisers who confirmed the numbers of paper ballots */
	STATED_UNCONFIRMED,  /* members who had no code when the mailing server last answered */
	STATED_MISTAKEN,     /* members who were checked in, but sent no paper */
	STATED_SURPLUS,      /* papers that were recorded beyond the envelopes that came */
	STATED_INVALID,      /* answers on paper that were invalid, and entered as blank */
	STATED_COUNTS
};

struct stated {
	uint32_t count[STATED_COUNTS];
	uint32_t gaps;       /* minutes of voting without records, for the details; raises no doubt */
	uint64_t things;     /* bit i: contest i is about things, so winners are called "chosen" */
	uint64_t doubted;    /* bit i: the run-off that filled a seat of contest i is in doubt */
	bool is_meeting;     /* the meeting may have settled a tie outside this archive */
};

enum { STATED_TEXT = 2048 };

/* Adds the value of --stated to *s. It is a list like "printed=3,things=2", in which contests count
 * from 1. Returns ST_USAGE, and leaves *s unchanged, if it is not such a list. */
MUST_USE enum status stated_parse(struct stated *s, const char *list, struct fault *fault);
/* May ballots be missing from the archive? */
bool stated_has_losses(const struct stated *s);
/* Writes the list that stated_parse reads. */
const char *stated_format(char out[static STATED_TEXT], const struct stated *s);
/* Returns the sentence about one number, or "" if there is nothing to say. The result page's script
 * allows only one number in such a sentence. */
const char *stated_sentence(char out[static STATED_TEXT], const struct stated *s,
                            enum stated_count which, const char *tag);

#endif
