/*
 * postal.c: recognises the parts of a postal address. A heading such as "Mailing City" names a
 * part, and its other words say which address that belongs to. Countries order the parts of a line
 * differently. Unless a row names a known country, it follows the order of the list's columns.
 */
#include "tally-server/officer/register/postal.h"

#include "common/text/clean.h"
#include "common/text/text.h"
#include "tally-server/officer/register/emails.h"
#include "tally-server/officer/register/heading.h"
#include "tally-server/officer/register/numbers.h"

#include <stdio.h>
#include <string.h>

enum { NEARBY_ROWS = 30, COUNTRY_PARTS = 6 };

/* The lists of phrases are those of heading_find. */
static const struct {
	unsigned int line;
	const char *phrases;
} PARTS[] = {
	[POSTAL_CARE_OF] = { 0, " c o | care of | attn | zusatzliche adresszeile | chez " },
	[POSTAL_STREET] = { 1, " street | road | strasse | str | rue | voie | calle | via | straat "
	                       "| straatnaam | ulica | rua | gata | gatuadress | strasse nr "
	                       "| strasse und hausnummer | strasse hausnummer " },
	[POSTAL_HOUSE] = { 1, " no | nr | n° | numero | house | house number | house no | hausnummer "
	                      "| street number | street no | housenumber | hausnr | haus nr "
	                      "| huisnummer | huisnr | civico | nr domu " },
	[POSTAL_SUFFIX] = { 1, " toevoeging | huisnummer toevoeging | street suffix | street type " },
	[POSTAL_LINE] = { 2, " supplemental | extended | adresszusatz | complement | lieu dit " },
	[POSTAL_BOX] = { 3, " po box | p o box | pobox | post box | postbox | postfach | postbus "
	                    "| boite postale | case postale | apartado | casella postale " },
	[POSTAL_CODE] = { 4, " postcode | post code | postal code | postalcode | zip | zipcode | plz "
	                     "| postleitzahl | code postal | cp | npa | codigo postal | cap | cep "
	                     "| kod pocztowy | postnummer | eircode " },
	[POSTAL_TOWN] = { 4, " town | post town | city | suburb | locality | ort | wohnort | stadt "
	                     "| ville | commune | localite | ciudad | localidad | poblacion "
	                     "| woonplaats | plaats | citta | comune | miejscowosc | miasto "
	                     "| localidade | cidade | postort " },
	[POSTAL_REGION] = { 4, " state | province | county | region | provincia " },
	[POSTAL_COUNTRY] = { 5, " country | land | pays | pais | paese | kraj " },
	[POSTAL_FLAT] = { 6, " flat | flat number | apartment | apt | unit | unit number | suite "
	                     "| whg | wohnung | appartement | piso " },
	[POSTAL_UNKNOWN] = { 6, "" },
};

/* The order of the parts of the street's line and of the town's line. */
static const struct {
	enum postal_part order[COUNTRY_PARTS];
	const char *names;
} COUNTRIES[] = {
	{ { POSTAL_HOUSE, POSTAL_STREET, POSTAL_SUFFIX, POSTAL_TOWN, POSTAL_REGION, POSTAL_CODE },
	  " us | usa | united states | ca | canada | gb | uk | united kingdom | england | scotland "
	  "| wales | ie | ireland | au | australia | nz | new zealand " },
	{ { POSTAL_HOUSE, POSTAL_SUFFIX, POSTAL_STREET, POSTAL_CODE, POSTAL_TOWN, POSTAL_REGION },
	  " fr | fra | france | lu | luxembourg " },
	{ { POSTAL_STREET, POSTAL_HOUSE, POSTAL_SUFFIX, POSTAL_CODE, POSTAL_TOWN, POSTAL_REGION },
	  " de | deu | germany | deutschland | at | austria | osterreich | ch | switzerland | schweiz "
	  "| suisse | nl | netherlands | nederland | be | belgium | belgique | belgie | es | spain "
	  "| espana | it | italy | italia | pl | poland | polska | pt | portugal | se | sweden "
	  "| sverige | dk | denmark | danmark | norway | norge | fi | finland " },
};

static const char ADDRESS[] =
	" address | addr | addressline | anschrift | postanschrift | adresse | adresszeile | adres "
	"| adress | direccion | domicilio | indirizzo | morada | endereco ";
