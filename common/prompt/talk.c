/*
 * talk.c: prints wrapped and labelled messages, reads answers, and shows and reads secret words
 * (talk.h).
 */
#include "common/desk/talk.h"

#include "common/base/file.h"
#include "common/base/secret.h"
#include "common/prompt/frame.h"
#include "common/prompt/line_edit.h"
#include "common/prompt/line_input.h"
#include "common/prompt/pager.h"
#include "common/prompt/question.h"
#include "common/prompt/saved_answers.h"
#include "common/text/text.h"
#include "common/text/unicode.h"
#include "common/words/words.h"
#include "crypto/mem.h"

#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

enum { COLUMNS = 80, TRIES = 3 };
enum { TEXT = 5 * LIMIT_TEXT_BYTES }; /* a question: four ballot texts plus a sentence */

bool talk_is_terminal(void)
{
	return frame_is_open() || (isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1);
}

void talk_begin(void)
{
	words_use_locale();
}

const char *talk_word(const char *text)
{
	return words_in(words_locale(), text);
}

/* --- output ---------------------------------------------------------------------------------- */

static bool has_escapes(void)
{
	const char *term = getenv("TERM");

	return term != NULL && term[0] != '\0' && strcmp(term, "dumb") != 0 &&
	       isatty(STDOUT_FILENO) == 1;
}

static bool has_colours(void)
{
	const char *no = getenv("NO_COLOR");

	return (no == NULL || no[0] == '\0') && has_escapes();
}

static const struct {
	const char *word, *colour;
} SIGNS[] = {
	/* Translators: the words at the left edge of what officials read; this one: it is done. */
	[TALK_OK] = { WORDS("OK"), "\033[1;32m" },
	/* Translators: a warning, or something else must come first. */
	[TALK_WAIT] = { WORDS("NOTE"), "\033[1;33m" },
	/* Translators: something is wrong. */
	[TALK_STOP] = { WORDS("STOP"), "\033[1;37;41m" },
	/* Translators: what the official does now. */
	[TALK_NEXT] = { WORDS("NEXT"), "\033[1m" },
};

/* The indent of labelled messages: the language's longest label plus two spaces. */
static int margin(void)
{
	size_t most = 0;

	for (int i = TALK_OK; i <= TALK_NEXT; i++) {
		const char *word = talk_word(SIGNS[i].word);
		size_t wide = text_width(word, strlen(word));

		most = wide > most ? wide : most;
	}
	return (int)most + 2;
}

const char *talk_label(enum talk_sign sign)
{
	return sign >= TALK_OK && sign <= TALK_NEXT ? talk_word(SIGNS[sign].word) : "";
}

int talk_indent(enum talk_sign sign)
{
	return talk_label(sign)[0] != '\0' ? margin() : sign == TALK_LIST ? 2 : 0;
}

bool talk_continues(enum talk_sign sign, const char *text)
{
	return sign == TALK_LIST && strspn(text, " ") == 4;
}

/* Print the label at the left edge, and spaces up to the indent. */
static void put_sign(enum talk_sign sign, int indent)
{
	const char *word = talk_label(sign);
	const bool colours = word[0] != '\0' && has_colours();

	printf("%s%s%s%*s", colours ? SIGNS[sign].colour : "", word, colours ? "\033[0m" : "",
	       indent - (int)text_width(word, strlen(word)), "");
}

/* Move a line break out of an ASCII word such as "tally-officer" or "court.example.org", because
 * people type what they read. Scripts without spaces may still break anywhere. */
static void keep_whole(const char *text, size_t *take, size_t *skip)
{
	size_t blank = *take;

	if (*take == 0 || *skip > 0 || (unsigned char)text[*take - 1] > 0x7f ||
	    (unsigned char)text[*take] > 0x7f)
		return;
	while (blank > 0 && text[blank - 1] != ' ')
		blank--;
	if (blank <= 1)
		return;
	*take = blank - 1;
	*skip = 1;
}

/* Give an SSH key, which ends a text, a line of its own: authorized_keys accepts only one line. */
static void keep_ssh_key(const char *text, size_t *take, size_t *skip)
{
	const char *key = strstr(text, "ssh-ed25519 ");

	if (key == text) {
		*take = strlen(text);
		*skip = 0;
	} else if (key != NULL && key[-1] == ' ' && key < text + *take) {
		*take = (size_t)(key - 1 - text);
		*skip = 1;
	}
}

/* Print wrapped text, indenting all lines but the first, without a final newline. Returns the
 * width of the last line. */
