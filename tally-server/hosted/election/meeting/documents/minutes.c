/*
 * minutes.c: writes the minutes from the meeting's recorded events, as text and as PDF.
 *
 * Both are rendered from one outline, a text in which each line's first character gives its type.
 */
#include "tally-server/hosted/election/meeting/documents/minutes.h"

#include "common/base/clock.h"
#include "common/paper/pdf.h"
#include "common/text/bidi.h"
#include "common/text/number.h"
#include "common/text/text.h"
#include "common/words/digits.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/outcomes.h"
#include "tally-server/hosted/election/meeting/agenda/rules.h"
#include "tally-server/hosted/election/meeting/agenda/seats.h"
#include "tally-server/hosted/election/meeting/documents/projector.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"
#include "tally-server/hosted/election/meeting/logic/record.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

enum line {
	TITLE = 'T', HEADING = 'H', TEXT = 'P', QUOTE = 'Q', STRONG = 'B', ROW = 'R', SIGNATURES = 'S'
};
enum { LABEL_COLUMNS = 44, NAMES_BYTES = 1800, DATE = 10, DATE_AND_TIME = 16 };

/* Items appear in the order in which they happened, with their numbers on the agenda. */
struct outline {
	FILE *f;
	const struct meeting *h;
	char day[CLOCK_TEXT_BYTES];
};

__attribute__((format(printf, 3, 4)))
static void put(FILE *f, enum line kind, const char *format, ...)
{
	va_list args;

	(void)fputc((int)kind, f);
	va_start(args, format);
	(void)vfprintf(f, talk_word(format), args);
	va_end(args);
	(void)fputc('\n', f);
}

static void put_row(FILE *f, const char *label, const char *value)
{
	(void)fprintf(f, "%c%s\t%s\n", ROW, label, value);
}

static void put_number(FILE *f, const char *label, uint64_t n, unsigned int decimals)
{
	put_row(f, label, digits_text(FORMAT_BUFFER, words_user_language(), n, decimals));
}

/* --- one vote -------------------------------------------------------------------------------- */

/* Formats a time as "19:20", with the date if it is not the day of the minutes. */
static const char *format_time(char out[static FORMAT_BYTES], const struct outline *o,
                               uint64_t minute)
{
	char text[CLOCK_TEXT_BYTES];

	clock_format_here(text, minute);
	text[DATE_AND_TIME] = '\0';
	return format_into(out, "%s", strncmp(text, o->day, DATE) == 0 ? text + DATE + 1 : text);
}

static struct bidi_text name_of(const struct meeting *h, uint64_t card)
{
	return bidi_isolate(h->member[card].label);
}

static void put_item(const struct outline *o, const struct meeting_question *q)
{
	put(o->f, HEADING, "%s. %s", meeting_item_number(FORMAT_BUFFER, o->h, q),
	    bidi_isolate(meeting_title(q).text).text);
}

/* Writes a question as it was voted on. */
static void put_heading(const struct outline *o, const struct meeting_question *q)
{
	const struct meeting *h = o->h;
	const char *at = q->rules.body;

	put_item(o, q);
	if (q->amends != 0)
		put(o->f, TEXT, WORDS("This amends item %u."), q->amends);
	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++)
		if (e->kind == EVENT_REWORDED && e->question == meeting_question_number(h, q))
			put(o->f, TEXT, WORDS("Earlier wording: %s"), e->text);
	if (q->rules.details[0].description[0] != '\0')
		put(o->f, TEXT, "%s", q->rules.details[0].description);
	if (*at != '\0' && q->amends == 0)
		put(o->f, TEXT, "%s", q->is_motion && q->seat[0] == MEETING_ELECTED ?
		    talk_word("The text that was adopted:") : talk_word("The text on the ballot:"));
	for (size_t len; *at != '\0'; at += len + (at[len] == '\n')) {
		len = strcspn(at, "\n");
		put(o->f, QUOTE, "%.*s", (int)len, at);
	}
}

/* Returns the event that opened the result's round or, for a show of hands, the result itself. */
static const struct meeting_event *find_opening(const struct meeting *h,
                                                const struct meeting_event *result)
{
	const struct meeting_event *opened = result;

	for (const struct meeting_event *e = h->event; e < result; e++)
		if (e->kind == EVENT_OPENED && e->n[0] == result->n[0])
			opened = e;
	return opened;
}

