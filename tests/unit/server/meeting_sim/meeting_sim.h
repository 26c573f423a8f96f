/*
 * meeting_sim.h: simulates a meeting (hosted/election/meeting/logic/meeting.h) in milliseconds,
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

/* Exit codes: the window was closed; the simulation cannot continue. */
enum { SIM_KILLED = 42, SIM_LOST = 43 };

struct meeting_sim {
	struct prng r;
	bool is_calm;             /* no mistakes or interruptions; finish the meeting */
	bool begins;              /* a calm user also agrees to start a new meeting */
	const char *folder;       /* the working directory */
	unsigned int asked;       /* questions so far */
	const char *cut_at;       /* kill the program at this point; NULL: at random */
	unsigned int cut_nth;     /* at its nth occurrence, from 1 */
	const char *types;        /* a fixed answer to every question, or NULL */
	const char *script;       /* answers, each ending with "|", then Ctrl-D; NULL: none */
	unsigned int voters;      /* with a script: the turnout of each round */
	unsigned int refusals;    /* so many prompts for secret words get only Enter */
};
extern struct meeting_sim sim;

/* Starts capturing the screen. */
void sim_begin(void);
/* Saves the captured screen to the file "screen", and exits. */
_Noreturn void sim_end(int code);
/* A point, named `where`, at which the program may be killed. */
void sim_crash_point(const char *where);
/* Fails the test with this message. */
void sim_wrong(const char *what, const char *more);

/* Checks a saved meeting, and its minutes, against a replay of its events (replay.c). */
void sim_replay(const char *saved);

/* --- the simulated chain ---------------------------------------------------------------------- */

enum sim_phase { SIM_KEYS, SIM_ENROL, SIM_OPEN, SIM_CLOSED, SIM_ENDED, SIM_FINAL,
                  SIM_CANCELLED, SIM_PHASES };

struct sim_chain {
	enum sim_phase phase;
	unsigned int ballots, shares, cards;   /* shares: a bit mask of trustees; cards: voters */
	bool is_kiosk_closed;
};
/* False: there is none in this folder. */
bool sim_chain_read(struct sim_chain *out, const char *folder);

#endif
