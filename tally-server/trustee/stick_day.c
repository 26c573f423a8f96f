/*
 * stick_day.c: the guided workflow once there is a chain: the key ceremony, approvals of phase
 * changes, and decryption.  See stick.h.
 */
#include "tally-server/trustee/stick.h"   /* struct desk: the USB workflow's state */

#include "common/base/clock.h"
#include "common/desk/motion.h"
#include "common/rules/mixing.h"
#include "common/words/words.h"

#include <stdlib.h>
#include <string.h>

enum { ADVANCE_BYTES = 256 };

/* Fills the struct visit (the trustee's key and the verified chain) that the scriptable commands
 * work on.  It borrows both from the workflow; the caller wipes v->secret.  Fails if the key is
 * bound to another election. */
static enum status visit_of(const struct keyring *s, struct visit *v, struct fault *fault)
{
	const struct desk *d = s->desk;
	struct fault none = { 0 };
	uint8_t bound[32];
	enum status st;

	*v = (struct visit){ .key = s->key, .audit = d->audit, .params = d->params };
	if (spare_is_used(s->path) && bound_election(bound, &none) != ST_OK) {
		/* A key restored from the spare copy is not bound to an election, so the trustee confirms
		 * the fingerprint on the election's printed poster. */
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

static void say_findings(const struct manifest *m, const struct ceremony_findings *found)
{
	for (unsigned int i = 1; i <= m->trustees_len; i++)
		if (trustee_in(found->bad, i))
			talk_say(TALK_WAIT, "The key share that %s sent you is invalid. Your laptop has "
			         "recorded a complaint, with proof.", m->trustees[i - 1].name);
	if (found->key_opens)   /* this trustee's secret share is valid */
		talk_say(TALK_OK, "All the key shares that the other trustees sent you are valid. Your "
		         "laptop is ready for the count.");
	else if (found->bad == 0)
		talk_say(TALK_OK, "Your laptop has made its contribution to the election key.");
}

/* If this laptop uses the trustee's spare key, warns that it may be unable to decrypt.  The chain
 * does not show that a spare key is in use, so the trustee must tell the officer. */
static void say_spare_limit(const struct keyring *s)
{
	const struct desk *d = s->desk;
	const unsigned int wanted = decrypt_policy_cosigners(d->audit.election);

	if (!spare_is_used(s->path))
		return;
	if (wanted > d->manifest->trustees_len)
		talk_say(TALK_WAIT, "This laptop uses your spare key, which cannot help to count in this "
		         "election. Tell the election officer before the polls open.");
	else
		talk_say(TALK_WAIT, "This laptop uses your spare key. It can help to count only if %u of "
		         "the %u servers confirm how voting ended. Tell the election officer before the "
		         "polls open.", wanted, d->manifest->trustees_len);
}

enum status stick_ceremony(struct keyring *s, struct fault *fault)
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
	if ((st = visit_of(s, &v, fault)) == ST_OK &&
	    (st = ceremony_make(&v, &tx, &len, &found, fault)) == ST_OK)
		st = desk_add(s->desk, USB_FILE_TX, tx, len, fault);
	free(tx);
	sign_secret_wipe(&v.secret);
	if (st != ST_OK)
		return st;
	say_findings(s->desk->manifest, &found);
	if (found.key_opens)
		say_spare_limit(s);
	/* Under `kalpis join`, nobody may be at the keyboard now, so the test comes before `open`. */
	return found.key_opens && !spare_is_used(s->path) && !handover_is_on() ? spare_test(s, fault) :
	       ST_OK;
}

/* --- phase changes ---------------------------------------------------------------------------- */

/* Makes the proposal that the chain calls for.  If nobody has approved that one, but somebody has
 * approved another (an `end` that names more kiosks), takes that instead and sets *is_adopted. */
static enum status propose(const struct desk *d, enum tx_type type, struct proposal *p, uint8_t *tx,
                           bool *is_adopted)
{
	struct desk_approval a;
	enum status st;

	*p = (struct proposal){ .tx = tx };
	memcpy(p->election_id, d->manifest->election_id, sizeof(p->election_id));
	st = act_propose(d->audit.election, type, tx, LIMIT_TX_BYTES, &p->tx_len);
	if (st != ST_OK || motion_approvals_needed(d, p) < d->manifest->threshold)
		return st;
	for (size_t i = 0; i < d->stick.count; i++)
		if (!d->stick.items[i].is_gone &&
		    desk_approval_read(&a, &d->stick.items[i].is) == ST_OK &&
		    (enum tx_type)a.proposal.tx[0] == type && a.proposal.tx_len <= LIMIT_TX_BYTES) {
			memcpy(tx, a.proposal.tx, a.proposal.tx_len);
			p->tx_len = a.proposal.tx_len;
			*is_adopted = true;
			return act_judge(d->audit.election, p);
		}
	return ST_OK;
}

/* Signs an approval of the proposal.  Before approving the opening of the polls, checks that the
 * trustee's key can decrypt their share of the election key, which the count will need. */
enum status stick_approve(const struct keyring *s, const struct proposal *p, struct fault *fault)
{
	size_t cap = p->tx_len + APPROVAL_BYTES + 16, len;
	uint8_t *bytes = malloc(cap);
	struct approval a;
	struct visit v;
	enum status st = visit_of(s, &v, fault);