static const char FILLERS[] = " line | l | ligne | 1 | one | name | code | or | and | d | de | s ";
static const char LATER[] = " 2 | 3 | 4 | 5 | 6 | two | three ";
static const char FOR_POST[] =
	" mailing | mail | postal | postale | post | correspondence | preferred | korrespondenz ";
static const char OWN[] = " home | primary | main | member | contact | owner | privat | default ";
static const char NOT_POSTAL[] =
	" email | e mail | ip | web | phone | birth | type | status | id | label | formatted "
	"| greeting | salutation | address name ";

/* Which of several addresses gets the letter. */
enum preference { UNUSABLE, OTHER, USUAL, PREFERRED };

struct field {
	enum postal_part part;
	uint64_t owner;              /* a hash of the heading's other words; 0 if there are none */
	enum preference preference;
	uint32_t street;             /* the first column of its address, or COLUMNS_NONE */
};

/* --- one heading ----------------------------------------------------------------------------- */

static bool take_phrase(char *words, const char *phrases)
{
	size_t at, len = heading_find(words, phrases, &at);

	if (len > 0)
		memmove(words + at, words + at + len - 1, strlen(words + at + len - 1) + 1);
	return len > 0;
}

static bool take_all(char *words, const char *phrases)
{
	bool has_any = false;

	while (take_phrase(words, phrases))
		has_any = true;
	return has_any;
}

static bool is_postal_word(const char *word, size_t len)
{
	char spaced[HEADING_WORDS_BYTES];

	(void)snprintf(spaced, sizeof(spaced), " %.*s ", (int)len, word);
	for (enum postal_part part = 0; part < POSTAL_UNKNOWN; part++)
		if (strstr(PARTS[part].phrases, spaced) != NULL)
			return true;
	return strstr(ADDRESS, spaced) != NULL || strstr(FILLERS, spaced) != NULL ||
	       strstr(FOR_POST, spaced) != NULL || strstr(OWN, spaced) != NULL;
}

/* Separates two words that a database has joined, as in "streetnumber" and "mailingcity". */
static void split_compounds(char words[static HEADING_WORDS_BYTES])
{
	for (char *word = words + 1; *word != '\0'; word += strcspn(word, " ") + 1) {
		const size_t len = strcspn(word, " ");
		size_t cut = is_postal_word(word, len) ? len : 3;

		while (cut + 1 < len &&
		       !(is_postal_word(word, cut) && is_postal_word(word + cut, len - cut)))
			cut++;
		if (cut + 1 < len && strlen(words) + 1 < HEADING_WORDS_BYTES) {
			memmove(word + cut + 1, word + cut, strlen(word + cut) + 1);
			word[cut] = ' ';
		}
	}
}

/* Removes all names of parts, and returns the part with the longest. */
static enum postal_part take_part(char *words)
{
	enum postal_part best = POSTAL_UNKNOWN;
	size_t longest = 0;

	for (enum postal_part part = 0; part < POSTAL_UNKNOWN; part++) {
		const size_t len = heading_find(words, PARTS[part].phrases, NULL);

		best = len > longest ? part : best;
		longest = len > longest ? len : longest;
	}
	(void)take_all(words, PARTS[best].phrases);
	for (enum postal_part part = 0; part < POSTAL_UNKNOWN; part++)
		if (take_all(words, PARTS[part].phrases) && part >= POSTAL_CODE &&
		    (best == POSTAL_STREET || (best == POSTAL_REGION && part == POSTAL_TOWN)))
			best = part;   /* "Street Address - City", "City, State" */
	return best;
}

static struct field read_words(char *words)
{
	const bool is_numbered = heading_find(words, " address 2 | address 3 ", NULL) > 0 &&
	                         strchr("23", words[strlen(words) - 2]) == NULL;
	struct field f = { .part = take_part(words), .street = COLUMNS_NONE };
	const bool is_foreign = heading_find(words, NOT_POSTAL, NULL) > 0;

	if (take_all(words, ADDRESS) && f.part == POSTAL_UNKNOWN)
		f.part = POSTAL_STREET;
	if ((f.part == POSTAL_STREET || f.part == POSTAL_LINE) && !is_numbered &&
	    take_all(words, LATER))
		f.part = POSTAL_LINE;
	(void)take_all(words, FILLERS);
	if (f.part == POSTAL_CODE || f.part == POSTAL_UNKNOWN)   /* "Zip/Postal" */
		f.part = take_all(words, " postal ") ? POSTAL_CODE : f.part;
	f.owner = words[1] == '\0' ? 0 : numbers_hash(0, words);
	(void)take_all(words, OWN);
	f.preference = take_all(words, FOR_POST) ? PREFERRED : USUAL;
	f.preference = words[1] == '\0' ? f.preference : OTHER;
	f.part = is_foreign ? POSTAL_UNKNOWN : f.part;
	return f;
}

