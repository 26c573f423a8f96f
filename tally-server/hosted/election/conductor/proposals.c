/*
 * proposals.c: drafts and publishes the pending proposal, a transaction that awaits the trustees'
 * approval, and submits it once enough trustees have approved.
 */
#include "tally-server/hosted/election/conductor/proposals.h"

#include "common/base/clock.h"
#include "common/office/ready.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/hosted/election/conductor/officials.h"
#include "tally-server/officer/minutes.h"
#include "tally-server/officer/operations/proposal.h"

#include <stdlib.h>

/* --- the pending proposal --------------------------------------------------------------------- */

bool proposal_read(const struct conductor *c, struct proposal *p, uint8_t **bytes)
{
	size_t len;

	return dir_read(&c->dir.work, LAYOUT_PROPOSAL, bytes, &len,
	                2 * (size_t)PROPOSAL_BYTES_MAX) == ST_OK &&
	       proposal_decode(p, *bytes, len) == ST_OK;
}

const char *proposal_pending(const struct conductor *c)
{
	struct proposal p;
	uint8_t *bytes;
	const char *name = proposal_read(c, &p, &bytes) ? tx_type_name((enum tx_type)p.tx[0]) : NULL;

	free(bytes);
	return name;
}

/* The proposal is removed last, so that a crash cannot leave approvals without their proposal. */
void proposal_drop(const struct conductor *c)
{
	(void)dir_remove(&c->dir.public, LAYOUT_PROPOSAL);
	(void)dir_remove(&c->dir.work, LAYOUT_PROPOSAL_TX);
	(void)dir_remove(&c->dir.work, LAYOUT_PROPOSAL_ASKED);
	for (unsigned int i = 0; i < c->trustees; i++)
		(void)dir_remove(&c->dir.work, layout_name(TRUSTEE_APPROVAL, i).text);
	(void)dir_remove(&c->dir.work, LAYOUT_PROPOSAL);
}

static enum status publish(const struct conductor *c, struct fault *fault)
{
	if (c->manifest_name == NULL)
		return ST_OK;
	return dir_publish(&c->dir.public, fault, LAYOUT_PROPOSAL, &c->dir.work, LAYOUT_PROPOSAL);
}

enum status proposal_adopt(struct conductor *c, const uint8_t *bytes, size_t len,
                           struct fault *fault)
{
	enum status st;

	proposal_drop(c);
	if ((st = dir_mark(&c->dir.work, fault, LAYOUT_PROPOSED)) != ST_OK ||
	    (st = dir_write(&c->dir.work, fault, LAYOUT_PROPOSAL, bytes, len, FILE_PRIVATE)) != ST_OK)
		return st;
	c->has_advanced = true;
	return publish(c, fault);
}

/* --- drafting --------------------------------------------------------------------------------- */

static enum status record_checklist(const struct conductor *c, enum tx_type step,
                                    struct fault *fault)
{
	struct ready r;
	enum status st = ready_make(&r, c->chain.election, step);

	if (st != ST_OK)
		(void)fault_set(fault, st, "the checklist for this step cannot be made: %s",
		                fault_reason(st));
	else if (r.red > 0)   /* a check has failed */
		st = minutes_append(dir_path(&c->dir.work, LAYOUT_MINUTES).text, &r, c->chain.manifest,
		                    step, c->minutes_reason, fault);
	ready_free(&r);
	return st;
}

static enum status draft_step(struct proposal *p, uint8_t *tx, const struct conductor *c,
                              const struct proposal_request *r, struct fault *fault)
{
	enum status st = proposal_for_step(p, tx, c->chain.election, r->type, fault);

	if (st == ST_OK && r->type == TX_MIXERS && r->mixers != 0)
		return proposal_name_mixers(p, tx, c->chain.election, r->mixers, fault);
	return st == ST_OK && ready_has(r->type) ? record_checklist(c, r->type, fault) : st;
}

static enum status draft_with_text(struct proposal *p, uint8_t *tx, const struct conductor *c,
                                   const struct proposal_request *r, struct fault *fault)
{
	const struct manifest *m = c->chain.manifest;
	char text[LIMIT_LANGUAGES][DIR_TEXT];
	const char *texts[LIMIT_LANGUAGES];
	struct draft_request details = r->details;
	enum status st;

	details.texts = texts;
	details.texts_len = r->text == NULL ? 0 : m->languages_len;
	for (size_t i = 0; i < details.texts_len; i++) {
		(void)snprintf(text[i], sizeof(text[i]), "%s=%s", m->languages[i], r->text);
		texts[i] = text[i];
	}
	st = draft_make(p, tx, LIMIT_TX_BYTES, r->type, &details, c->chain.election, fault);
	return st == ST_OK ? officials_sign(c, p, fault) : st;
}

enum status proposal_request(struct conductor *c, const struct proposal_request *r,
                             struct fault *fault)
{
	const bool has_text = r->type == TX_EXTEND || r->type == TX_CANCEL || r->type == TX_NOTICE ||
	                      r->type == TX_DECISION;
	uint8_t *tx = malloc(LIMIT_TX_BYTES), *bytes = malloc(PROPOSAL_BYTES_MAX);
	struct proposal p = { .by_len = 0 };
	size_t len = 0;
	enum status st;

