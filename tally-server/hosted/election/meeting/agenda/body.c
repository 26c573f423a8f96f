/*
 * body.c: validates, edits and shows a question's text, and puts it on the ballot.
 */
#include "tally-server/hosted/election/meeting/agenda/body.h"

#include "common/text/bounded.h"
#include "common/text/clean.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"

#include <string.h>

enum { ALL_BODIES_BYTES = 400000 };

bool meeting_append_line(char body[static MEETING_BODY], const char *line)
{
	size_t len = strlen(body);

	if (len + (len > 0) + strlen(line) >= MEETING_BODY)
		return false;
	if (len > 0)
		body[len++] = '\n';
	memcpy(body + len, line, strlen(line) + 1);
	return true;
}

static enum status refuse_length(struct fault *fault)
{
	return chair_refuse(fault, "This text is too long. There is room for %d bytes, which is about "
	                    "3,000 words.", MEETING_BODY - 1);
}

enum status meeting_add_body_line(char body[static MEETING_BODY], const char *line,
                                  struct fault *fault)
{
	char quote[CLEAN_QUOTE_BYTES];

	if (text_flaw(line, strlen(line), NULL) == TEXT_FINE)
		return meeting_append_line(body, line) ? ST_OK : refuse_length(fault);
	return chair_refuse(fault, "A character cannot be shown. Type this passage again instead of "
	                    "pasting it: \"%s\"", clean_quote(quote, line) > 0 ? quote : line);
}

void meeting_trim_body(char body[static MEETING_BODY])
{
	for (size_t len = strlen(body); len > 0 && body[len - 1] == '\n'; len--)
		body[len - 1] = '\0';
}

enum status meeting_set_body(char body[static MEETING_BODY], const char *text, struct fault *fault)
{
	char given[MEETING_BODY], checked[MEETING_BODY] = "", *at = given;

	if (!bounded_printf(given, MEETING_BODY, "%s", text))
		return refuse_length(fault);
	for (const char *line; (line = strsep(&at, "\n")) != NULL;)
		if (meeting_add_body_line(checked, line, fault) != ST_OK)
			return ST_AGAIN;
	meeting_trim_body(memcpy(body, checked, MEETING_BODY));
	return ST_OK;
}

enum status meeting_replace_passage(char body[static MEETING_BODY], const char *old,
                                    const char *new, struct fault *fault)
{
	const char *at = strstr(body, old);
	char text[MEETING_BODY];

	if (at == NULL)
		return chair_refuse(fault, "The text does not contain these words.");
	if (strstr(at + 1, old) != NULL)
		return chair_refuse(fault, "These words occur more than once. Add some of those around "
		                    "them.");
	if (!bounded_printf(text, MEETING_BODY, "%.*s%s%s", (int)(at - body), body, new,
	                    at + strlen(old)))
		return refuse_length(fault);
	return meeting_set_body(body, text, fault);
}

enum status meeting_check_body_room(const struct meeting *h, const struct meeting_question *q,
                                    struct fault *fault)
{
	size_t len = strlen(q->rules.body) + strlen(q->new_body);

	for (const struct meeting_question *v = h->question; v < h->question + h->questions; v++)
		if (v != q && v->state <= MEETING_OPEN)
			len += strlen(v->rules.body) + strlen(v->new_body);
	if (len > ALL_BODIES_BYTES)
		return chair_refuse(fault, "The texts of the waiting questions are too long together. "
		                    "Shorten one, or add this one after the next vote.");
	return ST_OK;
}

void meeting_show_body(const char *body)
{
	size_t take, skip;

	for (size_t left = strlen(body); left > 0; body += take + skip, left -= take + skip) {
		text_wrap(body, left, 66, &take, &skip);
		chair_say(TALK_LIST, "    %.*s", (int)take, body);
	}
}

bool meeting_has_long_text(const struct meeting_question *q)
{
	return strlen(q->rules.body) >= MEETING_TEXT || strchr(q->rules.body, '\n') != NULL ||
	       (q->amends != 0 && q->rules.body[0] != '\0');
}

/* An amendment's ballot has its changes and, if both fit, the whole amended text. */
const char *meeting_ballot_body(char text[static MANIFEST_LONG_TEXT_BYTES + 1],
                                const struct meeting_question *q)
{
	const char *quoted = q->rules.details[0].description, *body = q->rules.body;
	const size_t size = MANIFEST_LONG_TEXT_BYTES + 1;
	const size_t len = (size_t)snprintf(text, size, "%s%s%s", quoted,
	                                    quoted[0] != '\0' && body[0] != '\0' ? "\n\n" : "", body);

	if (len > 0 && q->new_body[0] != '\0' &&
	    !bounded_printf(text + len, size - len, "\n\n%s\n\n%s",
	                    talk_word("With this amendment, the whole text reads:"), q->new_body))
		text[len] = '\0';
	return text;
}