static struct field field_of(const struct table *t, const struct columns *c, uint32_t column)
{
	const char *heading = c->heading == SIZE_MAX ? "" : table_text(t, c->heading, column);
	char words[HEADING_WORDS_BYTES];
	struct field f;

	heading_words(words, heading);
	if (strcmp(words, " st ") == 0) /* in a longer heading it means "street" */
		memcpy(words, " state ", sizeof(" state "));
	split_compounds(words);
	(void)take_all(words, " optional | required ");
	f = read_words(words);
	if (heading_email(heading) == HEADING_EMAIL_FOREIGN && !heading_is_of_payer(heading))
		f.preference = UNUSABLE;
	return f;
}

/* "No." and "State" have other meanings too, so they count only beside the rest of their line. */
enum postal_part postal_part_of(const struct table *t, const struct columns *c, uint32_t column)
{
	const struct field f = field_of(t, c, column);

	if (f.part != POSTAL_HOUSE && f.part != POSTAL_REGION)
		return f.part;
	for (uint32_t i = column > 0 ? column - 1 : 1; i <= column + 1; i += 2) {
		const struct field next = field_of(t, c, i);

		if (f.part == POSTAL_REGION && next.part == POSTAL_COUNTRY && f.owner == next.owner &&
		    i > column)
			return f.part;
		if (PARTS[next.part].line == PARTS[f.part].line && next.part != f.part &&
		    (f.owner == 0 || f.owner == next.owner))
			return f.part;
	}
	return f.part == POSTAL_HOUSE && f.owner == 0 &&
	       !heading_is_bare(table_text(t, c->heading, column)) ? f.part : POSTAL_UNKNOWN;
}

/* --- the columns ----------------------------------------------------------------------------- */

static bool append(struct postal_columns *to, uint32_t column, enum postal_part part)
{
	if (to->count == POSTAL_COLUMNS_MAX)
		return false;
	to->part[to->count] = part;
	to->column[to->count++] = column;
	return true;
}

static const char *box_label(const char *heading)
{
	return strcasestr(heading, "box") != NULL ? "PO Box" : heading;
}

bool postal_add(struct postal *p, const struct table *t, const struct columns *c, uint32_t column)
{
	const enum postal_part part = field_of(t, c, column).part;

	if (part == POSTAL_BOX)
		p->box_heading = box_label(table_text(t, c->heading, column));
	return append(&p->first, column, part);
}

/* A part belongs to the nearest street before it that has the same other words, or else to the next
 * one. If it has no such words, and no street is without them, any street will do. */
static uint32_t street_of(const struct field *f, uint32_t width, uint32_t column)
{
	uint32_t same = COLUMNS_NONE, any = COLUMNS_NONE;

	for (uint32_t i = 0; i < width; i++) {
		if (f[i].part != POSTAL_STREET)
			continue;
		if (f[i].owner == f[column].owner && (i <= column || same == COLUMNS_NONE))
			same = i;
		if (i <= column || any == COLUMNS_NONE)
			any = i;
	}
	if (f[column].owner != 0 || same == COLUMNS_NONE)
		return f[column].owner != 0 ? same : any;
	for (uint32_t i = same; i < any; i++)   /* the headings repeat below a second street */
		if (f[i].part == f[column].part && f[i].owner == 0)
			return any;
	return same;
}

/* Collects the columns of the best address that has not been taken, and returns its street. */
static uint32_t take_address(struct postal_columns *out, const struct field *f, uint32_t width,
                             uint32_t taken)
{
	bool has[POSTAL_UNKNOWN + 1] = { false };
	uint32_t best = COLUMNS_NONE;

	for (uint32_t i = 0; i < width; i++)
		if (f[i].part == POSTAL_STREET && i != taken &&
		    f[i].preference > (best == COLUMNS_NONE ? UNUSABLE : f[best].preference))
			best = i;
	for (unsigned int line = 0; best != COLUMNS_NONE && line < PARTS[POSTAL_FLAT].line; line++)
		for (uint32_t i = 0; i < width; i++) {
			const enum postal_part part = f[i].part;

			if (f[i].street == best && PARTS[part].line == line &&
			    (!has[part] || part == POSTAL_LINE))
				has[part] = append(out, i, part);
		}
	return best;
}

