/*
 * bench_waits.c: times a kiosk's first start, a node's restart and the printing of voting cards,
 * for a given election (docs/develop/bench.md).
 *
 * Usage: bench_waits ARCHIVE
 */
#include "tests/bench/unit.h"

#include "common/define/manifest.h"
#include "common/ledger/archive.h"
#include "common/ledger/stretch.h"
#include "common/rules/replay.h"
#include "tally-server/node/node.h"
#include "tally-server/officer/papers/papers.h"
#include "tests/unit/lib/must.h"
#include "tests/unit/lib/scratch.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { CARDS = 400, ROUNDS = 3, BUFFER_BYTES = 1 << 28 };

struct bench {
	const char *path;
	struct manifest *m;
	uint8_t *blocks;              /* as nodes send them */
	size_t len, ballots;
	struct print_card cards[CARDS];
};

static void read_archive(struct bench *b, const char *path)
{
	struct archive_reader in = { 0 };
	struct archive_record rec;
	struct writer w;
	struct tx tx;
	FILE *f = fopen(path, "rb");

	b->blocks = malloc(BUFFER_BYTES);
	if (f == NULL || b->blocks == NULL)
		abort();
	must_ok(archive_read_begin(&in, f));
	must_ok(archive_read_next(&in, &rec));
	must_ok(archive_genesis(&tx, &rec));
	must_ok(manifest_load(&b->m, NULL, tx.payload, tx.payload_len));
	writer_init(&w, b->blocks, BUFFER_BYTES);
	while (archive_read_next(&in, &rec) == ST_OK && rec.kind == ARCHIVE_BLOCK) {
		writer_vec32(&w, rec.bytes, rec.len);
		b->ballots += rec.body_len > 4 && rec.body[4] == TX_BALLOT ? rec.header.n_items : 0;
	}
	must_ok(writer_end(&w, &b->len));
	archive_read_end(&in);
	(void)fclose(f);
}

/* Replays the whole chain, as a new kiosk does. */
static void follow(void *ctx)
{
	const struct bench *b = ctx;
	struct block_header h;
	struct chain_fault fault;
	struct replay *r;
	struct reader at;
	const uint8_t *body;
	size_t len;

	must_ok(replay_new(&r, b->m));
	reader_init(&at, b->blocks, b->len);
	for (replay_ahead(r, &at); stretch_next(&at, &h, &body, &len) == ST_OK; replay_ahead(r, &at)) {
		must_ok(replay_accept(r, &h, body, len, &fault));
		replay_settle(r);
	}
	replay_free(r);
}

/* Starts a node with this chain, up to the point where it would open its network. */
static void start_node(void *ctx)
{
	const struct bench *b = ctx;
	const struct card *self = &b->m->trustees[0];
	const struct settings set = {
		.key = "none", .genesis = b->path, .data = scratch_path("data"), .bind = "*",
	};
	volatile bool stop = false;
	struct fault fault = { 0 };
	struct node *n = calloc(1, sizeof(*n));

	if (n == NULL)
		abort();
	n->stop = &stop;
	must_ok(node_begin(n, &set, &fault));
	memcpy(n->sign_key, self->node_key, sizeof(n->sign_key));
	memcpy(n->curve_key, self->curve_key, sizeof(n->curve_key));
	must_ok(found_folder(n, &fault));
	must_ok(found_open(n, &fault));   /* loads the chain */
	node_close(n);
	free(n);
}

static void print(void *ctx)
{
	struct bench *b = ctx;
	struct fault fault;
	uint8_t *bytes;
	size_t len;

	must_ok(print_cards(&bytes, &len, b->m, b->cards, CARDS, PDF_A4, &fault));
	free(bytes);
}

int main(int argc, char **argv)
{
	static struct bench b;

	unit_init();
	if (argc != 2)
		return 64;
	b.path = argv[1];
	read_archive(&b, b.path);
	for (unsigned int i = 0; i < CARDS; i++) {
		struct credential_code code;

		credential_code_generate(&code);
		credential_code_format(b.cards[i].code, &code);
		b.cards[i].number = i + 1;
	}
	unit_prefix("waits_");
	unit_print("kiosk_start_per_ballot", unit_cost(follow, &b, b.ballots, ROUNDS));
	start_node(&b);   /* the first start imports the archive */
	unit_print("node_start_per_ballot", unit_cost(start_node, &b, b.ballots, ROUNDS));
	scratch_remove();
	unit_print("card_on_paper", unit_cost(print, &b, CARDS, ROUNDS));
	unit_print_decode();
	manifest_free(b.m);
	free(b.blocks);
	return 0;
}
