/*
 * votes.c: collects the nodes' FINALIZE votes on decided blocks into quorum certificates.
 *
 * Each node signs the blocks that its CometBFT has decided, and broadcasts the votes over our own
 * links until the blocks are final locally. A node that is catching up asks for a certificate
 * instead; one certificate also finalises all ancestors.
 *
 * Invariant: a tally holds only valid signatures, each received from its signer. The last block of
 * every delivery has a certificate.
 */
#include "tally-server/engine/comet/comet.h"

#include "common/base/crash.h"
#include "common/base/log.h"
#include "tally-server/consensus/wire.h"

#include <string.h>

enum {
	STATUS_MS = 3000,
	LATE_SIGN_MS = 2000,              /* delay for an old block, which may be certified */
	CATCH_UP_MS = 100,
	IGNORE_MS = 60000,
	ANSWER_MS = 20,                   /* minimum interval of certificates to one peer */
	WAITS_MS = 15000                  /* lifetime of a peer's request for a new block */
};

static const struct block_header *tip_of(const struct comet *c)
{
	return c->cfg.node.tip(c->cfg.node.ctx);
}

/* The votes collected for this view, or NULL if it is already final or too far ahead. */
static struct comet_tally *tally_of(struct comet *c, uint64_t view)
{
	struct comet_tally *t = &c->tally[view % COMET_TALLIES];
	uint64_t final = tip_of(c)->view;

	if (view <= final || view > final + COMET_TALLIES)
		return NULL;
	if (t->view != view)
		*t = (struct comet_tally){ .view = view };
	return t;
}

static void send_frame(struct comet *c, uint8_t to, const struct writer *w)
{
	size_t len;

	if (writer_end(w, &len) == ST_OK)
		c->cfg.node.send(c->cfg.node.ctx, to, false, c->frame, len);
}

/* --- own votes -------------------------------------------------------------------------------- */

void votes_decided(struct comet *c, const struct comet_block *b)
{
	uint64_t now_ms = comet_now(c);
	uint64_t minutes = c->cfg.node.wall_s(c->cfg.node.ctx) / 60;
	bool is_new = b->header.time_min + 2 >= minutes;
	struct comet_block *own = &c->decided[c->decided_len++];

	*own = *b;
	own->decided_ms = now_ms;
	own->sign_ms = is_new ? now_ms : now_ms + LATE_SIGN_MS;
	c->resend_ms = 0;
}

/* The signer gives a FINALIZE vote only after a NOTARIZE vote, so ask for both. The NOTARIZE vote
 * is never sent. */
static enum status sign_one(struct comet *c, struct comet_block *b)
{
	const struct engine_signer *s = &c->cfg.signer;
	struct vote v[2] = {
		{ .type = VOTE_NOTARIZE, .view = b->header.view, .signer = c->cfg.self },
		{ .type = VOTE_FINALIZE, .view = b->header.view, .signer = c->cfg.self },
	};
	enum status each[2];
	enum status st;

	memcpy(v[0].block, b->id, sizeof(v[0].block));
	memcpy(v[1].block, b->id, sizeof(v[1].block));
	if ((st = s->sign(s->ctx, v, each, 2)) != ST_OK)
		return st;
	b->sign_ms = CONSENSUS_NEVER;     /* ask only once, whatever the result */
	b->is_signed = each[1] == ST_OK;
	b->vote = v[1];
	if (b->is_signed)
		return ST_OK;
	LOG_EVENT(LOG_LEVEL_ERROR, "vote-not-signed", LOG_NUMBER("view", b->header.view),
	          LOG_STATUS(each[1]));
	/* The signer has signed another block in this view: CometBFT forked, or our logs disagree. */
	return each[0] == ST_CONFLICT || each[1] == ST_CONFLICT || each[1] == ST_ORDER ? ST_FORK
	                                                                              : ST_OK;
}

static void store_vote(struct comet_tally *t, const struct vote *v)
{
	t->has |= (uint16_t)(1u << v->signer);
	memcpy(t->block[v->signer], v->block, BLOCK_ID_BYTES);
	memcpy(t->sig[v->signer], v->sig, VOTE_SIG_BYTES);
}

static enum status sign_due(struct comet *c, uint64_t now_ms)
{
	struct comet_tally *t;
	enum status st = ST_OK;

