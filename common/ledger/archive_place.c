/*
 * archive_place.c: looks at single records of an archive (archive_place.h).
 */
#include "common/ledger/archive_place.h"

#include <string.h>
#include <unistd.h>

bool archive_peek(struct archive_peek *out, int fd, uint64_t offset)
{
	uint8_t bytes[ARCHIVE_RECORD_HEAD_BYTES + BLOCK_HEADER_BYTES];
	const ssize_t got = offset > INT64_MAX ? -1 : pread(fd, bytes, sizeof(bytes), (off_t)offset);
	struct block_header header;
	struct reader r;
	uint32_t len;

	*out = (struct archive_peek){ .kind = 0 };
	reader_init(&r, bytes, got < 0 ? 0 : (size_t)got);
	if (reader_u8(&r, &out->kind) != ST_OK || reader_u32(&r, &len) != ST_OK)
		return false;
	out->len = (uint64_t)ARCHIVE_RECORD_HEAD_BYTES + len;
	if (out->kind == ARCHIVE_BLOCK && block_header_read(&r, &header) == ST_OK)
		block_id(out->id, &header);
	return true;
}

bool archive_has_tip(int fd, const struct archive_place *place)
{
	struct archive_peek found;

	return archive_peek(&found, fd, place->tip_offset) && found.kind == ARCHIVE_BLOCK &&
	       memcmp(found.id, place->tip, sizeof(found.id)) == 0;
}
