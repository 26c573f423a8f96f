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
#ifndef KALPIS_HOST_HERE_H
#define KALPIS_HOST_HERE_H

#include "common/audit/audit.h"
#include "common/audit/outcome.h"
#include "common/base/fault.h"
#include "common/base/limits.h"
#include "common/base/passphrase.h"
#include "common/desk/network.h"
#include "common/desk/talk.h"
#include "tally-server/host/host.h"
#include "tally-server/host/conductor.h"
#include "tally-server/host/programs.h"
#include "tally-server/officer/findings.h"
#include "crypto/seal.h"
#include "common/paper/qr.h"
#include "tally-server/host/meeting/chair.h"
#include "tally-server/host/meeting/phones.h"
#include "tally-server/host/meeting/rules.h"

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

/* --- what the evening knows (here_keep.c) ---------------------------------------------------- */

/* The next piece of a text that ends with this mark, which becomes a NUL; NULL behind the last.
 * *at moves on. */
char *here_piece(char **at, char mark);
/* "1 0 5 and more": *text moves behind them.  False: there are fewer, or one is too large. */
bool here_read_numbers(unsigned int *out, const unsigned int *most, unsigned int count,
                       const char **text);
/* The evening as it stands, into its folder. */
MUST_USE enum status here_save(const struct here *h, struct fault *fault);
/* The same as a text, and read again, which cuts it.  False: it is none, or cannot be right. */
void here_write(const struct here *h, FILE *f);
/* The caller frees it.  NULL: out of memory. */
char *here_text(const struct here *h);
MUST_USE bool here_read(struct here *h, char *text);
/* As if nothing had been typed. */
void here_forget(struct here *h);
/* One that is not over, below home.  The newest. */
bool here_find(struct here *h, const char *home);
/* Nothing of it is needed any more: codes and keys go.  What was interrupted in that goes on when
 * here_find finds it. */
void here_end(const struct here *h);
/* Copies of codes that programs have left in this folder go. */
void here_forget_codes(const struct dir *work);
/* The folders of a round; with 0, of the meeting itself. */
void here_locate(struct election_dir *out, const struct here *h, unsigned int round);

/* --- the record and the minutes (here_record.c, here_minutes.c, here_fonts.c) ---------------- */

/* Events are saved with the next here_save.  q may be NULL. */
struct here_event *here_record(struct here *h, enum here_event_kind kind,
                               const struct here_question *q, uint64_t a, uint64_t b, uint64_t c);
__attribute__((format(printf, 2, 3)))
void here_note(struct here *h, const char *format, ...);
void here_record_proxy(struct here *h, unsigned int card);
/* A sentence of any length, as EVENT_DETAIL. */
void here_record_detail(struct here *h, const struct here_question *q, const char *text);
/* The event with which the first vote began; NULL if there is none. */
const struct here_event *here_first_vote(const struct here *h);
/* Is there too little room for another vote? */
bool here_record_is_full(const struct here *h);
bool here_has_accepted(const struct here *h, const struct here_question *q, unsigned int name);
void here_write_events(const struct here *h, FILE *f);
bool here_read_event(struct here *h, const char *text);
/* False: out of memory. */
bool here_minutes_text(FILE *f, const struct here *h, uint64_t now_min);
/* Their last section, who holds which office, as HTML.  False: out of memory. */
bool here_offices_html(FILE *f, const struct here *h);
/* The caller frees *out. */
MUST_USE enum status here_minutes_pdf(uint8_t **out, size_t *len, const struct here *h,
                                      uint64_t now_min, struct fault *fault);
/* Replaces each character that no installed font has by "?"; or only warns of that. */
void here_make_printable(char *text);
void here_check_font(const char *text);
bool here_has_font(const char *text);

/* --- seats and offices (here_seats.c) -------------------------------------------------------- */

