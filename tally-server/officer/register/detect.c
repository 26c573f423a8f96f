/*
 * detect.c: chooses the sheet, the heading row and the columns of a file that lists voters, and
 * reports what is ambiguous.
 */
#include "tally-server/officer/register/detect.h"

#include "common/base/alloc.h"
#include "common/base/limits.h"
#include "common/text/fold.h"
#include "tally-server/officer/register/emails.h"
#include "tally-server/officer/register/heading.h"
#include "tally-server/officer/register/numbers.h"
#include "tally-server/officer/register/postal.h"
#include "tally-server/officer/register/remarks.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct choosing {
	struct detect *s;
	const char *path;
	struct voters_config config;
	const struct districts *d;
	struct findings *found;
	struct fault *fault;
	struct columns columns[BOOK_SHEETS_MAX];
	unsigned int score[BOOK_SHEETS_MAX];     /* each sheet's score; 0 if it is not a register */
};

/* --- sheets ---------------------------------------------------------------------------------- */

/* True if the sheet is not empty and is the one that the user named or, if none was named, is
 * visible. */
static bool is_wanted(const struct table *t, const struct voters_config *config)
{
	return t->rows > 0 &&
	       (config->sheet == NULL ? !t->is_hidden : fold_is_same(config->sheet, t->name));
}

/* Scores a sheet by the needed columns that it has, so that the register outranks a summary.
 * weights_reveal means that the election has weighted votes. */
static unsigned int score_of(const struct choosing *c, const struct columns *columns)
{
	bool has_district = columns->at[COLUMN_DISTRICT] != COLUMNS_NONE ||
	                    columns->at[COLUMN_STYLE] != COLUMNS_NONE;

	return 1U + (columns->at[COLUMN_NUMBER] != COLUMNS_NONE ? 4U : 0) +
	       (c->config.needs_emails && columns->at[COLUMN_EMAIL] != COLUMNS_NONE ? 8U : 0) +
	       (columns->names > 0 ? 2U : 0) + (c->d->m->styles_len > 1 && has_district ? 3U : 0) +
	       (c->d->m->weights_reveal && columns->at[COLUMN_WEIGHT] != COLUMNS_NONE ? 1U : 0);
}

/* Maps each column of t to the column of `other` that has the same heading. Returns false if the
 * two sheets have different headings. */
static bool match_headings(uint16_t column[static TABLE_COLUMNS_MAX], const struct table *t,
                           size_t heading, const struct table *other, size_t other_heading)
{
	unsigned int count = 0, others = 0;

	for (unsigned int i = 0; i < TABLE_COLUMNS_MAX; i++) {
		const char *text = table_text(t, heading, i);

		column[i] = UINT16_MAX;
		others += table_text(other, other_heading, i)[0] != '\0';
		for (unsigned int k = 0; text[0] != '\0' && k < other->row[other_heading].count; k++)
			if (fold_is_same(text, table_text(other, other_heading, k))) {
				column[i] = (uint16_t)k;
				count++;
				break;
			}
		if (text[0] != '\0' && column[i] == UINT16_MAX)
			return false;
	}
	return count == others;
}

/* Hashes a row's voter number and names, ignoring the order of the name columns. The names are
 * included because numbering may restart on each sheet. */
static uint64_t person_hash(const struct table *t, size_t row, const struct columns *c)
{
	char folded[FOLD_BYTES];
	uint64_t hash = 0;

	if (c->at[COLUMN_NUMBER] != COLUMNS_NONE) {
		numbers_fold(folded, table_text(t, row, c->at[COLUMN_NUMBER]));
		hash = numbers_hash(0, folded);
	}
	for (unsigned int i = 0; i < c->names; i++) {
		fold(folded, table_text(t, row, c->name[i]));
		hash += numbers_hash(1, folded);
	}
	return hash;
}

/* Sets *out if at least half of the people on the smaller sheet are on both, as with last year's
 * register and this year's. */
