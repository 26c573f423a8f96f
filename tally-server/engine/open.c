/*
 * open.c: the logs of an engine, and what they tell after a stop (consensus.md, R15).
 *
 * Final blocks that only the log has are put into the store (recover.c).  Then consensus reads the
 * log, and the signer's votes.  A log that is missing, damaged or older than the signer remembers
 * makes the node an amnesiac: it signs nothing until the others have shown how far it can have
 * gone.
 *
 * Invariant: a log that may have lost something is never taken for a whole one.
 */
#include "tally-server/engine/engine_impl.h"

#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/base/file_version.h"
#include "common/base/idle.h"
#include "common/base/log.h"

#include <stdio.h>
#include <stdlib.h>

/* --- opening ---------------------------------------------------------------------------------- */

enum status engine_refuse_logs(const char *folder, enum status st, struct fault *fault)
{
	if (st == ST_VERSION)
		return file_version_refuse(fault, folder);
	(void)fault_set(fault, st, "the logs in %s cannot be opened: %s", folder, status_text(st));
	fault_next(fault, "See that the disk has room, and that all files in there belong to the user "
	           "who runs the node.");
	return st;
}

enum status engine_open_log(struct wal **out, const char *folder, const char *name,
                            const struct committee *c, uint8_t self, bool create, uint64_t openings)
{
	const struct wal_reach past = { .instance = openings };
	uint8_t owner[WAL_OWNER_BYTES];
	char path[LIMIT_PATH_BYTES];
	struct wal_report report;
	enum status st = file_join(path, sizeof(path), folder, name);

	if (st != ST_OK)
		return st;
	wal_owner_node(owner, name, c->election_id, self);
	if (create && (st = wal_create(path, owner)) != ST_OK && st != ST_EXISTS)
		return st;
	if ((st = wal_open(out, &report, path, owner, &past)) == ST_OK)
		wal_say(name, &report);
	return st;
}

/*
 * A first start creates the logs; any other must find them (memory.h).  So must one that begins
 * from a chain, for what was signed in it is not known here: logs that are not there are begun
 * with amnesia, which no kill in between makes undone.
 */
static enum status open_all(struct kalpis *e, struct fault *fault)
{
	const struct engine_signer *s = &e->cfg.signer;
	struct engine_past past;
	bool create;
	enum status st = s->past(s->ctx, &past, fault);

	if (st != ST_OK)
		return st;
	create = !past.known && e->cfg.node.tip(e->cfg.node.ctx)->height == 0;
	if ((st = engine_open_log(&e->log, e->cfg.folder, "wal.log", &e->cfg.committee, e->cfg.self,
	                          create, past.log_instance)) != ST_OK)
		return engine_refuse_logs(e->cfg.folder, st, fault);
	if ((st = s->open(s->ctx, create, wal_instance(e->log), fault)) != ST_OK)
		return st;
	if (wal_has_amnesia(e->log) && (st = s->set_amnesia(s->ctx)) != ST_OK)
		return engine_refuse_logs(e->cfg.folder, st, fault);
	return ST_OK;
}

/* --- consensus -------------------------------------------------------------------------------- */

static bool has_amnesia(const struct kalpis *e)
{
	return wal_has_amnesia(e->log) || e->cfg.signer.has_amnesia(e->cfg.signer.ctx);
}

static enum status become_amnesiac(struct kalpis *e, enum status why)
{
	enum status st;

	LOG_EVENT(LOG_LEVEL_ERROR, "log-nonsense", LOG_STATUS(why));
	if ((st = wal_set_amnesia(e->log)) != ST_OK || (st = wal_sync(e->log)) != ST_OK)
		return st;
	return e->cfg.signer.set_amnesia(e->cfg.signer.ctx);
}

static enum status replay_record(void *ctx, uint8_t type, const uint8_t *payload, size_t len)
{
	struct engine_recovery *rec = ctx;
	enum status st = type == ENGINE_RECORD ? ST_OK : ST_VERSION;

	if (st == ST_OK && !engine_is_beyond_gap(rec, payload, len))
		st = consensus_replay(rec->e->core, payload, len);
	if (rec->st == ST_OK)
		rec->st = st;
	return ST_OK;
}

static enum status replay_vote(void *ctx, const struct vote *v)
{
	struct engine_recovery *rec = ctx;
	enum status st = consensus_replay_vote(rec->e->core, v);

	if (rec->st == ST_OK)
		rec->st = st;
	return ST_OK;
}

