/*
 * round.c: runs one round of a meeting, that is, one election on the questions that are opened
 * together. It writes the definition, and calls conductor_step from key generation to the count.
 */
#include "tally-server/hosted/election/meeting/round/round.h"

#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/office/auto_record.h"
#include "common/office/key_holders.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/conductor/officials.h"
#include "tally-server/hosted/election/conductor/proposals.h"
#include "tally-server/hosted/election/hosted.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/rules.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/record.h"
#include "tally-server/hosted/election/meeting/round/abandon.h"
#include "tally-server/hosted/election/meeting/round/cards.h"
#include "tally-server/hosted/election/meeting/round/laptops.h"
#include "tally-server/hosted/election/meeting/round/phone_trustees.h"
#include "tally-server/hosted/election/meeting/round/phones.h"
#include "tally-server/hosted/election/meeting/round/trustees.h"
#include "tally-server/hosted/election/meeting/round/voting.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* A round fails if nothing changes for STALL_MS, unless it is waiting for a trustee's phone. */
enum { STALL_MS = 60000, PAUSE_US = 50000, FIRST_PAUSE_US = 5000, FIRST_PAUSES_MS = 300 };

static enum status write_definition(const struct meeting *h, struct fault *fault)
{
	char *text = meeting_definition(h, NULL);
	const enum status st = text == NULL ? fault_set(fault, ST_NO_MEMORY, "not enough memory") :
	                       dir_write(&h->dir.work, fault, LAYOUT_DEFINITION, text, strlen(text),
	                                 FILE_PRIVATE);

	free(text);
	return st;
}

/* --- the conductor ---------------------------------------------------------------------------- */

/* Writes the voter list, with one line for each card that may vote, in the order of the codes. */
static enum status list_voters(void *ctx, struct fault *fault)
{
	const struct meeting *h = ctx;
	struct draft d;
	enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	for (unsigned int i = 0; i < h->members; i++)
		if (!h->member[i].is_excluded)
			(void)fprintf(d.f, "all %u %s %u\n", h->member[i].weight, talk_word("Card"), i + 1);
	st = draft_save(&d, &h->dir.work, LAYOUT_VOTERS, FILE_PRIVATE, fault);
	return st == ST_OK ? meeting_copy_codes(h, fault) : st;
}

static enum status admit_kiosk(const struct meeting *h, struct fault *fault)
{
	const struct dir *work = &h->dir.work;
	enum status st;

	if ((st = program_run(work,
	                      ARGV("voter-client", "keygen", "--out", MEETING_KIOSK,
	                           "--passphrase-file", LAYOUT_PASSPHRASE),
	                      fault)) != ST_OK ||
	    (st = officials_admit(h->conductor, 0, MEETING_KIOSK_PUBLIC_KEY, talk_word("This laptop"),
	                          MEETING_KIOSK_TX, fault)) != ST_OK)
		return st;
	return meeting_configure_kiosk(h, work, 0, fault);
}

/* A failure ends this attempt to open the round, and the next attempt has a new folder. */
static enum status admit_devices(void *ctx, struct fault *fault)
{
	struct meeting *h = ctx;
	enum status st;

	meeting_forget_codes(&h->dir.work);   /* the roll is on the chain */
	if ((!h->is_hosted && (st = admit_kiosk(h, fault)) != ST_OK) ||
	    (st = meeting_admit_gateway(h, fault)) != ST_OK)
		return st;
	return meeting_admit_laptops(h, fault);
}

/* Configures the server's automatic trustees, whose keys last for the whole meeting. */
static void use_automatic_trustees(struct conductor *c, const char *host)
{
	c->automatic = "../" LAYOUT_AUTOMATIC;
	c->is_meeting = true;
	for (unsigned int i = 0; i < c->trustees; i++) {
		struct conductor_trustee *t = &c->trustee[i];

		key_holders_name(t->name, host, i + 1);
		(void)snprintf(t->key, sizeof(t->key), "%s/%u.key", c->automatic, i + 1);
	}
}

