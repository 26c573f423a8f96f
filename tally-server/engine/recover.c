/*
 * recover.c: after a crash the log can be ahead of the store. This file adds the missing final
 * blocks to the store (consensus.md, R15).
 *
 * Invariant: blocks are added one at a time, each with the certificate that the log has for it.
 */
#include "tally-server/engine/engine_impl.h"

#include "common/base/file_version.h"
#include "common/base/log.h"

#include <string.h>

static const struct block_header *tip(const struct kalpis *e)
{
	return e->cfg.node.tip(e->cfg.node.ctx);
}

/* Whether the height lies beyond a gap in the store. Such blocks are fetched from peers. */
static bool is_beyond(const struct engine_recovery *rec, uint64_t height)
{
	return rec->gap && height > tip(rec->e)->height;
}

static enum status recover_block(struct engine_recovery *rec, struct reader *r)
{
	const struct kalpis *e = rec->e;
	const struct consensus_app *app = &e->cfg.app;
	struct block_header h;
	const uint8_t *body;
	uint8_t id[BLOCK_ID_BYTES];
	size_t len;
	enum status st;

	if ((st = block_header_read(r, &h)) != ST_OK ||
	    (st = reader_vec32(r, &body, &len, BLOCK_BODY_BYTES_MAX)) != ST_OK ||
	    (st = reader_end(r)) != ST_OK || (st = block_body_check(&h, body, len)) != ST_OK)
		return st;
	/* A block of a past view can never be extended, whatever height it claims. */
	if (h.height <= tip(e)->height || h.view <= tip(e)->view || is_beyond(rec, h.height))
		return ST_OK;
	block_id(id, &h);
	if ((st = app->put(app->ctx, &h, id, body, len)) == ST_NO_MEMORY)
		(void)fault_set(rec->fault, st, "blocks of the log do not fit into memory");
	return st;
}

static enum status recover_commit(struct engine_recovery *rec, struct reader *r)
{
	const struct kalpis *e = rec->e;
	struct consensus_record commit;
	enum status st = consensus_commit_decode(&commit, r);

	if (st != ST_OK)
		return st;
	if (commit.height <= tip(e)->height)
		return ST_OK;
	/* A gap: the log was compacted, and the store has since lost the blocks before it. */
	rec->gap = rec->gap || commit.height != tip(e)->height + 1;
	if (rec->gap)
		return ST_OK;
	if (commit.has_cert &&
	    (st = certificate_check_with(&commit.cert, &e->cfg.committee, e->cfg.verify)) != ST_OK)
		return st;
	st = e->cfg.node.restore(e->cfg.node.ctx, commit.id, commit.has_cert ? &commit.cert : NULL,
	                         rec->fault);
	rec->put += st == ST_OK;
	return st;
}

/* If a certificate has a vote of ours that the signer lacks, the vote log is an older copy. */
static enum status recover_certificate(struct engine_recovery *rec, struct reader *r)
{
	const struct kalpis *e = rec->e;
	struct vote own = { .signer = e->cfg.self };
	struct certificate c;
	bool has;
	enum status st;

	if ((st = certificate_read(r, &c)) != ST_OK || (st = reader_end(r)) != ST_OK)
		return st;
	if (c.type == VOTE_FINALIZE && c.view > rec->final_view) {
		rec->final_view = c.view;
		memcpy(rec->final, c.block, sizeof(rec->final));
	}
	if ((c.signers >> own.signer & 1) == 0 || rec->has_unknown_vote)
		return ST_OK;
	own.type = c.type;
	own.view = c.view;
	memcpy(own.block, c.block, sizeof(own.block));
	if ((st = e->cfg.signer.has(e->cfg.signer.ctx, &has, &own)) != ST_OK)
		return fault_set(rec->fault, st, "the signer does not answer");
	rec->has_unknown_vote = !has;
	return ST_OK;
}

static enum status recover_record(void *ctx, uint8_t type, const uint8_t *payload, size_t len)
{
	struct engine_recovery *rec = ctx;
	struct reader r;
	uint8_t kind = 0;

	if (rec->st != ST_OK)
		return ST_OK;
	reader_init(&r, payload, len);
	rec->st = type == ENGINE_RECORD ? reader_u8(&r, &kind) : ST_VERSION;
	if (rec->st == ST_OK && kind > CONSENSUS_RECORD_GUARD)
		rec->st = ST_VERSION;
	else if (rec->st == ST_OK && kind == CONSENSUS_RECORD_BLOCK)
		rec->st = recover_block(rec, &r);
	else if (rec->st == ST_OK && kind == CONSENSUS_RECORD_COMMIT)
		rec->st = recover_commit(rec, &r);
	else if (rec->st == ST_OK && kind == CONSENSUS_RECORD_CERTIFICATE)
		rec->st = recover_certificate(rec, &r);
	return ST_OK;
}

/*
 * A freshly compacted log has no COMMIT record, only the newest block's finality certificate. A
 * node with peers would fetch that block if its store lost it, but a single node would silently
 * restart the chain, so this counts as a gap.
 */
static bool lacks_final(const struct engine_recovery *rec)
{
	const struct consensus_app *app = &rec->e->cfg.app;
	struct block_header h;

	return rec->final_view > tip(rec->e)->view &&
	       app->get(app->ctx, &h, NULL, NULL, rec->final) != ST_OK;
}

/* Whether the error comes from the store or from memory, and not from the log's content. */
static bool is_transient(enum status st)
{
	return st == ST_IO || st == ST_NO_MEMORY || st == ST_AGAIN || st == ST_DENIED;
}

enum status engine_recover(struct engine_recovery *rec)
{
	enum status st = wal_replay(rec->e->log, recover_record, rec);

	if (st != ST_OK)
		return fault_set(rec->fault, st, "the log of consensus cannot be read");
	if (rec->st == ST_VERSION)
		return file_version_refuse(rec->fault, rec->e->cfg.folder);
	if (is_transient(rec->st))
		return rec->st;
	if (rec->st == ST_OK && rec->has_unknown_vote)
		rec->st = ST_AMNESIA;   /* amnesia: the vote log was lost */
	if (rec->gap || (tip(rec->e)->height == 0 && lacks_final(rec)))
		rec->e->lost_view = rec->final_view;
	rec->gap = rec->gap || (rec->e->cfg.committee.n == 1 && lacks_final(rec));
	if (rec->put > 0 || rec->gap)
		LOG_EVENT(rec->gap ? LOG_LEVEL_WARN : LOG_LEVEL_INFO, "store-recovered",
		          LOG_NUMBER("blocks", rec->put), LOG_NUMBER("height", tip(rec->e)->height),
		          LOG_TEXT("whole", rec->gap ? "no" : "yes"));
	return ST_OK;
}

/* Consensus would reject BLOCK and COMMIT records whose ancestors are missing from the store. */
bool engine_is_beyond_gap(const struct engine_recovery *rec, const uint8_t *payload, size_t len)
{
	struct block_header h;
	struct reader r;
	uint64_t height;
	uint8_t kind;

	reader_init(&r, payload, len);
	if (!rec->gap || reader_u8(&r, &kind) != ST_OK)
		return false;
	if (kind == CONSENSUS_RECORD_BLOCK)
		return block_header_read(&r, &h) == ST_OK && is_beyond(rec, h.height);
	return kind == CONSENSUS_RECORD_COMMIT && reader_u64(&r, &height) == ST_OK &&
	       is_beyond(rec, height);
}
