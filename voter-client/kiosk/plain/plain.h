/*
 * plain.h: the kiosk as a conversation in lines: for those who hear it through their own screen
 * reader, and for scripts (docs/man/voter-client.1).
 *
 * One question, one answer, one line back; nothing is repeated unless asked for.
 *
 * Invariant: what a line means depends on the session, the line and `is_first` alone; nothing that
 * was given is taken back but by a line that says so.
 */
#ifndef KALPIS_PLAIN_PLAIN_H
#define KALPIS_PLAIN_PLAIN_H

#include "voter-client/kiosk/screen/screen.h"

enum {
	PLAIN_LINE_MAX = 1024,      /* of input; what is longer is not understood */
	PLAIN_PAGE = 20             /* names said at a time */
};

/* What is asked of the face itself. */
enum plain_wish {
	PLAIN_EVENT,
	PLAIN_AGAIN,      /* say it all again */
	PLAIN_MORE,       /* the next names */
	PLAIN_SPELL,      /* the number at hand, letter by letter */
	PLAIN_LANGUAGE,   /* event->number: go on in this language */
	PLAIN_HAS,        /* event->number: this option is chosen already */
	PLAIN_NAMES,      /* several names have these words: say which */
	PLAIN_DOUBT       /* option event->value is called so, and event->number has this number */
};

/* Who types.  Programs mean numbers, and in their first line of a contest the whole answer. */
enum plain_typist { PLAIN_PERSON, PLAIN_WHOLE, PLAIN_PROGRAM };

/*
 * What a line (without its end) means here.  PLAIN_EVENT: *event is for the session; it borrows
 * from line and values.  values has room for LIMIT_CHOICES + 1.
 */
enum plain_wish plain_parse(struct session_event *event, uint32_t *values,
                            const struct session *s, enum plain_typist typist, const char *line,
                            size_t len);
/* Has a name these words in it, whatever their capitals? */
bool plain_has_words(const char *name, const char *words, size_t len);

/* Where lines go. */
struct plain_out {
	void (*put)(void *ctx, const char *text, size_t len);
	void *ctx;
	bool is_for_program;               /* which finds how a visit ended on a line of its own */
};
/* What is asked, and what can be answered.  Of the names those from first on, a page of them. */
void plain_ask(const struct plain_out *out, const struct session *s, const struct screen *screen,
               uint16_t first);
/* The names from first on, and how to hear the others. */
void plain_names(const struct plain_out *out, const struct session *s, const struct screen *screen,
                 uint16_t first);
/* One line: what the last one did. */
void plain_answer(const struct plain_out *out, const struct session *s,
                  const struct session *before, const struct screen *screen);
/* One line: it is chosen already. */
void plain_has(const struct plain_out *out, const struct session *s, uint32_t option);
/* One line: PLAIN_DOUBT. */
void plain_doubt(const struct plain_out *out, const struct session *s,
                 const struct session_event *event);
/* One line: the names with these words, and their numbers. */
void plain_found(const struct plain_out *out, const struct session *s, const char *words,
                 size_t len);
/* One line: the number that stands on the voter's paper, letter by letter. */
void plain_spell(const struct plain_out *out, const struct session *s, struct screen *room);
/* What a command is called in a language: "next".  NULL: it has no use in lines. */
const char *plain_word(const char *language, enum session_command command);

#endif
