/*
 * submission.c: selects and combines the workflow files that a server submits (submission.h).
 */
#include "common/desk/submission.h"

#include "common/desk/motion.h"
#include "common/desk/remix.h"

#include <stdlib.h>

/* Whether this is a mix step that must wait until the previous one is on the chain. */
static bool is_later(const struct workspace *d, const struct workflow_file *s)
{
	struct tx_mix mix;
	struct tx tx;

	return workspace_is_mix_step(s, &tx) && tx_mix_decode(&mix, &tx) == ST_OK &&
	       mix.layer != d->params->mixing.layers;
}

enum status submission_list_files(const struct workspace *d, submission_take *take, void *ctx)
{
	const struct held_file *files = d->files.items;
	uint8_t *tx = malloc(LIMIT_TX_BYTES);
	struct proposal p;
	size_t len;
	enum status st = tx == NULL ? ST_NO_MEMORY : ST_OK;

	for (size_t i = 0; d->has_chain && i < d->files.count && st == ST_OK; i++)
		if (motion_read(&p, d, &files[i]) && motion_approvals_needed(d, &p) == 0 &&
		    motion_combine(d, &p, tx, LIMIT_TX_BYTES, &len) == ST_OK)
			st = take(ctx, tx, len, &files[i].is);
	free(tx);
	for (size_t i = 0; i < d->files.count && st == ST_OK; i++)
		if (!files[i].is_gone && files[i].is.kind == WORKFLOW_FILE_TX && !is_later(d, &files[i].is))
			st = take(ctx, files[i].is.bytes, files[i].is.len, &files[i].is);
	return st;
}

enum tx_type submission_step(const struct workspace *d)
{
	const bool advances = turn_has_advance(d), remixes = turn_has_remix(d);
	const enum tx_type type = advances ? TX_ADVANCE : remixes ? TX_MIXERS : due_step(d->due.act);
	const unsigned int need = advances || remixes ? d->manifest->threshold : d->due.need;

	return type == TX_GENESIS || need == 0 || turn_count(d, type) < need ||
	               (remixes && !remix_is_ready(d)) ?
	           TX_GENESIS :
	           type;
}

bool submission_is_held(const struct workspace *d, enum tx_type step)
{
	return step == TX_OPEN && manifest_keeps_hours(d->manifest);
}

/* Make a signed transaction of the first proposal of this type that has enough approvals. */
static enum status combine(const struct workspace *d, enum tx_type type, uint8_t *tx, size_t *len)
{
	struct approval_file a;

	for (size_t i = 0; i < d->files.count; i++)
		if (!d->files.items[i].is_gone && approval_file_read(&a, &d->files.items[i].is) == ST_OK &&
		    (enum tx_type)a.proposal.tx[0] == type && motion_approvals_needed(d, &a.proposal) == 0)
			return motion_combine(d, &a.proposal, tx, LIMIT_TX_BYTES, len);
	return ST_THRESHOLD;
}

enum status submission_list_step(const struct workspace *d, submission_take *take, void *ctx)
{
	const enum tx_type type = submission_step(d);
	uint8_t *tx = malloc(LIMIT_TX_BYTES);
	size_t len;
	enum status st;

	if (tx == NULL)
		return ST_NO_MEMORY;
	st = type == TX_MIXERS ? remix_combine(d, tx, LIMIT_TX_BYTES, &len) :
	                         combine(d, type, tx, &len);
	if (st == ST_OK)
		st = take(ctx, tx, len, NULL);
	free(tx);
	return st;
}
