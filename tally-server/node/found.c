/*
 * found.c: what a node finds when it starts: the election, and the chain as far as it is final.
 *
 * The store is trusted for nothing: the manifest is loaded and its signatures are checked anew, and
 * every block is replayed through the rulebook, so that links, hashes, order and digests hold.
 * Only proofs and signatures inside blocks at or below a head that q nodes certified are not
 * checked again: f + 1 honest nodes, at least, did.  Meanwhile a thread compares all that the
 * file holds (integrity.h).
 *
 * A store that is damaged is set aside, for people, and begun again from block 0: what the node's
 * log still has is put there by logs.c, and the rest comes from the other nodes.
 * That is no amnesia: what this node signed is in the signer's log.
 *
 * Invariant: after ST_OK the election stands on the newest block of the store, sealed.
 */
#include "tally-server/node/node.h"
#include "tally-server/node/integrity.h"

#include "common/audit/audit.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/base/filetype.h"
#include "common/base/file_version.h"
#include "common/base/log.h"
#include "common/base/notify.h"
#include "common/base/progress.h"
#include "common/belenios/crew.h"
#include "common/ledger/archive.h"
#include "common/rules/chain.h"
#include "common/rules/chain_store.h"
#include "common/rules/genesis.h"
#include "common/rules/vouched.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ASIDE_MAX = 1000 };

/* What bytes that changed make of a store; not what a disk or a machine may refuse for a while, nor
 * what a later release wrote. */
static bool is_damage(enum status st)
{
	return st != ST_OK && st != ST_IO && st != ST_NO_MEMORY && st != ST_AGAIN &&
	       st != ST_DENIED && st != ST_INTERNAL && st != ST_ELECTION && st != ST_VERSION;
}

/* --- the store ------------------------------------------------------------------------------- */

enum status found_folder(struct node *n, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	enum status st = file_make_folder(n->set->data, FILE_PRIVATE);

	if (st != ST_OK && st != ST_EXISTS) {
		(void)fault_set(fault, st, "the folder %s cannot be made", n->set->data);
		fault_next(fault, "Make the folder that it stands in, or correct data= in [node].");
		return st;
	}
	if ((st = settings_data(n->set, path, "lock")) == ST_OK)
		st = file_lock(&n->lock, path);
	if (st != ST_OK) {
		(void)fault_set(fault, st, "the folder %s cannot be locked", n->set->data);
		fault_why(fault, st == ST_AGAIN ? "Another process runs this node; two with one key "
		          "would contradict each other." : "%s", status_text(st));
		fault_next(fault, st == ST_AGAIN ? "Stop the other one first, wherever it runs." :
		           "Give the folder and all that is in it to the user who runs the node, and "
		           "see that the disk has room.");
	}
	return st;
}

static enum status import(struct node *n, FILE *f, struct fault *fault)
{
	enum status st = chain_store_import(n->store, &n->manifest, f, NULL);

	if (st != ST_OK) {
		const struct filetype *looks = filetype_of_file(n->set->genesis);

		(void)fault_set(fault, st, "%s cannot begin a chain: %s", n->set->genesis,
		                looks != NULL ? looks->is : status_text(st));
		fault_why(fault, "A node starts from block 0 and the signatures of all trustees.");
		fault_next(fault, "Fetch the file again, as tally-officer genesis made it.");
	}
	return st;
}

/* A store without a block: damage, too, can make it look so. */
static enum status fill_store(struct node *n, FILE *f, bool *damaged, struct fault *fault)
{
	enum status st = store_integrity(n->store);

	if (st == ST_OK)
		return import(n, f, fault);
	*damaged = is_damage(st);
	return fault_set(fault, st, "the file chain.db in %s is damaged", n->set->data);
}

/* The manifest of a store that is not empty, and its signatures. */
static enum status load_manifest(struct node *n, struct fault *fault)
{
	uint8_t sigs[LIMIT_TRUSTEES][STORE_GENESIS_SIG_BYTES];
	struct refusal why = { "", "", 0 };
	struct block_header h;
	struct reader r;
	struct tx tx;
	const uint8_t *item;
	uint8_t *body = NULL;
	size_t len, count = 0;
	unsigned int trustee;
	enum status st;

