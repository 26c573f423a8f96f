/*
 * register.c: classifies and reads the rows of a voter register, after detect.c has identified its
 * columns.
 */
#include "tally-server/officer/register/register.h"

#include "common/base/alloc.h"
#include "common/table/book.h"
#include "common/text/bounded.h"
#include "common/text/fold.h"
#include "common/words/words.h"
#include "tally-server/officer/register/heading.h"
#include "tally-server/officer/register/recipients.h"
#include "tally-server/officer/register/remarks.h"
#include "tally-server/officer/register/districts.h"
#include "tally-server/officer/register/emails.h"
#include "tally-server/officer/register/outline.h"
#include "tally-server/officer/register/numbers.h"
#include "tally-server/officer/register/outliers.h"
#include "tally-server/officer/register/quantity.h"
#include "tally-server/officer/register/detect.h"
#include "tally-server/officer/register/values.h"
#include "tally-server/officer/register/voters_line.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NUMBERED_MIN = 3 };       /* numbered rows that is_doubtful needs as evidence */
enum { SPREADSHEET_DIGITS = 15 };

const char REGISTER_TOO_PRECISE[] = FAULT_TEXT("the weight has too many decimal places to be "
	"counted exactly. Round it, or write all weights as fractions such as 3/7");

struct reading {
	struct voters *out;
	const struct voters_config *config;
	struct detect layout;
	const struct table *t;       /* the table chosen in `layout` */
	struct columns columns;      /* a working copy of sense.columns */
	struct districts districts;
	struct quantity_marks marks;
	size_t row;                  /* the current row */
	size_t hidden, merged;
	size_t unnumbered;
};

/* --- one cell -------------------------------------------------------------------------------- */

static const char *text_of(const struct reading *r, enum column c)
{
	return r->columns.at[c] == COLUMNS_NONE ? "" : table_text(r->t, r->row, r->columns.at[c]);
}

/* Records an error for column c of the current row, or for the whole row if c is COLUMN_COUNT. */
__attribute__((format(printf, 3, 4)))
static void mistake(struct reading *r, enum column c, const char *format, ...)
{
	char place[TABLE_PLACE_BYTES] = "", words[FINDING_BYTES];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(words, sizeof(words), fault_word(format), args);
	va_end(args);
	if (c != COLUMN_COUNT && r->columns.at[c] != COLUMNS_NONE)
		table_place(place, r->t, r->row, r->columns.at[c]);
	findings_mistake(&r->out->found, r->t->row[r->row].number, place, "%s", words);
}

/* Records an error and returns true if the cell is partly crossed out or holds a spreadsheet error
 * value. */
static bool is_flawed(struct reading *r, enum column c)
{
	if (r->columns.at[c] == COLUMNS_NONE)
		return false;
	if (table_is_partly_struck(r->t, r->row, r->columns.at[c])) {
		mistake(r, c, "part of \"%s\" is crossed out.  Delete that part, or remove the line "
		        "through it", text_of(r, c));
		return true;
	}
	if (table_kind(r->t, r->row, r->columns.at[c]) != CELL_FLAW)
		return false;
	mistake(r, c, "the %s cannot be read: %s", fault_word(columns_word(c)), text_of(r, c));
	return true;
}

/* Reads the ballot style from the style column if that is filled, and otherwise from the
 * district. */
