/*
 * session_event.h: the inputs and outputs of the session's state machine.
 *
 * Events come from the voter, the clock and the booth, which is the code that does all I/O. Effects
 * are requests to the booth.
 */
#ifndef KALPIS_SESSION_EVENT_H
#define KALPIS_SESSION_EVENT_H

#include "common/rules/election.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum session_command {
	CMD_NONE = 0,
	CMD_SUBMIT, /* submits the typed code */
	CMD_YES,    /* this is my ballot; after an audit: these are my choices */
	CMD_NO,
	CMD_NEXT, /* next contest; after the last: review */
	CMD_BACK,
	CMD_REVIEW, /* back to the review */
	CMD_LOCK,   /* encrypts the ballot and commits to it */
	CMD_CAST,
	CMD_TEST,      /* audits the ballot; may ask for confirmation first: OVER_TEST */
	CMD_OPEN,      /* confirms the audit */
	CMD_AGAIN,     /* after an audit: vote now */
	CMD_STOP,      /* asks whether to stop without voting */
	CMD_STAY,      /* no, continue voting */
	CMD_LEAVE,     /* yes, stop */
	CMD_STILL,     /* yes, still voting */
	CMD_OK,        /* acknowledges a message */
	CMD_DONE,      /* leaves the last screen */
	CMD_START,     /* starts in the chosen language */
	CMD_CHANGE,    /* voids the locked ballot, and keeps the choices */
	CMD_ELSEWHERE, /* after a complaint: leaves to vote at another machine */
	CMD_VOTE_NOW,  /* from the last screen: start again, in the same language */
	CMD_ALL,       /* in an audit: also show the contests that match */
	CMD_CALL,      /* calls a poll worker */
	CMD_STAFF,     /* opens the staff screen */
	CMD_STAFF_ACT, /* on the staff screen; the item's slot names the action */
	CMD_MINE,      /* claims an abandoned ballot */
	CMD_BEFORE,    /* page buttons; the front end turns them into EV_PAGE */
	CMD_MORE,
	CMD_FIND,  /* by letter */
	CMD_GO,    /* to the names with this letter */
	CMD_ERASE, /* Delete on the on-screen keyboard */
	/* Help and settings. CMD_HELP, CMD_CLOSE and CMD_DETAILS work only where the menu offers them.
	 * The others work regardless of the menu, if the kiosk supports the setting. */
	CMD_HELP,
	CMD_CLOSE,    /* closes an overlay */
	CMD_LANGUAGE, /* switches to the next language */
	CMD_SIZE,     /* switches to the next text size, cyclically */
	CMD_COLOURS,
	CMD_SCAN,  /* the next interval of single-switch scanning */
	CMD_VOICE, /* speech on or off */
	CMD_HIDE,  /* screen on or off */
	CMD_SLOWER,
	CMD_FASTER,
	CMD_QUIETER,
	CMD_LOUDER,
	CMD_MUTE,
	CMD_PAUSE,   /* pauses or resumes speech */
	CMD_REPEAT,  /* say it again */
	CMD_SPELL,   /* say it letter by letter */
	CMD_DETAILS, /* show the descriptions of options, or hide them */
	CMD_CHECK,   /* starts the check on a second device, on either device */
	CMD_COUNT
};

