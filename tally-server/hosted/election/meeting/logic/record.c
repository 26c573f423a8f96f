/*
 * record.c: the record of what happened at a meeting, from which the minutes are written.
 */
#include "tally-server/hosted/election/meeting/logic/record.h"

#include "common/base/clock.h"
#include "common/text/bounded.h"
#include "common/text/number.h"
#include "common/text/text.h"

#include <stdarg.h>
#include <string.h>

static const char *const NAMES[EVENT_KINDS] = {
	[EVENT_NOTE] = "note", [EVENT_OPENED] = "opened", [EVENT_CANCELLED] = "cancelled",
	[EVENT_PROXY] = "proxy", [EVENT_RESULT] = "result", [EVENT_ATTENDANCE] = "attendance",
	[EVENT_EXCLUDED] = "excluded", [EVENT_VOTES] = "votes", [EVENT_TOTAL] = "total",
	[EVENT_SEATED] = "seated", [EVENT_ACCEPTED] = "accepted", [EVENT_DECLINED] = "declined",
	[EVENT_ROUND] = "round", [EVENT_DETAIL] = "detail", [EVENT_REWORDED] = "reworded",
	[EVENT_PRESENCE] = "presence", [EVENT_UNCOUNTED] = "uncounted", [EVENT_SHARES] = "shares",
	[EVENT_QUORUM] = "quorum",
};

struct meeting_event *meeting_record(struct meeting *h, enum meeting_event_kind kind,
                                     const struct meeting_question *q, uint64_t a, uint64_t b,
                                     uint64_t c)
{
	const unsigned int index = h->events < MEETING_EVENTS ? h->events++ : MEETING_EVENTS - 1;
	struct meeting_event *e = &h->event[index];

	*e = (struct meeting_event){ .kind = kind, .n = { a, b, c }, .minute = clock_unix_min(),
	                          .question = q == NULL ? 0 : (unsigned int)(q - h->question) + 1 };
	return e;
}

bool meeting_record_is_full(const struct meeting *h)
{
	return h->events > MEETING_EVENTS / 2;
}

void meeting_note(struct meeting *h, const char *format, ...)
{
	char text[2 * MEETING_TEXT];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(text, sizeof(text), talk_word(format), args);
	va_end(args);
	memcpy(meeting_record(h, EVENT_NOTE, NULL, 0, 0, 0)->text, text,
	       text_fit(text, strlen(text), MEETING_TEXT - 1));
}

void meeting_record_proxy(struct meeting *h, unsigned int card)
{
	memcpy(meeting_record(h, EVENT_PROXY, NULL, card, 0, 0)->text, h->member[card].holder,
	       MEETING_LABEL);
}

void meeting_record_detail(struct meeting *h, const struct meeting_question *q, const char *text)
{
	size_t take, skip;

	for (size_t left = strlen(text); left > 0; text += take + skip, left -= take + skip) {
		take = text_fit(text, left, MEETING_TEXT - 1);
		skip = 0;
		for (size_t space = take; take < left && space > 0 && skip == 0; space--)
			if (text[space] == ' ') {
				take = space;
				skip = 1;
			}
		if (take == 0)
			return;
		memcpy(meeting_record(h, EVENT_DETAIL, q, 0, 0, 0)->text, text, take);
	}
}

const struct meeting_event *meeting_first_vote(const struct meeting *h)
{
	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++)
		if (e->kind == EVENT_OPENED || e->kind == EVENT_RESULT)
			return e;
	return NULL;
}

bool meeting_has_accepted(const struct meeting *h, const struct meeting_question *q,
                          unsigned int name)
{
	for (const struct meeting_event *e = h->event + h->events; e-- > h->event;)
		if (e->question == (unsigned int)(q - h->question) + 1 && e->n[0] == name &&
		    (e->kind == EVENT_ACCEPTED || e->kind == EVENT_SEATED))
			return e->kind == EVENT_ACCEPTED;
	return false;
}

/* --- the saved state ------------------------------------------------------------------------- */