	if (tx == NULL || bytes == NULL)
		st = fault_set(fault, ST_NO_MEMORY, "not enough memory");
	else if (c->chain.election == NULL)
		st = fault_set(fault, ST_AGAIN, "the nodes do not answer");
	else
		st = has_text ? draft_with_text(&p, tx, c, r, fault) : draft_step(&p, tx, c, r, fault);
	if (st == ST_OK && (st = proposal_encode(&p, bytes, PROPOSAL_BYTES_MAX, &len)) != ST_OK)
		(void)fault_set(fault, st, "the proposal cannot be made: %s", fault_reason(st));
	if (st == ST_OK)
		st = proposal_adopt(c, bytes, len, fault);
	free(bytes);
	free(tx);
	return st;
}

/* --- approvals -------------------------------------------------------------------------------- */

/* May this trustee, counted from 1, approve the proposal? A `mixers` proposal is approved only by
 * the trustees that it names. */
static bool is_signer(const struct proposal *p, unsigned int number)
{
	const trustee_set mixers = act_mixers_members(p);

	return mixers == 0 || trustee_in(mixers, number);
}

bool proposal_awaits(const struct conductor *c, unsigned int trustee)
{
	struct proposal p;
	uint8_t *bytes;
	const bool is_asked = proposal_read(c, &p, &bytes) && is_signer(&p, trustee + 1);

	free(bytes);
	return is_asked && !dir_has(&c->dir.work, LAYOUT_PROPOSAL_TX) &&
	       !dir_has(&c->dir.work, layout_name(TRUSTEE_APPROVAL, trustee).text);
}

bool proposal_is_approved(const struct conductor *c)
{
	unsigned int count = 0;

	for (unsigned int i = 0; i < c->trustees; i++)
		count += dir_has(&c->dir.work, layout_name(TRUSTEE_APPROVAL, i).text);
	return count >= c->threshold;
}

enum status proposal_take_approval(struct conductor *c, const struct approval *a,
                                   const uint8_t encoded[static APPROVAL_BYTES],
                                   struct fault *fault)
{
	const struct election_params *params = election_params(c->chain.election);
	struct proposal p;
	uint8_t *bytes;
	enum status st = ST_OK;

	if (proposal_read(c, &p, &bytes) && a->signer <= c->trustees &&
	    act_check(params, &p, a) == ST_OK && is_signer(&p, a->signer)) {
		st = dir_write(&c->dir.work, fault, layout_name(TRUSTEE_APPROVAL, a->signer - 1U).text,
		               encoded, APPROVAL_BYTES, FILE_PRIVATE);
		conductor_note_change(c, CHANGED_UPLOADS);
	}
	params_unref(params);
	free(bytes);
	return st;
}

/* --- submission ------------------------------------------------------------------------------- */

static enum status combine(const struct conductor *c, const struct proposal *p, struct fault *fault)
{
	struct path file[LIMIT_TRUSTEES];
	const char *paths[LIMIT_TRUSTEES];
	struct approvals approvals;
	size_t count = 0;
	enum status st;

	if (dir_has(&c->dir.work, LAYOUT_PROPOSAL_TX))
		return ST_OK;
	for (unsigned int i = 0; i < c->trustees; i++) {
		file[count] = dir_path(&c->dir.work, layout_name(TRUSTEE_APPROVAL, i).text);
		paths[count] = file[count].text;
		count += file_is_there(paths[count]);
	}
	if ((st = approvals_read(&approvals, paths, count, fault)) != ST_OK)
		return st;
	return proposal_finish(c->chain.election, p, LAYOUT_PROPOSAL, &approvals,
	                       dir_path(&c->dir.work, LAYOUT_PROPOSAL_TX).text, fault);
}

static enum status submit(struct conductor *c, const struct proposal *p, struct fault *fault)
{
	enum status st = combine(c, p, fault);
	struct fault ignored;

	if (st != ST_OK || (p->tx[0] == TX_OPEN && clock_unix_min() < c->chain.manifest->day.opens))
		return st;
	st = nodes_submit(&c->dir.work, LAYOUT_PROPOSAL_TX, fault);
	/* Another server may have been first, with other trustees' approvals. */
	if (st != ST_OK && st != ST_AGAIN && c->has_partners &&
	    conductor_refresh(c, &ignored) == ST_OK && act_judge(c->chain.election, p) != ST_OK)
		st = ST_OK;
	if (st != ST_OK || (st = conductor_refresh(c, fault)) != ST_OK)
		return st;
	proposal_drop(c);
	return ST_OK;
}

enum status proposal_advance(struct conductor *c, struct fault *fault)
{
	struct proposal p;
	uint8_t *bytes = NULL;
	enum status st = ST_OK;

	if (c->chain.election != NULL && proposal_read(c, &p, &bytes) &&
	    (st = publish(c, fault)) == ST_OK && !c->is_held && proposal_is_approved(c) &&
	    act_judge(c->chain.election, &p) == ST_OK)
		st = submit(c, &p, fault);
	free(bytes);
	return st;
}
