/*
 * booth_impl.h: what the files of the booth share.
 *
 * Invariant: struct voter lies in secret memory and is wiped when the session says FORGET.
 */
#ifndef KALPIS_BOOTH_BOOTH_IMPL_H
#define KALPIS_BOOTH_BOOTH_IMPL_H

#include "common/base/progress.h"
#include "common/ballot/slip_code.h"
#include "voter-client/kiosk/booth/booth.h"
#include "voter-client/kiosk/booth/slip_text.h"

/* What a voter brought, and the ballot at hand.  Secret. */
struct voter {
	struct credential credential;
	uint32_t index;                    /* on the roll */
	bool has_live;
	uint8_t live[32];                  /* tracker of the live ballot */
	struct credential old_slip;        /* of that ballot's slip: under "last" */
	struct credential slip;            /* of the ballot at hand: under "last" */
	struct credential_code slip_code;
	uint8_t blinding[32];              /* of the credential commitment */
	char smart[BELENIOS_HASH_TEXT];    /* Belenios's tracker of it, when it is cast */
	uint32_t selections[LIMIT_BALLOT_CIPHERTEXTS];
	struct sheet sheet;                /* while it is handed to the printer */
};

/* What is still to be printed.  The secret code and the choices stay with the voter. */
enum print_kind {
	PRINT_SECRET,
	PRINT_BALLOT,
	PRINT_TOP,
	PRINT_END,
	PRINT_REPORT,
	PRINT_CUT /* nothing: an upper half hangs there whose voter has left */
};

struct print_job {
	enum print_kind kind;
	unsigned int copy;
	unsigned int tries;                /* that failed although the printer is good */
	bool is_left;                      /* nobody waits for it: now, or not at all */
	uint16_t language;
	struct slip slip;
};

/* How the nodes took a ballot that waits, when it made room for another one. */
enum booth_turn {
	TURN_NONE,
	TURN_TAKEN,        /* f + 1 promised it */
	TURN_LATE,         /* f + 1 refused it */
	TURN_REFUSED       /* n - f did, and for good, as far as can be told */
};

enum { BOOTH_PRINTS_MAX = 8, BOOTH_TRIES_MAX = 3 };

/* What may hang in the printer, uncut.  Choices must never be on one piece with anything else. */
enum print_uncut { UNCUT_NOTHING, UNCUT_SLIP, UNCUT_CHOICES };

struct print_queue {
	enum print_uncut uncut;
	bool is_cutting; /* the printer is busy with a cut that the first job needs before it */
	size_t len;
	struct print_job job[BOOTH_PRINTS_MAX];
	struct sheet report;
	struct print_job last;             /* the lower half that had its turn; copy 0: none */
	bool has_failed;                   /* it did not come out, and its voter still waits */
	enum session_slip slip;            /* as the session knows it */
	enum printer_paper told;           /* as the session knows it */
};

struct booth {
	char hall_page[SLIP_PAGE_MAX + 1];   /* for the last ballot that was locked; "": none */
	struct booth_config c;
	const struct manifest *m;
	struct session *session;           /* secret memory */
	struct voter *voter;               /* secret memory */
	struct sign_secret *sign;          /* secret memory: the kiosk's signing key */
	uint8_t sign_key[SIGN_KEY_BYTES];
	struct spool *spool;
	struct chainlink *link;
	struct ballot_setup *setup;        /* once the joint key is known */
	struct ballot_room *room;          /* where ballots are made; NULL: each finds its own */
	uint32_t begun;                    /* ballots that were begun ahead */
	struct ballot_locked *locked;      /* between lock and decision */
	uint32_t sequence;                 /* of the ballot at hand; 0: none */
	bool is_casting;                   /* the session waits for its receipt */
	int64_t clock_since;               /* the clock, less now_ms: changes when somebody sets it */
	uint64_t closed_min;               /* when the nodes said that the polls closed; 0: not yet */
	bool is_broken;                    /* nobody votes here until a new start */
	bool is_mended;                    /* but what was cast is brought, and it can be closed */
	uint64_t mend_ms;                  /* when to try that */
	bool is_paused;
	enum session_service logged;       /* the last that the event log heard of */
	struct progress loading;           /* of the chain, after the start */
	uint64_t first_tick_ms;
	struct print_queue prints;
	uint64_t now_ms;
	uint64_t look_ms;                  /* when to look at what is pending */
	uint32_t overdue;                  /* at a gateway, later records are still the relay's */
	uint8_t turn[SPOOL_RECORDS_MAX + 1];          /* by sequence: enum booth_turn */
	/* Texts are the chain's: no block is applied while a voter is there. */
	struct election_notice notices[LIMIT_NOTICES];
	uint64_t changes;
	struct chainlink_outcome outcome;
};

/* booth.c */
void booth_step(struct booth *b, const struct session_event *event);
void booth_tell(const struct booth *b, const char *key, const char *value);
void booth_break(struct booth *b, const char *what, enum status st);
/* Is this kiosk on the chain, with this key? */
bool booth_is_registered(const struct booth *b, const struct election *e);
/* Once the joint key is on the chain: make what locking needs. */
void booth_prepare(struct booth *b, const struct election *e);

