/*
 * undo.c: keeps the meeting's state from before each command, so that it can be taken back.
 */
#include "tally-server/host/meeting/logic/undo.h"

#include "tally-server/host/meeting/logic/chair.h"
#include "tally-server/host/meeting/logic/projector.h"
#include "tally-server/host/meeting/logic/state.h"

#include <stdlib.h>
#include <string.h>

enum { UNDO_STEPS = 20 };

/* The meeting's serialised state before each recent change, oldest first. */
static char *earlier[UNDO_STEPS];
static unsigned int steps;

void here_forget_undo(void)
{
	while (steps > 0)
		free(earlier[--steps]);
}

char *here_snapshot(struct here *h)
{
	h->is_committed = false;
	return here_text(h);
}

void here_keep_for_undo(struct here *h, char *before)
{
	char *now = here_text(h);

	if (h->is_committed || before == NULL || now == NULL) {
		here_forget_undo();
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

enum status here_restore(struct here *h, char *before, struct fault *fault)
{
	const unsigned int events = h->events;
	enum status st = ST_OK;

	if (before != NULL && !h->is_committed)
		st = here_read(h, before) ? here_save(h, fault) :
		     fault_set(fault, ST_FORMAT, "the change could not be taken back");
	if (st == ST_OK && h->events != events)
		here_post_outcomes(h, NULL);
	free(before);
	return st;
}

enum status here_undo(struct here *h, struct fault *fault)
{
	if (steps == 0) {
		chair_say(TALK_PLAIN, "There is nothing to undo. Secret ballots and changes of cards or "
		          "trustees are final.");
		return ST_OK;
	}
	chair_say(TALK_OK, "The last change was taken back.");
	h->is_committed = false;
	return here_restore(h, earlier[--steps], fault);
}
