/*
 * lengthen.c: extends the chain of an open election with one block per ballot, each with a quorum
 * certificate.
 *
 * Usage: lengthen ARCHIVE STORE BALLOTS PASS KEY...
 *
 * STORE is a node's chain.db, BALLOTS is a folder, and the KEYs are the key files of a quorum of
 * nodes, in the order of their numbers.
 */
#include "common/audit/audit.h"
#include "common/base/file.h"
#include "common/office/office.h"
#include "common/rules/chain.h"
#include "common/rules/chain_store.h"
#include "crypto/mem.h"
#include "crypto/sign.h"
#include "tests/unit/lib/cheap_seal.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { BALLOTS_MAX = 200000, BATCH = 1024 };

static struct audit audit;
static struct sign_secret keys[LIMIT_TRUSTEES];
static unsigned int keys_len;

static void need(enum status st, const char *what)
{
	if (st == ST_OK)
		return;
	(void)fprintf(stderr, "lengthen: %s: %s\n", what, status_text(st));
	exit(1);
}

static void read_keys(const char *pass, char **path, int count)
{
	struct fault fault = { 0 };
	uint8_t public_key[32];
	struct keyfile *k;

	need(count >= 1 && count <= LIMIT_TRUSTEES ? ST_OK : ST_LIMIT, "keys");
	for (int i = 0; i < count; i++) {
		need(office_key(&k, path[i], KEYFILE_NODE, pass, &fault), path[i]);
		sign_from_seed(&keys[keys_len++], public_key, k->sign_seed);
		office_forget(k);
	}
}

/* Appends a block that contains only this ballot. */
static void append(struct archive_writer *out, const struct committee *committee,
                   const struct tx *tx, const struct verdict *v)
{
	static uint8_t body[BLOCK_BODY_BYTES_MAX];
	struct block_header h = {
		.version = BLOCK_VERSION, .height = audit.head.height + 1, .view = audit.head.view + 1,
		.parent_view = audit.head.view, .time_min = audit.head.time_min,
		.proposer = committee_leader(committee, audit.head.view + 1),
	};
	struct chain_candidate c;

	memcpy(h.election_id, audit.manifest->election_id, sizeof(h.election_id));
	memcpy(h.parent, election_tip(audit.election), sizeof(h.parent));
	need(chain_candidate_init(&c, audit.manifest, tx, v), "ballot");
	need(chain_build(audit.election, &c, 1, &h, body), "block");
	need(c.taken, "ballot");
	election_seal(audit.election, h.height);
	archive_write_block(out, &h, body, h.body_len);
	audit.head = h;
}

static void certify(struct archive_writer *out, const uint8_t id[static 32], uint64_t view)
{
	struct certificate c = { .type = VOTE_FINALIZE, .view = view };
	uint8_t body[VOTE_BODY_BYTES];
	const struct signable m = {
		.purpose = "vote", .group = audit.manifest->suite,
		.election_id = audit.manifest->election_id, .body = body, .body_len = sizeof(body),
	};

	memcpy(c.block, id, sizeof(c.block));
	vote_body(body, c.type, c.view, c.block);
	for (unsigned int i = 0; i < keys_len; i++) {
		c.signers |= (uint16_t)(1u << i);
		sign_message(&keys[i], c.sig[i], &m);
	}
	archive_write_certificate(out, &c);
}

/* Verifies the ballots in these files as one batch, and appends them. */
static void vote_some(struct archive_writer *out, struct checker *checker, const char *folder,
                      uint8_t (*ids)[32], char **names, size_t count)
{
	static uint8_t *wire[BATCH];
	static struct tx txs[BATCH];
	static enum status results[BATCH];
	static struct verdict verdicts[BATCH];
	const struct election_params *p = election_params(audit.election);
	struct committee committee;
	char path[LIMIT_PATH_BYTES];
	size_t len;

	need(manifest_committee(&committee, audit.manifest), "committee");
	for (size_t i = 0; i < count; i++) {
		need(file_join(path, sizeof(path), folder, names[i]), folder);
		need(file_read(path, &wire[i], &len, LIMIT_TX_BYTES), path);
		need(tx_decode(&txs[i], wire[i], len), path);
	}
	checker_run(checker, p, txs, count, results, verdicts);
	params_unref(p);
	for (size_t i = 0; i < count; i++) {
		need(results[i], names[i]);
		append(out, &committee, &txs[i], &verdicts[i]);
		memcpy(ids[i], election_tip(audit.election), 32);
		free(wire[i]);
	}
}

static void vote(struct archive_writer *out, const char *folder, uint8_t (*ids)[32],
                 const struct file_names *names)
{
	struct checker *checker;

	need(checker_new(&checker), "checker");
	for (size_t i = 0; i < names->count; i += BATCH) {
		size_t left = names->count - i;

		vote_some(out, checker, folder, ids + i, names->name + i,
		          left < BATCH ? left : BATCH);
	}
	checker_free(checker);
}

static void import_into_store(const char *path, FILE *archive)
{
	struct fault fault = { 0 };
	struct manifest *m;
	struct store *s;

	rewind(archive);
	need(store_open(&s, path, STORE_WRITE, &fault), path);
	need(chain_store_import(s, &m, archive, NULL), path);
	manifest_free(m);
	store_close(s);
}

int main(int argc, char **argv)
{
	const struct audit_options options = { 0 };
	FILE *in = argc > 5 ? fopen(argv[1], "rb") : NULL;
	FILE *file = argc > 5 ? tmpfile() : NULL;
	struct file_names names;
	struct archive_reader r;
	struct archive_record rec;
	struct archive_writer out;
	uint8_t (*ids)[32];
	bool appended = false;
	uint64_t view;

	if (in == NULL || file == NULL) {
		(void)fprintf(stderr, "usage: lengthen ARCHIVE STORE BALLOTS PASS KEY...\n");
		return 64;
	}
	need(crypto_init(), "crypto");
	cheap_seal();   /* low Argon2id cost, to unlock keys quickly */
	read_keys(argv[4], argv + 5, argc - 5);
	need(audit_run(&audit, in, &options), argv[1]);
	need(audit.cause == CAUSE_NONE ? ST_OK : audit.failed_st, argv[1]);
	need(file_list(&names, argv[3], BALLOTS_MAX), argv[3]);
	view = audit.head.view + 1;
	ids = calloc(names.count, sizeof(*ids));
	need(ids == NULL ? ST_NO_MEMORY : ST_OK, "blocks");
	rewind(in);
	need(archive_read_begin(&r, in), argv[1]);
	archive_write_begin(&out, file);
	while (archive_read_next(&r, &rec) == ST_OK) {
		if (rec.kind != ARCHIVE_BLOCK && !appended)
			vote(&out, argv[3], ids, &names);
		appended = appended || rec.kind != ARCHIVE_BLOCK;
		archive_write_record(&out, &rec);
	}
	for (size_t i = 0; i < names.count; i++)
		certify(&out, ids[i], view + i);
	free(ids);
	need(archive_write_end(&out), argv[2]);
	import_into_store(argv[2], file);
	printf("height=%llu\n", (unsigned long long)audit.head.height);
	return 0;
}
