/*
 * amendments.c: adds amendments, and rewords their motions.
 *
 * An amendment's description quotes the motion's present text, so that ballots show both wordings.
 * It stops following that text once the amendment is decided, and is then printed in the minutes.
 */
#include "tally-server/host/meeting/logic/amendments.h"

#include "common/text/text.h"
#include "tally-server/host/meeting/logic/agenda.h"
#include "tally-server/host/meeting/logic/chair.h"
#include "tally-server/host/meeting/logic/record.h"

#include <string.h>

static void quote(char out[static MEETING_TEXT], const char *motion)
{
	char text[2 * MEETING_TEXT];
	const size_t len = (size_t)snprintf(text, sizeof(text),
	                                    talk_word("Wording without this amendment: %s"), motion);
	const size_t take = len < MEETING_TEXT ? len : text_fit(text, len, MEETING_TEXT - sizeof("…"));

	(void)snprintf(out, MEETING_TEXT, "%.*s%s", (int)take, text, take < len ? "…" : "");
}

bool meeting_may_amend(const struct meeting_question *motion)
{
	if (motion->state == MEETING_READY && motion->is_motion && motion->candidate[0] == '\0' &&
	    motion->amends == 0)
		return true;
	chair_say(TALK_WAIT, "Only a motion that is waiting for its vote can be amended.");
	return false;
}

enum status meeting_add_amendment(struct meeting *h, const struct meeting_question *motion,
                                  const char *wording, struct fault *fault)
{
	static struct meeting_question q;
	enum status st;
	int len;

	if (!meeting_may_amend(motion))
		return ST_AGAIN;
	if (wording[0] == '\0' || strcmp(wording, motion->text) == 0)
		return chair_refuse("An amendment must change the motion's wording.");
	q = (struct meeting_question){ .seats = 1,
		                           .needed = NEEDED_HALF,
		                           .quorum = motion->quorum,
		                           .count_by = motion->count_by,
		                           .amends = meeting_question_number(h, motion) };
	len = snprintf(q.text, MEETING_TEXT, talk_word("Amendment: change the motion to \"%s\""),
	               wording);
	if (len >= MEETING_TEXT)
		return chair_refuse("Please type ordinary text of at most %zu characters.",
		                    MEETING_TEXT - 1 - ((size_t)len - strlen(wording)));
	memcpy(q.wording, wording, strlen(wording) + 1);
	quote(q.rules.details[0].description, motion->text);
	meeting_make_motion(&q);
	if ((st = meeting_add_question(h, &q, fault)) == ST_OK)
		chair_say(TALK_OK, "The amendment is question %u, and is decided before its motion.",
		          h->questions);
	return st;
}

bool meeting_has_final_wording(const struct meeting *h, const struct meeting_question *q)
{
	for (const struct meeting_question *a = h->question; a < h->question + h->questions; a++)
		if (a->amends == meeting_question_number(h, q) && a->state <= MEETING_OPEN) {
			chair_say(TALK_WAIT, "Question %u amends this motion. Vote on it first, or drop it.",
			          meeting_question_number(h, a));
			return false;
		}
	return true;
}

void meeting_record_rewording(struct meeting *h, const struct meeting_question *q,
                              const char *before)
{
	if (strcmp(before, q->text) == 0)
		return;
	(void)snprintf(meeting_record(h, EVENT_REWORDED, q, 0, 0, 0)->text, MEETING_TEXT, "%s", before);
	for (struct meeting_question *a = h->question; a < h->question + h->questions; a++)
		if (a->amends == meeting_question_number(h, q) && a->state == MEETING_READY)
			quote(a->rules.details[0].description, q->text);
}

/* Returns the motion's text before its last rewording, or NULL if it was never reworded. */
static const char *find_earlier(const struct meeting *h, unsigned int number)
{
	for (unsigned int i = h->events; i-- > 0;)
		if (h->event[i].kind == EVENT_REWORDED && h->event[i].question == number)
			return h->event[i].text;
	return NULL;
}

/* A corrected show of hands can turn a carried amendment into a lost one. */
void meeting_apply_amendment(struct meeting *h, const struct meeting_question *q)
{
	struct meeting_question *motion;
	char before[MEETING_TEXT];
	const char *text;

	if (q->amends == 0)
		return;
	motion = &h->question[q->amends - 1];
	text = q->seat[0] == MEETING_ELECTED ? q->wording :
	       strcmp(motion->text, q->wording) == 0 ? find_earlier(h, q->amends) : NULL;
	if (text == NULL || motion->state != MEETING_READY)
		return;
	memcpy(before, motion->text, MEETING_TEXT);
	memcpy(motion->text, text, MEETING_TEXT);
	meeting_record_rewording(h, motion, before);
}

bool meeting_is_overtaken(const struct meeting *h, const struct meeting_question *q)
{
	const struct meeting_question *motion;
	char quoted[MEETING_TEXT];

	if (q->amends == 0)
		return false;
	motion = &h->question[q->amends - 1];
	quote(quoted, motion->text);
	return motion->state != MEETING_READY ||
	       (q->seat[0] == MEETING_ELECTED ? strcmp(motion->text, q->wording) :
	                                        strcmp(quoted, q->rules.details[0].description)) != 0;
}