void meeting_attach_conductor(struct meeting *h)
{
	static const struct conductor_hooks HOOKS = { list_voters, admit_devices, NULL };
	struct conductor *c = h->conductor;

	meeting_kill_nodes(h);
	*c = (struct conductor){
		.dir = h->dir,
		.trustees = MEETING_TRUSTEES,
		.threshold = MEETING_THRESHOLD,
		.hooks = &HOOKS,
		.ctx = h,
		.hosted = h->hosted == NULL ? NULL : &h->hosted->folder,
		.node_host = h->laptops > 0 ? h->address : "127.0.0.1",
		.avoided_port = h->gateway_port,
		.officer = officials_officer_name(h->chair, talk_word("Chair of the meeting")),
		.registrar = talk_word("Keeper of the minutes"),
		.minutes_reason = "Meeting",
		.manifest_name = h->has_phone_trustees ? LAYOUT_PROPOSAL : NULL, /* online.md 7.2 */
		.invitation = { "meeting", h->title, "", words_user_language() },
	};
	for (unsigned int i = 0; i < c->trustees; i++) {
		struct conductor_trustee *t = &c->trustee[i];

		(void)snprintf(t->name, sizeof(t->name), "%s", h->trustee[i]);
		if (!h->has_phone_trustees)
			(void)snprintf(t->key, sizeof(t->key), "%.*s", TRUSTEE_KEY_NAME - 1,
			               layout_name(TRUSTEE_KEY, i).text);
		t->passphrase = &h->key[i];
	}
	if (meeting_has_server_key(h))
		use_automatic_trustees(c, meeting_host(FORMAT_BUFFER, h));
	/* Rounds alternate between two port ranges, because the gateway still connects to the previous
	 * one. */
	if (h->hosted != NULL) {
		c->node_host = h->hosted->node_host;
		c->first_port = h->hosted->first_port + h->round % 2 * MEETING_TRUSTEES * NODE_PORTS;
	}
	proposal_drop(c);   /* left by an interrupted command */
}

/* Pauses each trustee who has not agreed, so that their key on this computer is not used. */
static void pause_others(const struct meeting *h, const bool by[static MEETING_TRUSTEES])
{
	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
		h->conductor->trustee[i].is_paused = !by[i];
}

static bool has_genesis(const struct conductor *c)
{
	return dir_has(&c->dir.work, LAYOUT_GENESIS);
}

static bool is_open(const struct conductor *c)
{
	return conductor_is_in(c, PHASE_OPEN);
}

static bool is_proposal_done(const struct conductor *c)
{
	return !dir_has(&c->dir.work, LAYOUT_PROPOSAL);
}

static bool is_final(const struct conductor *c)
{
	return conductor_is_in(c, PHASE_FINAL);
}

static bool has_ended(const struct conductor *c)
{
	return conductor_is_in(c, PHASE_ENDED) || is_final(c);
}

static bool awaits_operator(const struct meeting *h, struct fault *fault)
{
	struct auto_question q;

	if (h->is_open || !meeting_has_server_key(h) ||
	    !auto_record_pending(&q, dir_path(&h->dir.home, LAYOUT_AUTOMATIC).text))
		return false;
	(void)fault_set(fault, ST_DENIED, "the server's operator must approve this vote first");
	fault_why(fault, "The members have different shares, so a result could reveal how somebody "
	          "voted.");
	fault_next(fault, "The operator is being asked by email. Open the vote again after the "
	           "approval, or let three trustees hold the key.");
	return true;
}

/* Repeats the conductor's step until the goal is reached.  ST_AGAIN: the chair stopped waiting for
 * the trustees' phones. */
