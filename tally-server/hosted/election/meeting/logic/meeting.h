/*
 * meeting.h: the state of a meeting that runs on one computer, together with its officials,
 * trustees, nodes and kiosk (docs/run/meeting.md).
 *
 * Questions that are opened together form a round.  Each round is an ordinary election in a
 * folder of its own, run by the conductor.  The members' codes and the trustees' secret words
 * stay the same in all rounds.
 *
 * Each trustee's key files are encrypted with a meeting key, which is kept in locked memory and
 * passed to child programs through a pipe.  It is also stored, sealed with the trustee's five
 * words, so that the count survives a restart.  Trustees may keep their keys on their phones
 * instead.
 *
 * The folder terminal/ has the terminal's view (chair.h), and web/ has the browser's, on a server
 * (docs/run/chair.md).  The logic never includes either.
 *
 * Throughout these folders, `h` is the meeting that is being held, and `q` one of its questions.
 * talk_word translates a text into the meeting's language. BASE_CARDS, a majority of the cards that
 * were handed out, means "of those present".
 *
 * Invariant: no file holds the words or an unsealed meeting key.  Each answer is on disk before
 * the next question.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_MEETING_H
#define KALPIS_HOST_MEETING_LOGIC_MEETING_H

#include "common/audit/audit.h"
#include "common/base/fault.h"
#include "common/base/limits.h"
#include "common/base/passphrase.h"
#include "common/define/minimum.h"
#include "common/define/plan.h"
#include "common/desk/network.h"
#include "common/desk/talk.h"
#include "crypto/seal.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/conductor/conductor.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/hosted/election/host.h"

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/types.h>

enum { MEETING_OPTIONS = 24, MEETING_NAME = 120, MEETING_TEXT = 400 };   /* the last two: bytes */
enum { MEETING_BODY = 20000 + 1 };   /* the whole text of a question */
enum { MEETING_TRUSTEES = HOST_NODES, MEETING_THRESHOLD = 2 };
enum { MEETING_SUBJECT = 81 };   /* bytes of a short title */
/* Bytes of an outcome in words, which can name every option with its votes. */
enum { MEETING_OUTCOME_BYTES = MEETING_OPTIONS * (MEETING_NAME + 64) + 400 };
enum { MEETING_QUESTIONS = 60, MEETING_MEMBERS = 2000, MEETING_RESERVES = 5, MEETING_LAPTOPS = 8 };
#define MEETING_CARDS "cards.pdf"          /* a document: all voting cards; secret */
#define MEETING_PROJECTOR "projector.html" /* a document: the projector's page on a laptop */
#define MEETING_RESULTS "results/result"   /* on a server: the public results page */
enum { MEETING_EVENTS = 16384, MEETING_GATEWAY = 1000 };   /* the gateway's device number */
/* Limits: the bytes of a member's label, the largest quorum, and the number of rounds. */
enum { MEETING_LABEL = 164, MEETING_QUORUM = 1000000, MEETING_ROUNDS = 1000 };
enum { MEETING_DECIMALS = 18 };   /* the most decimal places of shares or votes */
enum { MEETING_SEALED = 2 * (96 + SEAL_OVERHEAD_BYTES) };   /* buffer size: a sealed key in hex */

enum meeting_question_state {
	MEETING_READY,     /* to be voted on */
	MEETING_OPEN,      /* its round is open */
	MEETING_DONE,
	MEETING_DROPPED
};

/* One vote per member, votes weighted by shares, or both counts, which must agree. */
enum meeting_count_by { MEETING_HEADS, MEETING_SHARES, MEETING_BOTH };

enum meeting_seat { MEETING_NO_SEAT, MEETING_ELECTED, MEETING_DECLINED };

/* Whom a quorum counts and, for a fraction, out of whom. */
enum meeting_quorum_of { QUORUM_VOTED, QUORUM_PRESENT, QUORUM_VOTED_OF_PRESENT };
enum { MEETING_AMOUNT = 24 };   /* buffer size */
struct meeting_quorum {
	char amount[MEETING_AMOUNT];                 /* such as "500.5", "50%" or "2/3"; "": none */
	bool is_strict;                              /* the amount must be exceeded */
	bool is_shares;
	enum meeting_quorum_of of;
};