/* The first question of q's office. */
const struct here_question *here_office(const struct here *h, const struct here_question *q);
/* Does it fill seats?  Plain motions, budgets and closed lists do not. */
bool here_elects(const struct here_question *q);
/* Who gets a seat if this option wins; "": nobody. */
const char *here_person(const struct here_question *q, unsigned int name);
unsigned int here_open_seats(const struct here *h, const struct here_question *office);
/* False for those who hold one of its seats, or have declined one. */
bool here_may_stand(const struct here *h, const struct here_question *office, const char *name);
/* The number of the office's question that is not decided yet; 0: none. */
unsigned int here_waiting(const struct here *h, const struct here_question *office,
                          const struct here_question *except);
/* Drops the waiting question of q's office, unless that is q. */
void here_drop_waiting(struct here *h, const struct here_question *q);
/* False: it could fill a seat twice, and the chair has been told why. */
bool here_fits_office(const struct here *h, const struct here_question *q);
/* A question that repeats an earlier election fills that election's open seats. */
void here_join_office(struct here *h, struct here_question *q);
/* Was it a show of hands on which nothing later depends? */
bool here_may_correct(const struct here *h, const struct here_question *q);
void here_give_seat(struct here *h, struct here_question *q, unsigned int name,
                    enum here_seated how);
/* Drafts a question behind the last one, on the terms of `from`.  The caller adds it by raising
 * h->questions.  NULL: nobody can stand, or the chair has to write it. */
struct here_question *here_derive(struct here *h, const struct here_question *from,
                                  const bool stands[static HERE_OPTIONS], unsigned int seats,
                                  bool is_runoff);
/* A simple majority gives way to most votes in a run-off.  Every other rule stays. */
bool here_has_plurality_runoff(const struct here_question *q);

/* --- what the chair types (here_input.c, here_commands.c) ------------------------------------ */

enum here_command {
	COMMAND_NONE, COMMAND_VOTE, COMMAND_END, COMMAND_STOP, COMMAND_HAND, COMMAND_NEW,
	COMMAND_AGENDA, COMMAND_CHANGE, COMMAND_DROP, COMMAND_ACCEPTED, COMMAND_DECLINED,
	COMMAND_ABSENT, COMMAND_PRESENT, COMMAND_TABLE, COMMAND_PROXY, COMMAND_LOST, COMMAND_MEMBER,
	COMMAND_PRINT, COMMAND_CARDS, COMMAND_THREE, COMMAND_LAPTOPS, COMMAND_FINISH, COMMAND_KINDS
};
/* A bit for each command from COMMAND_ABSENT to COMMAND_CARDS. */
enum { CARD_COMMANDS = (2 << COMMAND_CARDS) - (1 << COMMAND_ABSENT) };

struct here_prompt {
	bool may_go_back;      /* `back` ends a question with ST_DENIED: see here_went_back */
	bool takes_lines;      /* several lines may be pasted at once */
	uint32_t commands;     /* a bit for each command that `help` lists */
	bool shows_turnout;    /* in front of the cursor: see here_follow */
};
enum here_back { BACK_NOT, BACK_STEP, BACK_UNDO };

void here_start_input(void);
bool here_edits_lines(void);
/* Until it is called with NULL, prompts keep the turnout of the open vote up to date. */
void here_follow(const struct here *h);
/* Handles `help` (ST_AGAIN) and `back` (ST_DENIED) at a hidden prompt.  ST_OK: it is neither. */
MUST_USE enum status here_interpret_hidden(const struct passphrase *typed);
/* For the questions that follow.  Returns the previous settings. */
struct here_prompt here_set_prompt(struct here_prompt now);
/* Did the last question end because the chair went back?  It says so only once. */
enum here_back here_went_back(void);
/* The answers that yes and no stand for from now on; NULL: none. */
void here_yes_means(const char *yes, const char *no);
/* In English or in the language of the meeting. */
bool here_is_word(const char *line, const char *word);
bool here_is_yes(const char *line);
bool here_is_no(const char *line);
MUST_USE enum status here_confirm(bool *is_yes, const char *question);
MUST_USE enum status here_ask_command(enum here_command *out, char rest[static TALK_LINE],
                                      struct here_prompt prompt, const char *question);
