/*
 * workflow.h: the start and end of every guided workflow: find and read the USB drive, show the
 * election's state and the user's role, and finally say who gets the drive next.
 */
#ifndef KALPIS_DESK_WORKFLOW_H
#define KALPIS_DESK_WORKFLOW_H

#include "common/desk/workspace.h"

/* Options for a workflow.  A path that is NULL is found automatically. */
struct workflow_options {
	const char *stick;       /* the USB drive, or a shared folder used instead */
	const char *home;        /* where this laptop keeps keys and its own copy */
	const char *spare;       /* the drive for the spare key */
	const char *person;      /* who the user has just said they are (workflow_introduce) */
	const char *first_key;   /* the user's key of another role, whose words a new key gets too */
	/* Only under `kalpis join`, which knows the election and the user. */
	const struct transport *network;
	const uint8_t *which; /* the workflow id; all zeros if the election is yet to be made */
	enum person_role role;
	unsigned int number;
	bool states_register;    /* ask for the register's count, instead of the step that is due */
	bool can_be_without;     /* without a drive, use the laptop's own copy */
	bool only_people;        /* load only the list of people, not the manifest or chain */
	bool stay;               /* continue when the drive returns; see workflow_reload */
};

/* For a command's table of options (cli.h). */
#define WORKFLOW_OPTION_PERSON(into) \
	{ \
		"person", 0, CLI_TEXT, into, "TEXT", "who you have told kalpis that you are", 0, 0, false \
	}

struct workflow {
	char root[LIMIT_PATH_BYTES];     /* the drive's mount point; "" if there is no drive */
	char home[LIMIT_PATH_BYTES];     /* where this laptop keeps keys and its own copy */
	const struct workflow_options *options; /* borrowed */
	struct workspace workspace;
	const struct person *next;       /* who gets the drive out of turn; usually NULL */
	uint64_t medium;                 /* device number (st_dev) of root; 0 if there is no drive */
	bool is_found;                   /* root was auto-detected, so the program can wait for it */
	bool is_reloaded;                /* the drive may now belong to another election */
	bool is_older;                   /* the drive was outdated compared with the laptop's copy */
	bool stays;                      /* set by workflow_end: keep waiting for the drive to return */
};

/* Reads the election from o->network, or else finds and reads the USB drive.  Fails like
 * workspace_open, or with ST_USAGE if the drive's dialogue has no terminal. */
MUST_USE enum status workflow_begin(struct workflow *m, const struct workflow_options *o,
                                    struct fault *fault);
/* The transport for a new election, after workflow_begin has returned ST_NOT_FOUND. */
struct transport workflow_transport(const struct workflow *m);
/*
 * Identifies and greets the user.  This is the person with one of these roles (a 0-terminated list)
 * whose key is on this laptop, or else the one that the user picks.  Returns ST_DENIED if they pick
 * nobody.
 */
MUST_USE enum status workflow_identify(struct workflow *m, const enum person_role *roles,
                                       struct fault *fault);
/* Describes a person for workflow_options.person, so that workflow_identify does not ask again.  It
 * grants nothing that picking a name would not. */
enum { WORKFLOW_PERSON = LIMIT_TEXT_BYTES + 32 };
void workflow_introduce(char out[static WORKFLOW_PERSON], const struct person *p);
/* Returns the person with one of these roles whose key is on this laptop, or NULL. */
const struct person *workflow_known(const struct workspace *d, const enum person_role *roles);
/* workflow_name strips the affiliation: "Ruth Okafor, County Court" becomes "Ruth Okafor". */
enum { WORKFLOW_NAME = 128 };
void workflow_name(char out[static WORKFLOW_NAME], const struct person *p);
/* workflow_stage writes the current step ("Step 2 of 9: signing."), or how the election ended. */
enum { WORKFLOW_STAGE = 160 };
void workflow_stage(char out[static WORKFLOW_STAGE], const struct workspace *d);
/* Was the election cancelled, or did its key ceremony fail? */
bool workflow_is_abandoned(const struct workspace *d);

/* Prints the first few people whom the election is waiting for.  If not all of the awaited trustees
 * are needed, also prints how many are enough. */
void workflow_awaited(const struct workspace *d);
/* Saves to the laptop and the drive now, before a step that must not be recorded on this laptop
 * alone.  If an auto-detected drive was unplugged, waits for it. */
MUST_USE enum status workflow_save(struct workflow *m, struct fault *fault);
/*
 * Reports any error and returns the exit code.  Unless st is ST_USAGE, it also closes m->workspace;
 * before that, if the user has been identified, it saves everything and tells them who gets the
 * drive next.  st is the dialogue's result; ST_AGAIN means that the user declined, which is not an
 * error.
 */
int workflow_end(struct workflow *m, enum status st, struct fault *fault);
/*
 * Call this if m->stays.  Waits until the drive has been unplugged and plugged in again, then calls
 * workflow_begin.  Returns ST_TIMEOUT, with m unchanged, at until_ms (by clock_mono_ms).
 */
MUST_USE enum status workflow_reload(struct workflow *m, const struct workflow_options *o,
                                     uint64_t until_ms, struct fault *fault);

#endif
