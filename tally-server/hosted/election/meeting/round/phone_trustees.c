/*
 * phone_trustees.c: trustees who keep their keys on their own phones (docs/spec/online.md §7).
 *
 * The meeting's folder holds their tokens, their public-key files, and the gateway's folders
 * `public` and `inbox`. Each round runs in its own folder (conductor.h).
 *
 * Invariant: no trustee has a task after meeting_release_phones.
 */
#include "tally-server/hosted/election/meeting/round/phone_trustees.h"

#include "common/base/clock.h"
#include "common/office/due.h"
#include "common/text/bounded.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/conductor/invitations.h"
#include "tally-server/hosted/election/conductor/objection.h"
#include "tally-server/hosted/election/conductor/proposals.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/record.h"
#include "tally-server/hosted/election/meeting/round/phones.h"
#include "tally-server/hosted/election/meeting/round/trustees.h"

#include <poll.h>
#include <string.h>
#include <unistd.h>

enum { POLL_MS = 100, NAME_AFTER_MS = 3000, ADVISE_AFTER_MS = 10000, GOODBYE_MS = 1500 };

/* The contents of /state, which the trustees' phones poll. */
struct board {
	const char *phase;
	bool has_chain;                      /* phones are to follow the round's chain */
	enum task task[MEETING_TRUSTEES];
};

/* The trustees' public-key files are copied to the meeting's folder once all three have compared
 * their keys. */
bool meeting_has_phone_keys(const struct meeting *h)
{
	return dir_has(&h->dir.home, layout_name(TRUSTEE_CARD, MEETING_TRUSTEES - 1).text);
}

/* --- the gateway's files --------------------------------------------------------------------- */

static enum status publish_state(const struct meeting *h, const struct board *b,
                                 struct fault *fault)
{
	const struct election *e = b->has_chain ? h->conductor->chain.election : NULL;
	json_t *state = json_pack("{ss sI ss? ss? s[]}", "phase", b->phase,
		"height", (json_int_t)(e == NULL ? 0 : election_height(e)),
		"fingerprint", e == NULL ? NULL : h->conductor->fingerprint,
		"proposal", e == NULL ? NULL : proposal_pending(h->conductor), "trustees");
	enum status st;

	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++) {
		json_t *trustee = json_append(json_object_get(state, "trustees"), json_object());

		json_put_text(trustee, "name", h->trustee[i]);
		json_put_text(trustee, "task", conductor_task_name(b->task[i]));
		objection_put_json(trustee, &h->dir, i);
	}
	st = json_publish(&h->dir.public, LAYOUT_PUBLIC_STATE, state, fault);
	json_decref(state);
	return st;
}

enum status meeting_publish_for_phones(const struct meeting *h, struct fault *fault)
{
	const struct board idle = { .phase = "meeting" };
	enum status st;

	if (!h->has_phone_trustees)
		return ST_OK;
	if ((st = dir_make(&h->dir.public, fault, ".", FILE_PRIVATE)) != ST_OK ||
	    (st = dir_make(&h->dir.inbox, fault, ".", FILE_PRIVATE)) != ST_OK ||
	    (st = invitations_publish_page(&h->dir, fault)) != ST_OK ||
	    (st = dir_publish(&h->dir.public, fault, LAYOUT_PUBLIC_MANIFEST, &h->dir.work,
	                      LAYOUT_MANIFEST)) != ST_OK)
		return st;
	return publish_state(h, &idle, fault);
}

/* Publishes the chain for the trustees' phones, exporting it again if it does not have `ballots`
 * ballots. An export may lag behind the node's count, so call this repeatedly. */
