/*
 * promise.c: encodes and decodes a node's signed inclusion promise.
 */
#include "common/wire/promise.h"

#include "common/base/limits.h"

static void write_body(struct writer *w, const struct promise *p)
{
	writer_bytes(w, p->tx_id, sizeof(p->tx_id));
	writer_u8(w, p->node);
	writer_u64(w, p->time_min);
}

void promise_body(uint8_t out[static PROMISE_BODY_BYTES], const struct promise *p)
{
	struct writer w;

	writer_init(&w, out, PROMISE_BODY_BYTES);
	write_body(&w, p);
}

void promise_write(struct writer *w, const struct promise *p)
{
	write_body(w, p);
	writer_bytes(w, p->sig, sizeof(p->sig));
}

enum status promise_read(struct reader *r, struct promise *p)
{
	enum status st;

	if ((st = reader_bytes(r, p->tx_id, sizeof(p->tx_id))) != ST_OK ||
	    (st = reader_u8(r, &p->node)) != ST_OK ||
	    (st = reader_u64(r, &p->time_min)) != ST_OK)
		return st;
	/* Callers use p->node as an index to look up the node's public key. */
	if (p->node >= LIMIT_TRUSTEES)
		return ST_LIMIT;
	return reader_bytes(r, p->sig, sizeof(p->sig));
}
