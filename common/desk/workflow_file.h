/*
 * workflow_file.h: the format of a workflow file, on a USB drive or the network. It records
 * its election, kind and author (formats-files.md 8).
 *
 *     magic (16 bytes) | random workflow id (16) | kind (1) | author's role (1) |
 *     author's number within the role (1) | content (u32 length, bytes) | SHA-256 of the above
 *
 * Files are recognised by content, whatever their name.  The checksum detects only accidental
 * damage, so the keys, signatures and transactions inside are verified like any untrusted input.
 *
 * Invariant: workflow_file_decode accepts the output of workflow_file_encode, and rejects truncated
 * or accidentally modified files.
 */
#ifndef KALPIS_DESK_WORKFLOW_FILE_H
#define KALPIS_DESK_WORKFLOW_FILE_H

#include "common/base/limits.h"
#include "crypto/status.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum workflow_file_kind {
	WORKFLOW_FILE_PEOPLE = 1, /* the list of officials and the definition (people.h) */
	WORKFLOW_FILE_SERVER = 2, /* a server's address and public keys */
	WORKFLOW_FILE_CARD = 3,   /* public-key file of a trustee, registrar or officer */
	WORKFLOW_FILE_MANIFEST = 4,
	WORKFLOW_FILE_SIGNATURE = 5,  /* a trustee's signature on the manifest */
	WORKFLOW_FILE_STARTED = 6,    /* marks that a server has started; no content */
	WORKFLOW_FILE_MACHINE = 7,    /* a voting machine's public keys */
	WORKFLOW_FILE_TX = 8,         /* a signed transaction */
	WORKFLOW_FILE_APPROVAL = 9,   /* a proposal, and a trustee's approval of it */
	WORKFLOW_FILE_PROPOSAL = 10,  /* an official's ad hoc proposal (motion.h) */
	WORKFLOW_FILE_MEMO = 11,      /* an official's list of withdrawn proposals (memo.h) */
	WORKFLOW_FILE_DRAFT = 12,     /* the next vote's manifest, or a signature (next_draft.h) */
	WORKFLOW_FILE_SUCCESSOR = 13, /* that manifest with all signatures */
	WORKFLOW_FILE_KINDS = 13      /* the highest kind */
};

/* The role of a file's author or a key's owner. */
enum person_role {
	PERSON_OFFICER = 1,
	PERSON_REGISTRAR = 2,
	PERSON_TRUSTEE = 3,
	PERSON_SERVER = 4,
	PERSON_MACHINE = 5,
	PERSON_LAST = 5 /* the highest role */
};

enum {
	WORKFLOW_ID_BYTES = 16, /* size of the random workflow id, which identifies
	                                            * the election */
	WORKFLOW_FILE_PAYLOAD_MAX = (LIMIT_TX_BYTES) + 1024,
	WORKFLOW_FILE_BYTES_MAX = (WORKFLOW_FILE_PAYLOAD_MAX) + 128
};

struct workflow_file {
	enum workflow_file_kind kind;
	enum person_role role;
	uint8_t number;                         /* the author's number within the role, from 1 */
	uint8_t workflow_id[WORKFLOW_ID_BYTES]; /* the workflow id */
	const uint8_t *bytes;                   /* borrowed */
	size_t len;
};

/* Do these first bytes of a file have the magic number of a workflow file? */
bool workflow_file_is(const void *bytes, size_t len);
MUST_USE enum status workflow_file_encode(const struct workflow_file *s, uint8_t *out, size_t cap,
                                     size_t *len);
/* Fails with ST_FORMAT if the file is malformed, ST_HASH if it is truncated or modified, and
 * ST_VERSION if its kind or role is unknown. */
MUST_USE enum status workflow_file_decode(struct workflow_file *out, const void *bytes, size_t len);

/* Does an author have at most one file of this kind, so that a newer one replaces it? */
bool workflow_file_is_one_per_author(enum workflow_file_kind kind);
/* Returns the static word used in the file's name, such as "signed" or a transaction's type. */
const char *workflow_file_word(const struct workflow_file *s);
/* Returns the number of the election step, from 1, with which the file's name begins. */
unsigned int workflow_file_step(const struct workflow_file *s);

#endif