	if ((st = store_block(n->store, 0, &h, &body, &len)) == ST_OK) {
		reader_init(&r, body, len);
		if ((st = block_item_next(&r, &item, &len)) == ST_OK &&
		    (st = tx_decode(&tx, item, len)) == ST_OK)
			st = manifest_load(&n->manifest, &why, tx.payload, tx.payload_len);
	}
	free(body);
	if (st == ST_OK && (st = store_genesis_sigs(n->store, sigs, &count)) == ST_OK)
		st = genesis_check(n->manifest, (const uint8_t (*)[TX_SIG_BYTES])sigs, count,
		                   &trustee);
	if (st == ST_VERSION)
		return file_version_refuse(fault, n->set->data);
	if (st != ST_OK) {
		(void)fault_set(fault, st, "block 0 in %s is not sound: %s %s", n->set->data,
		                status_text(st), why.reason);
		fault_why(fault, "The store is damaged or was changed.");
		fault_next(fault, "Move the folder away and start again: the other nodes have it all.");
	}
	return st;
}

/* Is the genesis file of the same election as the store, whose block 0 is `have`? */
static enum status compare_genesis(const struct node *n, FILE *f,
                                   const uint8_t have[static BLOCK_ID_BYTES], struct fault *fault)
{
	struct archive_reader a = { 0 };
	struct archive_record rec;
	enum status st;

	if ((st = archive_read_begin(&a, f)) == ST_OK &&
	    (st = archive_read_next(&a, &rec)) == ST_OK && rec.kind != ARCHIVE_BLOCK)
		st = ST_FORMAT;
	if (st == ST_OK) {
		uint8_t want[BLOCK_ID_BYTES];

		block_id(want, &rec.header);
		st = memcmp(have, want, sizeof(want)) == 0 ? ST_OK : ST_ELECTION;
	}
	archive_read_end(&a);
	if (st != ST_OK) {
		(void)fault_set(fault, st, "%s is not of the election in %s", n->set->genesis,
		                n->set->data);
		fault_next(fault, "Each election needs a data folder of its own.");
	}
	return st;
}

/* A person's query or a backup holds the store.  It will end, and nothing is lost meanwhile. */
static bool wait_for_store(void *ctx)
{
	const struct node *n = ctx;

	log_fields(LOG_LEVEL_WARN, "store-busy", NULL);
	return !*n->stop;
}

/* *damaged: it is the store that does not hold, and not the genesis file or the disk. */
static enum status open_store(struct node *n, bool *damaged, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	struct block_header tip;
	uint8_t id[BLOCK_ID_BYTES];
	FILE *f;
	enum status st;

	if ((st = settings_data(n->set, path, "chain.db")) != ST_OK)
		return st;
	do
		st = store_open(&n->store, path, STORE_WRITE, fault);
	while (st == ST_AGAIN && wait_for_store(n));
	if (st == ST_OK)
		store_patience(n->store, wait_for_store, n);
	*damaged = is_damage(st);
	if (st != ST_OK)
		return st;
	f = fopen(n->set->genesis, "rb");
	if (f == NULL) {
		st = fault_set(fault, ST_NOT_FOUND, "cannot read %s", n->set->genesis);
		fault_next(fault, "Set genesis= in [node] to the file that tally-officer genesis "
		           "created.");
		return st;
	}
	if ((st = store_tip(n->store, &tip, id)) == ST_OK &&
	    (st = store_id_of(n->store, id, 0)) == ST_NOT_FOUND)
		st = ST_HASH;
	if (st == ST_NOT_FOUND) {
		st = fill_store(n, f, damaged, fault);
	} else if (st != ST_OK) {
		*damaged = is_damage(st);
		(void)fault_set(fault, st, "the store %s cannot be read: %s", path,
		                status_text(st));
	} else if ((st = compare_genesis(n, f, id, fault)) == ST_OK) {
		st = load_manifest(n, fault);
		*damaged = is_damage(st);
	}
	(void)fclose(f);
	return st;
}

