/*
 * xlsx_write.c: writes a minimal XLSX package, with inline strings rather than a shared string
 * table (ECMA-376 part 1, clause 18).
 */
#include "common/table/xlsx_write.h"

#include "common/table/zip.h"
#include "common/text/text.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#define XML "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n"
#define MAIN "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
#define LINKS "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
#define PACKAGE "http://schemas.openxmlformats.org/package/2006/"
#define SHEET_TYPE "application/vnd.openxmlformats-officedocument.spreadsheetml."

enum { WIDTH_LEAST = 8, WIDTH_MOST = 60 };

/* The cell styles (cellXfs) are in the order of enum xlsx_style. */
static const char STYLES[] =
	XML "<styleSheet xmlns=\"" MAIN "\"><fonts count=\"3\"><font><sz val=\"11\"/><name "
	"val=\"Calibri\"/></font><font><b/><sz val=\"11\"/><name val=\"Calibri\"/></font><font><sz "
	"val=\"10\"/><color rgb=\"FF595959\"/><name val=\"Calibri\"/></font></fonts>"
	"<fills count=\"2\"><fill><patternFill patternType=\"none\"/></fill><fill><patternFill "
	"patternType=\"gray125\"/></fill></fills><borders count=\"1\"><border/></borders>"
	"<cellStyleXfs count=\"1\"><xf/></cellStyleXfs><cellXfs count=\"3\"><xf/><xf fontId=\"1\" "
	"applyFont=\"1\"/><xf fontId=\"2\" applyFont=\"1\"/></cellXfs></styleSheet>";

static const char ROOT[] =
	XML "<Relationships xmlns=\"" PACKAGE "relationships\"><Relationship Id=\"r1\" Type=\"" LINKS
	"/officeDocument\" Target=\"xl/workbook.xml\"/></Relationships>";

/* --- cells ----------------------------------------------------------------------------------- */

void xlsx_write_begin(struct xlsx_writer *w)
{
	memset(w, 0, sizeof(*w));
}

void xlsx_write_sheet(struct xlsx_writer *w, const char *name)
{
	struct xlsx_sheet *s = &w->sheet[w->len];

	assert(w->len < XLSX_SHEETS_MAX);
	s->name = name;
	s->row = 1;
	s->column = 1;
	s->out = open_memstream(&s->text, &s->len);
	w->failed = w->failed || s->out == NULL;
	w->len++;
}

/* Advances to the next cell and returns the current sheet, or NULL if memory has run out. */
static struct xlsx_sheet *next_cell(struct xlsx_writer *w, unsigned int width)
{
	struct xlsx_sheet *s = &w->sheet[w->len - 1];

	assert(w->len > 0);
	if (w->failed)
		return NULL;
	if (s->column == 1)
		(void)fprintf(s->out, "<row r=\"%u\">", s->row);
	if (s->column <= XLSX_WIDTHS_MAX && s->width[s->column - 1] < width)
		s->width[s->column - 1] = width;
	s->column++;
	return s;
}

/* Prints the current cell's reference, such as "A1".  Supports columns up to ZZ. */
static void print_ref(const struct xlsx_sheet *s)
{
	uint32_t column = s->column - 1;

	if (column > 26)
		(void)fputc((int)('A' + (column - 1) / 26 - 1), s->out);
	(void)fprintf(s->out, "%c%u", (int)('A' + (column - 1) % 26), s->row);
}

static void write_escaped(FILE *out, const char *text)
{
	static const char HYPHEN[] = "\u00ad";

	for (; *text != '\0'; text++)
		switch (*text) {
		case '&':
			(void)fputs("&amp;", out);
			break;
		case '<':
			(void)fputs("&lt;", out);
			break;
		case '>':
			(void)fputs("&gt;", out);
			break;
		case '"':
			(void)fputs("&quot;", out);
			break;
		case '_': /* readers take _x000D_ for the character with that code */
			(void)fputs(text[1] == 'x' && strspn(text + 2, "0123456789abcdefABCDEF") == 4 &&
			            text[6] == '_' ? "_x005F_" : "_", out);
			break;
		default:
			if (strncmp(text, HYPHEN, strlen(HYPHEN)) == 0)
				text += strlen(HYPHEN) - 1;
			else if ((unsigned char)*text >= ' ' || *text == '\n' || *text == '\t')
				(void)fputc(*text, out);
		}
}