static bool read_style(struct reading *r, struct voter *v)
{
	enum column c = text_of(r, COLUMN_STYLE)[0] != '\0' ? COLUMN_STYLE : COLUMN_DISTRICT;
	const char *text = text_of(r, c), *nearest;
	enum status st;

	if (r->columns.at[c] == COLUMNS_NONE)
		c = COLUMN_STYLE;
	if (is_flawed(r, c))
		return false;
	if (text[0] == '\0' && r->columns.at[c] != COLUMNS_NONE) {
		text = table_text_merged(r->t, r->row, r->columns.at[c]);
		r->merged += text[0] != '\0';
	}
	if (r->layout.by_sheet)
		text = r->t->joined == NULL ? r->t->name : r->t->joined[r->t->row[r->row].sheet].name;
	if (text[0] == '\0' && r->districts.m->styles_len == 1 && r->columns.at[c] == COLUMNS_NONE) {
		v->style = 0;
		return true;
	}
	if (text[0] == '\0') {
		mistake(r, c, "the %s is missing", fault_word(columns_word(c)));
		return false;
	}
	if ((st = districts_find(&v->style, &r->districts, text)) == ST_OK)
		return true;
	nearest = districts_nearest(&r->districts, text);
	if (st == ST_DUPLICATE)
		mistake(r, c, "\"%s\" has several ballot styles: add a column \"style\" to choose one",
		        text);
	else if (nearest == NULL)
		mistake(r, c, "there is no %s \"%s\"", fault_word(columns_word(c)), text);
	else
		mistake(r, c, "there is no %s \"%s\"; did you mean \"%s\"?",
		        fault_word(columns_word(c)), text,
		        nearest);
	return false;
}

static bool read_weight(struct reading *r, struct voter *v)
{
	const char *text = text_of(r, COLUMN_WEIGHT);
	char plain[QUANTITY_BYTES];
	enum status st;

	v->weight = 1;
	if (r->columns.at[COLUMN_WEIGHT] == COLUMNS_NONE)
		return true;
	if (is_flawed(r, COLUMN_WEIGHT))
		return false;
	if (text[0] == '\0') {
		if (!r->districts.m->weights_reveal || r->layout.is_belenios ||
		    (r->config->has_names && !r->config->needs_emails))
			return true;
		mistake(r, COLUMN_WEIGHT, "the weight is missing");
		return false;
	}
	if (table_kind(r->t, r->row, r->columns.at[COLUMN_WEIGHT]) == CELL_NUMBER &&
	    !r->marks.is_percent && r->marks.denominator == 0)
		st = bounded_printf(plain, sizeof(plain), "%s", text) ? ST_OK : ST_RANGE;
	else
		st = quantity_plain(plain, text, &r->marks);
	if (st == ST_CONFLICT) {
		mistake(r, COLUMN_WEIGHT, "\"%s\" is ambiguous: remove the thousands separator, or add "
		        "another decimal place", text);
		return false;
	}
	if (st == ST_OK && voters_line_number(&v->weight, &v->decimals, plain) == ST_OK)
		return true;
	if (st == ST_STYLE)
		mistake(r, COLUMN_WEIGHT, "\"%s\" cannot be compared with the other weights: write all as "
		        "percentages, all as fractions, or all as plain numbers", text);
	else if (st == ST_OK && v->decimals > 2)
		mistake(r, COLUMN_WEIGHT, "%s", fault_word(REGISTER_TOO_PRECISE));
	else
		mistake(r, COLUMN_WEIGHT, "\"%s\" is not a weight from 1 to %d", text, LIMIT_WEIGHT);
	return false;
}

bool register_is_mangled(const struct table *t, size_t row, uint32_t column)
{
	const enum cell_kind kind = table_kind(t, row, column);
	const char *text = table_text(t, row, column);

	return kind == CELL_DAY || kind == CELL_TIME || quantity_is_scientific(text) ||
	       (kind == CELL_NUMBER && strlen(text + strspn(text, "0")) > SPREADSHEET_DIGITS);
}

/* Records an error and returns true if the spreadsheet has corrupted a voter number, by turning
 * "3-12" into a date or by dropping digits, as it does beyond the fifteenth. */
static bool is_mangled(struct reading *r, const char *text)
{
	enum cell_kind kind = table_kind(r->t, r->row, r->columns.at[COLUMN_NUMBER]);

	if (kind == CELL_DAY || kind == CELL_TIME) {
		mistake(r, COLUMN_NUMBER, "the spreadsheet has turned this number into a date: %s.  Format "
		        "the column as text and type the number again", text);
		return true;
	}
	if (!register_is_mangled(r->t, r->row, r->columns.at[COLUMN_NUMBER]))
		return false;
	mistake(r, COLUMN_NUMBER, "the spreadsheet has dropped the last digits of this number: %s.  "
	        "Format the column as text and save the file again", text);
	return true;
}

