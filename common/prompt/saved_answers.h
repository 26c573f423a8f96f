/*
 * saved_answers.h: saves a dialogue's answers on this laptop, so that they need not be typed again
 * after an interruption or a typo.
 *
 * Between saved_answers_begin and saved_answers_end, talk_ask replays the saved answers in their
 * original order and records new ones.  A final empty answer is not replayed, because it is the
 * user's confirmation that everything is right.
 *
 * Invariant: secret words are never saved.
 */
#ifndef KALPIS_PROMPT_SAVED_ANSWERS_H
#define KALPIS_PROMPT_SAVED_ANSWERS_H

#include "common/desk/talk.h"

/* Starts to replay and record answers in this file.  Returns true if it already has answers. */
bool saved_answers_begin(const char *path);
void saved_answers_end(void);
/* While paused, nothing is replayed or recorded. */
void saved_answers_pause(bool is_paused);
/* Discards all saved answers, so that every question is asked again. */
void saved_answers_forget(void);

/* Looks for a saved answer to this question, searching forward from the last answer used. */
bool saved_answers_find(char answer[static TALK_LINE], const char *question);
/* Returns the answer that saved_answers_find would give, or NULL, without using it up. */
const char *saved_answers_peek(const char *question);
/* Records an answer.  Does nothing unless saved_answers_begin was called, or if the answer looks
 * like the user's secret words. */
void saved_answers_add(const char *question, const char *answer);

#endif
