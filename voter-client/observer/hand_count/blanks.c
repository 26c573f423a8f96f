/*
 * blanks.c: makes the tally sheets and the spreadsheet that the tellers fill in.
 */
#include "voter-client/observer/hand_count/hand_count.h"

#include "common/define/vote_number.h"
#include "common/print/piece.h"
#include "common/table/xlsx_write.h"
#include "common/words/words.h"

#include <stdio.h>

enum { SPARE_BUNDLES = 2 };

/* A copy that ends early may lack ballots, so then there is room for the whole roll. */
static uint32_t count_bundles(const struct hand_count *h, uint16_t contest)
{
	const struct hand_question *q = &h->contest[contest].question;
	const uint32_t papers = h->result->sum.phase < PHASE_ENDED ? q->voters : q->ballots;

	return (papers + HAND_BUNDLE - 1) / HAND_BUNDLE;
}

/* --- the spreadsheet ------------------------------------------------------------------------- */

static const char *instruction(const struct manifest_contest *c, const char *tag)
{
	if (manifest_is_ranked(c))
		return words_in(tag, "One row for each paper: copy the number in each box. For a blank "
		                     "paper, put an x under “Left blank”.");
	return manifest_has_points(c) ?
	           words_in(tag,
	                    "One row for each bundle: its number of papers, and each sum of points.") :
	           words_in(tag,
	                    "One row for each bundle: its number of papers, and each number of votes.");
}

static void write_line(struct xlsx_writer *w, enum xlsx_style style, const char *text)
{
	const unsigned int width = w->sheet[0].width[0];

	xlsx_write_styled(w, style, text);
	xlsx_write_row_end(w);
	w->sheet[0].width[0] = width; /* the text runs on into the empty cells */
}

static void write_block(struct xlsx_writer *w, const struct hand_count *h, uint16_t contest)
{
	const struct manifest_contest *c = &h->m->contests[contest];
	const struct hand_typed *typed = &h->contest[contest].typed;
	const uint32_t rows = manifest_is_ranked(c) ? (count_bundles(h, contest) + 1) * HAND_BUNDLE :
	                                              count_bundles(h, contest) + SPARE_BUNDLES;
	char title[HAND_TITLE_BYTES];
	uint16_t column[HAND_COLUMNS];
	const unsigned int columns = hand_columns(column, h, contest);

	xlsx_write_row_end(w);
	write_line(w, XLSX_HEADING, hand_title(title, h->m, contest, h->locale.names));
	write_line(w, XLSX_REMARK, instruction(c, h->locale.tag));
	for (unsigned int i = 0; i < columns; i++)
		xlsx_write_styled(w, XLSX_HEADING, hand_heading(c, column[i], h->locale));
	xlsx_write_row_end(w);
	for (size_t i = 0; i < typed->count * columns; i++) {
		xlsx_write_number(w, typed->figure[i], 0);
		if (i % columns == columns - 1)
			xlsx_write_row_end(w);
	}
	for (uint32_t row = 1; typed->count == 0 && row <= rows; row++) {
		xlsx_write_number(w, row, 0);
		xlsx_write_row_end(w);
	}
}

enum status hand_make_spreadsheet(uint8_t **out, size_t *len, const struct hand_count *h)
{
	char mark[HAND_MARK_BYTES];
	struct xlsx_writer w;

	xlsx_write_begin(&w);
	xlsx_write_sheet(&w, "Kalpis");
	write_line(&w, XLSX_HEADING, h->m->title.in[h->locale.names]);
	write_line(&w, XLSX_REMARK, hand_mark(mark, h->m));
	write_line(&w, XLSX_REMARK,
	           words_in(h->locale.tag, "Leave a question empty if you do not "
	                                   "count it. Do not publish this file."));
	for (uint16_t i = 0; i < h->m->contests_len; i++)
		if (h->contest[i].question.obstacle == HAND_COUNTABLE)
			write_block(&w, h, i);
	return xlsx_write_end(&w, out, len);
}

/* --- the tally sheets ------------------------------------------------------------------------ */

static const double NAME_MM = 50, TOTAL_MM = 22, ROW_MM = 11, RULE_MM = 0.2;

static void draw_steps(struct pdf *p, const struct hand_count *h)
{
	static const char *const STEPS[] = {
		WORDS("Count at once, in public, and in pairs. Do not look at the electronic result."),
		WORDS("Open the box. Put torn and unstamped papers aside unread: they never count. Nor do "
		      "papers that have the number of another vote."),
		WORDS("Mix the papers, make bundles of 25, and number the bundles."),
		WORDS("Take one sheet for each bundle and question. One teller reads aloud, the other "
		      "writes, and both sign. Leave out papers that do not have the question."),
		WORDS("Give the sheets to the organiser to type in, or copy them into the spreadsheet."),
		WORDS("Seal the papers and these sheets together. Never publish the sheets or the "
		      "spreadsheet: they could show how somebody voted."),
	};
	const char *tag = h->locale.tag;
	char title[HAND_TITLE_BYTES];

	piece_rehearsal(p, h->m, tag);
	pdf_paragraph(p, &PDF_TITLE, h->m->title.in[h->locale.names]);
	pdf_format(p, &PDF_STRONG, words_in(tag, "Vote %u"), manifest_vote_number(h->m));
	pdf_heading(p, words_in(tag, "Counting the papers by hand"));
	for (unsigned int i = 0; i < sizeof(STEPS) / sizeof(STEPS[0]); i++)
		pdf_format(p, &PDF_TEXT, "%u. %s", i + 1, words_in(tag, STEPS[i]));
	pdf_heading(p, words_in(tag, "Sheets to print"));
	for (uint16_t i = 0; i < h->m->contests_len; i++) {
		const char *obstacle = hand_obstacle(&h->contest[i].question, tag);
		const uint32_t copies = count_bundles(h, i);
		char wanted[64];

		(void)snprintf(wanted, sizeof(wanted), words_count(tag, "%u copy", "%u copies", copies),
		               copies);
		pdf_format(p, &PDF_TEXT, words_in(tag, "%s: %s"),
		           hand_title(title, h->m, i, h->locale.names),
		           obstacle != NULL ? obstacle : wanted);
	}
}

