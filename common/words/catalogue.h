/*
 * catalogue.h: looks up messages in a compiled gettext catalogue (a .mo file).
 *
 * The C library's gettext cannot be used: it translates only while a real locale is selected, and a
 * minimal system has none (since glibc 2.39, C.UTF-8 no longer counts).
 *
 * The catalogue's plural rule is not parsed. words.mk evaluates it for 0 to 199 and stores the
 * results in the header line "X-Plural-Table". A larger number n uses the same plural form as 100 +
 * n % 100.
 */
#ifndef KALPIS_WORDS_CATALOGUE_H
#define KALPIS_WORDS_CATALOGUE_H

#include "crypto/status.h"

#include <stddef.h>
#include <stdint.h>

struct catalogue {
	const uint8_t *bytes;
	size_t len;
	uint32_t count, originals, translations;   /* entry count; offsets of the two string tables */
	const char *plural_table;                  /* the value of "X-Plural-Table" */
};

/*
 * Opens a catalogue in this machine's byte order, and validates all its offsets.  The bytes must
 * outlive *out.  Returns ST_FORMAT if it is damaged or has no plural table.
 */
MUST_USE enum status catalogue_open(struct catalogue *out, const uint8_t *bytes, size_t len);
/* Returns the translation of text, or NULL if there is none. */
const char *catalogue_find(const struct catalogue *c, const char *text);
/* Returns the translated plural form for n, given the English singular, or NULL if there is
 * none. */
const char *catalogue_find_plural(const struct catalogue *c, const char *one, unsigned long n);

#endif
