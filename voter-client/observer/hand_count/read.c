/*
 * read.c: finds each question's block in the tellers' spreadsheet, by its title and headings.
 * Blocks may be moved to other sheets, and columns may be reordered or added.
 */
#include "voter-client/observer/hand_count/block.h"

#include "common/base/alloc.h"
#include "common/prompt/text_file.h"
#include "common/table/book.h"
#include "common/words/words.h"
#include "voter-client/observer/count/ballot_text.h"
#include "voter-client/observer/observer.h"

#include <stdlib.h>
#include <string.h>

/* Compares one of our texts with a cell, whose spaces were tidied when it was read. */
static bool is_in_cell(const char *own, const char *cell, bool is_exact)
{
	struct table t = { .rows = 0 };
	bool is_same;

	if (table_begin_row(&t, 1, false) == ST_OK &&
	    table_put(&t, 0, CELL_TEXT, own, strlen(own)) == ST_OK)
		own = table_text(&t, 0, 0);
	is_same = is_exact ? strcmp(own, cell) == 0 : fold_is_same(own, cell);
	table_free(&t);
	return is_same;
}

/* Exact matches go first, since two names may differ only by an accent. */
static bool is_heading(const struct block *b, uint16_t column, const char *text, bool is_exact)
{
	const struct manifest *m = b->count->m;

	for (uint16_t i = 0; i <= m->languages_len; i++) {
		const struct result_locale l = i < m->languages_len ?
		                                   (struct result_locale){ i, m->languages[i] } :
		                                   (struct result_locale){ 0, "en" };

		if (is_in_cell(hand_heading(&m->contests[b->contest], column, l), text, is_exact))
			return true;
	}
	return false;
}

static bool has_heading(const struct block *b, size_t row, uint16_t column)
{
	for (unsigned int i = 0; i < b->table->row[row].count; i++)
		if (is_heading(b, column, table_text(b->table, row, i), false))
			return true;
	return false;
}

/* Returns the contest whose title is the row's first text, or MANIFEST_NONE. */
static uint16_t find_title(const struct manifest *m, const struct table *t, size_t row)
{
	char title[HAND_TITLE_BYTES];
	unsigned int column = 0;
	const char *text;
	uint32_t number;

	while (column < t->row[row].count && table_text(t, row, column)[0] == '\0')
		column++;
	text = table_text(t, row, column);
	if (!ballot_text_digits(&number, &(const char *){ text }) || number < 1 ||
	    number > m->contests_len)
		return MANIFEST_NONE;
	for (uint16_t i = 0; i < m->languages_len; i++)
		if (is_in_cell(hand_title(title, m, (uint16_t)(number - 1), i), text, false))
			return (uint16_t)(number - 1);
	return MANIFEST_NONE;
}

/* --- columns --------------------------------------------------------------------------------- */

static void check_other_column(struct block *b, size_t headings, unsigned int at)
{
	const char *heading = table_text(b->table, headings, at);
	const bool is_ranked = manifest_is_ranked(&b->count->m->contests[b->contest]);
	bool is_repeated = false, is_filled = false;
	char place[TABLE_PLACE_BYTES];

	for (size_t row = b->first; row < b->end; row++)
		is_filled |= table_text(b->table, row, at)[0] != '\0';
	if (!is_filled)
		return;
	for (uint16_t i = 0; i < HAND_COLUMNS; i++)
		is_repeated |= b->place[i] != BLOCK_NO_COLUMN && is_heading(b, i, heading, false);
	table_place(place, b->table, headings, at);
	if (is_repeated)
		block_mistake(b, headings, words_in(tongue, "two columns are headed “%s”."), heading);
	else if (is_ranked && (is_heading(b, HAND_PAPERS, heading, false) ||
	                       ballot_text_heading(heading) == HEADING_WEIGHT))
		block_mistake(b, headings,
		              words_in(tongue, "give each paper its own row, and delete the "
		                               "column “%s”."),
		              heading);
	else
		cli_words(words_in(tongue, "note: "),
		          words_in(tongue, "The column below cell %s is not part of the count."), place);
}