static enum status share_people(bool *out, const struct choosing *c, size_t one, size_t other)
{
	const struct table *t = &c->s->book->sheet[one], *o = &c->s->book->sheet[other];
	uint64_t *people = alloc_zero(t->rows + 1, sizeof(*people));
	size_t count = 0, same = 0, others = o->rows - c->columns[other].first;

	if (people == NULL)
		return ST_NO_MEMORY;
	for (size_t i = c->columns[one].first; i < t->rows; i++)
		people[count++] = person_hash(t, i, &c->columns[one]);
	qsort(people, count, sizeof(*people), numbers_compare);
	for (size_t i = c->columns[other].first; i < o->rows; i++) {
		uint64_t person = person_hash(o, i, &c->columns[other]);

		same += bsearch(&person, people, count, sizeof(*people), numbers_compare) != NULL;
	}
	free(people);
	*out = same > 0 && 2 * same >= (count < others ? count : others);
	return ST_OK;
}

static enum status ask_sheet(struct choosing *c, size_t one, size_t other)
{
	const char **names = c->s->rival_sheet;

	names[0] = c->s->book->sheet[one].name;
	names[1] = c->s->book->sheet[other].name;
	if (c->config.may_ask)
		return ST_AGAIN;
	(void)fault_set(c->fault, ST_STYLE, "%s has two lists of people, on the sheets \"%s\" and "
	                "\"%s\"", c->path, names[0], names[1]);
	fault_why(c->fault, "It is not clear which one is the list of voters.");
	fault_next(c->fault, "Delete one of the sheets.");
	config_advise(c->fault, &c->config, "sheet", "NAME");
	return ST_STYLE;
}

static void empty(struct table *t)
{
	struct table kept = { .joined = NULL };

	memcpy(kept.name, t->name, sizeof(kept.name));
	table_free(t);
	*t = kept;
}

/* Appends the sheet `other` to the chosen one if it has the same headings and different people.
 * Asks which sheet to use (or fails, if it cannot ask) if both have the same people, or if their
 * headings differ and their scores are equal. */
static enum status add_sheet(struct choosing *c, size_t chosen, size_t other)
{
	struct table *sheet = c->s->book->sheet, *t = &sheet[chosen];
	uint16_t column[TABLE_COLUMNS_MAX];
	bool is_same = false;
	enum status st;

	if (c->columns[chosen].heading == SIZE_MAX || c->columns[other].heading == SIZE_MAX ||
	    !match_headings(column, t, c->columns[chosen].heading, &sheet[other],
	                    c->columns[other].heading)) {
		return c->score[other] >= c->score[chosen] ? ask_sheet(c, chosen, other) : ST_OK;
	}
	if ((st = share_people(&is_same, c, chosen, other)) != ST_OK)
		return st;
	if (is_same)
		return ask_sheet(c, chosen, other);
	if ((st = table_join(t, &sheet[other], c->columns[other].first, column, sheet)) == ST_OK) {
		findings_note(c->found, "the sheets \"%s\" and \"%s\" were read as one list", t->name,
		              sheet[other].name);
		empty(&sheet[other]);
	}
	return st;
}

/* Fails if `other` has no headings but looks like a continuation of the chosen sheet, since its
 * voters would be lost. */
static enum status check_headless(const struct choosing *c, size_t chosen, size_t other)
{
	const struct table *sheet = c->s->book->sheet;
	const struct columns *columns = &c->columns[chosen];
	struct columns_values one, two;
	uint32_t at = columns->at[COLUMN_NUMBER] != COLUMNS_NONE ? columns->at[COLUMN_NUMBER] :
	              columns->at[columns->names > 0 ? COLUMN_NAME : COLUMN_EMAIL];

