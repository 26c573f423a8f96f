/*
 * test_book.c: reading CSV, XLSX and ODS. The sheets here are written by hand, following ECMA-376
 * and OpenDocument. Files from real programs are in tests/vectors/tables (test_voters_files).
 */
#include "common/table/book.h"
#include "common/table/encoding.h"
#include "common/table/format.h"
#include "common/table/value.h"
#include "common/table/zip.h"
#include "tests/unit/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static struct book book;

static enum status read_bytes(const void *bytes, size_t len, const char *encoding, const char *said)
{
	struct fault fault = { 0 };
	char *text;
	enum status st = encoding_convert(&text, &len, "file", bytes, len, encoding, &fault);

	if (st == ST_OK)
		st = book_read(&book, "file", text != NULL ? text : bytes, len, &fault);
	free(text);
	if (said != NULL && strstr(fault.what, said) == NULL)
		fail_msg("\"%s\" was expected: \"%s\"", said, fault.what);
	if (st != ST_OK)
		assert_string_not_equal(fault.next, "");
	return st;
}

static void assert_cell(size_t row, unsigned int column, enum cell_kind kind, const char *text)
{
	assert_string_equal(table_text(&book.sheet[0], row, column), text);
	assert_int_equal(table_kind(&book.sheet[0], row, column), kind);
}

/* --- text files ------------------------------------------------------------------------------ */

/* "Nr;Name;Bezirk", "1;Müller;Süd" as different countries and programs save it. */
static void regional_csv_variants_are_read(void **state)
{
	static const struct {
		const char *text;
		size_t len;
		const char *encoding;
	} SAME[] = {
#define TEXT(t) t, sizeof(t) - 1
		{ TEXT("Nr;Name;Bezirk\r\n1;M\xc3\xbcller;S\xc3\xbc"
		       "d\r\n"),
		  NULL },
		{ TEXT("\xef\xbb\xbfNr,Name,Bezirk\n1,M\xc3\xbcller,S\xc3\xbc"
		       "d"),
		  NULL },
		{ TEXT("Nr\tName\tBezirk\r1\tM\xc3\xbcller\tS\xc3\xbc"
		       "d\r"),
		  NULL },
		{ TEXT("Nr;Name;Bezirk\r\n1;M\xfcller;S\xfc"
		       "d\r\n"),
		  NULL },
		{ TEXT("Nr;Name;Bezirk\r\n1;M\x81ller;S\x81"
		       "d\r\n"),
		  "CP850" },
		{ TEXT("Nr;Name;Bezirk\r\n1;Mu\xcc\x88ller;Su\xcc\x88"
		       "d\r\n"),
		  NULL },
		{ TEXT("\"Nr\";\"Name\";\"Bezirk\"\n\n=\"1\"; \"M\xc3\xbcller\" ;S\xc3\xbc"
		       "d\xc2\xa0;;\n"),
		  NULL },
		{ TEXT("\xff\xfeN\0r\0\t\0N\0a\0m\0e\0\t\0B\0e\0z\0i\0r\0k\0"
		       "\n\0001\0\t\0M\0\xfc\0l\0l\0e\0r\0"
		       "\t\0S\0\xfc\0d\0\n\0"),
		  NULL },
		{ TEXT("N\0r\0\t\0N\0a\0m\0e\0\t\0B\0e\0z\0i\0r\0k\0\n\0001\0\t\0M\0\xfc\0l\0l\0e\0r\0"
		       "\t\0S\0\xfc\0d\0\n\0"),
		  "utf-16le" },
#undef TEXT
	};

	for (size_t i = 0; i < sizeof(SAME) / sizeof(SAME[0]); i++) {
		assert_int_equal(read_bytes(SAME[i].text, SAME[i].len, SAME[i].encoding, NULL), ST_OK);
		assert_int_equal(book.sheets, 1);
		assert_int_equal(book.sheet[0].rows, 2);
		assert_int_equal(book.sheet[0].row[1].count, 3);
		assert_cell(0, 2, CELL_TEXT, "Bezirk");
		assert_cell(1, 0, CELL_TEXT, "1");
		assert_cell(1, 1, CELL_TEXT, "M\xc3\xbcller");
		assert_cell(1, 2, CELL_TEXT, "S\xc3\xbc" "d");
		book_free(&book);
	}
}

