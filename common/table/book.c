/*
 * book.c: detects a spreadsheet's format from its first bytes, not its name, and calls the right
 * reader.  If the file is not a spreadsheet, the error says what it seems to be.
 */
#include "common/table/book_impl.h"

#include "common/base/filetype.h"
#include "common/table/csv.h"
#include "common/text/plain.h"
#include "common/text/unicode.h"

#include <stdlib.h>
#include <string.h>

/* --- the text of a cell ---------------------------------------------------------------------- */

enum status cell_text_add(struct cell_text *g, const char *text, size_t len)
{
	if (len > TABLE_CELL_BYTES - g->len)
		return ST_LIMIT;
	memcpy(g->text + g->len, text, len);
	g->len += len;
	return ST_OK;
}

const char *cell_text_text(struct cell_text *g)
{
	g->text[g->len] = '\0';
	return g->text;
}

bool cell_text_is_visible(const char *text, size_t len)
{
	for (size_t i = 0; i < len; i++)
		if ((unsigned char)text[i] > ' ')
			return true;
	return false;
}

/* Decodes an Excel escape such as "_x000D_" at the start of text.  Returns 0 if there is none. */
static uint32_t escaped(const char *text, size_t len)
{
	uint32_t code = 0;

	if (len < 7 || text[0] != '_' || text[1] != 'x' || text[6] != '_')
		return 0;
	for (size_t i = 2; i < 6; i++) {
		char c = text[i];

		if (c >= '0' && c <= '9')
			code = 16 * code + (uint32_t)(c - '0');
		else if ((c | 32) >= 'a' && (c | 32) <= 'f')
			code = 16 * code + (uint32_t)((c | 32) - 'a') + 10;
		else
			return 0;
	}
	return code >= 0xd800 && code < 0xe000 ? 0 : code;
}

void cell_text_unescape(struct cell_text *g)
{
	size_t to = 0;

	for (size_t at = 0; at < g->len; ) {
		uint32_t code = g->text[at] == '_' ? escaped(g->text + at, g->len - at) : 0;

		if (code == 0) {
			g->text[to++] = g->text[at++];
			continue;
		}
		to += unicode_put(g->text + to, code);
		at += 7;
	}
	g->len = to;
}

enum status book_walk(struct zipped *z, const char *name, const struct xml_reader *reader)
{
	struct xml x;
	enum status st = xml_begin(&x, reader, z->usage), ended;

	if (st != ST_OK)
		return st;
	st = zip_read(z, name, xml_take, &x);
	ended = xml_end(&x);
	return st != ST_OK ? st : ended;
}

/* --- files ----------------------------------------------------------------------------------- */

static const char LOCKED[] = FAULT_TEXT("it is protected by a password");

static bool is_zip(const void *bytes, size_t len)
{
	return len >= 4 && memcmp(bytes, "PK\x03\x04", 4) == 0;
}

/* An encrypted OpenDocument file has <encryption-data> elements in its manifest. */
static enum status is_locked_part(void *ctx, const char *name, xml_attributes attributes)
{
	(void)ctx, (void)attributes;
	return xml_is(name, "encryption-data") ? ST_DENIED : ST_OK;
}

/* Excel saves a password-protected workbook as an OLE compound file with a stream called
 * "EncryptedPackage", whose name is in UTF-16. */
static bool is_locked(const void *bytes, size_t len)
{
	static const char PART[] = "E\0n\0c\0r\0y\0p\0t\0e\0d\0P\0a\0c\0k\0a\0g\0e";

	return memmem(bytes, len, PART, sizeof(PART)) != NULL;
}

static enum status read_zip(struct book *out, const void *bytes, size_t len, const char **why)
{
	struct zipped z;
	enum status st = zip_begin(&z, bytes, len, &out->usage);

