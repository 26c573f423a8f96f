/*
 * result_contests.c: draws the counts of each contest on the result sheet.
 *
 * A contest's outcome is printed above its counts, in the same words as on the result page.  The
 * same code first runs without drawing, to measure whether the layout fits.
 */
#include "common/print/result_impl.h"

#include "common/design/design.h"
#include "common/explain/result_chart.h"
#include "common/explain/result_rule_words.h"
#include "common/words/digits.h"
#include "common/words/words.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { GAP = 8, SAY_BYTES = 512, UNITS_NAMED = 4, ROUND_WIDTH = 19, SHARE_WIDTH = 14 };

struct layout {
	struct pdf *p;
	const struct result_sheet *s;
	struct result_locale locale;
	bool draws;
	bool has_details;                  /* districts, rounds, pairs and notices, besides totals */
	unsigned int columns, column;
	unsigned int pages;                /* page breaks so far */
	double top, bottom, y;
	unsigned int last_page;            /* the page whose columns end at last_bottom */
	double last_bottom;
	double lowest;                     /* the largest y reached on this page */
	const char *contest;               /* the current contest's title */
	const struct result_contest *c;    /* the current contest */
};

static const struct pdf_type NAME = { .points = 9 }, COUNT = { .points = 9, .side = PDF_END };
static const struct pdf_type TITLE = { .points = 10, .is_bold = true };
static const struct pdf_type HEADLINE = { .points = 9, .is_bold = true };
static const struct pdf_type SMALL = { .points = 8, .side = PDF_END };
static const struct pdf_type WINNER = { .points = 7, .side = PDF_END, .is_bold = true };
static const struct pdf_type HEADING = { .points = 8, .side = PDF_END, .is_soft = true };
static const struct pdf_type CAPTION = { .points = 8, .is_soft = true };

double result_say(struct pdf *p, double x, double y, double wide, const struct pdf_type *type,
                 const char *format, ...)
{
	char text[SAY_BYTES];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	return pdf_write(p, x, y, wide, type, text);
}

/* --- columns and page breaks ----------------------------------------------------------------- */

static double column_wide(const struct layout *l)
{
	return (pdf_wide(l->p) - GAP * (l->columns - 1)) / l->columns;
}

static double column_left(const struct layout *l)
{
	return pdf_left(l->p) + l->column * (column_wide(l) + GAP);
}

static void put(const struct layout *l, double x, double wide, const struct pdf_type *type,
                const char *text)
{
	if (l->draws)
		(void)pdf_write(l->p, x, l->y, wide, type, text);
}

static void go_down(struct layout *l, double high)
{
	l->y += high;
	l->lowest = l->y > l->lowest ? l->y : l->lowest;
}

static void next_column(struct layout *l)
{
	if (++l->column == l->columns) {
		l->column = 0;
		l->pages++;
		if (l->draws)
			pdf_new_page(l->p);
		l->top = l->lowest = pdf_left(l->p);      /* the top margin equals the left one */
		l->bottom = l->pages == l->last_page ? l->last_bottom : pdf_bottom(l->p);
	}
	l->y = l->top;
}

/* Starts a new column unless `high` fits into this one, and repeats the contest's title there. */
static void need(struct layout *l, double high)
{
	if (l->y + high <= l->bottom)
		return;
	next_column(l);
	if (l->contest != NULL) {
		put(l, column_left(l), column_wide(l), &TITLE, l->contest);
		go_down(l, pdf_measure(l->p, column_wide(l), &TITLE, l->contest) + 0.5);
	}
}

static void line(struct layout *l, const struct pdf_type *type, const char *text)
{
	double high = text[0] == '\0' ? 0 : pdf_measure(l->p, column_wide(l), type, text) + 0.3;

	if (high == 0)
		return;
	need(l, high);
	put(l, column_left(l), column_wide(l), type, text);
	go_down(l, high);
}

static void caption_line(void *ctx, const char *text)
{
	line(ctx, &CAPTION, text);
}

/* --- rows ------------------------------------------------------------------------------------ */

static uint32_t bar_colour(const struct layout *l, bool is_dark)
{
	return is_dark ? pdf_accent(l->p) : design_colour("line");
}

/* Draws one row: a name, a bar, a count and a percentage.  `whole` is the base of the percentage;
 * with 0, neither percentage nor bar is drawn. */
