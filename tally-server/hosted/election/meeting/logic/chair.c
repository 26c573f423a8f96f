/*
 * chair.c: passes the meeting's messages and questions to the chair's user interface (the "view": a
 * terminal or a browser), and checks the answers.
 */
#include "tally-server/hosted/election/meeting/logic/chair.h"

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
