/*
 * print_meeting.c: a meeting's attendance sheet, and its handout with the results.
 */
#include "tally-server/officer/papers/papers.h"

#include "common/print/piece.h"   /* elements shared by printed documents */
#include "common/text/hex.h"
#include "common/text/wordlist.h"
#include "common/words/words.h"

#include <stdio.h>

enum { QR_PRINTS = 30,       /* most fingerprints that fit a readable QR code */
       PRINT_HEIGHT = 14 };  /* height in mm of one vote's three lines */

/* --- the attendance sheet -------------------------------------------------------------------- */

static void draw_people(struct pdf *p, void *ctx)
{
	const struct print_meeting *e = ctx;
	const struct pdf_column columns[] = {
		{ 12, PDF_BEGIN, words_in(e->tag, "Card") },
		{ 0, PDF_BEGIN, words_in(e->tag, "Name") },
		{ 44, PDF_BEGIN, words_in(e->tag, "Represented by") },
		{ 52, PDF_BEGIN, words_in(e->tag, "Signature") },
	};
	char number[24];

	pdf_paragraph(p, &PDF_TITLE, e->title);
	pdf_paragraph(p, &PDF_SOFT, words_in(e->tag, "Sign here when you receive your card. If you are "
	                                     "also voting for somebody else, hand in their signed "
	                                     "authorisation to receive their card as well."));
	pdf_space(p, 2);
	pdf_table(p, columns, 4);
	for (size_t i = 0; i < e->people_len; i++) {
		(void)snprintf(number, sizeof(number), "%zu\n ", i + 1);   /* a second line leaves room to
		                                                            * sign */
		pdf_row(p, &PDF_TEXT, (const char *[]){ number, e->people[i].name, e->people[i].also, "" });
	}
}

enum status print_sign_in(uint8_t **out, size_t *len, struct print_meeting *e, enum pdf_size size,
                          struct fault *fault)
{
	return pdf_make(out, len, &(struct pdf_about){
		.size = size, .title = e->title, .language = e->tag, .foot = e->title }, draw_people, e,
		fault);
}

/* --- the handout ----------------------------------------------------------------------------- */

/* Print each vote's fingerprint, and a QR code that has them one per line. A line takes
 * PIECE_DIGITS bytes: 64 hexadecimal digits and a newline. */
static void draw_fingerprints(struct pdf *p, const struct print_meeting *e)
{
	static const struct pdf_type CODE = { .points = 7.4, .is_code = true };
	const double side = 42, x = pdf_left(p), wide = pdf_wide(p) - side - 4;
	char all[QR_PRINTS * PIECE_DIGITS + 1] = "", text[OFFICE_FINGERPRINT_TEXT];
	char words[WORDLIST_TEXT], name[64];
	double below, y;

	for (size_t i = 0; i < e->prints_len && i < QR_PRINTS; i++) {
		hex_encode(all + i * PIECE_DIGITS, e->print[i], 32);
		all[(i + 1) * PIECE_DIGITS - 1] = '\n';
		all[(i + 1) * PIECE_DIGITS] = '\0';
	}
	pdf_heading(p, words_in(e->tag, "The fingerprint of each vote"));
	pdf_need(p, side);
	y = pdf_y(p);
	below = y + side;
	pdf_qr(p, x + pdf_wide(p) - side, y, side, all);
	for (size_t i = 0; i < e->prints_len; i++) {
		if (y + PRINT_HEIGHT > pdf_bottom(p)) {
			pdf_new_page(p);
			below = y = pdf_y(p);
		}
		office_fingerprint_format(text, e->print[i]);
		wordlist_text(words, e->print[i]);
		(void)snprintf(name, sizeof(name), words_in(e->tag, "Vote %u"), e->round[i]);
		y += pdf_write(p, x, y, wide, &PDF_STRONG, name);
		y += pdf_write(p, x, y, wide, &CODE, text);
		y += pdf_write(p, x, y, wide, &CODE, words) + 1.5;
	}
	pdf_set_y(p, y > below ? y : below);
}

static void draw_handout(struct pdf *p, void *ctx)
{
	const struct print_meeting *e = ctx;

	pdf_paragraph(p, &PDF_TITLE, e->title);
	pdf_paragraph(p, &PDF_SOFT, e->day);
	pdf_space(p, 2);
	for (size_t i = 0; i < e->said_len; i++) {
		pdf_need(p, 14);
		pdf_paragraph(p, &PDF_STRONG, e->said[i].question);
		pdf_paragraph(p, &PDF_TEXT, e->said[i].answer);
		pdf_space(p, 1.5);
	}
	if (e->prints_len == 0)
		return;
	draw_fingerprints(p, e);
	pdf_heading(p, words_in(e->tag, "Check it at home"));
	pdf_paragraph(p, &PDF_TEXT, words_in(e->tag, "Ask for the folder of this meeting. Open a "
	                                     "vote's index.html in any browser, follow the link to "
	                                     "check it yourself, and choose the file election.kalpis "
	                                     "from the same folder. Enter the fingerprint from this "
	                                     "sheet. Keep your card: with Kalpis you can use it to see "
	                                     "which ballot was counted for you, or that nobody voted "
	                                     "with it:"));
	pdf_paragraph(p, &PDF_CODE, "voter-observer card vote-*.kalpis");
}

enum status print_take_home(uint8_t **out, size_t *len, struct print_meeting *e, enum pdf_size size,
                            struct fault *fault)
{
	return pdf_make(out, len, &(struct pdf_about){
		.size = size, .title = e->title, .language = e->tag, .foot = e->title }, draw_handout, e,
		fault);
}