static void row(struct layout *l, const char *name, uint64_t count, const struct view *v,
                uint64_t whole, bool is_dark)
{
	const double wide = column_wide(l), count_wide = 17, share_wide = SHARE_WIDTH;
	const double name_wide = wide * (l->columns == 1 ? 0.42 : 0.5);
	const double bars = wide - name_wide - count_wide - share_wide - 2;
	double high = pdf_measure(l->p, name_wide, &NAME, name), x, down = pdf_baseline(l->p);
	const unsigned int share = view_permille(count, whole);
	char text[DIGITS_TEXT], percent[DIGITS_TEXT + 4];

	need(l, high);
	x = column_left(l);
	put(l, x, name_wide, &NAME, name);
	(void)pdf_measure(l->p, count_wide, &COUNT, "0");
	down -= pdf_baseline(l->p);        /* aligns the numbers with the name's baseline */
	l->y += down;
	if (l->draws && count > 0 && whole > 0) {
		double bar = bars * share / 1000.0;

		pdf_colour_bar(l->p, x + name_wide + 1, l->y + 0.9, bar < 0.4 ? 0.4 : bar, 2.8,
		               bar_colour(l, is_dark));
	}
	put(l, x + wide - share_wide - count_wide, count_wide, &COUNT,
	    digits_text(text, l->s->tag, count, v->decimals));
	(void)digits_text(text, l->s->tag, share == 0 && count > 0 ? 1 : share, 1);
	(void)snprintf(percent, sizeof(percent), "%s%s %%", share == 0 && count > 0 ? "< " : "", text);
	if (whole > 0)
		put(l, x + wide - share_wide, share_wide, &COUNT, percent);
	go_down(l, high + 0.3 - down);
}

static void row_blank(struct layout *l, const struct view *v)
{
	if (v->contest->blank)
		row(l, words_in(l->s->tag, "Blank votes"), v->counts[0], v, 0, false);
}

static void name_units(FILE *f, const struct layout *l, uint16_t group)
{
	const struct tally *t = election_tally(l->s->result->election);
	const struct manifest *m = l->s->m;
	unsigned int named = 0;

	if (group == MANIFEST_NONE)
		(void)fprintf(f, "%s. ", words_in(l->s->tag, "Total"));
	for (size_t i = 0; m->units_len > 1 && i < t->members_len; i++) {
		if (t->members[i].group != group)
			continue;
		if (named++ == UNITS_NAMED)
			(void)fputs(" …", f);
		else if (named <= UNITS_NAMED)
			(void)fprintf(f, "%s%s", named == 1 ? "" : ", ",
			              bidi_isolate(m->units[t->members[i].unit].name.in[l->s->language]).text);
	}
	(void)fputs(named > 0 ? ". " : "", f);
}

/* Writes the caption of one group of ballots: its districts and, where known, its number of
 * ballots.  v is NULL for a group whose result is not published. */
static void caption(struct layout *l, const struct view *v, uint16_t group)
{
	char text[RESULT_TEXT] = "", figures[RESULT_TEXT], number[DIGITS_TEXT];
	FILE *f = fmemopen(text, sizeof(text) - 1, "w");
	const char *tag = l->s->tag;

	if (f == NULL)
		return;
	name_units(f, l, group);
	if (v == NULL)
		(void)fputs(words_in(tag, "Not published: too few ballots to keep them secret."), f);
	else if (result_caption(figures, l->c, v, l->locale)[0] != '\0')
		(void)fprintf(f, "%s ", figures);
	if (v != NULL && v->is_told)   /* the number of ballots may be shown */
		(void)fprintf(f, words_count(tag, "%s ballot", "%s ballots", v->ballots),
		              digits_text(number, tag, v->ballots, 0));
	(void)fclose(f);
	line(l, &CAPTION, text);
}

/* --- tables of votes ------------------------------------------------------------------------- */

/* The height to reserve for a table: all of it, or only its start if it exceeds half a page. */
static double table_height(struct layout *l, const struct manifest_contest *c)
{
	double high = 10;

	for (uint16_t i = 0; i < manifest_named(c); i++)   /* options, without placeholders */
		high += 0.3 + pdf_measure(l->p, column_wide(l) * 0.42, &NAME,
		                          c->options[i].name.in[l->s->language]);
	return high < pdf_bottom(l->p) / 2 ? high : 14;
}

