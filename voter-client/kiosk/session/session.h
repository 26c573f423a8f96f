/*
 * session.h: what passes between one voter and the kiosk, as a pure machine (kiosk.md).
 *
 * session_step(session, event) changes the session and says what the shell is to do; the shell
 * answers with further events.  session_screen (screen.h) says what the person sees.  No files, no
 * network, no clock: time comes with the events.
 *
 *	[START ->] CREDENTIAL [-> BALLOT] [-> OLD_SLIP] -> CONTEST 1..n -> REVIEW -> lock -> DECIDE
 *	    DECIDE -> cast -> END            DECIDE -> test -> OPENED -> yes -> CONTEST 1 ...
 *	    DECIDE -> change (this one is void) -> REVIEW, with the same choices
 *
 * With a paper record, DECIDE also asks whether the ballot paper is right.
 *
 * Help and settings, the letters of a long list, and the questions "stop?" and "still there?" lie
 * over all this (enum session_over) and lead back to where the voter was, with every choice.
 *
 * A test makes the ballot public, so a person is asked to confirm it.  A script is asked only in a
 * Belenios election, where a ballot also names its credential (belenios.md).
 *
 * Invariants: nothing that was chosen is ever unchosen but by the voter's own act; no contest holds
 * more than its rule allows; every LOCK effect is followed by exactly one of CAST, TEST and VOID;
 * END_VOTED is reached by EV_CAST alone; whoever has a ballot that waits makes no other; whoever is
 * idle is cleared; from END on the session holds no choice and no code; the next voter finds the
 * settings that the kiosk began with.
 *
 * A session is secret: it lives in memory of mem_secret_alloc.
 */
#ifndef KALPIS_SESSION_SESSION_H
#define KALPIS_SESSION_SESSION_H

#include "common/ballot/ballot.h"
#include "common/ballot/second_device.h"
#include "common/count/ranking.h"
#include "common/define/credential.h"
#include "common/define/manifest.h"
#include "common/rules/election.h"
#include "crypto/belenios/belenios.h"
#include "crypto/belenios/belenios_credential.h"
#include "voter-client/kiosk/session/menu.h"
#include "voter-client/kiosk/session/session_event.h"
#include "voter-client/kiosk/session/session_remote.h"
#include "voter-client/kiosk/session/session_settings.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
	SESSION_TYPED_MAX = CREDENTIAL_CODE_TYPED_MAX,
	SESSION_IDLE_MS = 180000,       /* until "Are you still there?" */
	SESSION_WARN_MS = 45000,        /* from there until the choices are cleared */
	/* So long the number of a locked ballot can be copied; then "Are you still there?", and then
	 * somebody is called. */
	SESSION_CALL_MS = 120000,
	SESSION_PATIENCE_MS = 10000,    /* for a receipt, until "recorded, waiting" */
	SESSION_END_MS = 60000,         /* so long after the last key the last screen stays */
	SESSION_SLIP_MS = 300000,       /* or so long, while the slip is not out */
	SESSION_PROOF_CHARS = 4,        /* of the card's code, to go on after that call */
	SESSION_VALUES = LIMIT_BALLOT_CIPHERTEXTS + LIMIT_STYLE_CONTESTS * (RANKING_OPTIONS_MAX + 1),
	SESSION_NO_END = 1 << 20,       /* minutes: nothing is known that ends the vote */
	SESSION_LETTERS_MAX = 48        /* with more than so many first letters there is no "find" */
};

_Static_assert((int)LIMIT_STYLE_CONTESTS + 4 <= (int)MENU_MAX, "a review is a menu");
_Static_assert((int)LIMIT_STYLE_CONTESTS <= 64, "contests that were seen are bits");

#define SESSION_SWITCH_KEYS "12"
#define SESSION_VOICE_KEYS "Mm"

struct screen;

/* The poll worker's own screens, which lie over all others (OVER_STAFF): written elsewhere. */
struct session_staff {
	void *ctx;
	/* What can be focused now. */
	void (*menu)(void *ctx, struct menu *out);
	/* An item was chosen, or something typed (item is NULL).  False: the staff screen is done. */
	bool (*act)(void *ctx, const struct session_event *event, const struct menu_item *item);
	/* Are keys letters now, and not commands? */
	bool (*is_typing)(void *ctx);
	/* Texts and items, as session_screen writes them. */
	void (*screen)(void *ctx, struct screen *out);
};

