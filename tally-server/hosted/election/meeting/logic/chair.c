/*
 * chair.c: passes the meeting's messages and questions to the chair's user interface (the "view": a
 * terminal or a browser), and checks the answers and other texts that the chair types.
 */
#include "tally-server/hosted/election/meeting/logic/chair.h"

#include "common/paper/pdf.h"
#include "common/text/fold.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/base/program.h"
#include "tally-server/hosted/election/meeting/logic/meeting.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

static const struct chair_view *current;

void chair_use(const struct chair_view *view)
{
	current = view;
	program_watch(view->wants_to_abandon);
}

const struct chair_view *chair_view(void)
{
	assert(current != NULL);
	return current;
}

void chair_say(enum talk_sign sign, const char *format, ...)
{
	char text[MEETING_OUTCOME_BYTES + LIMIT_TEXT_BYTES];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(text, sizeof(text), talk_word(format), args);
	va_end(args);
	chair_view()->say(sign, text);
}

enum status chair_refuse(struct fault *fault, const char *format, ...)
{
	char text[4 * LIMIT_TEXT_BYTES];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(text, sizeof(text), talk_word(format), args);
	va_end(args);
	return fault_set(fault, ST_AGAIN, "%s", text);
}

enum status chair_check_text(const char *text, size_t max, struct fault *fault)
{
	if (text[0] != '\0' && text_check(text, strlen(text), max) == ST_OK)
		return ST_OK;
	return chair_refuse(fault, "Please type ordinary text of at most %zu characters.", max);
}

static void warn(enum talk_sign sign, const char *text)
{
	chair_view()->say(sign == TALK_STOP ? TALK_WAIT : sign, text);
}

enum status chair_explain(enum status st, struct fault *fault)
{
	if (st == ST_AGAIN && fault->what[0] != '\0') {
		talk_fault_to(warn, fault);
		fault->what[0] = '\0';
	}
	return st;
}

void chair_gap(void)
{
	chair_view()->say(TALK_PLAIN, "");
}

void chair_wait(const char *text)
{
	chair_view()->say(TALK_PLAIN, text);
	if (chair_view()->begin_wait != NULL)
		chair_view()->begin_wait();
}

void chair_report(const struct fault *fault)
{
	talk_fault_to(chair_view()->say, fault);
}

enum status chair_ask(unsigned int *answer, enum chair_question id,
                      const struct chair_choices *choices, struct fault *fault)
{
	enum status st;

	fault->what[0] = '\0';   /* an earlier fault is not the reason for a "no" */
	do
		st = chair_view()->ask(answer, id, choices, fault);
	while (st == ST_OK &&
	       (*answer >= CHAIR_NAME + CHAIR_NAMES || (choices->allowed >> *answer & 1) == 0));
	return st;
}

enum status chair_confirm_with(enum chair_question id, const struct chair_choices *choices,
                               struct fault *fault)
{
	unsigned int answer;
	const enum status st = chair_ask(&answer, id, choices, fault);

	return st == ST_OK && answer == CHAIR_NO ? ST_AGAIN : st;
}

enum status chair_confirm(enum chair_question id, struct fault *fault)
{
	return chair_confirm_with(id, &(struct chair_choices){ .allowed = CHAIR_YES_OR_NO }, fault);
}

/* --- typed words, whatever their case and accents --------------------------------------------- */

bool meeting_is_word(const char *line, const char *word)
{
	return fold_is_same(line, word) || fold_is_same(line, talk_word(word));
}

static bool is_among(const char *line, const char *const *words)
{
	while (*words != NULL && !fold_is_same(line, *words))
		words++;
	return *words != NULL;
}

bool meeting_is_yes(const char *line)
{
	return meeting_is_word(line, WORDS("Yes")) ||
	       is_among(line, (const char *[]){ "y", "ja", "j", "sí", "si", "s", "oui", "o", NULL });
}

bool meeting_is_no(const char *line)
{
	return meeting_is_word(line, WORDS("No")) ||
	       is_among(line, (const char *[]){ "n", "nein", "non", NULL });
}

/* --- characters that no installed font can print ---------------------------------------------- */

void meeting_make_printable(char *text)
{
	size_t left = strlen(text), len;
	char *to = text;

	if (pdf_has_fonts(text, left))
		return;
	for (; left > 0; text += len, left -= len) {
		len = text_next(text, left);
		if (pdf_has_fonts(text, len))
			to = (char *)memmove(to, text, len) + len;
		else
			*to++ = '?';
	}
	*to = '\0';
}

bool meeting_has_font(const char *text)
{
	return pdf_has_fonts(text, strlen(text));
}

void meeting_check_font(const char *text)
{
	if (!meeting_has_font(text))
		chair_say(TALK_WAIT,
		          "This computer has no font for part of \"%s\", so printed documents "
		          "will show a question mark there. Spell it differently, or install the font (for "
		          "example fonts-noto-cjk).",
		          text);
}