/* A category or, where seats are shared among lists, a list of candidates. */
struct meeting_group {
	char name[MEETING_NAME];
	uint32_t members;                            /* bit i: name i */
	uint32_t min, max;                           /* max may be OUTCOME_UNBOUNDED */
};

struct meeting_details {
	char description[MEETING_TEXT];
	char link[MANIFEST_LINK_BYTES + 1];
};

/* A question's further rules; all zeros means that it has none. With a budget or party lists,
 * meeting_question.seats is how many options a member may choose. */
struct meeting_rules {
	uint32_t min_votes;
	uint32_t reopen;                             /* the name that re-opens nominations, from 1 */
	uint32_t as_written;                         /* confirmed: bit 0 the text, then each name */
	uint32_t may_win_again;                      /* bit i: name i, although it holds another post */
	uint32_t no_further_places;                  /* 0 or 1 */
	uint32_t budget, stops_at_overrun, cost[MEETING_OPTIONS];   /* see struct outcome_budget */
	char unit[MEETING_NAME];                     /* of the budget, such as a currency */
	uint32_t method;                             /* enum outcome_method */
	uint32_t list_seats, threshold, first_divisor;   /* threshold: per mille; divisor: tenths */
	struct meeting_group group[MEETING_OPTIONS];
	unsigned int groups;
	struct meeting_details details[1 + MEETING_OPTIONS];   /* of the question, then of each name */
	char body[MEETING_BODY];                     /* the question's whole text, or what an amendment
	                                              * changes. Only an amendment has a description. */
};

struct meeting_question {
	char text[MEETING_TEXT];                     /* to show it, use meeting_title */
	char name[MEETING_OPTIONS][MEETING_NAME];    /* the options: candidates or other choices */
	unsigned int names;
	bool is_motion;                              /* the names are yes and no */
	char candidate[MEETING_NAME];                /* the person that a motion elects, or "" */
	bool has_things;                             /* the options are not people, but places, dates
	                                              * etc. */
	unsigned int office;                         /* the earlier question whose seats this one fills,
	                                              * counted from 1; 0: it fills its own */
	bool is_runoff;
	unsigned int repeats;                        /* a question that missed its quorum, from 1 */
	unsigned int amends;                         /* the motion that it amends, from 1; 0: none */
	char wording[MEETING_TEXT];                  /* that motion's new headline; "": unchanged */
	char old_wording[MEETING_TEXT];              /* the headline that this replaces; "": unknown */
	char old_body[MEETING_BODY];                 /* its text without and with this amendment; */
	char new_body[MEETING_BODY];                 /* both are "" if the text is unchanged */
	const struct count_rule *ranked;             /* the rule, if members put the names in order */
	unsigned int seats;
	enum outcome_needed needed;                  /* the majority that wins */
	struct meeting_quorum majority;              /* for NEEDED_OTHER: its amount and is_strict */
	enum outcome_base base;                      /* the total of which that majority is a share */
	unsigned int quorum;                         /* the minimum number of ballots; 0: no quorum */
	struct meeting_quorum quorum_rule;           /* any other quorum; `quorum` is then 0 */
	bool excluded[MEETING_MEMBERS];              /* the members who may not vote on it */
	bool draws_lots;                             /* a tie is settled by lot, not by a run-off */
	enum meeting_count_by count_by;
	struct meeting_rules rules;
	enum meeting_question_state state;
	unsigned int round;                          /* its last round; 0: none, or a show of hands */
	unsigned int present;                        /* members present or represented at that vote */
	char outcome[MEETING_OUTCOME_BYTES];         /* its outcome in words; "" until it has one */
	unsigned int ahead[MEETING_OPTIONS];         /* for each option, how many others got more votes;
	                                              * MEETING_OPTIONS if it got none */
	enum meeting_seat seat[MEETING_OPTIONS];     /* each option's status after the count */
	bool is_selected;                            /* selected for the next vote */
};

