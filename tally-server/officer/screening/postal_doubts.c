/*
 * postal_doubts.c: checks each address for missing parts, and against the cells that it leaves out.
 */
#include "tally-server/officer/screening/postal_doubts.h"

#include "tally-server/officer/register/emails.h"
#include "tally-server/officer/register/heading.h"
#include "tally-server/officer/register/name_columns.h"

#include <stdio.h>
#include <string.h>

enum { SAMPLE_ROWS = 200, CODE_DIGITS = 5 };

static const char DIGITS[] = "0123456789";

/* The lists of phrases are those of heading_find. */
static bool is_like_address(const char *text)
{
	static const char BESIDE_NUMBER[] =
		" st | street | rd | road | ave | avenue | lane | ln | drive | way | close | court | box "
		"| apt | flat | suite |strasse |str |weg |gasse |platz | postfach | rue | chemin | bp "
		"| calle | via |straat |laan |gatan |vagen |vej | ul | rua ";
	char words[HEADING_WORDS_BYTES];

	heading_words(words, text);
	return heading_find(words, " c o | chez | z hd ", NULL) > 0 ||
	       (strpbrk(text, DIGITS) != NULL && heading_find(words, BESIDE_NUMBER, NULL) > 0);
}

static bool holds_addresses(const struct voters *v, uint32_t column)
{
	size_t filled = 0, alike = 0;

	for (size_t row = v->columns.first; row < v->rows && filled < SAMPLE_ROWS; row++) {
		const char *text = table_text(v->table, row, column);

		filled += text[0] != '\0';
		alike += text[0] != '\0' && is_like_address(text);
	}
	return 3 * alike > filled;
}

/* "Apt 2" is no house number, but "Apt 2, 11 Oak St" has one. */
static bool has_house_number(const char *text)
{
	char words[HEADING_WORDS_BYTES];
	size_t at;

	heading_words(words, text);
	if (heading_find(words, " apt | apartment | flat | suite | unit | whg | wohnung ", &at) > 0 &&
	    at == 0) {
		text += strcspn(text, DIGITS);
		return strchr(text, ' ') != NULL;
	}
	return strpbrk(text, DIGITS) != NULL;
}

/* An unknown column between two parts of the address is probably a part too. */
static bool is_unused_part(const struct postal_doubts *d, uint32_t column)
{
	static const char STEMS[] =
		"zusatz|street|strasse|straat| house |housen|building|premise| batiment | floor "
		"| etage | co | careof |apartment| suite | bus |postcode|country|province";
	const struct postal_columns *used = &d->postal->first;
	const struct voters *v = d->v;
	const enum postal_part part = postal_part_of(v->table, &v->columns, column);
	bool is_after = false, is_before = false;
	char title[TABLE_PLACE_BYTES], words[HEADING_WORDS_BYTES];

	for (unsigned int i = 0; i < used->count; i++) {
		if (used->column[i] == column || (part == POSTAL_COUNTRY && used->part[i] == part))
			return false;
		is_after = is_after || (used->column[i] < column && column - used->column[i] <= 2);
		is_before = is_before || (used->column[i] > column && used->column[i] - column <= 2);
	}
	if (column == v->columns.at[COLUMN_NUMBER] && is_after && (is_before || part == POSTAL_HOUSE))
		return true;
	if (columns_is_used(&v->columns, column) || emails_are_in(v->table, v->columns.first, column))
		return false;
	columns_title(title, v->table, &v->columns, column);
	heading_words(words, title);
	if (used->count > 0 && heading_find(words, "emergency|notfall|urgence", NULL) > 0)
		return false;
	if (is_after && strcmp(words, " state ") == 0)
		return true;
	return part < POSTAL_FLAT || (is_after && (is_before || part == POSTAL_FLAT)) ||
	       heading_find(words, STEMS, NULL) > 0 || holds_addresses(v, column);
}

