/*
 * talk.h: line-based dialogues for people who have never used a terminal.
 *
 * A message may have the label OK, WAIT or STOP; the message that tells the user what to do next
 * has NEXT.  By default, type-ahead is discarded.  People consent by typing their five secret
 * words, not by Enter or "yes", so that an answer meant for another question cannot be taken as
 * consent.
 *
 * Invariant: talk_say replaces control characters, so text from other people cannot inject line
 * breaks or escape sequences to imitate the program's own lines.
 */
#ifndef KALPIS_DESK_TALK_H
#define KALPIS_DESK_TALK_H

#include "common/base/fault.h"
#include "common/base/limits.h"
#include "common/base/passphrase.h"

#include <stdbool.h>

enum talk_sign {
	TALK_PLAIN, /* no label and no indent */
	TALK_OK,
	TALK_WAIT,
	TALK_STOP,
	TALK_NEXT,
	TALK_LIST,    /* a list item, indented by two spaces */
	TALK_VERBATIM /* a command or a path, which is never wrapped */
};

/* Longer than the longest valid text, so that the caller can detect an overlong answer. */
enum { TALK_LINE = LIMIT_TEXT_BYTES + 64 };

/* Whether both standard input and output are a terminal. */
bool talk_is_terminal(void);

/* Call first. Selects the user's language for messages and errors, or English without a
 * catalogue. */
void talk_begin(void);

/* Translate a text. talk_say and talk_ask translate their formats; use this for their arguments. */
__attribute__((format_arg(1)))
const char *talk_word(const char *text);

/* Translate and print one message, wrapped to 80 columns. */
__attribute__((format(printf, 2, 3)))
void talk_say(enum talk_sign sign, const char *format, ...);
/* Like talk_say, but indents every line, and does not translate. */
__attribute__((format(printf, 2, 3)))
void talk_indented(int indent, const char *format, ...);
/* The translated label of a sign, or "" if it has none. */
const char *talk_label(enum talk_sign sign);
/* The column at which the text of a message with this sign begins. */
int talk_indent(enum talk_sign sign);
/* A list item that begins with four spaces continues a labelled message, and has its margin. */
bool talk_continues(enum talk_sign sign, const char *text);
void talk_gap(void);   /* prints an empty line */
/* Clear the screen and the scrollback, if the terminal supports it. */
void talk_clear(void);
/* Sets the fault for Ctrl-C or Ctrl-D at a question.  Returns ST_DENIED. */
enum status talk_interrupted(struct fault *fault);
bool talk_is_interruption(const struct fault *fault);
/* Print an error with the label STOP, followed by its reason and remedy. */
void talk_fault(const struct fault *fault);
/* The same, but pass each sentence to `say`. */
void talk_fault_to(void (*say)(enum talk_sign sign, const char *text), const struct fault *fault);

/*
 * Ask a question and read a line, trimmed of white space; "" if the user just pressed Enter.
 * ST_DENIED: the user quit with Ctrl-D. Ctrl-C ends the process by default, so save work first.
 */
__attribute__((format(printf, 2, 3)))
MUST_USE enum status talk_ask(char answer[static TALK_LINE], const char *format, ...);
/* Like talk_ask, for the further entries of a list: lines that were pasted together with the
 * previous answer are taken without a prompt, and empty ones among them are skipped. */
MUST_USE enum status talk_ask_next(char answer[static TALK_LINE], const char *question);
/* Like talk_ask, but the input is not echoed.  out->text is NUL-terminated.  Returns ST_AGAIN if
 * the user just pressed Enter or the answer is too long. */
MUST_USE enum status talk_ask_hidden(struct passphrase *out, const char *question);

/* How a program changes the way talk_ask gets its answers. */
struct talk_input {
	/* Shows a prompt on a new line and reads the answer; returns false at the end of input.  If
	 * NULL, talk_ask reads from standard input. */
	bool (*read)(char answer[static TALK_LINE]);
	/* May change the answer.  If it returns ST_AGAIN, the question is asked again; talk_ask returns
	 * any other status.  May be NULL. */
	enum status (*interpret)(char answer[static TALK_LINE]);
	/* Sees the answer to "Secret words" first.  ST_OK: read it as the words; ST_AGAIN: ask again,
	 * without counting an attempt; any other status is returned.  May be NULL. */
	enum status (*interpret_hidden)(const struct passphrase *typed);
	bool keeps_typeahead;   /* do not discard what was typed before the question */
};
/* Sets the hooks through which questions get their answers.  input is borrowed, not copied. */
void talk_set_input(const struct talk_input *input);

/* Follows a dialogue, without changing it. */
struct talk_observer {
	void (*said)(enum talk_sign sign, const char *text);
	/* Called with true before each wait for an answer, and with false after it. */
	void (*asks)(bool is_waiting);
};
/* observer is borrowed.  NULL removes it. */
void talk_set_observer(const struct talk_observer *observer);
/* Calls the observer's `asks`, for a question that another program puts. */
void talk_note_wait(bool is_waiting);

/* Whether the line is five words from the word list, that is, probably a passphrase typed too
 * early. */
bool talk_is_secret(const char *line);
/*
 * Parse a number as people type it: "2", "2.", or "30 minutes" if unit is "m". Use "" for no unit.
 * Returns false unless there is exactly one number.
 */
bool talk_number(unsigned long *out, const char *line, const char *unit);
/* Ask until the answer is a number from 1 to count. Just pressing Enter gives 0. */
MUST_USE enum status talk_choose(unsigned int *out, unsigned int count, const char *question);

/* Generate and show five secret words, and have the user type them back. ST_DENIED: the user
 * quit. */
MUST_USE enum status talk_new_secret(struct passphrase *out, const char *name);
/*
 * Read the five secret words. ST_AGAIN: the user declined by just pressing Enter. ST_SEAL: three
 * attempts were not five words from the list.
 */
MUST_USE enum status talk_secret(struct passphrase *out);

#endif
