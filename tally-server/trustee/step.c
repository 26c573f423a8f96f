/*
 * step.c: prepares and takes a trustee's approvals and decryption (step.h).
 */
#include "tally-server/trustee/step.h"

#include "common/desk/motion.h"
#include "common/desk/review/opening.h"
#include "common/desk/review/pages.h"
#include "common/office/ready.h"
#include "common/rules/mixing.h"
#include "common/words/words.h"
#include "tally-server/trustee/guided_next.h"

#include <stdlib.h>
#include <string.h>

/* --- approvals ------------------------------------------------------------------------------- */

/* Makes the proposal that the chain calls for.  If nobody has approved that one, but somebody has
 * approved another (an `end` that names more kiosks), takes that instead, with a warning. */
static enum status propose(struct step *s, const struct workspace *d)
{
	struct proposal *p = &s->proposal;
	struct approval_file a;
	enum status st;

	if ((p->tx = s->tx = malloc(LIMIT_TX_BYTES)) == NULL)
		return ST_NO_MEMORY;
	memcpy(p->election_id, d->manifest->election_id, sizeof(p->election_id));
	st = act_propose(d->audit.election, s->type, s->tx, LIMIT_TX_BYTES, &p->tx_len);
	if (st != ST_OK || motion_approvals_needed(d, p) < d->manifest->threshold)
		return st;
	for (size_t i = 0; i < d->files.count; i++)
		if (!d->files.items[i].is_gone && approval_file_read(&a, &d->files.items[i].is) == ST_OK &&
		    (enum tx_type)a.proposal.tx[0] == s->type && a.proposal.tx_len <= LIMIT_TX_BYTES) {
			memcpy(s->tx, a.proposal.tx, a.proposal.tx_len);
			p->tx_len = a.proposal.tx_len;
			notices_warn(&s->facts, TALK_WAIT,
			             "Another trustee agreed to this step earlier, when "
			             "fewer voting machines had reported. You would sign the same text.");
			return act_judge(d->audit.election, p);
		}
	return ST_OK;
}

static enum status prepare_approval(struct step *s, const struct workspace *d, struct fault *fault)
{
	enum status st = propose(s, d);

	if (st == ST_OK && ready_has(s->type))
		st = pages_add_checklist(&s->facts, d->audit.election, s->type, d);
	if (st == ST_OK && s->type == TX_OPEN && d->transport.is_network) {
		opening_add_limits(&s->facts, d->audit.election);
		guided_next_add_rolls(&s->facts, d);
	}
	return st == ST_OK ? ST_OK :
	                     fault_set(fault, st, "this step cannot be prepared: %s", fault_reason(st));
}

/* Before the polls open, checks that the key can decrypt its share of the election key, which the
 * count will need. */
enum status step_approve(const struct proposal *p, struct workspace *d, const struct visit *key,
                         struct fault *fault)
{
	size_t cap = p->tx_len + APPROVAL_BYTES + 16, len;
	struct approval a;
	uint8_t *bytes;
	enum status st = p->tx[0] == TX_OPEN ? visit_try_key(key) : ST_OK;

	if (st != ST_OK) {
		(void)fault_set(fault, st, "your key cannot decrypt your share of the election key");
		fault_next(fault, "Call the election officer before the polls open.");
		return st;
	}
	if ((bytes = malloc(cap)) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	act_approve(key->params, p, key->index, &key->secret, &a);
	if ((st = approval_file_write(p, &a, bytes, cap, &len)) == ST_OK)
		st = workspace_add(d, WORKFLOW_FILE_APPROVAL, bytes, len, fault);
	free(bytes);
	return st;
}

/* --- the count ------------------------------------------------------------------------------- */

enum status step_may_decrypt(const struct workspace *d, struct decrypt_conditions conditions,
                             struct fault *fault)
{
	const struct decrypt_view view = share_view(&d->audit, conditions);