void meeting_show_phones_the_ballots(const struct meeting *h, unsigned long ballots)
{
	const struct board b = { .phase = "meeting", .has_chain = true };
	struct state_summary shown = { .live = 0 };   /* live: the ballots that count */
	struct fault ignored;   /* the count publishes the chain again */

	if (!h->has_phone_trustees)
		return;
	if (h->conductor->chain.election != NULL)
		election_summary(h->conductor->chain.election, &shown);
	if ((h->conductor->chain.election != NULL && shown.live == ballots) ||
	    conductor_refresh(h->conductor, &ignored) == ST_OK)
		(void)publish_state(h, &b, &ignored);
}

void meeting_dismiss_phones(const struct meeting *h)
{
	const struct board over = { .phase = "final", .task = { TASK_DONE, TASK_DONE, TASK_DONE } };
	struct fault ignored;

	if (h->has_phone_trustees && meeting_has_phone_keys(h) &&
	    publish_state(h, &over, &ignored) == ST_OK)
		(void)usleep(GOODBYE_MS * 1000);   /* let phones see this before the gateway stops */
}

/* --- waiting --------------------------------------------------------------------------------- */

/* Shows trustee i's invitation link. ST_AGAIN: the trustee did not scan it. */
static enum status show_invitation(const struct meeting *h, unsigned int i, struct fault *fault)
{
	char link[DIR_TEXT];
	const struct chair_choices choices = { .allowed = CHAIR_YES_OR_NO, .subject = link,
	                                       .name = { h->trustee[i] } };

	if (!invitation_url(link, &h->dir.home, h->trustee_page, h->origin, i))
		return ST_OK;
	return chair_confirm_with(ASK_SCANNED, &choices, fault);
}

/* Sets each trustee's task in b, and returns the trustees who have one. Both trustees who mix
 * ranked ballots get their task at once, so that they can compare what their phones show. */
static trustee_set assign_tasks(struct board *b, const struct conductor *c)
{
	const struct election *e = c->chain.election;
	const bool has_proposal = dir_has(&c->dir.work, LAYOUT_PROPOSAL);
	trustee_set awaited = 0;
	struct due due = { .by = 0 };   /* the act that the chain awaits, and from which trustees */

	if (e != NULL)
		due_of(&due, e);
	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++) {
		b->task[i] = due.act == DUE_MIX && !has_proposal && trustee_in(due.by, i + 1) ?
		             TASK_DECRYPT : conductor_task(c, i);
		if (has_proposal && (b->task[i] != TASK_APPROVE || proposal_is_approved(c)))
			b->task[i] = TASK_WAIT;
		awaited |= (trustee_set)((b->task[i] != TASK_WAIT) << i);
	}
	return awaited;
}

static void name_awaited(const struct meeting *h, trustee_set awaited)
{
	char names[MEETING_TRUSTEES * (MEETING_NAME + 2)] = "";

	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
		if (trustee_in(awaited, i + 1))
			bounded_append(names, sizeof(names), ", ", "%s", h->trustee[i]);
	chair_say(TALK_WAIT, "%s %s", talk_word("Waiting for:"), names);
}

/* Tells the chair about each objecting trustee who is not yet in `named`. Returns all who
 * object. */
static trustee_set name_objectors(const struct meeting *h, trustee_set named)
{
	struct objection objection;
	trustee_set objectors = 0;

	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++) {
		if (!objection_find(&objection, &h->dir, i))
			continue;
		objectors |= trustee_bit(i + 1);
		if (!trustee_in(named, i + 1))
			chair_say(TALK_WAIT, "%s does not agree. Ask why. Any two trustees are enough.",
			          h->trustee[i]);
	}
	return objectors;
}

/* Asks whether to keep waiting for the phones. ST_AGAIN: the chair stops waiting. */
static enum status ask_chair(const struct meeting *h, struct fault *fault)
{
	const struct chair_choices choices = meeting_offer_trustees(h, CHAIR_YES_OR_NO);
	const bool is_mixing = conductor_is_in(h->conductor, PHASE_ENDED) &&
	                       !election_is_mixed(h->conductor->chain.election);
	unsigned int answer;
	enum status st;

