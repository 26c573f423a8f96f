/*
 * ballot_file_table.c: reads a spreadsheet with one ballot in each row.
 */
#include "voter-client/observer/count/ballot_sheet.h"

#include "common/base/alloc.h"

#include <stdlib.h>
#include <stdio.h>
#include <string.h>

enum { PREAMBLE_ROWS = 20, BOXES_MAX = 2000 };

static const char BOX_HEADINGS[] = "|box|ballot box|batch|batch id|pile|table|station|"
	"polling station|precinct|precinct id|ward|district|tabulator id|";

const char *ballot_sheet_word(const struct ballot_sheet *s, const char *text)
{
	const struct ballot_options *o = s->file->options;

	for (size_t i = 0; *text != '\0' && i < o->alias.count; i++) {
		const size_t len = strlen(text);

		if (strncmp(o->alias.word[i], text, len) == 0 && o->alias.word[i][len] == '=')
			return o->alias.word[i] + len + 1;
	}
	for (size_t i = 0; i < o->blank.count; i++)
		if (strcasecmp(o->blank.word[i], text) == 0)
			return "";
	return text;
}

const char *ballot_sheet_cell(const struct ballot_sheet *s, size_t row, unsigned int column)
{
	return ballot_sheet_word(s, table_text(s->table, row, column));
}

bool ballot_sheet_is_candidate(const struct ballot_sheet *s, const char *name)
{
	const struct cli_list *names = &s->file->options->candidate;

	for (size_t i = 0; i < names->count; i++)
		if (strcmp(names->word[i], name) == 0)
			return true;
	return false;
}

/* Skips titles, and lines such as "Exported:,3 May" above a wider table. */
static size_t find_headings(const struct table *t)
{
	unsigned int widest = 0;

	for (size_t at = 0; at < t->rows && at < PREAMBLE_ROWS; at++)
		widest = table_filled(t, at) > widest ? table_filled(t, at) : widest;
	for (size_t at = 0; at < t->rows; at++) {
		const unsigned int filled = table_filled(t, at);

		if (filled > 2 || (filled == 2 && widest < 4))
			return at;
	}
	return 0;
}

static bool has_digit(const char *text)
{
	return strpbrk(text, "0123456789") != NULL;
}

/* Is this a row of units or a footer: no marks, and no id or date where its neighbour has one? */
static bool is_caption(const struct ballot_sheet *s, size_t at, size_t neighbour)
{
	bool lacks_id = false;

	for (unsigned int c = 0; c < s->table->row[at].count; c++) {
		const char *text = table_text(s->table, at, c), *usual = table_text(s->table, neighbour, c);

		if (s->column[c].role != COLUMN_IGNORED && ballot_text_word(text) != WORD_BLANK)
			return false;
		if (s->column[c].role != COLUMN_IGNORED || !has_digit(usual) ||
		    (*text == '\0' && s->column[c].kind != HEADING_IDENTITY))
			continue;
		if (has_digit(text) && (strchr(text, ' ') == NULL || (*text >= '0' && *text <= '9')))
			return false;
		lacks_id = true;
	}
	return lacks_id;
}

static enum status read_cell(struct ballot_sheet *s, struct ballot_marks *m,
                             const struct ballot_column *c, const char *text)
{
	if (c->role != COLUMN_WEIGHT && (*text == '\0' || strcmp(text, "-") == 0))
		return ST_OK;
	if (c->role >= COLUMN_RANK && strcmp(text, c->heading) == 0)
		return ballot_file_refuse(s->file, s->fault, m->line, "the heading \"%.60s\" appears among "
		                          "the ballots", text);
	switch (c->role) {
	case COLUMN_UNDECIDED:
		return ballot_file_refuse(s->file, s->fault, m->line,
		                          "\"%.60s\" is in a column without a valid heading", text);
	case COLUMN_WEIGHT:
		return ballot_text_whole(&m->ballots, text) ? ST_OK :
		       ballot_file_refuse(s->file, s->fault, m->line,
		                          "\"%.60s\" is not a whole number of ballots", text);
	case COLUMN_CANDIDATE:
	case COLUMN_OVERVOTE:
		return ballot_grid_read(s, m, c, ballot_sheet_word(s, text));
	case COLUMN_RANK:
	case COLUMN_LIST:
		return ballot_names_read(s, m, c, text);
	case COLUMN_IGNORED:
	case COLUMN_UNSELECTED:
		break;
	}
	return ST_OK;
}

