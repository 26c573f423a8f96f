/*
 * proposal.c: drafts, reads and writes proposals, and combines them with approvals.
 */
#include "tally-server/officer/operations/proposal.h"

#include "common/office/office.h"
#include "common/text/bounded.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum status proposal_save(const struct proposal *p, const char *out, struct fault *fault)
{
	uint8_t *bytes = malloc(PROPOSAL_BYTES_MAX);
	size_t len;
	enum status st = ST_NO_MEMORY;

	if (bytes != NULL)
		st = proposal_encode(p, bytes, PROPOSAL_BYTES_MAX, &len);
	st = st == ST_OK ? office_write(out, bytes, len, fault) :
	     fault_set(fault, st, "the proposal cannot be made: %s", fault_reason(st));
	free(bytes);
	return st;
}

enum status proposal_load(struct proposal *p, uint8_t **bytes, const char *path,
                          struct fault *fault)
{
	size_t len;
	enum status st;

	*bytes = NULL;
	if ((st = office_read(bytes, &len, path, PROPOSAL_BYTES_MAX, fault)) != ST_OK)
		return st;
	st = proposal_decode(p, *bytes, len);
	return st == ST_OK ? ST_OK : fault_set(fault, st, "%s is not a proposal file", path);
}

enum status proposal_for_step(struct proposal *p, uint8_t *tx, const struct election *e,
                              enum tx_type type, struct fault *fault)
{
	enum status st;

	*p = (struct proposal){ .tx = tx };
	memcpy(p->election_id, election_manifest(e)->election_id, sizeof(p->election_id));
	if ((st = act_propose(e, type, tx, LIMIT_TX_BYTES, &p->tx_len)) == ST_OK)
		return ST_OK;
	return proposal_refuse_step(e, type, st, fault);
}

enum status proposal_refuse_step(const struct election *e, enum tx_type type, enum status st,
                                 struct fault *fault)
{
	(void)fault_set(fault, st, "\"%s\" is not possible at this stage: %s", tx_type_name(type),
	                fault_reason(st));
	fault_why(fault, "The election's current phase is \"%s\".",
	          election_phase_name(election_phase(e)));
	return st;
}

enum status proposal_name_mixers(struct proposal *p, uint8_t *tx, const struct election *e,
                                 trustee_set members, struct fault *fault)
{
	if (act_propose_mixers(e, members, tx, LIMIT_TX_BYTES, &p->tx_len) == ST_OK)
		return ST_OK;
	return fault_set(fault, ST_USAGE, "--trustees must name exactly %u trustees, none of whom is "
	                 "excluded", election_manifest(e)->threshold);
}

/* --- approvals -------------------------------------------------------------------------------- */

static enum status read_approval(struct approval *out, const char *path, struct fault *fault)
{
	uint8_t *bytes;
	size_t len;
	enum status st = office_read(&bytes, &len, path, APPROVAL_BYTES, fault);

	if (st != ST_OK)
		return st;
	if ((st = approval_decode(out, bytes, len)) != ST_OK)
		(void)fault_set(fault, st, "%s is not an approval file", path);
	free(bytes);
	return st;
}

enum status approvals_read(struct approvals *out, const char *const *paths, size_t count,
                           struct fault *fault)
{
	enum status st = ST_OK;

	assert(count <= LIMIT_TRUSTEES);
	out->path = paths;
	out->count = count;
	for (size_t i = 0; i < count && st == ST_OK; i++)
		st = read_approval(&out->at[i], paths[i], fault);
	return st;
}

/* Names the trustees who could still approve. */
static void name_missing(struct fault *fault, const struct election_params *params,
                         const struct approval *approvals, size_t len)
{
	const struct manifest *m = params->manifest;
	char names[FAULT_TEXT_BYTES] = "";
	trustee_set seen = 0;
	size_t count = 0;

	for (size_t i = 0; i < len; i++) {
		if (approvals[i].signer > LIMIT_TRUSTEES)
			continue;
		seen |= (trustee_set)(1u << (approvals[i].signer - 1));
		count++;
	}
	for (unsigned int i = 1; i <= m->trustees_len; i++)
		if (!trustee_in(seen, i) && !trustee_in(params->excluded, i))
			bounded_append(names, sizeof(names), ", ", "%s", m->trustees[i - 1].name);
	(void)fault_set(fault, ST_THRESHOLD, "%zu of %u trustees have signed", count,
	                m->threshold);
	fault_next(fault, "Get the approvals of %zu more: %s", m->threshold - count, names);
}

enum status proposal_finish(const struct election *e, const struct proposal *p, const char *called,
                            const struct approvals *a, const char *out, struct fault *fault)
{
	const struct election_params *params = election_params(e);
	uint8_t *tx = malloc(LIMIT_TX_BYTES);
	size_t len = 0, bad = a->count;
	enum status st = tx == NULL ? ST_NO_MEMORY :
	                 act_combine(params, p, a->at, a->count, tx, LIMIT_TX_BYTES, &len, &bad);

	if (st == ST_OK)
		st = office_write(out, tx, len, fault);
	else if (st == ST_THRESHOLD)
		name_missing(fault, params, a->at, a->count);
	else
		(void)fault_set(fault, st, "%s: %s", bad < a->count ? a->path[bad] : called,
		                fault_reason(st));
	free(tx);
	params_unref(params);
	return st;
}
