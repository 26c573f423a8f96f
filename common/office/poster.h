/*
 * poster.h: reads a fingerprint as observers give it: in full (office_fingerprint), or as the six
 * words of the poster.
 *
 * Words identify an election only by comparison with a candidate.  If they are not the candidate's,
 * the result is ST_OK and all zeros, which match no election.
 */
#ifndef KALPIS_OFFICE_POSTER_H
#define KALPIS_OFFICE_POSTER_H

#include "common/base/fault.h"

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

bool poster_is_words(const char *typed);
/* Computes an archive's fingerprint from its first block, without verifying anything. */
bool poster_read_id(const char *path, uint8_t id[static 32]);
/* The same for a seekable file at its start, where it is left. */
bool poster_peek_id(FILE *file, uint8_t id[static 32]);

/* Returns false, and leaves out untouched, if the text is not six words of the list. */
bool poster_match_words(uint8_t out[static 32], const char *typed,
                        const uint8_t candidate[static 32]);
/* The same with the archive in a seekable file, or else with its first vote (hall.md 5.5). The
 * caller reports a damaged archive. */
bool poster_match_file(uint8_t out[static 32], const char *typed, FILE *file);
MUST_USE enum status poster_match(uint8_t out[static 32], const char *typed,
                                  const uint8_t candidate[static 32], struct fault *fault);
/* Checks only that the text has the form of a fingerprint. */
MUST_USE enum status poster_check_form(const char *typed, struct fault *fault);
/* The candidate is the election in this archive. */
MUST_USE enum status poster_read(uint8_t out[static 32], const char *typed, const char *archive,
                                 struct fault *fault);

#endif