static void quotes_protect_delimiters_and_newlines(void **state)
{
	static const char TEXT[] = "sep=,\na,\"b, \"\"c\"\"\r\nd\",5\" pipe\n1,2,\n";

	assert_int_equal(read_bytes(TEXT, sizeof(TEXT) - 1, NULL, NULL), ST_OK);
	assert_cell(0, 1, CELL_TEXT, "b, \"c\" d");
	assert_cell(0, 2, CELL_TEXT, "5\" pipe");
	assert_int_equal(book.sheet[0].row[0].number, 2);
	assert_int_equal(book.sheet[0].row[1].count, 2);
	book_free(&book);
}

/* Stray quotation marks in two names must not turn the rows between them into one cell. */
static void an_unclosed_quote_loses_no_rows(void **state)
{
	static const char TEXT[] = "No;Name;Ward\n1;\"Ann;n\n2;Bob;n\n3;\"Cy\";n\n4;Di;n\n";

	assert_int_equal(read_bytes(TEXT, sizeof(TEXT) - 1, NULL, ":2: a quotation mark is not closed"),
	                 ST_FORMAT);
}

/* The marks are balanced, so a naive parser would lose the row of Cy. */
static void two_stray_quotes_lose_no_rows(void **state)
{
	static const char TEXT[] = "No;Name;Ward\n1;Ann;n\n2;\"Bob;n\n3;Cy\";n\n4;Di;n\n";
	static const char LINES[] = "No;Name;Home\n1;Ann;\"High St 1\nTown; North\"\n2;Bob;x\n";

	assert_int_equal(read_bytes(TEXT, sizeof(TEXT) - 1, NULL, ":3: a cell in quotation marks"),
	                 ST_FORMAT);
	assert_int_equal(read_bytes(LINES, sizeof(LINES) - 1, NULL, NULL), ST_OK);
	assert_int_equal(book.sheet[0].rows, 3);
	assert_cell(1, 2, CELL_TEXT, "High St 1 Town; North");
	assert_string_equal(table_shown(&book.sheet[0], 1, 2), "High St 1\nTown; North");
	book_free(&book);
}

/* Each line of these two-line rows has as many commas as a whole row. */
static void an_address_may_have_two_lines(void **state)
{
	static const char *const TEXT[] = {
		"Name,Address\nAnn Lee,\"12 Main St\nSpringfield, IL\"\nBo Kim,x\nCy Roe,y\n",
		"No,Address\n1,\"Main St\nSpringfield,IL\"\n2,x\n3,y\n",
		"Name,Address\nAnn,\"Main St\nSalem,OR\"\nBo,\"Oak Ave\nDayton,OH\"\nCy,y\n",
	};

	for (size_t i = 0; i < sizeof(TEXT) / sizeof(TEXT[0]); i++) {
		assert_int_equal(read_bytes(TEXT[i], strlen(TEXT[i]), NULL, NULL), ST_OK);
		assert_int_equal(book.sheet[0].rows, 4);
		assert_non_null(strchr(table_shown(&book.sheet[0], 1, 1), '\n'));
		book_free(&book);
	}
}

static void decimal_commas_are_not_delimiters(void **state)
{
	static const char TEXT[] = "Nr;Gewicht\n1;12,5\n2;13,5\n3;14,5\n";

	assert_int_equal(read_bytes(TEXT, sizeof(TEXT) - 1, NULL, NULL), ST_OK);
	assert_cell(3, 1, CELL_TEXT, "14,5");
	book_free(&book);
}