void postal_doubts_begin(struct postal_doubts *d, const struct voters *v, const struct postal *p)
{
	const unsigned int width = columns_width(v->table);

	*d = (struct postal_doubts){ .v = v, .postal = p, .has_columns = p->first.count > 0 };
	for (uint32_t column = 0; column < width; column++) {
		d->is_unused[column] = is_unused_part(d, column);
		d->has_columns = d->has_columns || d->is_unused[column];
	}
	for (unsigned int i = 0; i < p->first.count; i++)
		for (size_t row = 0; p->first.part[i] == POSTAL_CODE && row < v->rows; row++)
			if (strspn(table_shown(v->table, row, p->first.column[i]), DIGITS) == CODE_DIGITS)
				d->has_long_codes = true;
}

/* Returns the flaw that the address's own columns show, or NULL. */
static const char *flaw_of(const struct postal_doubts *d, size_t row, const char *address)
{
	const struct postal_columns *c = postal_columns_of(d->postal, d->v->table, row);
	bool has[POSTAL_UNKNOWN + 1] = { false }, has_street = false, has_number = false;

	if (address[0] == '\0')
		return FAULT_TEXT("no postal address was found");
	for (unsigned int i = 0; i < c->count; i++) {
		const char *text = table_shown(d->v->table, row, c->column[i]);
		const enum postal_part part = c->part[i];
		const bool is_local = (part > POSTAL_CARE_OF && part < POSTAL_CODE) || part >= POSTAL_FLAT;

		if (text[0] == '\0' && (part == POSTAL_CODE || part == POSTAL_TOWN))
			return FAULT_TEXT("the town or the postcode seems to be missing");
		if (part == POSTAL_CODE && d->has_long_codes && strlen(text) < CODE_DIGITS &&
		    text[strspn(text, DIGITS)] == '\0')
			return FAULT_TEXT("the postcode may have lost a zero at its start");
		has[part] = has[part] || text[0] != '\0';
		has_street = has_street || (is_local && part != POSTAL_HOUSE && text[0] != '\0');
		has_number = has_number || (is_local && has_house_number(text));
	}
	if (!has_street || !has_number)
		return FAULT_TEXT("the street or the house number seems to be missing");
	address += strcspn(address, "|,");
	if (strpbrk(address, DIGITS) == NULL || address[strspn(address, "0123456789|- ")] == '\0' ||
	    (has[POSTAL_CODE] && !has[POSTAL_TOWN] && has[POSTAL_REGION]))
		return FAULT_TEXT("the town or the postcode seems to be missing");
	return NULL;
}

/* A single letter may be a part, as in "11 N Oak St". */
static bool is_blank(const char *text)
{
	return strlen(text) != 1 && heading_answer(text) == HEADING_ANSWER_NO;
}

bool postal_doubts_check(char out[static FINDING_BYTES], const struct postal_doubts *d, size_t row)
{
	const struct postal *p = d->postal;
	const struct table *t = d->v->table;
	char address[POSTAL_BYTES], title[TABLE_PLACE_BYTES];
	const char *flaw;

	out[0] = '\0';
	if (p->corrected != NULL && p->corrected[row] != NULL)
		return false;
	postal_get(address, p, t, row);
	for (uint32_t i = 0; i < t->row[row].count; i++) {
		if (!d->is_unused[i] || (p->is_of_other[i] && p->is_for_post) ||
		    is_blank(table_text(t, row, i)) ||
		    name_columns_has_words(address, table_shown(t, row, i)))
			continue;
		columns_title(title, t, &d->v->columns, i);
		(void)snprintf(out, FINDING_BYTES, fault_word("the postal address leaves out the column "
		               "\"%s\""), title);
		return true;
	}
	if ((flaw = flaw_of(d, row, address)) != NULL)
		(void)snprintf(out, FINDING_BYTES, "%s", fault_word(flaw));
	return flaw != NULL;
}
