/*
 * prompt.h: menus, fields and forms.  A dialogue is written once: it appears inside the full screen
 * of `kalpis join` (frame.h) if there is one, and otherwise line by line.
 *
 * A page is a title, whatever talk_say has said since, and one question.  All texts are passed
 * translated.  Each question returns ST_OK, ST_AGAIN for Back, or ST_DENIED if the user quits.  Its
 * answer is saved and replayed as talk_ask's is (saved_answers.h), and is never the user's secret
 * words.
 */
#ifndef KALPIS_PROMPT_PROMPT_H
#define KALPIS_PROMPT_PROMPT_H

#include "common/prompt/notices.h"

#include <stddef.h>

/* Begins an empty page.  Line mode prints the title, unless it is that of the last page. */
void prompt_page(const char *title);
/* Puts the name of a new election, or NULL for none yet, into the full screen's title bar. */
void prompt_name_election(const char *name);
/* Is the dialogue inside the full screen?  There, a page is said again before each question.  Line
 * mode should say only what has changed. */
bool prompt_is_full(void);

/* Between these two, the full screen offers Escape as Back at questions that have none of their
 * own, such as talk_ask's.  They fail then, and the caller returns to its earlier question. */
void prompt_allow_back(void);
bool prompt_went_back(enum status st);

struct prompt_item {
	const char *label;
	const char *value;      /* or NULL: shown beside the label */
	const char *word;       /* or NULL: typing this chooses the item, as its number does */
	struct notices details; /* borrowed: lines below the label */
	bool is_movable;        /* by the keys + - and Delete, or by "up 3", "down 3" and "delete 3" */
};

enum prompt_verb { PROMPT_CHOOSE, PROMPT_MOVE_UP, PROMPT_MOVE_DOWN, PROMPT_DELETE, PROMPT_TYPED };

struct prompt_menu {
	const char *question;
	const struct prompt_item *items;
	size_t count;
	/* In: the item that Enter chooses, or `count` for none.  Out: the item that was chosen. */
	size_t current;
	/* Any other answer is returned in `typed`, with PROMPT_TYPED.  That includes "" if there is no
	 * current item. */
	bool takes_text;
	bool continues_list;   /* see prompt_field */
	const char *heading;   /* or NULL: takes the place of the question on the full screen */
	bool confirms_page;    /* the full screen asks only once the page has been read to its end */
	enum prompt_verb verb; /* out */
	char typed[TALK_LINE]; /* out */
};

/* Line mode numbers the items from 1, and does not repeat a list that has not changed. */
MUST_USE enum status prompt_menu(struct prompt_menu *m);

/* Edits `text`, which holds the preset value or "", and changes only with ST_OK.  In line mode,
 * Enter keeps the value, "-" empties it, and "back" is Back.  With `continues_list`, lines that
 * were pasted with the previous answer are taken, as by talk_ask_next. */
MUST_USE enum status prompt_field(char text[static TALK_LINE], const char *question,
                                  bool continues_list);

struct prompt_cell {
	const char *label;
	const char *note; /* or NULL: what is wrong with the text */
	char text[TALK_LINE];
};

/* Edits a column of fields, beginning at *current.  Enter moves down, and finishes in the last
 * field; Up and Down move freely.  Line mode asks for one after the other, and "back" moves up.
 * The cells keep what was typed, whatever is returned. */
MUST_USE enum status prompt_form(struct prompt_cell *cells, size_t count, size_t *current,
                                 const char *question);

/* On the full screen, begins a page whose lines stay after a question has been answered. */
void prompt_keep_page(const char *title);
/* Between these two, Enter makes standard input readable, so that the caller can poll for it and
 * for something else.  Both discard what has been typed. */
void prompt_begin_wait(void);
void prompt_end_wait(void);

#endif