static void put_times(const struct outline *o, const struct meeting_event *result)
{
	const struct meeting_event *opened = find_opening(o->h, result);

	if (opened != result && opened->minute != 0)
		put(o->f, TEXT, WORDS("Opened at %s, counted at %s."),
		    format_time(FORMAT_BUFFER, o, opened->minute),
		    format_time(FORMAT_BUFFER, o, result->minute));
	else if (result->minute != 0)
		put(o->f, TEXT, WORDS("Counted at %s."), format_time(FORMAT_BUFFER, o, result->minute));
}

static void put_attendance(FILE *f, const struct meeting_question *q, const struct meeting_event *e,
                           uint64_t ballots)
{
	if (!q->is_motion && !meeting_is_for_or_against(q) && !q->has_things && q->rules.budget == 0)
		put_number(f, talk_word("Seats"), meeting_rules_seats(&q->rules, q->seats, q->names), 0);
	put_number(f, talk_word("Members entitled to vote"), e->n[0], 0);
	if (e->n[1] > 0)
		put_number(f, talk_word("Present or represented"), e->n[1], 0);
	put_number(f, talk_word("Took part in the vote"), ballots, 0);
	if (meeting_has_quorum_rule(q))
		return;
	if (q->quorum == 0)
		put_row(f, talk_word("Quorum"), talk_word("not required"));
	else
		put_number(f, ballots >= q->quorum ? talk_word("Quorum (reached)") :
		           talk_word("Quorum (not reached)"), q->quorum, 0);
}

static void put_shares(FILE *f, const struct meeting *h, const struct meeting_event *e)
{
	put_number(f, talk_word("Shares entitled to vote"), e->n[0], h->decimals);
	if (e->n[1] > 0)
		put_number(f, talk_word("Shares present or represented"), e->n[1], h->decimals);
}

static void put_figure(FILE *f, const struct meeting *h, const struct meeting_event *e)
{
	const struct meeting_question *q = &h->question[e->question - 1];
	const bool is_shares = q->count_by == MEETING_SHARES || e->n[1] == 1;
	const unsigned int decimals = is_shares ? h->decimals : 0;

	if (e->kind == EVENT_TOTAL) {
		put_number(f, talk_word("Blank (abstentions)"), e->n[0], decimals);
		if (e->n[2] > 0)
			put_number(f, is_shares ? talk_word("Shares needed") : talk_word("Votes needed"),
			           e->n[2], decimals);
		return;
	}
	if (e->n[0] == 0)
		put(f, STRONG, "%s", q->ranked != NULL ? talk_word("First choices") : is_shares ?
		    talk_word("Votes, weighted by shares") : talk_word("Votes"));
	put_number(f, q->name[e->n[0]], e->n[2], decimals);
}

static void put_round(FILE *f, const struct meeting_question *q, const struct meeting_event *e)
{
	const unsigned int decimals = (unsigned int)e->n[1];
	const char *at = e->text;

	put(f, STRONG, WORDS("Round %u"), (unsigned int)e->n[0]);
	for (unsigned int i = 0; i < q->names; i++) {
		const size_t len = strcspn(at, " ");
		uint64_t votes;

		if (number_decode(&votes, at, len, UINT64_MAX) == ST_OK)
			put_number(f, q->name[i], votes, decimals);
		at += len + (at[len] == ' ');
	}
	if (e->n[2] > 0)
		put_number(f, talk_word("Exhausted"), e->n[2], decimals);
}

static bool is_corrected(const struct meeting *h, const struct meeting_event *result)
{
	for (const struct meeting_event *e = result + 1; e < h->event + h->events; e++)
		if (e->kind == EVENT_RESULT && e->question == result->question)
			return true;
	return false;
}

