/*
 * abandon.c: stops everything that belongs to a round, and records it for the minutes.
 */
#include "tally-server/hosted/election/meeting/round/abandon.h"

#include "tally-server/hosted/election/base/program.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/documents/projector.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/record.h"
#include "tally-server/hosted/election/meeting/round/phone_trustees.h"
#include "tally-server/hosted/election/meeting/round/voting.h"

#include <signal.h>

enum { TURNOUT_TIMEOUT_MS = 1500 };

void meeting_kill_nodes(const struct meeting *h)
{
	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
		if (h->conductor->node[i] > 0)
			(void)kill(h->conductor->node[i], SIGKILL);
	conductor_stop(h->conductor);
}

static bool is_overdue(uint64_t waited_ms)
{
	return waited_ms > TURNOUT_TIMEOUT_MS;
}

enum status meeting_record_uncounted(struct meeting *h, enum meeting_uncounted how,
                                     struct fault *fault)
{
	unsigned long ballots;

	program_watch(is_overdue);
	ballots = meeting_ballot_count(h);
	program_watch(chair_view()->wants_to_abandon);
	meeting_record(h, EVENT_CANCELLED, NULL, h->round, 0, 0);
	for (struct meeting_question *q = h->question; q < h->question + h->questions; q++)
		if (q->state == MEETING_OPEN) {
			q->state = MEETING_READY;
			meeting_record(h, EVENT_UNCOUNTED, q, h->round, ballots, how);
		}
	h->is_open = false;
	h->is_committed = true;
	meeting_project(h, meeting_uncounted_text(how));
	return meeting_save(h, fault);
}

enum status meeting_abandon(struct meeting *h, struct fault *fault)
{
	const enum meeting_uncounted how =
		h->progress == PROGRESS_DECRYPTING ? UNCOUNTED_DECRYPTING : UNCOUNTED_ABANDONED;
	enum status st;

	if (h->progress == PROGRESS_SHOWN)
		return chair_refuse(fault, "The result has been shown, so this vote cannot be abandoned.");
	meeting_release_phones(h);
	st = meeting_record_uncounted(h, how, fault);
	meeting_kill_nodes(h);
	if (h->has_phone_trustees)
		dir_empty(&h->dir.inbox, ".");   /* decryption shares that were never submitted */
	return st;
}