static enum status read_row(struct ballot_sheet *s, size_t at)
{
	const struct table_row *from = &s->table->row[at];
	struct ballot_marks m = { .line = from->number, .ballots = 1 };
	char words[FOLD_BYTES];

	if (from->is_hidden || from->is_struck)
		return ballot_file_refuse(s->file, s->fault, m.line, "the row is hidden or struck "
		                          "through, so it is unclear whether it counts");
	fold_words(words, table_text(s->table, at, 0));
	if (ballot_text_is_listed("|total|totals|subtotal|grand total|sum|average|summe|", words))
		return ballot_file_refuse(s->file, s->fault, m.line, "a row of totals is not a ballot");
	if (s->end - s->first > 2 && ((at == s->first && is_caption(s, at, at + 1)) ||
	                              (at + 1 == s->end && is_caption(s, at, at - 1)))) {
		ballot_file_note(s->file, "Line %u has text but no ballot, and was ignored.", m.line);
		return ST_OK;
	}
	for (unsigned int c = 0; c < from->count || c < s->width; c++)
		if (read_cell(s, &m, &s->column[c], table_text(s->table, at, c)) != ST_OK)
			return ST_FORMAT;
	if (at == s->first && m.count == 0 && m.no_opinion == 0)
		ballot_file_note(s->file, "Line %u was counted as a blank ballot. Delete it if it belongs "
		                 "to the headings.", m.line);
	if (s->layout == COLUMN_RANK)
		ballot_marks_find_gap(s->file, &m);
	if (s->layout == COLUMN_CANDIDATE && s->file->options->best != BEST_HIGHEST)
		ballot_marks_find_high_rank(s->file, &m);
	return ballot_marks_store(s->file, &m, s->fault);
}

static enum status find_duplicates(const struct ballot_sheet *s, unsigned int column)
{
	struct ballot_file *f = s->file;
	struct ballot_id *id = alloc_zero(f->rows, sizeof(*id));
	size_t count = 0;

	if (id == NULL)
		return ballot_file_lacks_memory(f, s->fault);
	for (size_t at = s->first, row = 0; at < s->end && row < f->rows; at++) {
		const char *text = table_text(s->table, at, column);

		if (s->table->row[at].number != f->row[row].line)
			continue;
		if (ballot_text_word(text) != WORD_BLANK && strcasecmp(text, "anonymous") != 0)
			id[count++] = (struct ballot_id){ text, row };
		row++;
	}
	ballot_marks_find_duplicates(f, id, count);
	free(id);
	return ST_OK;
}

/* Returns the column that names each row's ballot box, or s->width. */
static unsigned int find_box_column(const struct ballot_sheet *s)
{
	char words[FOLD_BYTES];
	unsigned int c = 0;

	for (; c < s->width; c++) {
		fold_words(words, s->column[c].heading);
		if (ballot_text_is_listed(BOX_HEADINGS, words) && s->column[c].varies)
			break;
	}
	return c;
}

/* Do the rows from `at` on repeat those from `from` to `to`, as if they had been pasted twice?
 * A single row is often the same by chance. */
static bool repeats_rows(const struct ballot_sheet *s, size_t at, size_t from, size_t to)
{
	if (at + 1 == s->end)
		return false;
	for (; from < to && at < s->end; from++, at++)
		for (unsigned int c = 0; c < s->width; c++)
			if (strcmp(table_text(s->table, at, c), table_text(s->table, from, c)) != 0)
				return false;
	return true;
}

/* Does the column number the papers of several boxes, each from 1? No box may occur twice. */
static bool restarts_in_each_box(const struct ballot_sheet *s, unsigned int column)
{
	const unsigned int box = find_box_column(s);
	size_t start[BOXES_MAX + 1] = { s->first }, boxes = 1;
	uint32_t number, previous = 0;
	char words[FOLD_BYTES];

	fold_words(words, s->column[column].heading);
	if (strstr(words, "ballot") == NULL && strstr(words, "paper") == NULL &&
	    (box == s->width || strcmp(words, "id") != 0))
		return false;
	for (size_t at = s->first; at < s->end; at++, previous = number) {
		if (!ballot_text_whole(&number, table_text(s->table, at, column)))
			return false;
		if (at == s->first || number > previous)
			continue;
		if (number != 1 || boxes == BOXES_MAX || (box == s->width && previous == 1))
			return false;
		start[boxes] = at;
		for (size_t i = 0; i < boxes; i++)
			if (box == s->width ? repeats_rows(s, at, start[i], start[i + 1]) :
			    strcmp(table_text(s->table, at, box), table_text(s->table, start[i], box)) == 0)
				return false;
		boxes++;
	}
	return boxes > 1;
}

