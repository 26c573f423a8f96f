/*
 * phone_state.c: writes the file that members' phones poll, if they have an address.
 */
#include "tally-server/host/meeting/agenda/phone_state.h"

#include "tally-server/host/meeting/agenda/outcomes.h"
#include "tally-server/host/meeting/agenda/restored.h"
#include "tally-server/host/meeting/agenda/state.h"

#include <unistd.h>

#define PHONES_STATE "meeting"   /* tells the members' phones which vote is open */

enum { GOODBYE_S = 5 };   /* phones poll every three seconds */
enum { RESULTS_SHOWN = 20 };

/* The fingerprints of the cancelled rounds, as the items of a JSON array. */
static void put_cancelled(FILE *f, const struct meeting *h)
{
	const char *comma = "";

	for (const struct meeting_event *e = h->event; e < h->event + h->events; e++) {
		struct election_dir round;
		char digits[2 * HASH256_BYTES + 1];

		if (e->kind != EVENT_CANCELLED)
			continue;
		meeting_locate(&round, h, (unsigned int)e->n[0]);
		if (layout_fingerprint_hex(digits, &round.work, NULL) != ST_OK)
			continue;
		(void)fprintf(f, "%s\"%s\"", comma, digits);
		comma = ", ";
	}
}

/* The outcomes, newest first, as the items of a JSON array. */
static void put_results(FILE *f, const struct meeting *h)
{
	const struct meeting_question *q[MEETING_QUESTIONS];
	const unsigned int count = meeting_list_decided(q, h);

	for (unsigned int i = 1; i <= count && i <= RESULTS_SHOWN; i++) {
		(void)fputs(i > 1 ? ", {\"question\": " : "{\"question\": ", f);
		put_json_text(f, q[count - i]->text);
		(void)fputs(", \"outcome\": ", f);
		put_json_text(f, meeting_outcome(h, q[count - i]));
		(void)fputc('}', f);
	}
}

static enum status publish(const struct meeting *h, const char *state, struct fault *fault)
{
	const char *folder = h->is_hosted ? LAYOUT_STATUS : PHONES_FOLDER;
	const struct meeting_event *restore = meeting_recent_restore(h);
	struct draft draft;
	struct dir home;
	enum status st;

	if (h->origin[0] == '\0')
		return ST_OK;
	if ((st = dir_open(&home, h->folder.path, fault)) != ST_OK ||
	    (st = dir_make(&home, fault, folder, FILE_PRIVATE)) != ST_OK ||
	    (st = draft_open(&draft, fault)) != ST_OK)
		return st;
	(void)fprintf(draft.f, "{\"state\": \"%s\", \"cancelled\": [", state);
	put_cancelled(draft.f, h);
	(void)fputs("], \"results\": [", draft.f);
	put_results(draft.f, h);
	(void)fputc(']', draft.f);
	if (restore != NULL)
		(void)fprintf(draft.f, ", \"restored\": %llu", (unsigned long long)restore->n[1]);
	if (h->chair[0] != '\0' && h->is_open) {
		(void)fputs(", \"chair\": ", draft.f);
		put_json_text(draft.f, h->chair);
	}
	(void)fputs(h->ended_min != 0 ? ", \"page\": true}\n" : "}\n", draft.f);
	return draft_save(&draft, &home, FORMAT("%s/" PHONES_STATE, folder),
	                  h->is_hosted ? FILE_PUBLIC : FILE_PRIVATE, fault);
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
