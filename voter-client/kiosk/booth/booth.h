/*
 * booth.h: the shell around a session: carries out what it asks for, with keys, spool, papers and
 * the chain (kiosk.md).
 *
 * What must not be forgotten is on the disk before the step it speaks of: the record before the
 * slip's top half, the top half before the decision, the decision before it is carried out, the
 * receipt before "you have voted".
 *
 * Invariant: the fate of every locked ballot is exactly one of CAST, TESTED and VOID; no file and
 * no log line holds a choice, or the randomness of a ballot that was not tested; whatever a voter
 * brought is wiped when they leave.
 */
#ifndef KALPIS_BOOTH_BOOTH_H
#define KALPIS_BOOTH_BOOTH_H

#include "common/wire/keyfile.h"
#include "voter-client/kiosk/booth/chainlink.h"
#include "voter-client/kiosk/booth/events.h"
#include "voter-client/kiosk/booth/spool.h"
#include "voter-client/kiosk/printer/printer.h"
#include "voter-client/kiosk/screen/face.h"

/* All borrowed for the life of the booth. */
struct booth_config {
	struct session_config session;      /* manifest, language, kiosk, times */
	const struct keyfile *key;          /* KEYFILE_KIOSK */
	const char *spool;                  /* folders */
	const char *receipts;
	const char *slips;
	const struct port *port;
	struct chainview_memory memory;     /* of the chain */
	uint64_t (*minute)(void);           /* since 1970; NULL: clock_unix_min */
	const struct face *face;            /* show, tell and forget are called; NULL: nobody looks */
	const struct printer *printer;      /* NULL: slips are files, and nothing else */
	const char *page;                   /* of the election, for slips; NULL: none */
	const char *place;                  /* the name that people know it by; NULL: none */
	bool has_hall_page;                 /* the trustees' computers serve one (public-page.md) */
	struct events *events;              /* NULL: no event log */
	bool is_gateway;                    /* ballots come through relay.h; no slips, no receipts */
};

struct booth;

/*
 * Opens the spool, ends what a power cut left half done (a sealed ballot becomes void), and is
 * then ready for booth_tick.  fault says why not.
 */
MUST_USE enum status booth_new(struct booth **out, const struct booth_config *c,
                               struct fault *fault);
/* A ballot that is locked becomes void. */
void booth_free(struct booth *b);

const struct session *booth_session(const struct booth *b);
/* booth_config.place */
const char *booth_place(const struct booth *b);
struct spool *booth_spool(struct booth *b);
struct chainlink *booth_link(struct booth *b);

/* An act of the person. */
void booth_event(struct booth *b, const struct session_event *event);
/* Time passes; call it every 50 ms or so. */
void booth_tick(struct booth *b, uint64_t now_ms);
/* An answer of a node. */
void booth_answer(struct booth *b, const struct client_event *event, uint64_t now_ms);
/* Grows whenever the session may look different. */
uint64_t booth_changes(const struct booth *b);
/* Nobody begins to vote until it is taken back. */
void booth_pause(struct booth *b, bool is_paused);
bool booth_is_paused(const struct booth *b);
/* The lower half of the last slip once more, marked as a copy.  False: there is none. */
bool booth_reprint(struct booth *b);
/* Is there something to print, and a printer that can? */
bool booth_is_printing(const struct booth *b);
/* A paper that is no slip (copied); it takes the place of one that waits. */
void booth_print_report(struct booth *b, const struct sheet *s);
/* Does one wait, or come out just now? */
bool booth_has_report(const struct booth *b);
/* What lies over the session looks different. */
void booth_refresh(struct booth *b);

/* --- for those who look after it -------------------------------------------------------------- */

struct booth_health {
	bool has_chain;                /* it was read to its end; else what follows may be old */
	enum election_phase phase;
	uint32_t closes;               /* minutes since 1970; 0: the election names no time */
	bool is_registered;
	uint32_t behind_min;           /* so far this machine's clock is behind the nodes' */
	uint32_t ahead_min;            /* or ahead of them */
	unsigned int nodes, heard;     /* all, and those that answered in the last minute */
	enum printer_paper paper;      /* PRINTER_PAPERS: there is no printer */
	bool needs_slips;              /* who votes again needs the secret of the slip before */
	bool needs_ballot_papers;      /* the election has a paper record */
	uint32_t cast, tested, voided, waiting;
};
void booth_health(const struct booth *b, struct booth_health *out);
/* Lock the largest ballot of the election, and forget it.  ST_PHASE: there is no joint key yet. */
MUST_USE enum status booth_try_lock(struct booth *b, uint32_t *ms);

/* Ballots that were cast and have no receipt yet. */
uint32_t booth_pending(const struct booth *b);
/* Of these: n - f nodes refuse them, whatever others promise.  In format 2 a closing lists them. */
uint32_t booth_late(const struct booth *b);
/* Of these: nobody promises them, and in format 1 they are refused for what they are. */
uint32_t booth_refused(const struct booth *b);
/* Nodes hear of few things at one time: one ballot that they have answered waits.  False: none. */
bool booth_make_room(struct booth *b);
/* Those are lost: they end as void. */
void booth_give_up_refused(struct booth *b);
/* Ballots that were cast here and never came onto the chain, where no other of the card counts. */
uint32_t booth_lost(const struct booth *b);

#endif
