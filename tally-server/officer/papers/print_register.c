/*
 * print_register.c: the register that members sign for their cards.  Each district ends with lines
 * for late members, and for the poll workers' count.
 */
#include "tally-server/officer/papers/papers.h"

#include "common/print/piece.h"
#include "common/words/words.h"
#include "tally-server/officer/cards/bag.h"

enum { ROW_SPACE = 3, COUNT_HEIGHT = 50, LATE_LINES_MAX = 20 };

struct book_of_members {
	const struct manifest *m;
	const struct voters *members;
	const struct register_lines *lines;
	const char *tag;
};

static void write_line(struct pdf *p, const char *number, const char *name)
{
	pdf_space(p, ROW_SPACE); /* room to sign */
	pdf_row(p, &PDF_TEXT, (const char *[]){ number, name, "" });
}

static void write_count(struct pdf *p, const char *tag)
{
	const char *worker = words_in(tag, "Poll worker");

	pdf_space(p, 4);
	pdf_need(p, COUNT_HEIGHT);
	pdf_paragraph(p, &PDF_TEXT,
	              words_in(tag, "After the close, count the members who have signed for a card. "
	                            "Include late members. Count each member once, even if their card "
	                            "was replaced."));
	pdf_space(p, 4);
	pdf_format(p, &PDF_STRONG, "%s  __________", words_in(tag, "Number of signatures:"));
	pdf_signatures(p, (const char *const[]){ worker, worker }, 2);
}

static void write_district(struct pdf *p, const struct book_of_members *b, uint16_t style)
{
	const struct pdf_column columns[] = {
		{ 28, PDF_BEGIN, words_in(b->tag, "No.") },
		{ 0, PDF_BEGIN, words_in(b->tag, "Name") },
		{ 66, PDF_BEGIN, words_in(b->tag, "Signature") },
	};
	const struct register_line *line = b->lines->line;
	char place[REGISTER_NUMBER_BYTES];

	pdf_paragraph(p, &PDF_TITLE, b->m->title.in[0]);
	piece_rehearsal(p, b->m, b->tag);
	if (b->m->styles_len > 1)
		pdf_paragraph(p, &PDF_HEADING, bag_label(b->m, style).text);
	pdf_paragraph(p, &PDF_SOFT,
	              words_in(b->tag, "Register of members. Sign beside your name to get your voting "
	                               "card."));
	pdf_paragraph(p, &PDF_SOFT,
	              words_in(b->tag, "If several votes are held, each has its own register. This one "
	                               "is for vote number ____."));
	pdf_space(p, 2);
	pdf_table(p, columns, 3);
	for (; line < b->lines->line + b->lines->count; line++)
		if (line->member->style == style)
			write_line(p, register_line_number(place, b->members, line), line->text);
	for (uint32_t i = 0; i < manifest_vacant_count(b->m) && i < LATE_LINES_MAX; i++)
		write_line(p, words_in(b->tag, "late member"), "");
	write_count(p, b->tag);
}

static void draw(struct pdf *p, void *ctx)
{
	const struct book_of_members *b = ctx;

	for (uint16_t style = 0; style < b->m->styles_len; style++) {
		if (style > 0)
			pdf_new_page(p);
		write_district(p, b, style);
	}
}

enum status print_register(uint8_t **out, size_t *len, const struct manifest *m,
                           const struct voters *members, const struct register_lines *lines,
                           enum pdf_size size, struct fault *fault)
{
	struct book_of_members b = { m, members, lines, piece_language(m) };
	const struct pdf_about about = {
		.size = size, .title = m->title.in[0], .language = b.tag, .foot = m->title.in[0]
	};

	return pdf_make(out, len, &about, draw, &b, fault);
}