static bool read_number(struct reading *r, struct voter *v)
{
	const char *text = text_of(r, COLUMN_NUMBER);
	enum status st;

	if (r->layout.is_belenios && table_text(r->t, r->row, 1)[0] != '\0')
		text = table_text(r->t, r->row, 1);   /* Belenios identifies voters by login */
	if (r->columns.at[COLUMN_NUMBER] == COLUMNS_NONE)
		return true;
	if (is_flawed(r, COLUMN_NUMBER))
		return false;
	if (text[0] == '\0' && r->config->needs_emails) {
		r->unnumbered++;
		return true;
	}
	if (text[0] == '\0') {
		mistake(r, COLUMN_NUMBER, "the number is missing, so the card could not be matched to its "
		        "voter");
		return false;
	}
	if (is_mangled(r, text))
		return false;
	if ((st = voters_check_note(text)) != ST_OK) {
		mistake(r, COLUMN_NUMBER, st == ST_LIMIT ? "the number is too long for a card" :
		        FAULT_TEXT("the number contains an invisible character"));
		return false;
	}
	v->note = text;
	return true;
}

/* --- rows ------------------------------------------------------------------------------------ */

static bool has_digit(const char *text)
{
	return strpbrk(text, "0123456789") != NULL;
}

/*
 * True if a word such as "Sum", "Suma" or "Somme" in column `at` is a surname. A row of totals has
 * only numbers and districts beside the word, whereas a person has another name or an email
 * address.
 */
static bool is_person(const struct reading *r, unsigned int at)
{
	const struct columns *c = &r->columns;
	bool is_counted = false;

	for (unsigned int i = at; i < r->t->row[r->row].count; i++) {
		const char *text = table_text(r->t, r->row, i);

		if (emails_is_address(text))
			return true;
		is_counted = is_counted || has_digit(text);
		if (i != at && text[0] != '\0' && !has_digit(text) && i != c->at[COLUMN_DISTRICT] &&
		    i != c->at[COLUMN_STYLE])
			return true;
	}
	return !is_counted && strchr(table_text(r->t, r->row, at), ' ') != NULL;
}

/* True if the number column has a word such as "Sum" and another cell may be a name. The user must
 * decide about such a row. */
static bool is_sum_or_person(const struct reading *r)
{
	const struct columns *c = &r->columns;
	bool is_named = false;

	for (unsigned int i = 0; i < r->t->row[r->row].count; i++) {
		const char *text = table_text(r->t, r->row, i);

		is_named = is_named || (text[0] != '\0' && !has_digit(text) && i != c->at[COLUMN_NUMBER] &&
		                        i != c->at[COLUMN_DISTRICT] && i != c->at[COLUMN_STYLE]);
	}
	return is_named && remarks_is_total(text_of(r, COLUMN_NUMBER));
}

/* True for a row of totals: it is labelled as one, or it is the last row and has only a weight. */
static bool is_row_of_sums(const struct reading *r)
{
	const struct table_row *row = &r->t->row[r->row];
	const char *first = "";
	unsigned int filled = 0, at = 0;

	for (unsigned int i = row->count; i > 0; i--)
		if (table_text(r->t, r->row, i - 1)[0] != '\0') {
			first = table_text(r->t, r->row, at = i - 1);
			filled++;
		}
	if (remarks_is_total(text_of(r, COLUMN_NUMBER)))
		return true;
	if (remarks_is_total(first))
		return text_of(r, COLUMN_NUMBER)[0] == '\0' && !is_person(r, at);
	return filled == 1 && r->row + 1 == r->t->rows && at == r->columns.at[COLUMN_WEIGHT];
}