	chair_say(TALK_PLAIN, "%s%s%s", talk_word("The trustee's page must be in front, on an unlocked "
	          "phone with internet. A trustee who has closed it scans the same code again, and "
	          "types the five words."), is_mixing ? " " : "", is_mixing ? talk_word("To count "
	          "without a trustee, stop waiting and count again.") : "");
	if ((st = chair_ask(&answer, ASK_KEEP_WAITING, &choices, fault)) != ST_OK ||
	    answer == CHAIR_YES)
		return st;
	if (answer == CHAIR_NO)
		return ST_AGAIN;
	st = show_invitation(h, answer - CHAIR_NAME, fault);
	return st == ST_AGAIN ? ST_OK : st;
}

static struct board current_board(const struct meeting *h)
{
	return (struct board){ .phase = meeting_has_phone_keys(h) ? "meeting" : "keys",
	                       .has_chain = true };
}

/* Phones finish most tasks by themselves within NAME_AFTER_MS, so the chair is only told of longer
 * waits. */
enum status meeting_await_phones(const struct meeting *h, struct phone_wait *w, struct fault *fault)
{
	struct pollfd chair = { .fd = chair_view()->descriptor, .events = POLLIN };
	struct board b = current_board(h);
	uint64_t waited;
	enum status st;

	if (!h->has_phone_trustees)
		return ST_OK;
	if ((w->awaited = assign_tasks(&b, h->conductor)) == 0 || h->conductor->has_advanced)
		w->begun_ms = w->named == 0 ? clock_mono_ms() : w->begun_ms;
	if ((st = publish_state(h, &b, fault)) != ST_OK || w->awaited == 0)
		return st;
	waited = clock_mono_ms() - w->begun_ms;
	w->objectors = name_objectors(h, w->objectors);
	if (w->awaited != w->named && waited >= NAME_AFTER_MS)
		name_awaited(h, w->named = w->awaited);
	if (!w->has_advised && waited >= ADVISE_AFTER_MS && !h->is_hosted)
		chair_say(TALK_PLAIN, "If a phone does not go on, press Enter for help.");
	w->has_advised = waited >= ADVISE_AFTER_MS;
	if (poll(&chair, w->named != 0, POLL_MS) <= 0)
		return ST_OK;
	st = ask_chair(h, fault);
	w->begun_ms = clock_mono_ms();
	w->named = 0;
	return st;
}

void meeting_release_phones(const struct meeting *h)
{
	const struct board idle = current_board(h);
	struct fault ignored;   /* the next wait publishes the state again */

	if (!h->has_phone_trustees)
		return;
	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
		objection_drop(&h->dir, i);
	(void)publish_state(h, &idle, &ignored);
}

/* --- invitations ----------------------------------------------------------------------------- */

enum status meeting_invite_phones(const struct meeting *h, struct fault *fault)
{
	const struct board asking = { .phase = "keys", .task = { TASK_CARD, TASK_CARD, TASK_CARD } };
	char token[64];
	enum status st = ST_OK;

	if (!h->has_phone_trustees)
		return ST_OK;
	dir_empty(&h->dir.inbox, ".");
	for (unsigned int i = 0; i < MEETING_TRUSTEES && st == ST_OK; i++) {
		const struct layout_name name = layout_name(TRUSTEE_TOKEN, i);

		if (!dir_get(&h->dir.home, token, sizeof(token), name.text))
			return fault_set(fault, ST_IO, "the folder %s cannot be read", h->folder.path);
		st = dir_put(&h->dir.work, fault, name.text, "%s", token);
	}
	/* The first step publishes the invitations to which the QR codes lead. */
	if (st == ST_OK && !meeting_has_phone_keys(h) &&
	    (st = conductor_step(h->conductor, fault)) == ST_OK &&
	    (st = publish_state(h, &asking, fault)) == ST_OK) {
		for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
			if ((st = show_invitation(h, i, fault)) != ST_OK)
				return st;
		chair_say(TALK_PLAIN, "The trustees now follow the steps on their phones. At the end they "
		          "hold the phones side by side, and compare a number.");
	}
	return st;
}

