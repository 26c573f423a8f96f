/*
 * report_words.h: the text and attachment of a report, from format 2 on.  The chain has only their
 * hashes.  They are kept in a separate file, which anybody can append to an archive so that others
 * can read them (protocol.md 7.15; formats.md, "papers").
 *
 * Invariant: report_attach succeeds only if a report on the chain has the hashes of every file.
 */
#ifndef KALPIS_OFFICE_REPORT_WORDS_H
#define KALPIS_OFFICE_REPORT_WORDS_H

#include "common/base/fault.h"
#include "common/ledger/amend.h"

#include <stdio.h>

enum {
	REPORT_RANDOM_BYTES = 32,
	REPORT_WORDS_HEAD = 16 + 32 + TX_ID_BYTES + REPORT_RANDOM_BYTES + 2 + 4,
	REPORT_WORDS_MAX = REPORT_WORDS_HEAD + LIMIT_REPORT_TEXT + AMEND_ATTACHMENT_BYTES,
	REPORT_FILES_MAX = 1024          /* files appended in one call */
};

struct report_words {
	uint8_t election_id[32];
	uint8_t report[TX_ID_BYTES];     /* id of the report's transaction */
	uint8_t random[REPORT_RANDOM_BYTES];   /* salt for the text's hash */
	char text[LIMIT_REPORT_TEXT + 1];
	const uint8_t *attachment;       /* borrowed; NULL when there is none */
	size_t attachment_len;
	const char *name;                /* the file's name, which is not encoded */
};

/* SHA-256 of `random` and `text`: the hash that is on the chain. */
void report_words_hash(uint8_t out[static 32], const struct report_words *w);
MUST_USE enum status report_words_encode(const struct report_words *w, uint8_t *out, size_t cap,
                                         size_t *len);
/* Decodes a file that report_words_encode wrote.  Fails with ST_FORMAT or ST_LIMIT. */
MUST_USE enum status report_words_decode(struct report_words *out, const void *bytes, size_t len);

/*
 * Copies an archive, and appends these texts and attachments unless it has them already.  The chain
 * is not verified.  `reports` is sorted in place.  ST_NOT_FOUND: no report on the chain matches
 * reports[*bad].
 */
MUST_USE enum status report_attach(FILE *in, FILE *out, struct report_words *reports, size_t count,
                                   size_t *bad);

#endif
