/*
 * print_register.c: the register that members sign for their cards, sorted by surname if the list
 * has such a column, and otherwise by name.  Each district ends with lines for late members, and
 * for the poll workers' count.
 */
#include "tally-server/officer/papers/papers.h"

#include "common/base/alloc.h"
#include "common/print/piece.h"
#include "common/text/fold.h"
#include "common/words/words.h"
#include "tally-server/officer/cards/bag.h"
#include "tally-server/officer/register/heading.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ROW_SPACE = 3, COUNT_HEIGHT = 50, LATE_LINES_MAX = 20 };

struct book_of_members {
	const struct manifest *m;
	const struct voters *members;
	const char *tag;
	uint32_t surnames; /* their column, or NO_COLUMN */
	size_t *order;     /* indexes into members->list */
};

static const uint32_t NO_COLUMN = UINT32_MAX;

static uint32_t find_surnames(const struct voters *v)
{
	const struct columns *c = &v->columns;

	if (v->table == NULL || c->heading == SIZE_MAX)
		return NO_COLUMN;
	for (uint32_t i = 0; i < v->table->row[c->heading].count; i++) {
		const char *heading = table_text(v->table, c->heading, i);

		if (heading_name(heading) == HEADING_NAME_FAMILY && !heading_is_short_name(heading))
			return i;
	}
	return c->names > 1 ? c->name[c->names - 1] : NO_COLUMN; /* "Last", or "Nom" beside "Prénom" */
}

struct sort_key {
	char surname[FOLD_BYTES], name[FOLD_BYTES];
};

static void make_key(struct sort_key *out, const struct book_of_members *b, size_t index)
{
	const struct voters *v = b->members;
	const char *surname = b->surnames == NO_COLUMN ?
	                          "" :
	                          table_text(v->table, v->list[index].row, b->surnames);
	char name[VOTERS_NAME_BYTES];

	voters_name(name, v, &v->list[index]);
	fold(out->name, name);
	fold(out->surname, surname[0] != '\0' ? surname : name);
}

static int compare_members(const void *one, const void *other, void *book)
{
	const size_t i = *(const size_t *)one, k = *(const size_t *)other;
	struct sort_key x, y;
	int order;

	make_key(&x, book, i);
	make_key(&y, book, k);
	if ((order = strcmp(x.surname, y.surname)) == 0)
		order = strcmp(x.name, y.name);
	return order != 0 ? order : (i > k) - (i < k);
}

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
	const struct voters *v = b->members;
	char name[VOTERS_NAME_BYTES], place[24];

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
	for (size_t line = 0; line < v->count; line++) {
		const size_t i = b->order[line];
		const char *note = v->list[i].note;

		if (v->list[i].style != style)
			continue;
		voters_name(name, v, &v->list[i]);
		(void)snprintf(place, sizeof(place), "%zu", i + 1);
		write_line(p, note[0] != '\0' ? note : place, name);
	}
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
                           const struct voters *members, enum pdf_size size, struct fault *fault)
{
	struct book_of_members b = { .m = m, .members = members, .tag = piece_language(m) };
	const struct pdf_about about = {
		.size = size, .title = m->title.in[0], .language = b.tag, .foot = m->title.in[0]
	};
	enum status st;

	*out = NULL;
	if ((b.order = alloc_zero(members->count + 1, sizeof(*b.order))) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	for (size_t i = 0; i < members->count; i++)
		b.order[i] = i;
	b.surnames = find_surnames(members);
	qsort_r(b.order, members->count, sizeof(*b.order), compare_members, &b);
	st = pdf_make(out, len, &about, draw, &b, fault);
	free(b.order);
	return st;
}
