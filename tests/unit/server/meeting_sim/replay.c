/*
 * replay.c: whenever a meeting is saved, replays its events without the product's model of seats,
 * and compares the outcome with the minutes.
 */
#include "tests/unit/server/meeting_sim/meeting_sim.h"

#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/documents/minutes.h"

#include <stdlib.h>
#include <string.h>

static struct meeting meeting;   /* meeting.h lists each event's numbers, n[] */
static enum { EMPTY, HELD, ACCEPTED } seat[MEETING_QUESTIONS][MEETING_OPTIONS];

static void require(bool is_true, const char *what, const char *minutes)
{
	if (!is_true)
		sim_wrong(what, minutes);
}

/* The position after the next row with this label and value, or NULL. */
static const char *find_row(const char *from, const char *label, const char *value)
{
	const size_t len = strlen(label);

	for (const char *at = from; at != NULL && (at = strstr(at, "\n     ")) != NULL;) {
		at += 6;
		if (strncmp(at, label, len) == 0 && at[len] == ' ' &&
		    strncmp(at + len + strspn(at + len, " "), value, strlen(value)) == 0)
			return at;
	}
	return NULL;
}

static unsigned int count_parts(const char *text, const char *part)
{
	unsigned int count = 0;

	for (const char *at = text; (at = strstr(at, part)) != NULL; at++)
		count++;
	return count;
}

static void require_row(const char *section, const char *label, uint64_t value)
{
	const unsigned int n = (unsigned int)value;

	require(find_row(section, label, n < 1000 ? FORMAT("%u\n", n) :
	                 FORMAT("%u,%03u\n", n / 1000, n % 1000)) != NULL,
	        "a figure is missing from the minutes", section);
}

/* What the events have said so far of one vote, and its section of the minutes. */
static struct {
	char *section;
	uint64_t ballots, sum, votes[MEETING_OPTIONS];
	unsigned int excluded;
} vote;

/* Each proxy is stated once: where it changed, or as in force at the first vote. */
static void check_proxies(const struct meeting *h, const char *minutes)
{
	bool was_held[MEETING_MEMBERS] = { false }, has_begun = false;
	unsigned int first = 0, given = 0, ended = 0;
	char sentence[2 * MEETING_TEXT];

	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++) {
		has_begun = has_begun || e->kind == EVENT_OPENED || e->kind == EVENT_RESULT;
		if (e->kind == EVENT_PROXY && !has_begun)
			was_held[e->n[0]] = e->text[0] != '\0';
		else if (e->kind == EVENT_PROXY)
			++*(e->text[0] != '\0' ? &given : &ended);
	}
	for (const struct meeting_member *m = h->member; m < h->member + h->members; m++) {
		first += was_held[m - h->member];
		(void)snprintf(sentence, sizeof(sentence), "%.*s held the card of %.*s as", MEETING_NAME,
		               m->holder, MEETING_LABEL, m->label);
		require(m->holder[0] == '\0' || strstr(minutes, sentence) != NULL, "a proxy is missing",
		        minutes);
	}
	require(count_parts(minutes, " as a proxy.") == first + given &&
	        count_parts(minutes, "From now on, ") == given &&
	        count_parts(minutes, "The proxy for ") == ended, "a proxy was not in force", minutes);
}

/* Returns where the next vote's section is to be looked for. */
static const char *begin_vote(const struct meeting *h, const struct meeting_event *e,
                              const char *from)
{
	const struct meeting_question *q = &h->question[e->question - 1];
	const char *at = strstr(from, q->amends != 0 ? FORMAT("\n\n%u.", q->amends) :
	                              FORMAT("\n\n%u. %.20s", e->question, q->text));

	require(at != NULL, "a vote is missing from the minutes", from);
	at = at == NULL ? from : at + 2;
	free(vote.section);
	memset(&vote, 0, sizeof(vote));
	if ((vote.section = strndup(at, (size_t)(strstr(at, "\n\n") + 1 - at))) == NULL)
		sim_end(SIM_LOST);
	vote.ballots = e->n[1];
	return at;
}

static void check_attendance(const struct meeting *h, const struct meeting_event *e)
{
	const unsigned int quorum = h->question[e->question - 1].quorum;

	require(vote.ballots <= e->n[0] && e->n[0] + vote.excluded <= h->members &&
	        e->n[1] <= e->n[0] && (e->n[1] == 0 || vote.ballots <= e->n[1]),
	        "more people voted or were present than is possible", vote.section);
	require(count_parts(vote.section, " was not allowed") == vote.excluded,
	        "the minutes exclude other members than the events", vote.section);
	require_row(vote.section, "Members entitled to vote", e->n[0]);
	require_row(vote.section, "Took part in the vote", vote.ballots);
	if (e->n[1] > 0)
		require_row(vote.section, "Present or represented", e->n[1]);
	if (quorum > 0)
		require_row(vote.section, vote.ballots < quorum ? "Quorum (not reached)" :
		            "Quorum (reached)", quorum);
}

