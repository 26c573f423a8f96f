/*
 * ballot_grid.c: reads numbers under the candidates' names, and checks that they look like
 * rankings.  The checks are statistical, so they stop the count rather than change its meaning, and
 * --columns and --best overrule them.
 */
#include "voter-client/observer/count/ballot_sheet.h"

#include "common/count/count.h"

#include <string.h>

enum { GRID_COLUMNS = 62, SCORE_MAX = 1000000, TIES_BY_CHANCE = 12 };

/* Evenly spaced rows of the candidates' columns.  0 is blank, and numbers saturate at 63. */
struct grid {
	unsigned int rows, width, column[GRID_COLUMNS];
	uint8_t cell[BALLOT_SAMPLE][GRID_COLUMNS];
};

static void take_sample(struct grid *g, const struct ballot_sheet *s)
{
	const size_t all = s->end - s->first;

	*g = (struct grid){ .rows = all < BALLOT_SAMPLE ? (unsigned int)all : BALLOT_SAMPLE };
	for (unsigned int c = 0; c < s->width && g->width < GRID_COLUMNS; c++)
		if (s->column[c].role == COLUMN_CANDIDATE)
			g->column[g->width++] = c;
	for (unsigned int r = 0; r < g->rows; r++)
		for (unsigned int i = 0; i < g->width; i++) {
			const char *text = ballot_sheet_cell(s, s->first + r * all / g->rows, g->column[i]);
			uint32_t n;

			if (*text != '\0' && (ballot_text_whole(&n, text) || ballot_text_ordinal(&n, text)))
				g->cell[r][i] = (uint8_t)(n < 63 ? n : 63);
		}
}

static uint64_t first_bits(unsigned int count)
{
	return (UINT64_C(1) << count) - 1;
}

/* Returns k if the set's cells hold each of 1 to k once and nothing else, or else -1. */
static int strict_length(const uint8_t *cell, uint64_t set)
{
	uint64_t used = 0;
	unsigned int count = 0;

	for (; set != 0; set &= set - 1) {
		used |= UINT64_C(1) << cell[__builtin_ctzll(set)];
		count += cell[__builtin_ctzll(set)] != 0;
	}
	return used >> 1 == first_bits(count) ? (int)count : -1;
}

static unsigned int strict_rows(const struct grid *g)
{
	unsigned int count = 0;

	for (unsigned int r = 0; r < g->rows; r++)
		count += strict_length(g->cell[r], first_bits(g->width)) >= 0;
	return count;
}

bool ballot_grid_is_one_ranking(const struct ballot_sheet *s)
{
	struct grid g;
	unsigned int spanning = 0, strict = 0;

	take_sample(&g, s);
	for (unsigned int r = 0; r < g.rows; r++) {
		const char *first = NULL;
		bool spans = false;

		for (unsigned int i = 0; i < g.width; i++) {
			const char *question = s->column[g.column[i]].question;

			if (g.cell[r][i] == 0)
				continue;
			first = first == NULL ? question : first;
			spans = spans || strcmp(first, question) != 0;
		}
		spanning += spans;
		strict += spans && strict_length(g.cell[r], first_bits(g.width)) > 0;
	}
	return 2 * strict > spanning;
}

/* --- columns that do not fit ----------------------------------------------------------------- */

/* Does the set hold varied rankings in nine rows of ten, with which the other columns mostly clash?
 * Sharing the last rank is common on real ballots, so that alone is not enough. */
static bool is_ranking_alone(const struct grid *g, uint64_t set)
{
	unsigned int loose = 0, clashes = 0, clear_clashes = 0;
	bool varies = false;

	for (unsigned int r = 0; r < g->rows; r++) {
		const int len = strict_length(g->cell[r], set);
		bool has_clash = false, is_clear = false;

		if (len <= 0 && strict_length(g->cell[r], first_bits(g->width)) != 0 &&
		    10 * ++loose > g->rows)
			return false;
		for (unsigned int i = 0; len > 0 && i < g->width; i++) {
			const int n = g->cell[r][i];

			if (count_has(set, i)) {
				varies = varies || (n == 1 && g->cell[0][i] != 1);
			} else if (n != 0) {
				has_clash = has_clash || n <= len || n > (int)g->width;
				is_clear = is_clear || n == 1 || n < len || n > (int)g->width;
			}
		}
		clashes += has_clash;
		clear_clashes += is_clear;
	}
	return varies && clashes >= 4 && 3 * clashes >= 2 * g->rows && 4 * clear_clashes >= g->rows;
}

