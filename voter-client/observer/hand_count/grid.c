/*
 * grid.c: lets an official type the tally sheets, one bundle or ranked paper at a time.  Each
 * question's rows become a table, which goes through the spreadsheet's checks (rows.c).
 *
 * Invariant: every finished row is in the draft file before the next question is asked.
 */
#include "voter-client/observer/hand_count/block.h"

#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/define/arena.h"
#include "common/prompt/prompt.h"
#include "common/text/bounded.h"
#include "common/text/fold.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "voter-client/observer/count/ballot_text.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

enum { GRID_ROWS = 4000, DRAFT_BYTES = 1 << 24, FIGURE_MAX = 99999999 };
enum { TABLE_WIDTH = 58, COLUMN_MIN = 6, LINE_BYTES = 4 * TALK_LINE };

struct grid {
	struct hand_count *h;
	const char *draft;
	struct fault *fault;
	/* The question that is open. */
	uint16_t contest;
	bool is_ranked;
	struct hand_typed *rows;
	uint16_t column[HAND_COLUMNS];
	unsigned int columns;
	struct notices mistake[GRID_ROWS]; /* of each row */
	struct prompt_item item[GRID_ROWS + 2];
	struct prompt_cell cell[HAND_COLUMNS];
	const struct hand_typed *unfinished; /* the question whose new bundle is still in the cells */
};

static void open_question(struct grid *g, uint16_t contest)
{
	g->contest = contest;
	g->is_ranked = manifest_is_ranked(&g->h->m->contests[contest]);
	g->rows = &g->h->contest[contest].typed;
	g->columns = hand_columns(g->column, g->h, contest);
}

static uint32_t *row_at(const struct grid *g, size_t index)
{
	return g->rows->figure + index * g->columns;
}

static const char *heading(const struct grid *g, unsigned int column)
{
	return hand_heading(&g->h->m->contests[g->contest], g->column[column], g->h->locale);
}

static const char *title_of(const struct grid *g)
{
	return g->h->m->contests[g->contest].title.in[g->h->locale.names];
}

/* Replaces a row, or appends it if `index` is the number of rows. */
static enum status put_row(struct grid *g, size_t index, const uint32_t *figure)
{
	if (g->rows->figure == NULL)
		g->rows->figure = alloc_sparse((size_t)GRID_ROWS * g->columns, sizeof(*figure));
	if (g->rows->figure == NULL || index == GRID_ROWS)
		return fault_set(g->fault, ST_NO_MEMORY, "there is not enough memory");
	memcpy(row_at(g, index), figure, g->columns * sizeof(*figure));
	g->rows->count += index == g->rows->count;
	return ST_OK;
}

/* Reads `count` numbers, where "-" is 0.  Returns false unless there are exactly so many. */
static bool read_figures(uint32_t *figure, unsigned int count, const char *text)
{
	for (unsigned int i = 0; i < count; i++) {
		text += strspn(text, " ,;");
		figure[i] = 0;
		if (*text == '-' && !ballot_text_digits(&(uint32_t){ 0 }, &(const char *){ text + 1 }))
			text++;
		else if (!ballot_text_digits(&figure[i], &text) || figure[i] > FIGURE_MAX)
			return false;
	}
	return text[strspn(text, " ,;")] == '\0';
}

/* --- the draft: a line for each row, with its question's index and its figures ---------------- */

static enum status save(struct grid *g)
{
	const uint16_t open = g->contest;
	char *text = NULL;
	size_t len = 0;
	FILE *out = open_memstream(&text, &len);
	enum status st = ST_NO_MEMORY;

	for (uint16_t i = 0; out != NULL && i < g->h->m->contests_len; i++) {
		open_question(g, i);
		for (size_t row = 0; row < g->rows->count; row++) {
			(void)fprintf(out, "%u", i); /* fclose reports errors */
			for (unsigned int k = 0; k < g->columns; k++)
				(void)fprintf(out, " %u", row_at(g, row)[k]);
			(void)fputc('\n', out);
		}
	}
	open_question(g, open);
	if (out != NULL && fclose(out) == 0)
		st = file_write(g->draft, text, len, FILE_REPLACE, FILE_PRIVATE);
	free(text);
	return st == ST_OK ? ST_OK : fault_set(g->fault, st, "%s cannot be written", g->draft);
}