/* The certificate of the newest certified block: the log may have been compacted since. */
static enum status replay_tip(struct kalpis *e)
{
	const struct consensus_app *app = &e->cfg.app;
	struct consensus_record rec = { .type = CONSENSUS_RECORD_CERTIFICATE };
	uint64_t height;
	size_t len;
	enum status st = app->certified(app->ctx, &height, &rec.cert, 1,
	                                e->cfg.node.tip(e->cfg.node.ctx)->height);

	if (st == ST_NOT_FOUND)
		return ST_OK;
	if (st != ST_OK)
		return st;
	st = consensus_record_encode(e->core, e->frame, LIMIT_FRAME_BULK, &len, &rec);
	return st == ST_OK ? consensus_replay(e->core, e->frame, len) : st;
}

static enum status make_core(struct kalpis *e)
{
	struct consensus_config cfg;
	uint8_t *aligned;
	size_t bytes;

	consensus_defaults(&cfg, e->cfg.delta_ms);
	cfg.status_idle_ms = (uint32_t)idle_interval_ms((int)cfg.status_idle_ms, IDLE_STATUS_MS);
	cfg.committee = e->cfg.committee;
	cfg.verify = e->cfg.verify;
	cfg.self = e->cfg.self;
	cfg.amnesia = has_amnesia(e);
	cfg.seed = e->cfg.seed;
	cfg.views = e->cfg.views;
	if (e->cfg.body_bytes > 0)
		cfg.body_bytes = e->cfg.body_bytes;
	cfg.batch_min = e->cfg.batch_min;
	cfg.batch_wait_ms = e->cfg.batch_wait_ms;
	cfg.app = e->cfg.app;
	e->disks = (struct disk_times){ .nodes = (uint8_t)cfg.committee.n,
		                            .quorum = (uint8_t)cfg.committee.q,
		                            .self = cfg.self,
		                            .delta_ms = cfg.delta_ms,
		                            .silence_ms = 3 * cfg.status_idle_ms };
	bytes = consensus_bytes(&cfg);
	if (e->core_memory == NULL && (e->core_memory = alloc_sparse(bytes + ALLOC_ALIGN, 1)) == NULL)
		return ST_NO_MEMORY;
	aligned = (uint8_t *)e->core_memory + -(uintptr_t)e->core_memory % ALLOC_ALIGN;
	return consensus_init(&e->core, aligned, bytes, &cfg, e->cfg.node.tip(e->cfg.node.ctx));
}

/* *sense: what the logs say.  Anything but ST_OK as the return value: they cannot be read. */
static enum status replay_all(struct kalpis *e, bool gap, enum status *sense)
{
	const struct engine_signer *s = &e->cfg.signer;
	struct engine_recovery rec = { .e = e, .gap = gap };
	enum status st;

	if ((st = make_core(e)) != ST_OK || (st = replay_tip(e)) != ST_OK ||
	    (st = wal_replay(e->log, replay_record, &rec)) != ST_OK ||
	    (st = s->replay(s->ctx, replay_vote, &rec)) != ST_OK)
		return st;
	*sense = rec.st;
	return ST_OK;
}

enum status engine_refuse_alone(const struct engine_config *cfg, struct fault *fault)
{
	(void)fault_set(fault, ST_INCOMPLETE, "the logs in %s are not whole", cfg->folder);
	fault_why(fault, "This election has one node, and nobody can tell it what it forgot.");
	fault_next(fault, "Restore the whole folder from the newest copy, or begin anew with a "
	           "new manifest.");
	return ST_INCOMPLETE;
}

void engine_say_guarded(struct kalpis *e)
{
	const struct committee *c = &e->cfg.committee;
	struct consensus_info info;

	consensus_info(e->core, &info);
	e->is_closed = info.guarded || info.view <= info.closed_to;
	if (!info.guarded)
		return;
	LOG_EVENT(LOG_LEVEL_WARN, "guard-waits", LOG_NUMBER("needed", c->q < c->n ? c->q : c->n - 1u));
}

static enum status start_core(struct kalpis *e, const struct engine_recovery *rec,
                              struct fault *fault)
{
	bool is_alone = e->cfg.committee.n == 1, amnesia;
	enum status sense = rec->st;
	enum status st = ST_OK;

