/*
 * stick_network.c: a trustee's guided workflow under `kalpis join` (common/desk/handover.h).
 *
 * Steps follow each other within seconds, so one consent covers those that need no decision.
 * Signing the ballot covers the key ceremony.  Closing the polls covers ending the voting and
 * counting, for ten minutes, unless a card is changed or a step shows a warning.
 *
 * Invariant: the key is wiped as soon as no consent covers the next step.
 */
#include "tally-server/trustee/stick.h"

#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/desk/motion.h"
#include "common/office/consent.h"
#include "common/office/ready.h"

#include <signal.h>

enum { CEREMONY_MS = 4 * 60 * 60 * 1000, COUNT_MS = 10 * 60 * 1000 };

struct agreement {
	enum { AGREED_NOTHING, AGREED_CEREMONY, AGREED_COUNT } to;
	uint64_t until_ms;
	uint64_t card_changes;       /* when the trustee agreed to count */
};

/* --- signing --------------------------------------------------------------------------------- */

enum status stick_compare_fingerprint(const struct desk *d)
{
	enum { SAME = 1, DIFFERENT = 2 };
	const struct manifest *m = d->manifest;
	char rest[TALK_LINE], path[LIMIT_PATH_BYTES], name[HANDOVER_NAME_BYTES];
	uint8_t keys[LIMIT_TRUSTEES * 64], code[32];
	size_t len;
	unsigned int which;
	enum status st;

	talk_gap();
	if (people_has_one_official(&d->people))
		talk_say(TALK_WAIT, "The organiser also makes the voting cards, and could vote with cards "
		         "that nobody uses. Only a separate keeper of the list would prevent that.");
	talk_say(TALK_WAIT, "Your key is on a computer that is online. Somebody who breaks into this "
	         "computer could steal it.");
	talk_say(TALK_PLAIN, "The election's fingerprint:");
	pages_digits(m->election_id);
	if (!people_has_one_official(&d->people))
		talk_say(TALK_PLAIN, "Ask %s, who keeps the list of voters, whether their screen shows "
		         "this fingerprint. If it does not, do not sign: somebody else could be making the "
		         "voting cards.", people_find(&d->people, DESK_REGISTRAR, 1)->name);
	if (m->trustees_len < 2)
		return ST_OK;
	if ((st = file_join(path, sizeof(path), d->stick.folder, HANDOVER_KEYS)) != ST_OK ||
	    (st = file_read_into(path, keys, &len, sizeof(keys))) != ST_OK)
		return st;
	handover_code(code, m->election_id, keys, len);
	talk_say(TALK_PLAIN, "The organiser could have shown each trustee a different ballot. So talk "
	         "to each of these people yourself, in person or on a number that you already know:");
	for (unsigned int i = 1; i <= m->trustees_len; i++)
		if (i != d->me.number)
			talk_say(TALK_LIST, "    %s", m->trustees[i - 1].name);
	talk_say(TALK_PLAIN, "Each of them must see this code, which is made from the fingerprint and "
	         "the keys of the trustees' computers. Compare all 64 characters:");
	pages_digits(code);
	st = answer_menu(&which, rest, "If all of them have the same, type [same]. If not, type "
	                 "[different]. To do this later, press Enter");
	if (st == ST_OK && which == DIFFERENT)
		talk_say(TALK_STOP, "Nothing was signed, and the election cannot start without you. Tell "
		         "all the other trustees not to sign.");
	if (st != ST_OK || which != SAME)
		return st == ST_OK ? ST_AGAIN : st;
	handover_compared(name, m->election_id);
	st = file_join(path, sizeof(path), d->home, name);
	return st == ST_OK ? file_write(path, keys, len, FILE_REPLACE, FILE_PRIVATE) : st;
}

/* --- steps that need no decision ------------------------------------------------------------- */

static uint64_t card_changes(const struct desk *d)
{
	struct election_day day;
	uint64_t sum = 0;

	election_day(d->audit.election, &day);
	for (size_t i = 0; i < CARD_REASONS; i++)
		sum += day.card_changes[i];
	return sum + day.struck + day.added;
}

static bool is_ceremony_over(const struct desk *d)
{
	return d->has_chain && d->due.act > DUE_CONFIRM && !desk_awaits_list(d, &d->me);
}

static bool still_holds(const struct agreement *a, const struct desk *d)
{
	if (a->to == AGREED_CEREMONY)
		return d->manifest != NULL && !is_ceremony_over(d);
	return a->to == AGREED_COUNT && d->has_chain && d->due.act >= DUE_CLOSE &&
	       d->due.act < DUE_RESULT && card_changes(d) == a->card_changes;
}

static bool is_plain_end(const struct desk *d)
{
	struct ready r;
	bool is_plain = ready_make(&r, d->audit.election, TX_END) == ST_OK && r.red == 0;

	for (size_t i = 0; i < r.count; i++)
		is_plain = is_plain && r.lines[i].not_closed == LIMIT_KIOSKS;
	ready_free(&r);
	return is_plain;
}

static void show_nothing(enum consent_kind kind, const char *label, const char *text)
{
	(void)kind;
	(void)label;
	(void)text;
}