/* Writes the outcome as it stands now, after the counted one if that is superseded. */
static void put_outcome(FILE *f, const struct meeting *h, const struct meeting_event *result)
{
	const struct meeting_question *q = &h->question[result->question - 1];

	if (meeting_is_superseded(h, q))
		put(f, TEXT,
		    meeting_decliners(q) != 0 ?
		        WORDS("Before the refusal that is recorded below: %.*s") :
		        WORDS("Before the further vote that is recorded below: %.*s"),
		    (int)result->n[2], q->outcome);
	put(f, STRONG, "%s", meeting_outcome(h, q));
	if (q->round > 0 && meeting_successors(h, q) != 0)
		put(f, TEXT, "%s", meeting_successor_remark());
}

static void put_result(struct outline *o, const struct meeting_event *result)
{
	FILE *f = o->f;
	const struct meeting *h = o->h;
	const struct meeting_question *q = &h->question[result->question - 1];
	const struct meeting_event *e = result + 1, *end = h->event + h->events;
	const bool is_void = is_corrected(h, result);

	put_heading(o, q);
	if (result->n[0] == 0)
		put(f, TEXT, WORDS("Show of hands. Rule: %s."), meeting_majority_text(q));
	else
		put(f, TEXT, WORDS("Secret ballot, stored in vote-%u.kalpis. Rule: %s."),
		    (unsigned int)result->n[0], meeting_majority_text(q));
	if (result->text[0] != '\0')
		put(f, TEXT, WORDS("Fingerprint: %s"), result->text);
	put_times(o, result);
	if (meeting_has_quorum_rule(q))
		put(f, TEXT, WORDS("The vote is valid only if %s."), meeting_quorum_text(FORMAT_BUFFER, q));
	for (; e < end && e->question == result->question && e->kind != EVENT_RESULT; e++)
		if (e->kind == EVENT_EXCLUDED)
			put(f, TEXT, WORDS("%s was not allowed to vote on this question, and is not counted "
			                   "among the members entitled to vote."), name_of(h, e->n[0]).text);
		else if (e->kind == EVENT_SHARES)
			put_shares(f, h, e);
		else if (e->kind == EVENT_QUORUM)
			put_row(f,
			        e->n[1] >= e->n[0] ? talk_word("Quorum (reached)") :
			                             talk_word("Quorum (not reached)"),
			        meeting_quorum_figure(FORMAT_BUFFER, h, q, e->n[0]));
		else if (e->kind == EVENT_ATTENDANCE)
			put_attendance(f, q, e, result->n[1]);
		else if (e->kind == EVENT_VOTES || e->kind == EVENT_TOTAL)
			put_figure(f, h, e);
		else if (e->kind == EVENT_ROUND)
			put_round(f, q, e);
		else if (e->kind == EVENT_DETAIL)
			put(f, TEXT, "%s", e->text);
	if (is_void)
		put(f, STRONG, WORDS("These figures were wrong. They are corrected below."));
	else
		put_outcome(f, h, result);
}

/* --- the meeting ----------------------------------------------------------------------------- */

/* Writes an event's sentence, after its time. */
__attribute__((format(printf, 3, 4)))
static void put_timed(const struct outline *o, const struct meeting_event *e, const char *format,
                      ...)
{
	va_list args;

	(void)fputc(TEXT, o->f);
	if (e->minute != 0)
		(void)fprintf(o->f, "%s – ", format_time(FORMAT_BUFFER, o, e->minute));
	va_start(args, format);
	(void)vfprintf(o->f, talk_word(format), args);
	va_end(args);
	(void)fputc('\n', o->f);
}

static void put_uncounted(const struct outline *o, const struct meeting_event *e)
{
	put_item(o, &o->h->question[e->question - 1]);
	if (e->n[2] == UNCOUNTED_STOPPED)
		put_timed(o, e, WORDS("Secret ballot %u was cancelled without being counted."),
		          (unsigned int)e->n[0]);
	else
		put_timed(o, e, WORDS("Secret ballot %u has no result. %s"), (unsigned int)e->n[0],
		          meeting_uncounted_text((enum meeting_uncounted)e->n[2]));
	put(o->f, TEXT, words_count(words_locale(), "%u ballot had been cast.",
	                            "%u ballots had been cast.", e->n[1]), (unsigned int)e->n[1]);
}

