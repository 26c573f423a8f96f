/*
 * drive.c: carrying out what consensus says (consensus.h; consensus.md, R0).
 *
 * Invariant: records are on the disk before a vote is signed, votes before a message is sent, and
 * everything an update points to is used before the next step.
 */
#include "tally-server/engine/engine_impl.h"

#include "common/base/crash.h"
#include "common/base/log.h"
#include "tally-server/consensus/wire.h"

#include <string.h>

_Static_assert((int)DISK_REPORT_KIND > (int)WIRE_SYNC_RESP, "the engine has a kind of its own");
_Static_assert((int)ENGINE_KINDS > (int)DISK_REPORT_KIND, "the node has kinds of its own");

static uint64_t now_ms(const struct kalpis *e)
{
	return e->cfg.node.now_ms(e->cfg.node.ctx);
}

void engine_release_borrowed(const struct kalpis *e)
{
	if (e->cfg.app.end_loans != NULL)
		e->cfg.app.end_loans(e->cfg.app.ctx);
}

/* --- make durable ----------------------------------------------------------------------------- */

/*
 * R15: from now on this node signs above that view, and nothing is forgotten any more.  The word
 * of the signer is the last: who dies before it asks the others again, who dies after it need not.
 */
static enum status pass_guard(struct kalpis *e, uint64_t view)
{
	enum status st;

	if ((st = wal_clear_amnesia(e->log)) != ST_OK || (st = wal_sync(e->log)) != ST_OK)
		return st;
	crash_point("guard-log");
	if ((st = e->cfg.signer.guard(e->cfg.signer.ctx, view)) != ST_OK)
		return st;
	LOG_EVENT(LOG_LEVEL_WARN, "guard-passed", LOG_NUMBER("above", view));
	return ST_OK;
}

/*
 * Is it about a vote of this node that its signer has no record of?  Then its data are an older
 * copy, and what was remembered of them elsewhere is as well.
 */
static enum status look_for_own(struct kalpis *e, const struct consensus_record *rec)
{
	const struct engine_signer *s = &e->cfg.signer;
	const struct certificate *cert = &rec->cert;
	struct vote own = { .type = cert->type, .view = cert->view, .signer = e->cfg.self };
	bool has = true;
	enum status st;

	if (!(rec->type == CONSENSUS_RECORD_CERTIFICATE ||
	      (rec->type == CONSENSUS_RECORD_COMMIT && rec->has_cert)) ||
	    (cert->signers >> own.signer & 1) == 0 || s->has_amnesia(s->ctx))
		return ST_OK;
	memcpy(own.block, cert->block, sizeof(own.block));
	if ((st = s->has(s->ctx, &has, &own)) != ST_OK || has)
		return st;
	LOG_EVENT(LOG_LEVEL_ERROR, "vote-forgotten", LOG_NUMBER("view", own.view));
	if ((st = wal_set_amnesia(e->log)) != ST_OK || (st = wal_sync(e->log)) != ST_OK ||
	    (st = s->set_amnesia(s->ctx)) != ST_OK)
		return st;
	consensus_forget(e->core);
	engine_say_guarded(e);
	return ST_OK;
}

static enum status append(struct kalpis *e, const struct consensus_record *rec)
{
	size_t len;
	enum status st = consensus_record_encode(e->core, e->frame, LIMIT_FRAME_BULK, &len, rec);

	/* A record that cannot be made any more rests on nothing that will be sent. */
	return st == ST_OK ? wal_append(e->log, ENGINE_RECORD, e->frame, len) : ST_OK;
}

static enum status store_records(struct kalpis *e, const struct consensus_update *up)
{
	uint64_t begun_ms;
	enum status st;

	if (up->record_count == 0)
		return ST_OK;
	for (size_t i = 0; i < up->record_count; i++)
		if ((st = append(e, &up->records[i])) != ST_OK)
			return st;
	crash_point("wal-append");
	begun_ms = now_ms(e);
	if ((st = wal_sync(e->log)) != ST_OK)
		return st;
	disk_times_measure(&e->disks, now_ms(e) - begun_ms);
	crash_point("wal-sync");
	for (size_t i = 0; i < up->record_count && st == ST_OK; i++)
		st = up->records[i].type == CONSENSUS_RECORD_GUARD
		     ? pass_guard(e, up->records[i].view) : look_for_own(e, &up->records[i]);
	return st;
}

