/*
 * book.h: reads a spreadsheet file (a workbook) in CSV, Excel (XLSX) or OpenDocument (ODS) format.
 *
 * A formula is read as the value stored with it.  Macros and links are ignored.
 *
 * Invariant: a file is either read completely or rejected with a reason.
 */
#ifndef KALPIS_TABLE_BOOK_H
#define KALPIS_TABLE_BOOK_H

#include "common/base/fault.h"
#include "common/table/table.h"

enum {
	BOOK_SHEETS_MAX = TABLE_SHEETS_MAX,
	BOOK_FILE_BYTES = 256 << 20     /* the largest file that is read */
};

enum book_kind { BOOK_TEXT, BOOK_XLSX, BOOK_ODS };   /* BOOK_TEXT: CSV */

struct book {
	enum book_kind kind;
	struct table sheet[BOOK_SHEETS_MAX];
	size_t sheets;
	struct table_usage usage;
};

/*
 * Parses a file's bytes.  path is used only in messages.  A CSV file must be in Unicode
 * (encoding.h).  On failure (such as ST_FORMAT, ST_LIMIT or ST_NO_MEMORY) the book is empty.  A
 * struct book is large, so keep it off the stack.
 */
MUST_USE enum status book_read(struct book *out, const char *path, const void *bytes, size_t len,
                               struct fault *fault);
/* Sets the error message that book_read would give for ST_LIMIT or ST_NO_MEMORY.  For callers that
 * hit such an error while combining a book's sheets. */
enum status book_refuse(const struct book *b, struct fault *fault, enum status st,
                        const char *path);
void book_free(struct book *b);

#endif
