/*
 * form_cells.c: helpers that read the cells of an election form, find its headings, and record
 * errors with their location.
 */
#include "tally-server/officer/form/form_impl.h"

#include "common/text/clean.h"
#include "common/text/number.h"
#include "common/text/text.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void form_mistake(const struct form_reading *r, const char *format, ...)
{
	char place[TABLE_PLACE_BYTES], words[FINDING_BYTES];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(words, sizeof(words), fault_word(format), args);
	va_end(args);
	table_place(place, r->t, r->row, r->column);
	findings_mistake(&r->f->found, r->t->row[r->row].number, place, "%s: %s", r->t->name, words);
}

/* Any words but a citation may be a condition, as in "no (except the chair)". */
void form_note_brackets(const struct form_reading *r, const char *text)
{
	const char *brackets = strpbrk(text, "([");
	struct written_rule rule;
	struct fault ignored;

	if (brackets == NULL)
		return;
	if (rule_read(&rule, brackets, RULE_OF_MAJORITY, &ignored) == ST_OK && rule.parts == 0)
		form_note_remark(r, brackets);
	else
		form_mistake(r, "\"%s\" cannot be applied. If it is only a remark, delete it", brackets);
}

void form_check_strikes(struct form_reading *r)
{
	for (r->row = 0; r->row < r->t->rows; r->row++)
		for (r->column = 0; r->column < r->t->row[r->row].count; r->column++)
			if (table_is_partly_struck(r->t, r->row, r->column))
				form_mistake(r, "part of \"%s\" is crossed out.  Delete that part, or remove the "
				             "line through it", table_text(r->t, r->row, r->column));
}

void form_check_not_struck(const struct form_reading *r)
{
	if (table_is_struck(r->t, r->row, r->column))
		form_mistake(r, "\"%s\" is crossed out.  Delete it, or remove the line through it",
		             table_text(r->t, r->row, r->column));
}

void form_refuse_date(const struct form_reading *r, const char *text)
{
	form_mistake(r, "the spreadsheet has turned this into a date: %s.  Format the cell as text "
	             "and type it again", text);
}

const char *form_cell_text(const struct form_reading *r)
{
	const char *text = table_text(r->t, r->row, r->column);
	const char *shown = table_shown(r->t, r->row, r->column);

	switch (table_kind(r->t, r->row, r->column)) {
	case CELL_EMPTY:
	case CELL_TEXT:
		return text;   /* without line breaks */
	case CELL_NUMBER:
		return shown;
	case CELL_DAY:
	case CELL_TIME:
		if (shown != text)
			return shown;
		form_refuse_date(r, text);
		return "";
	case CELL_FLAW:
		form_mistake(r, "this cell does not contain text: %s", text);
		return "";
	}
	return "";
}

static const char *keep_text(const struct form_reading *r, const char *given, int max_bytes,
                             enum text_flaw (*flaw_of)(const char *text, size_t len, size_t *at))
{
	char *clean = clean_copy(given), quote[CLEAN_QUOTE_BYTES];
	const char *text = clean == NULL ? given : clean, *copy = "";
	const enum text_flaw flaw = flaw_of(text, strlen(text), NULL);

	if (strlen(text) > (size_t)max_bytes)
		form_mistake(r, "this text is too long: the limit is %d bytes", max_bytes);
	else if (flaw != TEXT_FINE)
		form_mistake(r, "this text %s: \"%s\"", fault_word(text_flaw_phrase(flaw)),
		             clean_quote(quote, text) > 0 ? quote : text);
	else
		copy = arena_text(&r->f->plan.arena, text);
	free(clean);
	return copy == NULL ? "" : copy;
}

const char *form_keep(const struct form_reading *r, const char *text)
{
	return keep_text(r, text, LIMIT_TEXT_BYTES, text_flaw);
}

const char *form_keep_long(const struct form_reading *r)
{
	const char *text = table_shown(r->t, r->row, r->column);

	/* Long texts need election format 5, which an election for Belenios cannot use. */
	if (r->f->for_belenios || table_kind(r->t, r->row, r->column) != CELL_TEXT)
		return form_keep(r, form_cell_text(r));
	return keep_text(r, text, MANIFEST_LONG_TEXT_BYTES, text_long_flaw);
}

void form_keep_number(const struct form_reading *r, uint32_t *out, const char *text, uint32_t max)
{
	uint64_t value;

	if (number_decode(&value, text, strlen(text), max) == ST_OK && value > 0)
		*out = (uint32_t)value;
	else
		form_mistake(r, "\"%s\" is not a number from 1 to %u", text, max);
}

void form_keep_yes(const struct form_reading *r, bool *out, const char *text)
{
	if (form_yes(out, text) != ST_OK)
		form_mistake(r, "\"%s\": write yes or no", text);
	else
		form_note_brackets(r, text);
}

const char *form_next(char out[static FOLD_BYTES], const char **at)
{
	size_t len;

	*at += strspn(*at, ",;\n ");
	if (**at == '\0')
		return NULL;
	len = strcspn(*at, ",;\n");
	(void)snprintf(out, FOLD_BYTES, "%.*s", (int)len, *at);
	*at += len;
	for (len = strlen(out); len > 0 && out[len - 1] == ' '; len--)
		out[len - 1] = '\0';
	return out;
}

uint16_t form_language_of(const struct plan *p, const char *folded)
{
	const char *in = strstr(folded, " in ");
	char tag[LIMIT_LANGUAGE_BYTES + 1];

	if (in == NULL)
		return 0;
	if (form_language(tag, in + 4) != ST_OK)
		return LIMIT_LANGUAGES;
	for (uint16_t i = 0; i < p->languages; i++)
		if (strcmp(p->language[i], tag) == 0)
			return i;
	return LIMIT_LANGUAGES;
}

bool form_asks(const char *folded, const char *question)
{
	size_t len = strlen(question);

	return strncmp(folded, question, len) == 0 &&
	       (folded[len] == '\0' || strncmp(folded + len, " in ", 4) == 0);
}

bool form_has_heading(const struct table *t, const char *word, size_t *row)
{
	for (*row = 0; *row < t->rows && *row < 10; (*row)++)
		if (form_column_of(t, *row, word) != TABLE_COLUMNS_MAX)
			return true;
	return false;
}

unsigned int form_column_of(const struct table *t, size_t heading, const char *word)
{
	char folded[FOLD_BYTES];

	for (unsigned int i = 0; i < t->row[heading].count; i++) {
		form_word(folded, table_text(t, heading, i));
		if (strcmp(folded, word) == 0)
			return i;
	}
	return TABLE_COLUMNS_MAX;
}
