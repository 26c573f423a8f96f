/*
 * role_program.h: the side of tally-officer, tally-trustee, tally-server and voter-client when
 * `kalpis join` starts their command `joined`.  They keep the keys, and read and write the election
 * through the member's folder.
 *
 * Invariant: `kalpis join` can say which dialogue to begin, but it answers no question.  Its window
 * (common/prompt/frame.h) passes on what the user chooses, and never reads their secret words.
 */
#ifndef KALPIS_MEMBER_ROLE_PROGRAM_H
#define KALPIS_MEMBER_ROLE_PROGRAM_H

#include "common/desk/workflow.h"
#include "common/transport/network/member_files.h"

/* In the officer's home folder: a list of people (people.h) that `kalpis new` has prepared, which
 * takes the place of the questions about a new election. */
#define ROLE_PREPARED_ELECTION "prepared"

enum role_request {
	ROLE_REQUEST_NONE = 0,
	ROLE_REQUEST_STEP = 's',      /* the step that is due */
	ROLE_REQUEST_MORE = 'm',      /* whatever else the user can do now */
	ROLE_REQUEST_REGISTER = 'r',  /* state the register's count */
	ROLE_REQUEST_COMPLAINT = 'c', /* the organiser's: report the voters' complaints */
	ROLE_REQUEST_NEXT = 'n',      /* the organiser's: draft a further vote */
	ROLE_REQUEST_PACK = 'p',      /* the registrar's: print cards for a later vote */
	ROLE_REQUEST_UNATTENDED = 'u' /* only what the user has already agreed to; ask nothing */
};

/* The page of kept_words.h arrives on this descriptor.  A trustee's program can also stay between
 * steps.  It writes a byte here when it has finished one, and reads its next request from it. */
enum { ROLE_REQUEST_FD = 3 };

/* The option that all four commands have. */
#define ROLE_OPTION_MEMBER(into) \
	{ \
		"member", 0, CLI_TEXT, into, "FOLDER", "the folder of this role in the election", 0, 0, \
			true \
	}

/* The option of the officer's and the trustee's command for ROLE_REQUEST_REGISTER. */
#define ROLE_OPTION_SIGNATURES(into) \
	{ \
		"signatures", 0, CLI_FLAG, into, NULL, "state how many members signed the register", 0, 0, \
			false \
	}

/* Loads the member in `folder`, and points *o at its newest files, for workflow_begin.  Call it
 * again before each further step.  A program serves only one member. */
MUST_USE enum status role_program_load(struct workflow_options *o, const char *folder,
                                       enum person_role role, struct fault *fault);
/* What role_program_load has loaded. */
const struct member_files *role_program_files(void);

/* From now on, shows progress between questions, and keeps what is said after the last one in
 * MEMBER_MESSAGES.  The full screen covers the dialogue, and shows these lines instead. */
void role_program_observe(void);
/* Ends that, as another user of the terminal needs. */
void role_program_release(void);

/* Tells `kalpis join` that this step is finished, and waits for the next request.  Returns
 * ROLE_REQUEST_NONE at until_ms (by clock_mono_ms), or when the caller has gone. */
enum role_request role_program_wait(uint64_t until_ms);

/* Creates ROLE_CHOICE in the member's folder, which tells `kalpis join` that the user has found
 * what they came for, or has left, so that no further menu follows.  Does nothing in other
 * workflows. */
#define ROLE_CHOICE MEMBER_WORK "/choice"
void role_program_note_choice(void);
/* Sets MEMBER_IS_VOTING, which `kalpis join` clears once this program has ended.  Does nothing in
 * other workflows. */
MUST_USE enum status role_program_note_voting(struct fault *fault);

#endif