static void other_files_are_refused_with_a_reason(void **state)
{
	char wide[600];

	memset(wide, ';', sizeof(wide));
	wide[sizeof(wide) - 1] = 'x';
	assert_int_equal(read_bytes("a;\"b\nc;d\n", 9, NULL, ":1: a quotation mark is not closed"),
	                 ST_FORMAT);
	assert_int_equal(read_bytes("a\xc3\xbc\nb\xfc\n", 7, NULL, ":2: this is not UTF-8"), ST_FORMAT);
	assert_int_equal(read_bytes("a;\xc4\xe0\xf2\xe8\n", 7, NULL, ":1: this is not UTF-8"),
	                 ST_FORMAT); /* Russian */
	assert_int_equal(read_bytes("a\nb", 3, "klingon", "no encoding \"klingon\""), ST_FORMAT);
	assert_int_equal(read_bytes("", 0, NULL, "it is empty"), ST_FORMAT);
	assert_int_equal(read_bytes("%PDF-1.4", 8, NULL, "it is a PDF"), ST_FORMAT);
	assert_int_equal(read_bytes("\xd0\xcf\x11\xe0", 4, NULL, "office document"), ST_FORMAT);
	assert_int_equal(read_bytes("PK\x03\x04 torn", 9, NULL, "it is damaged"), ST_FORMAT);
	assert_int_equal(read_bytes(wide, sizeof(wide), NULL, "the limit is 256 columns"), ST_LIMIT);
	assert_int_equal(read_bytes("\xd0\xcf\x11\xe0 E\0n\0c\0r\0y\0p\0t\0e\0d\0P\0a\0c\0k\0a\0g\0e",
	                            37, NULL, "protected by a password"), ST_FORMAT);
}

/* --- workbooks ------------------------------------------------------------------------------- */

static const char RELATION[] =
	"http://schemas.openxmlformats.org/officeDocument/2006/relationships/";

/* Reads an Excel workbook with this one sheet. */
static enum status read_sheet(const char *sheet, const char *said)
{
	char root[512], relations[1024];
	const struct zip_member parts[] = {
		{ "[Content_Types].xml", "<Types/>" }, { "_rels/.rels", root },
		{ "xl/workbook.xml", "<x:workbook xmlns:x='m' xmlns:r='r'><x:workbookPr/><x:sheets>"
		  "<x:sheet name='Voters' sheetId='1' r:id='rId1'/></x:sheets></x:workbook>" },
		{ "xl/_rels/workbook.xml.rels", relations }, { "xl/worksheets/sheet1.xml", sheet },
		{ "xl/sharedStrings.xml", "<sst><si><t>zero</t></si><si><r><t>o</t></r><r><t>ne</t></r>"
		  "<rPh><t>said</t></rPh></si><si><r><rPr><strike/></rPr><t>gone</t></r></si><si><r><rPr>"
		  "<strike/></rPr><t>old</t></r><r><t> new</t></r></si></sst>" },
		{ "xl/styles.xml", "<s><numFmts><numFmt numFmtId='164' formatCode='0000'/><numFmt "
		  "numFmtId='165' formatCode='d\\.\\ mmm\\ yyyy\\ \"um\"\\ hh:mm'/></numFmts><fonts><font/>"
		  "<font><strike/></font><font><strike val='0'/></font></fonts><cellStyleXfs>"
		  "<xf numFmtId='14'/></cellStyleXfs><cellXfs><xf numFmtId='0'/><xf numFmtId='164'/>"
		  "<xf numFmtId='14'/><xf numFmtId='20'/><xf numFmtId='165'/><xf fontId='1'/>"
		  "<xf fontId='2'/></cellXfs></s>" },
	};
	uint8_t *file;
	size_t len;
	enum status st;