bool meeting_has_own_page(const struct meeting *h)
{
	const size_t len = strlen(h->origin);

	return h->trustee_page[0] == '\0' || (strncasecmp(h->trustee_page, h->origin, len) == 0 &&
	                                      strchr("/?", h->trustee_page[len]) != NULL);
}

enum status meeting_refuse_phone_trustees(struct fault *fault)
{
	(void)fault_set(fault, ST_USAGE, "trustees can use their phones only at an HTTPS address");
	fault_next(fault, "Give the meeting an address first, with --address or with phones.");
	return ST_USAGE;
}

enum status meeting_use_phone_trustees(struct meeting *h, const char *page, struct fault *fault)
{
	if (h->origin[0] == '\0')
		return meeting_refuse_phone_trustees(fault);
	if (page[0] != '\0' && (strncmp(page, "https://", 8) != 0 || strpbrk(page, " #") != NULL ||
	                        text_check(page, strlen(page), sizeof(h->trustee_page) - 1) != ST_OK))
		return fault_set(fault, ST_USAGE, "the page's address must begin with https://, and have "
		                 "at most %zu characters", sizeof(h->trustee_page) - 1);
	h->has_phone_trustees = true;
	(void)snprintf(h->trustee_page, sizeof(h->trustee_page), "%s", page);
	return meeting_save(h, fault);
}

/* To register, the phones sign a placeholder election that never opens. They do so only after their
 * owners have compared the keys. */
enum status meeting_enrol_phones(struct meeting *h, struct fault *fault)
{
	enum status st = ST_OK;

	for (unsigned int i = 0; i < MEETING_TRUSTEES && st == ST_OK; i++)
		st = invitation_make_token(&h->dir.home, i, fault);
	if (st != ST_OK || (st = meeting_serve_placeholder(h, fault)) != ST_OK ||
	    (st = meeting_define_placeholder(h, PLACEHOLDER_PHONES, fault)) != ST_OK)
		return st;
	meeting_note(h, "%s, %s and %s kept their trustees' keys on their own phones.", h->trustee[0],
	             h->trustee[1], h->trustee[2]);
	if (meeting_has_own_page(h))
		meeting_note(h, "Their page came from the meeting's own address, so whoever set up the "
		                "computer could have changed it to get the keys.");
	else
		meeting_note(h,
		             "Their page came from %s. The voters' page came from the meeting's computer.",
		             h->trustee_page);
	st = meeting_save(h, fault);
	for (unsigned int i = 0; i < MEETING_TRUSTEES && st == ST_OK; i++)
		st = dir_publish(&h->dir.home, fault, layout_name(TRUSTEE_CARD, i).text, &h->dir.work,
		                 layout_name(TRUSTEE_CARD, i).text);
	if (st == ST_OK)
		chair_say(TALK_OK, "The trustees' phones are ready.");
	return st;
}

/* A phone works only with the trustees whose keys it has compared, so all three must register
 * again. */
enum status meeting_forget_trustees(struct meeting *h, bool uses_computer, struct fault *fault)
{
	enum status st;

	h->is_committed = true;
	for (unsigned int i = MEETING_TRUSTEES; i-- > 0;) {
		(void)dir_remove(&h->dir.home, layout_name(TRUSTEE_CARD, i).text);
		(void)dir_remove(&h->dir.home, layout_name(TRUSTEE_TOKEN, i).text);
		h->trustee[i][0] = '\0';
		h->joined_after[i] = h->round;
	}
	dir_empty(&h->dir.public, ".");
	if (uses_computer) {
		h->has_phone_trustees = false;
		meeting_note(h, "From here on, the trustees' keys were kept on the meeting's computer.");
		meeting_show_warning(h);
	}
	return (st = meeting_save(h, fault)) == ST_OK ? meeting_serve_placeholder(h, fault) : st;
}
