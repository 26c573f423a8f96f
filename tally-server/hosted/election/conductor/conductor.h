/*
 * conductor.h: takes one election on this machine from its keys to its result
 * (docs/spec/online.md).  Online elections, rehearsals and each round of a meeting use it.
 *
 * conductor_step looks at the folder and the chain, and does what is due.  All lasting state is in
 * the folder, so a step can be repeated, also after a crash.  The caller writes LAYOUT_DEFINITION
 * and LAYOUT_PASSPHRASE first.  It decides how trustees are reached and how codes are delivered,
 * and it requests every proposal other than `open` (proposals.h).
 *
 * With partner servers, each server runs a conductor for one trustee and its node.  The caller
 * then stores the other trustees' public-key files, signatures and approvals, and on a partner also
 * the manifest and the proposals.
 *
 * Nodes and trustees are separate processes.  Nothing here prints or depends on the current
 * directory.  Trustees are indexed from 0; file names and sets of trustees count them from 1.
 */
#ifndef KALPIS_HOST_CONDUCTOR_H
#define KALPIS_HOST_CONDUCTOR_H

#include "common/audit/audit.h"
#include "common/base/passphrase.h"
#include "common/office/auto_policy.h"
#include "tally-server/hosted/election/base/layout.h"

#include <sys/types.h>

enum { FINGERPRINT_HEX = 65, HEIGHT_TEXT = 64, TRUSTEE_KEY_NAME = 32 };   /* buffer sizes */
enum { TRUSTEE_NAME_BYTES = LIMIT_TEXT_BYTES + 64 };

/* What a trustee can do now (online.md 4.3). */
enum task { TASK_WAIT, TASK_CARD, TASK_SIGN, TASK_CEREMONY, TASK_APPROVE, TASK_DECRYPT, TASK_DONE };

struct conductor_trustee {
	char name[TRUSTEE_NAME_BYTES];
	/* The key file in the working folder, if this machine acts for the trustee.  "": the trustee
	 * acts through the gateway. */
	char key[TRUSTEE_KEY_NAME];
	const struct passphrase *passphrase;   /* of that key; NULL: LAYOUT_PASSPHRASE */
	bool is_paused;                        /* this machine must not use the key now */
};

/* With partners: the automatic trustee's answer about its current task. */
struct conductor_verdict {
	enum auto_answer answer;               /* AUTO_YES also if it has no task */
	char clause[32];                       /* the deciding clause's name (auto_policy.h) */
	char reason[FAULT_TEXT_BYTES];
	uint8_t subject[32], inputs[32];       /* digests of the task, and of all that it depends on */
};

enum conductor_change {
	CHANGED_UPLOADS,   /* a trustee's card, signature or approval was stored */
	CHANGED_CHAIN,
	CHANGED_PHASE      /* the chain changed, and is in a new phase */
};

/* Each function must tolerate being called again after a failure or a crash. */
struct conductor_hooks {
	/* Writes LAYOUT_VOTERS, and LAYOUT_CODES if the voters already have their codes.  Otherwise the
	 * new codes are in LAYOUT_ROLL afterwards, and the caller delivers them. */
	enum status (*list_voters)(void *ctx, struct fault *fault);
	/* Admits the kiosks and gateways, with officials_admit. */
	enum status (*admit_devices)(void *ctx, struct fault *fault);
	/* Optional. */
	void (*changed)(void *ctx, enum conductor_change what);
};

struct conductor {
	/* State.  Callers may read it. */
	struct audit chain;                   /* the verified chain; chain.election is NULL until the
	                                       * first export */
	char fingerprint[FINGERPRINT_HEX];    /* "" until there is a manifest */
	char height[HEIGHT_TEXT];             /* chain height at the last export; "" forces one */
	pid_t node[LIMIT_TRUSTEES];           /* 0: not running */
	uint64_t grown_ms, exported_ms;       /* when the chain last grew, and was last exported */
	uint64_t asked_min, asked_ms;         /* the last time that the node reported its height */
	uint64_t asked_wal_ns;                /* when its store had changed before that */
	struct conductor_verdict verdict;
	bool has_devices;                     /* admit_devices has succeeded */
	bool is_other_count;                  /* a different tally was recorded (count_guard.h) */
	bool has_advanced;                    /* the last step changed something */