	if (c->is_guarded)
		return ST_OK;
	for (size_t i = 0; i < c->decided_len && st == ST_OK; i++) {
		struct comet_block *b = &c->decided[i];

		if (b->is_signed || now_ms < b->sign_ms || (t = tally_of(c, b->header.view)) == NULL)
			continue;
		st = sign_one(c, b);
		if (!b->is_signed)
			continue;
		store_vote(t, &b->vote);
		c->resend_ms = 0;
	}
	crash_point("comet-signed");
	return st;
}

enum status votes_guard(struct comet *c)
{
	const struct engine_signer *s = &c->cfg.signer;
	uint8_t id[BLOCK_ID_BYTES];
	uint64_t above = comet_top(c, id)->view;
	enum status st = s->guard(s->ctx, above);

	if (st != ST_OK)
		return st;
	c->is_guarded = false;
	LOG_EVENT(LOG_LEVEL_WARN, "guard-passed", LOG_NUMBER("above", above));
	return ST_OK;
}

/* --- sending ---------------------------------------------------------------------------------- */

static void send_votes(struct comet *c)
{
	struct writer w;
	size_t at;
	unsigned int count = 0;

	writer_init(&w, c->frame, COMET_BLOCK_BYTES);
	wire_kind_write(&w, WIRE_VOTE);
	at = wire_count_begin(&w, 1);
	for (size_t i = 0; i < c->decided_len && count < WIRE_LIST_MAX; i++)
		if (c->decided[i].is_signed) {
			vote_write(&w, &c->decided[i].vote);
			count++;
		}
	wire_count_set(&w, at, 1, count);
	if (count > 0)
		send_frame(c, CONSENSUS_ALL, &w);
}

/* Ask all peers for a certificate of any of the decided blocks. */
static void ask_certificate(struct comet *c)
{
	const struct block_header *first = &c->decided[0].header;
	const struct block_header *last = &c->decided[c->decided_len - 1].header;
	struct writer w;

	writer_init(&w, c->frame, COMET_BLOCK_BYTES);
	wire_cert_req_write(&w, first->view, last->view);
	send_frame(c, CONSENSUS_ALL, &w);
}

/* A status with view 0 means that this node needs a new block before it can vote again. */
static void send_status(struct comet *c)
{
	uint8_t id[BLOCK_ID_BYTES];
	struct writer w;
	size_t at;

	writer_init(&w, c->frame, COMET_BLOCK_BYTES);
	wire_status_write(&w, c->is_guarded || c->has_random_key ? 0 : comet_top(c, id)->view + 1,
	                  tip_of(c)->height);
	at = wire_count_begin(&w, 1);
	wire_count_set(&w, at, 1, 0);
	send_frame(c, CONSENSUS_ALL, &w);
}

static void send_due(struct comet *c, uint64_t now_ms)
{
	bool is_late;

	if (now_ms >= c->status_ms) {
		send_status(c);
		c->status_ms = now_ms + STATUS_MS;
	}
	if (c->decided_len == 0) {
		c->resend_ms = CONSENSUS_NEVER;
		return;
	}
	if (now_ms < c->resend_ms)
		return;
	send_votes(c);
	/* If the oldest decided block is still unsigned, this node is catching up. */
	is_late = !c->decided[0].is_signed;
	if (is_late || c->resend_ms != 0)
		ask_certificate(c);
	c->resend_ms = now_ms + (is_late ? CATCH_UP_MS : 3 * (uint64_t)c->cfg.delta_ms);
}

/* --- finalising ------------------------------------------------------------------------------- */

/* Build the block's certificate from its view's votes. Returns false without a quorum. */
static bool certify(struct comet *c, struct certificate *out, const struct comet_block *b)
{
	const struct comet_tally *t = tally_of(c, b->header.view);
	unsigned int count = 0;

	if (t == NULL)
		return false;
	*out = (struct certificate){ .type = VOTE_FINALIZE, .view = b->header.view };
	memcpy(out->block, b->id, sizeof(out->block));
	for (unsigned int i = 0; i < c->cfg.committee.n; i++)
		if ((t->has >> i & 1) != 0 && memcmp(t->block[i], b->id, BLOCK_ID_BYTES) == 0) {
			out->signers |= (uint16_t)(1u << i);
			memcpy(out->sig[count++], t->sig[i], VOTE_SIG_BYTES);
		}
	return count >= c->cfg.committee.q;
}