/* --- sign ------------------------------------------------------------------------------------- */

/* Signed votes wait in e->votes for their way back into consensus. */
static enum status sign_votes(struct kalpis *e, const struct consensus_update *up)
{
	enum status each[ENGINE_VOTES_MAX];
	struct vote *at = e->votes + e->votes_len;
	size_t kept = 0;
	enum status st;

	if (up->sign_count == 0 || e->cfg.signer.has_amnesia(e->cfg.signer.ctx))
		return ST_OK;
	if (up->sign_count > ENGINE_VOTES_MAX - e->votes_len)
		return ST_LIMIT;
	memcpy(at, up->sign, up->sign_count * sizeof(*at));
	if ((st = e->cfg.signer.sign(e->cfg.signer.ctx, at, each, up->sign_count)) != ST_OK)
		return st;
	for (size_t i = 0; i < up->sign_count; i++) {
		if (each[i] == ST_OK) {
			at[kept++] = at[i];
			continue;
		}
		LOG_EVENT(LOG_LEVEL_ERROR, "vote-not-signed", LOG_TEXT("type", vote_type_name(at[i].type)),
		          LOG_NUMBER("view", at[i].view), LOG_STATUS(each[i]));
		if (each[i] == ST_CONFLICT || each[i] == ST_ORDER)
			return each[i];   /* two memories of one node differ: never go on */
	}
	e->votes_len += kept;
	crash_point("signed");
	return ST_OK;
}

/* --- send ------------------------------------------------------------------------------------- */

static void send_messages(struct kalpis *e, const struct consensus_update *up)
{
	uint8_t report[DISK_REPORT_BYTES];
	size_t len;

	if (up->message_count > 0 && disk_times_write_report(&e->disks, report, now_ms(e)))
		e->cfg.node.send(e->cfg.node.ctx, CONSENSUS_ALL, false, report, sizeof(report));
	for (size_t i = 0; i < up->message_count; i++) {
		const struct consensus_message *m = &up->messages[i];

		engine_release_borrowed(e);
		if (consensus_message_encode(e->core, e->frame, LIMIT_FRAME_BULK, &len, m) == ST_OK)
			e->cfg.node.send(e->cfg.node.ctx, m->to, m->bulk, e->frame, len);
	}
	engine_release_borrowed(e);
	if (up->message_count > 0)
		crash_point("sent");
}

/* --- deliver ---------------------------------------------------------------------------------- */

static void say_concerns(struct kalpis *e, const struct consensus_update *up)
{
	for (size_t i = 0; i < up->evidence_count; i++)
		e->cfg.node.accuse(e->cfg.node.ctx, &up->evidence[i]);
	for (uint8_t i = 0; i < LIMIT_TRUSTEES; i++)
		if ((up->bad_peers >> i & 1) != 0)
			e->cfg.node.blame(e->cfg.node.ctx, i);
}

static enum status deliver(struct kalpis *e, const struct consensus_update *up)
{
	if (up->delivery_count == 0)
		return ST_OK;
	e->again = true;   /* there may be more to deliver, or to build on this */
	return e->cfg.node.deliver(e->cfg.node.ctx, up->deliveries, up->delivery_count);
}

/*
 * R15: after its guard a node counts as down until the chain has come to a view in which it may
 * vote.  Another one may lose its disk only after that: two that are closed stop the chain.
 */
static void look_at_guard(struct kalpis *e)
{
	struct consensus_info info;

	if (!e->is_closed)
		return;
	consensus_info(e->core, &info);
	if (info.guarded || info.view <= info.closed_to)
		return;
	e->is_closed = false;
	LOG_EVENT(LOG_LEVEL_INFO, "votes-again", LOG_NUMBER("view", info.view));
}

/* --- steps ------------------------------------------------------------------------------------ */

static enum status carry_out(struct kalpis *e, const struct consensus_update *up)
{
	enum status st;

	if ((st = store_records(e, up)) != ST_OK || (st = sign_votes(e, up)) != ST_OK)
		return st;
	send_messages(e, up);
	e->deadline_ms = up->deadline_ms;
	say_concerns(e, up);
	e->again = e->again || up->again;
	if ((st = deliver(e, up)) != ST_OK)
		return st;
	return up->halted;
}

