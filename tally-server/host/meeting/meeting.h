/*
 * meeting.h: an assembly on one laptop, in one evening: officer, trustees, servers and voting machine
 * are all on it (docs/run/club.md).
 *
 * Questions that are opened together are a round: an ordinary election of its own, in a folder of
 * its own, made by the programs that larger elections use, each called as scripts call it.  The
 * codes on the cards and the words of the three stay the same all evening.
 *
 * Each trustee's key files open with a key of the evening, which is in guarded memory, and reaches
 * programs through a pipe.  It lies in a file, too, sealed with the trustee's five words: so a
 * laptop that was off can count.  Trustees may keep their keys on their phones instead.
 *
 * Invariant: no file holds the words, nor a key of the evening in clear.  Each answer is on the
 * disk before the next question.
 */
#ifndef KALPIS_HOST_MEETING_MEETING_H
#define KALPIS_HOST_MEETING_MEETING_H

#include "common/audit/audit.h"
#include "common/audit/outcome.h"
#include "common/base/fault.h"
#include "common/base/limits.h"
#include "common/base/passphrase.h"
#include "common/desk/network.h"
#include "common/desk/talk.h"
#include "crypto/seal.h"
#include "tally-server/host/conductor.h"
#include "tally-server/host/host.h"
#include "tally-server/host/meeting/rules.h"
#include "tally-server/host/programs.h"

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/types.h>

enum { HERE_TRUSTEES = HOST_NODES, HERE_THRESHOLD = 2 };
enum { HERE_SAID = 2000, HERE_SUBJECT = 81 };   /* names all who are elected to a large board */
enum { HERE_VOTES_MIN = 3 };     /* the totals of fewer would show who voted how */
enum { HERE_QUESTIONS = 60, HERE_MEMBERS = 2000, HERE_RESERVES = 5, HERE_LAPTOPS = 8 };
#define HERE_CARDS "cards.pdf"
#define HERE_PROJECTOR "projector.html"
enum { HERE_EVENTS = 16384, HERE_GATEWAY = 1000 };   /* the gateway's device number */
enum { HERE_LABEL = 164, HERE_QUORUM = 1000000, HERE_ROUNDS = 1000, HERE_DECIMALS = 18 };
enum { HERE_SEALED = 2 * (96 + SEAL_OVERHEAD_BYTES) };

enum here_state {
	HERE_READY,        /* to be voted on */
	HERE_OPEN,         /* its round runs */
	HERE_DONE,
	HERE_DROPPED
};

/* What each vote counts. */
enum here_count_by { HERE_HEADS, HERE_SHARES, HERE_BOTH };

enum here_seat { HERE_NONE, HERE_ELECTED, HERE_DECLINED };

struct here_question {
	char text[HERE_TEXT];
	char name[HERE_OPTIONS][HERE_NAME];          /* who or what can be chosen */
	unsigned int names;
	bool is_motion;                              /* the names are yes and no */
	char candidate[HERE_NAME];                   /* whom a motion elects; "": nobody */
	bool has_things;                             /* the names are places, dates or the like */
	unsigned int office;                         /* the question whose seats it fills, from 1;
	                                              * 0: its own */
	bool is_runoff;
	bool is_ranked;                              /* members put the names in order */
	unsigned int seats;
	enum outcome_needed needed;
	enum outcome_base base;
	unsigned int quorum;                         /* ballots without which it is void; 0: none */
	bool is_lot;                                 /* who is level for the last seat draws a lot */
	enum here_count_by by;
	struct here_rules rules;
	enum here_state state;
	unsigned int round;                          /* in which it was voted on last; 0: in none */
	unsigned int out;                            /* cards that were out then */
	char said[HERE_SAID];                        /* what came of it, in a line; "" before */
	unsigned int more[HERE_OPTIONS];             /* once it is counted: names with more votes;
	                                              * HERE_OPTIONS: it has none */
	enum here_seat seat[HERE_OPTIONS];           /* likewise: who has one */
	bool is_chosen;                              /* for the round that is about to be made */
};

struct here_member {
	char label[HERE_LABEL];                      /* as the list has it: a name, or a number */
	char by[HERE_NAME];                          /* who votes for them; "": they do */
	unsigned int weight;                         /* shares; 1 where the list has none */
	bool is_apart;                               /* may not vote in the round that runs */
	bool is_absent;
	bool is_blocked;                             /* was absent when that round was opened */
};