struct session_config {
	const struct manifest *manifest;   /* borrowed */
	struct session_settings first;     /* what each voter begins with */
	struct session_abilities can;
	const struct session_staff *staff;   /* borrowed; NULL: this kiosk has none */
	const struct session_remote *remote; /* borrowed; NULL: a registered kiosk */
	bool prints_nothing;               /* no slips: voters copy the number of their ballot */
	bool lacks_printer; /* this election needs one, or another kind: not in service */
	const char *page;                  /* of the election, borrowed; NULL: none */
	const char *hall_page;             /* on the hall's network, borrowed; NULL or "": none */
	bool has_start;                    /* AT_START comes first; else AT_CREDENTIAL */
	bool starts_with_code;             /* a full screen that waits for voters at AT_CREDENTIAL */
	bool may_leave;                    /* between voters CMD_STOP gives the window back (run.h) */
	bool has_no_print;                 /* no card fingerprint is compared: no AT_BALLOT */
	bool shows_ballot;                 /* AT_BALLOT all the same, for its district or its text */
	bool is_meeting;                   /* there is a chair, and no poll worker */
	uint16_t kiosk;                    /* number, as registered */
	uint32_t idle_ms;
	uint32_t warn_ms;
	uint32_t call_ms;                  /* 0: SESSION_CALL_MS */
	uint32_t patience_ms;
	uint32_t end_ms;
};

enum session_at {
	AT_OUT = 0,       /* not in service: see service */
	AT_START,         /* between voters: languages, size, colours */
	AT_CREDENTIAL,    /* asks for the code on the card */
	AT_LOOKUP,        /* waits for EV_FOUND or EV_UNKNOWN */
	AT_BALLOT,        /* "this is your ballot" */
	AT_OLD_SLIP,      /* revote: asks for the secret code of the slip before */
	AT_OLD_CHECK,     /* waits for EV_OLD_GOOD or EV_OLD_BAD */
	AT_CONTEST,
	AT_REVIEW,
	AT_LOCKING,       /* waits for EV_LOCKED, EV_UNPRINTED or EV_FAILED */
	AT_DECIDE,        /* cast or test */
	AT_CASTING,       /* waits for EV_CAST, EV_REJECTED or EV_FAILED; EV_SIGNED before */
	AT_TESTING,       /* waits for EV_OPENED or EV_FAILED */
	AT_OPENED,        /* a test was opened: not voted yet */
	AT_END,           /* the last screen */
	AT_COUNT
};

enum session_service {
	SERVICE_READY = 0,
	SERVICE_STARTING,        /* the chain is being read */
	SERVICE_NOT_OPEN,        /* the election is not open yet */
	SERVICE_CLOSED,          /* it is closed, or its closing time has come */
	SERVICE_NOT_REGISTERED,  /* this kiosk is not on the chain */
	SERVICE_TESTS_USED,      /* the quota of tests is used up: locks no further ballot */
	SERVICE_UNREACHABLE,     /* the nodes do not answer */
	SERVICE_BROKEN,          /* a disk, key or memory failed */
	SERVICE_CANCELLED,       /* trustees called the whole election off */
	SERVICE_PAUSED,          /* a poll worker paused voting at this kiosk */
	SERVICE_NO_PAPER,        /* no slip can be printed */
	SERVICE_NO_PRINTER,      /* and none ever: this election needs them */
	SERVICE_COUNT
};

enum session_end {
	END_VOTED = 0,   /* a verified receipt is in hand */
	END_RECORDED,    /* kept here and sent; no receipt yet */
	END_KEPT,        /* this card's ballot of before is kept here, and was not made again */
	END_REJECTED,    /* the nodes do not take the ballot */
	END_LATE,        /* not any more: it was locked in time, and waits here for officials */
	END_VOIDED,      /* locked, then idle */
	END_CLEARED,     /* idle before the lock */
	END_MISSED,      /* the polls closed before the lock */
	END_STOPPED,     /* the voter left without voting */
	END_ELSEWHERE,   /* the ballot paper was wrong, and the voter goes to another machine */
	END_NOT_MINE,    /* "no, this is not my ballot" */
	END_USED,        /* this credential has voted, and may not again */
	END_TEST_LEFT,   /* left after a test, without voting */
	END_TEST_FAILED, /* the same, after a test that failed */
	END_BROKEN,      /* and nothing was cast */
	END_UNSURE,      /* the same, while a ballot was cast: the disk may have it or not */
	END_REMOTE,      /* see `outcome` */
	END_COUNT
};