static void total(struct layout *l, unsigned int way)   /* way: unweighted or weighted */
{
	const struct result_contest *c = l->c;
	const struct view *v = &c->view[way];
	uint16_t rows[LIMIT_OPTIONS], len = result_rows(c, way, rows);
	char text[RESULT_TEXT];

	need(l, table_height(l, c->contest));
	caption(l, v, v->group);
	for (uint16_t i = 0; i < len; i++)
		row(l, result_labelled_name(text, c, rows[i], l->locale), result_votes(c, way, rows[i]), v,
		    v->whole, result_is_leading(c, way, rows[i]));
	row_blank(l, v);
	line(l, &CAPTION, result_shares(text, v, l->s->tag));
}

static void chart_row(struct layout *l, const struct result_bar *bar)
{
	const double wide = column_wide(l), name_wide = 0.42 * wide, votes_wide = 17;
	const double scale = (wide - name_wide - votes_wide - SHARE_WIDTH - 2) / 1000;
	char name[RESULT_TEXT];
	const double high = pdf_measure(l->p, name_wide, &NAME,
	                                result_labelled_name(name, l->c, bar->option, l->locale));
	double x;

	need(l, high);
	x = column_left(l) + name_wide + 1;
	put(l, column_left(l), name_wide, &NAME, name);
	put(l, column_left(l) + wide - SHARE_WIDTH - votes_wide, votes_wide, &COUNT, bar->votes);
	if (l->draws && bar->ends > 0) {
		pdf_colour_bar(l->p, x, l->y + 0.9, bar->end[bar->ends - 1] * scale, 2.8,
		               bar_colour(l, result_is_leading(l->c, 0, bar->option)));
		for (unsigned int i = 0; i + 1 < bar->ends; i++)
			pdf_bar(l->p, x + bar->end[i] * scale - 0.15, l->y + 0.8, 0.3, 3, 1);
		pdf_bar(l->p, x + bar->quota * scale - 0.15, l->y, 0.3, high + 0.3, 0);
	}
	go_down(l, high + 0.3);
}

static void chart(struct layout *l)
{
	const struct view *v = &l->c->view[0];
	char text[RESULT_TEXT], number[DIGITS_TEXT];
	struct result_bar bar;

	(void)snprintf(text, sizeof(text), words_count(l->s->tag, "%s ballot", "%s ballots",
	               v->ballots), digits_text(number, l->s->tag, v->ballots, 0));
	line(l, &CAPTION, v->is_told ? text : "");
	for (uint16_t i = 0; i < l->c->table.options; i++) {
		result_chart_bar(&bar, l->c, i, l->s->tag);
		chart_row(l, &bar);
	}
	row_blank(l, v);
	line(l, &CAPTION, result_chart_caption(text, l->c, l->s->tag));
	go_down(l, 2);
}

/* In a contest with open lists (panachage), draws each list's total above the candidates' rows. */
static void lists(struct layout *l)
{
	const struct result_contest *c = l->c;
	uint16_t order[LIMIT_OPTIONS], len = c->contest->lists == NULL ? 0 : result_lists(c, order);
	char text[RESULT_TEXT];

	if (len > 0)
		line(l, &CAPTION, words_in(l->s->tag, "Lists, with the votes of all their candidates."));
	for (uint16_t i = 0; i < len; i++)
		row(l, result_labelled_list(text, c, order[i], l->locale), c->settled.list[order[i]].votes,
		    &c->view[0], result_list_votes(c), c->settled.list[order[i]].seats > 0);
}

static void district(struct layout *l, const struct view *v)
{
	uint16_t slots[LIMIT_OPTIONS + 1], len = view_order(v, slots);
	char text[RESULT_TEXT];

	need(l, table_height(l, v->contest));
	caption(l, v, v->group);
	for (uint16_t i = 0; i < len; i++)
		row(l, result_slot_name(text, l->c, slots[i], l->locale), v->counts[slots[i]], v, v->whole,
		    false);
	row_blank(l, v);
}

/* --- rounds and pairs: a grid, cut into blocks of as many columns as fit --------------------- */

/* How many columns fit side by side, given the longest figure that a row can have. */
static unsigned int cells_fit(const struct layout *l)
{
	const struct result_table *t = &l->c->table;
	const uint64_t most = t->decimals == 0 ? 0 : (uint64_t)l->c->count.papers * l->c->count.one;
	char text[DIGITS_TEXT];
	const double wide = 2 + 1.8 * (double)strlen(digits_text(text, "en", most, t->decimals));

	return (unsigned int)(column_wide(l) * 0.7 / (wide < ROUND_WIDTH ? ROUND_WIDTH : wide));
}

