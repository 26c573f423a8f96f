/*
 * outcomes.c: orders the decided questions, and words an outcome that changed after its count.
 */
#include "tally-server/hosted/election/meeting/agenda/outcomes.h"

#include "common/explain/declaration_words.h"
#include "common/text/bounded.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/declared.h"
#include "tally-server/hosted/election/meeting/agenda/restored.h"
#include "tally-server/hosted/election/meeting/agenda/seats.h"

#include <string.h>

enum { OUTCOME_BYTES = 5 * MEETING_OUTCOME_BYTES };

/* Returns the position of q's last result in the record, from 1. Earlier releases recorded none. */
static unsigned int find_result(const struct meeting *h, const struct meeting_question *q)
{
	unsigned int at = h->events;

	while (at > 0 && (h->event[at - 1].kind != EVENT_RESULT ||
	                  h->event[at - 1].question != meeting_question_number(h, q)))
		at--;
	return at;
}

unsigned int meeting_list_decided(const struct meeting_question *out[static MEETING_QUESTIONS],
                                  const struct meeting *h)
{
	unsigned int position[MEETING_QUESTIONS], count = 0;

	for (const struct meeting_question *q = h->question; q < h->question + h->questions; q++) {
		const unsigned int own = find_result(h, q);
		unsigned int at = count;

		if (q->state != MEETING_DONE)
			continue;
		for (; at > 0 && position[at - 1] > own; at--) {
			position[at] = position[at - 1];
			out[at] = out[at - 1];
		}
		position[at] = own;
		out[at] = q;
		count++;
	}
	return count;
}

uint32_t meeting_decliners(const struct meeting_question *q)
{
	uint32_t names = 0;

	for (unsigned int i = 0; i < q->names; i++)
		names |= (uint32_t)(q->seat[i] == MEETING_DECLINED) << i;
	return names;
}

uint32_t meeting_successors(const struct meeting *h, const struct meeting_question *q)
{
	uint32_t names = 0;

	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++)
		if (e->kind == EVENT_SEATED && e->question == meeting_question_number(h, q) &&
		    e->n[1] == SEATED_AS_NEXT)
			names |= 1u << e->n[0];
	return names & meeting_seat_holders(q);
}

const char *meeting_successor_remark(void)
{
	return talk_word("The page that checks this ballot shows only the count, so it does not list "
	                 "those who moved up as elected.");
}

/* Appends a sentence about `names` to a text, unless there are none. */
static void append(char *text, size_t size, const char *between, const char *format,
                   const char *names)
{
	size_t len = strlen(text);

	if (names[0] == '\0' || len + strlen(between) + strlen(format) + strlen(names) >= size)
		return;
	len += (size_t)snprintf(text + len, size - len, "%s", len > 0 ? between : "");
	(void)snprintf(text + len, size - len, format, names);
}

void meeting_name_holders(char out[static MEETING_HOLDERS], const struct meeting *h,
                          const struct meeting_question *q, uint32_t joining, uint32_t leaving)
{
	char names[MEETING_OUTCOME_BYTES];

	out[0] = '\0';
	for (const struct meeting_question *v = h->question; v < h->question + h->questions; v++)
		if (meeting_office(h, v) == meeting_office(h, q)) {
			meeting_join_names(names, v,
			                   v == q ? (meeting_seat_holders(v) | joining) & ~leaving :
			                            meeting_seat_holders(v));
			append(out, MEETING_HOLDERS, ", ", "%s", names);
		}
}

static bool has_later_winners(const struct meeting *h, const struct meeting_question *q,
                              const struct meeting_question *v)
{
	return v > q && meeting_office(h, v) == meeting_office(h, q) && meeting_seat_holders(v) != 0;
}

bool meeting_is_superseded(const struct meeting *h, const struct meeting_question *q)
{
	for (const struct meeting_question *v = q; v < h->question + h->questions; v++)
		if (has_later_winners(h, q, v))
			return true;
	return meeting_decliners(q) != 0;
}

const char *meeting_doubt(const struct meeting *h, const struct meeting_question *q)
{
	enum declared_reason reason = DECLARED_NO_REASON;

	for (const struct meeting_question *v = q; v < h->question + h->questions; v++)
		if (has_later_winners(h, q, v) && meeting_may_lack_ballots(h, v->round))
			reason = v->is_runoff ? DECLARED_RUN_OFF : DECLARED_LOST_BALLOTS;
	if (meeting_may_lack_ballots(h, q->round))
		reason = DECLARED_LOST_BALLOTS;
	return declared_reason_note(reason, words_user_language());
}

/* The headline for the whole office, and how its holders got their seats. */
static void describe_office(char text[static OUTCOME_BYTES], const struct meeting *h,
                            const struct meeting_question *q)
{
	const struct result_contest *c = meeting_declare_office(h, q);
	const unsigned int open = meeting_open_seats(h, meeting_office(h, q));
	char headline[RESULT_TEXT], names[MEETING_OUTCOME_BYTES];
	uint16_t those[LIMIT_OPTIONS];
	const uint16_t holders = result_with_status(c, RESULT_ELECTED, those);
	bool names_run_off = holders > 0;

	for (uint16_t i = 0; i < holders; i++)
		names_run_off &= result_is_by_run_off(c, those[i]);
	bounded_sentence(text, OUTCOME_BYTES, "%s.", result_headline(headline, c, meeting_locale()));
	for (const struct meeting_question *v = q; v < h->question + h->questions; v++) {
		meeting_join_names(names, v,
		                   has_later_winners(h, q, v) && !names_run_off ? meeting_seat_holders(v) :
		                                                                  0);
		append(text, OUTCOME_BYTES, " ", talk_word("Elected after a further vote: %s."), names);
	}
	meeting_join_names(names, q, holders > 0 ? meeting_decliners(q) : 0);
	append(text, OUTCOME_BYTES, " ", talk_word("Declined: %s."), names);
	meeting_join_names(names, q, meeting_successors(h, q));
	append(text, OUTCOME_BYTES, " ", talk_word("Moved up after the count: %s."), names);
	(void)snprintf(names, sizeof(names), words_count(words_locale(), "%u seat remains open.",
	                                                 "%u seats remain open.", open), open);
	append(text, OUTCOME_BYTES, " ", "%s", open > 0 ? names : "");
}

const char *meeting_outcome(const struct meeting *h, const struct meeting_question *q)
{
	static char text[OUTCOME_BYTES];

	text[0] = '\0';
	if (meeting_is_superseded(h, q))
		describe_office(text, h, q);
	else
		memcpy(text, q->outcome, sizeof(q->outcome));
	append(text, sizeof(text), " ", "%s", meeting_doubt(h, q));
	if (meeting_may_lack_ballots(h, q->round))
		append(text, sizeof(text), " ", "%s", meeting_loss_remark());
	return text;
}
