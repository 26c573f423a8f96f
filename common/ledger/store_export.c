/*
 * store_export.c: see store.h: the archive of what a store holds.
 *
 * Rows are only ever added, so that what stands at or below the tip seen at the beginning is one
 * state of the chain, whatever the node puts meanwhile.
 *
 * Invariant: reads through store.h alone.
 */
#include "common/base/crash.h"
#include "common/base/part.h"
#include "common/base/progress.h"
#include "common/ledger/archive.h"
#include "common/ledger/store_tail.h"

#include <stdlib.h>

static enum status export_blocks(struct store *s, struct archive_writer *w, uint64_t first,
                                 uint64_t tip)
{
	struct progress line;
	enum status st = ST_OK;

	progress_begin(&line, fault_word("Writing the archive"), tip);
	for (uint64_t height = first; st == ST_OK && height <= tip; height++) {
		struct block_header h;
		uint8_t *body = NULL;
		size_t body_len = 0;

		if ((st = store_block(s, height, &h, &body, &body_len)) == ST_OK)
			archive_write_block(w, &h, body, body_len);
		free(body);
		progress_share(&line, height);
	}
	progress_end(&line);
	return st == ST_NOT_FOUND ? ST_HASH : st;
}

static enum status export_sigs(struct store *s, struct archive_writer *w)
{
	uint8_t sigs[LIMIT_TRUSTEES][STORE_GENESIS_SIG_BYTES];
	size_t count = 0;
	enum status st = store_genesis_sigs(s, sigs, &count);

	if (st == ST_OK)
		archive_write_genesis_sigs(w, (const uint8_t (*)[64])sigs, count);
	return st == ST_NOT_FOUND ? ST_OK : st;
}

/*
 * The certificates of views up to the tip's, in order of view and type.  An N whose block has an F
 * stays at home: whatever contradicts the one contradicts the other (formats.md §6).
 */
static enum status export_certificates(struct store *s, struct archive_writer *w, uint64_t view)
{
	struct certificate before, c;
	bool is_before = false;
	uint64_t at = 0;
	unsigned int type = 0;
	enum status st;

	while ((st = store_certificate_next(s, &c, type, at)) == ST_OK && c.view <= view) {
		if (is_before && !certificate_covers(&c, &before))
			archive_write_certificate(w, &before);
		before = c;
		is_before = true;
		at = c.view;
		type = (unsigned int)c.type;
	}
	if (is_before)
		archive_write_certificate(w, &before);
	return st == ST_NOT_FOUND ? ST_OK : st;
}

static enum status export_newest(struct store *s, struct archive_writer *w, uint64_t tip)
{
	struct certified_head head;
	enum status st = store_certified(s, &head, 0, tip);

	if (st == ST_OK)
		archive_write_certificate(w, &head.certificate);
	return st == ST_NOT_FOUND ? ST_OK : st;
}

/* What came after the tip was read may vouch for a block above it. */
static enum status export_cosignatures(struct store *s, struct archive_writer *w,
                                       const struct block_header *tip)
{
	for (int head = COSIGNED_END; head <= COSIGNED_RESULT; head++) {
		for (uint8_t node = 0; node < LIMIT_TRUSTEES; node++) {
			struct cosignature c;
			enum status st = store_cosignature(s, &c, (enum cosigned_head)head, node);

			if (st == ST_OK && c.size <= tip->log_size)
				archive_write_cosignature(w, &c);
			else if (st != ST_OK && st != ST_NOT_FOUND)
				return st;
		}
	}
	return ST_OK;
}

enum status store_export_tail(struct store *s, FILE *file, uint64_t first,
                              const struct block_header *tip, enum store_export what)
{
	struct archive_writer w = { .file = file, .records = first };
	enum status st;

	if (first == 0)
		archive_write_begin(&w, file);
	if ((st = export_blocks(s, &w, first, tip->height)) != ST_OK ||
	    (st = export_sigs(s, &w)) != ST_OK)
		return st;
	st = what == STORE_ENOUGH ? export_newest(s, &w, tip->height) :
	                            export_certificates(s, &w, tip->view);
	if (st == ST_OK)
		st = export_cosignatures(s, &w, tip);
	return st == ST_OK ? archive_write_end(&w) : st;
}

enum status store_export(struct store *s, FILE *file, enum store_export what)
{
	uint8_t id[BLOCK_ID_BYTES];
	struct certified_head newest;
	struct block_header tip;
	const enum status st = store_tip(s, &tip, id);

	if (st != ST_OK)
		return st;
	if (what == STORE_CERTIFIED && store_certified(s, &newest, 0, tip.height) == ST_OK)
		tip = newest.header;
	return store_export_tail(s, file, 0, &tip, what);
}

/* --- into a file ------------------------------------------------------------------------------ */

enum status store_export_file(struct store *s, const char *path, enum store_export what,
                              bool replace)
{
	struct part part;
	enum status st = part_open(&part, path);

	if (st != ST_OK)
		return st;
	if ((st = store_export(s, part.file, what)) == ST_OK)
		st = part_sync(&part);
	crash_point("export-written");
	if (st == ST_OK)
		st = part_name(&part, replace);
	part_drop(&part);
	return st;
}
