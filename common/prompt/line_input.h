/*
 * line_input.h: reads a line key by key from a terminal that can move its cursor, and shows each
 * edit (line_edit.h).  A line that is typed without corrections is echoed as the terminal would.
 *
 * Invariant: the terminal has its usual settings again before Ctrl-C or Ctrl-Z takes effect.
 */
#ifndef KALPIS_PROMPT_LINE_INPUT_H
#define KALPIS_PROMPT_LINE_INPUT_H

#include "common/desk/talk.h"

/* Takes over the echo.  Call it before the prompt is printed, and line_input_read after that.
 * Returns false if standard input is no terminal. */
bool line_input_begin(void);
/* Reads the line, which begins in this column of the screen.  With `skips_pasted_blanks`, empty
 * lines that were waiting before the prompt are ignored.  Returns false at the end of input. */
bool line_input_read(char out[static TALK_LINE], size_t column, bool skips_pasted_blanks);

#endif