bool here_is_command(const char *word, enum here_command command);
void here_list_commands(uint32_t commands);

/* The state before a command.  here_keep_for_undo or here_restore frees it. */
char *here_snapshot(struct here *h);
void here_keep_for_undo(struct here *h, char *before);
/* Does nothing once h->is_committed is set. */
MUST_USE enum status here_restore(struct here *h, char *before, struct fault *fault);
MUST_USE enum status here_undo(struct here *h, struct fault *fault);
void here_forget_undo(void);

/* --- phones (here_phones.c) ------------------------------------------------------------------ */

/* Tests the address and keeps it.  After a failure the meeting has no address. */
MUST_USE enum status here_use_phones(struct here *h, const char *address, struct fault *fault);
/* Serves the voting page while no round has run yet. */
MUST_USE enum status here_serve_placeholder(struct here *h, struct fault *fault);
/* Enters a new folder, and defines an election that never opens.  Its trustees are the real ones,
 * on their phones, or made-up ones. */
MUST_USE enum status here_define_placeholder(struct here *h, bool is_real, struct fault *fault);
/* These two work on the current folder's round, and do nothing in a meeting without phones. */
MUST_USE enum status here_admit_gateway(struct here *h, struct fault *fault);
MUST_USE enum status here_revive_gateway(struct here *h, struct fault *fault);
void here_stop_gateway(struct here *h);

/* --- trustees on their phones (here_trustees.c) ---------------------------------------------- */

/* For a meeting without an address.  Returns ST_USAGE. */
enum status here_refuse_phone_trustees(struct fault *fault);
/* page: "" if the gateway serves it. */
MUST_USE enum status here_use_phone_trustees(struct here *h, const char *page, struct fault *fault);
/* Could whoever controls this computer or its address change the trustees' page? */
bool here_has_own_page(const struct here *h);
/* Have the three phones compared their keys? */
bool here_has_phone_keys(const struct here *h);
/* Invites the three named trustees, and waits for their phones.  ST_AGAIN: the chair gave up. */
MUST_USE enum status here_enrol_phones(struct here *h, struct fault *fault);
/* Forgets all three.  uses_computer: their successors keep the keys on this computer. */
MUST_USE enum status here_forget_trustees(struct here *h, bool uses_computer, struct fault *fault);
/* Unless they are registered already.  The chair may decide for keys on this computer instead. */
MUST_USE enum status here_register_phones(struct here *h, bool is_anew, struct fault *fault);
/* These do nothing if the keys are on this computer.  The first gives a new round the trustees'
 * tokens, and shows the QR codes unless the phones are registered. */
MUST_USE enum status here_invite_phones(const struct here *h, struct fault *fault);
struct phone_wait {
	uint64_t begun_ms;
	trustee_set awaited, named, objectors;
	bool has_advised;
};
/* Publishes the trustees' tasks, and waits a moment if there is one.  Call it after each step of
 * the conductor.  ST_AGAIN: the chair stopped waiting. */
MUST_USE enum status here_await_phones(const struct here *h, struct phone_wait *w,
                                       struct fault *fault);
/* Withdraws all tasks. */
void here_release_phones(const struct here *h);
MUST_USE enum status here_publish_for_phones(const struct here *h, struct fault *fault);
void here_show_phones_the_ballots(const struct here *h, unsigned long ballots);
void here_dismiss_phones(const struct here *h);

/* --- who takes part (here_ask.c, here_members.c, here_cards.c) ------------------------------- */

void here_show_warning(const struct here *h);
/* A name that can be read and printed.  may_end: only Enter will do, too. */
MUST_USE enum status here_ask_name(char *out, size_t size, bool may_end, const char *question);
/* The list of members, shown and confirmed. */
MUST_USE enum status here_ask_members(struct here *h, struct fault *fault);
void here_list_members(const struct here *h);
/* False: nobody more fits, or it is no name. */
bool here_add_member(struct here *h, const char *label, unsigned int weight);
/* Of a new member, as the others have them; 1 where nobody has any.  ST_DENIED: somebody gave
 * up. */
