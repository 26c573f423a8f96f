/*
 * print_poster.c: the poster for polling places, readable from two metres.
 */
#include "tally-server/officer/papers/papers.h"

#include "common/base/version.h"
#include "common/define/vote_number.h"
#include "common/desk/website.h"
#include "common/print/piece.h"   /* elements shared by printed documents */
#include "common/text/bounded.h"
#include "common/text/hex.h"
#include "common/text/wordlist.h"
#include "common/words/words.h"
#include "crypto/hash.h"
#include "tally-server/officer/cards/link.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

static void write_words(struct pdf *p, const struct manifest *m)
{
	static const struct pdf_type WORD = { .points = 24, .is_bold = true };
	const double wide = pdf_wide(p) / 3, y = pdf_y(p);
	const char *words[WORDLIST_POSTER];

	wordlist_poster(words, manifest_poster_id(m));
	for (int i = 0; i < WORDLIST_POSTER; i++) {
		char word[WORDLIST_WORD_MAX + 1];
		size_t len = strlen(words[i]);

		for (size_t k = 0; k <= len; k++)
			word[k] = (char)toupper((unsigned char)words[i][k]);
		(void)pdf_write(p, pdf_left(p) + i % 3 * wide, y + (i < 3 ? 0 : 14), wide, &WORD,
		                word);
	}
	pdf_set_y(p, y + 38);
}

/* Print the fingerprint with four groups per line, so that it is easy to compare. */
static void write_digits(struct pdf *p, const struct manifest *m)
{
	static const struct pdf_type DIGITS = { .points = 24, .is_code = true };
	const double side = 66, y = pdf_y(p), quiet = 6;
	char print[OFFICE_FINGERPRINT_TEXT], digits[PIECE_DIGITS];

	office_fingerprint_format(print, manifest_poster_id(m));
	piece_digits(digits, manifest_poster_id(m)); /* unspaced hexadecimal, for the QR code */
	for (int i = 0; i < 4; i++) {
		char line[20];

		(void)snprintf(line, sizeof(line), "%.19s", print + 20L * i);
		(void)pdf_write(p, pdf_left(p), y + 14.0 * i, pdf_wide(p) - side + quiet, &DIGITS, line);
	}
	pdf_qr(p, pdf_left(p) + pdf_wide(p) - side + quiet, y - quiet, side, digits);
	pdf_set_y(p, y + side);
}

static const char EXPLANATION[] = WORDS("This fingerprint identifies the election, and the six "
                                        "words are a short form of it. Take a photo, and compare "
                                        "it with the fingerprint on the result.");

/* A machine must not be able to tell a test from a vote, so only the poster and cards advise it. */
static const char TESTING[] = WORDS("To test a voting machine, make up choices that a real voter "
                                    "might make, and lock the ballot. Then choose Test this "
                                    "machine. The test is published, and you vote again.");

/* List the ballot's languages that have a distinct translation of the explanation. */
static uint16_t list_languages(uint16_t out[static LIMIT_LANGUAGES], const struct manifest *m)
{
	uint16_t len = 0;

	for (uint16_t i = 0; i < m->languages_len; i++)
		if (words_are_distinct(m->languages, i, EXPLANATION))
			out[len++] = i;
	return len;
}

static void write_explanations(struct pdf *p, const struct manifest *m)
{
	static const struct pdf_type BODY = { .points = 22 };
	uint16_t shown[LIMIT_LANGUAGES], len = list_languages(shown, m);
	double room = (pdf_bottom(p) - pdf_y(p)) / len;

	for (uint16_t i = 0; i < len; i++) {
		const char *tag = m->languages[shown[i]];
		char text[1024];

		(void)bounded_printf(text, sizeof(text), "%s\n%s", words_in(tag, EXPLANATION),
		                     words_in(tag, TESTING));
		pdf_set_language(p, words_has(tag) ? tag : "en");
		pdf_space(p, pdf_fit(p, pdf_left(p), pdf_y(p), pdf_wide(p), room - 4, &BODY, text) + 4);
	}
}

static void write_website(struct pdf *p, const struct manifest *m)
{
	static const struct pdf_type LABEL = { .points = 22 };
	static const struct pdf_type ADDRESS = { .points = 26, .is_bold = true };
	const char *tag = m->languages[0];
	char link[WEBSITE_BYTES];

	if (website_find(link, m->details.description.in[0])[0] == '\0')
		return;
	pdf_set_language(p, words_has(tag) ? tag : "en");
	pdf_space(p, pdf_fit(p, pdf_left(p), pdf_y(p), pdf_wide(p), 10, &LABEL,
	                     words_in(tag, "After the count, check your ballot at")) + 1);
	pdf_set_language(p, "en");
	pdf_space(p, pdf_fit(p, pdf_left(p), pdf_y(p), pdf_wide(p), 14, &ADDRESS,
	                     website_shown(link)) + 6);
}