/* Two voters can share a name, so names identify voters only if there are no mail addresses. */
static enum status check_identities(const struct ballot_sheet *s)
{
	bool has_addresses = false;
	enum status st = ST_OK;

	for (const struct ballot_column *c = s->column; c < s->column + s->width; c++)
		has_addresses = has_addresses || 2 * c->addresses > c->filled;
	for (unsigned int i = 0; st == ST_OK && i < s->width; i++) {
		const struct ballot_column *c = &s->column[i];

		if (c->is_explicit || c->role >= COLUMN_WEIGHT || (c->kind != HEADING_IDENTITY &&
		    (c->kind != HEADING_PERSON || (has_addresses && c->addresses == 0))))
			continue;
		if (s->file->options->duplicates == DUPLICATES_UNSET && restarts_in_each_box(s, i)) {
			ballot_file_note(s->file, "The numbers under \"%.60s\" start again, as for each "
			                 "ballot box, so all rows were counted. --duplicates changes that.",
			                 c->heading);
			if (find_box_column(s) < s->width)
				continue;
			s->file->may_have_boxes = true; /* that is a guess, which must not decide who wins */
		}
		st = find_duplicates(s, i);
	}
	return st;
}

/* Does the cell suggest that its row is no valid ballot? `filled` is how many rows have a text in
 * its column. A remark stands out, and so does a missing time of submission. */
static bool stands_out(const char *text, size_t filled, size_t rows)
{
	static const char NO_BALLOT[] =
		"|spoilt|spoiled|invalid|void|rejected|cancelled|canceled|deleted|duplicate|test|preview|"
		"survey preview|spam|draft|partial|incomplete|unfinished|in progress|not submitted|false|"
		"ungultig|nul|nulo|";
	char words[FOLD_BYTES];

	fold_words(words, text);
	return (text[0] != '\0') != (2 * filled > rows) || ballot_text_is_listed(NO_BALLOT, words);
}

/* Marks the rows that stand out in a column which was ignored without the user's word. Further
 * columns than there are marks share the last. */
static void mark_rows(const struct ballot_sheet *s, unsigned int column)
{
	struct ballot_file *f = s->file;
	const unsigned int last = sizeof(f->marked) / sizeof(f->marked[0]) - 1;
	const unsigned int mark = f->marked_len < last ? f->marked_len : last;
	char letter[TABLE_PLACE_BYTES];
	size_t filled = 0, marked = 0;

	for (size_t at = s->first; at < s->end; at++)
		filled += table_text(s->table, at, column)[0] != '\0';
	for (size_t at = s->first; at < s->end; at++)
		marked += stands_out(table_text(s->table, at, column), filled, s->end - s->first);
	table_letter(letter, column);
	for (size_t at = s->first, row = 0; marked < f->rows && at < s->end && row < f->rows; at++) {
		if (s->table->row[at].number != f->row[row].line)
			continue;
		if (stands_out(table_text(s->table, at, column), filled, s->end - s->first)) {
			f->row[row].marks |= (uint8_t)(1U << mark);
			if (f->marked_len == mark) {
				struct ballot_marked *first = &f->marked[f->marked_len++];

				first->line = f->row[row].line;
				(void)snprintf(first->heading, sizeof(first->heading), "%.60s",
				               s->column[column].heading);
				(void)snprintf(first->letter, sizeof(first->letter), "%.7s", letter);
			}
		}
		row++;
	}
}

static void note_columns(const struct ballot_sheet *s)
{
	char from[TABLE_PLACE_BYTES], to[TABLE_PLACE_BYTES];

	for (unsigned int i = 0; i < s->width; i++) {
		const struct ballot_column *c = &s->column[i];

		table_letter(from, i);
		while (c->role == COLUMN_UNSELECTED && i + 1 < s->width && s->column[i + 1].role == c->role)
			i++;
		table_letter(to, i);
		if (c != &s->column[i])
			ballot_file_note(s->file, "Columns %s to %s were ignored.", from, to);
		else if (c->role == COLUMN_IGNORED || c->role == COLUMN_UNSELECTED)
			ballot_file_note(s->file, "The column \"%.60s\" was ignored.",
			                 *c->heading != '\0' ? c->heading : from);
		else if (c->role == COLUMN_WEIGHT)
			ballot_file_note(s->file, "The column \"%.60s\" gives each row's number of ballots.",
			                 c->heading);
		else if (c->role == COLUMN_LIST && s->width == 1 && s->line > 0 &&
		         !fold_is_same(c->heading, "Ranking"))
			ballot_file_note(s->file, "\"%.60s\" in line %u was not counted, but taken for the "
			                 "heading of names in order of preference. If it is a ballot, add the "
			                 "line \"Ranking\" above it.", c->heading, s->line);
		else if (c->role == COLUMN_LIST)
			ballot_file_note(s->file, "This count assumes that the column \"%.60s\" lists names in "
			                 "order of preference.", c->heading);
	}
}

