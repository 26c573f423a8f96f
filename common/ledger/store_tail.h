/*
 * store_tail.h: exports only the end of an archive (store_export.c).
 */
#ifndef KALPIS_LEDGER_STORE_TAIL_H
#define KALPIS_LEDGER_STORE_TAIL_H

#include "common/ledger/store.h"

/* Writes the blocks from height `first` to tip, and the records that follow the blocks in an
 * archive that ends with tip.  `first` may be one more than tip's height. */
MUST_USE enum status store_export_tail(struct store *s, FILE *file, uint64_t first,
                                       const struct block_header *tip, enum store_export what);

#endif
