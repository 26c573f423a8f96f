/*
 * text_file.h: asks the user for the encoding of a text file (common/table/encoding.h).
 */
#ifndef KALPIS_PROMPT_TEXT_FILE_H
#define KALPIS_PROMPT_TEXT_FILE_H

#include "common/base/fault.h"

#include <stdbool.h>
#include <stdint.h>

/* If *encoding is NULL and the file needs a choice, shows its spellings and sets *encoding to the
 * one that the user picks, if any.  Returns ST_DENIED if the user quits. */
MUST_USE enum status text_file_ask(const char **encoding, const void *bytes, size_t len,
                                   struct fault *fault);
/*
 * Replaces the contents of a text file, which the caller owns, with UTF-8.  Leaves other files
 * unchanged.  At a terminal it asks if necessary.  has_option: the command has --encoding, whose
 * value is `encoding`.
 */
MUST_USE enum status text_file_decode(uint8_t **bytes, size_t *len, const char *path,
                                      const char *encoding, bool has_option, struct fault *fault);

#endif