	if (st == ST_OK && bytes == NULL)
		st = fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if (st == ST_OK && p->tx[0] == TX_OPEN && (st = visit_try_key(&v)) != ST_OK) {
		(void)fault_set(fault, st, "your key cannot decrypt your share of the election key");
		fault_next(fault, "Call the election officer before the polls open.");
	}
	if (st == ST_OK) {
		act_approve(v.params, p, v.index, &v.secret, &a);
		if ((st = desk_approval_write(p, &a, bytes, cap, &len)) == ST_OK)
			st = desk_add(s->desk, USB_FILE_APPROVAL, bytes, len, fault);
	}
	sign_secret_wipe(&v.secret);
	free(bytes);
	return st;
}

static unsigned int still_needed(const struct desk *d, enum tx_type type)
{
	unsigned int have = desk_count(d, type);

	return have < d->due.need ? d->due.need - have : 0;
}

enum status stick_agree(struct keyring *s, enum tx_type type, struct fault *fault)
{
	struct desk *d = s->desk;
	uint8_t *tx = malloc(LIMIT_TX_BYTES);
	struct proposal p;
	bool is_red = false, is_adopted = false;
	enum status st = tx == NULL ? ST_NO_MEMORY : propose(d, type, &p, tx, &is_adopted);

	if (is_adopted && s->is_agreed) {   /* an earlier consent does not cover it */
		free(tx);
		return ST_OK;
	}
	if (st == ST_OK)
		st = type == TX_RESULT ? pages_counts(d->audit.election, &p) :
		                         pages_ready(d, type, &is_red);
	if (st != ST_OK) {
		free(tx);
		return fault_set(fault, st, "this step cannot be prepared: %s", fault_reason(st));
	}
	if (type == TX_OPEN)
		say_spare_limit(s);
	pages_step(type, is_red);
	stick_say_consent_to_count(type);
	if ((st = keyring_open(s, KEYRING_AGREE, fault)) == ST_OK &&
	    (st = stick_approve(s, &p, fault)) == ST_OK) {
		talk_say(TALK_OK, "You have agreed.");
		stick_say_missing(d, d->manifest->threshold, still_needed(d, type));
	}
	free(tx);
	return st;
}

/* --- going on without missing trustees -------------------------------------------------------- */

static void say_absent(const struct desk *d)
{
	const struct manifest *m = d->manifest;
	bool stay = manifest_has_rounds(m) && d->due.act == DUE_COMPLAIN;

	for (unsigned int i = 1; i <= m->trustees_len; i++)
		if (trustee_in(d->due.by, i))
			talk_say(TALK_WAIT, "%s has not done this step yet, but the others have. It is safe to "
			         "wait.", m->trustees[i - 1].name);
	if (desk_has_advance(d))
		talk_say(TALK_PLAIN, "Other trustees want to continue without waiting.");
	if (stay)
		talk_say(TALK_PLAIN, "You can also continue without waiting. Anybody who has missed this "
		         "step remains a trustee.");
	else
		talk_say(TALK_PLAIN, "You can also continue without the missing trustees, who are then "
		         "excluded permanently. That leaves fewer trustees for the count, which needs %u "
		         "of them.", m->threshold);
}

enum status stick_offer_to_skip(struct keyring *s, struct fault *fault)
{
	struct desk *d = s->desk;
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
	    (st = stick_approve(s, &p, fault)) == ST_OK) {
		unsigned int have = desk_count(d, TX_ADVANCE), need = d->manifest->threshold;

		talk_say(TALK_OK, "You have agreed to continue without waiting.");
		stick_say_missing(d, need, have < need ? need - have : 0);
	}
	return st;
}