static bool is_plain_count(const struct desk *d)
{
	const struct consent quiet = { .put = show_nothing, .m = d->manifest, .language = "en" };
	const struct decrypt_view view = share_view(&d->audit);
	struct election_late_voters late;

	election_late_voters(d->audit.election, &late);
	return late.given == 0 && election_roll(d->audit.election)->removed == 0 &&
	       decrypt_policy_check(&view) == ST_OK && !decrypt_policy_must_compare(&view) &&
	       !consent_is_small(consent_groups(&quiet, election_tally(d->audit.election)));
}

static enum status act_unattended(struct keyring *s, const struct agreement *a, struct fault *fault)
{
	const struct desk *d = s->desk;
	enum status st = ST_OK;

	if (!still_holds(a, d) || !d->has_chain || !desk_awaits_step(d, &d->me))
		return ST_OK;
	if (a->to == AGREED_CEREMONY)
		return desk_awaits_list(d, &d->me) || trustee_in(d->due.by, d->me.number) ?
		       stick_ceremony(s, fault) : ST_OK;
	s->is_agreed = true;
	if (d->due.act == DUE_END && is_plain_end(d))
		st = stick_agree(s, TX_END, fault);
	else if ((d->due.act == DUE_SHARE || (desk_mixer(d) == d->me.number && !desk_has_remix(d))) &&
	         is_plain_count(d))
		st = stick_share(s, fault);
	s->is_agreed = false;
	return st;
}

/* --- decisions ------------------------------------------------------------------------------- */

void stick_say_consent_to_count(enum tx_type type)
{
	if (handover_is_on() && (type == TX_CLOSE || type == TX_END))
		talk_say(TALK_PLAIN, "You also agree to count the votes, which cannot be undone. If all is "
		         "in order, this computer does so within ten minutes. It asks again only if "
		         "something is unusual, such as an absent trustee. Keep this window open.");
}

static enum status act_on_step(struct keyring *s, struct agreement *a, struct fault *fault)
{
	const struct desk *d = s->desk;
	const enum tx_type type = due_step(d->due.act);
	enum status st = ST_OK;

	if (!desk_awaits_step(d, &d->me))
		return ST_OK;
	if (type == TX_GENESIS)
		return stick_serve(s, fault);
	if (type == TX_OPEN && !spare_is_used(s->path))
		st = spare_test(s, fault);
	if (st == ST_OK && (st = stick_agree(s, type, fault)) == ST_OK &&
	    (type == TX_CLOSE || type == TX_END))
		*a = (struct agreement){ AGREED_COUNT, clock_mono_ms() + COUNT_MS, card_changes(d) };
	return st;
}

static enum status act(struct keyring *s, struct agreement *a, enum handover_task task,
                       struct fault *fault)
{
	const struct desk *d = s->desk;
	bool was_due = false, is_done = false;
	struct proposal request;
	enum status st;

	if (task == HANDOVER_UNATTENDED)
		return act_unattended(s, a, fault);
	if (is_ceremony_over(d) && !keyring_has_key(s) && (st = spare_take(s, fault)) != ST_OK)
		return st;
	/* A request comes before `end`, to which only a trustee who declines it goes on. */
	if ((task == HANDOVER_MORE || d->due.act == DUE_END) && motion_for(&request, d, &d->me) &&
	    ((st = stick_motions(s, &was_due, &is_done, fault)) != ST_OK || task == HANDOVER_MORE ||
	     !motion_for(&request, d, &d->me)))
		return st;
	if (is_ceremony_over(d))
		return task == HANDOVER_STEP ? act_on_step(s, a, fault) :
		       d->due.act == DUE_MIX ? stick_serve(s, fault) : ST_OK;
	/* Once the share is confirmed, stick_serve would go on to opening the polls. */
	st = d->has_chain && keyring_has_key(s) && desk_awaits_list(d, &d->me) ?
	     stick_ceremony(s, fault) : stick_serve(s, fault);
	*a = (struct agreement){ AGREED_CEREMONY, s->opened_ms + CEREMONY_MS, 0 };
	return st;
}

int stick_run_joined(void)
{
	static const enum desk_role ROLES[] = { DESK_TRUSTEE, 0 };
	enum handover_task task = handover_first_task();
	struct agreement agreement = { .to = AGREED_NOTHING };
	struct fault fault = { 0 };
	struct keyring s;

	(void)signal(SIGPIPE, SIG_IGN);
	for (enum status st = keyring_begin(&s, &opt.flow, &fault);;
	     st = workflow_begin(&s.flow, &opt.flow, &fault)) {
		int code;

		if (st == ST_OK && (st = keyring_identify(&s, ROLES, &fault)) == ST_OK) {
			opt.key = s.path;
			opt.yes = true;   /* typing the passphrase is the confirmation */
			if (s.desk->has_chain)
				bind_phase(&s.desk->audit);
			st = act(&s, &agreement, task, &fault);
		}
		s.flow.stays = st == ST_OK && s.is_open && still_holds(&agreement, s.desk);
		code = keyring_end(&s, st, &fault);
		if (!s.flow.stays)
			return code;
		if (code != CLI_YES || (task = handover_wait(agreement.until_ms)) == HANDOVER_NONE) {
			keyring_free(&s);
			return code;
		}
	}
}
