/*
 * line_edit.h: what the editing keys do to a line that is being typed: the arrows, Home, End,
 * Delete, both codes of Backspace, and Ctrl-A, E, K, U and W.  It does no input or output.
 *
 * Invariant: any other control character stays in the line, where the caller can refuse it.  Keys
 * that send a sequence without a meaning here, such as Up or F1, do nothing.
 */
#ifndef KALPIS_PROMPT_LINE_EDIT_H
#define KALPIS_PROMPT_LINE_EDIT_H

#include "common/desk/talk.h"

/* All zeros: an empty line. */
struct line_edit {
	char text[TALK_LINE]; /* what does not fit is dropped, and leaves an overlong answer */
	size_t cursor;        /* an offset in the text */
	char sequence[16];    /* an escape sequence that is not complete yet */
};

void line_edit_add(struct line_edit *e, char byte);
/* Call at Enter.  An Escape that began no sequence becomes part of the text. */
void line_edit_end(struct line_edit *e);
/* Applies the keys in a line that the terminal has passed on without understanding them. */
void line_edit_apply(char line[static TALK_LINE]);

#endif