	return share_explain(decrypt_policy_check(&view), &view, fault);
}

void step_add_roll_changes(struct notices *to, const struct election *e)
{
	const uint32_t removed = election_roll(e)->removed;
	struct election_late_voters late;

	election_late_voters(e, &late);
	if (late.given > 0)
		notices_warn(
			to, TALK_WAIT,
			words_count(words_locale(),
		                "%u late voter was added (%u voted). The registrar must be able to "
		                "say who.",
		                "%u late voters were added, of whom %u voted. The registrar must be able "
		                "to say who.",
		                late.given),
			late.given, late.voted);
	if (removed > 0)
		notices_warn(
			to, TALK_WAIT,
			words_count(words_locale(),
		                "%u member was removed during the vote. You may ask the organiser who.",
		                "%u members were removed during the vote. You may ask the organiser who.",
		                removed),
			removed);
}

/* A replaced trustee has no record of the digits that the lost computer may have decrypted. */
static void add_replacements(struct notices *to, const struct workspace *d, trustee_set replaced,
                             bool is_cosigned)
{
	for (unsigned int i = 1; i <= d->manifest->trustees_len; i++)
		if (trustee_in(replaced, i) && i != d->me.number)
			notices_warn(to, TALK_WAIT,
			             is_cosigned ?
			                 WORDS("The computer of %s has been replaced.") :
			                 WORDS("The computer of %s has been replaced. Ask whether they agreed "
			                       "to close the polls or to count on the old one. If so, treat "
			                       "them as an absent trustee who may have helped to count."),
			             d->manifest->trustees[i - 1].name);
}

/* The tally's digest is given even if this trustee need not compare it, because after a fork
 * another trustee may have to. */
static void add_comparison(struct notices *to, const struct workspace *d,
                           struct decrypt_conditions conditions)
{
	const struct decrypt_view view = share_view(&d->audit, conditions);
	const unsigned int confirmers = decrypt_policy_confirmers(view.election);

	if (view.cosigners >= decrypt_policy_cosigners(view.election))
		notices_add(to, TALK_OK, "%u of %u servers confirm how voting ended.", view.cosigners,
		            d->manifest->trustees_len);
	else
		notices_warn(to, TALK_WAIT, "Only %u of %u servers confirm how voting ended.",
		             view.cosigners, d->manifest->trustees_len);
	add_replacements(to, d, conditions.replaced, decrypt_policy_is_cosigned(&view));
	for (unsigned int i = 1; i <= d->manifest->trustees_len; i++)
		if (trustee_in(conditions.lost_logs, i))
			notices_warn(to, TALK_WAIT,
			             "The server of %s has lost its record of what it confirmed.",
			             d->manifest->trustees[i - 1].name);
	if (!decrypt_policy_must_compare(&view)) {
		pages_add_digest(to, d);
		return;
	}
	notices_warn(to, TALK_WAIT,
	             confirmers > d->manifest->threshold ?
	                 WORDS("Before you go on, compare all these check digits with every trustee "
	                       "who is there. If anybody's differ, stop. %u trustees can count.") :
	                 WORDS("Before you go on, compare all these check digits with the other "
	                       "trustees. At least %u trustees, including you, must see the same "
	                       "digits. If anybody's differ, stop."),
	             confirmers > d->manifest->threshold ? d->manifest->threshold : confirmers);
	notices_digits(to, d->params->opened);
	if (confirmers > d->manifest->threshold)
		notices_add(
			to, TALK_PLAIN,
			"If fewer than %u trustees are there, including you, telephone the absent ones. "
			"Ask them to confirm that they have not helped to count, and will not. If you "
			"cannot reach them, you can wait, or go on and accept a risk: dishonest "
			"trustees could get them to count a different set of votes, and the difference "
			"could show how somebody voted.",
			confirmers);
}

static enum status prepare_count(struct step *s, const struct workspace *d, struct fault *fault)
{
	const enum status st = step_may_decrypt(d, s->conditions, fault);
	struct state_summary now;