	(void)snprintf(root, sizeof(root), "<R><Relationship Id='a' Type='%sofficeDocument' "
	               "Target='xl/workbook.xml'/></R>", RELATION);
	(void)snprintf(relations, sizeof(relations),
	               "<R><Relationship Id='rId1' Type='%sworksheet' Target='worksheets/sheet1.xml'/>"
	               "<Relationship Id='rId2' Type='%ssharedStrings' Target='/xl/sharedStrings.xml'/>"
	               "<Relationship Id='rId3' Type='%sstyles' Target='styles.xml'/></R>", RELATION,
	               RELATION, RELATION);
	assert_int_equal(zip_make(&file, &len, parts, sizeof(parts) / sizeof(parts[0])), ST_OK);
	st = read_bytes(file, len, NULL, said);
	free(file);
	return st;
}

static void xlsx_cells_are_read_by_type(void **state)
{
	assert_int_equal(read_sheet(
		"<worksheet><sheetData><row r='2'><c r='A2' t='s'><v>1</v></c><c r='C2' s='1'><v>12</v></c>"
		"<c r='D2'><v>12.099999999999999</v></c><c r='E2' s='2'><v>46510</v></c>"
		"<c r='F2' s='3'><v>0.75</v></c><c r='G2' s='4'><v>46510.354166666664</v></c></row>"
		"<row r='4' hidden='1'><c t='inlineStr'><is><t> in_x000D_\nline </t></is></c>"
		"<c><f>A1</f><v>1.25E+2</v></c><c><f>A1</f></c><c t='e'><v>#REF!</v></c>"
		"<c t='str'><f>A1</f><v>word</v></c><c t='b'><v>1</v></c></row></sheetData>"
		"<mergeCells><mergeCell ref='C2:C4'/><mergeCell ref='G2:G9'/></mergeCells></worksheet>",
		NULL), ST_OK);
	assert_string_equal(book.sheet[0].name, "Voters");
	assert_int_equal(book.sheet[0].rows, 2);
	assert_cell(0, 0, CELL_TEXT, "one");
	assert_cell(0, 1, CELL_EMPTY, "");
	assert_cell(0, 2, CELL_NUMBER, "0012");
	assert_cell(0, 3, CELL_NUMBER, "12.1");
	assert_cell(0, 4, CELL_DAY, "2027-05-03");
	assert_cell(0, 5, CELL_TIME, "18:00");
	assert_cell(0, 6, CELL_DAY, "2027-05-03T08:30");
	assert_true(book.sheet[0].row[1].is_hidden);
	assert_cell(1, 0, CELL_TEXT, "in line");
	assert_cell(1, 1, CELL_NUMBER, "125");
	assert_cell(1, 2, CELL_FLAW, "a formula whose value was not saved");
	assert_cell(1, 3, CELL_FLAW, "#REF!");   /* FLAW: an error value */
	assert_cell(1, 4, CELL_TEXT, "word");
	assert_cell(1, 5, CELL_TEXT, "TRUE");
	assert_string_equal(table_text_merged(&book.sheet[0], 1, 6), "2027-05-03T08:30");
	assert_string_equal(table_text_merged(&book.sheet[0], 1, 7), "");
	book_free(&book);
}

/* The formats "A-"000 and "B-"000 distinguish two members with the same number. */
static void a_cell_shows_its_number_as_its_format_says(void **state)
{
	static const char *const SHOWN[][3] = {
		{ "12.5", ".00", "12.50" },
		{ "15", "\"A-\"000", "A-015" }, { "50", "#,##0.00 \"€\"", "50.00 €" },
		{ "0.05", "0%", "5%" }, { "0.125", "0.0%", "12.5%" },
		{ "62.5", "[$€-407] 0.00", "€ 62.50" },
		{ "1234567", "#,##0", "1,234,567" }, { "12345", "000\\ 000", "012 345" },
		{ "120577", "00-00-00", "12-05-77" }, { "-3", "0;(0)", "(3)" }, { "-3", "0.0", "-3.0" },
		{ "0", "0;-0;\"none\"0", "none0" }, { "0.999", "#.##", "1." }, { "1.5", "0.0##", "1.5" },
		{ "9.96", "0.0", "10.0" }, { "7", "\\N\\o\\.0", "No.7" }, { "0", "#", "" },
		{ "1.5", "General", NULL }, { "1.5", "# ?/?", NULL }, { "5", "[<9]0", NULL },
		{ "5", "d.m.", NULL }, { "5", ";;;", NULL },
	};
	char out[FORMAT_SHOWN_BYTES];

	for (size_t i = 0; i < sizeof(SHOWN) / sizeof(SHOWN[0]); i++) {
		bool is_known = format_show(out, SHOWN[i][0], SHOWN[i][1]);

		assert_int_equal(is_known, SHOWN[i][2] != NULL);
		if (is_known)
			assert_string_equal(out, SHOWN[i][2]);
	}
}