/* Is the column a serial number, or the only one whose numbers are often too high for ranks? */
static bool is_out_of_range(const struct grid *g, const struct ballot_sheet *s, unsigned int i)
{
	const bool are_points = s->file->options->best == BEST_HIGHEST;
	unsigned int high = 0, others_max = 0;

	if (s->column[g->column[i]].is_serial && g->rows > g->width + 1 && g->rows > 4)
		return true;
	for (unsigned int r = 0; r < g->rows; r++)
		for (unsigned int k = 0; k < g->width; k++)
			if (k != i && g->cell[r][k] > others_max)
				others_max = g->cell[r][k];
	for (unsigned int r = 0; r < g->rows; r++)
		high += g->cell[r][i] > g->width && g->cell[r][i] > (are_points ? 2 * others_max : 0);
	return others_max > 0 && (are_points || others_max < g->width) && high >= 2 &&
	       2 * high >= g->rows;
}

/* Does the column fit the rankings if its one high number, such as 9, means the last place? */
static bool is_ranked_last(const struct grid *g, const struct ballot_sheet *s, unsigned int i)
{
	const uint64_t others = first_bits(g->width) & ~(UINT64_C(1) << i);
	unsigned int last = 0;

	if (s->column[g->column[i]].kind != HEADING_UNKNOWN || s->file->options->best != BEST_UNSET)
		return false;
	for (unsigned int r = 0; r < g->rows; r++) {
		const unsigned int n = g->cell[r][i];

		if (n > g->width) {
			if ((last != 0 && n != last) || strict_length(g->cell[r], others) < 0)
				return false;
			last = n;
		}
		for (unsigned int k = 0; n != 0 && k < g->width; k++)
			if (k != i && g->cell[r][k] == n)
				return false;
	}
	return last != 0 && last <= RANKING_RANKS_MAX;
}

/* Is the row a ranking with ties, numbered as 1,1,2 or as 1,1,3? */
static bool is_weak_ranking(const uint8_t *cell, unsigned int width)
{
	for (unsigned int i = 0; i < width; i++) {
		unsigned int better = 0;
		bool follows = false;

		for (unsigned int k = 0; k < width; k++) {
			better += cell[k] != 0 && cell[k] < cell[i];
			follows = follows || cell[k] + 1 == cell[i];
		}
		if (cell[i] > 1 && !follows && cell[i] != better + 1)
			return false;
	}
	return true;
}

/* One candidate can be part of every tie. But a column with almost always the same number is more
 * likely a detail of the voter, unless there are so few ballots that this can be chance.
 * Several misfits are more likely another question. */
static bool may_be_tied(const struct grid *g, const struct ballot_column *c, uint64_t misfits)
{
	unsigned int times[64] = { 0 };
	const unsigned int i = (unsigned int)__builtin_ctzll(misfits);
	bool varies = misfits == UINT64_C(1) << i;
	char words[FOLD_BYTES];

	fold_words(words, c->heading);
	if (ballot_text_is_listed("|share|shares|unit|units|lots|proxies|anteile|parts|", words))
		return false;
	for (unsigned int r = 0; r < g->rows; r++) {
		if (!is_weak_ranking(g->cell[r], g->width))
			return false;
		varies = varies && 5 * ++times[g->cell[r][i]] <= 4 * g->rows;
	}
	return c->kind == HEADING_UNKNOWN && (varies || g->rows * (g->width - 2) < TIES_BY_CHANCE);
}

/* Returns the set of columns that do not fit: one, or those around a run of columns that do. */
static uint64_t find_misfits(const struct grid *g, const struct ballot_sheet *s)
{
	const uint64_t all = first_bits(g->width);

	if (3 * strict_rows(g) > 2 * g->rows)
		return 0;
	for (unsigned int i = 0; i < g->width; i++)
		if (is_out_of_range(g, s, i))
			return UINT64_C(1) << i;
	for (unsigned int i = 0; g->width > 2 && i < g->width; i++)
		if (is_ranking_alone(g, all & ~(UINT64_C(1) << i)))
			return UINT64_C(1) << i;
	for (unsigned int outside = 2; outside + 2 <= g->width; outside++)
		for (unsigned int from = 0; from <= outside; from++)
			if (is_ranking_alone(g, first_bits(g->width - outside) << from))
				return all & ~(first_bits(g->width - outside) << from);
	return 0;
}

