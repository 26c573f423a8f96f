/*
 * papers.c: takes the trustees' uploads, and makes the proposals that are due: see online.h.
 */
#include "tally-server/host/online/papers.h"

#include "common/base/clock.h"
#include "common/words/words.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { MIXER_PATIENCE_MIN = 2 * DAY_MIN, WISH_LIFE_MIN = 3 * DAY_MIN };
enum { LATE_LIST_TURN_MIN = 7 * DAY_MIN };

enum status step_cards(struct online *o, struct fault *fault)
{
	char name[TALK_LINE], email[MAIL_ADDRESS_BYTES];
	enum status st = ST_OK;

	for (unsigned int i = 0; st == ST_OK && i < ONLINE_TRUSTEES; i++)
		if (answer_trustee(o, i, name, email))
			st = conduct_take_card(&o->needs_backup, i, name, fault);
	return st;
}

/* --- the proposal ----------------------------------------------------------------------------- */

/* The arguments end with NULL, unless there is one for every possible language. */
static enum status propose(const struct online *o, const char *step,
                           const char *const argument[static LIMIT_LANGUAGES], struct fault *fault)
{
	enum status st;

	_Static_assert(LIMIT_LANGUAGES == 8, "the arguments below");
	proposal_drop();
	if ((st = store_mark(fault, "proposed")) != ST_OK)
		return st;
	return host_run(fault, NULL, "tally-officer", "propose", step, "--archive", "election.kalpis",
	                "--fingerprint", o->fingerprint, "--out", "proposal", "--reason",
	                "An online election on one server", "--minutes", "minutes.txt", argument[0],
	                argument[1], argument[2], argument[3], argument[4], argument[5], argument[6],
	                argument[7], NULL);
}

static enum status tell_lapse(const struct online *o, const char *step, struct fault *fault)
{
	char text[ONLINE_TEXT];

	(void)snprintf(text, sizeof(text), words_in(o->language, "Your request \"%s\" was not carried "
	               "out, because two trustees did not approve it in time. While voting is open, "
	               "you can make it again."), step);
	return outbox_notice(host_name("lapsed-%llu", (unsigned long long)store_number("proposed")),
	                     o->answer[ANSWER_ORGANISER], text, fault);
}

/* The file `wish` has the organiser's step and, on a second line, the time or the reason. */
static enum status propose_wish(const struct online *o, struct fault *fault)
{
	const struct manifest *m = o->chain.manifest;
	char wish[ONLINE_TEXT], *value = wish, text[LIMIT_LANGUAGES][2 * TALK_LINE];
	const char *argument[LIMIT_LANGUAGES] = { NULL };
	bool is_cancel;
	enum status st;

	if (!store_get(wish, sizeof(wish), "wish") || strchr(wish, '\n') == NULL)
		return ST_OK;
	is_cancel = strcmp(strsep(&value, "\n"), "cancel") == 0;
	for (unsigned int i = 0; i < (is_cancel ? m->languages_len : 1U); i++) {
		(void)snprintf(text[i], sizeof(text[i]), "%s=%s", is_cancel ? m->languages[i] : "--closes",
		               value);
		argument[i] = text[i];
	}
	if ((st = propose(o, wish, argument, fault)) != ST_OK && online_phase(o) != ONLINE_OPEN)
		st = tell_lapse(o, wish, fault);
	if (st == ST_OK)
		(void)unlink("wish");
	return st;
}

/* A gateway that could not reach the nodes in time lists its ballots for the trustees to approve
 * (protocol.md 7.10).  They may refuse, so `end` is proposed in every other week.  The caller frees
 * the list.  NULL: there is none to propose. */
static uint8_t *read_late_list(size_t *len, const struct online *o)
{
	struct election *e = o->chain.election;
	uint8_t *bytes = NULL;
	struct proposal p;

	if (online_phase(o) == ONLINE_CLOSED &&
	    (clock_unix_min() - election_time(e) + HOUR_MIN) / LATE_LIST_TURN_MIN % 2 == 0)
		bytes = conduct_read_upload(len, host_name("../inbox/closing-%u.proposal", ONLINE_GATEWAY));
	if (bytes != NULL && proposal_decode(&p, bytes, *len) == ST_OK &&
	    p.tx[0] == TX_KIOSK_CLOSING && act_judge(e, &p) == ST_OK)
		return bytes;
	free(bytes);
	return NULL;
}