/* --- a damaged store ------------------------------------------------------------------------- */

/* chain.db and its companions, by the names that SQLite would look for beside a copy. */
static enum status move_aside(const struct node *n, char aside[static LIMIT_PATH_BYTES])
{
	static const char *const PARTS[] = { "", "-wal", "-shm" };
	char from[LIMIT_PATH_BYTES], to[LIMIT_PATH_BYTES];
	int taken = 0;

	for (int i = 1; i <= ASIDE_MAX; i++) {
		int len = snprintf(aside, LIMIT_PATH_BYTES, "%s/chain.db.damaged-%d", n->set->data, i);

		if (len < 0 || len >= LIMIT_PATH_BYTES - 8)
			return ST_LIMIT;
		if (file_is_there(aside))
			continue;
		/* The file itself last: while it is there, so is what belongs to it. */
		for (int part = 2; part >= 0; part--) {
			(void)snprintf(from, sizeof(from), "%s/chain.db%s", n->set->data,
			               PARTS[part]);
			(void)snprintf(to, sizeof(to), "%s%s", aside, PARTS[part]);
			if (rename(from, to) == 0)
				taken++;
			else if (errno != ENOENT)
				return file_status(errno);
		}
		return taken > 0 ? file_sync_folder(n->set->data) : ST_NOT_FOUND;
	}
	return ST_EXISTS;
}

static enum status set_aside(struct node *n, enum status why, struct fault *fault)
{
	char aside[LIMIT_PATH_BYTES];
	enum status st;

	store_close(n->store);
	manifest_free(n->manifest);
	n->store = NULL;
	n->manifest = NULL;
	if ((st = move_aside(n, aside)) != ST_OK)
		return fault_set(fault, st, "chain.db in %s is damaged, and cannot be set aside",
		                 n->set->data);
	LOG_EVENT(LOG_LEVEL_ERROR, "store-set-aside", LOG_STATUS(why), LOG_TEXT("kept", aside));
	return ST_OK;
}

/* --- who we are ------------------------------------------------------------------------------ */

static enum status find_self(struct node *n, struct fault *fault)
{
	uint16_t at;
	enum status st;

	if ((st = manifest_committee(&n->committee, n->manifest)) != ST_OK)
		return fault_set(fault, st, "the manifest has no committee");
	at = manifest_find_node(n->manifest, n->sign_key);
	if (at == MANIFEST_NONE) {
		st = fault_set(fault, ST_KEY, "the key %s is no node's of this election",
		               n->set->key);
		fault_why(fault, "The manifest names the key of every node.");
		fault_next(fault, "Check key= and genesis= in [node].");
		return st;
	}
	n->self = (uint8_t)at;
	if (memcmp(n->manifest->trustees[at].curve_key, n->curve_key, sizeof(n->curve_key)) != 0) {
		st = fault_set(fault, ST_KEY, "the transport key in %s is not the one on the card",
		               n->set->key);
		fault_why(fault, "The other nodes would refuse every connection.");
		fault_next(fault, "Use the key file whose node.pub went into the card.");
		return st;
	}
	return ST_OK;
}

/* --- replay ---------------------------------------------------------------------------------- */

enum { AHEAD = 256 };   /* a batch ends at so many blocks or items */

struct replay_block {
	struct block_header header;
	uint8_t *body;                 /* owned */
	size_t len;
};

/* Consecutive blocks, read and decoded: the points of several ballots cost less together. */
struct replay_batch {
	struct vouched *vouched;
	struct replay_block block[AHEAD];
	size_t len;
};

struct replay {
	struct node *n;
	struct checker *checker;
	struct block_header parent, tip;
	uint64_t certified;            /* at or below: proofs were checked by a quorum */
	uint8_t certified_id[BLOCK_ID_BYTES];
	struct replay_batch *applied, *read;   /* at the same time, each on its own thread */
	uint64_t read_height;
};