	if (at == COLUMNS_NONE || c->config.sheet != NULL || !is_wanted(&sheet[other], &c->config) ||
	    columns->first >= sheet[chosen].rows || sheet[other].row[0].count < 2)
		return ST_OK;
	columns_sample(&one, &sheet[chosen], columns->first, at);
	columns_sample(&two, &sheet[other], 0, at);
	if (two.rows < 2 || two.filled < two.rows || two.distinct < two.rows ||
	    (one.digits == one.filled) != (two.digits == two.filled) ||
	    sheet[other].row[0].count + 1 < sheet[chosen].row[columns->first].count)
		return ST_OK;
	(void)fault_set(c->fault, ST_STYLE, "%s: the sheet \"%s\" has no headings, and may be a "
	                "continuation of \"%s\"", c->path, sheet[other].name, sheet[chosen].name);
	fault_why(c->fault, "The people on it would not be able to vote.");
	fault_next(c->fault, "Add the same headings to it, or delete it if it is a different list.");
	config_advise(c->fault, &c->config, "sheet", sheet[chosen].name);
	return ST_STYLE;
}

/* Chooses the sheet with the highest score, and appends the sheets that continue it. Returns
 * ST_NOT_FOUND if no sheet has recognisable columns. */
static enum status choose_sheet(struct choosing *c)
{
	struct book *b = c->s->book;
	size_t chosen = SIZE_MAX;
	enum status st = ST_OK, refused = ST_NOT_FOUND;

	for (size_t i = 0; i < b->sheets; i++) {
		c->score[i] = 0;
		if (!is_wanted(&b->sheet[i], &c->config))
			continue;
		st = columns_find(&c->columns[i], &b->sheet[i], &c->config.columns, c->d, c->fault);
		refused = st == ST_USAGE ? st : refused;
		c->score[i] = st == ST_OK ? score_of(c, &c->columns[i]) : 0;
		if (c->score[i] > 0 && (chosen == SIZE_MAX || c->score[i] > c->score[chosen]))
			chosen = i;
	}
	if (chosen == SIZE_MAX)
		return refused;
	st = ST_OK;
	c->s->t = &b->sheet[chosen];
	for (size_t i = 0; st == ST_OK && i < b->sheets; i++)
		if (i != chosen)
			st = c->score[i] > 0 ? add_sheet(c, chosen, i) : check_headless(c, chosen, i);
	c->s->columns = c->columns[chosen];
	return st;
}

/* Adds a note for each sheet that was not read. Sheets that were appended to the list are empty by
 * now, and get none. */
static void note_other_sheets(const struct choosing *c)
{
	const struct book *b = c->s->book;
	char setting[CONFIG_TEXT_BYTES];

	for (size_t i = 0; c->config.sheet == NULL && i < b->sheets; i++) {
		if (&b->sheet[i] == c->s->t || b->sheet[i].rows == 0)
			continue;
		if (c->config.source == FROM_DIALOGUE)
			findings_note(c->found, "only the sheet \"%s\" was read, not \"%s\"", c->s->t->name,
			              b->sheet[i].name);
		else
			findings_note(c->found, "only the sheet \"%s\" was read, not \"%s\"; to read that "
			              "one, use %s", c->s->t->name, b->sheet[i].name,
			              config_setting(setting, "sheet", b->sheet[i].name));
	}
}

/* --- without a heading ----------------------------------------------------------------------- */

static void forget_columns(struct columns *c)
{
	*c = (struct columns){ .heading = SIZE_MAX, .rival = COLUMNS_NONE };
	for (unsigned int i = 0; i < COLUMN_COUNT; i++)
		c->at[i] = COLUMNS_NONE;
}

/* Recognises a table without headings whose columns are STYLE, WEIGHT and NOTE, and sets c
 * accordingly. */
static bool is_three_field_list(struct columns *c, const struct districts *d, const struct table *t)
{
	uint16_t style;

	if (t->rows == 0 || t->row[0].count != 3 ||
	    districts_find(&style, d, table_text(t, 0, 0)) != ST_OK)
		return false;
	forget_columns(c);
	c->at[COLUMN_STYLE] = 0;
	c->at[COLUMN_WEIGHT] = 1;
	c->at[COLUMN_NUMBER] = 2;
	return true;
}

