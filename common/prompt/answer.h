/*
 * answer.h: reads keyword answers and file names in the guided workflows, tolerating the ways in
 * which people type them.
 *
 * Invariant: only Enter or an offered keyword answers a question.  After any other input, the
 * question is asked again.
 */
#ifndef KALPIS_PROMPT_ANSWER_H
#define KALPIS_PROMPT_ANSWER_H

#include "common/prompt/notices.h"

/*
 * Asks a question whose two answers are Enter and the keyword given [in brackets] in its text.  The
 * brackets are not displayed.  Case, accents and quotation marks are ignored, and the English
 * keyword works in every language.  Returns ST_DENIED if the user aborts.
 */
__attribute__((format(printf, 2, 3)))
MUST_USE enum status answer_word(bool *is_typed, const char *question, ...);
/*
 * Like answer_word, with several keywords, which must be in the same order in every translation.
 * *which is the position, from 1, of the keyword typed, or 0 for Enter.  rest is the text after the
 * keyword: "4" for "change 4".
 */
__attribute__((format(printf, 3, 4)))
MUST_USE enum status answer_menu(unsigned int *which, char rest[static TALK_LINE],
                                 const char *question, ...);

/* If the user typed their secret words at a visible prompt, wipes the line, clears the screen,
 * warns them and returns true. */
bool answer_is_secret(char line[static TALK_LINE]);

/* Asks whether voters choose candidates or rank them.  For ranking, it explains the count and the
 * risk of vote buying.  `names` is the number of candidates; with fewer than 3 or more than `most`,
 * it sets *is_order to false without asking. */
MUST_USE enum status answer_order(bool *is_order, unsigned int names, unsigned int most);
/* Adds that explanation. */
void answer_explain_ranking(struct notices *to, unsigned int names);

/*
 * Converts a pasted or dragged-in file name to a path, in place.  Handles quotes, backslashes,
 * file:// and ~.  A relative name is resolved against the folder `from`, unless that is NULL.  If a
 * file exists under the name as typed, nothing is unescaped.
 */
void answer_file(char line[static TALK_LINE], const char *from);

#endif