enum status here_ask_shares(const struct here *h, const char *name, uint32_t *shares);
/* Do some have more votes than others? */
bool here_has_shares(const struct here *h);
/* How many cards may vote in this round; and how many of them somebody holds. */
unsigned int here_cards(const struct here *h);
unsigned int here_out(const struct here *h);
MUST_USE enum status here_ask_trustees(struct here *h, struct fault *fault);
/* Is this one of the three?  Then who is on a ballot is told so. */
bool here_is_trustee(const struct here *h, const char *name);
/* Choices for chair_ask: the trustees' names, and the answers in `also`. */
struct chair_choices here_offer_trustees(const struct here *h, uint32_t also);
/* Codes for everybody and some more, and the paper with the cards. */
MUST_USE enum status here_make_cards(struct here *h, struct fault *fault);
/* A meeting of release 62f86bd may have stopped before its cards were printed: offers them, and
 * deletes the codes once everybody has a card.  Does nothing in any other meeting. */
MUST_USE enum status here_resume_cards(const struct here *h, struct fault *fault);
/* Those of the cards that vote in this round, into its folder. */
MUST_USE enum status here_copy_codes(const struct here *h, struct fault *fault);
/* Lost cards, new members, proxies, cards that lie on the table. */
MUST_USE enum status here_change_cards(struct here *h, struct fault *fault);
/* One of CARD_COMMANDS. */
MUST_USE enum status here_card_command(struct here *h, enum here_command command, const char *rest,
                                       struct fault *fault);
/* Parses the number of a card, or a member's name.  False: the chair has been told why not. */
bool here_read_card(unsigned int *card, const struct here *h, const char *typed);
/* The same for a list, such as "7 10-12" or "Ann Bo, Cem". */
bool here_read_cards(bool is_named[static HERE_MEMBERS], const struct here *h, const char *typed);
/* While people vote: the roll has this code in the place of the other.  ST_DUPLICATE: with that
 * one somebody has voted. */
MUST_USE enum status here_swap(const struct here *h, const char *old, const char *code,
                               struct fault *fault);

/* --- the agenda (here_agenda.c) -------------------------------------------------------------- */

/* Asks for one more.  *votes_now, unless NULL: the chair wants to vote on it at once. */
MUST_USE enum status here_new(struct here *h, bool *votes_now, struct fault *fault);
MUST_USE enum status here_read_agenda(struct here *h, const char *path, struct fault *fault);
/* False: the chair has been told why not. */
bool here_add_name(struct here_question *q, const char *name);
/* Turns a question with at most one name into a vote of yes or no. */
void here_make_motion(struct here_question *q);
/* The same, and also if the names are yes, no and perhaps an abstention. */
void here_detect_motion(struct here_question *q);
void here_show_question(const struct here *h, const struct here_question *q);
/* Repeats what the chair must not overlook in a question, after a listing that may be long. */
void here_warn_about(const struct here *h, const struct here_question *q);
/* Guesses from the first word: does it ask where, when or how much?  The chair sees the guess. */
bool here_asks_for_things(const char *text);
/* Is it a question that yes or no cannot answer, such as "Who shall chair?" */
bool here_asks_for_names(const char *text);
/* Returns the line itself if it does not begin with a bullet. */
const char *here_skip_bullet(const char *line);
enum here_change { HERE_CHANGE, HERE_DROP };
/* number: as it was typed. */
MUST_USE enum status here_alter(struct here *h, enum here_change how, const char *number,
                                struct fault *fault);
/* "more than half of the votes cast". */
const char *here_rule(const struct here_question *q);
/* What it is about, cut where it is long; the same for its run-off, and for another vote. */
void here_subject(char out[static HERE_SUBJECT], const struct here_question *q);
void here_list(const struct here *h);
/* How many wait for a vote. */
unsigned int here_ready(const struct here *h);

/* --- further rules of a question (here_rules_ask.c) ------------------------------------------ */