static double cell_wide(const struct layout *l)
{
	const unsigned int fit = cells_fit(l), all = l->c->table.columns;

	return column_wide(l) * 0.7 / (all < fit ? all : fit);
}

static double cell_left(const struct layout *l, unsigned int column)
{
	return column_left(l) + column_wide(l) * 0.3 + column * cell_wide(l);
}

/* Pairs are headed by the rows' numbers, because names would not fit. */
static void grid_head(struct layout *l, unsigned int first, unsigned int end)
{
	const double high = pdf_measure(l->p, ROUND_WIDTH, &NAME, "0");
	char text[SAY_BYTES];

	for (unsigned int i = first; i < end; i++) {
		if (l->c->has_pairs)
			(void)snprintf(text, sizeof(text), "[%u]", i + 1);
		else
			(void)snprintf(text, sizeof(text), words_in(l->s->tag, "Round %u"),
			               l->c->table.column[i] + 1u);
		put(l, cell_left(l, i - first), cell_wide(l), &HEADING, text);
	}
	go_down(l, high + 0.3);
}

/* Draws a cell at x, if `draws`, and returns its height. */
static double grid_cell(const struct layout *l, uint16_t row, uint16_t column, double x, bool draws)
{
	const struct result_cell cell = result_cell(l->c, row, column);
	const char *note = result_cell_note(l->c, row, cell, l->locale);
	const struct pdf_type *type = cell.wins ? &WINNER : &HEADING;
	const double wide = cell_wide(l), high = cell.is_shown ? 3.6 : 0;
	char text[DIGITS_TEXT];

	if (draws && cell.is_shown)
		put(l, x, wide, &SMALL, digits_text(text, l->s->tag, cell.figure, l->c->table.decimals));
	if (note[0] == '\0')
		return high;
	if (draws)
		(void)pdf_write(l->p, x, l->y + high, wide, type, note);
	return high + pdf_measure(l->p, wide, type, note);
}

static void grid_row(struct layout *l, unsigned int row, unsigned int first, unsigned int end)
{
	const struct result_table *t = &l->c->table;
	const double name_wide = column_wide(l) * 0.3;
	char text[RESULT_TEXT];
	const size_t len = l->c->has_pairs ? (size_t)snprintf(text, sizeof(text), "[%u] ", row + 1) : 0;
	double high;

	(void)snprintf(text + len, sizeof(text) - len, "%s",
	               bidi_isolate(result_row_name(l->c, t->row[row], l->locale)).text);
	high = pdf_measure(l->p, name_wide, &NAME, text);
	for (unsigned int i = first; i < end; i++) {
		const double own = grid_cell(l, t->row[row], t->column[i], 0, false);

		high = own > high ? own : high;
	}
	if (row == 0 || l->y + high > l->bottom) {
		go_down(l, 1);
		need(l, high + 10);
		grid_head(l, first, end);
	}
	if (l->draws)
		pdf_bar(l->p, column_left(l), l->y - 0.1, column_wide(l), 0.15, 0.75);
	put(l, column_left(l), name_wide, &NAME, text);
	for (unsigned int i = first; l->draws && i < end; i++)
		(void)grid_cell(l, t->row[row], t->column[i], cell_left(l, i - first), true);
	go_down(l, high + 0.3);
}

/* A block leaves out those who were eliminated in an earlier one. */
static void grid(struct layout *l, const struct result_table *t)
{
	const unsigned int fit = cells_fit(l);

	need(l, 25);   /* keeps the caption with the first row */
	line(l, &CAPTION, result_table_caption(l->c, l->locale));
	for (unsigned int first = 0, end; first < t->columns; first = end) {
		end = first + fit < t->columns ? first + fit : t->columns;
		for (unsigned int row = 0; row < t->rows; row++)
			if (l->c->has_pairs || first == 0 || row == 0 ||
			    result_cell(l->c, t->row[row], t->column[first - 1]).is_shown)
				grid_row(l, row, first, end);
	}
}

/* --- contests -------------------------------------------------------------------------------- */

static void details(struct layout *l)
{
	const struct result_contest *c = l->c;

	if (c->has_pairs || c->table.has_transfers)
		grid(l, &c->table);
	for (uint16_t g = 0; c->groups_len > 1 && g < c->groups_len; g++) {
		if (c->groups[g].state == RESULT_WITHHELD)
			caption(l, NULL, c->groups[g].index);
		for (unsigned int w = 0; w < c->groups[g].ways; w++)
			district(l, &c->groups[g].view[w]);
	}
}