/* The numbers of each kind follow it.  Cards and names count from 0. */
enum here_event_kind {
	EVENT_NOTE,          /* text */
	EVENT_OPENED,        /* round */
	EVENT_CANCELLED,     /* round */
	EVENT_PROXY,         /* card; text: who holds it from now on, "": its owner */
	EVENT_RESULT,        /* round (0: by hand), ballots, length of `said`; text: the round's
	                      * fingerprint.  The next four kinds follow it. */
	EVENT_EXCLUDED,      /* card */
	EVENT_ATTENDANCE,    /* members entitled to vote, those present (0: not counted) */
	EVENT_VOTES,         /* name, way of counting, votes */
	EVENT_TOTAL,         /* abstentions, way of counting, votes needed (0: most votes win) */
	EVENT_SEATED,        /* name, enum here_seated */
	EVENT_ACCEPTED,      /* name */
	EVENT_DECLINED,      /* name */
	EVENT_ROUND,         /* round of a ranked count, decimals, exhausted votes; text: each name's
	                      * votes, or "-" if it is out.  It belongs to the result before it. */
	EVENT_DETAIL,        /* text: a sentence that explains the result before it */
	EVENT_REWORDED,      /* text: the question's previous wording */
	EVENT_PRESENCE,      /* card, 1 if it is marked absent; only from the first vote on */
	EVENT_KINDS
};
enum here_seated { SEATED_BY_VOTE, SEATED_AS_NEXT };

struct here_event {
	enum here_event_kind kind;
	unsigned int question;                       /* from 1; 0: none */
	uint64_t n[3];
	uint64_t minute;                             /* since 1970; 0: recorded without a time */
	char text[HERE_TEXT];
};

/* One way of counting, in the order of the ballot. */
struct here_figures {
	uint64_t votes[HERE_OPTIONS];
	uint64_t blank, all, roll, largest;          /* heads, or their shares */
	bool is_shares;
	unsigned int decimals;
};

struct here {
	char from[LIMIT_PATH_BYTES];                 /* where the command was typed */
	char evening[LIMIT_PATH_BYTES];              /* the folder of this evening alone */
	struct election_dir dir;                     /* of the current round or placeholder */
	char title[HERE_NAME];
	char trustee[HERE_TRUSTEES][HERE_NAME];
	char sealed[HERE_TRUSTEES][HERE_SEALED];     /* key of the evening, under their words; hex */
	unsigned int since[HERE_TRUSTEES];           /* the rounds behind this one are theirs */
	struct here_member member[HERE_MEMBERS];
	unsigned int members;                        /* cards that belong to somebody */
	unsigned int decimals;                       /* of their shares */
	unsigned int reserves;                       /* cards that were taken from the reserve */
	unsigned int laptops;                        /* on which people vote besides this one */
	char address[NETWORK_ADDRESS];               /* of this one in their network */
	bool has_cards;                              /* they are on paper */
	char papers[LIMIT_PATH_BYTES];               /* the folder that people see; "": none yet */
	unsigned int table;                          /* cards that lie there, since nobody came */
	struct here_question question[HERE_QUESTIONS];
	unsigned int questions;
	struct here_event event[HERE_EVENTS];
	unsigned int events;
	bool has_attendance;                         /* the chair has said who is present */
	bool is_committed;                           /* the present command cannot be undone */
	char origin[MANIFEST_ORIGIN_BYTES + 1];      /* where phones vote; "": they do not */
	unsigned int gateway_port;
	unsigned int listen_port;                    /* overrides it in this run, unless it is 0 */
	bool has_phone_trustees;                     /* then key, words and sealed are empty */
	char trustee_page[HERE_NAME];                /* where their page is; "": at the origin */
	pid_t gateway;                               /* 0: does not run */
	unsigned int round;                          /* the last one that began; 0: none */
	bool is_open;                                /* it is not counted yet */
	bool is_single;                              /* an evening of an earlier release: no folders */
	struct passphrase *key;                      /* guarded: of the evening, one a trustee */
	struct passphrase *words;                    /* guarded: of who has typed them */
	struct conductor *conductor;                 /* of that round */
	int lock;                                    /* of the window that holds the evening */
	bool is_rehearsal;                           /* made-up people, who vote by themselves */
};

struct meeting_options {
	const char *agenda, *phones;                 /* NULL: not given */
	const char *trustee_page;                    /* "": not given */
	bool phone_trustees;
	uint64_t port;                               /* 0: not given */
};
extern struct meeting_options meeting_opt;

#endif