static bool has_title_before(const struct manifest *m, uint16_t language)
{
	for (uint16_t i = 0; i < language; i++)
		if (strcmp(m->title.in[i], m->title.in[language]) == 0)
			return true;
	return false;
}

/* Print the title in each language, the first one largest. */
static void write_titles(struct pdf *p, const struct manifest *m)
{
	static const struct pdf_type TITLE = { .points = 44, .is_bold = true },
	                             OTHER = { .points = 26, .is_bold = true };
	const double first = m->languages_len == 1 ? 55 : 40, others = 25;

	for (uint16_t i = 0; i < m->languages_len; i++) {
		double room = i == 0 ? first : others / (m->languages_len - 1) - 2;

		if (has_title_before(m, i))
			continue;
		pdf_set_language(p, m->languages[i]);
		pdf_space(p, pdf_fit(p, pdf_left(p), pdf_y(p), pdf_wide(p), room, i == 0 ? &TITLE : &OTHER,
		                     m->title.in[i]) + 2);
	}
	pdf_space(p, 8);
}

/* --- the second page, with remote voting ------------------------------------------------------ */

/* This release's voting page, embedded so that the poster can show its hash (remote.md 5.1). */
extern const char poster_vote_page[];
__asm__(".pushsection .rodata\n"
        ".global poster_vote_page\n"
        "poster_vote_page:\n"
        ".incbin \"voter-client/web/built/vote.html\"\n"
        ".byte 0\n"
        ".popsection\n");

static void write_page_hash(struct pdf *p, const char *tag)
{
	uint8_t digest[HASH256_BYTES];
	char text[2 * HASH256_BYTES + 1];

	hash256(digest, poster_vote_page, strlen(poster_vote_page));
	hex_encode(text, digest, sizeof(digest));
	pdf_format(p, &PDF_TEXT, words_in(tag, "For observers: the SHA-256 of the voting page in "
	                                  "Kalpis %s is"), KALPIS_VERSION);
	pdf_paragraph(p, &PDF_CODE, text);
}

static void write_remote(struct pdf *p, const struct manifest *m)
{
	static const struct pdf_type ADDRESS = { .points = 24, .is_bold = true };
	uint16_t shown[LIMIT_LANGUAGES], len = list_languages(shown, m);
	const struct pdf_type say = { .points = len > 2 ? 12 : 16 };
	const double side = len > 2 ? 50 : 66, quiet = 4;
	char link[CARD_LINK_BYTES];

	pdf_new_page(p);
	write_titles(p, m);
	pdf_set_language(p, "en");
	for (uint16_t i = 0; i < m->remote.gateways_len; i++)
		pdf_space(p, pdf_fit(p, pdf_left(p), pdf_y(p), pdf_wide(p), 12, &ADDRESS,
		                     m->remote.gateways[i]) + 1);
	card_link(link, m, 0, "");
	pdf_qr(p, pdf_left(p) - quiet, pdf_y(p), side, link);
	pdf_space(p, side + 2);
	for (uint16_t i = 0; i < len; i++) {
		const char *tag = m->languages[shown[i]];

		pdf_set_language(p, words_has(tag) ? tag : "en");
		pdf_paragraph(p, &say, words_in(tag, "You can vote on your own phone or computer. Scan "
		              "your voting card, or open this page and type your code. Vote in private."));
		pdf_format(p, &PDF_TEXT, words_in(tag, "Help: %s"), m->remote.help.in[shown[i]]);
		pdf_space(p, 4);
	}
	pdf_set_language(p, words_has(m->languages[0]) ? m->languages[0] : "en");
	write_page_hash(p, m->languages[0]);
}

static void draw(struct pdf *p, void *ctx)
{
	const struct manifest *m = ctx;
	uint16_t shown[LIMIT_LANGUAGES], len = list_languages(shown, m);

	for (uint16_t i = 0; i < len; i++)
		piece_rehearsal(p, m, m->languages[shown[i]]);
	write_titles(p, m);
	pdf_set_language(p, "en");             /* words and digits always read left to right */
	write_words(p, m);
	write_digits(p, m);
	write_website(p, m);
	write_explanations(p, m);
	if (manifest_is_remote(m))
		write_remote(p, m);
}

enum status print_poster(uint8_t **out, size_t *len, const struct manifest *m, enum pdf_size size,
                         struct fault *fault)
{
	return pdf_make(out, len, &(struct pdf_about){
		.size = size, .title = m->title.in[0], .language = m->languages[0],
		.minutes = m->day.opens }, draw, (void *)(uintptr_t)m, fault);
}
