/*
 * booths.h: a kiosk in a town, for tests: a registered key, its folders, voters with codes, and
 * hands that do what a voter does.
 *
 * Invariant: everything runs in the thread of the test; time is the test's.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_BOOTHS_H
#define KALPIS_TESTS_UNIT_LIB_BOOTHS_H

#include "tests/unit/lib/townport.h"
#include "voter-client/kiosk/booth/booth.h"

enum { BOOTHS_VOTERS = 64, BOOTHS_TOLD = 128, BOOTHS_KIOSK = 5 };

struct booths {
	struct town town;
	struct townport port;
	struct credential_code code[BOOTHS_VOTERS];        /* not of a Belenios election */
	char card[BOOTHS_VOTERS][CREDENTIAL_CODE_TEXT];    /* the codes as they are typed */
	struct keyfile *key;
	uint16_t number;                   /* BOOTHS_KIOSK */
	const struct port *line;           /* what it asks the nodes through: that of `port` */
	struct booth *booth;               /* NULL while it is down */
	struct face face;
	const struct printer *printer;     /* set it before booths_up; NULL: none */
	struct events *events;             /* the same */
	const struct session_staff *staff;   /* the same */
	struct chainview_memory memory;    /* the same */
	char folder[3][512];               /* spool, receipts, slips */
	uint64_t now;
	/* What the booth told its face: "key=value". */
	char told[BOOTHS_TOLD][512];
	size_t told_len;
	unsigned int forgotten;            /* how often the face was told to forget */
	unsigned int shown_locking;        /* how often it was shown "locking your ballot" */
};

/* An open election of precinct.h with voters 0..n-1, all of style 0 ("north") but the odd ones,
 * which are "south".  The kiosk is down. */
void booths_make(struct booths *b, const char *name, const char *revote, unsigned int tests);
/* The same of precinct_belenios_definition, with four voters. */
void booths_make_belenios(struct booths *b, const char *name, const char *revote,
                          unsigned int tests);
/* An election of format 2 that stands at `phase`, PHASE_ENROL or PHASE_OPEN, with these members
 * besides in its definition: "\"closes\":29000100,". */
void booths_make_with(struct booths *b, const char *name, const char *members,
                      enum election_phase phase);
void booths_free(struct booths *b);
/* Of booths_make_with: "never", or "last". */
extern const char *booths_revote;

/* What the kiosk's clock says, in minutes since 1970.  A town's begins at 29000000. */
extern uint64_t booths_minutes;

/* Start the kiosk, and let it read the chain until it serves (or says why not). */
void booths_up(struct booths *b);
enum status booths_start(struct booths *b, struct fault *fault);
void booths_down(struct booths *b);
/* Let time pass: ticks of 50 ms, with the answers of the nodes. */
void booths_run(struct booths *b, uint32_t ms);

const struct session *booths_session(const struct booths *b);
void booths_command(struct booths *b, enum session_command c);
void booths_line(struct booths *b, const char *text);
/* The value of a key that was told last; NULL. */
const char *booths_told(const struct booths *b, const char *key);

/* Voter v types the code and says yes: stands at the first contest (or the old slip). */
void booths_enter(struct booths *b, uint32_t v);
/* Choose option (0..) of the mayor, leave the rest as empty as may be, and lock. */
void booths_choose_and_lock(struct booths *b, uint16_t option);
/* A whole vote by voter v; the last screen was read. */
void booths_vote(struct booths *b, uint32_t v, uint16_t option);

/* For cmocka_run_group_tests: before the first test of a program, and after the last. */
int booths_begin(void **state);
int booths_end(void **state);

#endif