static size_t put_lines(const char *text, int indent)
{
	size_t at = 0, len = strlen(text), take, skip, width;

	do {
		text_wrap(text + at, len - at, (size_t)(COLUMNS - 1 - indent), &take, &skip);
		if (at + take < len)
			keep_whole(text + at, &take, &skip);
		keep_ssh_key(text + at, &take, &skip);
		printf("%s%*s%.*s", at > 0 ? "\n" : "", at > 0 ? indent : 0, "", (int)take, text + at);
		width = (at > 0 ? (size_t)indent : 0) + text_width(text + at, take);
		at += take + skip;
	} while (at < len);
	return width;
}

static const struct talk_observer *observer;

void talk_set_observer(const struct talk_observer *own)
{
	observer = own;
}

void talk_note_wait(bool is_waiting)
{
	if (observer != NULL)
		observer->asks(is_waiting);
}

static void print_message(enum talk_sign sign, int indent, const char *text)
{
	if (talk_continues(sign, text))
		indent = talk_indent(TALK_WAIT);
	put_sign(sign, indent);
	if (sign == TALK_VERBATIM)
		printf("%s", text);
	else
		put_lines(talk_continues(sign, text) ? text + strspn(text, " ") : text, indent);
	printf("\n");
}

__attribute__((format(printf, 3, 0))) static void put_message(enum talk_sign sign, int indent,
                                                              const char *format, va_list args)
{
	char *text;

	if (vasprintf(&text, format, args) < 0)
		abort(); /* out of memory: nobody may sign without having read it */
	for (char *c = text; *c != '\0'; c++)
		if ((unsigned char)*c < ' ' || *c == 0x7f)
			*c = '?';
	if (frame_is_open())
		frame_send(&(struct frame_record){ FRAME_LINE, (int)sign, indent, .text = { text } });
	else
		print_message(sign, indent, text);
	if (observer != NULL)
		observer->said(sign, text);
	free(text);
}

void talk_say(enum talk_sign sign, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	put_message(sign, talk_indent(sign), talk_word(format), args);
	va_end(args);
}

void talk_indented(int indent, const char *format, ...)
{
	va_list args;

	va_start(args, format);
	put_message(TALK_LIST, indent, format, args);
	va_end(args);
}

void talk_gap(void)
{
	printf("\n");
}

enum status talk_interrupted(struct fault *fault)
{
	(void)fault_set(fault, ST_DENIED, "you stopped the program before this step was finished");
	fault_next(fault, "Nothing is lost. To continue, run the same command again.");
	return ST_DENIED;
}

bool talk_is_interruption(const struct fault *fault)
{
	struct fault usual = { .st = ST_OK };

	return fault->st == talk_interrupted(&usual) && strcmp(fault->what, usual.what) == 0;
}

/* An error's text (fault->what) is a clause, so capitalise it and add a full stop. */
void talk_fault_to(void (*say)(enum talk_sign sign, const char *text), const struct fault *fault)
{
	char what[FAULT_TEXT_BYTES + 1];
	size_t len = strlen(fault->what);
	bool has_end = len > 0 && strchr(".!?", fault->what[len - 1]) != NULL;

	(void)snprintf(what, sizeof(what), "%s%s", fault->what, has_end ? "" : ".");
	/* Do not capitalise a file name. */
	if (what[0] >= 'a' && what[0] <= 'z' && strcspn(what, "./_") >= strcspn(what, " "))
		what[0] = (char)(what[0] - 'a' + 'A');
	say(TALK_STOP, what);
	if (fault->why[0] != '\0')
		say(TALK_PLAIN, fault->why);
	if (fault->next[0] != '\0')
		say(TALK_PLAIN, fault->next);
}

static void say_text(enum talk_sign sign, const char *text)
{
	talk_say(sign, "%s", text);
}

static void say_note(enum talk_sign sign, const char *text)
{
	say_text(sign == TALK_STOP ? TALK_WAIT : sign, text);
}

/* What the user has left undone with Escape is no error. */
void talk_fault(const struct fault *fault)
{
	if (!frame_was_left() || fault->st != ST_DENIED)
		talk_fault_to(say_text, fault);
	else if (!talk_is_interruption(fault))
		talk_fault_to(say_note, fault);
}

/* --- input ----------------------------------------------------------------------------------- */

static void trim(char *line)
{
	size_t len = strlen(line), from = strspn(line, " \t");

	while (len > from && strchr(" \t\r\n", line[len - 1]) != NULL)
		len--;
	memmove(line, line + from, len - from);
	line[len - from] = '\0';
}