/* Writes who accepted or declined a seat, from event `first` up to the question's next result. */
static void put_seats(const struct outline *o, const struct meeting_question *q,
                      const struct meeting_event *first)
{
	for (const struct meeting_event *e = first; e < o->h->event + o->h->events; e++) {
		const char *format =
			e->kind == EVENT_ACCEPTED ? WORDS("%s accepted the election (item %u).") :
			e->kind == EVENT_DECLINED ? WORDS("%s declined the election (item %u).") :
			e->kind == EVENT_SEATED && e->n[1] == SEATED_AS_NEXT ?
			WORDS("%s took a seat as the next by votes (item %u).") : NULL;

		if (e->question != meeting_question_number(o->h, q))
			continue;
		if (e->kind == EVENT_RESULT)
			break;
		if (format != NULL)
			put_timed(o, e, format, bidi_isolate(meeting_person(q, (unsigned int)e->n[0])).text,
			          e->question);
	}
}

static void put_event(struct outline *o, const struct meeting_event *e)
{
	if (e->kind == EVENT_RESULT) {
		put_result(o, e);
		put_seats(o, &o->h->question[e->question - 1], e + 1);
	} else if (e->kind == EVENT_UNCOUNTED) {
		put_uncounted(o, e);
	}
}

/* Is the event listed under "Changes during the meeting"? That includes votes cancelled in release
 * 0.4.0, which did not record their questions. */
static bool is_change(const struct meeting *h, const struct meeting_event *e, bool has_begun)
{
	if (e->kind == EVENT_CANCELLED)
		return e + 1 == h->event + h->events || e[1].kind != EVENT_UNCOUNTED;
	return e->kind == EVENT_NOTE || e->kind == EVENT_PRESENCE ||
	       (e->kind == EVENT_PROXY && has_begun);
}

static void put_change(const struct outline *o, const struct meeting_event *e)
{
	if (e->kind == EVENT_NOTE)
		put_timed(o, e, "%s", e->text);
	else if (e->kind == EVENT_CANCELLED)
		put_timed(o, e, WORDS("Secret ballot %u was cancelled without being counted."),
		          (unsigned int)e->n[0]);
	else if (e->kind == EVENT_PRESENCE)
		put_timed(o, e,
		          e->n[1] != 0 ? WORDS("%s was marked absent.") : WORDS("%s was marked present."),
		          name_of(o->h, e->n[0]).text);
	else if (e->text[0] == '\0')
		put_timed(o, e, WORDS("The proxy for %s ended."), name_of(o->h, e->n[0]).text);
	else
		put_timed(o, e, WORDS("From now on, %s held the card of %s as a proxy."),
		          bidi_isolate(e->text).text, name_of(o->h, e->n[0]).text);
}

/* Says before or during which vote an event happened. */
static void put_moment(FILE *f, const struct meeting *h, const struct meeting_event *e,
                       uint64_t open_round)
{
	while (e < h->event + h->events && e->kind != EVENT_RESULT && e->kind != EVENT_UNCOUNTED)
		e++;
	if (e == h->event + h->events)
		put(f, STRONG, WORDS("After the last result"));
	else
		put(f, STRONG,
		    open_round != 0 && e->n[0] == open_round ? WORDS("During the vote on item %s") :
		                                               WORDS("Before the vote on item %s"),
		    meeting_item_number(FORMAT_BUFFER, h, &h->question[e->question - 1]));
}

static void put_changes(const struct outline *o)
{
	const struct meeting *h = o->h;
	bool has_begun = false, has_heading = false, has_moment = meeting_first_vote(h) == NULL;
	uint64_t round = 0;

	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++) {
		round = e->kind == EVENT_OPENED ? e->n[0] : round;
		if (e->kind == EVENT_OPENED || e->kind == EVENT_RESULT || e->kind == EVENT_UNCOUNTED) {
			has_begun = true;
			has_moment = false;
		}
		if (!is_change(h, e, has_begun))
			continue;
		if (!has_heading)
			put(o->f, HEADING, WORDS("Changes during the meeting"));
		if (!has_moment)
			put_moment(o->f, h, e, round);
		has_heading = has_moment = true;
		put_change(o, e);
	}
}