/* --- the count ------------------------------------------------------------------------------- */

/* Says how many servers cosigned the end of voting, and prints the tally's digest.  The digest is
 * printed even if this trustee need not compare it, because after a fork another trustee may have
 * to. */
static void say_comparison(const struct desk *d)
{
	const struct decrypt_view view = share_view(&d->audit);
	const bool is_cosigned = view.cosigners >= decrypt_policy_cosigners(view.election);

	talk_say(is_cosigned ? TALK_OK : TALK_WAIT, is_cosigned ?
	         WORDS("%u of %u servers confirm how voting ended.") :
	         WORDS("Only %u of %u servers confirm how voting ended."), view.cosigners,
	         d->manifest->trustees_len);
	if (!decrypt_policy_must_compare(&view)) {
		pages_digest(d);
		return;
	}
	talk_say(TALK_WAIT, "Before you go on, compare all these check digits with the other trustees. "
	         "%u trustees, you included, must have the same. If anybody's differ, stop.",
	         decrypt_policy_confirmers(view.election));
	pages_digits(d->params->opened);
	if (decrypt_policy_confirmers(view.election) > d->manifest->threshold)
		talk_say(TALK_PLAIN, "If a trustee is absent, ask them by telephone to confirm that they "
		         "have not helped to count, and will not. Without that, you can wait, or accept "
		         "a risk: dishonest trustees could get them to count a different set of votes, and "
		         "the difference could show how somebody voted.");
}

enum status stick_offer_round(struct keyring *s)
{
	const struct desk *d = s->desk;
	const struct decrypt_view view = share_view(&d->audit);
	unsigned int next = d->me.number;
	bool passes = false;
	enum status st;

	if (!decrypt_policy_must_compare(&view) || decrypt_policy_confirmers(view.election) < 2 ||
	    desk_count(d, TX_SHARE) + desk_count(d, TX_MIX) > 0 || handover_is_on())
		return ST_OK;
	st = answer_word(&passes, "Each trustee needs the USB drive to see the digits. If too few have "
	                 "seen them, write yours down and type [pass]. To go on, press Enter");
	if (st != ST_OK || !passes)
		return st;
	do
		next = next % d->people.trustees + 1;
	while (!trustee_in(election_left(view.election), next));
	s->flow.next = people_find(&d->people, DESK_TRUSTEE, next);
	talk_say(TALK_OK, "Nothing was decrypted. The drive comes back if the count needs you.");
	return ST_OK;
}

enum status stick_may_decrypt(const struct desk *d, struct fault *fault)
{
	const struct decrypt_view view = share_view(&d->audit);

	return share_explain(decrypt_policy_check(&view), &view, fault);
}

static enum status put_layer(void *ctx, const uint8_t *tx, size_t len, size_t i, size_t of,
                             struct fault *fault)
{
	talk_say(TALK_OK, "Your laptop is shuffling the votes: %zu of %zu.", i, of);
	return desk_add(ctx, USB_FILE_TX, tx, len, fault);
}