/* "Address 2" begins another address if it follows a complete one and precedes "City 2". */
static void mark_numbered_addresses(struct field *f, uint32_t width)
{
	for (uint32_t first = 1; first < width; first++) {
		uint32_t end = first;

		while (end < width && f[end].part == POSTAL_LINE)
			end++;
		if (end == first || end == width || f[first - 1].part < POSTAL_CODE ||
		    f[first - 1].part > POSTAL_COUNTRY || f[end].owner != numbers_hash(0, " 2 "))
			continue;
		f[first].part = POSTAL_STREET;
		f[first].preference = OTHER;
		for (uint32_t i = first; i < end; i++)
			f[i].owner = f[end].owner;
	}
}

/* Where these names for the postcode are used, it precedes the town. */
static bool has_code_first(const struct postal_columns *of, const struct table *t,
                           const struct columns *c)
{
	char words[HEADING_WORDS_BYTES] = "";

	for (unsigned int i = 0; i < of->count; i++)
		if (of->part[i] == POSTAL_CODE)
			heading_words(words, table_text(t, c->heading, of->column[i]));
	return heading_find(words, " plz | postleitzahl | code postal | cp | npa | codigo postal | cap "
	                           "| kod pocztowy | postnummer ", NULL) > 0;
}

void postal_detect(struct postal *p, const struct table *t, const struct columns *c)
{
	const unsigned int width = columns_width(t);
	struct field f[TABLE_COLUMNS_MAX] = { { .owner = 0 } };
	uint32_t street;

	for (uint32_t i = 0; i < width; i++) {
		f[i] = field_of(t, c, i);
		f[i].part = postal_part_of(t, c, i);
		if (f[i].part < POSTAL_FLAT && (i == c->at[COLUMN_NUMBER] || i == c->at[COLUMN_EMAIL] ||
		                                emails_are_in(t, c->first, i)))
			f[i].part = POSTAL_UNKNOWN;
	}
	mark_numbered_addresses(f, width);
	for (uint32_t i = 0; i < width; i++)
		if (f[i].part != POSTAL_UNKNOWN)
			f[i].street = street_of(f, width, i);
	if ((street = take_address(&p->first, f, width, COLUMNS_NONE)) >= width)
		return;
	(void)take_address(&p->second, f, width, street);
	p->is_detected = true;
	p->has_code_first = has_code_first(&p->first, t, c);
	p->is_for_post = f[street].preference == PREFERRED;
	for (uint32_t i = 0; i < width; i++) {
		p->is_of_other[i] = f[i].street != street && f[i].street != COLUMNS_NONE;
		if (f[i].part == POSTAL_BOX)
			p->box_heading = box_label(table_text(t, c->heading, i));
		if (f[i].part == POSTAL_FLAT && f[i].street != COLUMNS_NONE) {
			p->flat_heading = table_text(t, c->heading, i);
			p->flat_column = i;
		}
	}
}

/* --- one row --------------------------------------------------------------------------------- */

/* Exports often fill in the country of an address that is otherwise empty. */
const struct postal_columns *postal_columns_of(const struct postal *p, const struct table *t,
                                               size_t row)
{
	for (unsigned int i = 0; i < p->first.count; i++)
		if (p->first.part[i] < POSTAL_REGION && table_text(t, row, p->first.column[i])[0] != '\0')
			return &p->first;
	return p->second.count > 0 ? &p->second : &p->first;
}

/* An address needs the flat's number if that is among its columns, or if several other flats share
 * it. Otherwise it already has the number, or belongs to an owner who lives elsewhere. */
static bool needs_flat(const struct postal *p, const struct table *t, size_t row)
{
	const struct postal_columns *c = postal_columns_of(p, t, row);
	const char *flat = table_text(t, row, p->flat_column);
	const size_t end = row + NEARBY_ROWS < t->rows ? row + NEARBY_ROWS : t->rows;
	unsigned int others = 0;

	for (size_t i = row > NEARBY_ROWS ? row - NEARBY_ROWS : 0; i < end; i++) {
		bool is_neighbour = strcmp(table_text(t, i, p->flat_column), flat) != 0;

		for (const uint32_t *k = c->column; is_neighbour && k < c->column + c->count; k++)
			is_neighbour = strcmp(table_text(t, i, *k), table_text(t, row, *k)) == 0;
		others += is_neighbour;
	}
	return flat[0] != '\0' &&
	       (others > 1 || (c->column[0] < p->flat_column &&
	                       p->flat_column < c->column[c->count - 1]));
}