/* Lists the proxies that were in force when the first vote began. */
static void put_proxies(FILE *f, const struct meeting *h)
{
	const struct meeting_event *first = meeting_first_vote(h);
	const char *holder[MEETING_MEMBERS] = { NULL };

	for (const struct meeting_event *e = h->event; e != first && e < h->event + h->events; e++)
		if (e->kind == EVENT_PROXY)
			holder[e->n[0]] = e->text;
	for (unsigned int i = 0; i < h->members; i++)
		if (holder[i] != NULL && holder[i][0] != '\0')
			put(f, TEXT, WORDS("%s held the card of %s as a proxy."), bidi_isolate(holder[i]).text,
			    name_of(h, i).text);
}

/* Did the member arrive or leave after the first vote began? */
static bool has_come_or_gone(const struct meeting *h, unsigned int card)
{
	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++)
		if (e->kind == EVENT_PRESENCE && e->n[0] == card)
			return true;
	return false;
}

static bool has_attended(const struct meeting *h, unsigned int card)
{
	return !h->member[card].is_absent || has_come_or_gone(h, card);
}

/* Did a proxy hold the member's card at the end, or at the count of some vote? */
static bool was_represented(const struct meeting *h, unsigned int card)
{
	bool is_held = false;

	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++)
		if (e->kind == EVENT_PROXY && e->n[0] == card)
			is_held = e->text[0] != '\0';
		else if (e->kind == EVENT_RESULT && is_held)
			break;
	return is_held;
}

/* Is the attendance known? It is not if the chair first entered it after the first vote. */
static bool knows_attendance(const struct meeting *h)
{
	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++)
		if (e->kind == EVENT_ATTENDANCE)
			return e->n[1] > 0;
	return h->has_attendance;
}

/* Writes the section on attendance. Names are known only if the chair has said who is absent, and
 * not just how many. */
static void put_attendees(FILE *f, const struct meeting *h)
{
	unsigned int attended = 0, listed = 0;
	uint64_t shares = 0, attended_shares = 0;
	int len = 0;   /* of the paragraph, which must fit the buffer in `draw` */

	for (unsigned int i = 0; i < h->members; i++) {
		attended += has_attended(h, i);
		shares += h->member[i].weight;
		attended_shares += has_attended(h, i) ? h->member[i].weight : 0;
	}
	put(f, HEADING, WORDS("Attendance"));
	put_number(f, talk_word("Members"), h->members, 0);
	if (knows_attendance(h))
		put_number(f, talk_word("Present or represented"),
		           attended > h->uncollected ? attended - h->uncollected : 0, 0);
	if (!knows_attendance(h) || h->uncollected > 0) {
		put(f, TEXT, WORDS("The names of those present were not entered. They are on the sign-in "
		                   "sheet."));
		return;
	}
	if (meeting_has_shares(h)) {
		put_number(f, talk_word("Shares"), shares, h->decimals);
		put_number(f, talk_word("Shares present or represented"), attended_shares, h->decimals);
		put(f, TEXT, WORDS("Those who attended, each with their shares:"));
	}
	for (unsigned int i = 0; i < h->members; i++) {
		if (!has_attended(h, i))
			continue;
		if (len == 0)
			(void)fputc(TEXT, f);
		len += 2 + fprintf(f, has_come_or_gone(h, i) ? talk_word("%s (part of the time)") : "%s",
		                   FORMAT(was_represented(h, i) ? talk_word("%s (by proxy)") : "%s",
		                          name_of(h, i).text));
		if (meeting_has_shares(h))
			len += fprintf(f, ": %s", digits_text(FORMAT_BUFFER, words_user_language(),
			                                      h->member[i].weight, h->decimals));
		len = len < NAMES_BYTES ? len : 0;
		(void)fputs(++listed == attended ? "\n" : len == 0 ? ";\n" : "; ", f);
	}
}

/* Writes the item for a question without a result event. Earlier releases stored only the
 * outcome. */
static void put_unrecorded(struct outline *o, const struct meeting_question *q)
{
	FILE *f = o->f;
	const struct meeting *h = o->h;

	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++)
		if (e->kind == EVENT_RESULT && e->question == meeting_question_number(h, q))
			return;
	put_heading(o, q);
	if (h->is_single) {
		put(f, TEXT, "vote-1.kalpis");
		return;
	}
	if (q->round == 0)
		put(f, TEXT, WORDS("Show of hands. Rule: %s."), meeting_majority_text(q));
	else
		put(f, TEXT, WORDS("Secret ballot, stored in vote-%u.kalpis. Rule: %s."), q->round,
		    meeting_majority_text(q));
	put_number(f, talk_word("Present or represented"), q->present, 0);
	put(f, STRONG, "%s", q->outcome);
	put_seats(o, q, h->event);
}