static enum status load(struct grid *g)
{
	uint32_t figure[HAND_COLUMNS], contest = 0;
	uint8_t *bytes = NULL;
	size_t len;
	enum status st = file_is_there(g->draft) ? file_read(g->draft, &bytes, &len, DRAFT_BYTES) :
	                                           ST_OK;
	char *rest = (char *)bytes;
	const char *line;

	while (st == ST_OK && (line = strsep(&rest, "\n")) != NULL) {
		if (line[0] == '\0')
			continue;
		st = ST_FORMAT;
		if (!ballot_text_digits(&contest, &line) || contest >= g->h->m->contests_len)
			continue;
		open_question(g, (uint16_t)contest);
		if (read_figures(figure, g->columns, line))
			st = put_row(g, g->rows->count, figure);
	}
	free(bytes);
	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(g->fault, st, "the counts that were typed earlier cannot be read");
	fault_next(g->fault, "Delete %s, and type them again.", g->draft);
	return st;
}

/* --- checking -------------------------------------------------------------------------------- */

/* Lists the open question's mistakes, and returns its papers.  *is_sound is false if it has any. */
static uint32_t check(struct grid *g, bool *is_sound)
{
	struct hand_contest *c = &g->h->contest[g->contest];
	struct table t = { .rows = 0 };
	struct block b = { g->h, &t, g->contest, .end = g->rows->count, .of_row = g->mistake };
	enum status st = ST_OK;
	uint32_t papers;

	for (size_t row = 0; row < GRID_ROWS; row++)
		notices_free(&g->mistake[row]);
	for (unsigned int i = 0; i < HAND_COLUMNS; i++)
		b.place[i] = BLOCK_NO_COLUMN;
	for (unsigned int k = 0; k < g->columns; k++)
		b.place[g->column[k]] = k;
	for (size_t row = 0; st == ST_OK && row < g->rows->count; row++) {
		st = table_begin_row(&t, (uint32_t)row + 1, false);
		for (unsigned int k = 0; st == ST_OK && k < g->columns; k++) {
			char text[16];

			(void)snprintf(text, sizeof(text), "%u", row_at(g, row)[k]);
			st = table_put(&t, k, CELL_NUMBER, text, strlen(text));
		}
	}
	*is_sound = st == ST_OK && block_add_rows(&b) == ST_OK && b.mistakes == 0;
	papers = c->totals.papers;
	table_free(&t);
	hand_totals_free(&c->totals); /* the spreadsheet is read afresh at the end */
	c->totals = (struct hand_totals){ .papers = 0 };
	memset(c->has_bundle, 0, sizeof(c->has_bundle));
	return papers;
}

/* Stores a row.  Returns ST_FORMAT if it has a mistake, which g->mistake then lists. */
static enum status enter_row(struct grid *g, size_t index, const uint32_t *figure)
{
	bool is_sound;
	enum status st = put_row(g, index, figure);

	if (st != ST_OK || (st = save(g)) != ST_OK)
		return st;
	(void)check(g, &is_sound);
	return g->mistake[index].count > 0 ? ST_FORMAT : ST_OK;
}

/* --- one row --------------------------------------------------------------------------------- */

static uint32_t next_label(const struct grid *g)
{
	uint32_t last = 0;

	for (size_t row = 0; row < g->rows->count; row++)
		last = row_at(g, row)[0] > last ? row_at(g, row)[0] : last;
	return last + 1;
}

/* Returns the first cell that is no number, or g->columns.  An empty cell is 0. */
static size_t read_cells(uint32_t *figure, struct grid *g)
{
	for (unsigned int k = 0; k < g->columns; k++) {
		const char *text = g->cell[k].text;

		figure[k] = 0;
		g->cell[k].note = NULL;
		if ((text[0] != '\0' && !read_figures(&figure[k], 1, text)) || figure[0] == 0) {
			g->cell[k].note = talk_word("Type a whole number, in digits only.");
			return k;
		}
	}
	return g->columns;
}

static enum status edit_bundle(struct grid *g, size_t index)
{
	const bool is_new = index == g->rows->count;
	uint32_t figure[HAND_COLUMNS];
	bool has_figures = !is_new;
	size_t current = 1;
	enum status st = ST_FORMAT;

