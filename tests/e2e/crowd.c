/*
 * crowd.c: runs a large choose-one-of-five election in memory, writes its archive with quorum
 * certificates, and prints its fingerprint. ONES is a second archive with the same ballots, one per
 * block.
 *
 * Usage: crowd FILE VOTERS [ONES]
 */
#include "tests/unit/lib/town.h"   /* town: an election in memory */

#include "common/define/roll.h"
#include "common/ledger/archive.h"
#include "common/ledger/transaction.h"
#include "common/rules/genesis.h"
#include "common/rules/check.h"
#include "common/text/hex.h"

#include <setjmp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

enum {
	OPTIONS = 5,
	ROLL_CHUNK = 4096,
	BLOCK_BALLOTS = 1000,
	VOTERS_MAX = 200000,
	BUFFER_BYTES = 1 << 20
};

#define NAMED(id) "{\"id\": \"" id "\", \"name\": {\"en\": \"" id "\"}}"

static const char DEFINITION[] =
	"{ \"format\": 1, \"title\": {\"en\": \"Crowd\"}, \"languages\": [\"en\"], "
	"\"suite\": \"ristretto255\", "
	"\"threshold\": 2, \"trustees\": [\"t1.card\", \"t2.card\", \"t3.card\", \"t4.card\"], "
	"\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", "
	"\"units\": [" NAMED("all") "], "
	"\"styles\": [{\"id\": \"a\", \"unit\": \"all\", \"contests\": [\"c\"]}], "
	"\"contests\": [{\"id\": \"c\", \"type\": \"choose\", \"min\": 1, \"max\": 1, "
	"\"title\": {\"en\": \"C\"}, \"options\": [" NAMED("a") ", " NAMED("b") ", " NAMED("c") ", "
	NAMED("d") ", " NAMED("e") "]}]}";

struct crowd {
	const char *path;
	const char *ones;        /* or NULL */
	uint32_t voters;
	struct credential *voter;
};

/* The blocks written so far, from which the certificates are made. */
struct written {
	struct archive_writer w;
	struct {
		uint64_t view;
		uint8_t id[BLOCK_ID_BYTES];
	} block[VOTERS_MAX + TOWN_BLOCKS];
	size_t blocks;
};

static struct town town;

static struct town_tx chunk(uint16_t index, uint16_t total, const uint8_t *entries, size_t len,
                            const uint8_t root[static 32])
{
	const struct election_params *p = election_params(town.e);
	struct town_tx tx = { .wire = malloc(BUFFER_BYTES) };
	struct signable m;
	struct writer w;
	uint8_t sig[64];

	assert_non_null(tx.wire);
	writer_init(&w, tx.wire, BUFFER_BYTES);
	tx_begin(&w, TX_ROLL);
	tx_roll_body(&w, index, total, entries, len, root);
	m = check_message(p, TX_ROLL, tx.wire + 1, w.pos - 1);
	sign_message(&town.registrar, sig, &m);
	writer_bytes(&w, sig, sizeof(sig));
	assert_int_equal(writer_end(&w, &tx.len), ST_OK);
	params_unref(p);
	return tx;
}

/* Enrols the voters in chunks, because town.h supports only a roll of one transaction. */
static void enrol(const struct crowd *c)
{
	const struct group *g = town.m->suite;
	size_t each = roll_entry_len(g);
	uint8_t *entries = malloc(c->voters * each), root[32];
	uint16_t total = (uint16_t)((c->voters + ROLL_CHUNK - 1) / ROLL_CHUNK);
	struct writer w;

	assert_non_null(entries);
	writer_init(&w, entries, c->voters * each);
	for (uint32_t i = 0; i < c->voters; i++) {
		struct roll_entry e = { .weight = 1 };

		town_credential(&town, &c->voter[i]);
		e.key = c->voter[i].key_bytes;
		roll_entry_write(&w, g, &e);
	}
	roll_sort(g, entries, c->voters);
	town_roll_root(root, g, entries, c->voters);
	for (uint16_t i = 0; i < total; i++) {
		size_t from = (size_t)i * ROLL_CHUNK, left = c->voters - from;
		size_t n = left < ROLL_CHUNK ? left : ROLL_CHUNK;

		town_block_one(&town, chunk(i, total, entries + from * each, n * each, root));
	}
	town_block_one(&town, town_device(&town, 0));
	free(entries);
}

static struct town_tx *make_ballots(const struct crowd *c)
{
	struct town_tx *txs = malloc(c->voters * sizeof(*txs));

	assert_non_null(txs);
	for (uint32_t i = 0; i < c->voters; i++) {
		uint32_t choice[OPTIONS] = { 0 };

		choice[i % OPTIONS] = 1;
		town.voter[0] = c->voter[i];
		txs[i] = town_ballot(&town, 0, 0, choice, OPTIONS);
	}
	return txs;
}

