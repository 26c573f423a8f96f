/*
 * member.c: looks up a voting code, and delivers its ballot (docs/spec/remote.md 3.4 to 3.6).
 */
#include "voter-client/kiosk/remote/member.h"

#include "crypto/mem.h"
#include "crypto/rng.h"

#include <assert.h>
#include <string.h>

enum { KEY_BYTES = 32, RECEIPT_PAUSE_MS = 250, RESEND_PAUSE_MS = 3000 };

/* --- receipts --------------------------------------------------------------------------------- */

/* Any valid receipt with this credential settles the matter, since a code votes only once. */
static enum query_verdict judge_receipt(void *ctx, const struct https_request *r,
                                        unsigned int gateway)
{
	struct member *v = ctx;
	struct committee nodes;
	struct receipt receipt;

	(void)gateway;
	if (r->status == 202 || r->status == 404)
		return QUERY_LATER;
	if (r->status != 200 || r->len > sizeof(v->receipt) ||
	    receipt_decode(&receipt, r->response, r->len) != ST_OK || receipt.witness_len < KEY_BYTES ||
	    memcmp(receipt.witness, v->credential.key_bytes, KEY_BYTES) != 0 ||
	    manifest_committee(&nodes, v->polls->m) != ST_OK ||
	    receipt_check(&receipt, &nodes) != ST_OK)
		return QUERY_REJECTED;
	memcpy(v->receipt, r->response, r->len);
	v->receipt_len = r->len;
	memcpy(v->tracker, receipt.tracker, sizeof(v->tracker));
	v->state = v->ballot != NULL && mem_is_equal(v->ballot->tracker, v->tracker, KEY_BYTES) ?
	           MEMBER_VOTED : MEMBER_USED;
	return QUERY_ACCEPTED;
}

static void ask_for_receipt(struct member *v, struct query *q, const uint8_t *tracker)
{
	*q = (struct query){ .path = "receipt", .body = tracker, .body_len = BALLOT_TRACKER_BYTES,
	                     .max_bytes = RECEIPT_BYTES_MAX, .repeat_ms = RECEIPT_PAUSE_MS,
	                     .judge = judge_receipt, .ctx = v };
	query_start(q, &v->polls->pool);
}

/* --- the code's entry on the roll ------------------------------------------------------------- */

/* Reads a Voter. If it reports a ballot, that ballot's receipt is requested. */
static enum member_state read_entry(struct member *v, uint16_t *style,
                                    const struct https_request *r)
{
	struct reader in;
	uint8_t has_ballot;

	if (query_is_refusal(r, ST_VOTED) && manifest_has_paper(v->polls->m))
		return MEMBER_ON_PAPER;
	if (query_is_refusal(r, ST_ROLL))
		return MEMBER_UNKNOWN;
	reader_init(&in, r->response, r->len);
	if (r->status != 200 || reader_u16(&in, style) != ST_OK || *style >= v->polls->m->styles_len ||
	    reader_u8(&in, &has_ballot) != ST_OK ||
	    reader_bytes(&in, v->reported, has_ballot ? sizeof(v->reported) : 0) != ST_OK ||
	    reader_end(&in) != ST_OK)
		return MEMBER_NO_ANSWER;
	if (has_ballot && !v->other_receipt.is_running)
		ask_for_receipt(v, &v->other_receipt, v->reported);
	return has_ballot ? MEMBER_PENDING : MEMBER_UNUSED;
}

static enum query_verdict judge_entry(void *ctx, const struct https_request *r,
                                      unsigned int gateway)
{
	struct member *v = ctx;
	uint16_t style = 0;
	const enum member_state said = read_entry(v, &style, r);

	(void)gateway;
	if (v->ballot != NULL) {   /* it was refused, and this query looks for the reason */
		if (said == MEMBER_ON_PAPER)
			v->state = said;
		return QUERY_LATER;
	}
	if (said != MEMBER_NO_ANSWER)
		v->state = said;
	if (said != MEMBER_UNUSED && said != MEMBER_PENDING)
		return QUERY_REJECTED;
	v->style = style;
	memcpy(v->tracker, v->reported, sizeof(v->tracker));
	return QUERY_ACCEPTED;
}

static struct query *entry_query(struct member *v, unsigned int repeat_ms)
{
	v->entry = (struct query){ .path = "voter", .body = v->credential.key_bytes,
	                           .body_len = KEY_BYTES, .repeat_ms = repeat_ms, .judge = judge_entry,
	                           .ctx = v };
	return &v->entry;
}

