/*
 * accusations_first.c: submits this node's evidence of misbehaviour to a format 1 chain, whose
 * rules accept evidence transactions (protocol.md B10, B11).
 *
 * At start-up, and periodically while any is pending, each evidence file that the chain would
 * accept is signed and submitted to the mempool.
 *
 * Invariant: the chain has at most one transaction for each offence.
 */
#include "tally-server/node/node.h"

#include "common/base/file.h"
#include "common/base/log.h"
#include "common/ledger/evidence.h"
#include "common/ledger/report.h"
#include "common/rules/accuse.h"

#include <stdlib.h>
#include <string.h>

enum { POLL_EVERY_MS = 30000 };

/* Sign the evidence as this node, and queue it for validation like any other transaction. */
static enum status submit(struct node *n, const uint8_t *bytes, size_t len)
{
	const struct report_party self = { .role = PARTY_NODE, .index = n->self };
	struct writer w;
	struct facts f;   /* a decoded transaction and its id */
	uint8_t *sig;
	size_t wire_len;
	enum status st;

	writer_init(&w, n->frame, LIMIT_TX_BYTES);
	tx_begin(&w, TX_EVIDENCE);
	tx_evidence_body(&w, &self, bytes, len);
	sig = writer_room(&w, TX_SIG_BYTES);
	if ((st = writer_end(&w, &wire_len)) != ST_OK)
		return st;   /* too long for a transaction; only the file remains */
	if ((st = remote_evidence(n->signer, sig, bytes, len)) != ST_OK) {
		if (remote_is_gone(n->signer))
			node_fail_signer(n);
		return st;
	}
	if ((st = facts_of(&f, n->manifest, n->frame, wire_len)) != ST_OK)
		return st;
	if (pool_find(n->pool, f.id) != NULL)
		return ST_OK;
	st = intake_put(n->intake, INTAKE_PEER + n->self, &f);
	return st == ST_DUPLICATE ? ST_OK : st;
}

/* Submit one evidence file. Returns true if it is not on the chain yet but still can be. */
static bool submit_file(void *ctx, const char *name)
{
	struct node *n = ctx;
	const struct election_params *p = NULL;
	char path[LIMIT_PATH_BYTES];
	const uint8_t *manifest;
	uint8_t *file = NULL;
	struct accusation a;
	struct evidence e;
	size_t len, manifest_len, head;
	bool is_pending = false;
	enum status st;

	if (n->failed != ST_OK)
		return false;
	if ((st = accusations_path(n, path, name)) == ST_OK &&
	    (st = file_read(path, &file, &len, EVIDENCE_FILE_MAX)) == ST_OK &&
	    (st = evidence_file_decode(&e, &manifest, &manifest_len, file, len)) == ST_OK &&
	    (manifest_len != n->manifest->len ||
	     memcmp(manifest, n->manifest->bytes, manifest_len) != 0))
		st = ST_ELECTION;
	if (st != ST_OK) {
		LOG_EVENT(LOG_LEVEL_WARN, "evidence-unread", LOG_TEXT("file", name), LOG_STATUS(st));
		free(file);
		return false;
	}
	p = branch_params(n->branch);
	head = EVIDENCE_HEAD_BYTES + manifest_len;
	/* The evidence must be valid, agree with the chain's state, and be new and within the limit. */
	if (accuse_check(&a, p, &e) == ST_OK && accuse_stand(&e, n->election) == ST_OK &&
	    accuse_room(&a, n->election) == ST_OK) {
		is_pending = true;
		st = submit(n, file + head, len - head);
		if (st != ST_OK)
			LOG_EVENT(LOG_LEVEL_WARN, "evidence-waits", LOG_TEXT("file", name), LOG_STATUS(st));
	}
	params_unref(p);
	free(file);
	return is_pending;
}

void accusations_first_look(struct node *n, uint64_t now_ms)   /* periodic check */
{
	if (!tx_is_of_format(TX_EVIDENCE, n->manifest->format) || !n->evidence_open ||
	    now_ms < n->evidence_ms || n->failed != ST_OK)
		return;
	n->evidence_ms = now_ms + POLL_EVERY_MS;
	n->evidence_open = accusations_each(n->set, submit_file, n) > 0;
}