static enum status advance(const struct meeting *h, bool (*is_reached)(const struct conductor *),
                           struct fault *fault)
{
	struct conductor *c = h->conductor;
	struct phone_wait phones = { .begun_ms = clock_mono_ms() };
	uint64_t changed_ms = phones.begun_ms;
	enum status st;

	while ((st = conductor_step(c, fault)) == ST_OK || st == ST_AGAIN) {
		if (is_reached(c)) {
			st = ST_OK;
			break;
		}
		if (chair_view()->wants_to_abandon(phones.awaited != 0 ? 0 : clock_mono_ms() - changed_ms))
			st = talk_interrupted(fault);
		else
			st = awaits_operator(h, fault) ? ST_DENIED : meeting_await_phones(h, &phones, fault);
		if (st != ST_OK)
			break;
		if (c->has_advanced || phones.awaited != 0) {
			changed_ms = clock_mono_ms();
		} else if (clock_mono_ms() - changed_ms < STALL_MS) {
			(void)usleep(clock_mono_ms() - changed_ms < FIRST_PAUSES_MS ? FIRST_PAUSE_US :
			                                                              PAUSE_US);
		} else {
			(void)fault_set(fault, ST_TIMEOUT, "the servers of this laptop do not go on");
			st = nodes_explain(&h->dir.work, 0, fault);
			break;
		}
	}
	proposal_drop(c);
	meeting_release_phones(h);
	return st;
}

/* Proposes a transaction, and waits until enough trustees have approved it. */
static enum status agree(const struct meeting *h, const struct proposal_request *r,
                         struct fault *fault)
{
	/* On a server, meeting_await_laptops has just exported the chain before TX_END. */
	enum status st = r->type == TX_END && h->is_hosted ? ST_OK :
	                                                     conductor_refresh(h->conductor, fault);

	if (st != ST_OK || (st = proposal_request(h->conductor, r, fault)) != ST_OK)
		return st == ST_AGAIN ? fault->st = ST_IO : st;
	return advance(h, is_proposal_done, fault);
}

/* --- opening ---------------------------------------------------------------------------------- */

static enum status begin(struct meeting *h, bool is_placeholder, struct fault *fault)
{
	enum status st;

	meeting_attach_conductor(h);
	h->conductor->is_placeholder = is_placeholder;
	if ((st = meeting_write_passphrase(&h->dir.work, fault)) != ST_OK ||
	    (st = write_definition(h, fault)) != ST_OK ||
	    (st = meeting_invite_phones(h, fault)) != ST_OK)
		return st;
	return advance(h, is_placeholder ? has_genesis : is_open, fault);
}

enum status meeting_define_round(struct meeting *h, struct fault *fault)
{
	return begin(h, true, fault);
}

/* Changes the state of the selected questions. */
static void mark(struct meeting *h, enum meeting_question_state from,
                 enum meeting_question_state to)
{
	for (struct meeting_question *q = h->question; q < h->question + h->questions; q++)
		if (q->state == from && q->is_selected)
			q->state = to;
}

/* Creates the next round's folder. Folders of interrupted attempts are kept and skipped. */
static enum status make_folder(struct meeting *h, struct fault *fault)
{
	enum status st = ST_EXISTS;

	while (h->round < MEETING_ROUNDS && st == ST_EXISTS) {
		meeting_locate(&h->dir, h, ++h->round);
		st = file_make_folder(h->dir.work.path, FILE_PRIVATE);
	}
	return st == ST_OK ? ST_OK : dir_refuse(&h->dir.work, fault, st, ".");
}

enum status meeting_open_round(struct meeting *h, struct fault *fault)
{
	unsigned int before = h->round;
	enum status st = make_folder(h, fault);