/* Asks for one more rule, or removes them all. */
MUST_USE enum status here_ask_rules(struct here_question *q);
/* A sentence for each rule.  False: they cannot be met, and the reason is shown instead. */
bool here_show_rules(const struct here *h, const struct here_question *q);

/* --- the three (here_three.c) ---------------------------------------------------------------- */

/* Each of the three gets five words. */
MUST_USE enum status here_give_words(struct here *h, struct fault *fault);
/* The shorter dialogue: each trustee types a name, then gets the words. */
MUST_USE enum status here_register_trustees(struct here *h, struct fault *fault);
/* After the laptop was off the keys of all are needed for another round. */
MUST_USE enum status here_need_all(struct here *h, struct fault *fault);
enum here_wish { HERE_COUNT, HERE_CANCEL };
/* Two of them agree.  ST_AGAIN: too few did. */
MUST_USE enum status here_agree(struct here *h, bool by[static HERE_TRUSTEES], enum here_wish wish,
                                struct fault *fault);
/* Somebody else takes the place of one of them, from the next round on. */
MUST_USE enum status here_substitute(struct here *h, struct fault *fault);

/* --- nodes (here_again.c) -------------------------------------------------------------------- */

/* Servers that outlived the window in which they began end. */
void here_sweep(const struct here *h);
/* The servers of the round run again, after the laptop was off. */
MUST_USE enum status here_restart(struct here *h, struct fault *fault);
/* A server that ended while people vote runs again. */
MUST_USE enum status here_revive(struct here *h, struct fault *fault);

/* --- a round (here_round.c) ------------------------------------------------------------------ */

/* Keys, ballot, servers, key ceremony, roll: the polls are open for all questions that are
 * ready. */
MUST_USE enum status here_open(struct here *h, struct fault *fault);
/* Stops the previous round's nodes, and sets up the conductor for the round in h->dir. */
void here_attach(struct here *h);
/* Only the keys and the manifest, in the current folder. */
MUST_USE enum status here_define(struct here *h, struct fault *fault);
/* The definition of the questions that are open; with `only`, of that question alone. */
void here_write_definition(FILE *f, const struct here *h, const struct here_question *only);
/* The polls close, the votes are counted and checked.  by: the trustees who agreed. */
MUST_USE enum status here_count(struct here *h, const bool by[static HERE_TRUSTEES],
                                struct fault *fault);
/* After the count: what was decided of this name of a question of this round goes onto the chain.
 * kind: "lot", "declined". */
MUST_USE enum status here_decide(const struct here *h, const char *kind, unsigned int question,
                                 unsigned int name, const char *text, struct fault *fault);
/* Asks those who got a seat since this event.  --plain asks nothing. */
MUST_USE enum status here_ask_acceptance(struct here *h, unsigned int since, struct fault *fault);
/* Nothing is counted: the questions are ready again. */
MUST_USE enum status here_cancel(struct here *h, const bool by[static HERE_TRUSTEES],
                                 struct fault *fault);

/* --- a vote (here_hold.c, here_vote.c, here_rehearse.c) -------------------------------------- */

/* From the desk to its result.  on: "4 5 without 7"; "": on all questions that are ready. */
MUST_USE enum status here_hold_vote(struct here *h, const char *on, struct fault *fault);
/* Nobody is excluded, and exactly the absent members' cards are blocked. */
void here_reset_roll(struct here *h);
/* One that runs, wherever it was interrupted. */
MUST_USE enum status here_go_on(struct here *h, struct fault *fault);
/* Made-up people, who need no questions, and vote by themselves. */
void here_invent(struct here *h);
MUST_USE enum status here_vote_by_itself(struct here *h, struct fault *fault);

/* --- further laptops (here_laptops.c) -------------------------------------------------------- */

/* Each is let into the round, and has its folder among the papers. */
MUST_USE enum status here_make_laptops(struct here *h, struct fault *fault);
/* After the close: their votes are all here, or somebody has decided to count without. */
MUST_USE enum status here_await_laptops(const struct here *h, struct fault *fault);