/* Makes this trustee's mix steps.  Earlier trustees' steps that are on the drive but not yet on the
 * chain are verified and applied first. */
static enum status mix(struct desk *d, const struct visit *v, struct fault *fault)
{
	struct visit mine;
	unsigned int blocks;
	enum status st = desk_apply_mixes(d, &blocks);

	if (st != ST_OK)
		return fault_set(fault, st, "the votes cannot be mixed: %s", fault_reason(st));
	mine = *v;
	mine.params = election_params(d->audit.election);
	if (mixing_next(mine.params) == mine.index)
		st = layers_make(&mine, put_layer, d, fault);
	else
		st = fault_set(fault, ST_AGAIN, "the votes that the previous trustee shuffled are not on "
		               "this USB drive");
	sign_secret_wipe(&mine.secret);
	params_unref(mine.params);
	desk_undo_mixes(d, blocks);
	return st;
}

/* Makes whichever are due: the decryption share and the mix steps.  The trustee's key is then tied
 * to this tally. */
static enum status decrypt_all(struct desk *d, const struct visit *v, struct fault *fault)
{
	uint8_t *tx = NULL;
	size_t len;
	enum status st = ST_OK;

	if (share_is_due(v) && (st = share_make(v, &tx, &len, fault)) == ST_OK)
		st = desk_add(d, USB_FILE_TX, tx, len, fault);
	free(tx);
	return st == ST_OK && d->due.act == DUE_MIX ? mix(d, v, fault) : st;
}

enum status stick_share(struct keyring *s, struct fault *fault)
{
	struct desk *d = s->desk;
	struct election_late_voters late;
	uint32_t removed;
	struct state_summary now;
	struct visit v;
	enum status st;

	if ((st = stick_may_decrypt(d, fault)) != ST_OK)
		return st;
	election_summary(d->audit.election, &now);
	talk_say(TALK_OK,
	         words_count(words_locale(),
	                     "Your laptop has checked %u vote. It comes from a voter on the list.",
	                     "Your laptop has checked all %u votes. Each comes from a voter on the "
	                     "list.", now.live),
	         now.live);
	election_late_voters(d->audit.election, &late);
	if (late.given > 0)
		talk_say(TALK_WAIT,
		         words_count(words_locale(),
		                     "%u late voter was added (%u voted). Ask the registrar for the "
		                     "name.",
		                     "%u late voters were added, of whom %u voted. Ask the registrar for "
		                     "their names.", late.given), late.given, late.voted);
	removed = election_roll(d->audit.election)->removed;
	if (removed > 0)
		talk_say(TALK_WAIT, words_count(words_locale(),
		         "%u member was removed during the vote. You may ask the organiser who.",
		         "%u members were removed during the vote. You may ask the organiser who.",
		         removed), removed);
	say_comparison(d);
	if ((st = stick_offer_round(s)) != ST_OK || s->flow.next != NULL)
		return st;
	talk_gap();
	if (d->due.act == DUE_MIX)
		talk_say(TALK_PLAIN, "You are about to help count these votes. For ranked questions, your "
		         "laptop first shuffles the encrypted votes, so that no vote can be traced to a "
		         "voter.");
	else
		talk_say(TALK_PLAIN, "You are about to help decrypt these totals.");
	if ((st = pages_groups(d->manifest, election_tally(d->audit.election))) != ST_OK)
		return st == ST_AGAIN ? st : fault_set(fault, st, "nothing was signed");
	talk_say(TALK_PLAIN, "This cannot be undone.");
	if ((st = keyring_open(s, KEYRING_AGREE, fault)) != ST_OK)
		return st;
	if ((st = visit_of(s, &v, fault)) == ST_OK &&
	    (d->due.act == DUE_MIX || (st = share_due(&v, fault)) == ST_OK))
		st = decrypt_all(d, &v, fault);
	sign_secret_wipe(&v.secret);
	if (st == ST_OK) {
		talk_say(TALK_OK, "You have done your part.");
		stick_say_missing(d, d->manifest->threshold, desk_trustees_needed(d));
	}
	return st;
}