/* Discard the rest of an overlong line, so that it does not answer the next question. */
static void drop_rest(const char *line)
{
	int c = strchr(line, '\n') == NULL ? 0 : '\n';

	while (c != '\n' && c != EOF)
		c = getchar();
}

/* Normalise to NFC, because text pasted from a PDF may be decomposed. File names are not
 * changed. */
static void compose(char line[static TALK_LINE])
{
	char composed[3 * TALK_LINE];
	size_t len = unicode_compose(composed, line, strlen(line));

	if (len >= TALK_LINE || strchr(line, '/') != NULL || file_is_there(line))
		return;
	memcpy(line, composed, len);
	line[len] = '\0';
}

static const struct talk_input USUAL_INPUT = { .read = NULL }, *input = &USUAL_INPUT;

void talk_set_input(const struct talk_input *own)
{
	input = own;
}

static enum status read_line(char answer[static TALK_LINE])
{
	if (input->read == NULL ? fgets(answer, TALK_LINE, stdin) == NULL : !input->read(answer)) {
		printf("\n");
		return ST_DENIED;
	}
	if (input->read == NULL)
		drop_rest(answer);
	if (input->read == NULL && isatty(STDIN_FILENO) == 1)
		line_edit_apply(answer);
	return ST_OK;
}

/* A program with hooks may print while it waits, so it keeps the terminal's own echo. */
static bool edits_lines(void)
{
	return input == &USUAL_INPUT && has_escapes();
}

static enum status accept_answer(char answer[static TALK_LINE], const char *question)
{
	trim(answer);
	compose(answer);
	saved_answers_add(question, answer);
	return input->interpret == NULL ? ST_OK : input->interpret(answer);
}

/* Below a page that has more, the pager has already read the answer's first key. */
static enum status ask_on_line(char answer[static TALK_LINE], const char *question, bool is_saved,
                               bool keeps_typeahead)
{
	static const char PROMPT[] = " > ";
	bool has_more, is_editing;
	size_t column;

	(void)fflush(stdout);
	if (!keeps_typeahead)
		(void)tcflush(STDIN_FILENO, TCIFLUSH);   /* discard type-ahead */
	do {
		has_more = pager_show();
		is_editing = !has_more && !is_saved && edits_lines() && line_input_begin();
		column = put_lines(question, 2) + strlen(PROMPT);
		printf("%s", input->read == NULL ? PROMPT : "\n");
	} while (has_more && pager_turns());
	if (is_saved) {
		printf("%s\n", answer);
		return ST_OK;
	}
	(void)fflush(stdout);
	if (!is_editing)
		return read_line(answer);
	if (line_input_read(answer, column, keeps_typeahead))
		return ST_OK;
	printf("\n");
	return ST_DENIED;
}

static enum status ask_once(char answer[static TALK_LINE], const struct question *q)
{
	const bool is_saved = saved_answers_find(answer, q->text);
	enum status st = ST_OK;

	if (!is_saved && q->list != NULL)
		q->list(q->context);
	if (!frame_is_open())
		st = ask_on_line(answer, q->text, is_saved, q->continues_list || input->keeps_typeahead);
	else if (is_saved)
		frame_signal(FRAME_ANSWERED);
	else
		st = frame_ask(answer, q);
	return st != ST_OK || is_saved ? st : accept_answer(answer, q->text);
}

/* A terminal hands over one line at a time, so further ones are not hidden in stdin's buffer. */
static bool has_pasted_line(void)
{
	struct pollfd in = { .fd = STDIN_FILENO, .events = POLLIN };

	return input->read == NULL && !input->keeps_typeahead && !edits_lines() &&
	       isatty(STDIN_FILENO) == 1 && poll(&in, 1, 0) == 1;
}

enum status question_ask(char answer[static TALK_LINE], const struct question *q)
{
	enum status st = ST_AGAIN;

	talk_note_wait(true);
	while (st == ST_AGAIN)
		if (!q->continues_list || !has_pasted_line())
			st = ask_once(answer, q); /* a paste's last line may lack its Enter */
		else if ((st = read_line(answer)) == ST_OK)
			st = answer[strspn(answer, " \t\r\n")] == '\0' ? ST_AGAIN :
			                                                 accept_answer(answer, q->text);
	pager_end();
	talk_note_wait(false);
	return st;
}

enum status talk_ask_next(char answer[static TALK_LINE], const char *question)
{
	return question_ask(answer, &(struct question){ .text = question, .continues_list = true });
}