struct meeting_member {
	char label[MEETING_LABEL];                   /* name or number from the member list */
	char holder[MEETING_LABEL];                  /* the holder of their proxy; "": none */
	unsigned int holder_card;                    /* that holder's own card, from 1; 0: a guest */
	bool is_revoked;                             /* a former holder knows the card's code */
	unsigned int weight;                         /* shares; 1 where the list has none */
	bool is_excluded;                            /* barred from the current vote */
	bool is_absent;
	bool is_blocked; /* does not count as present in that vote */
	bool has_left;   /* left while it was open, and has not returned */
};

/* The attendance at one vote. */
struct meeting_attendance {
	unsigned int members; /* on the list, with those who were excluded */
	unsigned int present, uncollected;
	bool is_stated; /* the chair had said who was present */
};

/* The kinds of event that are recorded for the minutes. Each comment gives the meaning of n[0],
 * n[1] and n[2] in struct meeting_event, then of its text. "Name" is an option's index, and "way of
 * counting" tells a count by members from one by shares. Cards and names count from 0. */
enum meeting_event_kind {
	EVENT_NOTE,          /* 1 if undo keeps it, two numbers for restored.c; text */
	EVENT_OPENED,        /* round */
	EVENT_CANCELLED,     /* round */
	EVENT_PROXY,         /* card; text: who holds it from now on, "": its owner */
	EVENT_RESULT,        /* round (0: by hand), ballots, length of `outcome`; text: the round's
	                      * fingerprint.  The next four kinds follow it. */
	EVENT_EXCLUDED,      /* card */
	EVENT_ATTENDANCE,    /* members entitled to vote, those present (0: not counted) */
	EVENT_VOTES,         /* name, way of counting, votes */
	EVENT_TOTAL,         /* abstentions, way of counting, votes needed (0: most votes win) */
	EVENT_SEATED,        /* name, enum meeting_seated */
	EVENT_ACCEPTED,      /* name */
	EVENT_DECLINED,      /* name */
	EVENT_ROUND,         /* round of a ranked count, decimals, exhausted votes; text: each name's
	                      * votes, or "-" if it is out.  It belongs to the result before it. */
	EVENT_DETAIL,        /* text: a sentence that explains the result before it */
	EVENT_REWORDED,      /* text: the question's previous wording */
	EVENT_PRESENCE,      /* card, 1 if it is marked absent; only from the first vote on */
	EVENT_UNCOUNTED,     /* round, ballots, enum meeting_uncounted; one for each question, after
	                      * EVENT_CANCELLED */
	EVENT_SHARES,        /* like EVENT_ATTENDANCE, in shares */
	EVENT_QUORUM,        /* what a quorum_rule required, and what was reached */
	EVENT_KINDS
};
/* Why a round has no result: it was cancelled, or abandoned before or after decryption began. */
enum meeting_uncounted { UNCOUNTED_STOPPED, UNCOUNTED_ABANDONED, UNCOUNTED_DECRYPTING };
enum meeting_seated { SEATED_BY_VOTE, SEATED_AS_NEXT };   /* AS_NEXT: after a winner declined */

struct meeting_event {
	enum meeting_event_kind kind;
	unsigned int question;                       /* from 1; 0: none */
	uint64_t n[3];
	uint64_t minute;                             /* since 1970; 0: recorded without a time */
	char text[MEETING_TEXT];
};

/* A question's figures, counted either by members or by shares. */
struct meeting_figures {
	uint64_t votes[MEETING_OPTIONS];
	uint64_t blank, all, largest;                /* abstentions, turnout, longest bar */
	bool is_shares;
	unsigned int decimals;
};

/* How far the count of a round has come. Each value is saved before its step begins. */
enum meeting_progress { PROGRESS_VOTING, PROGRESS_DECRYPTING, PROGRESS_SHOWN };

struct hosted;

