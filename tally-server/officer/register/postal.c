/*
 * postal.c: recognises the parts of a postal address. Countries order the parts of a line
 * differently, so each line follows the order of the list's columns.
 */
#include "tally-server/officer/register/postal.h"

#include "common/text/fold.h"
#include "common/text/text.h"
#include "tally-server/officer/register/emails.h"
#include "tally-server/officer/register/heading.h"

#include <stdio.h>
#include <string.h>

enum part { STREET, HOUSE, SECOND, THIRD, POSTCODE, TOWN, REGION, COUNTRY, FLAT, UNKNOWN };
enum { NEARBY_ROWS = 30 };

static const struct {
	unsigned int line;
	const char *headings;
} PARTS[] = {
	[STREET] = { 0, "|street address|postal address|address 1|address1|address line 1|street 1"
	                "|strasse und hausnummer|strasse hausnummer|strasse nr|postanschrift"
	                "|adresse postale|adresse 1|direccion postal|" },
	[HOUSE] = { 0, "|no|nr|n°|numero|house number|house no|hausnummer|hausnr|haus nr|huisnummer"
	               "|civico|nr domu|" },
	[SECOND] = { 1, "|address 2|address2|address line 2|street 2|supplemental address 1"
	                "|adresszusatz|adresse 2|complement d adresse|" },
	[THIRD] = { 2, "|address 3|address3|address line 3|street 3|supplemental address 2|" },
	[POSTCODE] = { 3, "|postcode|post code|postal code|zip|zip code|zipcode|zip postal code|plz"
	                  "|postleitzahl|code postal|cp|npa|codigo postal|cap|cep|kod pocztowy"
	                  "|postnummer|" },
	[TOWN] = { 3, "|town|city|town city|suburb|ort|wohnort|stadt|plz ort|ville|commune|localite"
	              "|ciudad|localidad|poblacion|woonplaats|plaats|citta|comune|miejscowosc|miasto"
	              "|localidade|cidade|postort|" },
	[REGION] = { 3, "|state|province|state province|county|provincia|" },
	[COUNTRY] = { 4, "|country|country region|land|pays|pais|paese|kraj|" },
	[FLAT] = { 5, "|flat|flat no|flat number|apartment|apt|unit|whg|wohnung|appartement|piso|" },
	[UNKNOWN] = { 5, "" },
};

static enum part part_of(const struct table *t, const struct columns *c, uint32_t column)
{
	static const char *const PREFIXES[] = { "home ", "mailing ", "primary ", "address 1 ", NULL };
	char folded[FOLD_BYTES];
	const char *words = folded;
	enum part part = STREET;
	unsigned int rank;

	fold_words(folded, c->heading == SIZE_MAX ? "" : table_text(t, c->heading, column));
	for (const char *const *prefix = PREFIXES; *prefix != NULL; prefix++)
		words += strncmp(words, *prefix, strlen(*prefix)) == 0 ? strlen(*prefix) : 0;
	while (part < UNKNOWN && !heading_is_in(PARTS[part].headings, words))
		part++;
	return heading_read(&rank, words) == HEADING_STREET ? STREET : part;
}

bool postal_add(struct postal *p, const struct table *t, const struct columns *c, uint32_t column)
{
	const enum part part = part_of(t, c, column);

	if (p->count == POSTAL_COLUMNS_MAX)
		return false;
	p->is_same_line[p->count] = p->count > 0 && part < FLAT &&
		PARTS[part].line == PARTS[part_of(t, c, p->column[p->count - 1])].line;
	p->column[p->count++] = column;
	return true;
}

/* "No." and "State" have other meanings too, so they count only beside the rest of their line. */
static bool is_in_place(const struct table *t, const struct columns *c, uint32_t column,
                        enum part part)
{
	return (part != HOUSE && part != REGION) ||
	       (column > 0 && PARTS[part_of(t, c, column - 1)].line == PARTS[part].line) ||
	       PARTS[part_of(t, c, column + 1)].line == PARTS[part].line;
}

void postal_detect(struct postal *p, const struct table *t, const struct columns *c)
{
	const unsigned int width = columns_width(t);
	bool has[UNKNOWN] = { false };

	for (unsigned int line = 0; line < PARTS[UNKNOWN].line; line++)
		for (uint32_t i = 0; i < width; i++) {
			const enum part part = part_of(t, c, i);

			if (part != UNKNOWN && PARTS[part].line == line && !has[part] &&
			    i != c->at[COLUMN_NUMBER] && i != c->at[COLUMN_EMAIL] &&
			    is_in_place(t, c, i, part) && !emails_are_in(t, c->first, i))
				has[part] = postal_add(p, t, c, i);
		}
	if (!has[STREET])
		p->count = 0;
	for (uint32_t i = 0; i < width && p->count > 0; i++)
		if (part_of(t, c, i) == FLAT) {
			p->flat_heading = table_text(t, c->heading, i);
			p->flat_column = i;
		}
}

/* An address needs the flat's number if several other flats share it. Otherwise it already has the
 * number, or belongs to an owner who lives elsewhere. */
static bool needs_flat(const struct postal *p, const struct table *t, size_t row)
{
	const char *flat = table_text(t, row, p->flat_column);
	const size_t end = row + NEARBY_ROWS < t->rows ? row + NEARBY_ROWS : t->rows;
	unsigned int others = 0;

	for (size_t i = row > NEARBY_ROWS ? row - NEARBY_ROWS : 0; i < end; i++) {
		bool is_neighbour = strcmp(table_text(t, i, p->flat_column), flat) != 0;

		for (const uint32_t *k = p->column; is_neighbour && k < p->column + p->count; k++)
			is_neighbour = strcmp(table_text(t, i, *k), table_text(t, row, *k)) == 0;
		others += is_neighbour;
	}
	return others > 1 && flat[0] != '\0' && table_text(t, row, p->column[0])[0] != '\0';
}

void postal_get(char out[static POSTAL_BYTES], const struct postal *p, const struct table *t,
                size_t row)
{
	bool is_same_line = false;
	size_t len = 0;

	if (p->flat_heading != NULL && needs_flat(p, t, row)) {
		const char *flat = table_shown(t, row, p->flat_column);

		if (strcspn(flat, "0123456789") < 2)   /* "4" or "B4", but not "Flat 4" */
			len = (size_t)snprintf(out, POSTAL_BYTES, "%.40s ", p->flat_heading);
		len += (size_t)snprintf(out + len, POSTAL_BYTES - len, "%.80s", flat);
	}
	for (unsigned int i = 0; i < p->count && len + 2 < POSTAL_BYTES; i++) {
		const char *text = table_shown(t, row, p->column[i]);   /* with a postcode's zeros */
		const size_t fits = text_fit(text, strlen(text), POSTAL_BYTES - len - 2);

		is_same_line = is_same_line && p->is_same_line[i];
		if (fits == 0)
			continue;
		if (len > 0)
			out[len++] = is_same_line ? ' ' : '|';
		for (size_t k = 0; k < fits; k++)
			if (text[k] != '\n' || text[k + 1] != '\n')
				out[len++] = (char)(text[k] == '\n' ? '|' : text[k]);
		is_same_line = true;
	}
	out[len] = '\0';
	text_mask(out);
}