/* Appends the lines of text that are not blank. Returns false if they do not fit. */
static bool put_lines(char out[static POSTAL_BYTES], char separator, const char *text)
{
	for (size_t len; *(text += strspn(text, " \t\r\n")) != '\0'; text += len, separator = '|') {
		size_t at = strlen(out), fits;

		len = strcspn(text, "\r\n");
		if (at + 2 >= POSTAL_BYTES)
			return false;
		if (at > 0)
			out[at++] = separator;
		fits = text_fit(text, len, POSTAL_BYTES - at - 1);
		for (size_t i = 0; i < fits; i++)
			out[at++] = (char)(text[i] == '\t' ? ' ' : text[i]);
		out[at] = '\0';
		if (fits < len)
			return false;
	}
	return true;
}

bool postal_from_text(char out[static POSTAL_BYTES], const char *text)
{
	bool fits;

	out[0] = '\0';
	fits = put_lines(out, '|', text);
	(void)clean_line(out);   /* the address is shown to whoever typed it */
	return fits;
}

/* Puts the label before "4" or "B4", but not before "Flat 4". */
static void put_numbered(char out[static POSTAL_BYTES], const char *label, const char *text)
{
	const bool is_bare = strcspn(text, "0123456789") < 2;

	(void)put_lines(out, '|', is_bare ? label : "");
	(void)put_lines(out, is_bare ? ' ' : '|', text);
}

/* Swaps two parts of a line, if the address has both and `first` follows `second`. */
static void put_before(struct postal_columns *c, enum postal_part first, enum postal_part second)
{
	for (unsigned int i = 0; i < c->count; i++)
		for (unsigned int k = i + 1; k < c->count; k++)
			if (c->part[i] == second && c->part[k] == first) {
				const uint32_t column = c->column[i];

				c->column[i] = c->column[k];
				c->column[k] = column;
				c->part[i] = first;
				c->part[k] = second;
			}
}

static void order_by_country(struct postal_columns *c, const struct table *t, size_t row)
{
	char country[HEADING_WORDS_BYTES];

	put_before(c, POSTAL_STREET, POSTAL_SUFFIX);
	if (c->part[c->count - 1] != POSTAL_COUNTRY)
		return;
	heading_words(country, table_text(t, row, c->column[c->count - 1]));
	for (size_t n = 0; n < sizeof(COUNTRIES) / sizeof(COUNTRIES[0]); n++) {
		const enum postal_part *order = COUNTRIES[n].order;
		size_t at;

		if (heading_find(country, COUNTRIES[n].names, &at) == 0 || at > 0)
			continue;
		for (unsigned int i = 0; i < COUNTRY_PARTS; i++)
			for (unsigned int k = i + 1; k < COUNTRY_PARTS; k++)
				put_before(c, order[i], order[k]);
	}
}

void postal_get(char out[static POSTAL_BYTES], const struct postal *p, const struct table *t,
                size_t row)
{
	struct postal_columns c = *postal_columns_of(p, t, row);
	enum postal_part last = POSTAL_UNKNOWN;

	out[0] = '\0';
	if (p->corrected != NULL && p->corrected[row] != NULL) {
		(void)postal_from_text(out, p->corrected[row]);   /* the organiser sees the result */
		return;
	}
	if (p->has_code_first)
		put_before(&c, POSTAL_CODE, POSTAL_TOWN);
	if (p->is_detected)
		order_by_country(&c, t, row);
	for (unsigned int i = 0; i < c.count; i++) {
		const char *text = table_shown(t, row, c.column[i]);   /* with a postcode's zeros */
		const enum postal_part part = c.part[i];

		if (text[0] == '\0')
			continue;
		if (out[0] == '\0' && p->flat_heading != NULL && needs_flat(p, t, row))
			put_numbered(out, p->flat_heading, table_shown(t, row, p->flat_column));
		if (part == POSTAL_BOX && p->box_heading != NULL)
			put_numbered(out, p->box_heading, text);
		else
			(void)put_lines(out, part != last && part < POSTAL_FLAT &&
			                PARTS[part].line == PARTS[last].line ? ' ' : '|', text);
		last = part;
	}
	(void)clean_line(out);   /* see voters_note_forbidden */
}