/* --- the room (here_room.c) ------------------------------------------------------------------ */

/* From now on the evening is this window's.  ST_AGAIN: another has it. */
MUST_USE enum status here_claim(struct here *h);
/* What the projector shows.  Form feeds separate pages, and the first line of each is its heading.
 * A bar is the line "\tNAME\tPERMILLE FIGURE". */
void here_post(const struct here *h, const char *text);
/* Posts the outcome of one question; with NULL, of all that are decided. */
void here_post_outcomes(const struct here *h, const struct here_question *only);
/* Posts the last page, which stays after the meeting. */
void here_post_end(const struct here *h);
/* The width of the terminal. */
size_t here_columns(void);
/* Its height; SIZE_MAX if it is not known. */
size_t here_rows(void);
/* Exactly so wide: padded, or cut with an ellipsis. */
void here_put_label(FILE *f, const char *text, size_t columns);
void here_put_bar(FILE *f, size_t columns, const char *name, unsigned int permille,
                  const char *figure);
/* One element, with the text escaped. */
void here_put_html(FILE *f, const char *tag, const char *text);
/* A QR code on the terminal. */
void here_show_square(const char *text);
/* This is the second window. */
MUST_USE enum status here_watch(struct here *h, struct fault *fault);

/* --- what came of it (here_result.c, here_papers.c) ------------------------------------------ */

/* Asks for the figures of a show of hands, or for corrected ones (here_hands.c). */
MUST_USE enum status here_count_hands(struct here *h, const char *on, struct fault *fault);
MUST_USE enum status here_tell_hands(struct here *h, struct here_question *q,
                                     const struct here_figures *f, struct fault *fault);
/* Counts and outcome of each question of the round, shown and kept. */
MUST_USE enum status here_tell(struct here *h, struct fault *fault);
/* A paper into the folder that people see, which is made where the command was typed.  Its path. */
MUST_USE enum status here_paper(struct here *h, char out[static LIMIT_PATH_BYTES], const char *name,
                                const uint8_t *bytes, size_t len, struct fault *fault);
/* A new folder there. */
MUST_USE enum status here_folder(struct here *h, char out[static LIMIT_PATH_BYTES],
                                 const char *name, struct fault *fault);
/* The list on which everybody signs. */
MUST_USE enum status here_sign_in(struct here *h, struct fault *fault);

/* --- operations on complete values ----------------------------------------------------------- */

enum { HERE_MAJORITIES = 4, HERE_BASES = 4, HERE_COUNTS = 3 };
/* Untranslated, by enum outcome_base and by enum here_count_by. */
extern const char *const HERE_BASE_WORDS[HERE_BASES], *const HERE_COUNT_WORDS[HERE_COUNTS];
/* With lists or a budget, q->seats is how many names a member may choose. */
bool here_counts_choices(const struct here_question *q);
/* A question's number on the agenda, from 1. */
unsigned int here_number(const struct here *h, const struct here_question *q);
/* NULL: the text is not the number of a question. */
struct here_question *here_find_question(struct here *h, const char *number);
/* False: the agenda is full, and the chair has been told. */
bool here_has_room(const struct here *h);
/* Can the question be voted on?  If not, the chair has been told why. */
bool here_check_question(const struct here *h, const struct here_question *q);
/* Appends a copy of the draft.  ST_AGAIN: it was refused, and the chair has been told why. */
MUST_USE enum status here_add_question(struct here *h, const struct here_question *draft,
                                       struct fault *fault);
/* In both, q is a waiting question.  A refused change is explained, and is no failure. */
MUST_USE enum status here_change_question(struct here *h, struct here_question *q,
                                          const struct here_question *changed, struct fault *fault);
MUST_USE enum status here_drop_question(struct here *h, struct here_question *q,
                                        struct fault *fault);
