/*
 * screen.h: what a person sees or hears, as a list of texts and items: what every face of the
 * kiosk shows (kiosk.md).
 *
 * Every screen answers the same questions in the same order: where am I (election, progress), what
 * is asked (title, ask), what is there (lines, items), how do I stand (status), and what comes next
 * (the item of PLACE_NEXT).
 *
 * Invariant: a function of the session alone.  items are those of session_menu, in its order.  All
 * of our own wording is in the words_*.c beside this, and is translated (common/words/words.h); no
 * word of cryptography is in it.  A screen is secret: it shows choices.
 */
#ifndef KALPIS_SCREEN_SCREEN_H
#define KALPIS_SCREEN_SCREEN_H

#include "voter-client/kiosk/session/session.h"

enum {
	SCREEN_LINES_MAX = 16 + 4 * LIMIT_STYLE_CONTESTS,
	/* Every name of every option of a style may be on one screen twice; those of the contest at
	 * hand more often, with their costs, lists, categories and descriptions.  Each
	 * category also has up to two sentences. */
	SCREEN_TEXT_BYTES = (2 * LIMIT_BALLOT_CIPHERTEXTS + 5 * LIMIT_STYLE_CONTESTS +
	                     12 * LIMIT_OPTIONS) * (LIMIT_TEXT_BYTES + 32) +
	                    (2 * OUTCOME_CATEGORIES_MAX + 8) * (LIMIT_TEXT_BYTES + 160) +
	                    LIMIT_NOTICES * (LIMIT_REPORT_TEXT + 64)
};

/* Descriptions are copied only to a contest's screen, which does not name other contests' options.
 * Long texts therefore fit in the space for those names. */
_Static_assert(2 * LIMIT_BALLOT_CIPHERTEXTS * (LIMIT_TEXT_BYTES + 32) >= LIMIT_MANIFEST_BYTES,
               "a screen must hold all long texts of a contest");

enum line_role {
	LINE_PLAIN,
	LINE_STRONG,      /* must not be missed */
	LINE_WARN,        /* something is amiss */
	LINE_NUMBER,      /* the number of a ballot */
	LINE_FACT,        /* a name, and what it is: text, value */
	LINE_CONTEST      /* the title of a contest; the facts behind it are its own */
};

struct screen_line {
	enum line_role role;
	const char *text;
	const char *value;        /* LINE_FACT */
};

/* A text may have a short form for small screens; NULL: there is none, or need be none. */
struct screen_item {
	enum menu_kind kind;
	enum menu_place place;
	const char *text;
	const char *brief;
	const char *detail;       /* what it does, or what belongs to it; may hold "\n"; NULL: none */
	const char *detail_brief;
	const char *detail_lines; /* a ranking with one rank on each line, for where it fits; or NULL */
	uint32_t slot;            /* as in the menu */
	bool is_marked;           /* chosen */
	bool is_shut;             /* it can have no more as things stand */
	bool has_points;          /* it has a plus and a minus */
	uint32_t rank;            /* its place in the voter's order, from 1; 0: none */
	uint32_t points;
	uint32_t points_max;      /* that it can have */
	const char *standing;     /* the same in words: "2 of 5" */
	bool is_flagged;          /* needs attention */
	enum session_command command;
};

/* A large sign, seen from afar.  It says nothing that the title does not say. */
enum screen_sign { SIGN_NONE, SIGN_VOTED, SIGN_NOT_VOTED, SIGN_LOOK };

struct screen {
	enum session_at at;
	enum session_over over;
	const char *language;     /* for words_in: what a face adds speaks it, too */
	const char *banner;       /* "REHEARSAL", or NULL */
	const char *election;     /* its title */
	uint16_t step, steps;     /* how far the voter has come; steps is 0 without a voter */
	const char *progress;     /* "Question 1 of 2", or NULL */
	const char *title;        /* never NULL */
	const char *ask;          /* what is asked, or NULL */
	const char *ask_brief;
	bool asks_below;          /* the item of PLACE_ASK is the status, not the title */
	enum screen_sign sign;
	/* The ballot so far, for the edge of a wide screen: title, and how the contest stands. */
	uint16_t so_far_len;
	struct screen_line so_far[LIMIT_STYLE_CONTESTS];
	uint16_t here;            /* which of them is at hand */
	uint16_t lines_len;
	struct screen_line line[SCREEN_LINES_MAX];
	uint16_t items_len;
	struct screen_item item[MENU_MAX];
	uint16_t focus;           /* < items_len, or 0 */
	bool on_minus;            /* of the focused option */
	bool has_just_chosen;     /* that option, so selecting it again does not remove it */
	bool select_goes_on;      /* it leads to the next screen instead */
	uint16_t top;             /* an item on the page that is shown of a long list */
	const char *status;       /* how the person stands, or a message; NULL for none */
	const char *status_brief;
	const char *warning;      /* about the choices in this contest, or NULL; status includes it */
	bool is_message;          /* status answers the last act: a refusal, or a mistake */
	const char *field;        /* what was typed so far, where a code is asked for; else NULL */
	uint16_t field_len;       /* characters that the whole code has */
	uint16_t field_group;     /* characters of a group */
	uint16_t caret;           /* where the next one goes */
	uint16_t wrong_at;        /* the place that was found wrong, from 1; 0: none */
	uint32_t seconds_left;    /* "are you still there?"; 0: no time runs */
	uint32_t seconds;         /* that there were */
	uint8_t switches;         /* 1 or 2 in place of a keyboard, or 0; the full screen sets it */
	bool is_heard;            /* all of it is read aloud */
	bool is_waiting;          /* nothing can be done but wait */
	const char *code;         /* for a telephone that photographs the screen; NULL: none */
	const char *code_brief;   /* of fewer letters */
	bool is_calm;             /* the voter may be away, or has left: no choice is shown */
	size_t text_len;
	char text[SCREEN_TEXT_BYTES];   /* what the pointers point into, besides constants */
};

/* Write the screen of this session.  out is large and secret. */
void session_screen(const struct session *s, struct screen *out);
/* What the voter must now do with a ballot paper, in their language; NULL: nothing. */
const char *screen_paper_advice(const struct session *s);
/* Wipe what was used of it. */
void screen_wipe(struct screen *s);

#endif
