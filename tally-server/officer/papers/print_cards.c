/*
 * print_cards.c: lays out voting cards, four to a sheet, and separate cards and addresses for a
 * print shop.
 *
 * A stack of sheets is cut into four piles. The cards are placed so that the piles, laid on top of
 * each other, are in list order. A long list makes several stacks.
 */
#include "tally-server/officer/papers/papers.h"

#include "common/base/progress.h"
#include "common/define/credential.h"
#include "common/desk/website.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/officer/cards/link.h"

#include <stdio.h>
#include <string.h>

enum {
	PILES = 4,
	SHEETS = 100,              /* sheets that a guillotine cuts at once */
	STACK = PILES * SHEETS,
	INSET = 9                  /* millimetres around a card's text */
};

struct print_pile {
	const struct manifest *m;
	size_t count;
	const struct print_card *cards;       /* either this or addresses */
	const struct print_address *addresses;
	bool has_backs;                       /* print double-sided, with a number on the back */
};

/* --- one card -------------------------------------------------------------------------------- */

/* The instructions on a card that is valid for one election. */
static const char FOR_ONE[] = WORDS("Anybody who has this card can vote with it, so do not show it "
                                    "to others. At the voting machine, type the code or scan the "
                                    "QR code. Then check that the screen shows the same "
                                    "fingerprint as this card.");
/* A meeting's card has no fingerprint, because the fingerprint differs for each vote. */
static const char FOR_MEETING[] = WORDS("Anybody who has this card can vote with it, so do not "
                                        "show it to others. Use it for every vote at this "
                                        "meeting. Type the code, or scan the QR code.");

/* The machines in a hall show no fingerprint. */
static const char FOR_HALL[] = WORDS("Anybody who has this card can vote with it, so do not show "
                                     "it to others. It is for one vote only. Type the code, or "
                                     "scan the QR code.");

static const char FOR_PHONES[] = WORDS("Anybody with this card, or a photo of it, can vote with "
                                       "it. Keep it hidden, and vote in private.");

const char PRINT_CARD_TESTING[] = WORDS(
	"If you wish, test the machine before you vote: lock believable "
	"made-up choices, and choose Test this machine.");

/* Print the instructions in as many languages as fit. Returns where the next text begins. */
static double write_advice(struct pdf *p, const struct manifest *m, const char *text, double x,
                           double y, double wide, double bottom)
{
	struct pdf_type type = { .points = 9 };

	for (uint16_t i = 0; i < m->languages_len; i++) {
		const char *translated = words_in(m->languages[i], text);
		double high = pdf_measure(p, wide, &type, translated);

		if (i > 0 && (!words_are_distinct(m->languages, i, text) || y + high > bottom))
			continue;
		type.side = pdf_is_mirrored(m->languages[i]) == pdf_is_mirrored(m->languages[0]) ?
		            PDF_BEGIN : PDF_END;
		y += pdf_write(p, x, y, wide, &type, translated) + 1.5;
	}
	return y;
}

/* The instructions, then the advice on testing in the first language, shrunk if it must be.  Half
 * of it would mislead, so a card that is too full leaves it to the poster. */
static void write_with_testing(struct pdf *p, const struct manifest *m, const char *text, double x,
                               double y, double wide, double bottom)
{
	static const struct pdf_type TYPE = { .points = 9 }, LEAST = { .points = 6 };
	const char *testing = words_in(m->languages[0], PRINT_CARD_TESTING);

	y = write_advice(p, m, text, x, y, wide, bottom - pdf_measure(p, wide, &TYPE, testing));
	if (pdf_measure(p, wide, &LEAST, testing) <= bottom + 2 - y)
		(void)pdf_fit(p, x, y, wide, bottom + 2 - y, &TYPE, testing);
}