/*
 * Recognises a Belenios voter list, in which each line has an email address and optionally a login
 * and a weight, and sets c accordingly. The election must have a single ballot style.
 */
static bool is_belenios_list(struct columns *c, const struct manifest *m, const struct table *t)
{
	for (size_t i = 0; i < t->rows; i++) {
		const char *address = table_text(t, i, 0), *at = strchr(address, '@');

		if (at == NULL || at == address || strchr(address, ' ') != NULL || t->row[i].count > 3 ||
		    (t->row[i].count == 3 && strpbrk(table_text(t, i, 2), "0123456789") == NULL))
			return false;
	}
	if (t->rows == 0 || m->styles_len != 1)
		return false;
	forget_columns(c);
	c->at[COLUMN_NUMBER] = 0;
	c->at[COLUMN_EMAIL] = emails_column(t, c);
	for (size_t i = 0; i < t->rows; i++)
		if (t->row[i].count == 3)
			c->at[COLUMN_WEIGHT] = 2;
	return true;
}

/* True if any line starts with a ballot style or district of the election. */
static bool has_styles(const struct districts *d, const struct table *t)
{
	uint16_t style;

	for (size_t i = 0; i < t->rows; i++) {
		const char *first = table_text(t, i, 0);
		char word[LIMIT_ID_BYTES + 1];   /* the first cell may hold several space-separated
		                                  * fields */

		(void)snprintf(word, sizeof(word), "%.*s", (int)strcspn(first, " "), first);
		if (districts_find(&style, d, first) == ST_OK || districts_find(&style, d, word) == ST_OK)
			return true;
	}
	return false;
}

static bool has_columns(const struct table *t)
{
	for (size_t i = 0; i < t->rows; i++)
		if (t->row[i].count > 1)
			return true;
	return false;
}

/* True if the text could be a name, such as "Nora Bell" or "van der Berg, Piet": at most five
 * words, without digits or certain symbols. */
static bool is_like_name(const char *text)
{
	enum { WORDS = 5, NAME_LEN_MAX = 60 };
	unsigned int words = 1;

	for (const char *at = text; *at != '\0'; at++)
		words += *at == ' ';
	return strlen(text) > 1 && strlen(text) <= NAME_LEN_MAX && words <= WORDS && text[0] != '#' &&
	       strpbrk(text, "0123456789@<>{}=") == NULL;
}

/* True if at least 70% of the non-empty cells look like names. Sets c to read them as names, and
 * sets *are_full if most of them are full names of several words. */
static bool is_name_list(struct columns *c, bool *are_full, const struct table *t)
{
	size_t cells = 0, names = 0, whole = 0, wide = 0, rows = 0;
	unsigned int width = 1;

	for (size_t i = 0; i < t->rows; i++)
		if (t->row[i].count != 1 || !remarks_is_comment(table_text(t, i, 0))) {
			rows++;
			wide += (width = t->row[i].count) > 1;
		}
	/* The last line may be shorter than the others. */
	width = 2 * wide > rows ? columns_width(t) : width;
	for (size_t i = 0; i < t->rows; i++)
		for (unsigned int k = 0; k < t->row[i].count; k++) {
			const char *text = table_text(t, i, k);

			cells += text[0] != '\0';
			names += is_like_name(text);
			whole += is_like_name(text) && strchr(text, ' ') != NULL;
		}
	*are_full = 2 * whole > names;
	forget_columns(c);
	for (unsigned int k = 0; k < COLUMNS_PARTS; k++)
		c->name[k] = k;
	c->names = width < COLUMNS_PARTS ? width : COLUMNS_PARTS;
	c->at[COLUMN_NAME] = 0;
	return names > 1 && 10 * names >= 7 * cells;
}