void xlsx_write_styled(struct xlsx_writer *w, enum xlsx_style style, const char *text)
{
	struct xlsx_sheet *s = next_cell(w, style == XLSX_REMARK ? 0 :
	                                 (unsigned int)text_width(text, strlen(text)));

	if (s == NULL || text[0] == '\0')
		return;
	(void)fputs("<c r=\"", s->out);
	print_ref(s);
	(void)fprintf(s->out, "\" t=\"inlineStr\" s=\"%d\"><is><t xml:space=\"preserve\">", (int)style);
	write_escaped(s->out, text);
	(void)fputs("</t></is></c>", s->out);
}

void xlsx_write_text(struct xlsx_writer *w, const char *text)
{
	xlsx_write_styled(w, w->sheet[w->len - 1].row == 1 ? XLSX_HEADING : XLSX_PLAIN, text);
}

void xlsx_write_decimal(FILE *out, uint64_t value, unsigned int decimals)
{
	uint64_t unit = 1;

	for (unsigned int i = 0; i < decimals; i++)
		unit *= 10;
	(void)fprintf(out, "%llu", (unsigned long long)(value / unit));
	if (decimals > 0)
		(void)fprintf(out, ".%0*llu", (int)decimals, (unsigned long long)(value % unit));
}

void xlsx_write_number(struct xlsx_writer *w, uint64_t value, unsigned int decimals)
{
	struct xlsx_sheet *s = next_cell(w, WIDTH_LEAST);

	if (s == NULL)
		return;
	(void)fputs("<c r=\"", s->out);
	print_ref(s);
	(void)fputs("\"><v>", s->out);
	xlsx_write_decimal(s->out, value, decimals);
	(void)fputs("</v></c>", s->out);
}

void xlsx_write_row_end(struct xlsx_writer *w)
{
	struct xlsx_sheet *s = &w->sheet[w->len - 1];

	if (!w->failed && s->column > 1)
		(void)fputs("</row>", s->out);
	s->row++;
	s->column = 1;
}

/* --- the workbook ---------------------------------------------------------------------------- */

struct parts {
	char *text[XLSX_SHEETS_MAX + 3];
	char name[XLSX_SHEETS_MAX + 3][48];
	struct zip_member member[XLSX_SHEETS_MAX + 5];
	size_t texts, len;
};

static FILE *part_begin(struct parts *p, const char *name, size_t *len)
{
	FILE *out = open_memstream(&p->text[p->texts], len);

	(void)snprintf(p->name[p->texts], sizeof(p->name[0]), "%s", name);
	if (out != NULL)
		(void)fputs(XML, out);
	return out;
}

static bool part_end(struct parts *p, FILE *out)
{
	if (fclose(out) != 0)
		return false;
	p->member[p->len++] = (struct zip_member){ p->name[p->texts], p->text[p->texts] };
	p->texts++;
	return true;
}

static bool add_types(struct parts *p, const struct xlsx_writer *w)
{
	size_t len;
	FILE *out = part_begin(p, "[Content_Types].xml", &len);

	if (out == NULL)
		return false;
	(void)fputs("<Types xmlns=\"" PACKAGE "content-types\"><Default Extension=\"rels\" "
	            "ContentType=\"application/vnd.openxmlformats-package.relationships+xml\"/>"
	            "<Override PartName=\"/xl/workbook.xml\" ContentType=\"" SHEET_TYPE
	            "sheet.main+xml\"/><Override PartName=\"/xl/styles.xml\" ContentType=\"" SHEET_TYPE
	            "styles+xml\"/>", out);
	for (size_t i = 1; i <= w->len; i++)
		(void)fprintf(out, "<Override PartName=\"/xl/worksheets/sheet%zu.xml\" ContentType=\""
		              SHEET_TYPE "worksheet+xml\"/>", i);
	(void)fputs("</Types>", out);
	return part_end(p, out);
}