static void put_office(FILE *f, const struct meeting *h, const struct meeting_question *office)
{
	const unsigned int open = meeting_open_seats(h, office);

	put(f, STRONG, "%s", office->text);
	if (meeting_doubt(h, office)[0] != '\0')
		put(f, STRONG, "%s", meeting_doubt(h, office));
	for (const struct meeting_question *q = office; q < h->question + h->questions; q++)
		for (unsigned int i = 0; meeting_office(h, q) == office && i < q->names; i++)
			if (q->seat[i] == MEETING_ELECTED && meeting_person(q, i)[0] != '\0')
				put_row(f, meeting_person(q, i),
				        meeting_has_accepted(h, q, i) ? talk_word("accepted") :
				                                        talk_word("acceptance not recorded"));
	if (open > 0)
		put(f, TEXT, words_count(words_locale(), "%u seat remains open.", "%u seats remain open.",
		                         open), open);
}

static void put_offices(FILE *f, const struct meeting *h)
{
	unsigned int offices = 0;

	for (const struct meeting_question *q = h->question; q < h->question + h->questions; q++) {
		if (h->is_single || q->state != MEETING_DONE || q->office != 0 || !meeting_elects(q))
			continue;
		if (offices++ == 0)
			put(f, HEADING, WORDS("Elected at the end of the meeting"));
		put_office(f, h, q);
	}
}

static void put_undecided(FILE *f, const struct meeting *h, enum meeting_question_state state,
                          bool had_ballot, const char *heading)
{
	unsigned int count = 0;

	for (const struct meeting_question *q = h->question; q < h->question + h->questions; q++) {
		/* Omit a follow-up that was dropped before its vote because all seats were filled. */
		if (q->state != state || (state == MEETING_DROPPED && q->office != 0 && q->round == 0 &&
		                          meeting_open_seats(h, meeting_office(h, q)) == 0))
			continue;
		if (state == MEETING_READY && (q->round > 0) != had_ballot)
			continue;
		if (count++ == 0)
			put(f, HEADING, "%s", heading);
		put(f, TEXT, "%s. %s", meeting_item_number(FORMAT_BUFFER, h, q),
		    bidi_isolate(meeting_title(q).text).text);
	}
}

static void put_place_and_time(const struct outline *o)
{
	const struct meeting *h = o->h;

	if (h->is_hosted && meeting_is_practice(h))
		put(o->f, STRONG, WORDS("REHEARSAL: this is not an election."));
	if (h->place[0] != '\0')
		put(o->f, TEXT, WORDS("Place: %s"), h->place);
	if (h->chair[0] != '\0')
		put(o->f, TEXT, WORDS("Chair: %s"), h->chair);
	if (h->ended_min != 0)
		put(o->f, TEXT, WORDS("The meeting began at %s, and ended at %s."),
		    format_time(FORMAT_BUFFER, o, h->begun_min),
		    format_time(FORMAT_BUFFER, o, h->ended_min));
	else if (h->is_hosted)
		put(o->f, STRONG, WORDS("DRAFT: the meeting has not ended yet."));
}

/* declaration.md 3.1 */
static void put_alarm(FILE *f, const struct meeting *h)
{
	for (const struct meeting_question *q = h->question; q < h->question + h->questions; q++)
		if (q->state == MEETING_DONE && meeting_doubt(h, q)[0] != '\0')
			put(f, STRONG, WORDS("The result of item %s is in doubt."),
			    meeting_item_number(FORMAT_BUFFER, h, q));
}