	/* Settings. The caller fills them in, and may change them between steps. */
	struct election_dir dir;
	unsigned int trustees, threshold;     /* threshold: trustees needed to decrypt */
	struct conductor_trustee trustee[LIMIT_TRUSTEES];
	const struct conductor_hooks *hooks;
	void *ctx;
	const struct dir *hosted;             /* on a server: the folder of settings; or NULL */
	const char *node_host;                /* the address at which the nodes are reached */
	bool has_partners;
	unsigned int own;                     /* with partners: this server's trustee; home's is 0 */
	const char *address_filter;           /* unless NULL: the nodes' ADDRESS_FILTER_VARIABLE */
	/* Unless NULL: the trustees on this machine follow the policy of `tally-trustee auto`, and
	 * their keys are in this folder, which is relative to the working folder. */
	const char *automatic;
	bool is_meeting;                       /* automatic trustees use the policy for meetings */
	unsigned int first_port;               /* the nodes' first port; 0: choose free ports */
	unsigned int avoided_port;            /* a port that the nodes must not take; 0: none */
	const char *officer, *registrar;      /* the names in their public-key files */
	const char *minutes_reason;           /* logged if a step goes ahead despite a failed check */
	/* The file in dir.public from which trustees fetch the manifest.  NULL: no trustee uses the
	 * gateway, and nothing is published. */
	const char *manifest_name;
	struct {
		const char *kind, *title, *organiser, *language;
	} invitation;                         /* shown in the trustees' invitations (online.md 3.3) */
	uint64_t voting_export_ms;            /* minimum time between chain exports during voting */
	bool leaves_nodes;                    /* the caller starts and stops the nodes itself */
	bool is_placeholder;                  /* stop after the genesis block */
	bool is_held;                         /* enrol nobody, and submit no proposal */
};

/*
 * Does all the work that is due. If one stage fails, the others still run, because each checks its
 * own preconditions; the first error is returned. ST_AGAIN: the nodes are starting or busy.
 */
MUST_USE enum status conductor_step(struct conductor *c, struct fault *fault);
/* Starts the nodes that are not running. Does nothing before the genesis block exists, or for a
 * placeholder election. ST_AGAIN: a node had stopped by itself, and was started again. */
MUST_USE enum status conductor_start_nodes(struct conductor *c, struct fault *fault);
/* Exports and verifies the chain now. Does nothing before the genesis block exists, or for a
 * placeholder election. */
MUST_USE enum status conductor_refresh(struct conductor *c, struct fault *fault);
/* Like conductor_refresh, but only if the chain has grown. */
MUST_USE enum status conductor_read_chain(struct conductor *c, struct fault *fault);
/* True if voting is open, and the chain has not grown for half a minute. */
bool conductor_is_idle(const struct conductor *c);
/* True if the nodes are due to close the polls. */
bool conductor_awaits_close(const struct conductor *c);
/* True while people wait only for this machine: at a meeting, or until its own trustees have opened
 * the polls. The trustees then work in parallel. */
bool conductor_is_hurried(const struct conductor *c);
/* Stops the nodes, and frees and resets the "State" fields that describe the chain and its devices.
 * The "Settings" fields are kept. */
void conductor_stop(struct conductor *c);

/* Returns the index under which this machine keeps the trustee's node. */
unsigned int conductor_node_of(const struct conductor *c, unsigned int trustee);
/* Is the election in this phase? False while there is no chain. */
bool conductor_is_in(const struct conductor *c, enum election_phase phase);
/* True if the election has ended or was cancelled, and the chain is still being exported again to
 * collect the nodes' cosignatures. */
bool conductor_awaits_cosignatures(const struct conductor *c);
enum task conductor_task(const struct conductor *c, unsigned int trustee);
/* Returns the task's name in the trustees' protocol (online.md 4.3). */
const char *conductor_task_name(enum task task);
/* For the conductor's own modules: sets has_advanced, and calls the hook `changed` if there is
 * one. */
void conductor_note_change(struct conductor *c, enum conductor_change what);

#endif
