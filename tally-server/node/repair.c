/*
 * repair.c: the repair of consensus.md §6.
 *
 * Invariant: every signer has closed all earlier views before the first one signs, and the blocks
 * that become final reach the first store in one transaction with their certificate.
 */
#include "tally-server/node/repair.h"

#include "common/base/alloc.h"
#include "common/base/crash.h"
#include "common/rules/chain_store.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define DAMAGED  "damaged"
#define HALTED   "halted"
#define REVERTED "rolled-back"
#define IMPORTED "imported.db"   /* the archive as a store, during a repair */

enum { VIEWS_SKIPPED = 64 * CONSENSUS_VIEWS };

static void mark(const struct node *n, const char *name)
{
	if (!settings_has(n->set, name))
		(void)!settings_write(n->set, name, ""); /* the node tries again */
}

void repair_note_damage(const struct node *n)
{
	struct engine_info info;

	engine_info(n->engine, &info);
	if (info.is_closed || info.has_lost_blocks)
		mark(n, DAMAGED);
	/* Without this node, the others cannot reach a view in which it may sign again. */
	if (info.is_closed && n->committee.q == n->committee.n)
		mark(n, HALTED);
}

void repair_note_rollback(const struct node *n)
{
	uint8_t id[BLOCK_ID_BYTES];
	struct block_header tip;
	const enum status st = store_tip(n->store, &tip, id);

	if (st == ST_OK ? tip.height < branch_tip(n->branch)->height : st != ST_AGAIN)
		(void)!settings_write(n->set, REVERTED, "");
}

static void remove_data(const struct node *n, const char *name)
{
	char path[LIMIT_PATH_BYTES];

	if (settings_data(n->set, path, name) == ST_OK)
		(void)unlink(path);
}

static uint64_t height_of(const struct node *n)
{
	return branch_tip(n->branch)->height;
}

static uint64_t view_of(const struct node *n)
{
	struct engine_info info;

	engine_info(n->engine, &info);
	return info.view;
}

/* --- final blocks ----------------------------------------------------------------------------- */

/* Checks a block against the rules, and adds it to the store's open transaction. */
static enum status append(struct node *n, const struct block_header *h, const uint8_t *body,
                          const struct certificate *certificate)
{
	const struct consensus_app app = branch_app(n->branch);
	uint8_t id[BLOCK_ID_BYTES];
	const struct branch_final final = { .id = id, .certificate = certificate };
	enum status st;

	block_id(id, h);
	st = app.put(app.ctx, h, id, body, h->body_len);
	return st == ST_OK ? branch_deliver(n->branch, &final, NULL, NULL) : st;
}

static enum status copy_next(struct node *n, struct store *from)
{
	struct certificate f;
	struct block_header h;
	uint8_t *body = NULL;
	size_t len;
	enum status st = store_block(from, height_of(n) + 1, &h, &body, &len);

	if (st == ST_OK)
		st = append(n, &h, body,
		            store_certificate(from, &f, VOTE_FINALIZE, h.view) == ST_OK ? &f : NULL);
	free(body);
	return st;
}

/* ST_FORK unless one of the two chains begins with the other. *height is that of `other`. */
static enum status compare(const struct node *n, uint64_t *height, struct store *other)
{
	uint8_t ours[BLOCK_ID_BYTES], theirs[BLOCK_ID_BYTES];
	struct block_header tip;
	enum status st = store_tip(other, &tip, theirs);
	uint64_t common;

	if (st != ST_OK)
		return st;
	*height = tip.height;
	common = tip.height < height_of(n) ? tip.height : height_of(n);
	if ((st = store_id_of(n->store, ours, common)) != ST_OK ||
	    (st = store_id_of(other, theirs, common)) != ST_OK)
		return st;
	return memcmp(ours, theirs, sizeof(ours)) == 0 ? ST_OK : ST_FORK;
}

static enum status catch_up(struct node *n, struct store *from)
{
	uint64_t height = 0;
	enum status st = compare(n, &height, from);

	if (st == ST_OK)
		st = store_begin(n->store);
	while (st == ST_OK && height_of(n) < height)
		st = copy_next(n, from);
	return st == ST_OK ? store_commit(n->store) : st;
}

static enum status find_longest(const struct repair *r, struct node **out)
{
	enum status st = ST_OK;
	uint64_t height;

	*out = r->node[0];
	for (unsigned int i = 1; i < r->count; i++)
		if (height_of(r->node[i]) > height_of(*out))
			*out = r->node[i];
	for (unsigned int i = 0; st == ST_OK && i < r->count; i++)
		st = compare(*out, &height, r->node[i]->store);
	return st;
}

static void remove_imported(const struct node *n)
{
	remove_data(n, IMPORTED "-wal");
	remove_data(n, IMPORTED "-shm");
	remove_data(n, IMPORTED);
}

