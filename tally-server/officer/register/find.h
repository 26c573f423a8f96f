/*
 * find.h: finds a voter in the register at check-in, by a typed name or number, or by the
 * machine-readable zone of a scanned identity card or passport (ICAO 9303).
 *
 * Invariant: searches are not recorded.
 */
#ifndef KALPIS_OFFICER_FIND_H
#define KALPIS_OFFICER_FIND_H

#include "tally-server/officer/register/mrz.h"
#include "tally-server/officer/register/voters.h"

/*
 * Returns the number of matching voters, and writes the first `most` of their indices in v->list to
 * out. An exact match of the number on a voter's envelope returns only that voter. Otherwise each
 * typed word must be the start of a word in the voter's row or envelope note; a typed word that
 * begins with a digit must match a whole word.
 */
size_t find_voters(size_t *out, size_t most, const struct voters *v, const char *typed);
/* Does the typed text match this voter's name or number, with or without the date of birth?  A
 * match that needs another column, such as the street, may be somebody who is not on the list. */
bool find_is_named(const struct voters *v, const struct voter *who, const char *typed);
/* Like find_voters, for an identity document. Its names must appear in the voter's name (see
 * mrz_has_name), and its date of birth must not contradict the register. *namesakes counts the
 * voters with that name but another date of birth. */
size_t find_by_document(size_t *out, size_t most, size_t *namesakes, const struct voters *v,
                        const struct mrz *document);

#endif