	for (unsigned int k = 0; k < g->columns && !(is_new && g->unfinished == g->rows); k++) {
		g->cell[k] = (struct prompt_cell){ .label = heading(g, k) };
		if (!is_new || k == 0)
			(void)snprintf(g->cell[k].text, TALK_LINE, "%u",
			               is_new ? next_label(g) : row_at(g, index)[k]);
	}
	while (st == ST_FORMAT) {
		char question[TALK_LINE];

		prompt_page(title_of(g));
		notices_print(&g->mistake[index]);
		(void)bounded_printf(question, sizeof(question),
		                     talk_word("Copy the tally sheet of bundle %s."), g->cell[0].text);
		if ((st = prompt_form(g->cell, g->columns, &current, question)) != ST_OK)
			break;
		for (unsigned int k = 1; k < g->columns; k++)
			has_figures |= g->cell[k].text[0] != '\0';
		if ((current = read_cells(figure, g)) < g->columns) {
			st = ST_FORMAT;
		} else if (has_figures) {
			st = enter_row(g, index, figure);
			current = 1;
		}
	}
	g->unfinished = st == ST_AGAIN && index == g->rows->count ? g->rows : NULL;
	return st;
}

static void explain_ranks(const struct grid *g)
{
	talk_say(TALK_PLAIN, "Type the numbers in a paper's boxes in this order, with spaces between "
	                     "them, and 0 for an empty box. For a blank paper, type x. After the last "
	                     "paper, press Enter.");
	for (unsigned int k = 1; k + 1 < g->columns; k++)
		talk_say(TALK_LIST, "%s", heading(g, k));
}

/* A paper is one line with a number for each candidate.  ST_AGAIN also for an empty line. */
static enum status edit_paper(struct grid *g, size_t index)
{
	const unsigned int names = g->columns - 2;
	uint32_t figure[HAND_COLUMNS] = { index < g->rows->count ? row_at(g, index)[0] :
		                                                       next_label(g) };
	char line[TALK_LINE] = "", question[TALK_LINE];
	bool is_readable = true;
	enum status st = ST_FORMAT;

	for (unsigned int k = 1; index < g->rows->count && k <= names; k++)
		(void)bounded_printf(line + strlen(line), sizeof(line) - strlen(line), "%s%u",
		                     k > 1 ? " " : "", row_at(g, index)[k]);
	if (index < g->rows->count && row_at(g, index)[names + 1] > 0)
		(void)snprintf(line, sizeof(line), "x");
	(void)snprintf(question, sizeof(question), talk_word("Paper %u"), figure[0]);
	while (st == ST_FORMAT) {
		if (prompt_is_full())
			prompt_page(title_of(g));
		if (prompt_is_full() || !is_readable)
			explain_ranks(g);
		if (!is_readable)
			talk_say(TALK_WAIT, "There must be exactly one number for each name.");
		notices_print(&g->mistake[index]);
		if ((st = prompt_field(line, question, false)) != ST_OK || line[0] == '\0')
			return st == ST_OK ? ST_AGAIN : st;
		memset(figure + 1, 0, names * sizeof(figure[0]));
		figure[names + 1] = fold_is_same(line, "x");
		is_readable = figure[names + 1] > 0 || read_figures(figure + 1, names, line);
		st = is_readable ? enter_row(g, index, figure) : ST_FORMAT;
	}
	return st;
}

static enum status edit_row(struct grid *g, size_t index)
{
	const bool is_new = index == g->rows->count;
	enum status st;

	if (!g->is_ranked)
		return edit_bundle(g, index);
	if (!prompt_is_full())
		explain_ranks(g);
	while ((st = edit_paper(g, index)) == ST_OK && is_new && g->rows->count < GRID_ROWS)
		index++;
	return st;
}

/* --- one question ---------------------------------------------------------------------------- */

static const char *keep(struct arena *arena, const char *text)
{
	const char *kept = arena_text(arena, text);

	return kept != NULL ? kept : "?";
}

static int width_within(const struct grid *g, unsigned int column, int most)
{
	const char *name = heading(g, column);

	return MAX(MIN((int)text_width(name, strlen(name)) + 2, most), COLUMN_MIN);
}

