/*
 * piece.c: draws the elements that printed documents share: the election's fingerprint and the
 * rehearsal warning.
 */
#include "common/print/piece.h"

#include "common/text/wordlist.h"
#include "common/words/words.h"

#include <stdio.h>

/* Upper case makes the QR code smaller. */
void piece_digits(char out[static PIECE_DIGITS], const uint8_t fingerprint[static 32])
{
	for (size_t i = 0; i < 32; i++)
		(void)snprintf(out + 2 * i, 3, "%02X", fingerprint[i]);
}

const char *piece_language(const struct manifest *m)
{
	for (uint16_t i = 0; i < m->languages_len; i++)
		if (words_has(m->languages[i]))
			return m->languages[i];
	return "en";
}

void piece_fingerprint(struct pdf *p, const struct manifest *m, const char *language)
{
	const double side = 30, x = pdf_left(p), wide = pdf_wide(p) - side - 4;
	char print[OFFICE_FINGERPRINT_TEXT], words[WORDLIST_TEXT], digits[PIECE_DIGITS];
	double y;

	pdf_need(p, side + 4);
	y = pdf_y(p) + 2;
	office_fingerprint_format(print, m->election_id);
	wordlist_text(words, m->election_id);
	piece_digits(digits, m->election_id);
	pdf_qr(p, x + pdf_wide(p) - side, y - 2, side, digits);
	y += 1 + pdf_write(p, x, y, wide, &PDF_SOFT, words_in(language,
	                                                      "Fingerprint of this election"));
	y += pdf_write(p, x, y, wide, &PDF_CODE, print) + 2;
	(void)pdf_write(p, x, y, wide, &PDF_STRONG, words);
	pdf_space(p, side + 2);
}

void piece_rehearsal(struct pdf *p, const struct manifest *m, const char *language)
{
	if (m->rehearsal)
		pdf_paragraph(p, &PDF_STRONG, words_in(language, "REHEARSAL: this is not an election."));
}

struct pdf_about *piece_brand(const struct brand *brand, struct pdf_about *about)
{
	uint32_t width, height;

	/* 0 stands for no colour, so black becomes almost black. */
	about->accent = brand_accent(brand, 1) == 0 ? 1 : brand_accent(brand, 0);
	if (brand_logo_size(brand, &width, &height)) {
		about->logo = brand->logo;
		about->logo_len = brand->logo_len;
		about->is_name_in_logo = brand_shows_name(brand);
	}
	return about;
}
