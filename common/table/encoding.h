/*
 * encoding.h: the bytes of a text file as UTF-8, whichever program on whichever system wrote them.
 *
 * UTF-8 and UTF-16 show themselves.  What is neither, and may be Windows-1252, that of western
 * Europe, is read so, and is_guess says it: people look whether their accents are right.
 */
#ifndef KALPIS_TABLE_ENCODING_H
#define KALPIS_TABLE_ENCODING_H

#include "crypto/status.h"

#include <stdbool.h>
#include <stddef.h>

struct encoding {
	bool is_guess;
	char sample[64];   /* of a guess: a word with a letter that depends on it; "" else */
};

/*
 * wanted: a name that iconv knows, or NULL.  *out has a NUL behind its last byte, is in normal form
 * C, and is the caller's to free.  ST_FORMAT: this is no text in it; ST_NOT_FOUND: there is no
 * encoding of that name; ST_NO_MEMORY.
 */
MUST_USE enum status encoding_read(char **out, size_t *out_len, struct encoding *found,
                                   const void *bytes, size_t len, const char *wanted);
/* Loads the converters that encoding_read may need, before the process loses access to files.  They
 * stay until it ends.  wanted may be "". */
void encoding_prepare(const char *wanted);

#endif