enum session_event_kind {
	/* from the voter */
	EV_FOCUS_NEXT = 0,
	EV_FOCUS_BEFORE,
	EV_FOCUS,  /* number: menu index; value: 1 for an option's minus button */
	EV_PAGE,   /* number: the item at the top of another page of a long list */
	EV_SELECT, /* activates the focused item */
	/* number: a character of a code; value: on the start screen, the one before it, or 0 */
	EV_TYPE,
	EV_ERASE,
	EV_LINE,      /* text: a whole code */
	EV_COMMAND,   /* number: an enum session_command */
	EV_OPTION,    /* number: an option to select or deselect */
	EV_POINTS,    /* number: an option; value: its new points */
	EV_ANSWER,    /* values: one for each slot of the current contest */
	EV_EDIT,      /* in the review; number: the contest to change */
	EV_CARET,     /* number: the caret's new position in the code */
	EV_STATEMENT, /* number: the option whose statement to open */
	EV_BAD_INPUT, /* input that was not understood */
	/* from the clock */
	EV_TICK,
	EV_SCAN, /* single-switch scanning: as EV_FOCUS, but not voter activity */
	/* from the booth */
	EV_SERVICE, /* number: enum session_service */
	/* number: minutes until nodes may refuse ballots, or SESSION_NO_END; value: 1 if they already
	 * do; closes: the closing time. */
	EV_LEFT,
	EV_PAPER,     /* value: slips can be printed (1) or not (0) */
	EV_SLIP,      /* number: enum session_slip */
	EV_UNPRINTED, /* the slip's upper half failed: the ballot is void, the choices stay */
	/* The voter has left or the kiosk is stopping.  A locked ballot is voided, and a cast one is
	 * sent later. */
	EV_DISMISS,
	EV_FOUND,    /* found: the card's entry */
	EV_UNKNOWN,  /* value: 1 if the card was once valid in this election */
	EV_OLD_GOOD, /* the code from the earlier ballot's slip is right */
	EV_OLD_BAD,
	EV_LOCKED,   /* tracker: that of the locked ballot */
	EV_SIGNED,   /* the ballot is stored and being sent; smart: its Belenios tracker */
	EV_CAST,     /* the ballot's receipt is verified */
	EV_REJECTED, /* value: 1 if only because the polls have closed */
	EV_OPENED,   /* values: the audited selections; number: audits left */
	EV_FAILED,   /* value: 1 if the ballot may have been cast */
	/* from the client of a gateway */
	EV_OUTCOME, /* number: enum session_outcome; tracker or NULL; text: a check code */
	EV_NEWS,    /* nothing was locked; number: the place of a contest with a new notice */
	EV_CHECKED, /* values: the selections in the recorded ballot; number: its style */
	EV_COUNT
};

/* What the chain and the spool record about a credential. */
struct session_found {
	uint16_t style;
	uint32_t weight;                  /* 0: not known */
	uint64_t fingerprint;
	const uint8_t *live_tracker;      /* of its live ballot, or NULL */
	const uint8_t *waiting_tracker;   /* of an unpublished ballot cast here, or NULL */
	/* The voter's order: position i of a contest shows option i + shift[i], modulo the number of
	 * named options.  All zeros give the manifest's order. */
	uint8_t shift[LIMIT_STYLE_CONTESTS][LIMIT_OPTIONS];
	bool is_refused;                  /* the nodes currently refuse that waiting ballot */
	const struct election_notice *notices;   /* borrowed until the voter has left */
	size_t notices_len;
	bool may_miss_notices;            /* the chain has more notices than are kept */
};

/* Records the order of the `named` options in the contest at `place`. */
void session_found_order(struct session_found *f, uint16_t place, const uint16_t *order,
                         uint16_t named);

struct session_event {
	enum session_event_kind kind;
	uint64_t now_ms;                     /* monotonic */
	uint32_t number;
	uint32_t value;
	uint32_t closes;                     /* closing time, in minutes since 1970; 0: unchanged */
	const char *text;                    /* borrowed */
	size_t text_len;
	const uint32_t *values;              /* borrowed */
	size_t values_len;
	const uint8_t *tracker;              /* 32 bytes, borrowed */
	const char *smart;                   /* the ballot's Belenios tracker, borrowed; or NULL */
	const struct session_found *found;   /* borrowed */
};

/* Requests to the booth.  If several are set, they are carried out in this order. */
enum session_effect {
	EFFECT_LOOKUP = 1 << 0,   /* look session->code up on the roll */
	EFFECT_OLD = 1 << 1,      /* check session->code against the live ballot's slip */
	EFFECT_LOCK = 1 << 2,     /* encrypt and prove session_selections; write the top half */
	EFFECT_CAST = 1 << 3,     /* sign, store, submit; reply once a receipt is verified */
	EFFECT_TEST = 1 << 4,     /* open the ballot for an audit, sign and store */
	EFFECT_VOID = 1 << 5,     /* void the locked ballot */
	EFFECT_LATE = 1 << 6,     /* no receipt yet: say so on the slip, and keep trying */
	EFFECT_FORGET = 1 << 7,   /* the voter has left: wipe their data */
	EFFECT_CALL = 1 << 8      /* signal for a poll worker; there is no reply */
};

#endif