/* The import checks the archive's hashes and certificates. */
static enum status follow_archive(const struct repair *r, struct node *n, struct fault *fault)
{
	FILE *f = fopen(r->archive, "rbe");
	char path[LIMIT_PATH_BYTES];
	struct store *imported = NULL;
	struct manifest *m = NULL;
	uint64_t height = 0;
	enum status st = f == NULL ? ST_NOT_FOUND : settings_data(n->set, path, IMPORTED);

	remove_imported(n);
	if (st != ST_OK || (st = store_open(&imported, path, STORE_WRITE, NULL)) != ST_OK ||
	    (st = chain_store_import(imported, &m, f, n->committee.election_id)) != ST_OK) {
		(void)fault_set(fault, st, "%s cannot be imported: %s", r->archive, status_text(st));
		fault_next(fault, "Check that it is this election's archive, and that the disk has room.");
	} else if ((st = compare(n, &height, imported)) == ST_OK && height > height_of(n)) {
		st = r->may_import ? catch_up(n, imported) : ST_INCOMPLETE;
	}
	manifest_free(m);
	store_close(imported);
	remove_imported(n);
	if (f != NULL)
		(void)fclose(f);
	return st;
}

/* --- blocks that may have been final ---------------------------------------------------------- */

/* Blocks from the nodes' logs that extend the longest chain, the newest first. */
struct extension {
	uint8_t id[BRANCH_BLOCKS_MAX][BLOCK_ID_BYTES];
	size_t count;
};

/* body may be NULL. */
static bool find_block(const struct repair *r, struct block_header *h, const uint8_t **body,
                       const uint8_t id[static BLOCK_ID_BYTES])
{
	size_t len;

	for (unsigned int i = 0; i < r->count; i++) {
		const struct consensus_app app = branch_app(r->node[i]->branch);

		if (app.get(app.ctx, h, body, body == NULL ? NULL : &len, id) == ST_OK)
			return true;
	}
	return false;
}

/* Returns false if the parents of this block do not lead to the node's tip. */
static bool trace(const struct repair *r, struct extension *out, const struct node *n,
                  const uint8_t id[static BLOCK_ID_BYTES])
{
	struct block_header h;

	memcpy(h.parent, id, sizeof(h.parent));
	for (out->count = 0; out->count < BRANCH_BLOCKS_MAX; out->count++) {
		if (memcmp(h.parent, branch_tip_id(n->branch), sizeof(h.parent)) == 0)
			return true;
		memcpy(out->id[out->count], h.parent, sizeof(h.parent));
		if (!find_block(r, &h, NULL, out->id[out->count]) || h.height <= height_of(n))
			break;
	}
	return false;
}

/* Finds the highest notarized block that can be traced, because a node whose disk is lost may have
 * given a receipt for it. A final block that cannot be traced is an error. */
static enum status find_extension(const struct repair *r, struct extension *out,
                                  const struct node *n)
{
	struct certificate best = { .view = branch_tip(n->branch)->view }, c;

	memcpy(best.block, branch_tip_id(n->branch), sizeof(best.block));
	for (unsigned int i = 0; i < r->count; i++) {
		const struct engine *e = r->node[i]->engine;

		for (uint64_t view = view_of(r->node[i]); view > best.view; view--) {
			const bool is_final = engine_certificate(e, &c, VOTE_FINALIZE, view) == ST_OK;

			if ((is_final || engine_certificate(e, &c, VOTE_NOTARIZE, view) == ST_OK) &&
			    trace(r, out, n, c.block))
				best = c;
			else if (is_final)
				return ST_INCOMPLETE;
		}
	}
	return trace(r, out, n, best.block) ? ST_OK : ST_INTERNAL;
}

static enum status append_notarized(const struct repair *r, struct node *n)
{
	struct extension *x = alloc_zero(1, sizeof(*x));
	enum status st = x == NULL ? ST_NO_MEMORY : find_extension(r, x, n);
	struct block_header h;
	const uint8_t *body;

	while (st == ST_OK && x->count > 0)
		st = find_block(r, &h, &body, x->id[--x->count]) ? append(n, &h, body, NULL) : ST_INTERNAL;
	free(x);
	return st;
}

/* --- the new block ---------------------------------------------------------------------------- */

static uint64_t unused_view(const struct repair *r, uint64_t highest)
{
	for (unsigned int i = 0; i < r->count; i++) {
		if (view_of(r->node[i]) > highest)
			highest = view_of(r->node[i]);
		if (remote_floor(r->node[i]->signer) > highest)
			highest = remote_floor(r->node[i]->signer);
	}
	return highest + VIEWS_SKIPPED;
}

