/*
 * amendments.c: adds amendments, and rewords their motions.
 *
 * An amendment's description quotes the motion's present text, so that ballots show both wordings.
 * While it waits, an amendment takes over every change of its motion, so that it alters only the
 * words that its mover altered. If those very words change, it is outdated and cannot be opened.
 */
#include "tally-server/hosted/election/meeting/agenda/amendments.h"

#include "common/text/bounded.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/body.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/record.h"

#include <string.h>

static void quote(char out[static MEETING_TEXT], const char *motion)
{
	char text[2 * MEETING_TEXT];
	const size_t len = (size_t)snprintf(text, sizeof(text),
	                                    talk_word("Wording without this amendment: %s"), motion);
	const size_t take = len < MEETING_TEXT ? len : text_fit(text, len, MEETING_TEXT - sizeof("…"));

	(void)snprintf(out, MEETING_TEXT, "%.*s%s", (int)take, text, take < len ? "…" : "");
}

enum status meeting_check_amendable(const struct meeting_question *motion, struct fault *fault)
{
	if (motion->state == MEETING_READY && motion->is_motion && motion->candidate[0] == '\0' &&
	    motion->amends == 0)
		return ST_OK;
	return chair_refuse(fault, "Only a motion that is waiting for its vote can be amended.");
}

static bool edits_body(const struct meeting_question *a)
{
	return strcmp(a->old_body, a->new_body) != 0;
}

/* If nearly everything changes, members are shown the new text instead of a list. */
static void describe_changes(struct meeting_question *a)
{
	if (!meeting_list_changes(a->rules.body, a->old_body, a->new_body))
		memcpy(a->rules.body, a->new_body, MEETING_BODY);
}

/* Finds the next number, such as "84,000", and returns its length. */
static size_t find_number(const char **text)
{
	size_t len = strspn(*text += strcspn(*text, "0123456789"), "0123456789.,'");

	while (len > 0 && strchr(".,'", (*text)[len - 1]) != NULL)
		len--;
	return len;
}

static bool has_number(const char *text, const char *number, size_t len)
{
	for (size_t own; (own = find_number(&text)) > 0; text += own)
		if (own == len && memcmp(text, number, len) == 0)
			return true;
	return false;
}

/* Warns if a number disappears from the headline but stays in the text, or the reverse. */
static void warn_about_numbers(const struct meeting_question *motion, const char *wording,
                               const char *body)
{
	const char *at = motion->text;

	for (size_t len; (len = find_number(&at)) > 0; at += len)
		if (has_number(motion->rules.body, at, len) &&
		    has_number(wording, at, len) != has_number(body, at, len))
			chair_say(TALK_WAIT, "The number %.*s is in both the question and its text, and this "
			          "amendment changes only one of them.", (int)len, at);
}

static const char *headline_format(void)
{
	return talk_word("Amendment: change the motion to \"%s\"");
}

static enum status write_headline(struct meeting_question *a, const struct meeting_question *motion,
                                  const char *wording, struct fault *fault)
{
	const char *format = headline_format();

	if (strcmp(wording, motion->text) == 0) {
		(void)snprintf(a->text, MEETING_TEXT, talk_word("Amendment to the text of \"%.*s\""),
		               (int)text_fit(wording, strlen(wording), MEETING_TEXT * 3 / 4), wording);
		return ST_OK;
	}
	if (!bounded_printf(a->text, MEETING_TEXT, format, wording))
		return chair_refuse(fault, "Please type ordinary text of at most %zu characters.",
		                    MEETING_TEXT - 1 - (strlen(format) - strlen("%s")));
	memcpy(a->wording, wording, strlen(wording) + 1);
	memcpy(a->old_wording, motion->text, MEETING_TEXT);
	quote(a->rules.details[0].description, motion->text);
	return ST_OK;
}