static void drop_batch(struct replay_batch *b)
{
	if (b->vouched != NULL)
		vouched_reset(b->vouched);
	while (b->len > 0)
		free(b->block[--b->len].body);
}

static enum status read_batch(struct replay *r)
{
	struct replay_batch *to = r->read;
	enum status st = ST_OK;
	size_t items = 0;

	drop_batch(to);
	while (st == ST_OK && to->len < AHEAD && items < AHEAD && r->read_height < r->tip.height) {
		struct replay_block *b = &to->block[to->len];

		/* chain_accept_checked compares the body with its hash. */
		st = store_block_unchecked(r->n->store, r->read_height + 1, &b->header, &b->body, &b->len);
		if (st != ST_OK)
			return st;
		items += b->header.n_items;
		st = vouched_add(to->vouched, r->n->manifest, b->header.n_items, b->body, b->len);
		if (st == ST_OK)
			r->read_height = to->block[to->len++].header.height;
		else
			free(b->body);
	}
	return st == ST_OK || st == ST_AGAIN ? vouched_end(to->vouched, r->n->manifest) : st;
}

/* What a quorum vouches for is read and not checked again. */
static enum status replay_block(struct node *n, struct replay *r, const struct replay_block *b)
{
	const struct election_params *p = election_params(n->election);
	const struct block_header *h = &b->header;
	struct chain_checked items = vouched_next(r->applied->vouched, p, h->n_items);
	const struct chain_checked none = { .len = 0 };
	struct chain_fault where;
	enum status st = ST_OK;

	params_unref(p);
	for (size_t i = 0; st == ST_OK && i < items.len; i++)
		if (!tx_has_tracker(items.tx[i].type))
			st = branch_note_final(n->branch, items.verdict[i].id);
	if (st != ST_OK ||
	    (st = chain_accept_checked(n->election, r->checker,
	                               h->height <= r->certified ? &items : &none, &r->parent, h,
	                               b->body, b->len, &where)) != ST_OK)
		return st;
	election_seal(n->election, h->height);
	r->parent = *h;
	return h->height != r->certified ||
	       memcmp(election_tip(n->election), r->certified_id, BLOCK_ID_BYTES) == 0 ?
	       ST_OK : ST_CERTIFICATE;
}

static enum status find_certified(struct node *n, struct replay *r, uint64_t tip)
{
	struct certified_head head;
	enum status st = store_certified(n->store, &head, 1, tip);

	if (st == ST_NOT_FOUND)
		return ST_OK;
	if (st != ST_OK || (st = certified_head_check(&head, &n->committee)) != ST_OK)
		return st;
	r->certified = head.header.height;
	block_id(r->certified_id, &head.header);
	return ST_OK;
}

/* Job 0 applies one batch while job 1 reads the next, so the earlier failure is reported. */
static enum status replay_job(void *ctx, size_t worker, size_t job, struct crew_note *note)
{
	struct replay *r = ctx;
	enum status st = job == 0 ? ST_OK : read_batch(r);

	(void)worker, (void)note;
	for (size_t i = 0; job == 0 && st == ST_OK && i < r->applied->len; i++)
		st = replay_block(r->n, r, &r->applied->block[i]);
	return st;
}

/* After a failure, *height is the block that does not hold. */
static enum status replay_blocks(struct node *n, uint64_t *height)
{
	struct replay_batch batch[2] = { 0 };
	struct replay r = { .n = n };
	struct progress line;
	struct crew_note note;
	uint8_t id[BLOCK_ID_BYTES];
	enum status st;