/* booth_vote.c: what the session asks for; each gives the event that answers it. */
struct session_event booth_lookup(struct booth *b, struct session_found *found);
struct session_event booth_old_slip(struct booth *b);
/* What of a ballot of the voter who is there is known besides the choice.  Borrows. */
struct ballot_intent booth_intent(const struct booth *b, const uint8_t *device);
/* False: the answer comes when the upper half of the slip is printed. */
bool booth_lock(struct booth *b, struct session_event *answer);
/* It is: EV_LOCKED. */
void booth_locked(struct booth *b);
/* EV_SIGNED or EV_FAILED; EV_CAST comes later. */
struct session_event booth_sign(struct booth *b);
struct session_event booth_test(struct booth *b, uint32_t *values);
void booth_void(struct booth *b);
void booth_forget(struct booth *b);

/* booth_precompute.c: while a voter reads and chooses, their ballot is prepared. */
void booth_work_ahead(struct booth *b);

/* booth_clock.c: the minute by this machine's clock, or by the nodes' where that is wrong. */
uint64_t booth_minute(const struct booth *b);
/* So many minutes it is ahead, if it is wrong; below 0: behind. */
int64_t booth_clock_ahead(const struct booth *b);
void booth_watch_clock(struct booth *b);

/* booth_closing_time.c: the polls close while somebody votes. */
void booth_watch_end(struct booth *b);
/* Refused because it came behind the close?  Its closing can still bring it (protocol.md 7.13). */
bool booth_is_late(const struct booth *b, const struct chainlink_outcome *o);

/* booth_fate.c: what becomes of ballots after that, and after a power cut. */
MUST_USE enum status booth_recover(struct booth *b, struct fault *fault);
/* The same without a new start, when something has failed and nobody is there. */
void booth_mend(struct booth *b);
/* Record, then slip. */
MUST_USE enum status booth_make_void(struct booth *b, const struct spool_record *r);
/* Of a record that says TESTED: the opening, then the slip. */
MUST_USE enum status booth_open_paper(struct booth *b, const struct spool_record *r);
/* Cast, and no receipt yet: the lower half of the slip says so. */
MUST_USE enum status booth_say_waiting(struct booth *b, const struct spool_record *r);
/* A verified receipt: files, slip, record. */
void booth_receipt(struct booth *b, const struct chainlink_outcome *o);
/* Bring a signed ballot; one that the nodes have answered makes room for it.  False: no room. */
bool booth_bring(struct booth *b, const struct spool_record *r);
/* Send what waits, and give up what the chain can never take. */
void booth_look_at_pending(struct booth *b);

/* booth_files.c: papers. */
enum booth_paper { PAPER_SLIP, PAPER_SECRET, PAPER_RECEIPT, PAPER_OPENING, PAPER_PROMISE };
MUST_USE enum status booth_path(const struct booth *b, char out[static LIMIT_PATH_BYTES],
                                enum booth_paper paper, const uint8_t tracker[static 32]);
/* booth_print.c: papers on paper.  Without a printer nothing happens. */
/* Of a ballot that is being locked.  True: booth_locked, or EV_UNPRINTED, comes later. */
bool booth_print_lock(struct booth *b, const struct spool_record *r);
void booth_print_end(struct booth *b, const struct slip *slip);
/* After a new start: it may have been coming out when the power went. */
void booth_print_remember(struct booth *b, const struct spool_record *r);
/* A receipt has come: lower halves of this slip that are printed from now on say so. */
void booth_print_renew(struct booth *b, const struct slip *slip);
void booth_print_tick(struct booth *b);
/* The voter has left: what they did not take is printed for nobody else. */
void booth_print_leave(struct booth *b);
/* SERVICE_READY, or why the printer keeps the kiosk out of service. */
enum session_service booth_print_service(const struct booth *b);

/* What the slip of a record says as it now stands. */
void booth_slip(const struct booth *b, struct slip *out, const struct spool_record *r,
                enum slip_half half, enum slip_fate fate, uint64_t height);
/* Write the slip of a record as it now stands. */
MUST_USE enum status booth_write_slip(const struct booth *b, const struct spool_record *r,
                                      enum slip_half half, enum slip_fate fate, uint64_t height);
MUST_USE enum status booth_write_secret(const struct booth *b, const uint8_t tracker[static 32],
                                        const struct credential_code *code);
MUST_USE enum status booth_write_paper(const struct booth *b, enum booth_paper paper,
                                       const uint8_t tracker[static 32], const void *bytes,
                                       size_t len);
/* A node's promise to bring a ballot, as evidence should the chain end without it. */
MUST_USE enum status booth_write_promise(const struct booth *b, const struct spool_record *r,
                                         const struct promise *promise);
/* It was kept, or can be no more: the file, if there is one, goes. */
void booth_drop_promise(const struct booth *b, const uint8_t tracker[static 32]);
/* Does its slip name a fate already? */
bool booth_slip_is_decided(const struct booth *b, const uint8_t tracker[static 32]);
/* Has it a lower half, whatever that says? */
bool booth_slip_has_end(const struct booth *b, const uint8_t tracker[static 32]);

#endif
