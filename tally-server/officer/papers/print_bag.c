/*
 * print_bag.c: lays out cards without names, twelve to a sheet.
 *
 * A card is folded once, with the print inside, so that all cards in a bag look alike.  The fold
 * runs between the QR code and the printed code.
 */
#include "tally-server/officer/papers/papers.h"

#include "common/base/progress.h"
#include "common/desk/website.h"
#include "common/print/piece.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/officer/cards/bag.h"

#include <stdio.h>
#include <string.h>

enum { COLUMNS = 3, ROWS = 4, PER_SHEET = COLUMNS * ROWS };
enum { EDGE = 6, HEAD = 16, INSET = 3 }; /* millimetres */

struct pack {
	const struct manifest *m;
	const struct print_card *cards;
	size_t count;
	const char *tag;
};

struct box {
	double x, y, wide, high;
};

static const struct pdf_type SMALL = { .points = 7 }, STRONG = { .points = 9, .is_bold = true };

static void write_upper_half(struct pdf *p, const struct pack *k, const struct print_card *c,
                             struct box b)
{
	const struct manifest *m = k->m;
	const char *serial = bag_serial(c->note);
	const double side = b.high - 4, quiet = 2.5, x = b.x + side - quiet + 1;
	const double wide = b.x + b.wide - x;
	char text[2 * PRINT_NOTE_BYTES], title[LIMIT_TEXT_BYTES + 64];
	double y = b.y + 4.5;

	pdf_qr(p, b.x - quiet, b.y + 4, side, c->code);
	(void)snprintf(title, sizeof(title), "%s%s%s",
	               m->rehearsal ? words_in(k->tag, "REHEARSAL") : "", m->rehearsal ? " · " : "",
	               m->title.in[0]);
	(void)pdf_fit(p, b.x, b.y, b.wide, 4.5, &STRONG, title);
	if (serial != NULL)
		(void)snprintf(text, sizeof(text), words_in(k->tag, "Serial number %s"), serial);
	else
		(void)snprintf(text, sizeof(text), "%s", c->note);
	y += pdf_fit(p, x, y, wide, 4.5, &STRONG, text);
	if (c->style < m->styles_len && m->styles_len > 1)
		y += pdf_fit(p, x, y, wide, 4, &SMALL, bag_label(m, c->style).text);
	if (c->print[0] != '\0') { /* a pack that is printed ahead has none */
		y += 1 + pdf_fit(p, x, y + 1, wide, 4, &SMALL, words_in(k->tag, "Card fingerprint"));
		y += pdf_fit(p, x, y, wide, 4.5, &STRONG, c->print);
	}
	(void)pdf_fit(p, x, y, wide, b.y + b.high + 1 - y, &SMALL,
	              words_in(k->tag, PRINT_CARD_TESTING));
}

static void write_lower_half(struct pdf *p, const struct pack *k, const struct print_card *c,
                             struct box b)
{
	static const struct pdf_type CODE = { .points = 17, .is_bold = true, .is_code = true };
	static const struct pdf_type ADVICE = { .points = 9 };
	const double bottom = b.y + b.high;
	const size_t half = strlen(c->code) / 2 + strcspn(c->code + strlen(c->code) / 2, "-");
	char line[CREDENTIAL_CODE_TEXT], link[WEBSITE_BYTES], advice[2 * WEBSITE_BYTES + 512];
	const bool has_link = website_find(link, k->m->details.description.in[0])[0] != '\0';
	double y = b.y + pdf_fit(p, b.x, b.y, b.wide, 4, &SMALL, words_in(k->tag, "Your voting code"));