	store_hold(n->store);
	if ((st = store_tip(n->store, &r.tip, id)) == ST_OK &&
	    (st = chain_genesis(&r.parent, n->election)) == ST_OK &&
	    (st = checker_new(&r.checker)) == ST_OK && (st = vouched_new(&batch[0].vouched)) == ST_OK &&
	    (st = vouched_new(&batch[1].vouched)) == ST_OK)
		st = find_certified(n, &r, r.tip.height);
	progress_begin(&line, "Reading the chain", r.tip.height);
	for (size_t turn = 0; st == ST_OK && r.parent.height < r.tip.height; turn ^= 1) {
		r.applied = &batch[turn];
		r.read = &batch[turn ^ 1];
		st = crew_run(2, 2, replay_job, &r, &note);
		*height = (note.index == 0 ? r.parent.height : r.read_height) + 1;
		progress_share(&line, r.parent.height);
		notify_progress(clock_mono_ms(), line.what,
		                (unsigned int)(r.parent.height * 100 / r.tip.height));
	}
	progress_end(&line);
	if (st == ST_OK)
		branch_restart(n->branch, &r.parent);
	store_release(n->store);
	for (size_t i = 0; i < 2; i++) {
		drop_batch(&batch[i]);
		vouched_free(batch[i].vouched);
	}
	checker_free(r.checker);
	return st;
}

static enum status replay_all(struct node *n, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	struct integrity check = { .path = path, .stop = n->stop };
	uint64_t height = 0;
	enum status st = settings_data(n->set, path, "chain.db");

	if (st == ST_OK) {
		integrity_begin(&check);
		st = replay_blocks(n, &height);
		/* A store that is damaged, or of a later release, is so whatever the rules say of it. */
		if (integrity_end(&check) != ST_OK) {
			st = check.st;
			height = check.height;
		}
	}
	if (st == ST_VERSION)
		return file_version_refuse(fault, n->set->data);
	if (st != ST_OK) {
		(void)fault_set(fault, st, "block %llu in %s does not hold: %s",
		                (unsigned long long)height, n->set->data, status_text(st));
		fault_why(fault, "The store is damaged or was changed.");
		fault_next(fault, "Keep a copy for evidence, then move chain.db away and start again: "
		           "the other nodes have it all.");
	}
	return st;
}

/* --- all of it ------------------------------------------------------------------------------- */

static enum status make_parts(struct node *n)
{
	struct branch_config cfg = {
		.manifest = n->manifest, .store = n->store, .minutes = clock_unix_min,
	};
	enum status st;

	if ((st = election_new(&n->election, n->manifest)) != ST_OK ||
	    (st = chain_genesis(&cfg.tip, n->election)) != ST_OK ||
	    (st = pool_new(&n->pool)) != ST_OK || (st = intake_new(&n->intake)) != ST_OK ||
	    (st = work_new(&n->work)) != ST_OK)
		return st;
	cfg.election = n->election;
	cfg.pool = n->pool;
	cfg.work = n->work;
	return branch_new(&n->branch, &cfg);
}

static void drop_parts(struct node *n)
{
	branch_free(n->branch);
	work_free(n->work);
	intake_free(n->intake);
	pool_free(n->pool);
	election_free(n->election);
	n->branch = NULL;
	n->work = NULL;
	n->intake = NULL;
	n->pool = NULL;
	n->election = NULL;
}

static enum status set_up(struct node *n, struct fault *fault)
{
	enum status st = find_self(n, fault);

	if (st == ST_OK && (st = make_parts(n)) != ST_OK)
		(void)fault_set(fault, st, "the election cannot be set up: %s", status_text(st));
	return st;
}

/* From block 0, without the store that did not hold. */
static enum status open_again(struct node *n, enum status why, struct fault *fault)
{
	bool damaged = false;
	enum status st;

	if ((st = set_aside(n, why, fault)) != ST_OK ||
	    (st = open_store(n, &damaged, fault)) != ST_OK || (st = set_up(n, fault)) != ST_OK)
		return st;
	return replay_all(n, fault);
}

enum status found_open(struct node *n, struct fault *fault)
{
	enum status st;

	bool damaged = false;

	if ((st = open_store(n, &damaged, fault)) != ST_OK)
		return damaged ? open_again(n, st, fault) : st;
	if ((st = set_up(n, fault)) != ST_OK)
		return st;
	if ((st = replay_all(n, fault)) == ST_OK || !is_damage(st))
		return st;
	drop_parts(n);
	return open_again(n, st, fault);
}