/* Are the columns headed "Voter 1" and so on, or are they rankings while the rows are not? */
static bool is_transposed(const struct grid *g, const struct ballot_sheet *s)
{
	const bool may_name_candidates = g->column[0] > 0 && s->column[0].kind != HEADING_IDENTITY &&
	                                 s->column[0].kind != HEADING_METADATA;
	unsigned int voters = 0, strict = 0;

	for (unsigned int i = 0; i < g->width; i++) {
		uint8_t cell[GRID_COLUMNS] = { 0 };
		char words[FOLD_BYTES];

		fold_words(words, s->column[g->column[i]].label);
		words[strcspn(words, "0123456789")] = '\0';
		voters += ballot_text_is_listed("|voter|ballot|judge|", ballot_text_trim(words));
		for (unsigned int r = 0; g->rows <= GRID_COLUMNS && r < g->rows; r++)
			cell[r] = g->cell[r][i];
		strict += strict_length(cell, first_bits(GRID_COLUMNS)) > 0;
	}
	return voters > 1 || (g->width > 2 && g->rows > 1 && may_name_candidates &&
	                      strict == g->width && 2 * strict_rows(g) < g->rows);
}

static enum status check_columns(struct ballot_sheet *s)
{
	uint64_t tied = 0;
	struct grid g;

	for (bool has_changed = true; has_changed; ) {
		take_sample(&g, s);
		if (is_transposed(&g, s))
			return ballot_columns_refuse_rows(s);
		has_changed = false;
		tied = 0;
		for (uint64_t misfits = find_misfits(&g, s), set = misfits; set != 0; set &= set - 1) {
			const unsigned int i = g.column[__builtin_ctzll(set)];
			struct ballot_column *c = &s->column[i];

			if (c->is_explicit || c->filled == 0 || c->question[0] != '\0' ||
			    is_ranked_last(&g, s, (unsigned int)__builtin_ctzll(set)))
				continue;
			if (may_be_tied(&g, c, misfits)) {
				tied |= set & -set;
				continue;
			}
			if (c->kind != HEADING_DETAIL && c->kind != HEADING_PERSON &&
			    (c->kind != HEADING_NUMBER || !c->is_serial))
				return ballot_columns_refuse(s, i);
			c->role = COLUMN_IGNORED;
			has_changed = true;
		}
	}
	for (unsigned int i = 0; 2 * strict_rows(&g) <= g.rows && i < g.width; i++)
		if (!s->column[g.column[i]].is_explicit && (count_has(tied, i) ||
		    s->column[g.column[i]].kind != HEADING_UNKNOWN || is_out_of_range(&g, s, i)))
			ballot_file_note(s->file, "The column \"%.60s\" was counted as a candidate. If it is "
			                 "not one, use --ignore.", s->column[g.column[i]].heading);
	return ST_OK;
}

enum status ballot_grid_begin(struct ballot_sheet *s)
{
	struct ballot_file *f = s->file;

	for (struct ballot_column *c = s->column; c < s->column + s->width; c++)
		if (c->role == COLUMN_CANDIDATE && c->kind == HEADING_PERSON && c->filled == 0 &&
		    !c->is_explicit)
			c->role = COLUMN_IGNORED;   /* "Name" in an anonymous form */
	if (f->options->columns.count == 0 && check_columns(s) != ST_OK)
		return ST_FORMAT;
	for (struct ballot_column *c = s->column; c < s->column + s->width; c++) {
		if (c->role != COLUMN_CANDIDATE)
			continue;
		c->value = f->candidates;
		if (ballot_file_add_name(f, c->question[0] != '\0' ? c->label : c->heading, s->line,
		                         s->fault) != ST_OK)
			return ST_FORMAT;
		if (f->options->question == NULL && !s->is_qualtrics &&
		    strlen(c->heading) < BALLOT_FILE_NAME_BYTES)
			ballot_file_copy(f->full_name[c->value], c->heading);
	}
	f->layout = f->options->best == BEST_HIGHEST ?
	            fault_word("points under the candidates' names; the highest number is best") :
	            fault_word("ranks under the candidates' names; the lowest number is best");
	return ST_OK;
}

/* --- cells ----------------------------------------------------------------------------------- */

enum status ballot_grid_read(const struct ballot_sheet *s, struct ballot_marks *m,
                             const struct ballot_column *c, const char *text)
{
	const enum ballot_best best = s->file->options->best;
	const bool is_overvote = c->role == COLUMN_OVERVOTE;
	uint32_t n = 0;
	const bool is_number = ballot_text_whole(&n, text) || ballot_text_ordinal(&n, text);
	const enum word_kind kind = is_number ? WORD_NAME : ballot_text_word(text);

	if (kind == WORD_BLANK ||
	    (is_number && n == 0 && (best == BEST_HIGHEST || s->has_overvote_column)))
		return ST_OK;
	if (kind == WORD_NO_OPINION && !is_overvote) {
		m->no_opinion |= UINT64_C(1) << c->value;
		return ST_OK;
	}
	if (is_number && (n > 0 || best == BEST_ZERO) &&
	    n <= (best == BEST_UNSET ? (uint32_t)RANKING_RANKS_MAX : (uint32_t)SCORE_MAX)) {
		ballot_marks_add(m, is_overvote ? BALLOT_OVERVOTE : c->value,
		                 best == BEST_HIGHEST ? SCORE_MAX - n : n);
		return ST_OK;
	}
	(void)ballot_file_refuse(s->file, s->fault, m->line, "\"%.60s\" under \"%.60s\" is not a rank "
	                         "from 1 to %u", text, c->label, (unsigned int)RANKING_RANKS_MAX);
	if (is_number)
		fault_next(s->fault, "If the numbers are points, add --best highest. If they are ranks, "
		           "add --blank %.60s if that means unranked, or --best 0 if they start at 0. To "
		           "leave out a column, use --ignore.", text);
	else
		fault_next(s->fault, "If the word means unranked, name it with --blank; if it means a "
		           "rank, use --alias WORD=RANK. To leave out a column, use --ignore. Delete rows "
		           "that are not ballots.");
	return ST_FORMAT;
}

