/*
 * situation.h: where an election stands: who can act, who is awaited, what is in the way, and how
 * many more failures it survives.  Every screen, `kalpis status` and the USB drive's last line only
 * show this (situation_words.h).
 *
 * Invariants: situation_of has no side effects.  Whoever is awaited can take their step now.  An
 * unfinished election that cannot go on has a blocking obstacle.  What is not known to work is
 * never reported as working.
 */
#ifndef KALPIS_DESK_SITUATION_H
#define KALPIS_DESK_SITUATION_H

#include "common/desk/workspace.h"

/* --- input: what this computer knows of the others ------------------------------------------- */

enum contact { CONTACT_UNKNOWN, CONTACT_ANSWERS, CONTACT_SILENT };

/* The numbers are part of the health message (docs/spec/join.md). */
enum node_health {
	NODE_HEALTH_UNKNOWN = 0,
	NODE_HEALTH_OFF = 1,
	NODE_HEALTH_WAITING = 2, /* it runs, but cannot vote until it hears from other nodes */
	NODE_HEALTH_VOTING = 3
};

/* All zeros: nobody has joined in this role. */
struct computer {
	bool has_joined;
	bool is_here;                   /* it is this computer */
	bool is_replacement;            /* a trustee's, restored from a spare key */
	bool has_lost_node;             /* and the spare drive did not have the node's key */
	bool needs_cosignatures;        /* and its owner cannot make the declaration instead */
	bool has_lost_log;              /* a trustee's, whose node has forgotten what it signed */
	bool has_old_spare;             /* it is this computer, whose spare drive lacks that key */
	bool is_locked;                 /* its trustee has failed to type the secret words */
	bool has_stopped;               /* its trustee has said so before it fell silent */
	bool lacks_ballot;              /* it does not have this computer's manifest */
	bool has_other_ballot;          /* and it has another one */
	bool has_moved;                 /* its address is not the one in the manifest */
	bool has_sent_mix; /* it is another computer, whose mix step may not be on the chain yet */
	trustee_set reached, unreached; /* connection tests before the signing; others are pending */
	enum contact contact;
	uint64_t silent_since_min; /* since 1970; 0 if unknown */

	bool has_health; /* it has just reported the rest */
	enum node_health node;
	bool is_attended; /* `kalpis join` is open; on a kiosk, the voting program runs */
	bool is_on_battery, is_disk_low, is_drive_slow;
	uint8_t battery_percent;
	int64_t clock_ahead_s; /* of this computer's clock */
};

/* In the order of the list of people.  A server is part of its trustee's computer, so its entry is
 * unused.  A person with two roles on one computer has two entries. */
struct computers {
	struct computer of[PEOPLE_MAX];
	unsigned int officer_trustee; /* the trustee who uses the organiser's computer, or 0 */
};

/* --- output ---------------------------------------------------------------------------------- */

enum task {
	TASK_NONE,
	TASK_MAKE_KEY,
	TASK_SEND_BALLOT,
	TASK_SIGN,
	TASK_CEREMONY,
	TASK_MAKE_CARDS,
	TASK_APPROVE_MACHINES,
	TASK_OPEN,
	TASK_CLOSE,
	TASK_END, /* to end the voting, which the count follows */
	TASK_COUNT,
	TASK_SKIP,   /* to agree to go on without a trustee */
	TASK_SUBMIT, /* a server, with a USB drive */
	TASK_PUBLISH /* the officer, with a USB drive */
};

enum computer_state {
	COMPUTER_UNKNOWN,
	COMPUTER_NOT_JOINED,
	COMPUTER_SILENT,
	COMPUTER_CONNECTED,
	COMPUTER_WRONG_CLOCK,
	COMPUTER_RUNNING, /* a trustee's: its node can vote */
	COMPUTER_NODE_WAITING,
	COMPUTER_NODE_OFF,
	COMPUTER_NODE_UNKNOWN,
	COMPUTER_NO_NODE,
	COMPUTER_NOT_APPROVED, /* a voting machine's */
	COMPUTER_NOT_STARTED,
	COMPUTER_NOT_CLOSED,
	COMPUTER_CLOSED
};

struct participant {
	const struct person *person;
	const struct computer *computer; /* NULL with a USB drive */
	enum computer_state state;
	enum task task;           /* what they can do now, once they are at their computer */
	bool has_request;         /* an official's proposal needs their answer */
	bool is_awaited_for_task; /* the election waits for them to do it */
	bool is_awaited;          /* for that, or for their answer */
	bool has_row;             /* false for a server, and for a second role on one computer */
};

enum obstacle_kind {
	OBSTACLE_ISOLATED,         /* this computer reaches no other */
	OBSTACLE_NODES_LOST,       /* for good: too many replacements have no node */
	OBSTACLE_NO_QUORUM,        /* number: how many nodes are needed */
	OBSTACLE_TOO_FEW_TRUSTEES, /* number: how many more must take the step */
	OBSTACLE_LATE_VOTES,
	OBSTACLE_OTHER_BALLOT,
	OBSTACLE_UNREACHABLE, /* `who` cannot reach `other` */
	OBSTACLE_NOT_JOINED,
	OBSTACLE_SILENT, /* time: since when, or 0; number: 1 if it was stopped on purpose */
	OBSTACLE_NODE_OFF,
	OBSTACLE_CLOCK,           /* number: the largest difference, in minutes */
	OBSTACLE_SPARE_KEY,       /* `who` cannot take this step with a spare key */
	OBSTACLE_SECRET_WORDS,    /* `who` has failed to type them */
	OBSTACLE_UNATTENDED,      /* `who` is needed, but has closed the window */
	OBSTACLE_MISSING_TRUSTEE, /* the others can go on without `who` */
	OBSTACLE_MACHINE_OPEN,    /* time: from when the voting can end without it, or 0 for now;
	                           * number: 1 if the machine has been replaced */
	OBSTACLE_TIME,            /* time: when the step that is due takes effect */
	OBSTACLE_OLD_SPARE,       /* `who` should renew it */
	OBSTACLE_BATTERY,         /* number: per cent */
	OBSTACLE_DISK,
	OBSTACLE_SLOW_DRIVE
};

struct obstacle {
	enum obstacle_kind kind;
	const struct person *who; /* who can remove it; NULL if it is nobody in particular */
	const struct person *other;
	uint64_t time; /* minutes since 1970 */
	unsigned int number;
	bool is_blocking; /* the election cannot go on as long as it is there */
};

enum { SITUATION_OBSTACLES = 8 * PEOPLE_MAX, SPARE_NODES_UNKNOWN = -1 };

struct situation {
	bool is_over;
	struct participant of[PEOPLE_MAX]; /* in the order of the list of people */
	size_t count;
	unsigned int trustees_needed; /* see turn_trustees_needed */
	bool is_working;              /* the computers have something to do by themselves */
	/* How many more nodes can fail before voting stops.  Unknown unless they form a quorum. */
	int spare_nodes;
	const struct person *next_holder;              /* of the USB drive; see turn_next */
	struct obstacle obstacle[SITUATION_OBSTACLES]; /* the blocking ones first */
	size_t obstacles;
};

/* `computers` is NULL with a USB drive.  *out points into d and `computers`. */
void situation_of(struct situation *out, const struct workspace *d,
                  const struct computers *computers, uint64_t now_min);
/* Are there enough trustees for a new node to pass its guard (consensus.md R15)? */
bool situation_can_replace_node(const struct workspace *d);
/* p is an entry of d->people.list. */
const struct participant *situation_find(const struct situation *s, const struct person *p);

#endif
