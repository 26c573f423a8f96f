/*
 * open_proof.c: builds the proof with which a browser checks that the polls were opened. It
 * consists of the `open` transaction, the block headers from there to the first quorum certificate,
 * and the officials' notices.
 */
#include "voter-client/gateway/open_proof.h"

#include "common/base/alloc.h"
#include "common/rules/state_preimage.h"

#include <stdlib.h>

enum {
	HEADERS_MAX = 2048,
	NOTICES_BYTES_MAX = 3 << 20,   /* keeps the proof below the voting page's limit of 4 MiB */
	FIXED_BYTES_MAX = 4096         /* lengths, counts and the certificate */
};

/* These buffers are large, but memory pages that are never written use no RAM. */
struct buffers {
	uint8_t headers[HEADERS_MAX * BLOCK_HEADER_BYTES];
	uint8_t notices[NOTICES_BYTES_MAX];
};

struct open_proof {
	struct blob *open;                 /* the `open` transaction; NULL until it is seen */
	bool is_open;
	struct state_preimage state;       /* the election's state after the block with `open` */
	struct writer headers;
	uint64_t height;                   /* of the last header */
	bool is_certified;
	struct certificate certificate;
	struct writer notices;
	uint16_t notices_count;
	uint16_t notices_before;
	struct blob *encoded;              /* cached; NULL: it must be encoded again */
	struct buffers *buffers;
};

enum status open_proof_new(struct open_proof **out)
{
	struct open_proof *p = alloc_zero(1, sizeof(*p));

	*out = NULL;
	if (p == NULL || (p->buffers = malloc(sizeof(*p->buffers))) == NULL) {
		free(p);
		return ST_NO_MEMORY;
	}
	writer_init(&p->headers, p->buffers->headers, sizeof(p->buffers->headers));
	writer_init(&p->notices, p->buffers->notices, sizeof(p->buffers->notices));
	*out = p;
	return ST_OK;
}

void open_proof_free(struct open_proof *p)
{
	if (p == NULL)
		return;
	blob_unref(p->open);
	blob_unref(p->encoded);
	free(p->buffers);
	free(p);
}

void open_proof_add_tx(struct open_proof *p, const struct election *e, const struct tx *tx)
{
	if (tx->type == TX_NOTICE) {
		block_item_write(&p->notices, tx->wire, tx->wire_len);
		p->notices_count++;
		blob_unref(p->encoded);
		p->encoded = NULL;
	} else if (tx->type == TX_OPEN) {
		p->is_open = true;
		p->open = blob_new(tx->wire, tx->wire_len);
		p->notices_before = p->notices_count;
		state_preimage_of(&p->state, e);
	}
}

void open_proof_add_header(struct open_proof *p, const struct block_header *h)
{
	if (!p->is_open || p->is_certified)
		return;
	block_header_write(&p->headers, h);
	p->height = h->height;
}

void open_proof_certify(struct open_proof *p, const struct certified_head *head)
{
	if (!p->is_open || p->is_certified)
		return;
	if (head->header.height > p->height)
		open_proof_add_header(p, &head->header);
	p->certificate = head->certificate;
	p->is_certified = true;
}

static struct blob *encode(const struct open_proof *p)
{
	struct blob *b = blob_new(NULL, FIXED_BYTES_MAX + p->open->len + p->headers.pos +
	                                sizeof(p->state) + p->notices.pos);
	struct writer w;

	if (b == NULL)
		return NULL;
	writer_init(&w, b->bytes, b->len);
	writer_vec32(&w, p->open->bytes, p->open->len);
	writer_u16(&w, (uint16_t)(p->headers.pos / BLOCK_HEADER_BYTES));
	writer_bytes(&w, p->headers.buf, p->headers.pos);
	certificate_write(&w, &p->certificate);
	writer_vec16(&w, p->state.fields, p->state.fields_len);
	writer_vec16(&w, p->state.rest, p->state.rest_len);
	writer_u16(&w, p->notices_before);
	writer_u16(&w, p->notices_count);
	writer_bytes(&w, p->notices.buf, p->notices.pos);
	b->len = w.pos;
	return b;
}

enum status open_proof_get(struct open_proof *p, struct blob **out)
{
	if (!p->is_open)
		return ST_PHASE;
	if (!p->is_certified)
		return ST_AGAIN;
	if (p->headers.failed || p->notices.failed)
		return ST_LIMIT;
	if (p->open == NULL || (p->encoded == NULL && (p->encoded = encode(p)) == NULL))
		return ST_NO_MEMORY;
	*out = blob_ref(p->encoded);
	return ST_OK;
}
