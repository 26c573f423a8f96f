/*
 * encoding.h: converts a text file to UTF-8.
 *
 * A file is in the encoding that its byte order mark or the user names, and otherwise in UTF-8.  If
 * it is not valid UTF-8, the user chooses between its spellings in the usual encodings.  No choice
 * is needed if the Western and Central European code pages of Windows give the same text.
 */
#ifndef KALPIS_TABLE_ENCODING_H
#define KALPIS_TABLE_ENCODING_H

#include "common/base/fault.h"

#include <stddef.h>

enum { ENCODING_USUAL = 6, ENCODING_SAMPLE_BYTES = 256 };

struct encoding_choices {
	struct encoding_choice {
		const char *name;                   /* static; as iconv knows it */
		char sample[ENCODING_SAMPLE_BYTES]; /* a few words of the file, read in this encoding */
	} of[ENCODING_USUAL];
	unsigned int count;
};

/* Lists the usual encodings in which the file is text, with Windows-1252 first.  Lists none if it
 * can be read without a choice, or is not text at all. */
void encoding_list_choices(struct encoding_choices *out, const void *bytes, size_t len);
/*
 * Sets *out to a NUL-terminated copy in UTF-8, which the caller frees, or to NULL for a file of
 * another type, such as a workbook (filetype.h).  name is the user's choice, or NULL.  path is used
 * only in messages.  Returns ST_FORMAT if the encoding is unknown or wrong.
 */
MUST_USE enum status encoding_convert(char **out, size_t *out_len, const char *path,
                                      const void *bytes, size_t len, const char *name,
                                      struct fault *fault);
/* Loads iconv's converters for the usual encodings and for `name`, which may be "".  Call it before
 * a sandbox removes file access. */
void encoding_prepare(const char *name);

#endif