/* Whoever the vote seated had a quorum, the majority, and fewer rivals ahead than seats. */
static void check_winner(const struct meeting_question *q, uint64_t name)
{
	const char *amount = q->majority.amount;
	unsigned int ahead = 0;
	bool has_enough = q->needed == NEEDED_MOST || q->seats > 1 || 2 * vote.votes[name] > vote.sum;

	if (q->needed == NEEDED_OTHER && strpbrk(amount, "/%") == NULL)
		has_enough = vote.votes[name] >= strtoul(amount, NULL, 10);
	for (unsigned int i = 0; i < q->names; i++)
		ahead += vote.votes[i] > vote.votes[name];
	require(q->ranked != NULL || (vote.ballots >= q->quorum && ahead < q->seats && has_enough),
	        "the figures do not elect this person", vote.section);
}

static void replay(const struct meeting *h, const char *minutes)
{
	const char *at = minutes;

	memset(seat, 0, sizeof(seat));
	check_proxies(h, minutes);
	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++) {
		const unsigned int number = e->question == 0 ? 0 : e->question - 1;
		const struct meeting_question *q = &h->question[number];

		if (e->kind == EVENT_UNCOUNTED) {
			at = begin_vote(h, e, at);
		} else if (e->kind == EVENT_RESULT) {
			memset(seat[number], 0, sizeof(seat[number]));
			at = begin_vote(h, e, at);
		} else if (e->kind == EVENT_EXCLUDED) {
			vote.excluded++;
		} else if (e->kind == EVENT_ATTENDANCE) {
			check_attendance(h, e);
		} else if (e->kind == EVENT_VOTES) {
			vote.sum += vote.votes[e->n[0]] = e->n[2];
			require(e->n[2] <= vote.ballots && vote.sum <= vote.ballots * q->seats,
			        "there are more votes than ballots allow", vote.section);
			require_row(vote.section, q->name[e->n[0]], e->n[2]);
		} else if (e->kind == EVENT_TOTAL) {
			require(e->n[0] <= vote.ballots, "too many abstained", vote.section);
			require_row(vote.section, "Blank (abstentions)", e->n[0]);
		} else if (e->kind == EVENT_SEATED) {
			seat[number][e->n[0]] = HELD;
			if (e->n[1] == SEATED_BY_VOTE)
				check_winner(q, e->n[0]);
		} else if (e->kind == EVENT_ACCEPTED || e->kind == EVENT_DECLINED) {
			require(seat[number][e->n[0]] != EMPTY, "the seat was not held", minutes);
			seat[number][e->n[0]] = e->kind == EVENT_ACCEPTED ? ACCEPTED : EMPTY;
		}
	}
}

/* Returns how many hold a seat of this office. */
static unsigned int check_office(const struct meeting *h, unsigned int office, const char *list)
{
	const char *name[MEETING_QUESTIONS * MEETING_OPTIONS];
	unsigned int count = 0, waiting = 0;

	for (unsigned int k = office; k < h->questions; k++) {
		const struct meeting_question *q = &h->question[k];

		if (k != office && q->office != office + 1)
			continue;
		waiting += q->state == MEETING_READY || q->state == MEETING_OPEN ? q->seats : 0;
		for (unsigned int i = 0; i < q->names; i++) {
			if (seat[k][i] == EMPTY)
				continue;
			name[count] = q->is_motion ? q->candidate : q->name[i];
			require(find_row(list, name[count++], seat[k][i] == ACCEPTED ? "accepted" :
			                 "acceptance not") != NULL, "a holder is not listed", list);
		}
	}
	require(count + waiting <= h->question[office].seats, "seats are filled twice", list);
	for (unsigned int i = 0; i < count; i++)
		for (unsigned int k = 0; k < i; k++)
			require(strcmp(name[i], name[k]) != 0, "somebody has two seats", list);
	return count;
}

void sim_replay(const char *saved)
{
	char *text = strdup(saved), *minutes = NULL;
	unsigned int holders = 0;
	const char *list;
	size_t len;
	FILE *f = open_memstream(&minutes, &len);

	if (text == NULL || f == NULL)
		sim_end(SIM_LOST);
	require(strcmp(saved, "over\n") == 0 || meeting_parse_state(&meeting, text),
	        "the saved meeting cannot be parsed", saved);
	if (!meeting_minutes_text(f, &meeting, 1) || fclose(f) != 0)
		sim_end(SIM_LOST);
	replay(&meeting, minutes);
	list = strstr(minutes, "Elected at the end");
	list = list == NULL ? "" : list;
	for (unsigned int i = 0; i < meeting.questions; i++)
		if (meeting.question[i].office == 0 && !meeting.question[i].has_things)
			holders += check_office(&meeting, i, list);
	require(count_parts(list, "\n     ") == holders,
	        "the minutes list other holders than the events", minutes);
	free(minutes);
	free(text);
}