	*why = FAULT_TEXT("it is damaged");
	if (st != ST_OK)
		return st;
	if (zip_has(&z, "content.xml")) {
		out->kind = BOOK_ODS;
		st = ods_read(out, &z);
	} else if (zip_has(&z, "[Content_Types].xml")) {
		out->kind = BOOK_XLSX;
		st = xlsx_read(out, &z);
	} else {
		st = ST_NOT_FOUND;
	}
	if (st == ST_FORMAT && out->kind == BOOK_ODS && zip_has(&z, "META-INF/manifest.xml") &&
	    book_walk(&z, "META-INF/manifest.xml", &(struct xml_reader){ .begin = is_locked_part }) ==
	        ST_DENIED)
		st = ST_DENIED;
	zip_end(&z);
	if (st == ST_NOT_FOUND || (st == ST_OK && out->sheets == 0)) {
		*why = FAULT_TEXT("it contains no readable table");
		st = ST_FORMAT;
	} else if (st == ST_DENIED) {
		*why = LOCKED;
		st = ST_FORMAT;
	}
	return st;
}

static enum status refuse(struct fault *fault, enum status st, const char *path, const char *why)
{
	(void)fault_set(fault, st, "%s cannot be read: %s", path, fault_word(why));
	if (why == LOCKED) {
		fault_next(fault, "Open it with its password, and save it without one.");
		return st;
	}
	fault_next(fault, "Open it in the program that made it, and save it again as an Excel workbook "
	           "(.xlsx), as OpenDocument (.ods) or as text (CSV in UTF-8).");
	return st;
}

enum status book_refuse(const struct book *b, struct fault *fault, enum status st,
                        const char *path)
{
	if (st == ST_LIMIT)
		return table_limit_refuse(fault, path, b->usage.exceeded);
	(void)fault_set(fault, st, "there is not enough memory to read %s", path);
	fault_next(fault, "Copy only the rows and columns that are needed into a new file, and use "
	           "that.");
	return st;
}

static enum status read_text(struct book *out, const char *path, const void *bytes, size_t len,
                             struct fault *fault)
{
	uint32_t bad_row;
	char *text;
	size_t text_len;
	enum status st = plain_copy(&text, &text_len, bytes, len, PLAIN_COMPOSED);

	if (st == ST_FORMAT)
		return refuse(fault, st, path, FAULT_TEXT("it is neither a spreadsheet nor text in UTF-8"));
	if (st != ST_OK)
		return book_refuse(out, fault, st, path);
	out->sheets = 1;
	st = csv_read(&out->sheet[0], &bad_row, text, text_len);
	free(text);
	if (st == ST_CONFLICT) {
		(void)fault_set(fault, ST_FORMAT, "%s:%u: a cell in quotation marks seems to contain other "
		                "rows", path, bad_row);
		fault_next(fault, "If these are separate rows, remove the quotation marks. If it is one "
		           "cell with several lines, save the file as a workbook (.xlsx or .ods).");
		return ST_FORMAT;
	}
	if (st != ST_FORMAT)
		return st == ST_OK ? ST_OK : book_refuse(out, fault, st, path);
	(void)fault_set(fault, st, "%s:%u: a quotation mark is not closed", path, bad_row);
	fault_next(fault, "Close it or remove it, and try again.");
	return st;
}

static enum status read_any(struct book *out, const char *path, const void *bytes, size_t len,
                            struct fault *fault)
{
	const struct filetype *type = filetype_of(bytes, len);
	const char *why;
	enum status st;

	if (is_zip(bytes, len)) {
		st = read_zip(out, bytes, len, &why);
		if (st == ST_LIMIT || st == ST_NO_MEMORY)
			return book_refuse(out, fault, st, path);
		return st == ST_OK ? ST_OK : refuse(fault, st, path, why);
	}
	if (type != NULL)
		return refuse(fault, ST_FORMAT, path, is_locked(bytes, len) ? LOCKED : type->is);
	return read_text(out, path, bytes, len, fault);
}

enum status book_read(struct book *out, const char *path, const void *bytes, size_t len,
                      struct fault *fault)
{
	enum status st;

	memset(out, 0, sizeof(*out));
	out->usage.room = table_limit_growth(len);
	for (size_t i = 0; i < BOOK_SHEETS_MAX; i++)
		out->sheet[i].usage = &out->usage;
	if ((st = read_any(out, path, bytes, len, fault)) != ST_OK)
		book_free(out);
	return st;
}

void book_free(struct book *b)
{
	for (size_t i = 0; i < b->sheets; i++)
		table_free(&b->sheet[i]);
	b->sheets = 0;
}