/* Can the question's rules be met together?  If not, the chair has been told why. */
bool here_check_rules(const struct here *h, const struct here_question *q);
/* The command `agenda`.  typed: a file name, as it was typed or dragged into the window. */
MUST_USE enum status here_load_agenda(struct here *h, const char *typed, struct fault *fault);

/* Replaces the members with those in a file.  The view must show what was found: the notes
 * after a success, and the mistakes after a failure. */
MUST_USE enum status here_read_members(struct here *h, struct findings *found, const char *path,
                                       struct fault *fault);
/* Adds "Member 1", "Member 2" and so on, for a meeting without a list. */
void here_number_members(struct here *h, unsigned int count);
/* Only before the cards are made, because the following members get new numbers. */
void here_remove_member(struct here *h, unsigned int card);
/* Gives every member one vote. */
void here_ignore_shares(struct here *h);
/* How well typed words identify a person: some words of the name, all words apart from those in
 * brackets, or the whole name.  Case and accents do not matter. */
enum here_match { MATCH_NONE, MATCH_PART, MATCH_WORDS, MATCH_EXACT };
enum here_match here_match_name(const char *name, const char *typed);
/* Marks the members whose names match best, and returns how many they are. */
unsigned int here_match_members(bool is_match[static HERE_MEMBERS], const struct here *h,
                                const char *typed);
/* Scales the number to the decimals of the member list.  False: the chair has been told why not. */
bool here_parse_shares(uint32_t *shares, const struct here *h, const char *text);

/* Writes the file with the members' cards, followed by the reserve cards. */
MUST_USE enum status here_print_cards(struct here *h, struct fault *fault);
/* Replaces a lost card with a reserve card, if the chair confirms it. */
MUST_USE enum status here_replace_card(struct here *h, unsigned int card, struct fault *fault);
/* Gives a new member a reserve card, which is valid from the next vote on. */
MUST_USE enum status here_admit_member(struct here *h, const char *name, uint32_t shares,
                                       struct fault *fault);
/* Blocks these cards from the next vote on, or unblocks them at once. */
MUST_USE enum status here_set_absent(struct here *h, const bool is_named[static HERE_MEMBERS],
                                     bool is_absent, struct fault *fault);
/* An empty name ends the proxy. */
MUST_USE enum status here_set_proxy(struct here *h, unsigned int card, const char *name,
                                    struct fault *fault);
/* Records how many valid cards have not been handed out. */
MUST_USE enum status here_set_uncollected(struct here *h, unsigned int count, struct fault *fault);

/* Generates a trustee's key, and seals it with h->words[trustee].  The caller saves the meeting. */
MUST_USE enum status here_seal_key(struct here *h, unsigned int trustee, struct fault *fault);
/* Unseals it.  ST_SEAL: these are not the trustee's words. */
MUST_USE enum status here_open_key(struct here *h, unsigned int trustee,
                                   const struct passphrase *words);

/* False: the question needs a secret ballot, and the chair has been told why. */
bool here_allows_hands(const struct here_question *q);
/* Records or corrects a show of hands, if the figures are possible and the chair confirms them. */
MUST_USE enum status here_enter_hands(struct here *h, struct here_question *q,
                                      const struct here_figures *figures, struct fault *fault);

/* The questions of a vote, and the members who are barred from it. */
struct here_selection {
	bool question[HERE_QUESTIONS];
	bool excluded[HERE_MEMBERS];
};
/* Prepares the next vote.  False: it cannot be held, and the chair has been told why. */
bool here_select(struct here *h, const struct here_selection *s, bool is_by_hand);
/* How many cards are valid in the selected vote. */
unsigned int here_count_unblocked(const struct here *h);
/* Does the outcome of a selected question depend on attendance that may be out of date? */
bool here_needs_attendance(const struct here *h);
/* Opens a secret ballot on the selection.  All keys must be unlocked.  ST_AGAIN: it did not open,
 * and the meeting continues. */
