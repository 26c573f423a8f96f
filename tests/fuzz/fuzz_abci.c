/*
 * fuzz_abci.c: fuzzes the decoder of CometBFT's requests. Decoded fields must lie within the input
 * and encode to the same bytes. A rejected request must leave no output.
 */
#include "tally-server/engine/comet/abci.h"
#include "tally-server/engine/comet/abci_field.h"
#include "tests/unit/lib/must.h"

#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

static uint8_t again[1 << 17];

static void is_within(const struct abci_bytes *b, const uint8_t *data, size_t len)
{
	must(b->len == 0 || (b->at >= data && b->at + b->len <= data + len));
}

static void write_again(const struct abci_request *r, const uint8_t *data, size_t len)
{
	struct abci_field whole = { 0 }, f = { 0 };
	struct reader in, body;
	struct writer w;
	size_t begun;

	reader_init(&in, data, len);
	must(abci_field_next(&in, &whole) == ST_OK && abci_field_message(&whole, &body) == ST_OK);
	writer_init(&w, again, sizeof(again));
	begun = abci_begin(&w, (uint32_t)r->kind);
	while (abci_field_next(&body, &f) == ST_OK) {
		if (f.is_bytes)
			abci_put_item(&w, f.number, f.bytes, f.len);
		else
			abci_put_u64(&w, f.number, f.value);
	}
	abci_end(&w, begun);
	must(!w.failed && w.pos == len && memcmp(again, data, len) == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	static const uint8_t nothing[sizeof(struct abci_request)];
	struct abci_request r;

	memset(&r, 0x55, sizeof(r));
	if (len > sizeof(again) / 2)
		return 0;
	if (abci_request_read(&r, data, len) != ST_OK) {
		must(memcmp((const uint8_t *)&r, nothing, sizeof(r)) == 0);
		return 0;
	}
	is_within(&r.text, data, len);
	is_within(&r.tx, data, len);
	is_within(&r.proposer, data, len);
	must(r.height >= 0 && r.time_s >= 0 && r.max_tx_bytes >= 0);
	must(r.txs > 0 || r.tx.len == 0 || r.kind == ABCI_CHECK_TX);
	write_again(&r, data, len);
	return 0;
}
