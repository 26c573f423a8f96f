/*
 * facts.h: one snapshot of an online election's stage, deadlines and numbers. The service takes it
 * from the chain (online_facts), renders pages and mails from it, and saves it with the status.
 * Every other process reads it back here.
 */
#ifndef KALPIS_HOST_STATE_FACTS_H
#define KALPIS_HOST_STATE_FACTS_H

#include "tally-server/hosted/election/base/layout.h"

enum online_phase {   /* KEYS: there is no manifest yet; SIGNING: the trustees sign it */
	ONLINE_KEYS, ONLINE_SIGNING, ONLINE_CEREMONY, ONLINE_ENROLMENT, ONLINE_READY, ONLINE_OPEN,
	ONLINE_CLOSED, ONLINE_COUNTING, ONLINE_FINAL, ONLINE_CANCELLED, ONLINE_FAILED
};

/* TYPING: only tellers can still enter ballots. HELD: only the organisers see the result. */
enum facts_stage {
	STAGE_DRAFT, STAGE_PREPARING, STAGE_VOTING, STAGE_TYPING, STAGE_COUNTING, STAGE_HELD,
	STAGE_PUBLISHED, STAGE_CANCELLED
};

/* Times are in minutes since 1970; 0: there is none. */
struct facts {
	enum online_phase phase;     /* of the chain */
	enum facts_stage stage;      /* for people: it also follows the milestones and the clock */
	uint64_t opens, closes;      /* the planned opening, and the members' deadline */
	uint64_t typing_ends;
	uint64_t announce_by;        /* 0 once the count can no longer come before it */
	bool is_postponed;           /* the count comes after the date promised for the result */
	uint64_t members, vacant, ballots;
	uint64_t quorum;             /* the most ballots that a question for all members needs */
};

/* Reads the saved snapshot, and derives its stage anew. Hold the lock if you act on it. */
struct facts facts_load(const struct election_dir *dir);
/* The same from the public copy, which outlasts damage to the working folder. */
struct facts facts_load_public(const struct election_dir *dir);
/* The saved snapshot with all details, or NULL. The caller releases it. */
struct json_t *facts_load_status(const struct election_dir *dir);
/* Sets stage, announce_by and is_postponed from the other fields. */
void facts_derive(struct facts *f, const struct election_dir *dir);
/* The end of typing or, without paper ballots, the members' deadline. */
uint64_t facts_count_time(const struct facts *f);
const char *facts_phase_name(enum online_phase phase);

/* FACT_NAME holds while the file STATE_NAME of names.h exists. A step of the service may change
 * that, so the next step asks again. */
enum facts_milestone {
	FACT_STARTED, FACT_OPENED, FACT_ABANDONED, FACT_OVER, FACT_DELETING, FACT_EMBARGO,
	FACT_HELD_RESULT, FACT_ENDED, FACT_STALLED, FACT_PORT_ANSWER,
	FACT_MEMBERS, FACT_LISTED, FACT_PICTURES, FACT_BRAND, FACT_ORDERED,
	FACT_DELETE_NOW, FACT_AMENDMENTS, FACT_NOTES_DUE, FACT_REMOVALS, FACT_ENROLLED,
	FACT_CODES_ACCOUNTED, FACT_RESULT_CURRENT, FACT_TIED, FACT_KEYS_ERASED, FACT_OUTBOX,
	FACT_QUEUED, FACT_REFUSALS, FACT_LINK_SECRET, FACT_OPENING_BACKED_UP, FACT_RESTORED,
	FACT_CHECKSUMS, FACT_WAS_STOPPED, FACT_NOMINATION_RECORD, FACT_NOMINATION_SECRET,
	FACT_NOMINATION_RESTORED,
	FACT_PHOTOGRAPHS,   /* of the public folder */
	FACT_FINAL, FACT_MEETING_VIEW, FACT_TEST_CURRENT   /* of the home folder */
};
bool facts_is(const struct dir *folder, enum facts_milestone milestone);
bool facts_is_in(const struct dir *home, const char *work, enum facts_milestone milestone);
uint64_t facts_since(const struct dir *work, enum facts_milestone milestone);   /* 0: not yet */

#endif
