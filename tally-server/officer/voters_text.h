/*
 * voters_text.h: the part of the voter list reader that handles no tables. It also implements
 * voters_read_issued, voters_add and voters_check_note of voters.h.
 */
#ifndef KALPIS_OFFICER_VOTERS_TEXT_H
#define KALPIS_OFFICER_VOTERS_TEXT_H

#include "tally-server/officer/register/voters.h"

/* Reads "STYLE WEIGHT NOTE" lines in UTF-8. Errors in single lines go to out->found. */
MUST_USE enum status voters_text_read(struct voters *out, const struct manifest *m,
                                      const char *path, const uint8_t *bytes, size_t len,
                                      struct fault *fault);
/* Fails if the list has errors or no voters. */
MUST_USE enum status voters_check_list(const struct voters *v, const char *path,
                                       struct fault *fault);
/* Like voters_free, for a list from voters_read_issued. */
void voters_text_free(struct voters *v);

#endif
