/*
 * guided_day.c: the dialogues of the key ceremony, and those about absent trustees.  See guided.h.
 */
#include "tally-server/trustee/guided.h"

#include "common/base/clock.h"
#include "common/define/vote_number.h"
#include "common/desk/checks.h"
#include "common/member/role_program.h"
#include "common/transport/network/replacement.h"
#include "tally-server/trustee/guided_next.h"

#include <stdlib.h>
#include <string.h>

enum { ADVANCE_BYTES = 256 };

enum status guided_key(const struct keyring *s, struct visit *v, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	uint8_t bound[32];
	enum status st;

	*v = (struct visit){ .key = s->key, .audit = d->audit, .params = d->params };
	if (spare_is_used(s->path) && bound_election(bound, NULL) != ST_OK) {
		/* A key restored from the spare copy is not bound to an election, so the trustee confirms
		 * the fingerprint on the election's printed poster. */
		if (d->transport.is_network && d->due.act <= DUE_CLOSE)
			talk_say(TALK_PLAIN, "If you have no poster, the other trustees' screens show its "
			                     "words.");
		if ((st = pages_poster(d->manifest)) != ST_OK ||
		    (st = bind_election(d->manifest->election_id, fault)) != ST_OK)
			return fault_set(fault, st == ST_AGAIN ? ST_DENIED : st,
			                 "it could not be confirmed that this is your election");
	}
	if ((st = bound_election(bound, fault)) != ST_OK)
		return st;
	if (memcmp(bound, d->manifest->election_id, sizeof(bound)) == 0)
		return visit_find_self(v, fault);
	(void)fault_set(fault, ST_ELECTION, "this is not the election that you signed");
	fault_why(fault, "Nothing was signed.");
	fault_next(fault, "Call the election officer.");
	return ST_ELECTION;
}

/* --- the ceremony ---------------------------------------------------------------------------- */

static void say_findings(const struct workspace *d, const struct ceremony_findings *found)
{
	const struct manifest *m = d->manifest;

	for (unsigned int i = 1; i <= m->trustees_len; i++)
		if (trustee_in(found->bad, i))
			talk_say(TALK_WAIT,
			         "The key share that %s sent you is invalid. Your laptop has "
			         "recorded a complaint, with proof.",
			         m->trustees[i - 1].name);
	if (d->transport.is_network) /* these steps need nobody, and the screen follows them */
		return;
	if (found->key_opens) /* this trustee's secret share is valid */
		talk_say(TALK_OK, "All the key shares that the other trustees sent you are valid. Your "
		                  "laptop is ready for the count.");
	else if (found->bad == 0)
		talk_say(TALK_OK, "Your laptop has made its contribution to the election key.");
}

/* The chain does not show that a spare key is in use, so the trustee must tell the officer. */
void guided_say_spare_limit(const struct keyring *s)
{
	const struct workspace *d = s->workspace;
	const unsigned int wanted = decrypt_policy_cosigners(d->audit.election);

	if (!spare_is_used(s->path) || d->transport.is_network)
		return;
	if (wanted > d->manifest->trustees_len)
		talk_say(TALK_WAIT, "This laptop uses your spare key, which cannot help to count in this "
		                    "election. Tell the election officer before the polls open.");
	else
		talk_say(TALK_WAIT,
		         "This laptop uses your spare key. It can help to count only if %u of "
		         "the %u servers confirm how voting ended. Tell the election officer before the "
		         "polls open.",
		         wanted, d->manifest->trustees_len);
}

enum status guided_ceremony(struct keyring *s, struct fault *fault)
{
	struct ceremony_findings found = { 0 };
	struct visit v;
	uint8_t *tx = NULL;
	size_t len;
	enum status st = ST_OK;

	if (!s->is_open)
		st = keyring_open(s, KEYRING_CONTINUE, fault);
	if (st != ST_OK)
		return st;
	if ((st = guided_key(s, &v, fault)) == ST_OK &&
	    (st = ceremony_make(&v, &tx, &len, &found, fault)) == ST_OK)
		st = workspace_add(s->workspace, WORKFLOW_FILE_TX, tx, len, fault);
	free(tx);
	sign_secret_wipe(&v.secret);
	if (st != ST_OK)
		return st;
	say_findings(s->workspace, &found);
	if (found.key_opens)
		guided_say_spare_limit(s);
	/* Under `kalpis join`, nobody may be at the keyboard now, so the test comes before `open`. */
	return found.key_opens && !spare_is_used(s->path) &&
	               checks_trustee(&s->workspace->transport, TRUSTEE_TESTS_SPARE_EARLY) ?
	           spare_test(s, fault) :
	           ST_OK;
}

enum status guided_approve(const struct keyring *s, const struct proposal *p, struct fault *fault)
{
	struct visit v;
	enum status st = guided_key(s, &v, fault);

	if (st == ST_OK && (st = guided_next_note_request(s, p, fault)) == ST_OK)
		st = step_approve(p, s->workspace, &v, fault);
	sign_secret_wipe(&v.secret);
	return st;
}

/* --- going on without missing trustees -------------------------------------------------------- */

static void say_absent(const struct workspace *d)
{
	const struct manifest *m = d->manifest;
	bool stay = manifest_has_rounds(m) && d->due.act == DUE_COMPLAIN;

	for (unsigned int i = 1; i <= m->trustees_len; i++)
		if (trustee_in(d->due.by, i))
			talk_say(TALK_WAIT,
			         "%s has not done this step yet, but the others have. It is safe to "
			         "wait.",
			         m->trustees[i - 1].name);
	if (turn_has_advance(d))
		talk_say(TALK_PLAIN, "Other trustees want to continue without waiting.");
	if (stay)
		talk_say(TALK_PLAIN, "You can also continue without waiting. Anybody who has missed this "
		                     "step remains a trustee.");
	else
		talk_say(TALK_PLAIN,
		         "You can also continue without the missing trustees, who are then "
		         "excluded permanently. That leaves fewer trustees for the count, which needs %u "
		         "of them.",
		         m->threshold);
}