static enum status one_cell_per_row(struct table *t)
{
	struct table flat = { .joined = NULL };
	enum status st = ST_OK;

	memcpy(flat.name, t->name, sizeof(flat.name));
	for (size_t i = 0; i < t->rows; i++)
		for (unsigned int k = 0; st == ST_OK && k < t->row[i].count; k++) {
			const char *text = table_text(t, i, k);

			if (text[0] != '\0' && (st = table_begin_row(&flat, t->row[i].number, false)) == ST_OK)
				st = table_put(&flat, 0, CELL_TEXT, text, strlen(text));
		}
	table_end(&flat);
	table_free(st == ST_OK ? t : &flat);
	if (st == ST_OK)
		*t = flat;
	return st;
}

static enum status take_names(struct choosing *c, struct table *t, bool are_full)
{
	c->s->t = t;
	if (c->s->columns.names == 1 || !are_full)
		return ST_OK;
	findings_note(c->found, "some lines contain several names; each name was treated as one "
	              "person");
	c->s->columns.names = 1;
	return one_cell_per_row(t);
}

/*
 * Finds the heading row if none was recognised but the user has named the columns. The first row
 * below any titles is taken as the heading unless it looks like a voter: it has an email address, a
 * known district or, without a district column, a number that contains a digit.
 */
static void find_heading(const struct choosing *of)
{
	const struct table *t = of->s->t;
	const struct districts *d = of->d;
	struct columns *c = &of->s->columns;
	uint32_t district = c->at[COLUMN_DISTRICT], at;
	unsigned int widest = 0;
	uint16_t style;

	if (c->heading != SIZE_MAX || of->config.columns.heading != NULL)
		return;
	if (district == COLUMNS_NONE)
		district = c->at[COLUMN_STYLE];
	at = district == COLUMNS_NONE ? c->at[COLUMN_NUMBER] : district;
	for (size_t i = 0; i < t->rows && i < COLUMNS_SAMPLE_ROWS; i++)
		widest = t->row[i].count > widest ? t->row[i].count : widest;
	for (size_t i = 0; i < t->rows && i < COLUMNS_SAMPLE_ROWS; i++) {
		const char *text = table_text(t, i, at);
		bool is_voter = district == COLUMNS_NONE ? strpbrk(text, "0123456789") != NULL :
		                districts_find(&style, d, text) != ST_NOT_FOUND;

		if (text[0] == '\0' || (t->row[i].count == 1 && widest > 1))
			continue;
		is_voter = is_voter || emails_is_address(table_text(t, i, c->at[COLUMN_EMAIL]));
		while (is_voter && i > 0 && emails_is_address(table_text(t, i - 1, c->at[COLUMN_EMAIL])))
			i--;   /* a voter with only an address is no title */
		c->heading = is_voter ? i - 1 : i;   /* wraps to SIZE_MAX (no heading) if i is 0 */
		c->first = c->heading + 1;
		return;
	}
}

/* --- missing columns ------------------------------------------------------------------------- */

static enum status refuse(const struct choosing *c)
{
	if (c->config.sheet != NULL) {
		(void)fault_set(c->fault, ST_USAGE, "%s has no sheet \"%s\" with voters", c->path,
		                c->config.sheet);
		fault_next(c->fault, "Its first sheet is called \"%s\".", c->s->book->sheet[0].name);
		return ST_USAGE;
	}
	(void)fault_set(c->fault, ST_STYLE, "the columns of %s could not be identified", c->path);
	fault_why(c->fault, "It is not clear who votes in which district.");
	fault_next(c->fault, "Give the columns headings (number, district, weight).");
	config_advise(c->fault, &c->config, "number-column", "A");
	return ST_STYLE;
}

static enum status refuse_emails(const struct choosing *c)
{
	const struct columns *of = &c->s->columns;
	const unsigned int width = columns_width(c->s->t);
	char all[FAULT_TEXT_BYTES] = "", title[TABLE_PLACE_BYTES];
	size_t len = 0;