/* Secretaries often cross out former members instead of deleting them. */
static void rows_that_are_crossed_out_are_known(void **state)
{
	static const char TEXT[] =
		"<d xmlns:t='t' xmlns:s='s' xmlns:x='x'><s:style s:name='ce1'><s:text-properties "
		"s:text-line-through-style='solid'/></s:style><s:style s:name='ce2'><s:text-properties "
		"s:text-line-through-style='none'/></s:style><t:table><t:table-row><t:table-cell "
		"t:style-name='ce2'><x:p>1</x:p></t:table-cell></t:table-row><t:table-row><t:table-cell "
		"t:style-name='ce1'><x:p>2</x:p></t:table-cell></t:table-row></t:table></d>";
	const struct zip_member content = { "content.xml", TEXT };
	uint8_t *file;
	size_t len;

	assert_int_equal(zip_make(&file, &len, &content, 1), ST_OK);
	assert_int_equal(read_bytes(file, len, NULL, NULL), ST_OK);
	free(file);
	assert_false(book.sheet[0].row[0].is_struck);
	assert_true(book.sheet[0].row[1].is_struck);
	book_free(&book);
	assert_int_equal(read_sheet("<worksheet><row r='1'><c s='6'><v>1</v></c><c s='5'/></row>"
	                            "<row r='2'><c s='5'><v>2</v></c></row></worksheet>", NULL), ST_OK);
	assert_false(book.sheet[0].row[0].is_struck);
	assert_true(book.sheet[0].row[1].is_struck);
	book_free(&book);
	/* Strikethrough on the text instead of the cell, and on a corrected part of a text. */
	assert_int_equal(read_sheet("<worksheet><row r='1'><c t='s'><v>2</v></c><c t='s'><v>0</v></c>"
	                            "</row><row r='2'><c t='s'><v>3</v></c></row></worksheet>", NULL),
	                 ST_OK);
	assert_true(table_is_struck(&book.sheet[0], 0, 0));
	assert_false(table_is_struck(&book.sheet[0], 0, 1));
	assert_false(book.sheet[0].row[1].is_struck);
	book_free(&book);
}

static void assert_strikes(const char *wanted)
{
	char found[16] = "";

	for (unsigned int i = 0; i < book.sheet[0].row[0].count; i++)
		found[i] = table_is_partly_struck(&book.sheet[0], 0, i) ? 'p' :
		           table_is_struck(&book.sheet[0], 0, i) ? 'a' : '-';
	assert_string_equal(found, wanted);
	book_free(&book);
}