/* What a test has shown.  A dishonest machine also misreports what was chosen, so only the voter
 * can say that the two agree. */
enum session_test {
	TEST_ASKED = 0, /* is this what you chose? */
	TEST_CONFIRMED, /* yes: the voter still has to look the ballot up */
	TEST_FAILED     /* no, or the machine itself found a difference */
};

/* The ballot paper of a paper record.  UNREAD, WRONG and RIGHT apply only at AT_DECIDE and, once
 * the ballot is cast, at AT_END; anywhere else the voter holds a paper that does not count. */
enum session_paper {
	BALLOT_PAPER_NONE = 0, /* none was printed in this visit */
	BALLOT_PAPER_UNREAD,
	BALLOT_PAPER_WRONG, /* the voter has just said so */
	BALLOT_PAPER_RIGHT, /* in line mode, the voter has said so without casting yet */
	BALLOT_PAPER_VOID   /* the voter has cancelled its ballot, and gets a slip that says so */
};

/* The end of the voter's paper slip. */
enum session_slip {
	SLIP_OUT = 0,       /* or there is none */
	SLIP_COMING,
	SLIP_STUCK          /* somebody must see to the printer */
};

/* A message to the person.  It stands until their next act. */
enum session_notice {
	NOTICE_NONE = 0,
	NOTICE_CODE_SHORT,      /* number: how many characters were typed; too few, or too many */
	NOTICE_CODE_STRANGE,    /* number: where a character is that no code has */
	NOTICE_CODE_WRONG,      /* mistyped; number: where (1..24), or 0 */
	NOTICE_UNKNOWN,         /* the code is not one of this election */
	NOTICE_OVER,            /* it was one: the card was replaced, or struck from the list */
	NOTICE_OLD_BAD,         /* not the secret of that ballot */
	NOTICE_FULL,            /* number: how many are allowed */
	NOTICE_POINTS_GONE,     /* number: how many points there are in all */
	NOTICE_TOO_MANY,        /* a whole answer; number: how many choices or points there are */
	NOTICE_EACH_FULL,       /* number: how many one option may have */
	NOTICE_BLANK_FIRST,     /* the contest was left blank: take that back first */
	NOTICE_CHOICES_FIRST,   /* there are choices: take them back before leaving it blank */
	NOTICE_TOO_FEW,         /* number: how many are needed */
	NOTICE_SEE_ALL,         /* the review comes after every contest was seen */
	NOTICE_NOT_UNDERSTOOD,  /* what was typed is nothing that can be done here */
	NOTICE_NO_POINTS,       /* there is no point to take back; number: of which option */
	NOTICE_PROOF_BAD,       /* not the last letters of this voter's code */
	NOTICE_NO_SLIP,         /* it could not be printed: nothing is locked */
	NOTICE_QUESTION,        /* the focus is on the question, where nothing is chosen */
	NOTICE_CLOSED,          /* the polls have closed, and the voter may finish */
	NOTICE_HURRY,           /* number: minutes that are left to vote */
	NOTICE_CHOSEN,          /* the option was chosen twice in a row, and stays chosen */
	NOTICE_ERASE,           /* the button that erases the code was selected once */
	NOTICE_FIRST,           /* in a ranked contest: it is the first choice already */
	NOTICE_LAST,            /* or the last choice */
	NOTICE_NEWS,            /* officials published a notice while the voter was choosing */
	NOTICE_COUNT
};

/* What the person's last act did to a contest: what a voice says, and a screen shows by itself. */
enum session_deed { DEED_NONE, DEED_CHOSEN, DEED_TAKEN_AWAY, DEED_GIVEN, DEED_TAKEN_BACK,
	                DEED_MOVED };

