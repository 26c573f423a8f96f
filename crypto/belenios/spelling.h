/*
 * spelling.h: the text form in which Belenios writes and hashes group elements: decimal for a modp
 * group (decimal.h), and 64 hexadecimal digits for Ed25519 (belenios.md, "Ed25519").
 *
 * Invariant: the form is canonical, so parsing and then writing gives the same characters.
 */
#ifndef KALPIS_BELENIOS_SPELLING_H
#define KALPIS_BELENIOS_SPELLING_H

#include "crypto/group/decimal.h"

/* Writes the element as text.  Returns the number of characters written, without the NUL. */
size_t spelling_write_var(const struct group *g, char out[static DECIMAL_TEXT],
                          const struct element *a);
/* Parses an element and checks its group membership.  ST_FORMAT or ST_ELEMENT on failure, and *out
 * is then the identity. */
MUST_USE enum status spelling_read_var(const struct group *g, struct element *out,
                                       const char *text, size_t len);
/* The same, but in a modp group (decimal.h) and that of group_edwards.h, the membership check is
 * left to the caller. */
MUST_USE enum status spelling_candidate_read_var(const struct group *g, struct element *out,
                                                 const char *text, size_t len);

#endif