/* A run's own font replaces the cell's, which is crossed out in style 5. */
static void text_that_is_partly_crossed_out_is_known(void **state)
{
#define RUN(properties, text) "<r><rPr>" properties "</rPr><t>" text "</t></r>"
#define CELL(style, runs) "<c s='" style "' t='inlineStr'><is>" runs "</is></c>"
#define ODS_CELL(style, text) "<table-cell " style "><p>" text "</p></table-cell>"
	const struct zip_member ods[] = {
		{ "styles.xml", "<d><styles><style name='Gone'><text-properties "
		  "text-line-through-style='solid'/></style></styles></d>" },
		{ "content.xml", "<d><style name='on' parent-style-name='Gone'/><style name='off'>"
		  "<text-properties text-line-through-style='none'/></style><table>"
		  "<table-column default-cell-style-name='on'/><table-row>" ODS_CELL("", "Ada")
		  ODS_CELL("", "<span style-name='on'>Dr.</span> Ada")
		  ODS_CELL("style-name='on'", "Dr. <span style-name='off'>Ada</span>")
		  ODS_CELL("", "<span style-name='on'>Ada</span> ") ODS_CELL("", "Ada")
		  "</table-row></table></d>" },
	};
	uint8_t *file;
	size_t len;

	assert_int_equal(read_sheet("<worksheet><row>"
		CELL("5", RUN("<strike val='true'/>", "Dr.") RUN("<sz/>", " Ada"))
		CELL("0", RUN("<strike val='false'/>", "Ada")) CELL("5", RUN("<sz/>", "Ada"))
		CELL("0", RUN("<strike/>", "Ada") RUN("", " ")) CELL("5", "<t>Ada</t>")
		"<c t='s'><v>3</v></c></row></worksheet>", NULL), ST_OK);
	assert_strikes("p--aap");
	assert_int_equal(zip_make(&file, &len, ods, 2), ST_OK);
	assert_int_equal(read_bytes(file, len, NULL, NULL), ST_OK);
	free(file);
	assert_strikes("appa-");
#undef RUN
#undef CELL
#undef ODS_CELL
}

/* An encrypted OpenDocument file keeps its parts' names, and marks them as encrypted. */
static void an_encrypted_workbook_is_not_called_damaged(void **state)
{
	const struct zip_member parts[] = {
		{ "content.xml", "\x17\x03 nothing that anybody could read" },
		{ "META-INF/manifest.xml", "<m><f><encryption-data/></f></m>" },
	};
	uint8_t *file;
	size_t len;

	assert_int_equal(zip_make(&file, &len, parts, 2), ST_OK);
	assert_int_equal(read_bytes(file, len, NULL, "protected by a password"), ST_FORMAT);
	free(file);
}

static void a_malformed_workbook_is_refused(void **state)
{
	static const char *const BAD[] = {
		"<worksheet><row r='1'><c t='s'><v>4</v></c></row></worksheet>",   /* index out of range */
		"<worksheet><row r='2'/><row r='2'/></worksheet>",
		"<worksheet><c><v>1</v></c></worksheet>",
		"<worksheet><row r='1'>",
		"<!DOCTYPE w [<!ENTITY a 'aaaaaaaa'>]><worksheet>&a;</worksheet>",
	};
	const struct zip_member letter = { "word/document.xml", "<w/>" };
	uint8_t *file;
	size_t len;

	for (size_t i = 0; i < sizeof(BAD) / sizeof(BAD[0]); i++) {
		assert_int_equal(read_sheet(BAD[i], "it is damaged"), ST_FORMAT);
		book_free(&book);
	}
	assert_int_equal(zip_make(&file, &len, &letter, 1), ST_OK);
	assert_int_equal(read_bytes(file, len, NULL, "no readable table"), ST_FORMAT);
	free(file);
}

static enum status count_bytes(void *ctx, const void *bytes, size_t len)
{
	(void)bytes;
	*(size_t *)ctx += len;
	return ST_OK;
}