	if (st == ST_OK) {
		mark(h, MEETING_READY, MEETING_OPEN);
		if ((st = begin(h, false, fault)) == ST_OK) {
			for (struct meeting_question *q = h->question; q < h->question + h->questions; q++)
				q->round = q->state == MEETING_OPEN ? h->round : q->round;
			h->is_open = true;
			h->progress = PROGRESS_VOTING;
			meeting_record(h, EVENT_OPENED, NULL, h->round, 0, 0);
			return meeting_save(h, fault);
		}
		meeting_kill_nodes(h);
		mark(h, MEETING_OPEN, MEETING_READY);
	}
	h->round = before;
	return st;
}

/* --- the count -------------------------------------------------------------------------------- */

/* Does the round have ranked ballots, which trustees shuffle ("mix") before decrypting them? */
static bool is_mixed(const struct meeting *h)
{
	uint8_t *bytes = NULL;
	struct manifest *m = NULL;
	size_t len;
	const bool has_mixed = !h->is_single &&
	                       dir_read(&h->dir.work, LAYOUT_MANIFEST, &bytes, &len,
	                                LIMIT_MANIFEST_BYTES) == ST_OK &&
	                       manifest_load(&m, NULL, bytes, len) == ST_OK && manifest_has_mixed(m);

	manifest_free(m);
	free(bytes);
	return has_mixed;
}

/* Asks the chair which trustee's phone is lost, and sets *out to the other trustees, who then mix
 * the ballots. *out is unchanged if the chair names nobody. */
static enum status ask_for_mixers(trustee_set *out, const struct meeting *h, struct fault *fault)
{
	const struct chair_choices choices = meeting_offer_trustees(h, 1 << CHAIR_NO);
	unsigned int lost;
	const enum status st = chair_ask(&lost, ASK_MISSING_TRUSTEE, &choices, fault);

	if (st == ST_OK && lost != CHAIR_NO)
		*out = (trustee_set)(((1U << MEETING_TRUSTEES) - 1) & ~(1U << (lost - CHAIR_NAME)));
	return st;
}

/* Chooses the mixing trustees again. After an interruption, the trustees who agree to count may
 * differ from those who began to mix. */
static enum status restart_mixing(const struct meeting *h, const bool by[static MEETING_TRUSTEES],
                                  struct fault *fault)
{
	struct proposal_request r = { .type = TX_MIXERS };
	enum status st = ST_OK;

	if (h->has_phone_trustees)
		st = ask_for_mixers(&r.mixers, h, fault);
	else
		for (unsigned int i = 0, count = 0; i < MEETING_TRUSTEES && count < MEETING_THRESHOLD;
		     i++) {
			r.mixers |= by[i] ? trustee_bit(i + 1) : 0;
			count += by[i];
		}
	if (st == ST_OK && r.mixers != 0)
		st = agree(h, &r, fault);
	/* With too few votes nothing is mixed, and the nodes may have published the result. */
	return st != ST_OK && meeting_stage(h) == ROUND_COUNTED ? ST_OK : st;
}

/* Takes the round from this stage to the end of voting. */
static enum status end_voting(const struct meeting *h, enum meeting_stage stage,
                              struct fault *fault)
{
	enum status st = ST_OK;

	if (stage == ROUND_UNKNOWN)
		return fault_set(fault, ST_TIMEOUT, "the nodes do not answer");
	if (stage == ROUND_OPEN)
		st = agree(h, &(struct proposal_request){ .type = TX_CLOSE }, fault);
	if (st != ST_OK || stage > ROUND_CLOSED)
		return st;
	if (!h->is_hosted)
		st = program_run(&h->dir.work,
		                 ARGV("voter-client", "close", "--config", MEETING_KIOSK_SETTINGS), fault);
	if (st == ST_OK && (h->laptops > 0 || h->origin[0] != '\0'))
		st = meeting_await_laptops(h, fault);
	return st == ST_OK ? agree(h, &(struct proposal_request){ .type = TX_END }, fault) : st;
}

enum status meeting_prepare_count(struct meeting *h, const bool by[static MEETING_TRUSTEES],
                                  struct fault *fault)
{
	const enum meeting_stage stage = meeting_stage(h);
	enum status st;

