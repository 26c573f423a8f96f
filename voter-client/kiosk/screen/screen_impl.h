/*
 * screen_impl.h: what the files that write screens share.
 *
 * Invariant: texts are complete or the program stops: SCREEN_TEXT_BYTES is enough for every
 * manifest.
 */
#ifndef KALPIS_SCREEN_SCREEN_IMPL_H
#define KALPIS_SCREEN_SCREEN_IMPL_H

#include "common/words/words.h"
#include "voter-client/kiosk/screen/screen.h"

/* --- screen.c --------------------------------------------------------------------------------- */

/* A text in the screen's own memory. */
__attribute__((format(printf, 2, 3)))
const char *screen_print(struct screen *s, const char *format, ...);
/* More of the text that was written last. */
void screen_append(struct screen *s, const char *separator, const char *text);
/* The same for a name, which must not reorder its neighbours if it is written right to left. */
void screen_append_name(struct screen *s, const char *separator, const char *name);
void screen_say(struct screen *s, enum line_role role, const char *text);
void screen_fact(struct screen *s, const char *name, const char *value);

/* What separates the contest's names in a list: a comma, or a semicolon if any name has a comma. */
const char *screen_separator(const struct session *s, const struct manifest_contest *c);
/* The names of what is chosen in a contest, as a list; NULL when nothing is.  value: what is
 * encrypted of it. */
const char *screen_choices(struct screen *out, const struct session *s, uint16_t place,
                           const uint32_t *value);
/* The same as it stands now.  in_lines: each name has its own line. */
const char *screen_chosen(struct screen *out, const struct session *s, uint16_t place,
                          bool in_lines);
/* The manifest's text in the session's language. */
const char *screen_text(const struct session *s, const struct manifest_text *t);
/* The session's language, for words_in and words_count. */
const char *screen_language(const struct session *s);

/* --- words_*.c: title, ask, lines and status of each screen ----------------------------------- */

void words_out(const struct session *s, struct screen *out);
void words_start_screen(const struct session *s, struct screen *out);
void words_code(const struct session *s, struct screen *out);
/* Adds a line for each post that needs no vote. */
void words_uncontested(const struct session *s, struct screen *out);
void words_ballot(const struct session *s, struct screen *out);
void words_contest(const struct session *s, struct screen *out);
void words_review(const struct session *s, struct screen *out);
void words_decide(const struct session *s, struct screen *out);
void words_opened(const struct session *s, struct screen *out);
void words_end(const struct session *s, struct screen *out);
void words_wait(const struct session *s, struct screen *out);
void words_over(const struct session *s, struct screen *out);

/* The ballot paper: the question about it, the call after a "no", what to do with it, and the last
 * screen's status.  The last two add nothing if there is nothing to say. */
void words_ask_paper(const struct session *s, struct screen *out);
void words_wrong_paper(const struct session *s, struct screen *out);
void words_paper_advice(const struct session *s, struct screen *out);
void words_to_the_box(const struct session *s, struct screen *out);

void words_statement(const struct session *s, struct screen *out);
/* Writes the screen if voting through a gateway has its own, and returns whether it did. */
bool words_remote_screen(const struct session *s, struct screen *out);

/* Part of a screen: the choices in `opened`. */
void words_recorded(const struct session *s, struct screen *out);

/* A sentence for a polling station, marked for translation where it is used, and what replaces
 * it. */
struct rewording {
	const char *station, *instead;
};
void screen_reword(struct screen *out, const struct rewording *table, size_t count);
/* Replaces the sentences about voting cards and poll workers. */
void words_remote(const struct session *s, struct screen *out);
/* Replaces the sentences of a finished screen that are true only of a polling station. */
void words_meeting(struct screen *out);
/* The session's message, if it has one, as the status. */
void words_notice(const struct session *s, struct screen *out);
/* What stands below an option of the contest at hand: notices, its cost, list and categories, and
 * on request its description.  NULL: nothing. */
const char *words_option(const struct session *s, struct screen *out, uint16_t option);
/* The choice of leaving the contest at hand blank, and what a contest that was left blank says. */
void words_blank(const struct session *s, struct screen_item *item);
const char *words_left_blank(const struct session *s, const struct manifest_contest *c);
/* As the status: nothing is cast yet.  Who had begun when the polls closed must not dawdle. */
const char *words_not_yet(const struct session *s);
void words_uncast(const struct session *s, struct screen *out);
/* Contests in which nothing was chosen, and which were not left blank on purpose. */
unsigned int words_empty(const struct session *s);
/* What the review says beside a contest. */
const char *words_reviewed(const struct session *s, struct screen *out, uint16_t place,
                           bool in_lines);

/* A command's button: text, brief and detail. */
void words_command(const struct session *s, struct screen *out, struct screen_item *item);

#endif