/* The width of the table's widest columns, or 0 if there is no table: then each figure has its
 * heading beside it. */
static int widest_column(const struct grid *g)
{
	for (int most = TABLE_WIDTH; prompt_is_full() && most >= COLUMN_MIN; most--) {
		int sum = 0;

		for (unsigned int k = 0; k < g->columns; k++)
			sum += width_within(g, k, most);
		if (sum <= TABLE_WIDTH)
			return most;
	}
	return 0;
}

static const char *say_papers(struct arena *arena, uint32_t papers)
{
	char text[TALK_LINE];

	(void)snprintf(text, sizeof(text), words_count(words_locale(), "%u paper", "%u papers", papers),
	               papers);
	return keep(arena, text);
}

/* The menu begins each row with a marker and its number. */
static const char *table_headings(char out[static LINE_BYTES], const struct grid *g)
{
	const int most = widest_column(g);

	(void)snprintf(out, LINE_BYTES, "%*s", snprintf(NULL, 0, "> %zu  ", g->rows->count), "");
	for (unsigned int k = 0; k < g->columns; k++) {
		const char *name = heading(g, k);
		const size_t width = (size_t)width_within(g, k, most);
		size_t len = 0, next;

		while ((next = text_next(name + len, strlen(name + len))) > 0 &&
		       text_width(name, len + next) + 2 <= width)
			len += next;
		(void)bounded_printf(out + strlen(out), LINE_BYTES - strlen(out), "%*s%.*s",
		                     (int)(width - text_width(name, len)), "", (int)len, name);
	}
	return out;
}

static void list_row(struct grid *g, size_t row, struct arena *arena)
{
	const int most = widest_column(g);
	char label[TALK_LINE] = "", text[LINE_BYTES] = "";

	if (most == 0)
		(void)snprintf(label, sizeof(label),
		               g->is_ranked ? talk_word("Paper %u") : talk_word("Bundle %u"),
		               row_at(g, row)[0]);
	for (unsigned int k = 0; k < g->columns; k++)
		if (most > 0)
			bounded_append(label, sizeof(label), "", "%*u", width_within(g, k, most),
			               row_at(g, row)[k]);
		else if (k > 0 && (!g->is_ranked || row_at(g, row)[k] > 0))
			(void)bounded_printf(text + strlen(text), sizeof(text) - strlen(text), "%s%s %u",
			                     text[0] != '\0' ? "; " : "", heading(g, k), row_at(g, row)[k]);
	g->item[row] = (struct prompt_item){ keep(arena, label), keep(arena, text),
		                                 .details = g->mistake[row], .is_movable = true };
}

static enum status arrange(struct grid *g, size_t *index, enum prompt_verb verb)
{
	const size_t size = g->columns * sizeof(uint32_t);
	const size_t to = verb == PROMPT_MOVE_UP ? *index - 1 : *index + 1;
	uint32_t moved[HAND_COLUMNS];

	if (verb == PROMPT_DELETE) {
		memmove(row_at(g, *index), row_at(g, to), (--g->rows->count - *index) * size);
		*index = g->rows->count;
	} else if (to < g->rows->count) {
		memcpy(moved, row_at(g, to), size);
		memcpy(row_at(g, to), row_at(g, *index), size);
		memcpy(row_at(g, *index), moved, size);
		*index = to;
	}
	return save(g);
}

static enum status edit_question(struct grid *g)
{
	enum status st = ST_OK;
	size_t current = SIZE_MAX;
	bool is_sound;

