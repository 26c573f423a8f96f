/*
 * mix_steps.c: applies the mix steps ("layers") that are waiting on the USB drive to the election's
 * state, as the nodes will do later.
 *
 * Invariant: only verified steps are applied, and workspace_undo_mixes undoes all of them.
 */
#include "common/desk/workspace.h"

#include "common/base/alloc.h"
#include "common/desk/kept_chain.h"
#include "common/rules/mixing.h"

#include <stdlib.h>
#include <string.h>

struct waiting {
	struct held_file *item;
	struct tx tx;
	struct verdict verdict;
	bool is_taken;
};

bool workspace_is_mix_step(const struct workflow_file *s, struct tx *tx)
{
	return s->kind == WORKFLOW_FILE_TX && tx_decode(tx, s->bytes, s->len) == ST_OK &&
	       tx->type == TX_MIX;
}

static size_t list_waiting(const struct workspace *d, struct waiting *out)
{
	size_t len = 0;

	for (size_t i = 0; i < d->files.count; i++) {
		struct held_file *s = &d->files.items[i];

		if (!s->is_gone && workspace_is_mix_step(&s->is, &out[len].tx))
			out[len++].item = s;
	}
	return len;
}

/* Transactions in a block are sorted by id. */
static int compare_ids(const void *pa, const void *pb)
{
	const struct waiting *a = pa, *b = pb;

	return memcmp(a->verdict.id, b->verdict.id, TX_ID_BYTES);
}

/* Applies, as one tentative block, the waiting transactions that belong to the next mix step.  Sets
 * *has_more if that completes the step and another one is due. */
static enum status apply_step(struct election *e, struct waiting *w, size_t len, bool *has_more)
{
	const struct election_params *p = election_params(e);
	const uint8_t layers = p->mixing.layers;
	static const uint8_t zero_id[32];
	struct election_digest digest;
	enum status st;

	for (size_t i = 0; i < len; i++)
		if (!w[i].is_taken && kept_chain_check(p, &w[i].tx, &w[i].verdict) != ST_OK)
			memset(&w[i].verdict, 0, sizeof(w[i].verdict));   /* invalid, or for another step */
	params_unref(p);
	qsort(w, len, sizeof(*w), compare_ids);
	if ((st = election_begin(e, election_height(e) + 1, election_time(e))) != ST_OK)
		return st;
	for (size_t i = 0; i < len; i++)
		w[i].is_taken = w[i].is_taken || election_apply(e, &w[i].tx, &w[i].verdict) == ST_OK;
	if ((st = election_finish(e, &digest)) != ST_OK || (st = election_push(e, zero_id)) != ST_OK) {
		election_drop(e);
		return st;
	}
	p = election_params(e);
	*has_more = p->mixing.layers > layers && !mixing_is_done(p);
	params_unref(p);
	return ST_OK;
}

enum status workspace_apply_mixes(struct workspace *d, unsigned int *blocks)
{
	bool has_more = d->has_chain && d->params->phase == PHASE_ENDED && !mixing_is_done(d->params);
	struct waiting *w;
	size_t len;
	enum status st = ST_OK;

	*blocks = 0;
	if (!has_more)
		return ST_OK;
	if ((w = alloc_zero(d->files.count + 1, sizeof(*w))) == NULL)
		return ST_NO_MEMORY;
	len = list_waiting(d, w);
	while (len > 0 && has_more && st == ST_OK)
		if ((st = apply_step(d->audit.election, w, len, &has_more)) == ST_OK)
			++*blocks;
	for (size_t i = 0; i < len && st == ST_OK; i++)
		w[i].item->is_gone = !w[i].is_taken;
	free(w);
	if (st != ST_OK) {
		workspace_undo_mixes(d, *blocks);
		*blocks = 0;
	}
	return st;
}

void workspace_undo_mixes(struct workspace *d, unsigned int blocks)
{
	while (blocks > 0 && election_pop(d->audit.election) == ST_OK)
		blocks--;
}