void meeting_write_events(const struct meeting *h, FILE *f)
{
	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++) {
		(void)fprintf(f, "event %s %u %llu %llu %llu %s\n", NAMES[e->kind], e->question,
		              (unsigned long long)e->n[0], (unsigned long long)e->n[1],
		              (unsigned long long)e->n[2], e->text);
		/* An event without this line has the time of the one before it. */
		if (e->minute != (e == h->event ? 0 : e[-1].minute))
			(void)fprintf(f, "at %llu\n", (unsigned long long)e->minute);
	}
}

unsigned int meeting_count_events(const char *state)
{
	unsigned int count = 0;

	for (; (state = strstr(state, "\nevent ")) != NULL; state++)
		count++;
	return count;
}

/* Checks a loaded event's numbers, because the minutes use them as array indexes. */
static bool is_valid(const struct meeting *h, const struct meeting_event *e)
{
	const struct meeting_question *q = e->question == 0 ? NULL : &h->question[e->question - 1];

	switch (e->kind) {
	case EVENT_NOTE:
	case EVENT_OPENED:
	case EVENT_CANCELLED:
		return true;
	case EVENT_PROXY:
	case EVENT_EXCLUDED:
	case EVENT_PRESENCE:
		return e->n[0] < h->members;
	case EVENT_RESULT:
		return q != NULL && e->n[2] < MEETING_OUTCOME_BYTES;
	case EVENT_ATTENDANCE:
	case EVENT_TOTAL:
	case EVENT_DETAIL:
	case EVENT_REWORDED:
	case EVENT_UNCOUNTED:
	case EVENT_SHARES:
	case EVENT_QUORUM:
		return q != NULL;
	case EVENT_ROUND:
		return q != NULL && e->n[1] <= MEETING_DECIMALS;
	case EVENT_VOTES:
	case EVENT_SEATED:
	case EVENT_ACCEPTED:
	case EVENT_DECLINED:
		return q != NULL && e->n[0] < q->names;
	case EVENT_KINDS:
		break;
	}
	return false;
}

static uint64_t take_long(const char **text, uint64_t most)
{
	const size_t len = *text == NULL ? 0 : strcspn(*text, " ");
	uint64_t n = 0;

	*text = *text != NULL && number_decode(&n, *text, len, most) == ST_OK ?
	            *text + len + ((*text)[len] == ' ') :
	            NULL;
	return *text == NULL ? 0 : n;
}

bool meeting_read_event(struct meeting *h, const char *text)
{
	struct meeting_event e = { .kind = EVENT_NOTE };
	const size_t len = strcspn(text, " ");

	while (e.kind < EVENT_KINDS &&
	       (strlen(NAMES[e.kind]) != len || strncmp(text, NAMES[e.kind], len) != 0))
		e.kind++;
	text += len + (text[len] == ' ');
	e.question = meeting_take(&text, h->questions);
	for (unsigned int i = 0; i < 3; i++)
		e.n[i] = take_long(&text, UINT64_MAX);
	if (h->events == MEETING_EVENTS || !meeting_copy(e.text, MEETING_TEXT, text) ||
	    !is_valid(h, &e))
		return false;
	e.minute = h->events == 0 ? 0 : h->event[h->events - 1].minute;
	h->event[h->events++] = e;
	return true;
}

const char *meeting_uncounted_text(enum meeting_uncounted how)
{
	if (how == UNCOUNTED_STOPPED)
		return talk_word("This vote was stopped, and nothing was counted.");
	return how == UNCOUNTED_DECRYPTING ?
	       talk_word("The chair abandoned this vote after decryption had begun. No result was "
	                 "shown.") :
	       talk_word("The chair abandoned this vote before decryption began.");
}

unsigned int meeting_take(const char **text, unsigned int most)
{
	return (unsigned int)take_long(text, most);
}

bool meeting_copy(char *out, size_t size, const char *text)
{
	return text != NULL && bounded_printf(out, size, "%s", text);
}

bool meeting_is_taken(const char *text)
{
	return text != NULL && *text == '\0';
}

bool meeting_take_only(unsigned int *out, unsigned int most, const char *text)
{
	*out = meeting_take(&text, most);
	return meeting_is_taken(text);
}