static bool is_same(const struct reading *r, size_t row)
{
	if (row == SIZE_MAX || r->t->row[row].count != r->t->row[r->row].count)
		return false;
	for (unsigned int i = 0; i < r->t->row[row].count; i++)
		if (strcmp(table_text(r->t, row, i), table_text(r->t, r->row, i)) != 0)
			return false;
	return true;
}

/* True if the current row repeats the first or last row of the heading, as on a new page. */
static bool is_heading(const struct reading *r)
{
	size_t heading = r->columns.heading;

	return heading != SIZE_MAX && (is_same(r, heading) || is_same(r, r->columns.first - 1));
}

/* Adds notes on the heading and its continuation rows, which hold units, explanations, or the lower
 * half of a merged cell. */
static void note_heading(struct reading *r)
{
	char text[REMARKS_BYTES], place[TABLE_PLACE_BYTES];

	for (size_t row = r->columns.heading; row < r->columns.first; row++) {
		remarks_text(text, r->t, row);
		table_row_place(place, r->t, row);
		if (row > r->columns.heading) {
			findings_note(&r->out->found, "row %s continues the heading and was left out: %s",
			              place, text);
			r->out->found.left_out++;
		} else {
			findings_note(&r->out->found, "row %s is the heading: %s", place, text);
		}
	}
}

/*
 * True if this is the first row below the heading and has no digit where the others have a voter
 * number. It may explain the column, or be a voter without a number, so the user must decide.
 */
static bool is_doubtful(const struct reading *r)
{
	uint32_t number = r->columns.at[COLUMN_NUMBER];
	const char *own = text_of(r, COLUMN_NUMBER);
	size_t others = 0;

	if (r->columns.first == 0 || r->row != r->columns.first || own[0] == '\0' || has_digit(own))
		return false;
	for (size_t i = r->columns.first + 1; i < r->t->rows; i++) {
		const char *text = table_text(r->t, i, number);

		if (text[0] != '\0' && !has_digit(text) && !remarks_is_total(text))
			return false;
		others += text[0] != '\0';
	}
	return others >= NUMBERED_MIN;
}

/* True if the row is empty in every column that describes a voter. */
static bool is_empty(const struct reading *r)
{
	const char *email = text_of(r, COLUMN_EMAIL);

	if (config_signs_in(r->config, r->t, r->row))
		return false;
	/* Unless codes are sent by email, ignore text without '@' in the email column. */
	if (r->config->needs_emails ? email[0] != '\0' : strchr(email, '@') != NULL)
		return false;
	for (unsigned int c = 0; c < COLUMN_COUNT; c++)
		if (c != COLUMN_EMAIL && text_of(r, (enum column)c)[0] != '\0')
			return false;
	for (unsigned int i = 0; i < r->columns.names; i++)
		if (table_text(r->t, r->row, r->columns.name[i])[0] != '\0')
			return false;
	return true;
}

/* Classifies the current row, before outliers and the user's decisions are considered. */
static enum fate fate_of(const struct reading *r)
{
	const bool has_email = emails_is_address(text_of(r, COLUMN_EMAIL));

	if (r->row < r->columns.first)
		return r->row < r->columns.heading && !is_heading(r) ? FATE_TITLE : FATE_HEADING;
	if (r->config->has_usernames && table_text(r->t, r->row, 0)[0] == '@')
		return FATE_VOTER;
	if (is_heading(r) || strncmp(table_text(r->t, r->row, 0), "sep=", 4) == 0)   /* concatenated CSV
	                                                                              * files */
		return FATE_HEADING;
	if (r->t->row[r->row].count == 1 && remarks_is_comment(table_text(r->t, r->row, 0)))
		return FATE_COMMENT;
	if (!r->layout.is_belenios && (is_sum_or_person(r) || is_doubtful(r)))
		return FATE_UNDECIDED;
	if (is_row_of_sums(r))
		return (has_email && !r->layout.is_belenios) || r->config->has_usernames ? FATE_UNDECIDED :
		       FATE_TOTALS;
	if (!is_empty(r))
		return FATE_VOTER;
	return table_filled(r->t, r->row) > 1 ? FATE_UNDECIDED : FATE_NO_PERSON;
}