static void write_block(struct written *out, const struct town_block *b)
{
	archive_write_block(&out->w, &b->header, b->body, b->header.body_len);
	out->block[out->blocks].view = b->header.view;
	block_id(out->block[out->blocks++].id, &b->header);
}

/* Writes the newest block to the file and frees its slot. The previous header is kept, because the
 * next block refers to its view. */
static void write_newest(struct written *out)
{
	struct town_block *b = &town.block[town.blocks - 1];

	write_block(out, b);
	free(b->body);
	b[-1].header = b->header;
	town.blocks--;
}

static void write_certificate(struct written *out, size_t block)
{
	struct certificate c = { .type = VOTE_FINALIZE, .view = out->block[block].view };
	uint8_t body[VOTE_BODY_BYTES];
	const struct signable vote = {
		.purpose = "vote", .group = town.m->suite, .election_id = town.m->election_id,
		.body = body, .body_len = sizeof(body),
	};

	memcpy(c.block, out->block[block].id, sizeof(c.block));
	vote_body(body, c.type, c.view, c.block);
	for (unsigned int i = 0; i < town.m->quorum; i++) {
		c.signers |= (uint16_t)(1u << i);
		sign_message(&town.node[i], c.sig[i], &vote);
	}
	archive_write_certificate(&out->w, &c);
}

static void write_signatures(struct written *out)
{
	const struct signable genesis = genesis_message(town.m);
	uint8_t sigs[LIMIT_TRUSTEES][64];

	for (unsigned int i = 0; i < town.n; i++)
		sign_message(&town.trustee[i], sigs[i], &genesis);
	archive_write_genesis_sigs(&out->w, (const uint8_t (*)[64])sigs, town.n);
	for (size_t i = 1; i < out->blocks; i++)
		write_certificate(out, i);
}

/* Writes an archive with in_a_block ballots per block. */
static void write_archive(const char *path, struct town_tx *txs, size_t len, size_t in_a_block)
{
	static struct written out;
	size_t before = town.blocks, left;
	FILE *file = fopen(path, "wb");

	assert_non_null(file);
	archive_write_begin(&out.w, file);
	for (size_t i = 0; i < before; i++)
		write_block(&out, &town.block[i]);
	for (size_t i = 0; i < len; i += in_a_block) {
		left = len - i;
		town_block(&town, txs + i, left < in_a_block ? left : in_a_block);
		write_newest(&out);
	}
	before = town.blocks;
	town_close_and_end(&town);
	town_finish(&town);
	for (size_t i = before; i < town.blocks; i++)
		write_block(&out, &town.block[i]);
	write_signatures(&out);
	assert_int_equal(archive_write_end(&out.w), ST_OK);
	assert_int_equal(fclose(file), 0);
}

/* Writes the archive ONES in a child process, because a struct town holds only one chain. */
static void write_ones(const struct crowd *c, struct town_tx *txs)
{
	pid_t child = fork();
	int how;

	assert_true(child >= 0);
	if (child == 0) {
		write_archive(c->ones, txs, c->voters, 1);
		_exit(0);
	}
	assert_int_equal(waitpid(child, &how, 0), child);
	assert_int_equal(how, 0);
}

static void run_election(void **state)
{
	struct crowd *c = *state;
	char print[2 * 32 + 1];
	struct town_tx *txs;

	c->voter = malloc(c->voters * sizeof(*c->voter));
	assert_non_null(c->voter);
	town_new(&town, 4, DEFINITION);
	town_ceremony(&town, town_everyone(&town));
	enrol(c);
	town_open(&town);
	txs = make_ballots(c);
	if (c->ones != NULL)
		write_ones(c, txs);
	write_archive(c->path, txs, c->voters, BLOCK_BALLOTS);
	hex_encode(print, town.m->election_id, sizeof(town.m->election_id));
	printf("fingerprint %s\n", print);
	town_free(&town);
	free(txs);
	free(c->voter);
}

int main(int argc, char **argv)
{
	bool has_args = argc == 3 || argc == 4;
	struct crowd c = { .path = has_args ? argv[1] : "", .ones = argc == 4 ? argv[3] : NULL,
	                   .voters = has_args ? (uint32_t)strtoul(argv[2], NULL, 10) : 0 };
	const struct CMUnitTest tests[] = { cmocka_unit_test_prestate(run_election, &c) };

	if (c.voters == 0 || c.voters > VOTERS_MAX) {
		(void)fprintf(stderr, "usage: crowd FILE VOTERS [ONES]\n");
		return 64;
	}
	return cmocka_run_group_tests_name("crowd", tests, NULL, NULL);
}
