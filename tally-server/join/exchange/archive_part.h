/*
 * archive_part.h: the file in/part-N, a tail (archive_tail.h) that is being fetched from host N.
 * It outlives the connection and the process, so that a transfer resumes.  Its blocks fit any later
 * archive of the chain, from any host.  What follows them fits only one.
 */
#ifndef KALPIS_JOIN_EXCHANGE_ARCHIVE_PART_H
#define KALPIS_JOIN_EXCHANGE_ARCHIVE_PART_H

#include "tally-server/join/archive_tail.h"

struct part_wish {
	uint64_t own_end;    /* of the blocks that need not be fetched; at least ARCHIVE_MAGIC_BYTES */
	uint64_t size;       /* of the archive that is offered; more than own_end */
	uint64_t borrow_end; /* blocks up to here may come from another host's part */
	bool is_same_offer;  /* as when the part was last written */
};

struct archive_part {
	FILE *file;      /* positioned at its end; the caller closes it */
	uint64_t offset; /* in the archive, of the next byte to fetch */
	bool is_new;     /* it has no bytes from an earlier transfer with this host */
	bool is_borrowed;
};

/* Opens the host's part, with as much as is of use of what has been fetched before. */
MUST_USE enum status archive_part_open(struct archive_part *out, const struct member *m,
                                       unsigned int slot, const struct part_wish *wish);
/* Hands the complete part to the service. */
MUST_USE enum status archive_part_deliver(const struct member *m, unsigned int slot);
void archive_part_remove(const struct member *m, unsigned int slot);

#endif