static enum status read_row(struct reading *r, struct fault *fault)
{
	struct voter v = { .note = "", .line = r->t->row[r->row].number, .row = (uint32_t)r->row };
	bool is_good;

	r->hidden += r->t->row[r->row].is_hidden;
	is_good = read_style(r, &v);
	is_good = read_weight(r, &v) && is_good;
	is_good = read_number(r, &v) && is_good;
	if (is_good)
		return voters_add(r->out, &v, fault);
	r->out->fate[r->row] = FATE_ERROR;
	return ST_OK;
}

/* Reports an error if the headings repeat across the row, as in "No;Name;;No;Name". The list is
 * then laid out side by side, and only the voters on the left would be read. */
static void check_side_by_side(struct reading *r)
{
	size_t heading = r->columns.heading;
	unsigned int count = heading == SIZE_MAX ? 0 : r->t->row[heading].count;
	char place[TABLE_PLACE_BYTES];

	for (unsigned int width = 2; width < count; width++) {
		unsigned int same = 0, i = 0;

		for (; i + width < count; i++) {
			const char *text = table_text(r->t, heading, i);

			if (strcmp(text, table_text(r->t, heading, i + width)) != 0)
				break;
			same += text[0] != '\0';
		}
		if (i + width < count || same < 2)
			continue;
		table_place(place, r->t, heading, width);
		findings_mistake(&r->out->found, r->t->row[heading].number, place, "%s",
		                 fault_word("the headings are repeated here: put all voters in one "
		                            "continuous list"));
		return;
	}
}

/* Reports duplicate rows. Used when there are no voter numbers, so whole rows are compared. */
static enum status check_duplicates(struct reading *r)
{
	struct numbers_key *people = alloc_zero(r->t->rows + 1, sizeof(*people));
	char folded[FOLD_BYTES], place[TABLE_PLACE_BYTES];
	size_t len = 0;

	if (people == NULL)
		return ST_NO_MEMORY;
	for (size_t i = 0; i < r->t->rows; i++) {
		if (r->out->fate[i] != FATE_VOTER ||
		    (table_text(r->t, i, r->columns.at[COLUMN_NAME])[0] == '\0' &&
		     !(r->config->needs_emails && r->config->shared_address == ROW_KEEP)))
			continue;
		people[len].at = i;
		for (unsigned int k = 0; k < r->t->row[i].count; k++) {
			fold(folded, table_text(r->t, i, k));
			people[len].hash = numbers_hash(people[len].hash, folded);
		}
		len++;
	}
	qsort(people, len, sizeof(*people), numbers_compare_keys);
	for (size_t i = 1; i < len; i++) {
		if (people[i].hash != people[i - 1].hash)
			continue;
		r->row = people[i].at;
		table_row_place(place, r->t, people[i - 1].at);
		mistake(r, COLUMN_COUNT, "this row is a duplicate of row %s.  If these are two people, add "
		        "something that tells them apart", place);
		r->out->fate[r->row] = FATE_ERROR;
	}
	free(people);
	return ST_OK;
}

/* Infers the decimal separator and the unit from the whole column of weights. */
static void check_weights(struct reading *r)
{
	uint32_t weight = r->columns.at[COLUMN_WEIGHT];

	for (size_t i = r->columns.first; i < r->t->rows && weight != COLUMNS_NONE; i++)
		if (table_kind(r->t, i, weight) == CELL_TEXT)
			quantity_look(&r->marks, table_text(r->t, i, weight));
	for (size_t i = 0; i < r->t->rows && weight != COLUMNS_NONE; i++)
		if (r->out->fate[i] == FATE_VOTER)
			quantity_look_at_unit(&r->marks, table_text(r->t, i, weight));
	if (r->marks.denominator > 1)
		findings_note(&r->out->found, "all weights were multiplied by %u to remove their fractions",
		              r->marks.denominator);
}