enum status meeting_add_amendment(struct meeting *h, const struct meeting_question *motion,
                                  const char *wording, const char *body, struct fault *fault)
{
	static struct meeting_question q;
	enum status st;

	q = (struct meeting_question){ .seats = 1, .needed = NEEDED_HALF, .quorum = motion->quorum,
	                               .quorum_rule = motion->quorum_rule, .count_by = motion->count_by,
	                               .amends = meeting_question_number(h, motion) };
	if (meeting_check_amendable(motion, fault) != ST_OK ||
	    meeting_set_body(q.new_body, body, fault) != ST_OK)
		return ST_AGAIN;
	memcpy(q.excluded, motion->excluded, sizeof(q.excluded));
	memcpy(q.old_body, motion->rules.body, MEETING_BODY);
	if (!edits_body(&q))
		q.old_body[0] = q.new_body[0] = '\0';
	if (wording[0] == '\0' || (strcmp(wording, motion->text) == 0 && !edits_body(&q)))
		return chair_refuse(fault, "An amendment must change the motion's wording.");
	describe_changes(&q);
	meeting_make_motion(&q);
	if ((st = write_headline(&q, motion, wording, fault)) != ST_OK ||
	    (st = meeting_add_question(h, &q, fault)) != ST_OK)
		return st;
	meeting_show_body(q.rules.body);
	chair_say(TALK_OK, "The amendment is question %u, and is decided before its motion.",
	          h->questions);
	warn_about_numbers(motion, wording, body);
	return ST_OK;
}

bool meeting_is_outdated(const struct meeting *h, const struct meeting_question *q)
{
	const struct meeting_question *motion;

	if (q->amends == 0 || q->state != MEETING_READY)
		return false;
	motion = &h->question[q->amends - 1];
	return (q->wording[0] != '\0' && strcmp(q->old_wording, motion->text) != 0) ||
	       (edits_body(q) && strcmp(q->old_body, motion->rules.body) != 0);
}

static const char *outdated_advice(void)
{
	return talk_word("Amendment %u changes words that have been changed since it was proposed. "
	                 "Drop it, and propose a new wording.");
}

enum status meeting_check_wording_final(const struct meeting *h, const struct meeting_question *q,
                                        struct fault *fault)
{
	if (meeting_is_outdated(h, q))
		return fault_set(fault, ST_AGAIN, outdated_advice(), meeting_question_number(h, q));
	for (const struct meeting_question *a = h->question; a < h->question + h->questions; a++) {
		if (a->amends == meeting_question_number(h, q) && a->state <= MEETING_OPEN)
			return chair_refuse(fault, "Question %u amends this motion. Vote on it first, or drop "
			                    "it.", meeting_question_number(h, a));
		if (a < q && a->is_selected && a->amends != 0 && a->amends == q->amends)
			return chair_refuse(fault, "These questions amend the same motion. Vote on them one "
			                           "after the other.");
	}
	return ST_OK;
}

/* The ballot of an open amendment is signed, so only what it does to the motion may change. */
static void follow_headline(struct meeting_question *a, const struct meeting_question *motion)
{
	char merged[MEETING_BODY], headline[MEETING_TEXT];
	struct fault ignored; /* an unchanged wording always fits */

	if (a->wording[0] == '\0') {
		if (a->state == MEETING_READY)
			(void)write_headline(a, motion, motion->text, &ignored);
		return;
	}
	if (a->old_wording[0] == '\0' ||
	    !meeting_merge_changes(merged, a->old_wording, a->wording, motion->text) ||
	    !bounded_printf(headline, MEETING_TEXT, headline_format(), merged))
		return;
	memcpy(a->wording, merged, strlen(merged) + 1);
	memcpy(a->old_wording, motion->text, MEETING_TEXT);
	if (a->state != MEETING_READY)
		return;
	memcpy(a->text, headline, strlen(headline) + 1);
	quote(a->rules.details[0].description, motion->text);
}

