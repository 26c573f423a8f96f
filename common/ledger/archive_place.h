/*
 * archive_place.h: where the blocks of an archive end.  Blocks come first and have one encoding, so
 * a block has the same offset in every archive of its chain.
 */
#ifndef KALPIS_LEDGER_ARCHIVE_PLACE_H
#define KALPIS_LEDGER_ARCHIVE_PLACE_H

#include "common/ledger/archive.h"

enum { ARCHIVE_MAGIC_BYTES = 8, ARCHIVE_RECORD_HEAD_BYTES = 5 };

struct archive_place {
	uint64_t tip_offset; /* of the last block's record */
	uint64_t end;        /* of that record */
	uint8_t tip[BLOCK_ID_BYTES];
};

/* The start of a record. */
struct archive_peek {
	uint8_t kind;               /* enum archive_kind, unchecked */
	uint64_t len;               /* of the whole record, which the file need not have */
	uint8_t id[BLOCK_ID_BYTES]; /* zeros unless it has a block's header */
};

/* Returns false if the file ends before the record's kind and length do. */
bool archive_peek(struct archive_peek *out, int fd, uint64_t offset);
/* Does the file have the header of that last block, at that offset? */
bool archive_has_tip(int fd, const struct archive_place *place);

#endif