/* True if the column has different numbers, other than the 0 and 1 of a column like "Active". */
static bool are_unequal_weights(const struct reading *r, uint32_t column)
{
	unsigned int rank;
	const char *first = NULL;
	const bool is_flag = r->columns.heading != SIZE_MAX &&
		heading_read(&rank, table_text(r->t, r->columns.heading, column)) == HEADING_ENTITLED;

	for (size_t i = r->columns.first; i < r->t->rows; i++) {
		const char *text = table_text(r->t, i, column);

		if (!has_digit(text) || (is_flag && strcmp(text, "0") == 0))
			text = "1";
		if (first != NULL && strcmp(text, first) != 0)
			return true;
		first = text;
	}
	return false;
}

/*
 * Handles a weight column in an election without weights (weights_reveal is false). It may mean
 * something else, such as body weight, or the definition may lack weights by mistake. The column is
 * ignored if config->has_names is set; otherwise the user is asked, if possible.
 */
static enum status drop_weights(struct reading *r)
{
	uint32_t weight = r->columns.at[COLUMN_WEIGHT];
	char title[TABLE_PLACE_BYTES];
	bool has_weights = false;

	if (weight == COLUMNS_NONE || r->districts.m->weights_reveal ||
	    (r->layout.is_belenios && !r->config->may_correct) ||
	    r->config->columns.named[COLUMN_WEIGHT] != NULL ||
	    r->config->columns.is_chosen[COLUMN_WEIGHT])
		return ST_OK;
	for (size_t i = r->columns.first; i < r->t->rows; i++) {
		const char *text = table_text(r->t, i, weight);

		has_weights = has_weights || (text[0] != '\0' && strcmp(text, "1") != 0);
	}
	columns_title(title, r->t, &r->columns, weight);
	if (!has_weights || (!r->config->has_names && !r->config->may_ask))
		return ST_OK;   /* weights other than 1 are rejected later */
	if (!r->config->has_names) {
		voters_new_question(r->out, VOTERS_WEIGHTS)->column = COLUMN_WEIGHT;
		return ST_AGAIN;
	}
	findings_note(&r->out->found, "every vote counts once, so the column \"%s\" was ignored",
	              title);
	r->out->ignored_weights = are_unequal_weights(r, weight) ? weight + 1 : 0;
	r->columns.at[COLUMN_WEIGHT] = COLUMNS_NONE;
	return ST_OK;
}

/*
 * Ignores the district column, such as a club's departments, if there is only one ballot style. The
 * column is kept if it names the election's district anywhere, because people from other districts
 * then have no vote.
 */
static void drop_districts(struct reading *r)
{
	uint32_t column = r->columns.at[COLUMN_DISTRICT];
	uint16_t style;

	if (column == COLUMNS_NONE || r->districts.m->styles_len != 1 ||
	    r->columns.at[COLUMN_STYLE] != COLUMNS_NONE || r->columns.heading == SIZE_MAX)
		return;
	for (size_t i = r->columns.first; i < r->t->rows; i++)
		if (districts_find(&style, &r->districts, table_text(r->t, i, column)) == ST_OK)
			return;
	findings_note(&r->out->found, "all voters have the same ballot, so the column \"%s\" was "
	              "ignored",
	              table_text(r->t, r->columns.heading, column));
	r->columns.at[COLUMN_DISTRICT] = COLUMNS_NONE;
}