MUST_USE enum status here_begin_vote(struct here *h, struct fault *fault);
/* How many ballots the open vote has; 0 if the node does not answer. */
unsigned long here_ballots(const struct here *h);
/* "12 of 20 have voted.", and how that compares with the highest quorum. */
void here_describe_turnout(char out[static HERE_TEXT], const struct here *h, unsigned long count);
/* Shows the turnout and the open questions on the projector. */
void here_post_turnout(const struct here *h, unsigned long count);
/* Describes the present turnout, and posts it if it has changed.  Call it about once a second. */
void here_follow_turnout(char out[static HERE_TEXT], const struct here *h);
/* Are there more ballots than cards in use?  If so, the chair has been warned. */
bool here_has_too_many(const struct here *h, unsigned long count);
/* ST_AGAIN: the vote must stay open, or the chair prefers that. */
MUST_USE enum status here_may_close(const struct here *h, struct fault *fault);
/* True if nobody has voted and enough keys are unlocked on this computer; `by` then names them. */
bool here_may_cancel_alone(bool by[static HERE_TRUSTEES], const struct here *h);
/* The phase of the current round's chain. */
enum here_stage {
	STAGE_OPEN, STAGE_CLOSED, STAGE_ENDED, STAGE_COUNTED, STAGE_CANCELLED, STAGE_UNKNOWN
};
enum here_stage here_stage(const struct here *h);
/* For a vote that was interrupted between its close and its count. */
MUST_USE enum status here_ask_count(enum here_wish *wish, const struct here *h,
                                    enum here_stage stage, struct fault *fault);
/* Counts the vote and announces its results, or cancels it.  by: the trustees who agreed. */
MUST_USE enum status here_end_vote(struct here *h, enum here_wish wish,
                                   const bool by[static HERE_TRUSTEES], struct fault *fault);

/* address: this laptop's IPv4 address.  ST_AGAIN: it is invalid, or there are too many laptops. */
MUST_USE enum status here_set_laptops(struct here *h, unsigned int count, const char *address,
                                      struct fault *fault);
/* Writes the settings of this laptop's kiosk, which has number 0, or of a further one. */
MUST_USE enum status here_configure_kiosk(const struct here *h, const struct dir *folder,
                                          unsigned int number, struct fault *fault);
/* Writes the minutes and the folder that members take home.  Then, if the chair confirms it, ends
 * the meeting and sets *is_over. */
MUST_USE enum status here_finish(struct here *h, bool *is_over, struct fault *fault);

/* Choices for chair_ask.  In a set of names, bit i stands for name i of the question. */
struct chair_choices here_offer_names(const struct here_question *q, uint32_t names);
/* Shows the run-off, if one is due, and adds it if the chair agrees. */
MUST_USE enum status here_offer_runoff(struct here *h, const struct here_question *q,
                                       const struct outcome *o, bool *wants_lot,
                                       struct fault *fault);
/* Those who hold a seat through this question.  In a set of names, bit i stands for name i. */
uint32_t here_holders(const struct here_question *q);
void here_join_names(char out[static HERE_SAID], const struct here_question *q, uint32_t names);
/* Records that these holders accept. */
MUST_USE enum status here_accept(struct here *h, const struct here_question *q, uint32_t names,
                                 struct fault *fault);
/* Records that a holder declines, and asks the chair how the seat is to be filled.  If q is a
 * waiting run-off, removes the candidate from it. */
MUST_USE enum status here_decline(struct here *h, struct here_question *q, unsigned int who,
                                  struct fault *fault);
MUST_USE enum status here_ask_who_declines(struct here *h, struct here_question *q, uint32_t names,
                                           struct fault *fault);

/* This file in the meeting's folder holds the round's fingerprint on a line, then the pages. */
#define HERE_POSTED "projector"
enum { HERE_NEW_PAGE = '\f', HERE_FULL_BAR = 1000 };
/* Splits a line of a page in place.  False: it is text, not a bar. */
bool here_read_bar(char *line, const char **name, unsigned int *permille, const char **figure);
/* Its side is 0 if the text cannot be encoded. */
struct qr here_make_qr(const char *text);

extern const struct chair_view HERE_TERMINAL;

#endif
