/*
 * situation_words.h: describes a situation (situation.h) in sentences, and names its parts for
 * programs.
 */
#ifndef KALPIS_DESK_SITUATION_WORDS_H
#define KALPIS_DESK_SITUATION_WORDS_H

#include "common/desk/situation.h"
#include "common/prompt/notices.h"

/* Says what is in the way, who can remove it, and how. */
void situation_say_obstacle(struct notices *to, const struct obstacle *o,
                            const struct workspace *d);
/* Says all obstacles of the kind OBSTACLE_SLOW_DRIVE at once, since a hall's drives are alike. */
void situation_say_slow_drives(struct notices *to, const struct situation *s);
/* Says whether one more failure would stop the vote, unless an obstacle has stopped it. */
void situation_say_margin(struct notices *to, const struct situation *s, const struct workspace *d);
/* Names those who are awaited, and says how many of the trustees among them are enough. */
void situation_say_awaited(struct notices *to, const struct situation *s,
                           const struct workspace *d);

enum { SITUATION_STATE_TEXT = 256 };
/* A computer's state, for a table: "running, on battery (18 %)". */
void situation_state_text(char out[static SITUATION_STATE_TEXT], const struct participant *p);

/* Static and never translated. */
const char *situation_task_name(enum task task);
const char *situation_state_name(enum computer_state state);
const char *situation_obstacle_name(enum obstacle_kind kind);

#endif