/* Qualtrics writes the columns' ids, then their texts, and in a CSV file a third row in JSON.
 * Returns the number of these rows, or 1 for any other sheet. */
static size_t count_heading_rows(const struct table *t, size_t at)
{
	if (at + 2 < t->rows && strncmp(table_text(t, at + 2, 0), "{\"ImportId\"", 11) == 0)
		return 3;
	for (unsigned int c = 0; at + 1 < t->rows && c < t->row[at].count; c++)
		if (strcmp(table_text(t, at, c), "ResponseId") == 0 &&
		    strcmp(table_text(t, at + 1, c), "Response ID") == 0)
			return 2;
	return 1;
}

/* Does the first row of ballots have no number, but words where the next row has numbers? */
static bool has_more_headings(const struct ballot_sheet *s)
{
	unsigned int words = 0;
	uint32_t number;

	for (unsigned int c = 0; s->first + 1 < s->end && c < s->table->row[s->first].count; c++) {
		const char *text = table_text(s->table, s->first, c);

		if (ballot_text_whole(&number, text))
			return false;
		words += strlen(text) > 1 && ballot_text_word(text) == WORD_NAME &&
		         ballot_text_whole(&number, table_text(s->table, s->first + 1, c));
	}
	return words > 1;
}

static enum status refuse_more_headings(const struct ballot_sheet *s)
{
	(void)ballot_file_refuse(s->file, s->fault, s->table->row[s->first].number,
	                         "this seems to be a second row of headings");
	fault_next(s->fault, "Keep only one row of headings, which has the candidates' names.");
	return ST_FORMAT;
}

static enum status read_sheet(struct ballot_sheet *s)
{
	const size_t headings = find_headings(s->table);
	const size_t heading_rows = count_heading_rows(s->table, headings);
	enum status st;

	s->is_qualtrics = heading_rows > 1;
	s->first = headings + heading_rows;
	s->end = s->table->rows;
	if (headings > 0)
		ballot_file_note(s->file, "The text above the headings in line %u was ignored.",
		                 s->table->row[headings].number);
	if (s->is_qualtrics)
		ballot_file_note(s->file, "The file was read as an export from Qualtrics, with the names "
		                 "in line %u.", s->table->row[headings + 1].number);
	st = ballot_columns_read(s, headings + s->is_qualtrics);
	if (st == ST_OK && s->layout == COLUMN_CANDIDATE)
		st = ballot_grid_begin(s);
	if (st == ST_OK)
		note_columns(s);
	for (size_t at = s->first; st == ST_OK && at < s->end; at++)
		st = read_row(s, at);
	if (st == ST_FORMAT && s->file->rows == 0 && has_more_headings(s))
		return refuse_more_headings(s);
	if (st != ST_OK || s->file->rows == 0)
		return st;
	for (unsigned int i = 0; i < s->width; i++)
		if (s->column[i].role == COLUMN_IGNORED && !s->column[i].is_explicit &&
		    s->column[i].kind != HEADING_IDENTITY && s->column[i].kind != HEADING_PERSON)
			mark_rows(s, i);
	st = s->layout == COLUMN_CANDIDATE ? ballot_grid_end(s) : ballot_names_end(s);
	return st == ST_OK ? check_identities(s) : st;
}

enum status ballot_file_table(struct ballot_file *f, const struct table *t, struct fault *fault)
{
	struct ballot_sheet *s = alloc_sparse(1, sizeof(*s));
	enum status st;

	if (s == NULL)
		return ballot_file_lacks_memory(f, fault);
	s->file = f;
	s->fault = fault;
	s->table = t;
	st = read_sheet(s);
	if (st == ST_OK && f->rows > 0 && s->layout != COLUMN_CANDIDATE &&
	    f->options->best != BEST_UNSET)
		st = ballot_file_refuse_option(f, fault, "--best");
	free(s);
	return st;
}