static bool place_columns(struct block *b, size_t headings)
{
	const unsigned int width = b->table->row[headings].count, before = b->mistakes;
	bool is_taken[TABLE_COLUMNS_MAX] = { false };
	uint16_t column[HAND_COLUMNS];
	const unsigned int columns = hand_columns(column, b->count, b->contest);

	for (unsigned int i = 0; i < HAND_COLUMNS; i++)
		b->place[i] = BLOCK_NO_COLUMN;
	for (unsigned int pass = 0; pass < 2; pass++)
		for (const uint16_t *c = column; c < column + columns; c++)
			for (unsigned int at = 0; b->place[*c] == BLOCK_NO_COLUMN && at < width; at++)
				if (!is_taken[at] &&
				    is_heading(b, *c, table_text(b->table, headings, at), pass == 0)) {
					b->place[*c] = at;
					is_taken[at] = true;
				}
	for (const uint16_t *c = column; c < column + columns; c++)
		if (b->place[*c] == BLOCK_NO_COLUMN)
			block_mistake(b, headings,
			              words_in(tongue, "the heading “%s” is missing. Put it back."),
			              hand_heading(&b->count->m->contests[b->contest], *c, b->count->locale));
	for (unsigned int at = 0; b->mistakes == before && at < TABLE_COLUMNS_MAX; at++)
		if (!is_taken[at])
			check_other_column(b, headings, at);
	return b->mistakes == before;
}

/* --- blocks ---------------------------------------------------------------------------------- */

/* Rows that belong to no block may have remarks, but must not look like a count. */
static void check_stray_rows(struct block *b, size_t first, size_t end)
{
	for (size_t row = first; row < end; row++) {
		unsigned int numbers = 0;
		uint32_t number;

		for (unsigned int i = 0; i < b->table->row[row].count; i++)
			numbers += ballot_text_whole(&number, table_text(b->table, row, i));
		if (numbers > 1) {
			block_mistake(
				b, row, "%s",
				words_in(tongue,
			             "these numbers belong to no question. Put "
			             "back the question's title and headings above them, or delete them."));
			return;
		}
	}
}

static enum status read_block(struct block *b, size_t title, uint64_t *seen)
{
	const struct hand_contest *c = &b->count->contest[b->contest];
	const char *obstacle = hand_obstacle(&c->question, tongue);
	const unsigned int before = b->mistakes;
	size_t headings = title + 1;
	enum status st = ST_OK;

	while (headings < b->end && !has_heading(b, headings, HAND_LABEL))
		headings++;
	check_stray_rows(b, title + 1, headings);
	if (headings == b->end) /* the election's title can be the same as a question's */
		return ST_OK;
	b->first = headings + 1;
	if (count_has(*seen, b->contest))
		block_mistake(b, title, "%s",
		              words_in(tongue, "this question is in the file twice. Put "
		                               "all its rows under one title."));
	else if (place_columns(b, headings))
		st = block_add_rows(b);
	*seen |= UINT64_C(1) << b->contest;
	if (c->totals.papers == 0 || b->mistakes > before)
		return st;
	if (obstacle != NULL)
		block_mistake(b, title, "%s %s", obstacle, words_in(tongue, "Delete its rows."));
	else if (c->totals.papers < c->question.minimum)
		block_mistake(b, title,
		              words_in(tongue,
		                       "with fewer than %u papers, a count would show "
		                       "how people voted. Enter the rest, or delete this question's rows."),
		              c->question.minimum);
	return st;
}

static enum status read_sheet(struct block *b, uint64_t *seen)
{
	const struct table *t = b->table;
	enum status st = ST_OK;

	for (size_t row = 0; st == ST_OK && row < t->rows; row = b->end) {
		b->contest = find_title(b->count->m, t, row);
		for (b->end = row + 1; b->end < t->rows; b->end++)
			if (find_title(b->count->m, t, b->end) != MANIFEST_NONE)
				break;
		if (b->contest == MANIFEST_NONE)
			check_stray_rows(b, row, b->end);
		else
			st = read_block(b, row, seen);
	}
	return st;
}

/* Returns a bundle that the contest lacks, although the next one or another contest's is there, or
 * 0. Tellers may number their bundles as they like, as long as no papers are missing. */