	for (uint32_t i = 0; i < width && len < sizeof(all); i++) {
		if (!emails_are_in(c->s->t, of->first, i))
			continue;
		columns_title(title, c->s->t, of, i);
		len += (size_t)snprintf(all + len, sizeof(all) - len, "%s\"%s\"", len > 0 ? ", " : "",
		                        title);
	}
	if (len == 0) {
		(void)fault_set(c->fault, ST_FORMAT, "%s has no column with email addresses", c->path);
		fault_why(c->fault, "Voting codes are sent by email.");
		fault_next(c->fault, "Add a column \"Email\" with one address in each row.");
		return ST_FORMAT;
	}
	(void)fault_set(c->fault, ST_STYLE, "it is not clear which column of %s has the members' own "
	                "email addresses: %s", c->path, all);
	fault_why(c->fault, "Whoever gets a member's code can vote in that member's place.");
	fault_next(c->fault, "Give only that column the heading \"Email\".");
	config_advise(c->fault, &c->config, "email-column", "HEADING");
	return ST_STYLE;
}

static enum status refuse_column(const struct choosing *c, enum column column)
{
	const struct manifest *m = c->d->m;
	char title[TABLE_PLACE_BYTES], rival[TABLE_PLACE_BYTES], setting[CONFIG_TEXT_BYTES];

	if (column == COLUMN_WEIGHT) {
		(void)fault_set(c->fault, ST_STYLE, "%s has no column for the weight of each vote",
		                c->path);
		fault_why(c->fault, "Votes in this election are weighted, and every voter would get the "
		          "weight 1.");
		fault_next(c->fault, "Give that column the heading \"Weight\".");
		config_advise(c->fault, &c->config, "weight-column", "C");
		if (c->config.source != FROM_DIALOGUE)
			fault_why(c->fault,
			          "Votes in this election are weighted. To give every voter the "
			          "weight 1, use %s",
			          config_setting(setting, "weight-column", "none"));
		return ST_STYLE;
	}
	if (c->s->columns.rival != COLUMNS_NONE) {
		columns_title(title, c->s->t, &c->s->columns, c->s->columns.at[COLUMN_DISTRICT]);
		columns_title(rival, c->s->t, &c->s->columns, c->s->columns.rival);
		(void)fault_set(c->fault, ST_STYLE, "%s has different districts in the columns \"%s\" and "
		                "\"%s\"", c->path, title, rival);
		fault_why(c->fault, "It is not clear who votes in which district.");
		fault_next(c->fault, "Delete one of the columns.");
		config_advise(c->fault, &c->config, "district-column", title);
		return ST_STYLE;
	}
	(void)fault_set(c->fault, ST_STYLE, "%s has no column for each voter's district", c->path);
	fault_why(c->fault, "This election has %u districts, such as \"%s\", each with its own "
	          "ballot.",
	          m->units_len, m->units[m->styles[0].unit].name.in[0]);
	fault_next(c->fault, "Give that column the heading \"District\".");
	config_advise(c->fault, &c->config, "district-column", "C");
	return ST_STYLE;
}

static bool is_decided(const struct choosing *c, enum column column)
{
	bool may_be_none = column == COLUMN_WEIGHT || column == COLUMN_NUMBER;

	return c->s->columns.at[column] != COLUMNS_NONE || c->config.columns.is_chosen[column] ||
	       (may_be_none && c->config.columns.named[column] != NULL);
}

/* True if every sheet of the list is named after a district or ballot style. */
static bool is_by_sheet(const struct choosing *c)
{
	const struct table *t = c->s->t, *sheet = c->s->book->sheet;
	uint16_t style;

	for (size_t i = 0; i < t->rows; i++) {
		const struct table *of = t->joined == NULL ? t : &sheet[t->row[i].sheet];

		if ((i == 0 || t->row[i].sheet != t->row[i - 1].sheet) &&
		    districts_find(&style, c->d, of->name) != ST_OK)
			return false;
	}
	return t->rows > 0;
}