static enum status step(struct kalpis *e, struct consensus_update *up,
                        const struct consensus_event *ev)
{
	const uint64_t now = now_ms(e);

	engine_release_borrowed(e);
	consensus_set_delta(e->core, disk_times_delta_ms(&e->disks, now));
	return consensus_step(e->core, up, now, ev);
}

/* Carry out an update and all that follows from it at once. */
static enum status drive(struct kalpis *e, struct consensus_update *up)
{
	for (;;) {
		struct consensus_event ev = { .type = CONSENSUS_TICK };
		enum status st = carry_out(e, up);

		if (st != ST_OK)
			return st;
		if (e->votes_next < e->votes_len) {
			ev.type = CONSENSUS_SIGNED;
			ev.vote = e->votes[e->votes_next++];
		} else if (e->again) {
			e->again = false;
		} else {
			look_at_guard(e);
			return ST_OK;
		}
		if (e->votes_next == e->votes_len)
			e->votes_next = e->votes_len = 0;
		(void)step(e, up, &ev);
	}
}

static enum status kalpis_start(struct engine *base)
{
	struct kalpis *e = kalpis_of(base);
	struct consensus_update up;

	engine_release_borrowed(e);
	consensus_start(e->core, &up, now_ms(e));
	return drive(e, &up);
}

static enum status kalpis_tick(struct engine *base)
{
	struct kalpis *e = kalpis_of(base);
	const struct consensus_event ev = { .type = CONSENSUS_TICK };
	struct consensus_update up;

	(void)step(e, &up, &ev);
	return drive(e, &up);
}

static enum status kalpis_peer_up(struct engine *base, uint8_t peer)
{
	struct kalpis *e = kalpis_of(base);
	const struct consensus_event ev = { .type = CONSENSUS_PEER_UP, .from = peer };
	struct consensus_update up;

	(void)step(e, &up, &ev);
	return drive(e, &up);
}

static enum status kalpis_message(struct engine *base, enum status *use, uint8_t peer,
                                  const uint8_t *bytes, size_t len)
{
	struct kalpis *e = kalpis_of(base);
	const struct consensus_event ev = {
		.type = CONSENSUS_MESSAGE, .from = peer, .bytes = bytes, .len = len,
	};
	struct consensus_update up;

	disk_times_note_peer(&e->disks, peer, now_ms(e));
	if (len > 0 && bytes[0] == DISK_REPORT_KIND) {
		*use = disk_times_read_report(&e->disks, peer, bytes, len, now_ms(e));
		return ST_OK;
	}
	*use = step(e, &up, &ev);
	return drive(e, &up);
}

/* --- questions -------------------------------------------------------------------------------- */

static uint64_t kalpis_deadline(const struct engine *e)
{
	return ((const struct kalpis *)e)->deadline_ms;
}

static void kalpis_info(const struct engine *base, struct engine_info *out)
{
	const struct kalpis *e = (const struct kalpis *)base;
	struct consensus_info info;

	consensus_info(e->core, &info);
	*out = (struct engine_info){
		.view = info.view,
		.waiting_ms = info.waiting_ms,
		.disk_delay_ms = disk_times_delta_ms(&e->disks, now_ms(e)) - e->cfg.delta_ms,
		.guarded = info.guarded,
		.is_closed = e->is_closed,
		.has_lost_blocks = e->lost_view > 0 &&
		                   e->cfg.node.tip(e->cfg.node.ctx)->view < e->lost_view,
	};
}

static enum status kalpis_certificate(const struct engine *e, struct certificate *out,
                                      enum vote_type type, uint64_t view)
{
	return consensus_certificate(((const struct kalpis *)e)->core, out, type, view);
}

const struct engine_kind engine_kalpis = {
	.name = "kalpis", .open = kalpis_open, .close = kalpis_close, .start = kalpis_start,
	.tick = kalpis_tick, .peer_up = kalpis_peer_up, .message = kalpis_message,
	.deadline = kalpis_deadline, .tidy = kalpis_tidy, .info = kalpis_info,
	.certificate = kalpis_certificate,
};