/* The total unpacked size is bounded, however small the file is. */
static void a_zip_bomb_is_refused(void **state)
{
	char *blanks = malloc(1 << 20);
	struct zip_member bomb = { "a", blanks };
	struct zipped z;
	uint8_t *file;
	size_t len, seen = 0;

	assert_non_null(blanks);
	memset(blanks, ' ', 1 << 20);
	blanks[(1 << 20) - 1] = '\0';
	assert_int_equal(zip_make(&file, &len, &bomb, 1), ST_OK);
	free(blanks);
	assert_true(len < 4096);
	assert_int_equal(zip_begin(&z, file, len, NULL), ST_OK);
	assert_int_equal(z.left, TABLE_GROWTH_FLOOR);
	z.left = 2 << 20;
	assert_int_equal(zip_read(&z, "a", count_bytes, &seen), ST_OK);
	assert_int_equal(zip_read(&z, "a", count_bytes, &seen), ST_OK);
	assert_int_equal(seen, (2 << 20) - 2);
	assert_int_equal(zip_read(&z, "a", count_bytes, &seen), ST_LIMIT);
	zip_end(&z);
	free(file);
}

static void ods_cells_are_read_like_xlsx(void **state)
{
	static const char TEXT[] =
		"<d xmlns:t='t' xmlns:x='x' xmlns:o='o'><t:table t:name='Voters'>"
		"<t:table-row t:number-rows-repeated='2'><t:table-cell o:value-type='string' "
		"t:number-rows-spanned='9'><x:p>a<x:s/><x:span>b</x:span></x:p>"
		"<o:annotation><x:p>no</x:p></o:annotation></t:table-cell>"
		"<t:table-cell o:value-type='float' o:value='12'><o:frame><o:text-box><x:p>see</x:p>"
		"<x:p>below</x:p></o:text-box></o:frame><x:p>0012</x:p></t:table-cell>"
		"<t:table-cell o:value-type='float' o:value='12.5'><x:p>12,5</x:p></t:table-cell>"
		"<t:table-cell o:value-type='date' o:date-value='2027-05-03'><x:p>03.05.27</x:p>"
		"</t:table-cell><t:table-cell o:value-type='time' o:time-value='PT18H00M00S'/>"
		"<t:table-cell o:value-type='string'><x:p>#REF!</x:p></t:table-cell>"
		"<t:table-cell t:number-columns-repeated='16000'/></t:table-row>"
		"<t:table-row t:visibility='filter'><t:covered-table-cell/>"
		"<t:table-cell t:number-columns-repeated='2'><x:p>x</x:p></t:table-cell></t:table-row>"
		"<t:table-row t:number-rows-repeated='1048573'><t:table-cell/></t:table-row></t:table></d>";
	const struct zip_member content = { "content.xml", TEXT };
	uint8_t *file;
	size_t len;

	assert_int_equal(zip_make(&file, &len, &content, 1), ST_OK);
	assert_int_equal(read_bytes(file, len, NULL, NULL), ST_OK);
	free(file);
	assert_int_equal(book.sheet[0].rows, 3);
	for (size_t i = 0; i < 2; i++) {
		assert_cell(i, 0, CELL_TEXT, "a b");
		assert_cell(i, 1, CELL_NUMBER, "0012");
		assert_cell(i, 2, CELL_NUMBER, "12.5");
		assert_cell(i, 3, CELL_DAY, "2027-05-03");
		assert_cell(i, 4, CELL_TIME, "18:00");
		assert_cell(i, 5, CELL_FLAW, "#REF!");
	}
	assert_cell(2, 2, CELL_TEXT, "x");
	assert_true(book.sheet[0].row[2].is_hidden);
	assert_string_equal(table_text_merged(&book.sheet[0], 2, 0), "a b");
	book_free(&book);
}

/* A hidden sheet may hold an outdated list. */
static void a_hidden_sheet_of_an_open_document_is_known(void **state)
{
	static const char TEXT[] =
		"<d xmlns:t='t' xmlns:s='s'><s:style s:name='ta1' s:family='table'><s:table-properties "
		"t:display='true'/></s:style><s:style s:name='ta2' s:family='table'><s:table-properties "
		"t:display='false'/></s:style><t:table t:name='2024' t:style-name='ta2'/>"
		"<t:table t:name='2027' t:style-name='ta1'/></d>";
	const struct zip_member content = { "content.xml", TEXT };
	uint8_t *file;
	size_t len;

	assert_int_equal(zip_make(&file, &len, &content, 1), ST_OK);
	assert_int_equal(read_bytes(file, len, NULL, NULL), ST_OK);
	free(file);
	assert_int_equal(book.sheets, 2);
	assert_true(book.sheet[0].is_hidden);
	assert_false(book.sheet[1].is_hidden);
	book_free(&book);
}