/* A screen in front of the one below.  It leads back. */
enum session_over {
	OVER_NONE = 0,
	OVER_STOP,       /* stop without voting? */
	OVER_STILL,      /* are you still there? */
	OVER_TEST,       /* a test makes the ballot public: test anyway? */
	OVER_HELP,       /* help and settings */
	OVER_FIND,       /* the first letters of a long list */
	OVER_FOUND,      /* the names with the letter that was chosen */
	OVER_CALL,       /* a locked ballot was left alone: please call a poll worker */
	OVER_PROOF,      /* from there: the last letters of the voter's code */
	OVER_CALLED,     /* the voter asked for a poll worker */
	OVER_READ,       /* the names that have a statement */
	OVER_STATEMENT,  /* one of these statements */
	OVER_STAFF       /* the poll worker's own screen */
};

struct session {
	struct session_config c;
	struct session_settings set;
	uint32_t repeats;                 /* changes when the whole screen is to be said again */
	uint32_t spells;                  /* how often CMD_SPELL was asked for */
	enum session_at at;
	enum session_service service;
	uint32_t loaded_percent;          /* of the chain, with SERVICE_STARTING; 0: not shown */
	bool has_no_paper;                /* no ballot can be locked now */
	enum session_slip slip;
	enum session_paper paper;
	uint32_t minutes_left;            /* of EV_LEFT */
	bool is_over;                     /* the same: nodes take no ballot that is locked now */
	uint32_t closes;                  /* the same; trustees may extend what the manifest says */
	uint32_t hurried;                 /* the voter was told when so many were left */
	enum session_end end;
	enum session_outcome outcome;
	enum session_over over;
	struct menu_item behind;          /* what had the focus before another screen lay over it */
	enum session_over under;          /* what lies below OVER_STILL */
	uint16_t under_focus;
	enum session_notice notice;
	uint32_t notice_number;
	enum session_deed deed;
	uint16_t deed_option;             /* of the contest at hand */
	uint64_t touched_ms;              /* the person's last act */
	uint64_t called_ms;               /* when a locked ballot was found alone */
	uint64_t since_ms;                /* when `at` began */
	uint64_t now_ms;                  /* of the last event */
	uint16_t focus;
	uint16_t over_focus;
	uint16_t top;                     /* an item on the page of the list that is shown */
	uint16_t over_top;
	bool on_minus;                    /* of the option that has the focus */
	bool has_just_chosen;             /* that option, and the focus has not moved since */
	bool may_erase;                   /* NOTICE_ERASE was shown, and nothing was typed since */
	bool has_keyboard;                /* a character was typed that no switch or shortcut sends */
	uint32_t letter;                  /* OVER_FIND: the letter looked at, a code point */

	/* The voter: secret, wiped at the end. */
	char typed[SESSION_TYPED_MAX + 1];
	size_t typed_len;
	size_t caret;                     /* where the next letter goes; it takes the place of one */
	bool has_gap;                     /* letters were deleted there: the next ones are inserted */
	/* The last keys, with all that no code has: a scanner may have another layout. */
	char keys[2 * SESSION_TYPED_MAX];
	size_t keys_len;
	size_t wrong_at;                  /* the place that was found wrong, from 1; 0: none */
	struct credential_code code;
	char belenios_code[BELENIOS_CODE_TEXT];   /* instead, where the card's is one of Belenios */
	char proof[SESSION_PROOF_CHARS + 1];      /* the last characters of the card's code */
	uint16_t style;
	uint32_t weight;                  /* on the roll; 0: not known */
	uint8_t shift[LIMIT_STYLE_CONTESTS][LIMIT_OPTIONS];   /* see session_event.h */
	char fingerprint[CREDENTIAL_FINGERPRINT_TEXT];
	const struct election_notice *notices;   /* borrowed; of all contests */
	size_t notices_len;
	bool may_miss_notices;
	bool has_live;
	char live_tracker[BALLOT_TRACKER_TEXT];
	uint16_t place;                   /* contest at hand: its place in the style */
	bool from_review;
	bool in_order;                    /* of a ranked contest the last page: the voter's order */
	bool tested;                      /* a ballot of this session was tested */
	enum session_test test;           /* at AT_OPENED */
	bool sees_all;                    /* of a test: CMD_ALL */
	bool shows_details;               /* CMD_DETAILS */
	uint16_t statement;               /* OVER_STATEMENT: of this option */
	bool no_tests_left;
	uint64_t seen;                    /* bit p: the contest at place p was shown */
	/* Slots as in the ballot; where a contest is ranked the blank flag, then for each option its
	 * place in the voter's order, from 1. */
	uint32_t value[SESSION_VALUES];
	uint32_t opened[LIMIT_BALLOT_CIPHERTEXTS];   /* what the opening of a test says */
	char tracker[BALLOT_TRACKER_TEXT];           /* of the locked ballot */
	char smart[BELENIOS_HASH_TEXT];              /* what Belenios calls it, once signed, or "" */
	char check_code[SECOND_DEVICE_CODE_CHARS + 1];   /* of OUTCOME_CHECK_CODE */
	bool has_voted_before;            /* the last screen: an earlier ballot of this card counts */
};