/* Print the code on two lines, split between its groups. */
static double write_code(struct pdf *p, double x, double y, double wide, const char *code)
{
	static const struct pdf_type CODE = { .points = 20, .is_bold = true, .is_code = true };
	char line[CREDENTIAL_CODE_TEXT];
	size_t half = strlen(code) / 2;

	while (code[half] != '-' && code[half] != '\0')
		half++;
	(void)snprintf(line, sizeof(line), "%.*s", (int)half, code);
	y += pdf_fit(p, x, y, wide, 10, &CODE, line);
	return y + pdf_fit(p, x, y, wide, 10, &CODE, code[half] == '-' ? code + half + 1 : code + half);
}

static void write_about(struct pdf *p, const struct manifest *m, const struct print_card *c,
                        bool has_note, double x, double y, double wide)
{
	static const struct pdf_type SMALL = { .points = 8 }, STRONG = { .points = 9, .is_bold = true };
	const char *tag = m->languages[0];
	const bool is_number = strpbrk(c->note, "0123456789") != NULL && strpbrk(c->note, " @") == NULL;
	char note[2 * sizeof(c->note)];

	if (m->rehearsal)
		y += 1 + pdf_write(p, x, y, wide, &STRONG,
		                   words_in(tag, "REHEARSAL: this is not an election."));
	if (c->style < m->styles_len)
		y += pdf_fit(p, x, y, wide, 12, &STRONG, m->units[m->styles[c->style].unit].name.in[0]) + 1;
	/* A bare number could be confused with the serial number in the corner. */
	(void)snprintf(note, sizeof(note), is_number ? words_in(tag, "For voter no. %s") : "%s",
	               c->note);
	if (has_note && c->note[0] != '\0')
		y += pdf_fit(p, x, y, wide, 12, &SMALL, note) + 1;
	if (c->print[0] == '\0')
		return;
	y += pdf_write(p, x, y + 2, wide, &SMALL, words_in(tag, "Card fingerprint")) + 2;
	(void)pdf_write(p, x, y, wide, &STRONG, c->print);
}

/* Print the website for the result, if there is one. Returns where the next text begins. */
static double write_website(struct pdf *p, const struct manifest *m, double x, double y,
                            double wide)
{
	static const struct pdf_type SMALL = { .points = 8 };
	static const struct pdf_type ADDRESS = { .points = 10, .is_bold = true };
	char link[WEBSITE_BYTES];

	if (website_find(link, m->details.description.in[0])[0] == '\0')
		return y;
	y += pdf_write(p, x, y, wide, &SMALL,
	               words_in(m->languages[0], "After the count, check your ballot at"));
	return y + pdf_fit(p, x, y, wide, 9, &ADDRESS, website_shown(link)) + 2;
}

/* The body of a card for kiosk voting only. */
static void write_for_kiosk(struct pdf *p, const struct print_pile *pile,
                            const struct print_card *c, double x, double y, double wide,
                            double bottom)
{
	static const struct pdf_type SMALL = { .points = 8 };
	const double side = 40, quiet = 4;
	const struct manifest *m = pile->m;
	const char *advice = m->hall.is_set ? FOR_HALL : c->print[0] == '\0' ? FOR_MEETING : FOR_ONE;

	pdf_qr(p, x - quiet, y - quiet + 1, side, c->code);
	write_about(p, m, c, !pile->has_backs, x + side - quiet, y, wide - side + quiet);
	y += side - quiet + 2;
	y += pdf_write(p, x, y, wide, &SMALL, words_in(m->languages[0], "Your voting code"));
	y = write_code(p, x, y, wide, c->code) + 3;
	y = write_website(p, m, x, y, wide);
	write_with_testing(p, m, advice, x, y, wide, bottom);
}

/* Print a QR code with a label above it. side includes the quiet zone. */
static void write_labelled_qr(struct pdf *p, double x, double y, double side, const char *label,
                              const char *text)
{
	static const struct pdf_type LABEL = { .points = 8, .is_bold = true, .side = PDF_MIDDLE };

	pdf_qr(p, x, y + 3.5, side, text);
	(void)pdf_fit(p, x, y, side, 4.5, &LABEL, label);
}

