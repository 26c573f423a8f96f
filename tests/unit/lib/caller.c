/*
 * caller.c: calls an engine's socket as CometBFT does (caller.h).
 */
#include "tests/unit/lib/caller.h"

#include "tally-server/engine/comet/abci_field.h"
#include "tests/unit/lib/must.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

enum { BUFFER_BYTES = ABCI_REQUEST_BYTES_MAX + 64 };

/* --- connecting ------------------------------------------------------------------------------- */

bool caller_open(struct caller *c, const char *path)
{
	struct sockaddr_un un = { .sun_family = AF_UNIX };

	*c = (struct caller){ .fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0) };
	must(c->fd >= 0 && snprintf(un.sun_path, sizeof(un.sun_path), "%s", path) <
	     (int)sizeof(un.sun_path));
	if (connect(c->fd, (const struct sockaddr *)&un, sizeof(un)) != 0) {
		caller_close(c);
		return false;
	}
	c->in = malloc(BUFFER_BYTES);
	c->out = malloc(BUFFER_BYTES);
	must(c->in != NULL && c->out != NULL);
	return true;
}

void caller_close(struct caller *c)
{
	if (c->fd >= 0)
		(void)close(c->fd);
	free(c->in);
	free(c->out);
	*c = (struct caller){ .fd = -1 };
}

/* --- requests --------------------------------------------------------------------------------- */

static void put_time(struct writer *w, uint32_t number, int64_t time_s)
{
	size_t begun = abci_begin(w, number);

	abci_put_u64(w, 1, (uint64_t)time_s);
	abci_end(w, begun);
}

static void put_validators(struct writer *w, const struct abci_request *r)
{
	for (uint32_t i = 0; i < r->validators; i++) {
		size_t one = abci_begin(w, 4), key = abci_begin(w, 1);

		abci_put_bytes(w, 1, r->validator[i].key, ABCI_KEY_BYTES);
		abci_end(w, key);
		abci_put_u64(w, 2, (uint64_t)r->validator[i].power);
		abci_end(w, one);
	}
}

/* The three requests about a block have its transactions in different fields. */
static void put_block(struct writer *w, const struct abci_request *r)
{
	uint32_t txs = r->kind == ABCI_PREPARE_PROPOSAL ? 2 : 1;

	if (r->kind == ABCI_PREPARE_PROPOSAL)
		abci_put_u64(w, 1, (uint64_t)r->max_tx_bytes);
	if (r->txs > 0)
		abci_put_item(w, txs, r->tx.at, r->tx.len);
	abci_put_item(w, txs + 1, NULL, 0);   /* the last commit, which the node ignores */
	abci_put_u64(w, 5, (uint64_t)r->height);
	put_time(w, 6, r->time_s);
	abci_put_bytes(w, 8, r->proposer.at, r->proposer.len);
}

static void put_body(struct writer *w, const struct abci_request *r)
{
	if (r->kind == ABCI_INIT_CHAIN) {
		put_time(w, 1, r->time_s);
		abci_put_bytes(w, 2, r->text.at, r->text.len);
		put_validators(w, r);
		abci_put_u64(w, 6, (uint64_t)r->height);
	} else if (r->kind == ABCI_QUERY) {
		abci_put_bytes(w, 2, r->text.at, r->text.len);
	} else if (r->kind == ABCI_CHECK_TX) {
		abci_put_bytes(w, 1, r->tx.at, r->tx.len);
		abci_put_u64(w, 2, r->is_recheck);
	} else if (r->kind != ABCI_INFO && r->kind != ABCI_COMMIT && r->kind != ABCI_FLUSH) {
		put_block(w, r);
	}
}

static void put_request(struct writer *w, const struct abci_request *r)
{
	size_t frame = w->pos, body = abci_begin(w, (uint32_t)r->kind);

	put_body(w, r);
	abci_end(w, body);
	abci_end(w, frame);
}