static void note(struct layout *l, const struct result_contest *c)
{
	static const struct pdf_type DOUBT = { .points = 9, .is_bold = true, .is_red = true };
	const struct declared_text said = declared_note(c, l->s->tag);

	line(l, said.state == DECLARED_IN_DOUBT ? &DOUBT : &CAPTION, said.text);
}

static void contest(struct layout *l, const struct result_contest *c)
{
	const struct result_lines captions = { caption_line, l };
	struct result_paragraph paragraph;
	const struct result_sentences sentences = result_paragraphs(&paragraph, &captions);
	const char *title = c->contest->title.in[l->s->language];
	double high = pdf_measure(l->p, column_wide(l), &TITLE, title);
	char text[RESULT_TEXT];

	l->c = c;
	l->contest = NULL;
	need(l, high + table_height(l, c->contest) + 1);   /* keeps the title with its table */
	put(l, column_left(l), column_wide(l), &TITLE, title);
	go_down(l, high + 0.3);
	l->contest = title;
	line(l, &HEADLINE,
	     result_is_current(c) ? result_headline(text, c, l->locale) :
	                            words_in(l->s->tag, "The earlier count, which no longer applies"));
	if (result_is_current(c))
		note(l, c);
	if (!l->s->has_summary)
		result_contest_decisions(&captions, c, l->locale);
	if (l->has_details && !l->s->has_summary)
		result_notices(&captions, c, l->locale); /* one may correct a name in the headline */
	line(l, &CAPTION, result_margin(text, c, l->locale));
	lists(l);
	if (c->table.has_transfers)
		chart(l);
	for (unsigned int w = 0; !c->table.has_transfers && w < c->ways; w++)
		total(l, w);
	if (l->has_details || c->ways == 0)
		details(l);
	if (l->s->has_summary)
		result_explain_count(&sentences, c, l->locale);
	else if (l->has_details || !c->has_rounds)
		result_explain(&captions, c, l->locale);
	go_down(l, l->s->has_summary ? 6 : 2.5);
}

/* Lays out all contests, drawing them only if `draws`.  Returns the number of page breaks. */
static unsigned int lay_out(struct layout *l, double bottom, bool draws)
{
	l->column = l->pages = 0;
	l->bottom = bottom;
	l->draws = draws;
	l->contest = NULL;
	l->top = l->y = l->lowest = pdf_y(l->p);
	for (uint16_t i = 0; i < l->s->result->posts_len; i++) {
		const struct result_contest *c = result_post(l->s->result, i);

		if (!c->contest->is_uncontested || !l->s->has_summary)
			contest(l, c);
		while (l->s->has_summary && c->ways > 0 && (c = c->previous) != NULL)
			contest(l, c);
	}
	return l->pages;
}

/* Shortens the columns of the last page until they are about equally long, to leave space below. */
static void balance(struct layout *l, double *bottom)
{
	unsigned int pages = lay_out(l, *bottom, false);
	double *last = pages == 0 ? bottom : &l->last_bottom, full = *last;
	double least = pages == 0 ? pdf_y(l->p) : pdf_left(l->p);

	l->last_page = pages;
	for (int more = 20; least + more < full; more += 3) {
		*last = least + more;
		if (lay_out(l, *bottom, false) == pages)
			return;
	}
	*last = full;
}

/* True if everything fits on this page.  Sets l->columns to 1 if that is enough, otherwise to 2. */
static bool fits(struct layout *l, double bottom)
{
	for (l->columns = 1; l->columns <= 2; l->columns++)
		if (lay_out(l, bottom, false) == 0)
			return true;
	l->columns = 2;
	return false;
}

void result_contests(struct pdf *p, const struct result_sheet *s, double bottom)
{
	struct layout l = { .p = p, .s = s, .locale = { s->language, s->tag }, .has_details = true,
	                    .last_bottom = pdf_bottom(p) };

	if (s->has_summary) {
		l.columns = 1;
	} else if (!fits(&l, bottom)) {
		l.has_details = !s->is_picture;                       /* a picture has only one page */
		bottom = s->is_picture ? bottom : pdf_bottom(p);      /* later sections move to the next
		                                                       * page */
		(void)fits(&l, bottom);
	}
	if (l.columns > 1)
		balance(&l, &bottom);
	(void)lay_out(&l, bottom, true);
	pdf_set_y(p, l.lowest);
}
