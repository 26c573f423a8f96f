/*
 * talk.h: how a program speaks with somebody who has never used a terminal.
 *
 * A line says OK, WAIT or STOP, then one thing.  The last line begins with NEXT.  Enter alone never
 * does harm.  What is typed before a question appears is thrown away unseen.  The five secret words
 * are the signature: there is no "yes" to type, so they cannot land in the wrong question.
 *
 * Invariant: no line that somebody else wrote can look like one of the program's own.
 */
#ifndef KALPIS_DESK_TALK_H
#define KALPIS_DESK_TALK_H

#include "common/base/fault.h"
#include "common/base/limits.h"
#include "common/base/passphrase.h"

#include <stdbool.h>

enum talk_sign {
	TALK_PLAIN,       /* text from the left edge */
	TALK_OK,
	TALK_WAIT,
	TALK_STOP,
	TALK_NEXT,
	TALK_LIST         /* two blanks, then a thing of a list */
};

/* A text of the longest kind; and more, so that whoever takes it sees when it is too long. */
enum { TALK_LINE = LIMIT_TEXT_BYTES + 64 };

/* Is there somebody to speak with?  Both standard input and output are a terminal. */
bool talk_is_there(void);

/* Before anything is said: from now on people are spoken to in the language of this computer, and
 * told in it what goes wrong.  Without catalogues everything is in English. */
void talk_begin(void);

/* A text in the language of whoever sits here.  What is said and asked is translated; this is for
 * what stands in its places. */
__attribute__((format_arg(1)))
const char *talk_word(const char *text);

/* One thought, wrapped to 80 columns. */
__attribute__((format(printf, 2, 3)))
void talk_say(enum talk_sign sign, const char *format, ...);
/* An empty line. */
void talk_gap(void);
/* Nothing that stood on the terminal is left, where a terminal can do that. */
void talk_clear(void);
/* Sets the fault for Ctrl-C or Ctrl-D at a question.  Returns ST_DENIED. */
enum status talk_interrupted(struct fault *fault);
/* A refusal, as STOP and what to do. */
void talk_fault(const struct fault *fault);
/* The same, sentence by sentence, through another output. */
void talk_fault_to(void (*say)(enum talk_sign sign, const char *text), const struct fault *fault);

/*
 * Ask, and read a line without the blanks at its ends; "" when only Enter was pressed.  ST_DENIED:
 * somebody gave up (Ctrl-C, Ctrl-D).
 */
__attribute__((format(printf, 2, 3)))
MUST_USE enum status talk_ask(char answer[static TALK_LINE], const char *format, ...);
/* The same without showing the letters.  out->text ends with a NUL.  ST_AGAIN: only Enter. */
MUST_USE enum status talk_ask_hidden(struct passphrase *out, const char *question);

/* How a program changes the way talk_ask gets its answers. */
struct talk_input {
	/* Shows a prompt on a new line and reads the answer; false: end of input.  NULL: as usual. */
	bool (*read)(char answer[static TALK_LINE]);
	/* May change the answer.  ST_AGAIN: ask again; any other status is talk_ask's. */
	enum status (*interpret)(char answer[static TALK_LINE]);
	/* Sees the answer to "Secret words" first.  ST_OK: read it as the words; ST_AGAIN: ask again,
	 * without counting an attempt; any other status is returned.  May be NULL. */
	enum status (*interpret_hidden)(const struct passphrase *typed);
	bool keeps_typeahead;
};
/* input is borrowed. */
void talk_set_input(const struct talk_input *input);

/* Five words of the list: somebody was quick, and they were not asked for. */
bool talk_is_secret(const char *line);
/*
 * A number as people type it: "2", "2.", "30 minutes" where unit is "m".  unit "": there is none.
 * False: it is none, or more than one.
 */
bool talk_number(unsigned long *out, const char *line, const char *unit);
/* Asks until the answer is a number from 1 to count, or only Enter, which gives 0. */
MUST_USE enum status talk_choose(unsigned int *out, unsigned int count, const char *question);

/* Five new words: shown, written down, typed from the paper.  ST_DENIED. */
MUST_USE enum status talk_new_secret(struct passphrase *out, const char *name);
/*
 * "To agree, type your five secret words."  ST_AGAIN: only Enter was pressed, nothing is agreed to.
 * ST_SEAL: three times they were not five words of the list.
 */
MUST_USE enum status talk_secret(struct passphrase *out);

#endif