	if (st != ST_OK)
		return st;
	election_summary(d->audit.election, &now);
	notices_add(
		&s->facts, TALK_OK,
		words_count(words_locale(),
	                "Your laptop has checked %u vote. It comes from a voter on the list.",
	                "Your laptop has checked all %u votes. Each comes from a voter on the list.",
	                now.live),
		now.live);
	step_add_roll_changes(&s->facts, d->audit.election);
	add_comparison(&s->facts, d, s->conditions);
	pages_add_groups(&s->groups, d->manifest, election_tally(d->audit.election));
	return ST_OK;
}

struct layer_target {
	struct workspace *workspace;
	step_progress *progress;
};

static enum status add_layer(void *ctx, const uint8_t *tx, size_t len, size_t i, size_t of,
                             struct fault *fault)
{
	const struct layer_target *to = ctx;

	to->progress(i, of);
	return workspace_add(to->workspace, WORKFLOW_FILE_TX, tx, len, fault);
}

/* Earlier trustees' mix steps that are not on the chain yet are verified and applied first. */
static enum status mix(struct workspace *d, const struct visit *key, step_progress *progress,
                       struct fault *fault)
{
	struct visit mine;
	unsigned int blocks;
	enum status st = workspace_apply_mixes(d, &blocks);

	if (st != ST_OK)
		return fault_set(fault, st, "the votes cannot be mixed: %s", fault_reason(st));
	mine = *key;
	mine.params = election_params(d->audit.election);
	if (mixing_next(mine.params) == mine.index)
		st = layers_make(&mine, add_layer, &(struct layer_target){ d, progress }, fault);
	else
		st = fault_set(fault, ST_AGAIN,
		               "the votes that the previous trustee shuffled are not on "
		               "this USB drive");
	sign_secret_wipe(&mine.secret);
	params_unref(mine.params);
	workspace_undo_mixes(d, blocks);
	return st;
}

/* Makes whichever are due: the decryption share and the mix steps.  The trustee's key is then tied
 * to this tally. */
static enum status decrypt(const struct step *s, struct workspace *d, const struct visit *key,
                           step_progress *progress, struct fault *fault)
{
	uint8_t *tx = NULL;
	size_t len;
	enum status st = d->due.act == DUE_MIX ? ST_OK : share_due(key, fault);

	if (st == ST_OK && share_is_due(key) &&
	    (st = share_make(key, &tx, &len, s->conditions, fault)) == ST_OK)
		st = workspace_add(d, WORKFLOW_FILE_TX, tx, len, fault);
	free(tx);
	return st == ST_OK && d->due.act == DUE_MIX ? mix(d, key, progress, fault) : st;
}

/* --- any step -------------------------------------------------------------------------------- */

enum status step_prepare(struct step *out, const struct workspace *d,
                         struct decrypt_conditions conditions, struct fault *fault)
{
	const bool is_count = d->due.act == DUE_MIX || d->due.act == DUE_SHARE;
	enum status st;

	*out = (struct step){ .type = is_count ? TX_SHARE : due_step(d->due.act),
		                  .conditions = conditions };
	st = is_count ? prepare_count(out, d, fault) : prepare_approval(out, d, fault);
	return st == ST_OK && (out->facts.is_incomplete || out->groups.is_incomplete) ?
	           fault_set(fault, ST_NO_MEMORY, "not enough memory") :
	           st;
}

unsigned int step_warnings(const struct step *s)
{
	return s->facts.warnings + s->groups.warnings;
}

enum status step_take(const struct step *s, struct workspace *d, const struct visit *key,
                      step_progress *progress, struct fault *fault)
{
	return s->type == TX_SHARE ? decrypt(s, d, key, progress, fault) :
	                             step_approve(&s->proposal, d, key, fault);
}

void step_free(struct step *s)
{
	free(s->tx);
	notices_free(&s->facts);
	notices_free(&s->groups);
}