/* List all gateways, because a page that does not load cannot name the others. */
static double write_addresses(struct pdf *p, const struct manifest *m, double x, double y,
                              double wide)
{
	static const struct pdf_type SMALL = { .points = 8 };
	static const struct pdf_type ADDRESS = { .points = 9, .is_bold = true };

	y += pdf_write(p, x, y, wide, &SMALL, words_in(m->languages[0], "Or type the code at"));
	for (uint16_t i = 0; i < m->remote.gateways_len; i++)
		y += pdf_fit(p, x, y, wide, 4.5, &ADDRESS, m->remote.gateways[i]);
	return y;
}

/* The body of a card for remote voting. Its QR codes are far apart, so that a phone scans only
 * one. */
static void write_for_phone(struct pdf *p, const struct print_pile *pile,
                            const struct print_card *c, double x, double y, double wide,
                            double bottom)
{
	static const struct pdf_type SMALL = { .points = 8 };
	const double side = 38, kiosk = 23, check = 30, quiet = 2.5;
	const struct manifest *m = pile->m;
	const char *tag = m->languages[0];
	char link[CARD_LINK_BYTES];

	card_link(link, m, 0, c->code);
	if (c->owner != NULL)
		card_link_add_owner(link, c->owner);
	write_labelled_qr(p, x - quiet, y, side, words_in(tag, "Scan to vote"), link);
	write_about(p, m, c, !pile->has_backs, x + side, y, wide - side);
	y += side + 4;
	if (!c->is_for_phone_only)
		write_labelled_qr(p, x + wide - kiosk + quiet, y, kiosk, words_in(tag, "Voting machine"),
		                  c->code);
	y += pdf_write(p, x, y, wide - kiosk, &SMALL, words_in(tag, "Your voting code"));
	y = write_code(p, x, y, wide - kiosk, c->code) + 2;
	if (m->remote.gateways_len > 1) {
		card_link(link, m, 1, c->code);
		write_labelled_qr(p, x + wide - check + quiet, bottom - check - 2, check,
		                  words_in(tag, "Check your vote"), link);
	}
	wide -= m->remote.gateways_len > 1 ? check - quiet : 0;
	y = write_addresses(p, m, x, y, wide - (m->remote.gateways_len > 1 ? 0 : kiosk)) + 2;
	y = write_website(p, m, x, y, wide);
	if (c->is_for_phone_only)
		(void)write_advice(p, m, FOR_PHONES, x, y, wide, bottom);
	else
		write_with_testing(p, m, FOR_PHONES, x, y, wide, bottom);
	mem_wipe(link, sizeof(link));
}

static void write_card(struct pdf *p, const struct print_pile *pile, const struct print_card *c,
                       double x, double y, double wide, double high)
{
	static const struct pdf_type TITLE = { .points = 13, .is_bold = true };
	static const struct pdf_type NUMBER = { .points = 7, .side = PDF_END };
	const struct manifest *m = pile->m;
	const double bottom = y + high - INSET;
	bool is_remote = manifest_is_remote(m);
	char text[24];

	x += INSET;
	wide -= 2 * INSET;
	y += INSET;
	y += pdf_fit(p, x, y, wide, is_remote ? 11 : 17, &TITLE, m->title.in[0]) + 2;
	(is_remote ? write_for_phone : write_for_kiosk)(p, pile, c, x, y, wide, bottom - 4);
	(void)snprintf(text, sizeof(text), "%u", c->number);
	(void)pdf_write(p, x, bottom - 2, wide, &NUMBER, text);
}

/* --- sheets ---------------------------------------------------------------------------------- */

/* The back of a card, with the number that matches it to its address without showing the code. */
static void write_back(struct pdf *p, const struct manifest *m, unsigned int number, double x,
                       double y, double wide, double high)
{
	static const struct pdf_type TITLE = { .points = 9, .side = PDF_MIDDLE };
	static const struct pdf_type NUMBER = { .points = 30, .side = PDF_MIDDLE, .is_bold = true };
	char text[24];

	(void)snprintf(text, sizeof(text), "%u", number);
	y += high / 2 - 12;
	y += pdf_fit(p, x + INSET, y, wide - 2 * INSET, 12, &TITLE, m->title.in[0]) + 1;
	(void)pdf_write(p, x + INSET, y, wide - 2 * INSET, &NUMBER, text);
}

