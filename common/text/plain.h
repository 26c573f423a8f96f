/*
 * plain.h: converts the contents of a text file to plain UTF-8.
 *
 * A byte order mark is removed, and UTF-16 is accepted if it has one.  Nothing is guessed: text in
 * a legacy code page is rejected, because the file does not say which code page it uses.
 */
#ifndef KALPIS_TEXT_PLAIN_H
#define KALPIS_TEXT_PLAIN_H

#include "crypto/status.h"

#include <stddef.h>

enum plain_form {
	PLAIN_AS_IT_IS,     /* no normalisation, as file names require */
	PLAIN_COMPOSED      /* Unicode normal form C, like all text on the chain */
};

/*
 * Sets *out to a new NUL-terminated copy, which the caller frees, or to NULL on failure.  Returns
 * ST_FORMAT if the text is not valid Unicode or contains a NUL, or ST_NO_MEMORY.
 */
MUST_USE enum status plain_copy(char **out, size_t *out_len, const void *bytes, size_t len,
                                enum plain_form form);

/* Returns the line number, from 1, of the first NUL or invalid UTF-8 byte. */
unsigned int plain_flaw_line(const void *bytes, size_t len);

#endif
