/*
 * display.h: what the window (window.h) shows, and the user's place in it.  display.c changes it by
 * records, display_keys.c by keys, and the two draw_ files put it on the screen.
 */
#ifndef KALPIS_JOIN_SCREEN_DISPLAY_H
#define KALPIS_JOIN_SCREEN_DISPLAY_H

#include "common/prompt/frame.h"
#include "common/prompt/line_edit.h"
#include "common/view/pane.h"

/* The records that describe the election.  They take effect together, at DISPLAY_END. */
enum {
	DISPLAY_HEAD = FRAME_VIEW, /* text: title, stage, user; number: the step */
	DISPLAY_PANEL,             /* text: its title, the public page's address */
	DISPLAY_TURNOUT,           /* text: a sentence; number: votes; style: voters */
	DISPLAY_COMPUTER,          /* text: name, role, state; style; number: a computer_mark */
	DISPLAY_PART,              /* number: the display_part that the following lines belong to */
	DISPLAY_TEXT,              /* style: a style, plus STYLES times a sign; number: the indent */
	DISPLAY_BAR,               /* text: name, value; style; number: per mille */
	DISPLAY_END
};

enum display_part { PART_PANEL, PART_ACTION, PART_HELP, PART_OBSTACLES };
enum computer_mark { MARK_WORKS, MARK_ABSENT, MARK_TROUBLE };
enum { DISPLAY_COMPUTERS = 64, DISPLAY_PRINTED_SERIAL = 1 };

struct shown_computer {
	struct phrase name, role, state;
	enum style style;
	enum computer_mark mark;
	struct pane obstacles;
};

struct shown_election {
	struct phrase title, stage, user, panel_title, url, turnout;
	int step, votes, voters;
	struct shown_computer computer[DISPLAY_COMPUTERS];
	int computers;
	struct pane part[PART_OBSTACLES];
};

struct shown_item {
	char *label, *value, *answer;
	bool is_movable;
	struct pane details;
};

struct shown_items {
	struct shown_item *item;
	int count;
};

enum display_state {
	DISPLAY_WORKING, /* nobody reads the keyboard */
	DISPLAY_ASKING,
	DISPLAY_HIDING, /* the asker reads the keyboard */
	DISPLAY_LENT    /* another program has the terminal */
};

struct shown_question {
	enum question_form form;
	uint32_t serial;
	char heading[QUESTION_BYTES], text[QUESTION_BYTES];
	struct shown_items items;
	size_t lines; /* of the page, when it was asked */
	int current;  /* -1: the field */
	bool has_back, has_earlier, has_field, continues_list;
	bool has_preset, is_preset_selected; /* typing replaces a selected text */
	bool is_read;                        /* the end of the page has been on the screen */
	struct line_edit line;
};

enum display_overlay { OVERLAY_NONE, OVERLAY_MENU, OVERLAY_HELP };

/* All zeros is an empty screen. */
struct display {
	enum display_state state;
	struct shown_election now, arriving;
	struct pane *arriving_part;
	struct phrase title; /* of the dialogue's page */
	struct phrase code;  /* the address in its QR code, or "" */
	struct pane page;
	size_t answered,
		first_asked; /* lines before the last answer; before its question's first try */
	bool keeps_lines;
	struct phrase printed;      /* an unfinished line */
	struct shown_items offered; /* for the next question */
	struct shown_question q;
	enum display_overlay overlay;
	int scroll, help_scroll, page_rows;
	uint64_t working_since_ms;
	uint64_t revealed_ms; /* when the result appeared; UINT64_MAX until it is drawn */
};

void display_apply(struct display *d, const struct frame_record *r);
/* Call when the question has been answered, or is withdrawn. */
void display_end_question(struct display *d);
/* Returns the text in a field that has not been entered, or "". */
const char *display_unfinished(const struct display *d);
/* Prints what has been said since the last question, for a terminal without the full screen. */
void display_print_rest(const struct display *d);

/* Returns true if the key has made a reply. */
bool display_press(struct display *d, struct frame_reply *out, int key);

/* Returns true if the picture moves, and should soon be drawn again. */
bool display_draw(struct display *d);

/* --- for draw_frame.c ------------------------------------------------------------------------ */

/* Draws the pane at *scroll, which it keeps in range.  Returns whether its end is visible. */
bool draw_scrolled(const struct pane *p, struct pane_box box, int *scroll);
/* Draws the question's field in the box's first row. */
void draw_field(const struct shown_question *q, struct pane_box box);
/* Draws the items, scrolled to the current one.  Returns the rows of all. */
int draw_items(const struct shown_question *q, struct pane_box box);
/* Draws a dialogue's page and question.  Returns the keys that work there. */
struct phrase draw_dialogue(struct display *d, struct pane_box box);

#endif
