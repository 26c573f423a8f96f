/*
 * abbreviation.h: keeps the meaning of abbreviated long options across releases.
 *
 * getopt accepts any unambiguous prefix of a long option, so scripts may say --ke for --key.
 * Adding --keep would break them.  An abbreviation therefore means what it meant in the first
 * release that accepted it.  New options need no special care, with one exception: the full name of
 * a new option must not be an abbreviation of an old one.  tests/compat/test_options checks this.
 */
#ifndef KALPIS_BASE_ABBREVIATION_H
#define KALPIS_BASE_ABBREVIATION_H

#include <stdbool.h>
#include <stddef.h>

/*
 * Expands an abbreviated option of `command` (such as "tally-officer enrol").  typed is the
 * abbreviation: len bytes, without dashes.  Writes the full name to out, or returns false if no
 * release accepted this abbreviation.
 */
bool abbreviation_expand(char *out, size_t size, const char *command, const char *typed,
                         size_t len);

#endif
