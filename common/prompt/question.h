/*
 * question.h: the one way in which talk.c, answer.c and prompt.c put a question.  In every form,
 * the answer is the line that the user would have typed in line mode.
 */
#ifndef KALPIS_PROMPT_QUESTION_H
#define KALPIS_PROMPT_QUESTION_H

#include "common/desk/talk.h"

enum { QUESTION_BYTES = 5 * LIMIT_TEXT_BYTES, QUESTION_WORD_BYTES = 64 };

/* How the full screen shows a question. */
enum question_form {
	FORM_FIELD,
	FORM_PAUSE,  /* Enter is the only answer */
	FORM_NUMBER, /* the text before it has `current` numbered lines, which become a menu */
	FORM_MENU,
	FORM_CELLS,  /* the current item's value is edited */
	FORM_HIDDEN, /* the asker reads the keyboard itself */
	FORM_COMMAND /* no dialogue is running */
};

struct question {
	const char *text;
	enum question_form form;
	const char *heading; /* or NULL: takes the place of the text on the full screen */
	const char *preset;  /* or NULL */
	int current;         /* the selected item, or -1 */
	bool has_back;       /* Escape answers "back", instead of leaving the dialogue */
	bool continues_list; /* as with talk_ask_next */
	bool confirms_page;  /* as in struct prompt_menu */
	/* Or NULL.  Shows the items, unless the answer is replayed. */
	void (*list)(const void *context);
	const void *context;
};

/* For a menu on the full screen: the text without a sentence such as "Type its number". */
const char *question_heading(char out[static QUESTION_BYTES], const char *text);
/* Like talk_ask. */
MUST_USE enum status question_ask(char answer[static TALK_LINE], const struct question *q);
/* The same for a text that offers keywords, which `marked` has in brackets.  On the full screen,
 * each sentence with a keyword or with Enter becomes an item of a menu. */
MUST_USE enum status question_ask_words(char answer[static TALK_LINE], const char *text,
                                        const char *marked, char (*words)[QUESTION_WORD_BYTES],
                                        unsigned int count);

#endif