static const char *due_proposal(const struct online *o)
{
	const struct election *e = o->chain.election;
	const uint64_t now = clock_unix_min();
	struct due due;

	due_of(&due, e);
	if (due.act == DUE_OPEN && trustee_count(election_confirmed(e)) == ONLINE_TRUSTEES)
		return "open";
	if (due.act == DUE_CLOSE && !due.is_automatic && file_is_there("close-now"))
		return "close";
	if (due.act == DUE_END && !due.is_automatic && now >= due.not_before &&
	    (!election_is_owing(e, ONLINE_GATEWAY) || now >= election_time(e) + HOUR_MIN))
		return "end";
	return due.act == DUE_MIX && now >= election_time(e) + MIXER_PATIENCE_MIN ? "mixers" : NULL;
}

static enum status drop_if_stale(const struct online *o, bool has_late_list, struct fault *fault)
{
	struct proposal p;
	uint8_t *bytes;
	const bool is_read = proposal_read(&p, &bytes);
	const enum tx_type type = is_read ? (enum tx_type)p.tx[0] : TX_GENESIS;
	const bool is_wish = type == TX_EXTEND || type == TX_CANCEL;
	bool is_good = is_read && act_judge(o->chain.election, &p) == ST_OK;
	enum status st = ST_OK;

	free(bytes);
	if (is_wish || type == TX_MIXERS)
		is_good = is_good && clock_unix_min() < store_number("proposed") + WISH_LIFE_MIN;
	else if (!proposal_is_approved())
		is_good = is_good && has_late_list == (type == TX_KIOSK_CLOSING);
	if (!is_good && is_wish && online_phase(o) != ONLINE_CANCELLED &&
	    !(proposal_is_approved() && online_phase(o) == ONLINE_OPEN))
		st = tell_lapse(o, tx_type_name(type), fault);
	if (!is_good && st == ST_OK)
		proposal_drop();
	return st;
}

enum status step_propose(struct online *o, struct fault *fault)
{
	const bool is_over = online_phase(o) >= ONLINE_FINAL;
	const char *step;
	uint8_t *late_list;
	size_t len = 0;
	enum status st;

	if (o->chain.election == NULL || (is_over && !file_is_there("proposal")))
		return ST_OK;
	if (!is_over && (st = propose_wish(o, fault)) != ST_OK)
		return st;
	late_list = read_late_list(&len, o);
	st = file_is_there("proposal") ? drop_if_stale(o, late_list != NULL, fault) : ST_OK;
	if (st == ST_OK && !is_over && !file_is_there("proposal")) {
		if (late_list != NULL)
			st = store_write(fault, "proposal", late_list, len, FILE_PRIVATE);
		else if ((step = due_proposal(o)) != NULL)
			st = propose(o, step, (const char *[LIMIT_LANGUAGES]){ NULL }, fault);
	}
	free(late_list);
	if (st == ST_OK && file_is_there("proposal"))
		st = store_publish(fault, "../public/proposal", "proposal");
	return st;
}

static enum status refresh(struct online *o, struct fault *fault)
{
	o->height[0] = '\0';
	return step_read_chain(o, fault);
}

enum status step_carry(struct online *o, struct fault *fault)
{
	const char *step = proposal_pending();
	enum status st;

	if (o->chain.election == NULL || step == NULL || online_phase(o) >= ONLINE_FINAL ||
	    online_has_lapsed(o) || !proposal_is_approved())
		return ST_OK;
	if ((st = proposal_combine(o->fingerprint, fault)) != ST_OK ||
	    (strcmp(step, "open") == 0 && clock_unix_min() < o->chain.manifest->day.opens) ||
	    (st = host_submit(fault, "proposal.tx")) != ST_OK || (st = refresh(o, fault)) != ST_OK)
		return st;
	proposal_drop();
	return ST_OK;
}

enum status step_papers(struct online *o, struct fault *fault)
{
	bool has_grown = false;
	enum task before[ONLINE_TRUSTEES];
	enum status st;

	for (unsigned int i = 0; i < ONLINE_TRUSTEES; i++)
		before[i] = online_task(o, i);
	st = conduct_take_papers(&has_grown, o->chain.election, fault);
	for (unsigned int i = 0; i < ONLINE_TRUSTEES; i++)
		o->needs_backup = o->needs_backup || online_task(o, i) != before[i];
	return st == ST_OK && has_grown ? refresh(o, fault) : st;
}
