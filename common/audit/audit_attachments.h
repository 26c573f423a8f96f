/*
 * audit_attachments.h: reads the texts and attachments of reports, which follow the blocks in a
 * format 2 archive (protocol.md 7.15).  Used only by audit.c.
 */
#ifndef KALPIS_AUDIT_AUDIT_ATTACHMENTS_H
#define KALPIS_AUDIT_AUDIT_ATTACHMENTS_H

#include "common/audit/audit.h"
#include "common/ledger/archive.h"

/* The sort keys of the last text and attachment read, to check that records are in order. */
struct attachment_order {
	bool has_text, has_attachment;
	uint8_t text[32];           /* id of the last text's report */
	uint8_t attachment[32];     /* SHA-256 of the last attachment */
};

/* Processes a report text or attachment (record kind 6 or 7).  Returns ST_ORDER if it is out of
 * order, ST_HASH if no report contains its hash, and ST_FORMAT or ST_LIMIT if it is malformed. */
MUST_USE enum status attachments_take(struct attachment_order *b, struct audit *a,
                                      const struct archive_record *rec);

#endif
