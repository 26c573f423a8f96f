/*
 * unicode.h: UTF-8 encoding and decoding, character validity and normal form C (NFC), fixed at
 * Unicode 14.0 (formats-files.md 1.5).
 *
 * Invariant: no result depends on an installed library, so all nodes and observers agree.
 */
#ifndef KALPIS_TEXT_UNICODE_H
#define KALPIS_TEXT_UNICODE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The most code points of a cluster that are normalised at once.  A cluster is a base character and
 * the code points that can combine with it. */
enum { UNICODE_CLUSTER_MAX = 512 };

/* Decodes the first code point of text.  Returns its length in bytes, or 0 if it is not valid
 * UTF-8. */
size_t unicode_next(uint32_t *code, const char *text, size_t len);
/* Encodes a code point in UTF-8, and returns the number of bytes (1 to 4). */
size_t unicode_put(char *out, uint32_t code);
/* False for control, private-use, surrogate and unassigned code points; true for all others. */
bool unicode_is_character(uint32_t code);
/* Is the text in NFC?  Also false for invalid UTF-8, and for a code point other than the line feed
 * that fails unicode_is_character. */
bool unicode_is_nfc(const char *text, size_t len);
/*
 * Copies text, composing letters with their combining marks as NFC does.  Everything else,
 * including invalid UTF-8, is copied unchanged.  Returns the number of bytes written, which is at
 * most three times len.
 */
size_t unicode_compose(char *out, const char *text, size_t len);

#endif