static enum query_verdict judge_weight(void *ctx, const struct https_request *r,
                                       unsigned int gateway)
{
	struct reader in;

	(void)gateway;
	reader_init(&in, r->response, r->len);
	return r->status == 200 && r->len == sizeof(uint32_t) && reader_u32(&in, ctx) == ST_OK ?
	       QUERY_ACCEPTED : QUERY_REJECTED;
}

static void ask_for_weight(struct member *v)
{
	struct query q = { .path = "weight", .body = v->credential.key_bytes, .body_len = KEY_BYTES,
	                   .judge = judge_weight, .ctx = &v->weight };

	(void)query_run(&q, &v->polls->pool, QUERY_PATIENCE_MS);   /* older gateways lack the route */
}

void member_look_up(struct member *v, struct polls *p, const struct credential_code *code)
{
	member_forget(v);
	v->polls = p;
	v->code = *code;
	if (credential_derive(&v->credential, p->m->suite, p->m->election_id, code) != ST_OK)
		v->state = MEMBER_UNKNOWN;
	else if (query_run(entry_query(v, 0), &p->pool, POLLS_WAIT_MS) && v->state == MEMBER_PENDING &&
	         !query_run(&v->other_receipt, &p->pool, QUERY_PATIENCE_MS))
		ask_for_receipt(v, &v->other_receipt, v->reported);
	if (v->state == MEMBER_UNUSED && p->m->weights_reveal)
		ask_for_weight(v);
}

/* --- the ballot ------------------------------------------------------------------------------- */

static struct ballot_intent intent_of(const struct member *v)
{
	return (struct ballot_intent){ .style = v->style, .credential = &v->credential,
	                               .blinding = v->blinding, .device_secret = v->code.digit,
	                               .device_secret_len = sizeof(v->code.digit) };
}

enum status member_lock(struct member *v, size_t count)
{
	struct ballot_intent intent = intent_of(v);
	uint8_t device[HASH256_BYTES];   /* a remote ballot's device commitment is never opened */
	enum status st;

	assert(v->state == MEMBER_UNUSED);
	ballot_locked_free(v->ballot);
	v->ballot = NULL;
	rng_bytes(v->blinding, sizeof(v->blinding));
	rng_bytes(device, sizeof(device));
	intent.device = device;
	st = ballot_lock(&v->ballot, v->polls->setup, &intent, v->selections, count);
	mem_wipe(v->selections, sizeof(v->selections));
	return st;
}

/* No answer is accepted, because a gateway that takes the ballot may still lose it. */
static enum query_verdict judge_delivery(void *ctx, const struct https_request *r,
                                         unsigned int gateway)
{
	struct member *v = ctx;
	const bool is_refused = r->status / 100 == 4;

	v->refusing = (v->refusing & ~(1u << gateway)) | (unsigned int)is_refused << gateway;
	if (v->state != MEMBER_ON_PAPER)
		v->state = v->refusing + 1 == 1u << v->polls->pool.count ? MEMBER_REFUSED : MEMBER_SENT;
	if (is_refused && !v->entry.is_running)
		query_start(entry_query(v, RESEND_PAUSE_MS), &v->polls->pool);
	return r->status == 202 ? QUERY_LATER : QUERY_REJECTED;
}

enum status member_cast(struct member *v)
{
	const struct ballot_intent intent = intent_of(v);
	enum status st;

	second_device_copy_opening(v->opening, v->ballot);
	if ((st = ballot_cast(v->ballot, v->polls->setup, &intent)) != ST_OK)
		return st;
	v->state = MEMBER_SENT;
	memcpy(v->tracker, v->ballot->tracker, sizeof(v->tracker));
	v->send = (struct query){ .path = "ballot", .body = v->ballot->wire,
	                          .body_len = v->ballot->wire_len, .repeat_ms = RESEND_PAUSE_MS,
	                          .judge = judge_delivery, .ctx = v };
	query_start(&v->send, &v->polls->pool);
	ask_for_receipt(v, &v->own_receipt, v->ballot->tracker);
	return ST_OK;
}

static void run_queries(struct member *v, bool stops)
{
	struct query *const all[] = { &v->send, &v->entry, &v->own_receipt, &v->other_receipt };

	for (size_t i = 0; v->polls != NULL && i < sizeof(all) / sizeof(all[0]); i++)
		if (stops || v->receipt_len > 0)
			query_stop(all[i], &v->polls->pool);
		else
			(void)query_step(all[i], &v->polls->pool);   /* the judges update v->state */
}

void member_step(struct member *v)
{
	run_queries(v, false);
}

void member_forget(struct member *v)
{
	run_queries(v, true);
	ballot_locked_free(v->ballot);
	mem_wipe(v, sizeof(*v));
}
