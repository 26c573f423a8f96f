/*
 * book_impl.h: internal helpers shared by the XLSX and ODS readers.
 */
#ifndef KALPIS_TABLE_BOOK_IMPL_H
#define KALPIS_TABLE_BOOK_IMPL_H

#include "common/table/book.h"
#include "common/table/xml.h"
#include "common/table/zip.h"

/* A buffer that accumulates the text of one cell. */
struct cell_text {
	char *text;        /* TABLE_CELL_BYTES + 1 bytes */
	size_t len;
};

/* Appends text.  Returns ST_LIMIT if the cell becomes too long. */
MUST_USE enum status cell_text_add(struct cell_text *g, const char *text, size_t len);
/* Returns the accumulated text, NUL-terminated. */
const char *cell_text_text(struct cell_text *g);

/* Does the text contain anything other than spaces and control characters? */
bool cell_text_is_visible(const char *text, size_t len);

/* Decodes escapes such as "_x000D_", which Excel uses for characters that XML cannot hold. */
void cell_text_unescape(struct cell_text *g);

/* Parses the zip member `name` as XML, calling the reader's callbacks. */
MUST_USE enum status book_walk(struct zipped *z, const char *name, const struct xml_reader *reader);

/* Reads an Excel workbook.  Returns ST_FORMAT if it is malformed and ST_NOT_FOUND if a required
 * member is missing.  Otherwise fails like zip_read. */
MUST_USE enum status xlsx_read(struct book *out, struct zipped *z);
/* Like xlsx_read, for an OpenDocument spreadsheet. */
MUST_USE enum status ods_read(struct book *out, struct zipped *z);

#endif
