/*
 * xlsx_strings.c: reads an Excel workbook's shared string table, and tracks strikethrough in rich
 * text (ECMA-376 part 1, 18.4).
 */
#include "common/table/xlsx_parts.h"

#include "common/text/number.h"

#include <stdlib.h>
#include <string.h>

_Static_assert(TABLE_TEXT_BYTES <= 1ULL << (32 - XLSX_RUN_BITS), "offsets leave room for the runs");

void xlsx_runs_begin(struct xlsx_runs *r, const char *name, xml_attributes attributes)
{
	if (xml_is(name, "si") || xml_is(name, "c"))
		*r = (struct xlsx_runs){ .now = XLSX_RUN_INHERITS };
	else if (xml_is(name, "r"))
		r->now = XLSX_RUN_INHERITS;
	else if (xml_is(name, "rPr"))
		r->now = STRIKE_NONE;
	else if (xml_is(name, "strike"))
		r->now = xml_boolean(attributes, "val", true) ? STRIKE_ALL : STRIKE_NONE;
}

void xlsx_runs_text(struct xlsx_runs *r, const char *text, size_t len)
{
	if (cell_text_is_visible(text, len))
		r->seen |= r->now;
}

enum cell_strike xlsx_runs_strike(unsigned int seen, bool is_cell_struck)
{
	if (seen == 0 || (seen & XLSX_RUN_INHERITS) != 0)
		seen |= is_cell_struck ? STRIKE_ALL : STRIKE_NONE;
	return (enum cell_strike)(seen & STRIKE_PART);
}

struct reading {
	struct xlsx_strings *s;
	struct table_usage *usage;
	struct cell_text text;
	bool is_text;                        /* inside <t> */
	unsigned int phonetic;               /* inside <rPh>, a pronunciation hint that is ignored */
	struct xlsx_runs runs;
};

/* Makes space for one more string of len bytes, and for its index entry. */
static enum status grow(struct xlsx_strings *s, struct table_usage *usage, size_t len)
{
	if (s->len + len >= TABLE_TEXT_BYTES)
		return table_limit_exceeded(usage, TABLE_LIMIT_TEXT);
	if (s->count + 2 > TABLE_CELLS_MAX)
		return table_limit_exceeded(usage, TABLE_LIMIT_CELLS);
	if (s->text == NULL || s->len + len > s->text_cap) {
		size_t wanted = 2 * (s->text_cap + len) + 1024;
		size_t cap = wanted < TABLE_TEXT_BYTES ? wanted : (size_t)TABLE_TEXT_BYTES;
		char *bigger = realloc(s->text, cap);

		if (bigger == NULL)
			return ST_NO_MEMORY;
		s->text = bigger;
		s->text_cap = cap;
	}
	if (s->count + 2 > s->cap) {
		size_t cap = 2 * s->cap + 256;
		uint32_t *bigger = realloc(s->at, cap * sizeof(*bigger));

		if (bigger == NULL)
			return ST_NO_MEMORY;
		s->at = bigger;
		s->cap = cap;
	}
	return ST_OK;
}

static enum status begin(void *ctx, const char *name, xml_attributes attributes)
{
	struct reading *r = ctx;

	if (xml_is(name, "si"))
		r->text.len = 0;
	xlsx_runs_begin(&r->runs, name, attributes);
	r->phonetic += xml_is(name, "rPh");
	r->is_text = xml_is(name, "t") && r->phonetic == 0;
	return ST_OK;
}

static enum status end(void *ctx, const char *name)
{
	struct reading *r = ctx;
	struct xlsx_strings *s = r->s;
	enum status st;

	r->is_text = false;
	r->phonetic -= xml_is(name, "rPh");
	if (!xml_is(name, "si"))
		return ST_OK;
	cell_text_unescape(&r->text);
	if ((st = grow(s, r->usage, r->text.len)) != ST_OK)
		return st;
	memcpy(s->text + s->len, r->text.text, r->text.len);
	s->at[s->count++] = (uint32_t)s->len << XLSX_RUN_BITS | r->runs.seen;
	s->len += r->text.len;
	s->at[s->count] = (uint32_t)s->len << XLSX_RUN_BITS;
	return ST_OK;
}

static enum status text(void *ctx, const char *bytes, size_t len)
{
	struct reading *r = ctx;

	if (!r->is_text)
		return ST_OK;
	xlsx_runs_text(&r->runs, bytes, len);
	return cell_text_add(&r->text, bytes, len);
}

enum status xlsx_strings_read(struct xlsx_strings *s, struct zipped *z, const char *name)
{
	struct reading r = { .s = s, .usage = z->usage,
	                     .text = { .text = malloc(TABLE_CELL_BYTES + 1) } };
	const struct xml_reader reader = { begin, end, text, &r };
	enum status st = r.text.text == NULL ? ST_NO_MEMORY : book_walk(z, name, &reader);

	free(r.text.text);
	return st;
}

enum status xlsx_strings_at(const struct xlsx_strings *s, const char **out, size_t *len,
                            unsigned int *runs, const char *number)
{
	uint64_t at;

	if (s->count == 0 || number_decode(&at, number, strlen(number), s->count - 1) != ST_OK)
		return ST_FORMAT;
	*runs = s->at[at] & ((1U << XLSX_RUN_BITS) - 1);
	*out = s->text + (s->at[at] >> XLSX_RUN_BITS);
	*len = (s->at[at + 1] >> XLSX_RUN_BITS) - (s->at[at] >> XLSX_RUN_BITS);
	return ST_OK;
}