/* Adds notes on the columns that were used, so that the user can spot a wrong choice. */
static void say_columns(struct reading *r)
{
	static const struct {
		enum column column;
		const char *text;
	} NOTES[] = {
		{ COLUMN_EMAIL, FAULT_TEXT("voting codes go to the addresses in the column \"%s\"") },
		{ COLUMN_NAME, FAULT_TEXT("the names were read from the column \"%s\"") },
		{ COLUMN_NUMBER, FAULT_TEXT("the cards show the numbers from the column \"%s\"") },
		{ COLUMN_DISTRICT, FAULT_TEXT("the districts were read from the column \"%s\"") },
		{ COLUMN_WEIGHT, FAULT_TEXT("the weights were read from the column \"%s\"") },
	};
	struct findings *found = &r->out->found;
	char title[TABLE_PLACE_BYTES];

	if (r->layout.is_belenios && !r->config->needs_emails && !r->config->has_unnamed_cards) {
		findings_note(found, "this is a Belenios voter list; the cards show logins and addresses, "
		              "which identify people");
		return;
	}
	if (r->columns.at[COLUMN_NUMBER] == COLUMNS_NONE && !r->config->has_names)
		findings_note(found, "no column has a number for each voter, so the cards show no voter "
		              "numbers");
	for (size_t i = 0; i < sizeof(NOTES) / sizeof(NOTES[0]); i++) {
		const enum column column = NOTES[i].column;

		if (r->columns.at[column] == COLUMNS_NONE ||
		    (column == COLUMN_NUMBER && (r->config->has_names || r->config->has_unnamed_cards)) ||
		    (column == COLUMN_EMAIL && r->config->signs_in != NULL) ||
		    (column == COLUMN_NAME && r->columns.names > 1) || /* several name columns are never
		                                                          * guessed */
		    ((column == COLUMN_EMAIL || column == COLUMN_NAME) && !r->config->needs_emails))
			continue;
		columns_title(title, r->t, &r->columns, r->columns.at[column]);
		findings_note(found, NOTES[i].text, title);
	}
}

static void say_rows(struct reading *r)
{
	if (r->unnumbered > 0)
		findings_note(&r->out->found,
		              words_count(words_locale(), "%zu voter has no member number",
		                          "%zu voters have no member number", r->unnumbered),
		              r->unnumbered);
	if (r->hidden > 0)
		findings_note(&r->out->found,
		              words_count(words_locale(),
		                          "%zu of these voters is in a hidden row of the spreadsheet",
		                          "%zu of these voters are in hidden rows of the spreadsheet",
		                          r->hidden),
		              r->hidden);
	if (r->merged > 0)
		findings_note(&r->out->found,
		              words_count(words_locale(),
		                          "%zu voter takes the district from a merged cell",
		                          "%zu voters take their district from merged cells", r->merged),
		              r->merged);
}

/* Classifies every row. Returns ST_AGAIN if there are questions for the user, or ST_NO_MEMORY. */
static enum status decide_rows(struct reading *r)
{
	struct voters *v = r->out;
	enum status st;

	v->fate = alloc_zero(r->t->rows + 1, 1);
	v->question_of = alloc_zero(r->t->rows + 1, 1);
	if (v->fate == NULL || v->question_of == NULL)
		return ST_NO_MEMORY;
	v->rows = r->t->rows;
	for (r->row = 0; r->row < v->rows; r->row++)
		v->fate[r->row] = (uint8_t)fate_of(r);
	if ((st = outliers_decide(v, r->config, r->layout.is_belenios)) == ST_OK && v->questions == 0 &&
	    r->columns.at[COLUMN_NUMBER] == COLUMNS_NONE)
		st = check_duplicates(r);
	if (st == ST_OK && v->questions == 0)
		st = emails_check(v, r->config);
	return st == ST_OK && v->questions > 0 ? ST_AGAIN : st;
}

static enum status read_sheet(struct reading *r, struct fault *fault)
{
	struct voters *v = r->out;
	enum status st;

	v->heading = r->columns.heading == SIZE_MAX ? 0 : r->t->row[r->columns.heading].number;
	note_heading(r);
	check_side_by_side(r);
	drop_districts(r);
	if ((st = drop_weights(r)) != ST_OK)
		return st;
	v->columns = r->columns;
	say_columns(r);
	if ((st = decide_rows(r)) != ST_OK)
		return st == ST_AGAIN ? st : fault_set(fault, st, "not enough memory");
	check_weights(r);
	for (r->row = 0; st == ST_OK && r->row < v->rows; r->row++) {
		v->found.left_out += v->fate[r->row] >= FATE_COMMENT && v->fate[r->row] <= FATE_NO_PERSON;
		if (v->fate[r->row] == FATE_VOTER)
			st = read_row(r, fault);
	}
	say_rows(r);
	voters_note_forbidden(v);
	values_note(v, r->config);
	fates_note(v);
	return st;
}

