/*
 * phone_state.c: writes the file that members' phones poll, if they have an address.
 */
#include "tally-server/hosted/election/meeting/agenda/phone_state.h"

#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/outcomes.h"
#include "tally-server/hosted/election/meeting/agenda/restored.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/logic/members.h"

#include <unistd.h>

#define PHONES_STATE "meeting"   /* tells the members' phones which vote is open */

enum { GOODBYE_S = 5 };   /* phones poll every three seconds */
enum { RESULTS_SHOWN = 20 };

/* The fingerprints of the cancelled rounds. */
static void put_cancelled(json_t *list, const struct meeting *h)
{
	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++) {
		struct election_dir round;
		char digits[2 * HASH256_BYTES + 1];

		if (e->kind != EVENT_CANCELLED)
			continue;
		meeting_locate(&round, h, (unsigned int)e->n[0]);
		if (layout_fingerprint_hex(digits, &round.work, NULL) == ST_OK)
			json_append(list, json_of_text(digits));
	}
}

/* The outcomes, newest first. */
static void put_results(json_t *list, const struct meeting *h)
{
	const struct meeting_question *q[MEETING_QUESTIONS];
	const unsigned int count = meeting_list_decided(q, h);

	for (unsigned int i = 1; i <= count && i <= RESULTS_SHOWN; i++)
		json_append(list,
		            json_pack("{so so}", "question", json_of_text(meeting_title(q[count - i]).text),
		                      "outcome", json_of_text(meeting_outcome(h, q[count - i]))));
}

static enum status publish(const struct meeting *h, const char *state, struct fault *fault)
{
	const char *folder = h->is_hosted ? LAYOUT_STATUS : PHONES_FOLDER;
	const struct meeting_event *restore = meeting_recent_restore(h);
	json_t *value;
	struct dir home;
	enum status st;

	if (h->origin[0] == '\0')
		return ST_OK;
	if ((st = dir_open(&home, h->folder.path, fault)) != ST_OK ||
	    (st = dir_make(&home, fault, folder, FILE_PRIVATE)) != ST_OK)
		return st;
	value = json_pack("{ss}", "state", state);
	put_cancelled(json_put(value, "cancelled", json_array()), h);
	put_results(json_put(value, "results", json_array()), h);
	if (restore != NULL)
		json_put_number(value, "restored", restore->n[1]);
	if (h->chair[0] != '\0' && h->is_open)
		json_put_text(value, "chair", h->chair);
	if (h->is_open && meeting_entitled_count(h) < h->members)
		json_put(value, "excludes", json_true());
	if (h->ended_min != 0)
		json_put(value, "page", json_true());
	st = json_publish(&home, FORMAT("%s/" PHONES_STATE, folder), value, fault);
	json_decref(value);
	return st;
}

enum status meeting_tell_members(const struct meeting *h, struct fault *fault)
{
	return publish(h, h->is_open ? "voting" : "waiting", fault);
}

/* A server goes on serving this state, so only a laptop waits for the phones to ask. */
void meeting_dismiss_members(const struct meeting *h)
{
	struct fault ignored;   /* phones then report that the meeting does not answer */

	if ((h->gateway > 0 || h->is_hosted) && publish(h, "ended", &ignored) == ST_OK &&
	    !h->is_hosted)
		(void)sleep(GOODBYE_S);
}
