/*
 * piece.h: elements that several printed documents have in common.
 */
#ifndef KALPIS_PRINT_PIECE_H
#define KALPIS_PRINT_PIECE_H

#include "common/office/brand.h"
#include "common/office/office.h"
#include "common/paper/pdf.h"

/* Returns the language for documents that officials sign: the election's first language that has a
 * translation, or "en". */
const char *piece_language(const struct manifest *m);
/* Draws the election's fingerprint as groups of digits, as six words and as a QR code. */
void piece_fingerprint(struct pdf *p, const struct manifest *m, const char *language);
/* piece_digits formats a fingerprint as the hexadecimal text for its QR code. */
enum { PIECE_DIGITS = 65 };   /* buffer size: 64 hex digits and a NUL */
void piece_digits(char out[static PIECE_DIGITS], const uint8_t fingerprint[static 32]);
/* Prints "REHEARSAL: this is not an election." if the election is a rehearsal. */
void piece_rehearsal(struct pdf *p, const struct manifest *m, const char *language);
/* Gives a document the logo and colour of a brand, which may be NULL. Returns `about`. */
struct pdf_about *piece_brand(const struct brand *brand, struct pdf_about *about);

#endif