static void write_address(struct pdf *p, const struct print_address *a, double x, double y,
                          double wide, double high)
{
	static const struct pdf_type LINES = { .points = 12 };
	static const struct pdf_type NUMBER = { .points = 12, .side = PDF_END };
	char text[24];

	(void)snprintf(text, sizeof(text), "%u", a->number);
	(void)pdf_write(p, x + INSET, y + INSET, wide - 2 * INSET, &NUMBER, text);
	(void)pdf_fit(p, x + 2 * INSET, y + high / 3, wide - 3 * INSET, high / 2, &LINES, a->lines);
}

static void write_sheet(struct pdf *p, const struct print_pile *pile, size_t first, size_t sheets,
                        size_t sheet, bool is_back)
{
	const double wide = pdf_page_width(p) / 2, high = pdf_page_height(p) / 2;

	for (size_t i = 0; i < PILES; i++) {
		size_t at = first + i * sheets + sheet;
		double x = (i % 2 == 1) == is_back ? 0 : wide, y = i < 2 ? 0 : high;

		if (at >= pile->count)
			continue;
		if (pile->addresses != NULL)
			write_address(p, &pile->addresses[at], x, y, wide, high);
		else if (is_back)
			write_back(p, pile->m, pile->cards[at].number, x, y, wide, high);
		else
			write_card(p, pile, &pile->cards[at], x, y, wide, high);
	}
	pdf_dashes(p, wide, 0, wide, 2 * high);
	pdf_dashes(p, 0, high, 2 * wide, high);
}

static void draw(struct pdf *p, void *ctx)
{
	const struct print_pile *pile = ctx;
	struct progress meter;

	progress_begin(&meter, pile->addresses != NULL ? "addresses" : "cards on paper", pile->count);
	for (size_t first = 0; first < pile->count; first += STACK) {
		size_t left = pile->count - first;
		size_t sheets = left >= STACK ? SHEETS : (left + PILES - 1) / PILES;

		for (size_t sheet = 0; sheet < sheets; sheet++) {
			progress_step(&meter, first + PILES * sheet);
			if (first + sheet > 0)
				pdf_new_page(p);
			write_sheet(p, pile, first, sheets, sheet, false);
			if (!pile->has_backs)
				continue;
			pdf_new_page(p);
			write_sheet(p, pile, first, sheets, sheet, true);
		}
	}
	progress_end(&meter);
}

static enum status make(uint8_t **out, size_t *len, struct print_pile *pile, enum pdf_size size,
                        struct fault *fault)
{
	const struct manifest *m = pile->m;

	return pdf_make(out, len, &(struct pdf_about){
		.size = size, .title = m->title.in[0], .language = m->languages[0],
		.minutes = m->day.opens }, draw, pile, fault);
}

enum status print_cards(uint8_t **out, size_t *len, const struct manifest *m,
                        const struct print_card *cards, size_t count, enum pdf_size size,
                        struct fault *fault)
{
	struct print_pile pile = { .m = m, .cards = cards, .count = count };

	return make(out, len, &pile, size, fault);
}

enum status print_codes(uint8_t **out, size_t *len, const struct manifest *m,
                        const struct print_card *cards, size_t count, enum pdf_size size,
                        struct fault *fault)
{
	struct print_pile pile = { .m = m, .cards = cards, .count = count, .has_backs = true };

	return make(out, len, &pile, size, fault);
}

enum status print_addresses(uint8_t **out, size_t *len, const struct manifest *m,
                            const struct print_address *addresses, size_t count,
                            enum pdf_size size, struct fault *fault)
{
	struct print_pile pile = { .m = m, .addresses = addresses, .count = count };

	return make(out, len, &pile, size, fault);
}