/* --- values ---------------------------------------------------------------------------------- */

static void numbers_are_plain_decimals(void **state)
{
	static const char *const SAME[][2] = {
		{ "0", "0" }, { "-0", "0" }, { "12", "12" }, { "-12.50", "-12.5" }, { "1E-3", "0.001" },
		{ "0.30000000000000004", "0.3" }, { "9.9999999999999996E-1", "1" }, { "1.5e3", "1500" },
		{ "123456789012345678", "123456789012346000" }, { ".5", "0.5" }, { "1E30", NULL },
		{ "1E31", "" }, { "1.2.3", "" }, { "", "" }, { "-", "" }, { "1e", "" }, { "1 ", "" },
	};
	char out[VALUE_BYTES];
	enum cell_kind kind;

	for (size_t i = 0; i < sizeof(SAME) / sizeof(SAME[0]); i++) {
		enum status st = value_number(out, &kind, SAME[i][0], value_display("General"), false);

		if (SAME[i][1] == NULL)
			continue;
		assert_int_equal(st, SAME[i][1][0] == '\0' ? ST_FORMAT : ST_OK);
		assert_string_equal(out, SAME[i][1]);
	}
}

static void both_excel_date_systems_are_read(void **state)
{
	static const struct value_display DAY = { .has_day = true };
	char out[VALUE_BYTES];
	enum cell_kind kind;

	assert_int_equal(value_number(out, &kind, "46510", DAY, false), ST_OK);
	assert_string_equal(out, "2027-05-03");
	assert_int_equal(value_number(out, &kind, "45048", DAY, true), ST_OK);
	assert_string_equal(out, "2027-05-03");
	assert_int_equal(value_number(out, &kind, "-1", DAY, false), ST_RANGE);
	assert_int_equal(value_number(out, &kind, "1E9", DAY, false), ST_RANGE);
	assert_true(value_display("[$-407]d. mmmm yyyy").has_day);
	assert_true(value_display("[h]:mm").has_time);
	assert_true(value_display("mmm").has_day);
	assert_false(value_display("#,##0.00 \"days\"").has_day);
	assert_false(value_display("[Red]0.0").has_day);
	assert_int_equal(value_display("00000").zeros, 5);
	assert_int_equal(value_display("0.00").zeros, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(regional_csv_variants_are_read),
		cmocka_unit_test(quotes_protect_delimiters_and_newlines),
		cmocka_unit_test(an_unclosed_quote_loses_no_rows),
		cmocka_unit_test(two_stray_quotes_lose_no_rows),
		cmocka_unit_test(an_address_may_have_two_lines),
		cmocka_unit_test(text_that_is_partly_crossed_out_is_known),
		cmocka_unit_test(decimal_commas_are_not_delimiters),
		cmocka_unit_test(other_files_are_refused_with_a_reason),
		cmocka_unit_test(xlsx_cells_are_read_by_type),
		cmocka_unit_test(a_cell_shows_its_number_as_its_format_says),
		cmocka_unit_test(rows_that_are_crossed_out_are_known),
		cmocka_unit_test(an_encrypted_workbook_is_not_called_damaged),
		cmocka_unit_test(a_malformed_workbook_is_refused),
		cmocka_unit_test(a_zip_bomb_is_refused),
		cmocka_unit_test(ods_cells_are_read_like_xlsx),
		cmocka_unit_test(a_hidden_sheet_of_an_open_document_is_known),
		cmocka_unit_test(numbers_are_plain_decimals),
		cmocka_unit_test(both_excel_date_systems_are_read),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