	if (sense != ST_OK && !is_alone)
		st = become_amnesiac(e, sense);
	amnesia = has_amnesia(e);
	if ((amnesia || sense != ST_OK || rec->gap) && is_alone)
		return engine_refuse_alone(&e->cfg, fault);
	if (st == ST_OK)
		st = replay_all(e, rec->gap, &sense);
	/* What a log without sense still says is read, as far as it holds, by an amnesiac. */
	if (st == ST_OK && sense != ST_OK && !amnesia) {
		if (is_alone)
			return engine_refuse_alone(&e->cfg, fault);
		if ((st = become_amnesiac(e, sense)) == ST_OK)
			st = replay_all(e, rec->gap, &sense);
	}
	if (st != ST_OK)
		return fault_set(fault, st, "consensus cannot start: %s", status_text(st));
	engine_say_guarded(e);
	return ST_OK;
}

/* --- birth and death -------------------------------------------------------------------------- */

static enum status open_engine(struct kalpis *e, struct fault *fault)
{
	struct engine_recovery rec = { .e = e, .fault = fault };
	enum status st;

	e->frame = malloc(LIMIT_FRAME_BULK);
	e->votes = malloc(ENGINE_VOTES_MAX * sizeof(*e->votes));
	if (e->frame == NULL || e->votes == NULL)
		return fault_set(fault, ST_NO_MEMORY, "no memory to start with");
	if ((st = open_all(e, fault)) != ST_OK || (st = engine_recover(&rec)) != ST_OK)
		return st;
	return start_core(e, &rec, fault);
}

enum status kalpis_open(struct engine **out, const struct engine_config *cfg, struct fault *fault)
{
	struct kalpis *e = alloc_zero(1, sizeof(*e));
	enum status st;

	*out = NULL;
	if (e == NULL)
		return fault_set(fault, ST_NO_MEMORY, "no memory to start with");
	e->base.kind = &engine_kalpis;
	e->cfg = *cfg;
	e->deadline_ms = CONSENSUS_NEVER;
	if ((st = open_engine(e, fault)) == ST_OK)
		*out = &e->base;
	else
		kalpis_close(&e->base);
	return st;
}

void kalpis_close(struct engine *base)
{
	struct kalpis *e = kalpis_of(base);

	wal_close(e->log);
	free(e->core_memory);
	free(e->frame);
	free(e->votes);
	free(e);
}

/* --- keeping it small ------------------------------------------------------------------------- */

struct live {
	struct kalpis *e;
	uint64_t cursor;
};

static enum status next_live(void *ctx, uint8_t *type, const uint8_t **payload, size_t *len)
{
	struct live *live = ctx;
	struct kalpis *e = live->e;
	struct consensus_record rec;

	engine_release_borrowed(e);
	while (consensus_live(e->core, &rec, &live->cursor)) {
		if (consensus_record_encode(e->core, e->frame, LIMIT_FRAME_BULK, len, &rec) != ST_OK)
			continue;   /* its block is gone: it does not matter any more */
		*type = ENGINE_RECORD;
		*payload = e->frame;
		return ST_OK;
	}
	return ST_NOT_FOUND;
}

enum status kalpis_tidy(struct engine *base, bool anew)
{
	struct kalpis *e = kalpis_of(base);
	struct live live = { .e = e };
	struct consensus_info info;
	enum status st = ST_OK;

	if (anew || wal_wants_compaction(e->log))
		st = wal_compact(e->log, next_live, &live);
	if (st != ST_OK)
		return st;
	consensus_info(e->core, &info);
	return e->cfg.signer.tidy(e->cfg.signer.ctx, info.final_view);
}

/* --- after a repair --------------------------------------------------------------------------- */

/* The record in the engine's frame, once. live->cursor is its length. */
static enum status next_only(void *ctx, uint8_t *type, const uint8_t **payload, size_t *len)
{
	struct live *live = ctx;

	*type = ENGINE_RECORD;
	*payload = live->e->frame;
	*len = (size_t)live->cursor;
	live->cursor = 0;
	return *len > 0 ? ST_OK : ST_NOT_FOUND;
}

enum status engine_restart_log(struct engine *base, const struct certificate *last)
{
	const struct consensus_record rec = { .type = CONSENSUS_RECORD_CERTIFICATE, .cert = *last };
	struct kalpis *e = kalpis_of(base);
	enum status st;
	size_t len;

	if (base->kind != &engine_kalpis)
		return ST_INTERNAL;
	if ((st = consensus_record_encode(e->core, e->frame, LIMIT_FRAME_BULK, &len, &rec)) != ST_OK ||
	    (st = wal_compact(e->log, next_only, &(struct live){ e, len })) != ST_OK ||
	    (st = wal_clear_amnesia(e->log)) != ST_OK)
		return st;
	return wal_sync(e->log);
}