enum status talk_ask(char answer[static TALK_LINE], const char *format, ...)
{
	const bool is_pause = strstr(format, "ress Enter") != NULL && strstr(format, "ype") == NULL &&
	                      strstr(format, "aste") == NULL && strchr(format, '?') == NULL;
	char text[TEXT];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(text, sizeof(text), talk_word(format), args);
	va_end(args);
	return question_ask(answer, &(struct question){
									.text = text, .form = is_pause ? FORM_PAUSE : FORM_FIELD });
}

static enum status read_hidden(struct passphrase *out, const char *prompt, passphrase_echo *echo)
{
	enum status st;

	talk_note_wait(true);
	(void)fflush(stdout);
	st = frame_is_open() ? frame_ask_hidden(out, prompt, echo) :
	                       passphrase_ask_echo(out, STDIN_FILENO, prompt, echo);
	talk_note_wait(false);
	return st;
}

enum status talk_ask_hidden(struct passphrase *out, const char *question)
{
	enum status st;

	if (!frame_is_open())
		put_lines(question, 2);
	st = read_hidden(out, frame_is_open() ? question : " > ", NULL);
	if (st != ST_OK)
		return st == ST_FORMAT || st == ST_LIMIT ? ST_AGAIN : st;
	out->len -= out->len == sizeof(out->text);
	while (out->len > 0 && out->text[out->len - 1] == ' ')
		out->len--;
	out->text[out->len] = '\0';
	while (out->text[0] == ' ')
		memmove(out->text, out->text + 1, out->len--);
	return ST_OK;
}

bool talk_is_secret(const char *line)
{
	struct passphrase *typed = mem_secret_alloc(2 * sizeof(*typed));
	struct secret_line found;
	size_t len = strlen(line);
	bool is_it = false;

	if (typed == NULL)
		return false;
	if (len <= sizeof(typed->text)) {
		typed->len = len;
		memcpy(typed->text, line, len);
		is_it = secret_read(typed + 1, &found, typed);
	}
	mem_secret_free(typed);
	return is_it;
}

bool talk_number(unsigned long *out, const char *line, const char *unit)
{
	size_t digits = strspn(line, "0123456789");
	const char *rest = line + digits + strspn(line + digits, " .)");

	if (digits == 0 || digits > 9)
		return false;
	*out = strtoul(line, NULL, 10);
	return *rest == '\0' || (unit[0] != '\0' && strncmp(rest, unit, strlen(unit)) == 0 &&
	                         strpbrk(rest, "0123456789") == NULL);
}

enum status talk_choose(unsigned int *out, unsigned int count, const char *question)
{
	char line[TALK_LINE], heading[QUESTION_BYTES];
	const struct question q = { talk_word(question), FORM_NUMBER,
		                        question_heading(heading, talk_word(question)),
		                        .current = (int)count };

	for (;;) {
		unsigned long number = 0;
		enum status st = question_ask(line, &q);

		*out = 0;
		if (st != ST_OK || line[0] == '\0')
			return st;
		if (talk_number(&number, line, "") && number >= 1 && number <= count) {
			*out = (unsigned int)number;
			return ST_OK;
		}
		talk_say(TALK_PLAIN, "Please type a number from 1 to %u, or just press Enter.", count);
	}
}

/* --- secret words ---------------------------------------------------------------------------- */

static const char *const ORDINAL[] = {
	"", WORDS("first"), WORDS("second"), WORDS("third"), WORDS("fourth"), WORDS("fifth")
};

static enum status interpret_hidden(const struct passphrase *typed)
{
	return input->interpret_hidden == NULL ? ST_OK : input->interpret_hidden(typed);
}

/* Ask again for only the word that was not recognised. */
static enum status correct_word(struct passphrase *typed, unsigned int unknown)
{
	char prompt[64];
	struct passphrase *word = mem_secret_alloc(sizeof(*word));
	enum status st;

	if (word == NULL)
		return ST_NO_MEMORY;
	talk_say(TALK_PLAIN, "      The %s word was not recognised. Type just that word again.",
	         talk_word(ORDINAL[unknown]));
	(void)snprintf(prompt, sizeof(prompt), talk_word("The %s word > "),
	               talk_word(ORDINAL[unknown]));
	st = read_hidden(word, prompt, NULL);
	if (st != ST_DENIED)
		st = st == ST_OK && secret_correct(typed, unknown, word) ? ST_OK : ST_AGAIN;
	mem_secret_free(word);
	return st;
}

static void say_count(unsigned int words)
{
	if (words == 6)
		talk_say(TALK_PLAIN, "      You typed six words, so they may be the ones from the poster. "
		         "Type your own five secret words.");
	else
		talk_say(TALK_PLAIN,
		         words_count(words_locale(),
		                     "      You typed %u word; there should be 5.",
		                     "      You typed %u words; there should be 5.", words),
		         words);
}