/* Deliver the first count decided blocks. last certifies the last of them. */
static enum status deliver(struct comet *c, size_t count, const struct certificate *last)
{
	enum status st;

	for (size_t i = 0; i < count; i++) {
		struct consensus_delivery *d = &c->deliveries[i];

		d->header = c->decided[i].header;
		memcpy(d->id, c->decided[i].id, sizeof(d->id));
		d->has_cert = certify(c, &d->cert, &c->decided[i]);
	}
	c->deliveries[count - 1].has_cert = true;
	c->deliveries[count - 1].cert = *last;
	if ((st = c->cfg.node.deliver(c->cfg.node.ctx, c->deliveries, count)) != ST_OK)
		return st;
	c->decided_len -= count;
	memmove(c->decided, c->decided + count, c->decided_len * sizeof(*c->decided));
	c->work_ms = 0;
	c->wake_ms = 0;
	c->resend_ms = 0;
	return ST_OK;
}

static enum status deliver_signed(struct comet *c)
{
	struct certificate cert;

	for (size_t i = c->decided_len; i > 0; i--)
		if (certify(c, &cert, &c->decided[i - 1]))
			return deliver(c, i, &cert);
	return ST_OK;
}

enum status votes_poll(struct comet *c)
{
	uint64_t now_ms = comet_now(c);
	enum status st;

	if ((st = sign_due(c, now_ms)) != ST_OK)
		return st;
	send_due(c, now_ms);   /* before delivery, because others may need our vote too */
	return deliver_signed(c);
}

/* --- receiving -------------------------------------------------------------------------------- */

static void blame(struct comet *c, uint8_t peer)
{
	c->peer[peer].ignored_ms = comet_now(c) + IGNORE_MS;
	c->cfg.node.blame(c->cfg.node.ctx, peer);
}

/* Report evidence that a node signed two different blocks in one view. */
static void accuse(struct comet *c, const struct comet_tally *t, const struct vote *v)
{
	struct consensus_evidence e = { .type = CONSENSUS_DOUBLE_VOTE, .b = *v, .why = ST_CONFLICT };

	if (c->peer[v->signer].blamed || vote_check_with(v, &c->cfg.committee, c->cfg.verify) != ST_OK)
		return;
	c->peer[v->signer].blamed = true;
	e.a = (struct vote){ .type = VOTE_FINALIZE, .view = v->view, .signer = v->signer };
	memcpy(e.a.block, t->block[v->signer], sizeof(e.a.block));
	memcpy(e.a.sig, t->sig[v->signer], sizeof(e.a.sig));
	c->cfg.node.accuse(c->cfg.node.ctx, &e);
}

static enum status on_vote(struct comet *c, uint8_t peer, const struct vote *v)
{
	struct comet_tally *t;
	enum status st;

	if (v->signer != peer || v->type != VOTE_FINALIZE)
		return ST_ROLE;
	if ((t = tally_of(c, v->view)) == NULL)
		return v->view <= tip_of(c)->view ? ST_DUPLICATE : ST_LIMIT;
	if ((t->has >> peer & 1) != 0) {
		if (memcmp(t->block[peer], v->block, BLOCK_ID_BYTES) != 0)
			accuse(c, t, v);
		return ST_DUPLICATE;
	}
	if ((st = vote_check_with(v, &c->cfg.committee, c->cfg.verify)) == ST_OK)
		store_vote(t, v);
	else
		blame(c, peer);
	return st;
}

static enum status on_votes(struct comet *c, uint8_t peer, struct reader *r)
{
	struct wire_votes votes;
	struct vote v;
	enum status st = wire_votes_read(r, &votes), first = st;

	while (st != ST_SIGNATURE && first == ST_OK && wire_next_vote(&votes.votes, &v))
		st = on_vote(c, peer, &v);
	return first != ST_OK ? first : st;
}

/* If a certificate has a vote of ours that the signer does not know, the signer's log is an older
 * copy. Stop signing. */