static void put_outline(struct outline *o, uint64_t now_min)
{
	FILE *f = o->f;
	const struct meeting *h = o->h;
	const struct meeting_event *first = meeting_first_vote(h);
	const bool has_start = first != NULL && first->minute != 0;
	char now[CLOCK_TEXT_BYTES];

	clock_format_here(now, now_min);
	clock_format_here(o->day, has_start ? first->minute : now_min);
	o->day[DATE] = '\0';
	put(f, TITLE, "%s", h->title);
	put(f, TEXT, WORDS("Minutes of the votes, %s"), o->day);
	put_alarm(f, h);
	put_place_and_time(o);
	if (has_start)
		put(f, TEXT, WORDS("The first vote was at %s."),
		    format_time(FORMAT_BUFFER, o, first->minute));
	put(f, TEXT, WORDS("These minutes were written on %s."), now);
	if (meeting_has_server_key(h))
		put(f, TEXT, WORDS("The server %s held the key, so its operator could have read how "
		                   "members voted."), meeting_host(FORMAT_BUFFER, h));
	else
		put(f, TEXT, WORDS("The trustees at the end of the meeting were %s, %s and %s."),
		    h->trustee[0], h->trustee[1], h->trustee[2]);
	if (h->origin[0] != '\0')
		put(f, TEXT, WORDS("Members could vote on their own phones, at %s."), h->origin);
	if (h->ended_min != 0)
		put(f, TEXT, WORDS("Anybody can check the secret ballots at %s/result/"), h->origin);
	if (!h->is_single)
		put_attendees(f, h);
	put_proxies(f, h);
	put_changes(o);
	for (const struct meeting_question *q = h->question; q < h->question + h->questions; q++)
		if (q->state == MEETING_DONE)
			put_unrecorded(o, q);
	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++)
		put_event(o, e);
	put_undecided(f, h, MEETING_READY, true, talk_word("Put to the vote, but not decided"));
	put_undecided(f, h, MEETING_READY, false, talk_word("On the agenda, but not voted on"));
	put_undecided(f, h, MEETING_DROPPED, false, talk_word("Taken off the agenda"));
	put_offices(f, h);
	(void)fprintf(f, "%c\n", SIGNATURES);
}

/* Returns the outline, which the caller frees, or NULL if memory runs out. If now_min is 0, it
 * contains only the list of elected people. */
static char *make_outline(const struct meeting *h, uint64_t now_min)
{
	struct draft d;

	if (draft_open(&d, NULL) != ST_OK)
		return NULL;
	if (now_min == 0)
		put_offices(d.f, h);
	else
		put_outline(&(struct outline){ .f = d.f, .h = h }, now_min);
	if (fclose(d.f) == 0)
		return d.text;
	free(d.text);
	return NULL;
}

/* --- rendering ------------------------------------------------------------------------------- */

bool meeting_minutes_text(FILE *f, const struct meeting *h, uint64_t now_min)
{
	char *outline = make_outline(h, now_min), *at = outline, *line;

	while ((line = strsep(&at, "\n")) != NULL && line[0] != '\0') {
		char *value = line + 1, *label = strsep(&value, "\t");
		const size_t wide = text_width(label, strlen(label));

		if (line[0] == SIGNATURES)
			(void)fprintf(f, "\n%s  ____________________\n\n%s  ____________________\n",
			              talk_word("Chair of the meeting"), talk_word("Keeper of the minutes"));
		else if (line[0] == QUOTE)
			(void)fprintf(f, "   > %s\n", label);
		else if (line[0] == ROW)
			(void)fprintf(f, "     %s%*s  %s\n", label,
			              wide < LABEL_COLUMNS ? (int)(LABEL_COLUMNS - wide) : 0, "", value);
		else
			(void)fprintf(f, "%s%s\n", line[0] == HEADING ? "\n" : line[0] == TITLE ? "" : "   ",
			              label);
	}
	free(outline);
	return line != NULL;
}

bool meeting_offices_html(FILE *f, const struct meeting *h)
{
	char *outline = make_outline(h, 0), *at = outline, *line;

	while ((line = strsep(&at, "\n")) != NULL && line[0] != '\0') {
		char *value = line + 1;

		meeting_put_html(f, line[0] == HEADING ? "h2" : line[0] == STRONG ? "h3" : "p",
		                 strsep(&value, "\t"));
	}
	free(outline);
	return line != NULL;
}

static double larger(double a, double b)
{
	return a > b ? a : b;
}

/* Draws a row of figures beside the one before it, or at the start of a new line. *beside_y is the
 * top of a line whose second half is free, or 0. */
