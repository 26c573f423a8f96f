/*
 * fuzz_book.c: fuzzes the spreadsheet readers. An input is either refused with a message, or gives
 * cells that meet the contract of table.h.
 *
 * The first byte can place the rest in an otherwise valid workbook: as an Excel sheet (s), shared
 * strings (t), styles (f), list of sheets (w), or OpenDocument content (o). Otherwise the input is
 * the whole file.
 */
#include "common/table/book.h"
#include "common/table/encoding.h"
#include "common/table/zip.h"
#include "common/text/text.h"
#include "tests/unit/lib/must.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);
const uint32_t fuzz_runs = 4000;

static const char TYPE[] =
	"http://schemas.openxmlformats.org/officeDocument/2006/relationships/";

enum part {
	PART_ROOT, PART_TYPES, PART_RELATIONS, PART_BOOK, PART_SHEET, PART_TEXTS, PART_STYLES, PARTS
};

static size_t make(uint8_t **out, char which, const char *text)
{
	char root[256], relations[768];
	struct zip_member parts[PARTS] = {
		{ "_rels/.rels", root }, { "[Content_Types].xml", "<Types/>" },
		{ "xl/_rels/workbook.xml.rels", relations },
		{ "xl/workbook.xml", "<workbook><sheets><sheet name='A' id='r1'/></sheets></workbook>" },
		{ "xl/s.xml", "<s><row><c t='s' s='0'><v>0</v></c><c s='0'><v>45000.5</v></c></row></s>" },
		{ "xl/t.xml", "<sst><si><t>one</t></si></sst>" },
		{ "xl/f.xml", "<f><numFmts><numFmt numFmtId='200' formatCode='dd.mm.yy hh:mm'/></numFmts>"
		  "<cellXfs><xf numFmtId='200'/></cellXfs></f>" },
	};
	const struct zip_member open = { "content.xml", text };
	size_t size;

	(void)snprintf(root, sizeof(root), "<r><Relationship Type='%sofficeDocument' "
	               "Target='xl/workbook.xml'/></r>", TYPE);
	(void)snprintf(relations, sizeof(relations),
	               "<r><Relationship Id='r1' Type='%sworksheet' Target='s.xml'/>"
	               "<Relationship Id='r2' Type='%ssharedStrings' Target='/xl/t.xml'/>"
	               "<Relationship Id='r3' Type='%sstyles' Target='../xl/f.xml'/></r>", TYPE, TYPE,
	               TYPE);
	if (which == 's')
		parts[PART_SHEET].text = text;
	else if (which == 't')
		parts[PART_TEXTS].text = text;
	else if (which == 'f')
		parts[PART_STYLES].text = text;
	else if (which == 'w')
		parts[PART_BOOK].text = text;
	must_ok(which == 'o' ? zip_make(out, &size, &open, 1) : zip_make(out, &size, parts, PARTS));
	return size;
}

static void check_contents(const struct table *t)
{
	char place[TABLE_PLACE_BYTES];
	uint32_t last = 0;

	for (size_t r = 0; r < t->rows; r++) {
		must(t->row[r].number > last && t->row[r].count > 0);
		last = t->row[r].number;
		for (unsigned int c = 0; c <= t->row[r].count; c++) {
			const char *text = table_text(t, r, c);
			size_t n = strlen(text);

			must((n == 0) == (table_kind(t, r, c) == CELL_EMPTY));
			must(text_is_utf8(text, n) && strpbrk(text, "\r\n") == NULL);
			must(n == 0 || (text[0] != ' ' && text[n - 1] != ' '));
			must(table_text_merged(t, r, c) != NULL);
			table_place(place, t, r, c);
		}
	}
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	static struct book book;
	struct fault fault = { 0 };
	uint8_t *file = NULL;
	char *text = malloc(len + 1), *converted;

	must(text != NULL);
	memcpy(text, data, len);
	text[len] = '\0';
	if (len > 0 && strchr("stfwo", text[0]) != NULL && text[1] == '<') {
		len = make(&file, text[0], text + 1);
		data = file;
	}
	if (encoding_convert(&converted, &len, "file", data, len, NULL, &fault) != ST_OK ||
	    book_read(&book, "file", converted != NULL ? (uint8_t *)converted : data, len, &fault) !=
	        ST_OK)
		must(fault.st != ST_INTERNAL && fault.what[0] != '\0' && fault.next[0] != '\0');
	for (size_t i = 0; i < book.sheets; i++)
		check_contents(&book.sheet[i]);
	book_free(&book);
	free(converted);
	free(file);
	free(text);
	return 0;
}