	(void)snprintf(line, sizeof(line), "%.*s", (int)half, c->code);
	y += pdf_fit(p, b.x, y - 1, b.wide, 9, &CODE, line) - 2;
	y += pdf_fit(p, b.x, y, b.wide, 9, &CODE, c->code + half + (c->code[half] == '-'));
	mem_wipe(line, sizeof(line));
	(void)snprintf(advice, sizeof(advice), "%s%s%s%s%s",
	               words_in(k->tag, "Show this card to nobody. Type the code at the voting "
	                                "machine, or scan it."),
	               has_link ? " " : "",
	               has_link ? words_in(k->tag, "After the count, check your ballot at") : "",
	               has_link ? " " : "", has_link ? website_shown(link) : "");
	(void)pdf_fit(p, b.x, y, b.wide, bottom - y, &ADVICE, advice);
}

static void write_card(struct pdf *p, const struct pack *k, const struct print_card *c,
                       struct box b)
{
	const double fold = b.y + b.high / 2, wide = b.wide - 2 * INSET;

	write_upper_half(p, k, c, (struct box){ b.x + INSET, b.y + 2, wide, b.high / 2 - 2 });
	write_lower_half(p, k, c, (struct box){ b.x + INSET, fold + 1, wide, b.high / 2 - 2.5 });
	pdf_line(p, b.x + 0.5, fold, b.x + INSET - 0.5, fold, 0.2);
	pdf_line(p, b.x + b.wide - INSET + 0.5, fold, b.x + b.wide - 0.5, fold, 0.2);
}

static void write_head(struct pdf *p, const struct pack *k, uint16_t style)
{
	const double wide = pdf_page_width(p) - 2 * EDGE;
	char text[sizeof(struct bag_label) + 512];

	if (style >= k->m->styles_len)
		(void)snprintf(text, sizeof(text), "%s",
		               words_in(k->tag, "SECRET reserve cards: keep them out of the bag. Fold each "
		                                "one, and write its number on the outside."));
	else
		(void)snprintf(text, sizeof(text),
		               words_in(k->tag, "SECRET cards for the bag \"%s\". Cut along the dashes, "
		                                "and fold each card with the print inside."),
		               bag_label(k->m, style).text);
	(void)pdf_fit(p, EDGE, EDGE, wide, HEAD - EDGE - 1, &STRONG, text);
}

/* Returns how many cards, from `first` on, went onto the sheet. */
static size_t write_sheet(struct pdf *p, const struct pack *k, size_t first)
{
	const double wide = (pdf_page_width(p) - 2 * EDGE) / COLUMNS;
	const double high = (pdf_page_height(p) - HEAD - EDGE) / ROWS;
	const struct print_card *c = k->cards + first;
	size_t n = 0;

	write_head(p, k, c->style);
	for (; n < PER_SHEET && first + n < k->count && c[n].style == c->style; n++) {
		const size_t column = n % COLUMNS, row = n / COLUMNS;

		write_card(p, k, &c[n],
		           (struct box){ EDGE + (double)column * wide, HEAD + (double)row * high, wide,
		                         high });
	}
	/* The edges are cut too, or a card's shape would show its place on the sheet. */
	for (unsigned int i = 0; i <= COLUMNS; i++)
		pdf_dashes(p, EDGE + i * wide, HEAD, EDGE + i * wide, HEAD + ROWS * high);
	for (unsigned int i = 0; i <= ROWS; i++)
		pdf_dashes(p, EDGE, HEAD + i * high, EDGE + COLUMNS * wide, HEAD + i * high);
	return n;
}

static void draw(struct pdf *p, void *ctx)
{
	const struct pack *k = ctx;
	struct progress meter;

	progress_begin(&meter, "cards on paper", k->count);
	for (size_t first = 0; first < k->count; first += write_sheet(p, k, first)) {
		progress_step(&meter, first);
		if (first > 0)
			pdf_new_page(p);
	}
	progress_end(&meter);
}

enum status print_bag(uint8_t **out, size_t *len, const struct manifest *m,
                      const struct print_card *cards, size_t count, enum pdf_size size,
                      struct fault *fault)
{
	struct pack k = { .m = m, .cards = cards, .count = count, .tag = piece_language(m) };
	const struct pdf_about about = {
		.size = size, .title = m->title.in[0], .language = k.tag, .minutes = m->day.opens
	};

	return pdf_make(out, len, &about, draw, &k, fault);
}