struct meeting {
	struct dir start_folder;                     /* the directory where the command was typed */
	struct dir folder;                           /* the meeting's private folder */
	struct election_dir dir;                     /* the current round's folders, or a
	                                              * placeholder's */
	char title[MEETING_NAME];
	char place[MEETING_NAME], chair[MEETING_NAME]; /* for the minutes; "": not given */
	uint64_t begun_min, ended_min;               /* 0: not recorded */
	char trustee[MEETING_TRUSTEES][MEETING_NAME];
	char sealed[MEETING_TRUSTEES][MEETING_SEALED]; /* the sealed meeting keys, in hex */
	unsigned int joined_after[MEETING_TRUSTEES]; /* the last round before each trustee joined */
	struct meeting_member member[MEETING_MEMBERS];
	unsigned int members;                        /* also the number of cards, without reserves */
	unsigned int decimals;                       /* the decimal places of members' shares */
	unsigned int reserves;                       /* cards that were taken from the reserve */
	unsigned int proxies_max;                    /* for one holder; 0: no limit */
	unsigned int stated_minimum;                 /* of ballots, for every vote; 0: the default */
	unsigned int minimum;                        /* that of the latest round; 0: none has begun */
	unsigned int laptops;                        /* further laptops that serve as kiosks */
	char address[NETWORK_ADDRESS];               /* this laptop's address in the room's network */
	bool has_cards;                              /* the cards' file has been written */
	struct dir documents;                        /* the folder of the documents; "": none yet */
	unsigned int uncollected;                    /* valid cards that nobody has collected */
	struct meeting_question question[MEETING_QUESTIONS];
	unsigned int questions;
	struct meeting_event event[MEETING_EVENTS];
	unsigned int events;
	unsigned int debated, debated_page;          /* the waiting question on the projector, and its
	                                              * page, from 1; 0: none. They are not saved. */
	bool has_attendance;                         /* the chair has said who is present */
	unsigned int present_at_opening;             /* of the open vote; 0: not recorded */
	struct meeting_attendance corrected;         /* of the vote that is being corrected; otherwise
	                                              * its `members` is 0. It is not saved. */
	bool is_committed;                           /* the running command can no longer be undone */
	char origin[MANIFEST_ORIGIN_BYTES + 1];      /* where phones vote; "": they do not */
	unsigned int gateway_port;
	unsigned int listen_port;                    /* if not 0, overrides gateway_port in this run */
	bool has_phone_trustees;                     /* keys are on phones; key, words and sealed are
	                                              * empty */
	char trustee_page[MEETING_NAME];             /* the URL of the trustees' page; "": at origin */
	pid_t gateway;                               /* the gateway's process; 0: not running */
	unsigned int round;                          /* the latest round that began; 0: none */
	bool is_open;                                /* that round has not been counted yet */
	enum meeting_progress progress;              /* of that round, while it is open */
	bool is_single;                              /* started by release 0.1.0: one round only */
	struct passphrase *key;                      /* each trustee's meeting key; len 0: locked */
	struct passphrase *words;                    /* each trustee's words, once they are typed */
	struct conductor *conductor;                 /* runs the current round's election */
	int lock;                                    /* descriptor of the lock file; 0: not locked */
	bool is_hosted;                              /* the meeting runs in `kalpis server` */
	struct hosted *hosted;                       /* the server's settings; set only in its
	                                              * service */
	bool is_rehearsal;                           /* made-up members vote automatically */
};

struct meeting_options {
	const char *agenda, *phones;                 /* NULL: not given */
	const char *trustee_page;                    /* "": not given */
	bool phone_trustees;                         /* trustees keep their keys on their phones */
	uint64_t port, minimum;                      /* 0: not given */
};
extern struct meeting_options meeting_opt;

/* Are the votes marked as a rehearsal? They are if the meeting has made-up members, or if the
 * address for phones begins with "http://". */
bool meeting_is_practice(const struct meeting *h);
/* Do automatic trustees on the server hold the election's decryption key? */
bool meeting_has_server_key(const struct meeting *h);
/* Returns the host name from h->origin. */
const char *meeting_host(char out[static FORMAT_BYTES], const struct meeting *h);
/* The number that members see. An amendment is numbered after its motion, as 2.1. */
const char *meeting_item_number(char out[static FORMAT_BYTES], const struct meeting *h,
                                const struct meeting_question *q);

#endif
