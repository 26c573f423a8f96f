/*
 * filetype.h: recognises a wrong file by its first bytes (a web server's error page, a compressed
 * file, a spreadsheet), so that the error message can say what it is.
 *
 * Invariant: the guessed type affects only the wording of messages.
 */
#ifndef KALPIS_BASE_FILETYPE_H
#define KALPIS_BASE_FILETYPE_H

#include <stdbool.h>
#include <stddef.h>

enum { FILETYPE_BYTES = 512 };   /* the most bytes needed to recognise a type */

struct filetype {
	const char *is;      /* description, such as "it is a web page" */
	const char *next;    /* advice on what to do */
};

/* Guesses a file's type from its first len bytes (len may be 0).  Returns NULL if it is unknown. */
const struct filetype *filetype_of(const void *bytes, size_t len);
/* Like filetype_of, but reads the bytes from path.  Also returns NULL if that fails. */
const struct filetype *filetype_of_file(const char *path);

/* Does the file start with the magic number of an election archive? */
bool filetype_is_archive(const char *path);

#endif