/* Applies the columns that the organiser chose at a prompt. */
static void take_chosen(struct choosing *c)
{
	const struct columns_config *config = &c->config.columns;
	struct columns *of = &c->s->columns;
	bool has_chosen = false;

	for (unsigned int i = 0; i < COLUMN_COUNT; i++) {
		of->at[i] = config->is_chosen[i] ? config->chosen[i] : of->at[i];
		has_chosen = has_chosen || config->is_chosen[i];
	}
	if (config->is_chosen[COLUMN_DISTRICT])
		of->rival = COLUMNS_NONE;
	if (config->is_chosen[COLUMN_NUMBER])
		of->parts = 0;
	if (config->is_chosen[COLUMN_NAME]) {
		of->name[0] = of->at[COLUMN_NAME];
		of->names = of->name[0] != COLUMNS_NONE;
		for (unsigned int i = 0; of->names > 0 && i < config->more_names; i++)
			of->name[of->names++] = config->more_name[i];
	}
	if (has_chosen)
		find_heading(c);
}

/* True if members sign in, or if the console can offer letters for everybody. */
static bool may_lack_emails(const struct choosing *c)
{
	struct postal postal = { .corrected = NULL };

	if (c->config.signs_in != NULL || !c->config.may_correct)
		return c->config.signs_in != NULL;
	postal_detect(&postal, c->s->t, &c->s->columns);
	return postal.first.count > 0 || c->config.columns.is_chosen[COLUMN_EMAIL];
}

/* Checks that every column that the election needs has been identified. For a missing one, returns
 * ST_AGAIN if the user can be asked, and otherwise an error if the column is essential. */
static enum status complete(struct choosing *c)
{
	const struct manifest *m = c->d->m;
	const struct voters_config *config = &c->config;
	const struct columns *of = &c->s->columns;
	const bool has_emails = of->at[COLUMN_EMAIL] != COLUMNS_NONE;
	bool *needs = c->s->needs, is_asked = false;

	if (config->needs_emails && of->first == c->s->t->rows)
		return ST_OK;   /* there are no voters, which the caller reports */
	needs[COLUMN_EMAIL] = config->needs_emails && !is_decided(c, COLUMN_EMAIL);
	if (needs[COLUMN_EMAIL] && refuse_emails(c) == ST_FORMAT) {
		if (!may_lack_emails(c))
			return ST_FORMAT;
		needs[COLUMN_EMAIL] = false;
	}
	if (!c->s->is_belenios) {
		needs[COLUMN_DISTRICT] = m->styles_len > 1 && (of->rival != COLUMNS_NONE ||
		                         (!is_decided(c, COLUMN_DISTRICT) && !is_decided(c, COLUMN_STYLE)));
		needs[COLUMN_WEIGHT] = m->weights_reveal && (!config->has_names || config->needs_emails) &&
		                       !is_decided(c, COLUMN_WEIGHT);
		needs[COLUMN_NUMBER] = !config->has_names && !is_decided(c, COLUMN_NUMBER) &&
		                       has_columns(c->s->t);
		needs[COLUMN_NAME] = config->has_names && !config->needs_emails && !has_emails &&
		                     !is_decided(c, COLUMN_NAME) && !is_decided(c, COLUMN_NUMBER);
	}
	if (needs[COLUMN_DISTRICT] && of->rival == COLUMNS_NONE && is_by_sheet(c)) {
		c->s->by_sheet = true;
		needs[COLUMN_DISTRICT] = false;
	}
	for (unsigned int i = 0; i < COLUMN_COUNT; i++)
		is_asked = is_asked || needs[i];
	if (config->may_ask && is_asked)
		return ST_AGAIN;
	if (config->needs_emails && !has_emails && !may_lack_emails(c))
		return refuse_emails(c);
	if (of->at[COLUMN_NUMBER] == COLUMNS_NONE && of->names == 0 && !has_emails &&
	    of->heading == SIZE_MAX && config->signs_in == NULL)
		return refuse(c);
	if (needs[COLUMN_DISTRICT] || (config->columns.is_chosen[COLUMN_DISTRICT] &&
	                               m->styles_len > 1 && of->at[COLUMN_DISTRICT] == COLUMNS_NONE))
		return refuse_column(c, COLUMN_DISTRICT);
	return needs[COLUMN_WEIGHT] ? refuse_column(c, COLUMN_WEIGHT) : ST_OK;
}

