/*
 * toy_app.c: an ABCI application that counts items and checks the order of calls (toy_app.h).
 */
#include "tests/unit/lib/toy_app.h"

#include "common/base/reader.h"
#include "common/base/writer.h"
#include "tests/unit/lib/must.h"

#include <poll.h>
#include <string.h>

enum { ITEM_BYTES = 4 };

void toy_app_start(struct toy_app *s, int folder, const char *name)
{
	struct fault fault;

	s->is_decided = s->is_held = s->is_known = false;
	must_ok(socket_open(&s->socket, folder, name, &fault));
}

void toy_app_stop(struct toy_app *s)
{
	socket_close(s->socket);
	s->socket = NULL;
}

void toy_app_forget(struct toy_app *s)
{
	s->height = 0;
	s->items = 0;
}

/* --- the rules -------------------------------------------------------------------------------- */

static void demand(struct toy_app *s, bool what, const char *otherwise)
{
	if (!what && s->wrong == NULL)
		s->wrong = otherwise;
}

/* *item: 0 when there is none. */
static bool read_item(const struct toy_app *s, const struct abci_request *r, uint32_t *item)
{
	struct reader in;

	*item = 0;
	if (r->txs == 0)
		return true;
	reader_init(&in, r->tx.at, r->tx.len);
	return r->txs == 1 && reader_u32(&in, item) == ST_OK && reader_end(&in) == ST_OK &&
	       *item == s->items + 1;
}

static void finalize(struct toy_app *s, const struct abci_request *r)
{
	uint32_t item;

	demand(s, s->is_known, "a block before INFO or INIT_CHAIN");
	demand(s, !s->is_decided, "a block before the last one was committed");
	demand(s, (uint64_t)r->height == s->height + 1, "a block at the wrong height");
	demand(s, read_item(s, r, &item), "a block that was not accepted");
	must(r->height > 0 && r->height < TOY_APP_HEIGHTS);
	demand(s, s->at[r->height] == 0 || s->at[r->height] == item + 1, "two blocks of one height");
	s->is_decided = true;
	s->decided = item;
}

static void commit(struct toy_app *s)
{
	demand(s, s->is_decided, "COMMIT without a decided block");
	s->is_decided = false;
	s->height++;
	s->at[s->height] = s->decided + 1;
	if (s->decided > 0)
		s->items = s->decided;
}

static bool accepts(struct toy_app *s, const struct abci_request *r)
{
	uint32_t item;

	demand(s, s->is_known && !s->is_decided, "a proposal out of turn");
	demand(s, (uint64_t)r->height == s->height + 1, "a proposal at the wrong height");
	return read_item(s, r, &item);
}

/* --- answers ---------------------------------------------------------------------------------- */

static void answer(struct toy_app *s, const struct socket_call *call)
{
	const struct abci_request *r = &call->request;
	struct abci_response out = { .kind = r->kind, .txs = r->txs };
	uint8_t item[ITEM_BYTES];
	struct writer w;

	if (r->kind == ABCI_INFO) {
		out.height = (int64_t)s->height;
		s->is_known = s->height > 0;
		s->is_decided = false;   /* the engine restarted, and will repeat the block */
	} else if (r->kind == ABCI_INIT_CHAIN) {
		demand(s, s->height == 0 && !s->is_known, "INIT_CHAIN on an initialised chain");
		s->is_known = true;
	} else if (r->kind == ABCI_CHECK_TX) {
		out.code = s->wanted <= s->items;
	} else if (r->kind == ABCI_PREPARE_PROPOSAL) {
		demand(s, s->is_known && !s->is_decided, "PREPARE_PROPOSAL out of turn");
		writer_init(&w, item, sizeof(item));
		writer_u32(&w, s->items + 1);
		out.tx = (struct abci_bytes){ item, s->wanted > s->items ? ITEM_BYTES : 0 };
	} else if (r->kind == ABCI_PROCESS_PROPOSAL) {
		out.accept = accepts(s, r);
	} else if (r->kind == ABCI_FINALIZE_BLOCK) {
		finalize(s, r);
	} else if (r->kind == ABCI_COMMIT) {
		commit(s);
	}
	(void)socket_answer(s->socket, call->from, &out);   /* the client may have gone */
}

bool toy_app_turn(struct toy_app *s, int wait_ms)
{
	struct pollfd p = { .fd = socket_fd(s->socket), .events = POLLIN };
	struct socket_call call;

	if (poll(&p, 1, wait_ms) <= 0 || socket_next(s->socket, &call) != ST_OK)
		return false;
	s->seen[call.request.kind]++;
	if (call.request.kind == ABCI_PROCESS_PROPOSAL && s->is_slow) {
		s->held = call;
		s->is_held = true;
	} else {
		answer(s, &call);
	}
	return true;
}

void toy_app_release(struct toy_app *s)
{
	if (s->is_held)
		answer(s, &s->held);
	s->is_held = false;
}
