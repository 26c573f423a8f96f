/*
 * finish.c: publishes the documents, dismisses the phones and deletes the secrets.
 */
#include "tally-server/hosted/election/meeting/actions/finish.h"

#include "common/words/words.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/documents/documents.h"
#include "tally-server/hosted/election/meeting/documents/projector.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/round/phone_trustees.h"

enum status meeting_finish(struct meeting *h, bool *is_over, struct fault *fault)
{
	enum status st = meeting_publish_all(h, fault);

	h->is_committed = true;
	if (st != ST_OK)
		return st;
	if (meeting_ready_count(h) > 0)
		chair_say(TALK_WAIT,
		          words_count(words_locale(), "%u question has not been voted on.",
		                      "%u questions have not been voted on.", meeting_ready_count(h)),
		          meeting_ready_count(h));
	if (!h->is_rehearsal && (st = chair_confirm(ASK_END_MEETING, fault)) != ST_OK)
		return st;
	*is_over = true;
	h->debated = 0;
	meeting_project_end(h);
	meeting_dismiss_members(h);
	meeting_dismiss_phones(h);
	meeting_delete_state(h);
	return ST_OK;
}