/* --- the whole file -------------------------------------------------------------------------- */

static bool is_all_addresses(const struct table *t)
{
	for (size_t i = 0; i < t->rows; i++)
		if (!emails_is_address(table_text(t, i, 0)))
			return false;
	return true;
}

/* Detects the layout of a file in which no sheet has a recognised heading. */
static enum status read_headless(struct choosing *c)
{
	struct detect *s = c->s;
	bool is_text = s->book->kind == BOOK_TEXT, are_names, are_full;
	struct table *t = NULL;

	for (size_t i = s->book->sheets; i > 0; i--)
		if (is_wanted(&s->book->sheet[i - 1], &c->config))
			t = &s->book->sheet[i - 1];
	if (t == NULL)
		return refuse(c);
	s->t = t;
	if (is_text && is_belenios_list(&s->columns, c->d->m, t)) {
		s->is_belenios = true;
		return ST_OK;
	}
	if (c->config.needs_emails || (c->config.has_names && !has_columns(t) && is_all_addresses(t))) {
		forget_columns(&s->columns);
		(void)columns_find_by_emails(&s->columns, t);   /* complete() reports missing addresses */
		return ST_OK;
	}
	if (!is_text && is_three_field_list(&s->columns, c->d, t))
		return ST_OK;
	if (is_text && has_styles(c->d, t))
		return ST_NOT_FOUND;
	/* Rows such as "Lee;Ann" may follow an unrecognised heading such as "Příjmení;Jméno", so only
	 * full names are accepted without a heading. With config.has_names, partial names or a single
	 * column of any values are accepted too. */
	are_names = is_name_list(&s->columns, &are_full, t);
	if (c->d->m->styles_len == 1 && ((are_names && (are_full || c->config.has_names)) ||
	                                 (c->config.has_names && !has_columns(t))))
		return take_names(c, t, are_full);
	if (is_text && !has_columns(t))
		return ST_NOT_FOUND;
	forget_columns(&s->columns);
	return c->config.may_ask ? ST_OK : refuse(c);
}

enum status detect_make(struct detect *out, struct book *b, const char *path,
                        const struct voters_config *config, const struct districts *d,
                        bool for_post, struct findings *found, struct fault *fault)
{
	struct choosing *c = alloc_zero(1, sizeof(*c));
	enum status st;

	*out = (struct detect){ .book = b };
	if (c == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	*c = (struct choosing){ .s = out, .path = path, .config = *config, .d = d, .found = found,
	                        .fault = fault };
	if ((st = choose_sheet(c)) == ST_NOT_FOUND)
		st = read_headless(c);
	else if (st == ST_OK)
		find_heading(c);
	if (st == ST_OK && !for_post) {
		note_other_sheets(c);
		take_chosen(c);
		st = complete(c);
	}
	if (st == ST_OK)
		st = numbers_make(out->t, &out->columns, config->may_repeat, found);
	if (st == ST_LIMIT || st == ST_NO_MEMORY)
		st = book_refuse(b, fault, st, path);
	if (st == ST_OK && out->is_belenios)
		numbers_clean(out->t, 0, 1);   /* the column of logins */
	free(c);
	return st;
}
