/*
 * pool_log.c: what was promised, on the disk until it is on the chain (formats-store.md §2).
 *
 *	struct { uint8 mark; uint64 promised_min; opaque wire<1..2^20>; } Promised;
 *
 * mark is written as 0.  Logs of the first release may have a 1, which means no more.
 *
 * Invariant: a promise leaves only after its record was synced; a minute after the last of them is
 * on the chain the log is empty.
 */
#include "tally-server/node/node.h"

#include "common/base/clock.h"
#include "common/base/log.h"

#include <string.h>

enum {
	PROMISED = 1,            /* type of record */
	PROMISED_HEAD = 13,      /* bytes before its wire */
	TIDY_MS = 60000          /* at most, until what does not wait any more has left */
};

static enum status encode(struct node *n, size_t *len, const struct pool_entry *e)
{
	struct writer w;

	writer_init(&w, n->frame, LIMIT_FRAME_BULK);
	writer_u8(&w, 0);
	writer_u64(&w, e->promised_min);
	writer_vec32(&w, e->wire, e->wire_len);
	return writer_end(&w, len);
}

enum status pool_log_append(struct node *n, const struct pool_entry *e)
{
	size_t len;
	enum status st = encode(n, &len, e);

	return st == ST_OK ? wal_append(n->pool_log, PROMISED, n->frame, len) : st;
}

/* --- loading --------------------------------------------------------------------------------- */

/* Reports and all others have room of their own (pool.h). */
static struct pool_entry *oldest_like(const struct pool *p, const struct pool_entry *e)
{
	struct pool_entry *old = pool_first(p);

	while (old != NULL && tx_is_report(old->type) != tx_is_report(e->type))
		old = pool_next(old);
	return old;
}

static enum status load(struct node *n, const uint8_t *payload, size_t len)
{
	struct pool_entry e = { .flags = POOL_UNCHECKED, .source = INTAKE_OWN }, *old;
	struct facts f;
	struct reader r;
	uint8_t mark;
	enum status st;

	reader_init(&r, payload, len);
	if ((st = reader_u8(&r, &mark)) != ST_OK || mark > 1 ||
	    (st = reader_u64(&r, &e.promised_min)) != ST_OK ||
	    (st = reader_vec32(&r, &e.wire, &e.wire_len, LIMIT_TX_BYTES)) != ST_OK ||
	    (st = reader_end(&r)) != ST_OK)
		return st != ST_OK ? st : ST_FORMAT;
	if (e.wire_len > 0 && !tx_is_known(e.wire[0]))
		return ST_VERSION;
	if ((st = facts_of(&f, n->manifest, e.wire, e.wire_len)) != ST_OK)
		return st;
	if (branch_holds(n->branch, f.has_tracker ? f.tracker : NULL, f.id))
		return ST_OK;   /* kept */
	memcpy(e.id, f.id, sizeof(e.id));
	memcpy(e.tracker, f.tracker, sizeof(e.tracker));
	e.has_tracker = f.has_tracker;
	e.type = f.tx.type;
	e.voter = facts_voter(&f, election_roll(n->election));
	e.arrived_ms = clock_mono_ms();
	/* What was dropped since is in the log still, and older than what waits. */
	while ((st = pool_add(n->pool, NULL, &e, 0)) == ST_AGAIN &&
	       (old = oldest_like(n->pool, &e)) != NULL)
		pool_remove(n->pool, old);
	if (st != ST_OK)
		return st == ST_DUPLICATE ? ST_OK : st;
	return intake_put(n->intake, INTAKE_OWN, &f);
}

static enum status load_record(void *ctx, uint8_t type, const uint8_t *payload, size_t len)
{
	enum status st = type == PROMISED ? load(ctx, payload, len) : ST_VERSION;

	/* What is promised and not understood is kept for the release that promised it. */
	if (st == ST_OK || st == ST_NO_MEMORY || st == ST_VERSION)
		return st;
	LOG_EVENT(LOG_LEVEL_WARN, "promise-unreadable", LOG_STATUS(st));
	return ST_OK;
}

enum status pool_log_load(struct node *n)
{
	enum status st = wal_replay(n->pool_log, load_record, n);

	if (st != ST_OK || !wal_has_amnesia(n->pool_log))
		return st;
	LOG_EVENT(LOG_LEVEL_ERROR, "promises-lost", LOG_TEXT("log", "pool.log"));
	st = wal_clear_amnesia(n->pool_log);   /* said once; there is nobody to ask */
	return st == ST_OK ? wal_sync(n->pool_log) : st;
}

/* --- keeping it small ------------------------------------------------------------------------ */

struct live {
	struct node *n;
	const struct pool_entry *next;
};

static enum status next_live(void *ctx, uint8_t *type, const uint8_t **payload, size_t *len)
{
	struct live *live = ctx;
	const struct pool_entry *e = live->next;
	enum status st;

	while (e != NULL && e->promised_min == 0)
		e = pool_next(e);
	if (e == NULL)
		return ST_NOT_FOUND;
	if ((st = encode(live->n, len, e)) != ST_OK)
		return st;
	live->next = pool_next(e);
	*type = PROMISED;
	*payload = live->n->frame;
	return ST_OK;
}

/* Does it hold more than what waits? */
static bool has_spent(const struct node *n)
{
	uint64_t live = WAL_HEAD_BYTES;

	for (const struct pool_entry *e = pool_first(n->pool); e != NULL; e = pool_next(e))
		if (e->promised_min != 0)
			live += WAL_RECORD_OVERHEAD + PROMISED_HEAD + e->wire_len;
	return wal_bytes(n->pool_log) > live;
}

/* What is on the chain leaves soon: the log tells in which order voters came, unlike the chain. */
enum status pool_log_tidy(struct node *n, bool now)
{
	struct live live = { .n = n, .next = pool_first(n->pool) };
	uint64_t now_ms = clock_mono_ms();

	if (!now && now_ms < n->pool_log_ms && !wal_wants_compaction(n->pool_log))
		return ST_OK;
	n->pool_log_ms = now_ms + TIDY_MS;
	return has_spent(n) ? wal_compact(n->pool_log, next_live, &live) : ST_OK;
}