void caller_ask(struct caller *c, const struct abci_request *request)
{
	struct writer w;

	must(c->fd >= 0 && c->open == 0 && c->out_done == c->out_len);
	writer_init(&w, c->out, BUFFER_BYTES);
	put_request(&w, request);
	put_request(&w, &(struct abci_request){ .kind = ABCI_FLUSH });
	must_ok(writer_end(&w, &c->out_len));
	c->out_done = 0;
	c->open = request->kind;
}

/* --- responses -------------------------------------------------------------------------------- */

static bool read_field(struct abci_response *out, const struct abci_field *f)
{
	const struct abci_bytes bytes = { f->bytes, f->len };

	if (out->kind == ABCI_INFO && f->number == 4)
		out->height = (int64_t)f->value;
	else if (out->kind == ABCI_PREPARE_PROPOSAL && f->number == 1 && out->txs++ == 0)
		out->tx = bytes;
	else if (out->kind == ABCI_PROCESS_PROPOSAL && f->number == 1)
		out->accept = f->value == 1;
	else if ((out->kind == ABCI_CHECK_TX || out->kind == ABCI_QUERY) && f->number == 1)
		out->code = (uint32_t)f->value;
	else if (out->kind == ABCI_FINALIZE_BLOCK && f->number == 2)
		out->txs += f->len == 0;   /* the node's results are always empty */
	else if ((out->kind == ABCI_INIT_CHAIN && f->number == 3) ||
	         (out->kind != ABCI_INIT_CHAIN && f->number == 5))
		out->app_hash = bytes;
	else
		return false;
	return true;
}

static bool read_answer(struct abci_response *out, enum abci_kind kind, const uint8_t *bytes,
                        size_t len)
{
	struct abci_field whole = { 0 }, f = { 0 };
	struct reader r, body;
	enum status st = ST_OK;

	*out = (struct abci_response){ .kind = kind };
	reader_init(&r, bytes, len);
	if (abci_field_next(&r, &whole) != ST_OK || abci_field_message(&whole, &body) != ST_OK ||
	    reader_end(&r) != ST_OK || whole.number != (uint32_t)kind + 1)
		return false;
	while (st == ST_OK && (st = abci_field_next(&body, &f)) == ST_OK)
		if (!read_field(out, &f))
			return false;
	return st == ST_NOT_FOUND && (kind != ABCI_PROCESS_PROPOSAL || whole.len > 0);
}

/* False: the other side is gone. */
static bool move_bytes(struct caller *c)
{
	ssize_t n = 0;

	if (c->out_done < c->out_len)
		n = send(c->fd, c->out + c->out_done, c->out_len - c->out_done, MSG_NOSIGNAL);
	if (n < 0 && errno != EAGAIN)
		return false;
	c->out_done += n > 0 ? (size_t)n : 0;
	n = recv(c->fd, c->in + c->in_len, BUFFER_BYTES - c->in_len, 0);
	c->in_len += n > 0 ? (size_t)n : 0;
	return n > 0 || (n < 0 && errno == EAGAIN);
}

/* Reads a response, and the constant response to FLUSH that follows it. */
static enum status take_answer(struct caller *c, struct abci_response *answer)
{
	static const uint8_t flushed[] = { 0x02, 0x1a, 0x00 };
	size_t used, len;
	enum status st = abci_length_read(c->in, c->in_len, &used, &len, BUFFER_BYTES);

	if (st != ST_OK)
		return st == ST_AGAIN ? ST_AGAIN : ST_IO;
	if (c->in_len < used + len + sizeof(flushed))
		return ST_AGAIN;
	if (!read_answer(answer, c->open, c->in + used, len) ||
	    memcmp(c->in + used + len, flushed, sizeof(flushed)) != 0 ||
	    c->in_len != used + len + sizeof(flushed))
		return ST_IO;
	c->open = 0;
	c->in_len = 0;
	return ST_OK;
}

enum status caller_receive(struct caller *c, struct abci_response *answer)
{
	if (c->fd < 0 || !move_bytes(c))
		return ST_IO;
	return c->open == 0 ? ST_AGAIN : take_answer(c, answer);
}