	(void)check(g, &is_sound);
	if (g->rows->count == 0 && (st = edit_row(g, 0)) == ST_AGAIN && g->rows->count == 0)
		return ST_OK;
	while (st == ST_OK || st == ST_AGAIN) {
		const size_t rows = g->rows->count;
		struct prompt_menu m = { talk_word("What do you want to type or correct?"), g->item,
			                     rows + 2, .current = current < rows ? current : rows };
		struct arena arena = { .chunks = NULL };
		char headings[LINE_BYTES];
		const uint32_t papers = check(g, &is_sound);

		for (size_t row = 0; row < rows; row++)
			list_row(g, row, &arena);
		g->item[rows] = (struct prompt_item){ g->is_ranked ? talk_word("More papers") :
			                                                 talk_word("The next bundle"),
			                                  .word = talk_word("more") };
		g->item[rows + 1] = (struct prompt_item){ talk_word("This question is finished"),
			                                      say_papers(&arena, papers),
			                                      .word = talk_word("finished") };
		prompt_page(title_of(g));
		if (widest_column(g) > 0) {
			talk_say(TALK_PLAIN, "%s", m.question);
			m.question = table_headings(headings, g);
		}
		st = prompt_menu(&m);
		arena_free(&arena);
		if (st != ST_OK || m.current == rows + 1)
			return st == ST_AGAIN ? ST_OK : st;
		current = m.verb == PROMPT_CHOOSE ? SIZE_MAX : m.current;
		if (m.verb != PROMPT_CHOOSE)
			st = arrange(g, &current, m.verb);
		else if (m.current < GRID_ROWS)
			st = edit_row(g, m.current);
	}
	return st;
}

/* --- all questions --------------------------------------------------------------------------- */

/* Returns false if the question's rows cannot be counted yet. */
static bool list_question(struct prompt_item *item, struct grid *g, struct arena *arena)
{
	const uint32_t minimum = g->h->contest[g->contest].question.minimum;
	bool is_sound;
	const uint32_t papers = check(g, &is_sound);

	*item = (struct prompt_item){ title_of(g), .value = g->rows->count == 0 ?
		                                                    talk_word("not typed yet") :
		                                                    say_papers(arena, papers) };
	if (!is_sound)
		notices_add(&item->details, TALK_WAIT,
		            "This question has a mistake. Choose it to see why.");
	else if (papers > 0 && papers < minimum)
		notices_add(&item->details, TALK_WAIT,
		            "With fewer than %u papers, a count would show how people voted.", minimum);
	return item->details.count == 0;
}

/* Sets *contest to the question that was chosen, or to MANIFEST_NONE for the end. */
static enum status choose_question(uint16_t *contest, struct grid *g)
{
	struct prompt_item item[LIMIT_CONTESTS + 1];
	uint16_t listed[LIMIT_CONTESTS + 1];
	struct prompt_menu m = { talk_word("Which question do you want to type?"), item,
		                     .current = SIZE_MAX };
	struct arena arena = { .chunks = NULL };
	bool are_sound = true, has_rows = false;
	size_t questions = 0;
	enum status st;

	for (uint16_t i = 0; i < g->h->m->contests_len; i++) {
		if (g->h->contest[i].question.obstacle != HAND_COUNTABLE)
			continue;
		open_question(g, i);
		are_sound &= list_question(&item[questions], g, &arena);
		has_rows |= g->rows->count > 0;
		if (m.current == SIZE_MAX && (g->rows->count == 0 || !are_sound))
			m.current = questions;
		listed[questions++] = i;
	}
	item[questions] = (struct prompt_item){ talk_word("All sheets have been typed"),
		                                    .word = talk_word("finished") };
	listed[questions] = MANIFEST_NONE;
	m.count = questions + (are_sound && has_rows);
	m.current = m.current == SIZE_MAX ? questions : m.current;
	prompt_page(talk_word("Counting the papers by hand"));
	if ((st = prompt_menu(&m)) == ST_OK)
		*contest = listed[m.current];
	while (questions > 0)
		notices_free(&item[--questions].details);
	arena_free(&arena);
	return st;
}

enum status hand_type(struct hand_count *h, const char *draft, struct fault *fault)
{
	struct grid *g = alloc_sparse(1, sizeof(*g));
	uint16_t contest = MANIFEST_NONE;
	enum status st;

	if (g == NULL)
		return fault_set(fault, ST_NO_MEMORY, "there is not enough memory");
	g->h = h;
	g->draft = draft;
	g->fault = fault;
	st = load(g);
	while (st == ST_OK && (st = choose_question(&contest, g)) == ST_OK &&
	       contest != MANIFEST_NONE) {
		open_question(g, contest);
		st = edit_question(g);
	}
	for (size_t row = 0; row < GRID_ROWS; row++)
		notices_free(&g->mistake[row]);
	free(g);
	return st;
}