	pause_others(h, by);
	if ((st = end_voting(h, stage, fault)) != ST_OK)
		return st;
	h->progress = PROGRESS_DECRYPTING;
	if ((!h->is_single && (st = meeting_save(h, fault)) != ST_OK) ||
	    (stage == ROUND_ENDED && is_mixed(h) && (st = restart_mixing(h, by, fault)) != ST_OK))
		return st;
	return h->has_phone_trustees ? advance(h, has_ended, fault) : ST_OK;
}

enum status meeting_count_round(const struct meeting *h, struct fault *fault)
{
	return advance(h, is_final, fault);
}

/* --- decisions and cancellation --------------------------------------------------------------- */

static bool can_sign(const struct meeting *h, unsigned int trustee, unsigned int round)
{
	return h->joined_after[trustee] < round && h->key[trustee].len > 0;
}

static bool can_decide(const struct meeting *h, unsigned int round)
{
	unsigned int unlocked = 0;

	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
		unlocked += can_sign(h, i, round);
	return unlocked >= MEETING_THRESHOLD;
}

enum status meeting_unlock_for_decision(struct meeting *h, unsigned int round, struct fault *fault)
{
	const enum status st = can_decide(h, round) ? ST_OK : chair_view()->unlock_keys(h, fault);

	return st == ST_AGAIN && can_decide(h, round) ? ST_OK : st;
}

void meeting_say_decision_unpublished(void)
{
	chair_say(TALK_PLAIN, "This is recorded in the minutes, but not in the file of that vote.");
}

/* `text` is in the meeting's language. The result sheet and the public page show it with the
 * counts. */
enum status meeting_publish_decision(const struct meeting *h, const char *kind,
                                     const struct meeting_question *q, unsigned int name,
                                     const char *text, struct fault *fault)
{
	const char *contest = FORMAT("r%u-%u", h->round, meeting_question_number(h, q));
	const char *option = FORMAT("a%u", name + 1);
	const struct proposal_request r = {
		.type = TX_DECISION, .text = text,
		.details = { .kind = kind, .contest = contest,
		             .option = name < MEETING_OPTIONS ? option : NULL },
	};
	bool by[MEETING_TRUSTEES];
	enum status st;

	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
		by[i] = can_sign(h, i, h->round);
	pause_others(h, by);
	if (h->has_phone_trustees)
		chair_say(TALK_PLAIN, "Two trustees must agree to this on their phones.");
	st = agree(h, &r, fault);
	return st == ST_AGAIN ? fault_set(fault, ST_DENIED, "the trustees did not agree") : st;
}

/* With two trustees' phones lost, a round can be neither counted nor cancelled on its chain. */
static enum status offer_to_abandon(struct meeting *h, struct fault *fault)
{
	const enum status st = chair_confirm(ASK_ABANDON, fault);

	if (st != ST_OK)
		return st;
	meeting_note(h, "The chair gave up a vote without the trustees' agreement.");
	return meeting_abandon(h, fault);
}

enum status meeting_cancel_round(struct meeting *h, const bool by[static MEETING_TRUSTEES],
                                 struct fault *fault)
{
	const struct proposal_request r = {
		.type = TX_CANCEL, .text = meeting_uncounted_text(UNCOUNTED_STOPPED),
	};
	const enum meeting_stage stage = meeting_stage(h);
	enum status st = ST_OK;

	pause_others(h, by);
	if (stage == ROUND_UNKNOWN)
		return fault_set(fault, ST_TIMEOUT, "the nodes do not answer");
	if (stage <= ROUND_CLOSED)
		st = agree(h, &r, fault);
	if (h->has_phone_trustees && (st == ST_AGAIN || stage == ROUND_ENDED))
		return offer_to_abandon(h, fault);
	return st == ST_OK ? meeting_record_uncounted(h, UNCOUNTED_STOPPED, fault) : st;
}
