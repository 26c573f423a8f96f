/*
 * meeting_sim.h: simulates a meeting (tally-server/host/meeting/logic/meeting.h) in milliseconds,
 * with the real dialogue and the real state files.
 *
 * programs.c replaces the conductor and the child programs: it writes the same files, refuses to
 * overwrite one, and keeps a one-line chain in each round's folder.  people.c replaces the people
 * at the terminal: they answer what is on the screen, often wrongly, and may close the window at
 * any moment.
 *
 * Invariant: one run of the program leaves the next nothing but its files.
 */
#ifndef KALPIS_UNIT_SERVER_MEETING_SIM_MEETING_SIM_H
#define KALPIS_UNIT_SERVER_MEETING_SIM_MEETING_SIM_H

#include "tests/unit/lib/prng.h"

#include <stdbool.h>

/* Exit codes: the window was closed; nobody knows what to type. */
enum { SIM_KILLED = 42, SIM_LOST = 43 };

struct meeting_sim {
	struct prng r;
	bool is_calm;             /* nothing is mistyped or interrupted, and all is brought to an end */
	bool begins;              /* who is calm agrees to a new evening, too */
	const char *folder;       /* where the command is typed, and papers lie */
	unsigned int asked;       /* questions so far */
	const char *cut_at;       /* the window is closed at this call of a program; NULL: by chance */
	unsigned int cut_nth;
	const char *types;        /* the answer to every question; NULL: what people say */
	const char *script;       /* answers, each ending with "|", then Ctrl-D; NULL: none */
	unsigned int voters;      /* with a script: so many vote in each round */
	unsigned int refusals;    /* so many prompts for secret words get only Enter */
};
extern struct meeting_sim sim;

/* What the screen shows is kept from here on. */
void sim_begin(void);
/* The program ends: what was on the screen goes to the file "screen" of the folder. */
_Noreturn void sim_end(int code);
/* Perhaps somebody closes the window now.  where: what is being done. */
void sim_moment(const char *where);
/* A program did what none of the real ones would: the test fails, and says this. */
void sim_wrong(const char *what, const char *more);

/* Checks a saved meeting, and its minutes, against a replay of its events (replay.c). */
void sim_replay(const char *saved);

/* --- of the chain in this folder ------------------------------------------------------------- */

enum sim_phase { SIM_KEYS, SIM_ENROL, SIM_OPEN, SIM_CLOSED, SIM_ENDED, SIM_FINAL,
                  SIM_CANCELLED, SIM_PHASES };

struct sim_chain {
	enum sim_phase phase;
	unsigned int ballots, shares, cards;
	bool is_kiosk_closed;
};
/* False: there is none in this folder. */
bool sim_chain_read(struct sim_chain *out, const char *folder);

#endif
