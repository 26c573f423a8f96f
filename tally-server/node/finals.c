/*
 * finals.c: final blocks: into the store, and to whom they concern.
 *
 * Invariant: a receipt is given out only after its block and certificate are in the store.
 */
#include "tally-server/node/node.h"

#include "common/base/alloc.h"
#include "common/base/crash.h"
#include "common/base/log.h"

#include <stdlib.h>
#include <string.h>

/* What is noticed while blocks go into the store. */
struct noticed {
	struct node *n;
	uint32_t types;                /* bit t: a transaction of enum tx_type t */
	uint32_t *voters;              /* whose ballots became final */
	size_t voters_len, voters_cap;
	struct asked {
		enum message_kind kind;
		uint8_t about[32];
	} *asked;                      /* what somebody waits for; at most ASKS_MAX */
	size_t asked_len;
};

static void notice_ask(struct noticed *x, enum message_kind kind, const uint8_t about[static 32])
{
	struct asked *a = &x->asked[x->asked_len];

	if (x->asked_len == ASKS_MAX || !asks_has(x->n->asks, kind, about))
		return;
	a->kind = kind;
	memcpy(a->about, about, sizeof(a->about));
	x->asked_len++;
}

static void notice(void *ctx, const struct facts *f)
{
	struct noticed *x = ctx;
	uint32_t voter = facts_voter(f, election_roll(x->n->election));

	x->types |= 1u << f->tx.type;
	if (voter != POOL_NOBODY && x->voters_len < x->voters_cap)
		x->voters[x->voters_len++] = voter;
	notice_ask(x, MESSAGE_SUBMIT, f->id);
	if (f->has_tracker)
		notice_ask(x, MESSAGE_RECEIPT, f->tracker);
}

/* --- the store ------------------------------------------------------------------------------- */

/* Who skipped which view, and who notarized: kept for ever, so that a fork names its authors. */
static void archive(struct node *n, enum vote_type type, uint64_t view)
{
	struct certificate c;
	enum status st;

	if (engine_certificate(n->engine, &c, type, view) != ST_OK ||
	    (st = store_put_certificate(n->store, &c)) == ST_OK)
		return;
	LOG_EVENT(LOG_LEVEL_WARN, "certificate-not-kept", LOG_TEXT("type", vote_type_name(type)),
	          LOG_NUMBER("view", view), LOG_STATUS(st));
}

static void archive_views(struct node *n, const struct block_header *h)
{
	archive(n, VOTE_NOTARIZE, h->view);
	for (uint64_t v = h->parent_view + 1; v < h->view; v++)
		archive(n, VOTE_NULLIFY, v);
}

static enum status put_all(struct node *n, const struct consensus_delivery *blocks, size_t count,
                           struct noticed *x)
{
	enum status st = store_begin(n->store);

	for (size_t i = 0; st == ST_OK && i < count; i++) {
		const struct consensus_delivery *d = &blocks[i];
		const struct branch_final final = {
			.id = d->id, .certificate = d->has_cert ? &d->cert : NULL,
		};

		if ((st = branch_deliver(n->branch, &final, notice, x)) == ST_OK)
			archive_views(n, &d->header);
	}
	if (st != ST_OK) {
		store_rollback(n->store);
		return st;
	}
	crash_point("store-put");
	if ((st = store_commit(n->store)) == ST_OK)
		crash_point("store-commit");
	return st;
}

/* --- to whom it concerns --------------------------------------------------------------------- */

static void say_block(const struct consensus_delivery *d)
{
	struct log_line line;

	log_begin(&line, LOG_LEVEL_INFO, "block-final");
	log_number(&line, "height", d->header.height);
	log_number(&line, "view", d->header.view);
	log_number(&line, "items", d->header.n_items);
	log_number(&line, "proposer", d->header.proposer);
	log_hex(&line, "id", d->id, sizeof(d->id));
	log_end(&line);
}

static int compare_kiosks(const void *a, const void *b)
{
	const struct node_kiosk *x = a, *y = b;

	return memcmp(x->key, y->key, sizeof(x->key));
}

void finals_kiosks(struct node *n)
{
	uint8_t (*keys)[LINK_KEY_BYTES] = alloc_zero(LIMIT_KIOSKS + 1, sizeof(*keys));
	struct params_device device;
	enum status st = ST_NO_MEMORY;

	n->kiosks = 0;
	for (uint32_t i = 0; i < LIMIT_KIOSKS; i++) {
		if (election_device(n->election, i, &device) != ST_OK)
			continue;
		n->kiosk[n->kiosks].number = i;
		memcpy(n->kiosk[n->kiosks++].key, device.curve_key, LINK_KEY_BYTES);
	}
	places_note(n, n->kiosks);
	/* The node's own tools come by the same door. */
	n->kiosk[n->kiosks].number = LIMIT_KIOSKS;
	memcpy(n->kiosk[n->kiosks++].key, n->curve_key, LINK_KEY_BYTES);
	qsort(n->kiosk, n->kiosks, sizeof(n->kiosk[0]), compare_kiosks);
	if (keys != NULL) {
		for (size_t i = 0; i < n->kiosks; i++)
			memcpy(keys[i], n->kiosk[i].key, LINK_KEY_BYTES);
		st = link_kiosk_keys(n->link, keys[0], n->kiosks);
	}
	free(keys);
	if (st == ST_OK)
		return;
	LOG_EVENT(LOG_LEVEL_ERROR, "kiosks-not-admitted", LOG_STATUS(st));
}

/* The phase changed: the pool is checked anew. */
static void finals_phase(struct node *n)
{
	enum election_phase phase = branch_phase(n->branch);

	if (phase == n->phase)
		return;
	n->phase = phase;
	cosign_soon(n);
	LOG_EVENT(LOG_LEVEL_INFO, "phase", LOG_TEXT("name", election_phase_name(phase)),
	          LOG_NUMBER("height", branch_tip(n->branch)->height));
}

static void tell(struct node *n, const struct consensus_delivery *blocks, size_t count,
                 const struct noticed *x, const uint8_t *old_params)
{
	for (size_t i = 0; i < count; i++)
		say_block(&blocks[i]);
	finals_phase(n);
	if (x->types & 1u << TX_DEVICE)
		finals_kiosks(n);
	if (memcmp(old_params, branch_params_hash(n->branch), 32) != 0) {
		pool_unpark(n->pool);
		admit_recheck(n);
	} else {
		admit_review(n, x->voters, x->voters_len, x->types);
	}
	store_hold(n->store);
	for (size_t i = 0; i < x->asked_len; i++)
		if (x->asked[i].kind == MESSAGE_SUBMIT)
			door_submitted(n, x->asked[i].about, NULL, ST_OK);
		else
			door_final(n, x->asked[i].about);
	store_release(n->store);
}

enum status finals_all(struct node *n, const struct consensus_delivery *blocks, size_t count)
{
	struct noticed x = { .n = n };
	uint8_t old_params[32];
	enum status st = ST_NO_MEMORY;

	for (size_t i = 0; i < count; i++)
		x.voters_cap += blocks[i].header.n_items;
	x.voters = alloc_zero(x.voters_cap + 1, sizeof(*x.voters));
	x.asked = alloc_zero(ASKS_MAX, sizeof(*x.asked));
	memcpy(old_params, branch_params_hash(n->branch), sizeof(old_params));
	if (x.voters != NULL && x.asked != NULL &&
	    (st = put_all(n, blocks, count, &x)) == ST_OK)
		tell(n, blocks, count, &x, old_params);
	free(x.voters);
	free(x.asked);
	return st;
}