/* --- direction ------------------------------------------------------------------------------- */

enum hint { HINT_NONE, HINT_RANKS, HINT_TIED_LAST, HINT_AMBIGUOUS, HINT_POINTS, HINTS };

/* Voters tell their favourites apart, and leave the others blank or tied.  But "1,1,1,4,5" is also
 * a valid ranking, and ranks start at 2 if the first choice's column was deleted. */
static enum hint direction_hint(const uint8_t *cell, unsigned int width)
{
	unsigned int times[64] = { 0 }, low = 64, high = 0;

	for (unsigned int i = 0; i < width; i++) {
		times[cell[i]]++;
		low = cell[i] != 0 && cell[i] < low ? cell[i] : low;
		high = cell[i] > high ? cell[i] : high;
	}
	if (high == 0)
		return HINT_NONE;
	if (times[0] > 0 && low > 1)
		return low > 2 || (width > 2 && high == width) ? HINT_POINTS : HINT_AMBIGUOUS;
	if (times[0] > 0 && strict_length(cell, first_bits(width)) > 0)
		return HINT_RANKS;
	if (times[high] > times[low])
		return HINT_TIED_LAST;
	return width > 3 && high >= width && times[low] > times[high] ? HINT_AMBIGUOUS : HINT_NONE;
}

/* An unquoted comma in a heading moves every later name to the right. A spreadsheet program keeps
 * that when it saves the file, and pads the rows. */
static enum status check_last_column(const struct ballot_sheet *s)
{
	const struct ballot_column *last = &s->column[s->width - 1];

	while (last > s->column && last->role != COLUMN_CANDIDATE)
		last--;
	for (size_t at = s->first; at < s->end; at++)
		if (last->is_explicit || s->table->row[at].count > last - s->column)
			return ST_OK;
	(void)ballot_file_refuse(s->file, s->fault, s->line, "the last column, \"%.60s\", is empty",
	                         last->label);
	fault_why(s->fault, "If a name contains a comma, the ranks would go to the wrong candidates.");
	fault_next(s->fault, "Put such a name in quotation marks. If nobody ranked the last "
	                     "candidate, name them with --candidate.");
	return ST_FORMAT;
}

enum status ballot_grid_end(const struct ballot_sheet *s)
{
	unsigned int hints[HINTS] = { 0 }, single = 0, doubts;
	bool may_be_points;
	struct grid g;

	if (check_last_column(s) != ST_OK)
		return ST_FORMAT;
	if (s->file->options->best != BEST_UNSET || s->has_overvote_column)
		return ST_OK;
	take_sample(&g, s);
	for (unsigned int i = 0; i < g.width; i++)
		if (s->column[g.column[i]].ordinals > 0)
			return ST_OK;
	for (unsigned int r = 0; r < g.rows; r++) {
		hints[direction_hint(g.cell[r], g.width)]++;
		single += strict_length(g.cell[r], first_bits(g.width)) == 1;
	}
	doubts = hints[HINT_POINTS] + hints[HINT_AMBIGUOUS];
	may_be_points = doubts >= 5 && 4 * doubts >= g.rows &&
	                doubts > 5 * (hints[HINT_RANKS] + hints[HINT_TIED_LAST]);
	if (may_be_points) {
		(void)ballot_file_refuse(s->file, s->fault, s->line,
		                         "the numbers look like points, where the highest is best");
		fault_why(s->fault, "Many ballots give the lowest number to several candidates, or give "
		          "nobody a 1. Reading points as ranks would reverse the result.");
		fault_next(s->fault, "Add --best highest if they are points, or --best 1 if they are "
		           "ranks.");
		return ST_FORMAT;
	}
	if (5 * single < g.rows || single <= doubts) /* a lone 1 shows the direction */
		ballot_file_note(s->file, "This count assumes that 1 is the best rank. If the highest "
		                 "number is best, add --best highest.");
	return ST_OK;
}
