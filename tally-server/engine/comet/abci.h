/*
 * abci.h: the ABCI 2.0 messages of CometBFT v0.38, limited to the fields that a node needs.
 *
 * On the socket, each Request or Response is preceded by its length as a protobuf varint. Unknown
 * fields are skipped, and absent fields are zero.
 *
 * Invariant: these functions never read past the given bytes, and never allocate.
 */
#ifndef KALPIS_ENGINE_ABCI_H
#define KALPIS_ENGINE_ABCI_H

#include "crypto/status.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
	ABCI_VALIDATORS_MAX = 16,         /* further validators are counted but not stored */
	ABCI_KEY_BYTES = 32,              /* Ed25519 */
	ABCI_ADDRESS_BYTES = 20,          /* a prefix of the key's SHA-256 hash */
	ABCI_REQUEST_BYTES_MAX = 4 << 20, /* a longer request closes the connection */
	ABCI_RESPONSE_BYTES_MAX = 2 << 20
};

/* The field numbers of Request. The matching field of Response has the next number. */
enum abci_kind {
	ABCI_ECHO = 1,
	ABCI_FLUSH = 2,
	ABCI_INFO = 3,
	ABCI_INIT_CHAIN = 5,
	ABCI_QUERY = 6,
	ABCI_CHECK_TX = 8,
	ABCI_COMMIT = 11,
	ABCI_LIST_SNAPSHOTS = 12,
	ABCI_OFFER_SNAPSHOT = 13,
	ABCI_LOAD_SNAPSHOT_CHUNK = 14,
	ABCI_APPLY_SNAPSHOT_CHUNK = 15,
	ABCI_PREPARE_PROPOSAL = 16,
	ABCI_PROCESS_PROPOSAL = 17,
	ABCI_EXTEND_VOTE = 18,
	ABCI_VERIFY_VOTE_EXTENSION = 19,
	ABCI_FINALIZE_BLOCK = 20
};

struct abci_bytes {
	const uint8_t *at;                /* borrowed; NULL when len is 0 */
	size_t len;
};

struct abci_validator {
	uint8_t key[ABCI_KEY_BYTES];      /* all zero unless it is an Ed25519 key */
	int64_t power;
};

/* Fields that do not apply to the request's kind are zero. */
struct abci_request {
	enum abci_kind kind;
	struct abci_bytes text;           /* ECHO message, INIT_CHAIN chain_id, QUERY path */
	int64_t height;                   /* PREPARE_, PROCESS_PROPOSAL, FINALIZE_BLOCK;
	                                     INIT_CHAIN initial_height */
	int64_t time_s;                   /* as for height; whole seconds since 1970 */
	uint32_t txs;                     /* count, in the two proposals and FINALIZE_BLOCK */
	struct abci_bytes tx;             /* the first transaction; CHECK_TX tx */
	struct abci_bytes proposer;       /* proposer's address; same kinds as txs */
	int64_t max_tx_bytes;             /* PREPARE_PROPOSAL */
	bool is_recheck;                  /* CHECK_TX */
	uint32_t validators;              /* INIT_CHAIN: number of validators */
	struct abci_validator validator[ABCI_VALIDATORS_MAX];
};

/* The response to a request of the same kind. Fields that do not apply to the kind are ignored. */
struct abci_response {
	enum abci_kind kind;
	const char *error;                /* if set, send an exception, which stops CometBFT */
	struct abci_bytes text;           /* ECHO message */
	int64_t height;                   /* INFO last_block_height */
	uint32_t code;                    /* CHECK_TX, QUERY; 0 means accepted */
	bool accept;                      /* PROCESS_PROPOSAL, VERIFY_VOTE_EXTENSION */
	struct abci_bytes tx;             /* PREPARE_PROPOSAL: the one transaction; len 0: none */
	uint32_t txs;                     /* FINALIZE_BLOCK: number of results, all code 0 */
	struct abci_bytes app_hash;       /* INFO, INIT_CHAIN, FINALIZE_BLOCK; len 0: left out */
};

/*
 * Decode one Request, without its length prefix. *out points into bytes. Returns ST_FORMAT, with
 * *out zeroed, for malformed protobuf, a wrong wire type, an unknown kind, or a non-canonical
 * encoding (abci_field.h).
 */
MUST_USE enum status abci_request_read(struct abci_request *out, const uint8_t *bytes, size_t len);

/* Encode a Response with its length prefix. ST_LIMIT: buf is too small. It needs at most 256 bytes,
 * plus the lengths of tx, text, app_hash and error, plus two bytes for each of txs. */
MUST_USE enum status abci_response_write(uint8_t *buf, size_t cap, size_t *len,
                                         const struct abci_response *response);

/*
 * Decode a length prefix: it takes *used bytes, and *len bytes of message follow. ST_AGAIN: the
 * prefix is incomplete. ST_FORMAT: it is not a valid varint, or exceeds max.
 */
MUST_USE enum status abci_length_read(const uint8_t *bytes, size_t have, size_t *used, size_t *len,
                                      size_t max);

#endif