/* ST_FORMAT: the user just pressed Enter. ST_AGAIN: the input is not five words from the list. */
static enum status ask_words(struct passphrase *out, struct passphrase *typed)
{
	struct secret_line line;
	enum status st;

	do {
		st = read_hidden(typed, talk_word("Secret words > "), secret_echo);
	} while (st == ST_OK && (st = interpret_hidden(typed)) == ST_AGAIN);
	if (st != ST_OK)
		return st;
	while (!secret_read(out, &line, typed) && line.words == SECRET_WORDS)
		if ((st = correct_word(typed, line.unknown)) != ST_OK)
			return st;
	if (line.words == SECRET_WORDS)
		return ST_OK;
	say_count(line.words);
	return ST_AGAIN;
}

enum status talk_secret(struct passphrase *out)
{
	struct passphrase *typed = mem_secret_alloc(sizeof(*typed));
	enum status st = ST_AGAIN;

	if (typed == NULL)
		return ST_NO_MEMORY;
	for (unsigned int i = 0; i < TRIES && st == ST_AGAIN; i++)
		st = ask_words(out, typed);
	mem_secret_free(typed);
	return st == ST_AGAIN ? ST_SEAL : st == ST_FORMAT ? ST_AGAIN : st;
}

void talk_clear(void)
{
	if (frame_is_open())
		frame_signal(FRAME_CLEAR);
	else if (has_escapes())
		printf("\033[H\033[2J\033[3J");
	(void)fflush(stdout);
}

/* Write the words directly, bypassing stdout's buffer, which is never wiped. */
static enum status show_words(const struct passphrase *made)
{
	char *text = mem_secret_alloc(TEXT);

	if (text == NULL)
		return ST_NO_MEMORY;
	(void)fflush(stdout);
	secret_show(text + SECRET_SHOWN, made);
	(void)snprintf(text, SECRET_SHOWN, "\n        %.*s\n\n", SECRET_SHOWN - 12,
	               text + SECRET_SHOWN);
	if (frame_is_open())
		frame_send(&(struct frame_record){ FRAME_SECRET, .text = { text + SECRET_SHOWN } });
	else
		passphrase_show(text);
	mem_secret_free(text);
	return ST_OK;
}

/* name is NULL for a voting machine that is named after its place. */
static enum status show_secret(const struct passphrase *made, const char *name)
{
	char line[TALK_LINE];
	enum status st;

	talk_clear();
	if (name == NULL)
		talk_say(TALK_PLAIN, "These are this voting machine's five secret words:");
	else
		talk_say(TALK_PLAIN, "%s, these are your five secret words:", name);
	if ((st = show_words(made)) != ST_OK)
		return st;
	talk_say(TALK_PLAIN, "Write them on paper now, because they cannot be recovered.");
	talk_say(TALK_PLAIN, "They act as your signature. Never show them, say them aloud or type them "
	                     "into another program.");
	st = talk_ask(line, "When you have written them down, press Enter. Then they disappear from "
	              "the screen");
	talk_clear();
	return st;
}

enum status talk_new_secret(struct passphrase *out, const char *name)
{
	struct passphrase *typed = mem_secret_alloc(2 * sizeof(*typed));
	enum status st = ST_AGAIN;
	bool is_shown = false;
	unsigned int wrong = 0;

	if (typed == NULL)
		return ST_NO_MEMORY;
	secret_make_in(out, words_user_language());
	while (st == ST_AGAIN || st == ST_FORMAT) {
		if (!is_shown && (st = show_secret(out, name)) != ST_OK)
			break;
		if (!is_shown)
			talk_say(TALK_PLAIN, "Now type the five words from your paper. They stay hidden. To "
			                     "see them again, just press Enter.");
		st = ask_words(&typed[1], &typed[0]);
		if (st == ST_OK && (typed[1].len != out->len ||
		                    !mem_is_equal(typed[1].text, out->text, out->len))) {
			talk_say(TALK_PLAIN, "      These are not the words that were shown.");
			st = ST_AGAIN;
		}
		wrong = st == ST_AGAIN ? wrong + 1 : 0;
		is_shown = st != ST_FORMAT && wrong < TRIES;   /* if not, show the words again */
		wrong = is_shown ? wrong : 0;
	}
	mem_secret_free(typed);
	if (st == ST_OK)
		talk_say(TALK_OK, "You have written the words down correctly.");
	return st;
}