static enum status check_own_vote(struct comet *c, const struct certificate *cert)
{
	const struct engine_signer *s = &c->cfg.signer;
	struct vote v = { .type = cert->type, .view = cert->view, .signer = c->cfg.self };
	bool has = true;
	enum status st = ST_OK;

	memcpy(v.block, cert->block, sizeof(v.block));
	if (!c->is_guarded && (cert->signers >> c->cfg.self & 1) != 0)
		st = s->has(s->ctx, &has, &v);
	if (st != ST_OK || has)
		return st;
	c->is_guarded = true;
	return s->set_amnesia(s->ctx);   /* amnesia: the vote log was lost */
}

static enum status on_certificate(struct comet *c, uint8_t peer, const struct certificate *cert)
{
	uint64_t first = c->decided_len == 0 ? 0 : c->decided[0].header.view;
	size_t at = (size_t)(cert->view - first);
	enum status st;

	if (cert->type != VOTE_FINALIZE || c->decided_len == 0 || cert->view < first ||
	    at >= c->decided_len)
		return ST_DUPLICATE;
	if ((st = certificate_check_with(cert, &c->cfg.committee, c->cfg.verify)) != ST_OK) {
		blame(c, peer);
		return st;
	}
	if (memcmp(cert->block, c->decided[at].id, sizeof(cert->block)) != 0)
		st = ST_FORK;
	else if ((st = check_own_vote(c, cert)) == ST_OK)
		st = deliver(c, at + 1, cert);
	if (st != ST_OK)
		comet_fail(c, "certificate", st);
	return st;
}

static enum status on_certificates(struct comet *c, uint8_t peer, struct reader *r)
{
	struct wire_certs certs;
	struct certificate cert;
	enum status st = wire_certs_read(r, &certs);

	return st == ST_OK && wire_next_cert(&certs.certs, &cert) ? on_certificate(c, peer, &cert)
	                                                          : st;
}

/* The requested views are used as heights, because the two are equal (comet.h). */
static enum status on_request(struct comet *c, uint8_t peer, struct reader *r)
{
	const struct consensus_app *app = &c->cfg.app;
	struct wire_cert_req req;
	struct certificate cert;
	struct writer w;
	uint64_t height, now_ms = comet_now(c);
	size_t at;
	enum status st = wire_cert_req_read(r, &req);

	if (st != ST_OK || now_ms < c->peer[peer].answer_ms)
		return st;
	c->peer[peer].answer_ms = now_ms + ANSWER_MS;
	if ((st = app->certified(app->ctx, &height, &cert, req.first, req.last)) != ST_OK)
		return st == ST_NOT_FOUND ? ST_OK : st;
	writer_init(&w, c->frame, COMET_BLOCK_BYTES);
	wire_kind_write(&w, WIRE_CERT);
	at = wire_count_begin(&w, 1);
	certificate_write(&w, &cert);
	wire_count_set(&w, at, 1, 1);
	send_frame(c, peer, &w);
	return ST_OK;
}

static enum status on_status(struct comet *c, uint8_t peer, struct reader *r)
{
	struct wire_status status;
	enum status st = wire_status_read(r, &status);

	if (st == ST_OK)
		c->peer[peer].waits_ms = status.view == 0 ? comet_now(c) + WAITS_MS : 0;
	return st;
}

enum status votes_receive(struct comet *c, uint8_t peer, const uint8_t *bytes, size_t len)
{
	enum wire_kind kind;
	struct reader r;
	enum status st;

	if (peer >= c->cfg.committee.n || comet_now(c) < c->peer[peer].ignored_ms)
		return ST_ROLE;
	reader_init(&r, bytes, len);
	if ((st = wire_kind_read(&r, &kind)) != ST_OK)
		return st;
	switch (kind) {
	case WIRE_VOTE:
		return on_votes(c, peer, &r);
	case WIRE_CERT:
		return on_certificates(c, peer, &r);
	case WIRE_STATUS:
		return on_status(c, peer, &r);
	case WIRE_CERT_REQ:
		return on_request(c, peer, &r);
	case WIRE_PROPOSAL:
	case WIRE_BLOCK_REQ:
	case WIRE_BLOCK_RESP:
	case WIRE_SYNC_REQ:
	case WIRE_SYNC_RESP:
		break;   /* only the embedded engine uses these */
	}
	return ST_FORMAT;
}