/* The block keeps its parent's time, so it passes no deadline of the election. */
static enum status build_empty(const struct repair *r, struct block_header *out, struct node *n)
{
	const struct consensus_app app = branch_app(n->branch);
	const struct block_header *tip = branch_tip(n->branch);
	const uint8_t *body;
	size_t len;

	*out = *tip;
	out->height++;
	out->parent_view = tip->view;
	out->view = unused_view(r, tip->view);
	out->proposer = committee_leader(&n->committee, out->view);
	block_id(out->parent, tip);
	return app.build(app.ctx, out, &body, &len, tip, branch_tip_id(n->branch),
	                 &(struct consensus_limits){ .items = 0, .time_min = tip->time_min });
}

static enum status add_signature(struct certificate *f, const struct node *n)
{
	struct vote votes[2] = { { .type = VOTE_NOTARIZE, .view = f->view, .signer = n->self } };
	enum status each[2], st;

	memcpy(votes[0].block, f->block, sizeof(f->block));
	votes[1] = votes[0];
	votes[1].type = VOTE_FINALIZE;
	if ((st = remote_sign(n->signer, votes, each, 2)) != ST_OK)
		return st;
	f->signers |= (uint16_t)(1U << n->self);
	memcpy(f->sig[n->self], votes[1].sig, sizeof(votes[1].sig));   /* every node signs */
	return each[1];
}

static enum status certify(const struct repair *r, struct certificate *f,
                           const struct block_header *h)
{
	enum status st = ST_OK;

	*f = (struct certificate){ .type = VOTE_FINALIZE, .view = h->view };
	block_id(f->block, h);
	for (unsigned int i = 0; st == ST_OK && i < r->count; i++)
		st = remote_guard(r->node[i]->signer, f->view - 1);
	for (unsigned int i = 0; st == ST_OK && i < r->count; i++) {
		st = add_signature(f, r->node[i]);
		crash_point("repair-signed");
	}
	return st == ST_OK ? certificate_check(f, &r->node[0]->committee) : st;
}

static enum status extend(const struct repair *r, struct certificate *f, struct node *n)
{
	struct block_header h;
	enum status st;

	if ((st = store_begin(n->store)) != ST_OK || (st = append_notarized(r, n)) != ST_OK ||
	    (st = build_empty(r, &h, n)) != ST_OK || (st = certify(r, f, &h)) != ST_OK ||
	    (st = append(n, &h, NULL, f)) != ST_OK)
		return st;
	return store_commit(n->store);
}

/* --- the repair ------------------------------------------------------------------------------- */

static bool has_all_nodes(const struct repair *r)
{
	const struct committee *c = &r->node[0]->committee;
	unsigned int found = 0;

	for (unsigned int i = 0; i < r->count; i++)
		if (memcmp(r->node[i]->committee.election_id, c->election_id, sizeof(c->election_id)) == 0)
			found |= 1U << r->node[i]->self;
	return r->count == c->n && found == (1U << c->n) - 1;
}

static enum status explain(enum status st, struct fault *fault)
{
	if (st == ST_FORK) {
		(void)fault_set(fault, st, "the copies of the chain contradict each other");
		fault_next(fault, "Keep all files, and find out which of them were replaced.");
	} else if (st == ST_INCOMPLETE) {
		(void)fault_set(fault, st, "no complete copy of the election's record is left");
		fault_next(fault, "Restore the election from a backup.");
	} else {
		(void)fault_set(fault, st, "the nodes cannot be repaired: %s", status_text(st));
		fault_next(fault, "Check that the disk has room, and try again.");
	}
	return st;
}

enum status repair_run(const struct repair *r, struct fault *fault)
{
	struct certificate f;
	struct node *longest;
	enum status st;

	if (!has_all_nodes(r)) {
		(void)fault_set(fault, ST_USAGE, "a repair needs each of the election's %u nodes once",
		                r->node[0]->committee.n);
		fault_next(fault, "If some are on other machines, follow node.md 4.3 instead.");
		return ST_USAGE;
	}
	fault->st = ST_OK;
	if ((st = find_longest(r, &longest)) == ST_OK && r->archive != NULL)
		st = follow_archive(r, longest, fault);
	if (st == ST_OK)
		st = extend(r, &f, longest);
	for (unsigned int i = 0; st == ST_OK && i < r->count; i++) {
		crash_point("repair-stored");
		if ((st = catch_up(r->node[i], longest->store)) == ST_OK)
			st = engine_restart_log(r->node[i]->engine, &f);
	}
	for (unsigned int i = 0; st == ST_OK && i < r->count; i++) {
		remove_data(r->node[i], HALTED);
		remove_data(r->node[i], DAMAGED);
	}
	return st == ST_OK || fault->st != ST_OK ? st : explain(st, fault);
}