static void follow_body(struct meeting_question *a, const struct meeting_question *motion)
{
	char merged[MEETING_BODY];

	if (!edits_body(a) ||
	    !meeting_merge_changes(merged, a->old_body, a->new_body, motion->rules.body))
		return;
	memcpy(a->new_body, merged, strlen(merged) + 1);
	memcpy(a->old_body, motion->rules.body, MEETING_BODY);
	if (a->state == MEETING_READY)
		describe_changes(a);
}

void meeting_record_rewording(struct meeting *h, const struct meeting_question *q,
                              const char *before)
{
	if (strcmp(before, q->text) != 0)
		memcpy(meeting_record(h, EVENT_REWORDED, q, 0, 0, 0)->text, before, strlen(before));
	for (struct meeting_question *a = h->question; a < h->question + h->questions; a++) {
		if (a->amends != meeting_question_number(h, q) || a->state > MEETING_OPEN)
			continue;
		follow_headline(a, q);
		follow_body(a, q);
		if (meeting_is_outdated(h, a))
			chair_say(TALK_WAIT, outdated_advice(), meeting_question_number(h, a));
	}
}

static void take_if_quoted(struct meeting_question *a, const char *text)
{
	char quoted[MEETING_TEXT];

	quote(quoted, text);
	if (strcmp(quoted, a->rules.details[0].description) == 0)
		memcpy(a->old_wording, text, strlen(text) + 1);
}

/* A decided amendment quotes the headline that it replaced. An undecided one may quote a later
 * headline than its mover saw, so after any rewording it stays outdated. */
void meeting_recover_old_wording(const struct meeting *h, struct meeting_question *q)
{
	bool was_reworded = false;

	if (q->amends == 0 || q->wording[0] == '\0' || q->old_wording[0] != '\0')
		return;
	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++)
		if (e->kind == EVENT_REWORDED && e->question == q->amends) {
			was_reworded = true;
			if (q->state == MEETING_DONE)
				take_if_quoted(q, e->text);
		}
	if (!was_reworded)
		memcpy(q->old_wording, h->question[q->amends - 1].text, MEETING_TEXT);
	else if (q->state == MEETING_DONE)
		take_if_quoted(q, h->question[q->amends - 1].text);
}

static const char *wording_after(const struct meeting_question *a)
{
	return a->seat[0] == MEETING_ELECTED ? a->wording : a->old_wording;
}

/* The motion's text once this amendment has been decided. */
static const char *body_after(const struct meeting_question *a)
{
	return a->seat[0] == MEETING_ELECTED ? a->new_body : a->old_body;
}

/* A corrected show of hands can turn a carried amendment into a lost one. */
void meeting_apply_amendment(struct meeting *h, const struct meeting_question *q)
{
	const bool is_carried = q->seat[0] == MEETING_ELECTED;
	struct meeting_question *motion;
	char before[MEETING_TEXT];

	if (q->amends == 0)
		return;
	motion = &h->question[q->amends - 1];
	if (motion->state != MEETING_READY)
		return;
	memcpy(before, motion->text, MEETING_TEXT);
	if (wording_after(q)[0] != '\0' && (is_carried || strcmp(before, q->wording) == 0))
		memcpy(motion->text, wording_after(q), MEETING_TEXT);
	if (edits_body(q) && (is_carried || strcmp(motion->rules.body, q->new_body) == 0))
		memcpy(motion->rules.body, body_after(q), MEETING_BODY);
	meeting_record_rewording(h, motion, before);
}

bool meeting_is_overtaken(const struct meeting *h, const struct meeting_question *q)
{
	const struct meeting_question *motion;

	if (q->amends == 0)
		return false;
	motion = &h->question[q->amends - 1];
	if (motion->state != MEETING_READY ||
	    (edits_body(q) && strcmp(motion->rules.body, body_after(q)) != 0))
		return true;
	return q->wording[0] != '\0' &&
	       (q->old_wording[0] == '\0' || strcmp(motion->text, wording_after(q)) != 0);
}
