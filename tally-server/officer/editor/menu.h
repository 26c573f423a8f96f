/*
 * menu.h: the menus and fields of the organiser's dialogue.  Since each answer is saved, also Back,
 * an interrupted dialogue replays to the same place (saved_answers.h).
 *
 * Each question returns ST_OK, ST_AGAIN for Back, or ST_DENIED if the user quits.
 * Invariant: a question's text names its subject, because saved answers are found by that text.
 */
#ifndef KALPIS_OFFICER_EDITOR_MENU_H
#define KALPIS_OFFICER_EDITOR_MENU_H

#include "common/define/arena.h"
#include "common/prompt/notices.h"
#include "common/prompt/prompt.h"

enum { MENU_ITEMS = LIMIT_OPTIONS + 24 };

/* All zeros is an empty menu.  Enter chooses its first item, unless `current` is set. */
struct menu {
	struct prompt_item item[MENU_ITEMS];
	const char *keyword[MENU_ITEMS]; /* in English, which works in every language; or NULL */
	size_t count, current;           /* as in struct prompt_menu */
	const char *title;               /* of the page; translated */
	struct notices above;            /* not shown during a replay */
	const char *question;
	const char *format; /* of the question, in English */
	bool takes_text;    /* any other text is an answer, with PROMPT_TYPED */
	bool is_skipped;    /* nobody is asked: a saved answer counts, or else Enter */
	/* Enter confirms all that is above the current item, so the full screen has it read first. */
	bool is_review;
	bool is_replayed;   /* out */
	enum prompt_verb verb;
	char text[TALK_LINE]; /* out: the other text */
	struct arena arena;
};

/* Begins a page of the full screen.  In line mode, the questions name their subject. */
void menu_page(const char *title);

/* Formats a text that lives as long as the menu.  It does not translate. */
__attribute__((format(printf, 2, 3))) const char *menu_print(struct menu *m, const char *format,
                                                             ...);
/* Appends `more` to such a text, which may be NULL, with `between` them. */
void menu_append(struct menu *m, const char **text, const char *between, const char *more);
struct prompt_item *menu_add(struct menu *m, const char *keyword, const char *label);
/* Adds a translated line below an item. */
void menu_detail(struct prompt_item *item, enum talk_sign sign, const char *text);
/* Translates and sets the question.  Call it after adding the items, since it gives them the
 * translations of the keywords that it has [in brackets]. */
__attribute__((format(printf, 2, 3))) void menu_question(struct menu *m, const char *format, ...);
MUST_USE enum status menu_ask(struct menu *m);
/* Was the item with this keyword chosen? */
bool menu_chose(const struct menu *m, const char *keyword);
/* Does the other text begin with this keyword of the question, which no item has? */
bool menu_begins_with(const struct menu *m, const char *keyword);
void menu_free(struct menu *m);
/* Asks, sets *chosen to the item's index, and frees the menu. */
MUST_USE enum status menu_choose(size_t *chosen, struct menu *m);

enum menu_field_flag {
	FIELD_MAY_END = 1,   /* an empty answer is accepted */
	FIELD_CONTINUES = 2, /* it may have been pasted with the previous entry */
	FIELD_SKIPPED = 4    /* as for a menu */
};

/* Edits a line.  The question is translated already. */
MUST_USE enum status menu_field(char line[static TALK_LINE], unsigned int flags,
                                const char *question);
/* Edits a number from `least` to `most`.  Enter keeps it. */
MUST_USE enum status menu_number(uint32_t *number, uint32_t least, uint32_t most,
                                 unsigned int flags, const char *question);

#endif
