/*
 * encoding.h: detects a text file's encoding and converts it to UTF-8.
 *
 * UTF-8 and UTF-16 can be recognised from the bytes.  Other text is read as Windows-1252 (Western
 * European) if that is plausible.  is_guess is then set, so that the user can check the accents.
 */
#ifndef KALPIS_TABLE_ENCODING_H
#define KALPIS_TABLE_ENCODING_H

#include "crypto/status.h"

#include <stdbool.h>
#include <stddef.h>

struct encoding {
	bool is_guess;
	char sample[64];   /* if is_guess: a word with a non-ASCII letter; otherwise "" */
};

/*
 * Converts bytes to UTF-8 in normal form C.  wanted is an iconv encoding name, or NULL to detect
 * the encoding; a byte order mark overrides it.  *out is NUL-terminated, and the caller frees it.
 * Returns ST_FORMAT if the bytes are not text in that encoding, ST_NOT_FOUND if the name is
 * unknown, or ST_NO_MEMORY.
 */
MUST_USE enum status encoding_read(char **out, size_t *out_len, struct encoding *found,
                                   const void *bytes, size_t len, const char *wanted);
/* Preloads the iconv converters that encoding_read may need.  Call it before the sandbox removes
 * file access.  They stay loaded until the process exits.  wanted may be "". */
void encoding_prepare(const char *wanted);

#endif