static unsigned int find_skipped(const struct hand_count *h, const struct hand_contest *c)
{
	if (c->totals.papers == 0 || c->totals.papers >= c->question.ballots)
		return 0;
	for (unsigned int n = 1; n + 1 < HAND_BUNDLES; n++) {
		bool is_expected = (n == 1 || c->has_bundle[n - 1]) && c->has_bundle[n + 1];

		for (const struct hand_contest *x = h->contest; x < h->contest + h->m->contests_len; x++)
			is_expected |= x->has_bundle[n] && x->totals.papers > c->totals.papers;
		if (is_expected && !c->has_bundle[n])
			return n;
	}
	return 0;
}

static unsigned int report_skipped(const struct hand_count *h)
{
	unsigned int count = 0, bundle;

	for (uint16_t i = 0; i < h->m->contests_len; i++) {
		if (manifest_is_ranked(&h->m->contests[i]) ||
		    (bundle = find_skipped(h, &h->contest[i])) == 0)
			continue;
		cli_words("",
		          words_in(tongue, "“%s” has no count for bundle %u. Enter it. If that bundle has "
		                           "no paper with this question, put 0 under “Papers”."),
		          bidi_isolate(h->m->contests[i].title.in[h->locale.names]).text, bundle);
		count++;
	}
	return count;
}

/* --- the file -------------------------------------------------------------------------------- */

static bool has_other_mark(const struct book *book, const struct manifest *m)
{
	const size_t prefix = strlen(HAND_MARK_PREFIX);
	char mark[HAND_MARK_BYTES];
	const size_t digits = strlen(hand_mark(mark, m)) - prefix;

	for (const struct table *t = book->sheet; t < book->sheet + book->sheets; t++)
		for (size_t i = 0; i < t->cells; i++) {
			const char *text = t->text + t->cell[i].at;

			if (strncasecmp(text, mark, prefix) == 0 &&
			    strncasecmp(text, mark, prefix + digits) != 0 &&
			    strspn(text + prefix, "0123456789abcdefABCDEF") == digits)
				return true;
		}
	return false;
}

static enum status read_book(struct hand_count *h, const struct book *book, const char *path,
                             struct fault *fault)
{
	struct block b = { .count = h };
	uint64_t seen = 0;

	if (has_other_mark(book, h->m)) {
		(void)fault_set(fault, ST_FORMAT, "%s was made for another vote", path);
		fault_why(fault, "Its papers cannot be compared with this archive.");
		fault_next(fault, "Choose the spreadsheet of this vote.");
		return ST_FORMAT;
	}
	for (b.table = book->sheet; b.table < book->sheet + book->sheets; b.table++) {
		const unsigned int before = b.mistakes;

		if (read_sheet(&b, &seen) != ST_OK)
			return fault_set(fault, ST_NO_MEMORY, "there is not enough memory");
		if (book->sheets > 1 && b.mistakes > before)
			cli_words("", words_in(tongue, "That is in the sheet “%s”."), b.table->name);
	}
	if (b.mistakes == 0)
		b.mistakes = report_skipped(h);
	for (uint16_t i = 0; b.mistakes == 0 && i < h->m->contests_len; i++)
		if (h->contest[i].totals.papers > 0)
			return ST_OK;
	if (b.mistakes > 0)
		(void)fault_set(fault, ST_FORMAT, "%s has mistakes", path);
	else
		(void)fault_set(fault, ST_FORMAT, "%s has no count of any question", path);
	fault_why(fault, "No outcome was worked out.");
	if (b.mistakes > 0)
		fault_next(fault, "Correct the rows named above, save the file, and try again.");
	else
		fault_next(fault, "Fill in the spreadsheet hand-count.xlsx, save it, and try again.");
	return ST_FORMAT;
}

enum status hand_read(struct hand_count *h, const char *path, const char *encoding,
                      struct fault *fault)
{
	struct book *book = alloc_zero(1, sizeof(*book));
	uint8_t *bytes = NULL;
	size_t len;
	enum status st;

	if (book == NULL)
		return fault_set(fault, ST_NO_MEMORY, "there is not enough memory");
	if ((st = office_read(&bytes, &len, path, BOOK_FILE_BYTES, fault)) == ST_OK &&
	    (st = text_file_decode(&bytes, &len, path, encoding, true, fault)) == ST_OK &&
	    (st = book_read(book, path, bytes, len, fault)) == ST_OK)
		st = read_book(h, book, path, fault);
	book_free(book);
	free(book);
	free(bytes);
	return st;
}
