/*
 * member_check.c: both sides of the check on a second device (docs/spec/remote.md 4.3 and 4.4).
 */
#include "voter-client/kiosk/remote/member.h"

#include "crypto/mem.h"

#include <stdlib.h>
#include <string.h>

enum { SIGNATURE_BYTES = 64, OPENING_BYTES_MAX = 2 << 20, RETRY_MS = 500, OFFER_MS = 10000 };

/* --- the first device ------------------------------------------------------------------------- */

struct takers {
	unsigned int have, all;   /* one bit for each gateway */
};

/* Every gateway should have the opening, but one may not know the ballot yet. */
static enum query_verdict judge_offer(void *ctx, const struct https_request *r,
                                      unsigned int gateway)
{
	struct takers *t = ctx;

	t->have |= (unsigned int)(r->status == 200) << gateway;
	return t->have == t->all ? QUERY_ACCEPTED : QUERY_REJECTED;
}

static enum status write_opening(struct member *v, uint8_t *out, size_t len, size_t count,
                                 const char *code)
{
	struct credential_code parsed;
	uint8_t name[HASH256_BYTES];
	struct writer w;
	size_t wrong_at;
	enum status st = second_device_parse_code(&parsed, &wrong_at, code, SECOND_DEVICE_CODE_CHARS);

	if (st != ST_OK)
		return st;
	second_device_derive(name, v->check_key, v->polls->m, &v->code, &parsed, v->tracker);
	mem_wipe(&parsed, sizeof(parsed));
	writer_init(&w, out, len);
	writer_bytes(&w, name, sizeof(name));
	writer_vec32(&w, v->ballot->wire, v->ballot->wire_len);
	second_device_apply_pad(out + w.pos, v->opening, count, v->check_key);
	len -= SIGNATURE_BYTES;
	return second_device_sign(out + len, v->polls->setup, &v->credential, out, len);
}

bool member_offer_check(struct member *v, char code[static SECOND_DEVICE_CODE_CHARS])
{
	const size_t count = v->polls->m->styles[v->style].ciphertexts_len;
	const size_t len = HASH256_BYTES + sizeof(uint32_t) + v->ballot->wire_len +
	                   count * SECOND_DEVICE_OPENING_BYTES + SIGNATURE_BYTES;
	struct takers takers = { .all = (1u << v->polls->pool.count) - 1 };
	uint8_t *opening = malloc(len);
	struct query q = { .path = "opening", .body = opening, .body_len = len, .repeat_ms = RETRY_MS,
	                   .judge = judge_offer, .ctx = &takers };

	second_device_draw_code(code);
	if (opening != NULL && write_opening(v, opening, len, count, code) == ST_OK)
		(void)query_run(&q, &v->polls->pool, OFFER_MS);   /* one gateway is enough */
	free(opening);
	return takers.have != 0;
}

/* --- the second device ------------------------------------------------------------------------ */

struct checking {
	struct member *member;
	bool has_answer;
};

/* The tracker commits to the style and the ciphertexts. The credential is compared too, because
 * dishonest nodes can sign a receipt with this one for another card's tracker. */
static bool open_ballot(struct member *v, const struct https_request *r)
{
	const uint8_t *bytes;
	struct reader in;
	struct ballot b;
	struct tx tx;
	size_t len;

	reader_init(&in, r->response, r->len);
	if (reader_view(&in, &bytes, HASH256_BYTES) != ST_OK ||
	    reader_vec32(&in, &bytes, &len, LIMIT_TX_BYTES) != ST_OK ||
	    tx_decode(&tx, bytes, len) != ST_OK || tx.type != TX_BALLOT ||
	    ballot_decode(&b, v->polls->m, &tx) != ST_OK ||
	    memcmp(b.body.tracker, v->tracker, sizeof(v->tracker)) != 0 ||
	    memcmp(b.credential, v->credential.key_bytes, group_element_len(v->polls->m->suite)) != 0 ||
	    reader_view(&in, &bytes, b.body.ciphertexts_len * SECOND_DEVICE_OPENING_BYTES) != ST_OK)
		return false;
	v->style = b.body.style;
	second_device_apply_pad(v->opening, bytes, b.body.ciphertexts_len, v->check_key);
	return second_device_open(v->selections, v->polls->setup, v->opening, b.body.ciphertexts,
	                          b.body.ciphertexts_len);
}

static enum query_verdict judge_opening(void *ctx, const struct https_request *r,
                                        unsigned int gateway)
{
	struct checking *c = ctx;

	(void)gateway;
	c->has_answer = c->has_answer || r->status < 500;
	return r->status == 200 && open_ballot(c->member, r) ? QUERY_ACCEPTED : QUERY_REJECTED;
}

enum status member_check(struct member *v, const struct credential_code *check_code)
{
	struct checking c = { .member = v };
	uint8_t name[HASH256_BYTES];
	struct query q = { .path = "check", .body = name, .body_len = sizeof(name),
	                   .max_bytes = OPENING_BYTES_MAX, .judge = judge_opening, .ctx = &c };

	second_device_derive(name, v->check_key, v->polls->m, &v->code, check_code, v->tracker);
	if (query_run(&q, &v->polls->pool, POLLS_WAIT_MS))
		return ST_OK;
	return c.has_answer ? ST_PROOF : ST_TIMEOUT;
}