/* Out of service (SERVICE_STARTING).  c is copied. */
void session_init(struct session *s, const struct session_config *c);
/* One event.  What makes no sense in this state changes nothing.  Returns enum session_effect. */
unsigned int session_step(struct session *s, const struct session_event *event);
/* Is it an election that belenios-tool can verify?  Codes are typed as Belenios has them. */
bool session_is_belenios(const struct session *s);
/* Does it wait for the shell?  Then it takes nothing from the person. */
bool session_is_waiting(const struct session *s);
/* Is the voter being asked whether the ballot paper is right? */
bool session_asks_paper(const struct session *s);
/* Do characters go into a code? */
bool session_is_typing(const struct session *s);
/* Has a card's code been typed completely, and without a mistake? */
bool session_has_whole_code(const struct session *s);
/* With starts_with_code, the keys of the switches ("1" and "2") and of the voice ("M") could also
 * begin a code.  So they are typed twice, and act at the third press.  Returns how often one of
 * `keys` has been pressed so far, or 0 if anything else was typed. */
size_t session_shortcut_presses(const struct session *s, const char *keys);
/* Is `c` the third press of one of these keys? */
bool session_is_shortcut(const struct session *s, const char *keys, char c);
/* Has the voter just completed a contest, so that selecting again leads on? */
bool session_select_goes_on(const struct session *s);
/* The characters that the code asked for can have, and how many it has. */
const char *session_alphabet(const struct session *s);
size_t session_code_len(const struct session *s);
/* Until the choices are deleted or the ballot becomes void, once the person was warned; else 0. */
uint32_t session_seconds_left(const struct session *s);
/* Is a voter in front of it? */
bool session_has_voter(const struct session *s);
/* Do both ask the same question, so that it need not be said again? */
bool session_is_same_screen(const struct session *a, const struct session *b);
/* Is the command among what can be focused now? */
bool session_offers(const struct session *s, enum session_command command);
/* What can be focused now, in order. */
void session_menu(const struct session *s, struct menu *out);
/* The place in the menu where the focus is. */
uint16_t session_focus(const struct session *s);
/* An item on the page of a long list that is shown. */
uint16_t session_top(const struct session *s);
/* Does what a test opened differ from what was chosen, in this contest or in any? */
bool session_differs(const struct session *s, uint16_t place);
uint16_t session_differences(const struct session *s);
/* The first letters of all words of the contest's names, in order.  Returns how many; 0 where
 * looking for a letter is of no use. */
size_t session_letters(const struct session *s, uint32_t out[static SESSION_LETTERS_MAX]);
/* Does a name of the contest at hand have a word with this letter? */
bool session_has_letter(const struct session *s, uint16_t option, uint32_t letter);
/*
 * The numbers to encrypt, one for each ciphertext of the style: as chosen, and blank where nothing
 * was chosen, something must be, and blank is allowed.  out has room for the style's.  Returns how
 * many.  Secret.
 */
size_t session_selections(const struct session *s, uint32_t *out);

/* Does this option of the current contest have a description or a link? */
bool session_has_statement(const struct session *s, uint16_t option);
/* Are the current contest's statements too long for its list, so that they open one at a time? */
bool session_opens_statements(const struct session *s);
/* Is any of them that long, whether or not the kiosk can open it? */
bool session_has_long_statement(const struct session *s);

/* Is the ballot still being sent from the last screen, so that leaving may lose it? */
bool session_is_sending(const struct session *s);
/* Does the way on lead to the page with the voter's order? */
bool session_leads_to_order(const struct session *s);

#endif