static bool add_workbook(struct parts *p, const struct xlsx_writer *w)
{
	size_t len;
	FILE *out = part_begin(p, "xl/workbook.xml", &len);

	if (out == NULL)
		return false;
	(void)fputs("<workbook xmlns=\"" MAIN "\" xmlns:r=\"" LINKS "\"><sheets>", out);
	for (size_t i = 0; i < w->len; i++) {
		(void)fputs("<sheet name=\"", out);
		write_escaped(out, w->sheet[i].name);
		(void)fprintf(out, "\" sheetId=\"%zu\" r:id=\"r%zu\"/>", i + 1, i + 1);
	}
	(void)fputs("</sheets></workbook>", out);
	if (!part_end(p, out) || (out = part_begin(p, "xl/_rels/workbook.xml.rels", &len)) == NULL)
		return false;
	(void)fputs("<Relationships xmlns=\"" PACKAGE "relationships\">", out);
	for (size_t i = 1; i <= w->len; i++)
		(void)fprintf(out, "<Relationship Id=\"r%zu\" Type=\"" LINKS "/worksheet\" "
		              "Target=\"worksheets/sheet%zu.xml\"/>", i, i);
	(void)fprintf(out, "<Relationship Id=\"r%zu\" Type=\"" LINKS "/styles\" "
	              "Target=\"styles.xml\"/></Relationships>", w->len + 1);
	return part_end(p, out);
}

static bool add_sheet(struct parts *p, const struct xlsx_sheet *s, size_t number)
{
	char name[48];
	size_t len;
	FILE *out;

	(void)snprintf(name, sizeof(name), "xl/worksheets/sheet%zu.xml", number);
	if ((out = part_begin(p, name, &len)) == NULL)
		return false;
	(void)fputs("<worksheet xmlns=\"" MAIN "\"><sheetViews><sheetView workbookViewId=\"0\"><pane "
	            "ySplit=\"1\" topLeftCell=\"A2\" activePane=\"bottomLeft\" state=\"frozen\"/>"
	            "</sheetView></sheetViews><cols>", out);
	for (size_t i = 0; i < XLSX_WIDTHS_MAX; i++) {
		unsigned int width = s->width[i] < WIDTH_LEAST ? WIDTH_LEAST :
		                     s->width[i] > WIDTH_MOST ? WIDTH_MOST : s->width[i];

		(void)fprintf(out, "<col min=\"%zu\" max=\"%zu\" width=\"%u\" customWidth=\"1\"/>", i + 1,
		              i + 1, width + 2);
	}
	(void)fprintf(out, "</cols><sheetData>%s</sheetData></worksheet>", s->text);
	return part_end(p, out);
}

static bool add_all(struct parts *p, const struct xlsx_writer *w)
{
	if (!add_types(p, w))
		return false;
	p->member[p->len++] = (struct zip_member){ "_rels/.rels", ROOT };
	p->member[p->len++] = (struct zip_member){ "xl/styles.xml", STYLES };
	if (!add_workbook(p, w))
		return false;
	for (size_t i = 0; i < w->len; i++)
		if (!add_sheet(p, &w->sheet[i], i + 1))
			return false;
	return true;
}

enum status xlsx_write_end(struct xlsx_writer *w, uint8_t **out, size_t *out_len)
{
	struct parts p = { .texts = 0 };
	enum status st = ST_NO_MEMORY;

	*out = NULL;
	for (size_t i = 0; i < w->len; i++)
		if (w->sheet[i].out != NULL && fclose(w->sheet[i].out) != 0)
			w->failed = true;
	if (!w->failed && add_all(&p, w))
		st = zip_make(out, out_len, p.member, p.len);
	for (size_t i = 0; i < sizeof(p.text) / sizeof(p.text[0]); i++)
		free(p.text[i]);
	for (size_t i = 0; i < w->len; i++)
		free(w->sheet[i].text);
	return st;
}
