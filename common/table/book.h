/*
 * book.h: a file with tables, whichever program wrote it: CSV, Excel's XLSX, OpenDocument's ODS.
 *
 * Formulas count as the value that was stored with them; macros and links are never looked at.
 *
 * Invariant: a book is read whole or refused, with the reason.
 */
#ifndef KALPIS_TABLE_BOOK_H
#define KALPIS_TABLE_BOOK_H

#include "common/base/fault.h"
#include "common/table/encoding.h"
#include "common/table/table.h"

enum {
	BOOK_SHEETS_MAX = TABLE_SHEETS_MAX,
	BOOK_FILE_BYTES = 256 << 20     /* the largest file that is read */
};

enum book_kind { BOOK_TEXT, BOOK_XLSX, BOOK_ODS };

struct book {
	enum book_kind kind;
	struct table sheet[BOOK_SHEETS_MAX];
	size_t sheets;
	struct table_usage usage;
	struct encoding encoding;       /* of a text file */
	bool needs_encoding;            /* after a failure: naming the right encoding would help */
};

/*
 * path is for messages.  encoding: that of a text file, or NULL.  ST_FORMAT, ST_LIMIT,
 * ST_NO_MEMORY; the book is empty then.  A struct book is large: keep it off the stack.
 */
MUST_USE enum status book_read(struct book *out, const char *path, const void *bytes, size_t len,
                               const char *encoding, struct fault *fault);
/* ST_LIMIT or ST_NO_MEMORY, while its tables are put together: says so as book_read does. */
enum status book_refuse(const struct book *b, struct fault *fault, enum status st,
                        const char *path);
void book_free(struct book *b);

#endif
