/*
 * undo.c: keeps the meeting's state from before each command, so that it can be taken back.
 */
#include "tally-server/hosted/election/meeting/actions/undo.h"

#include "common/base/alloc.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/documents/projector.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/record.h"

#include <stdlib.h>
#include <string.h>

enum { UNDO_STEPS = 20 };

/* The meeting's serialised state before each recent change, oldest first. */
static char *earlier[UNDO_STEPS];
static unsigned int steps;

void meeting_forget_undo(void)
{
	while (steps > 0)
		free(earlier[--steps]);
}

char *meeting_snapshot(struct meeting *h)
{
	h->is_committed = false;
	return meeting_state_text(h);
}

void meeting_keep_for_undo(struct meeting *h, char *before)
{
	char *now = meeting_state_text(h);

	if (h->is_committed || before == NULL || now == NULL) {
		meeting_forget_undo();
	} else if (strcmp(before, now) != 0) {
		if (steps == UNDO_STEPS) {
			free(earlier[0]);
			memmove(earlier, earlier + 1, --steps * sizeof(earlier[0]));
		}
		earlier[steps++] = before;
		before = NULL;
	}
	free(before);
	free(now);
}

static void note_taken_back(struct meeting *h, const struct meeting_event *result)
{
	const struct meeting_question *q = &h->question[result->question - 1];

	meeting_note(h, "The chair took back the result of this question: %s", meeting_title(q).text);
	h->event[h->events - 1].n[0] = 1;
	meeting_note(h, "This result no longer applies: %s", q->outcome);
	h->event[h->events - 1].n[0] = 1;
}

static enum status go_back(struct meeting *h, char *before, struct fault *fault)
{
	const unsigned int first = meeting_count_events(before), end = h->events;
	const size_t newer = end > first ? end - first : 0;
	struct meeting_event *kept = alloc_zero(2 * newer + 1, sizeof(*kept));
	size_t count = 0;
	enum status st;

	if (kept == NULL)
		return fault_set(fault, ST_NO_MEMORY, "there is not enough memory");
	for (unsigned int i = first; i < end; i++)
		if (h->event[i].kind == EVENT_RESULT)
			note_taken_back(h, &h->event[i]);
	for (unsigned int i = first; i < h->events; i++)
		if (h->event[i].kind == EVENT_NOTE && h->event[i].n[0] == 1)
			kept[count++] = h->event[i];
	st = meeting_parse_state(h, before) ? ST_OK :
	     fault_set(fault, ST_FORMAT, "the change could not be taken back");
	for (size_t i = 0; st == ST_OK && i < count; i++)
		*meeting_record(h, EVENT_NOTE, NULL, 0, 0, 0) = kept[i];
	free(kept);
	if (st == ST_OK && (st = meeting_save(h, fault)) == ST_OK && first != end)
		meeting_project_outcomes(h, NULL);
	return st;
}

enum status meeting_restore(struct meeting *h, char *before, struct fault *fault)
{
	enum status st = ST_OK;

	if (before != NULL && !h->is_committed)
		st = go_back(h, before, fault);
	free(before);
	return st;
}

enum status meeting_undo(struct meeting *h, struct fault *fault)
{
	if (steps == 0)
		return chair_refuse(fault, "There is nothing to undo. Secret ballots and changes of cards "
		                    "or trustees are final.");
	chair_say(TALK_OK, "The last change was taken back.");
	h->is_committed = false;
	return meeting_restore(h, earlier[--steps], fault);
}