static void draw_row(struct pdf *p, double *beside_y, const char *label, const char *value)
{
	static const struct pdf_type LABEL = { .points = 10 },
								 VALUE = { .points = 10, .side = PDF_END };
	const double gap = 12, half = (pdf_wide(p) - gap) / 2, figure = 24;
	const double high = larger(pdf_measure(p, half - figure, &LABEL, label),
	                           pdf_measure(p, figure, &VALUE, value)) + 1;
	const bool is_beside = *beside_y > 0 && *beside_y + high <= pdf_bottom(p);
	const double x = pdf_left(p) + (is_beside ? half + gap : 0);
	double y = *beside_y;

	if (!is_beside) {
		pdf_need(p, high + 15);   /* so that the outcome does not start a page alone */
		y = pdf_y(p);
	}
	(void)pdf_write(p, x, y, half - figure, &LABEL, label);
	(void)pdf_write(p, x + half - figure, y, figure, &VALUE, value);
	pdf_line(p, x, y + high - 0.5, x + half, y + high - 0.5, 0.05);
	pdf_set_y(p, larger(pdf_y(p), y + high));
	*beside_y = is_beside ? 0 : y;
}

/* Draws a paragraph of a motion, indented. A very long one is split, so that it fits on pages. */
static void draw_quote(struct pdf *p, const char *text, size_t len)
{
	const double indent = 6, wide = pdf_wide(p) - 2 * indent;
	char part[MEETING_BODY];
	size_t take, skip;

	for (; len > 0; text += take + skip, len -= take + skip) {
		text_wrap(text, len, NAMES_BYTES, &take, &skip);
		(void)snprintf(part, sizeof(part), "%.*s", (int)take, text);
		meeting_make_printable(part);
		pdf_need(p, pdf_measure(p, wide, &PDF_TEXT, part));
		pdf_space(p, pdf_write(p, pdf_left(p) + indent, pdf_y(p), wide, &PDF_TEXT, part));
	}
	pdf_space(p, 1.5);
}

static void draw(struct pdf *p, void *outline)
{
	static const struct pdf_type SMALL = { .points = 10 };
	const char *const signers[] = { talk_word("Chair of the meeting"),
	                                talk_word("Keeper of the minutes") };
	char before = TITLE;
	double beside_y = 0;

	for (const char *at = outline; *at != '\0'; before = *at, at += strcspn(at, "\n") + 1) {
		char line[MEETING_OUTCOME_BYTES + MEETING_TEXT], *value = line, *label;

		(void)snprintf(line, sizeof(line), "%.*s",
		               (int)text_fit(at + 1, strcspn(at + 1, "\n"), sizeof(line) - 1), at + 1);
		label = strsep(&value, "\t");
		meeting_make_printable(label);
		if (*at == HEADING || (*at == STRONG && before != ROW) ||
		    (*at == STRONG && at[strcspn(at, "\n") + 1] == ROW))
			pdf_need(p, *at == HEADING ? 40 : 25);
		if (*at != ROW && before == ROW) {
			pdf_space(p, 2);
			beside_y = 0;
		}
		if (*at == ROW)
			draw_row(p, &beside_y, bidi_isolate(label).text, value);
		else if (*at == QUOTE)
			draw_quote(p, at + 1, strcspn(at + 1, "\n"));
		else if (*at == HEADING)
			pdf_heading(p, label);
		else if (*at == SIGNATURES)
			pdf_signatures(p, signers, 2);
		else
			pdf_paragraph(p, *at == TITLE ? &PDF_TITLE : *at == STRONG ? &PDF_STRONG : &SMALL,
			              label);
	}
}

enum status meeting_minutes_pdf(uint8_t **out, size_t *len, const struct meeting *h,
                                uint64_t now_min, struct fault *fault)
{
	char *outline = make_outline(h, now_min), title[MEETING_NAME];
	enum status st;

	*out = NULL;
	if (outline == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	memcpy(title, h->title, sizeof(title));
	meeting_make_printable(title);
	st = pdf_make(out, len, &(struct pdf_about){ .size = PDF_A4, .title = title, .foot = title,
	                                             .language = words_user_language() },
	              draw, outline, fault);
	free(outline);
	return st;
}