/* Adds the questions about the sheet or columns. Scripts that answer the prompts depend on this
 * order. */
static void ask_for_columns(struct voters *v, const struct detect *layout)
{
	static const enum column ORDER[] = {
		COLUMN_NAME, COLUMN_NUMBER, COLUMN_DISTRICT, COLUMN_WEIGHT, COLUMN_EMAIL
	};

	if (layout->rival_sheet[0] != NULL) {
		memcpy(voters_new_question(v, VOTERS_SHEET)->sheet, layout->rival_sheet,
		       sizeof(layout->rival_sheet));
		return;
	}
	for (size_t i = 0; i < sizeof(ORDER) / sizeof(ORDER[0]); i++)
		if (layout->needs[ORDER[i]])
			voters_new_question(v, VOTERS_COLUMN)->column = ORDER[i];
}

static enum status correct_addresses(struct reading *r)
{
	const struct voters_config *config = r->config;
	const uint32_t column = r->columns.at[COLUMN_EMAIL];
	enum status st = ST_OK;

	if (config->address == NULL || config->rows != r->t->rows || column == COLUMNS_NONE)
		return ST_OK;
	for (size_t row = 0; st == ST_OK && row < config->rows; row++)
		if (config->address[row] != NULL)
			st = table_replace(r->layout.t, row, column, config->address[row]);
	return st;
}

static enum status open_book(struct reading *r, const char *path, const void *bytes, size_t len,
                             struct fault *fault)
{
	char *csv = NULL;
	size_t csv_len = 0;
	enum status st = r->config->has_names ? recipients_to_csv(&csv, &csv_len, bytes, len) :
	                 ST_NOT_FOUND;

	if (st == ST_OK)
		findings_note(&r->out->found, "some lines contain several email addresses; each address "
		              "was treated as one person, in a row of its own");
	else if (st == ST_NOT_FOUND && r->config->has_names)
		st = outline_to_csv(&csv, &csv_len, bytes, len);
	if (st == ST_NOT_FOUND)
		return book_read(r->out->book, path, bytes, len, fault);
	st = st == ST_OK ? book_read(r->out->book, path, csv, csv_len, fault) :
	                   fault_set(fault, st, "not enough memory");
	free(csv);
	return st;
}

static enum status read_book(struct reading *r, const char *path, const void *bytes, size_t len,
                             struct fault *fault)
{
	struct voters *v = r->out;
	enum status st = open_book(r, path, bytes, len, fault);

	if (st != ST_OK)
		return st;
	st = detect_make(&r->layout, v->book, path, r->config, &r->districts, false, &v->found, fault);
	if (st != ST_OK && st != ST_AGAIN)
		return st;
	r->t = v->table = r->layout.t;
	r->columns = v->columns = r->layout.columns;
	if (st == ST_OK)
		return (st = emails_fall_back(v, r->layout.t, r->config)) == ST_OK &&
		       (st = correct_addresses(r)) == ST_OK ? read_sheet(r, fault) :
		       book_refuse(v->book, fault, st, path);
	ask_for_columns(v, &r->layout);
	return st;
}

enum status register_read(struct voters *out, const struct manifest *m, const char *path,
                          const struct voters_config *config, const void *bytes, size_t len,
                          struct fault *fault)
{
	struct reading r = { .out = out, .config = config };
	enum status st;

	out->book = alloc_zero(1, sizeof(*out->book));
	out->question = alloc_zero(VOTERS_QUESTIONS_MAX, sizeof(*out->question));
	if (out->book == NULL || out->question == NULL || districts_make(&r.districts, m) != ST_OK)
		st = fault_set(fault, ST_NO_MEMORY, "not enough memory");
	else
		st = read_book(&r, path, bytes, len, fault);
	districts_free(&r.districts);
	return st;
}