enum status guided_offer_to_skip(struct keyring *s, struct fault *fault)
{
	struct workspace *d = s->workspace;
	uint8_t tx[ADVANCE_BYTES];
	struct proposal p;
	bool goes_on;
	enum status st;

	if (clock_unix_min() < d->due.not_before || manifest_is_belenios(d->manifest))
		return ST_OK;
	say_absent(d);
	st = answer_word(&goes_on, "To wait, press Enter. To continue without waiting, type "
	                           "[without]");
	if (st != ST_OK || !goes_on)
		return st == ST_OK ? ST_OK : fault_set(fault, st, "nothing was signed");
	if ((st = act_propose(d->audit.election, TX_ADVANCE, tx, sizeof(tx), &p.tx_len)) != ST_OK)
		return fault_set(fault, st, "this step cannot be ended: %s", fault_reason(st));
	p = (struct proposal){ .tx = tx, .tx_len = p.tx_len };
	memcpy(p.election_id, d->manifest->election_id, sizeof(p.election_id));
	if ((st = keyring_open(s, KEYRING_AGREE, fault)) == ST_OK &&
	    (st = guided_approve(s, &p, fault)) == ST_OK) {
		unsigned int have = turn_count(d, TX_ADVANCE), need = d->manifest->threshold;

		talk_say(TALK_OK, "You have agreed to continue without waiting.");
		guided_say_missing(d, need, have < need ? need - have : 0);
	}
	return st;
}

/* --- the count ------------------------------------------------------------------------------- */

struct decrypt_conditions guided_conditions(const struct keyring *s)
{
	struct decrypt_conditions conditions = s->conditions;

	conditions.is_spare_key = spare_is_used(s->path);
	conditions.is_confirmed = true;
	return conditions;
}

static enum status refuse_to_count(struct fault *fault)
{
	(void)fault_set(fault, ST_ONCE, "your spare key cannot help with this count");
	fault_why(fault, "The lost computer may have helped to count a different set of votes, and the "
	                 "difference could show how somebody voted.");
	fault_next(fault, "Tell the other trustees, and do not confirm their check digits. Leave this "
	                  "computer running.");
	return ST_ONCE;
}

enum status guided_declare(struct keyring *s, struct fault *fault)
{
	enum { NEVER = 1, DID = 2 };
	const struct workspace *d = s->workspace;
	const struct decrypt_view view = share_view(&d->audit, guided_conditions(s));
	const struct member *m = role_program_files()->member;
	char rest[TALK_LINE];
	unsigned int which;

	if (!checks_trustee(&d->transport, TRUSTEE_ASKS_DECLARATION) ||
	    (d->due.act != DUE_MIX && d->due.act != DUE_SHARE) ||
	    decrypt_policy_check(&view) != ST_ONCE)
		return ST_OK;
	if ((replacement_own_flags(m) & KEY_MAY_HAVE_COUNTED) != 0)
		return refuse_to_count(fault);
	talk_gap();
	talk_say(TALK_WAIT, "This computer uses your spare key, and cannot tell whether a computer "
	                    "that you used before has already helped to count. Counting twice could "
	                    "show how somebody voted.");
	if (d->manifest->hall.is_set)
		talk_say(TALK_PLAIN,
		         "The question is only about vote %u, \"%s\". If you know that it already has "
		         "a result, answer yes.",
		         manifest_vote_number(d->manifest), d->manifest->title.in[0]);
	if (answer_menu(&which, rest,
	                "Before you set up your spare key here, did you agree to close the polls, to "
	                "end the voting or to count, on this or any other computer? If you are sure "
	                "that you did not, type [never]. If you did, or cannot remember, type [yes]. "
	                "To answer later, press Enter") != ST_OK)
		return fault_set(fault, ST_DENIED, "nothing was signed");
	s->conditions.has_declared = which == NEVER;
	if (which != DID)
		return s->conditions.has_declared ? ST_OK : ST_AGAIN;
	return member_written(m, replacement_set_flag(m, KEY_MAY_HAVE_COUNTED, true), fault) == ST_OK ?
	           refuse_to_count(fault) :
	           ST_IO;
}

enum status guided_offer_round(struct keyring *s)
{
	const struct workspace *d = s->workspace;
	const struct decrypt_view view = share_view(&d->audit, guided_conditions(s));
	unsigned int next = d->me.number;
	bool passes = false;
	enum status st;

	if (!decrypt_policy_must_compare(&view) || decrypt_policy_confirmers(view.election) < 2 ||
	    turn_count(d, TX_SHARE) + turn_count(d, TX_MIX) > 0 ||
	    !checks_trustee(&d->transport, TRUSTEE_PASSES_DIGEST))
		return ST_OK;
	st = answer_word(&passes, "Each trustee needs the USB drive to see the digits. If too few have "
	                          "seen them, write yours down and type [pass]. To go on, press Enter");
	if (st != ST_OK || !passes)
		return st;
	do
		next = next % d->people.trustees + 1;
	while (!trustee_in(election_left(view.election), next));
	s->flow.next = people_find(&d->people, PERSON_TRUSTEE, next);
	talk_say(TALK_OK, "Nothing was decrypted. The drive comes back if the count needs you.");
	return ST_OK;
}