/* Draws a row with a name, and either a box for each paper or a box for strokes and their sum. */
static void draw_row(struct pdf *p, const char *name, bool is_ranked)
{
	const double left = pdf_left(p), right = left + pdf_wide(p);
	const double box = (pdf_wide(p) - NAME_MM) / HAND_BUNDLE;
	double y;

	pdf_need(p, ROW_MM);
	y = pdf_y(p);
	(void)pdf_fit(p, left + 1.5, y + 1, NAME_MM - 3, ROW_MM - 1.5, &PDF_TEXT, name);
	pdf_line(p, left, y, right, y, RULE_MM);
	pdf_line(p, left, y + ROW_MM, right, y + ROW_MM, RULE_MM);
	pdf_line(p, left, y, left, y + ROW_MM, RULE_MM);
	for (unsigned int i = 0; i <= HAND_BUNDLE; i++)
		if (is_ranked || i % HAND_BUNDLE == 0)
			pdf_line(p, left + NAME_MM + i * box, y, left + NAME_MM + i * box, y + ROW_MM,
			         is_ranked && i % 5 == 0 ? 2 * RULE_MM : RULE_MM);
	if (!is_ranked)
		pdf_line(p, right - TOTAL_MM, y, right - TOTAL_MM, y + ROW_MM, RULE_MM);
	pdf_set_y(p, y + ROW_MM);
}

static void draw_column_heads(struct pdf *p, const struct manifest_contest *c, const char *tag)
{
	static const struct pdf_type HEAD = { .points = 8, .side = PDF_MIDDLE, .is_soft = true };
	const double x = pdf_left(p) + NAME_MM, y = pdf_y(p), wide = pdf_wide(p) - NAME_MM;
	char number[8];

	for (unsigned int i = 0; manifest_is_ranked(c) && i < HAND_BUNDLE; i++) {
		(void)snprintf(number, sizeof(number), "%u", i + 1);
		(void)pdf_write(p, x + i * wide / HAND_BUNDLE, y, wide / HAND_BUNDLE, &HEAD, number);
	}
	if (!manifest_is_ranked(c))
		(void)pdf_write(p, x + wide - TOTAL_MM, y, TOTAL_MM, &HEAD, words_in(tag, "Total"));
	pdf_set_y(p, y + 5);
}

static void draw_sheet(struct pdf *p, const struct hand_count *h, uint16_t contest)
{
	const struct manifest_contest *c = &h->m->contests[contest];
	const char *tag = h->locale.tag;
	const char *const tellers[] = { words_in(tag, "Teller"), words_in(tag, "Teller") };
	char title[HAND_TITLE_BYTES];
	uint16_t column[HAND_COLUMNS];
	const unsigned int columns = hand_columns(column, h, contest);

	pdf_new_page(p);
	pdf_paragraph(p, &PDF_SOFT, h->m->title.in[h->locale.names]);
	pdf_format(p, &PDF_SOFT, words_in(tag, "Vote %u"), manifest_vote_number(h->m));
	pdf_heading(p, hand_title(title, h->m, contest, h->locale.names));
	pdf_paragraph(p, &PDF_TEXT,
	              manifest_is_ranked(c) ?
	                  words_in(tag, "Use one column for each paper, and copy the number in each of "
	                                "its boxes. Each column becomes a row of the spreadsheet.") :
	              manifest_has_points(c) ?
	                  words_in(tag, "Write down the points from each paper, and add them up.") :
	                  words_in(tag, "Make a stroke for each X on a paper, and count the strokes."));
	pdf_space(p, 5);
	pdf_format(p, &PDF_STRONG, "%s  ________        %s  ________", words_in(tag, "Bundle"),
	           words_in(tag, "Papers"));
	pdf_space(p, 3);
	draw_column_heads(p, c, tag);
	for (unsigned int i = 0; i < columns; i++)
		if (column[i] != HAND_LABEL && column[i] != HAND_PAPERS)
			draw_row(p, hand_heading(c, column[i], h->locale), manifest_is_ranked(c));
	pdf_space(p, 4);
	pdf_signatures(p, tellers, 2);
}

void hand_draw_tally_sheets(struct pdf *p, void *hand_count)
{
	const struct hand_count *h = hand_count;

	draw_steps(p, h);
	for (uint16_t i = 0; i < h->m->contests_len; i++)
		if (h->contest[i].question.obstacle == HAND_COUNTABLE)
			draw_sheet(p, h, i);
}
