/*
 * ballot_text.h: lines, numbers, and the words that exports use in headings and cells.
 */
#ifndef KALPIS_OBSERVER_COUNT_BALLOT_TEXT_H
#define KALPIS_OBSERVER_COUNT_BALLOT_TEXT_H

#include "common/text/fold.h"

enum heading_kind {
	HEADING_UNKNOWN,
	HEADING_IDENTITY,    /* of a voter or a ballot */
	HEADING_METADATA,
	HEADING_WEIGHT,
	HEADING_OVERVOTE,    /* BetterVoting's overvote_rank */
	/* The rest could also be candidates, so their cells decide. */
	HEADING_PERSON,      /* "Name" */
	HEADING_DETAIL,      /* "Ward" */
	HEADING_NUMBER,      /* "No.": a serial number or a weight */
	HEADING_VALIDITY,    /* "Spoiled" */
	HEADING_CANDIDATE    /* "Candidate": the rows are not ballots */
};

enum word_kind { WORD_NAME, WORD_BLANK, WORD_NO_OPINION, WORD_OVERVOTE, WORD_DOUBTFUL };

char *ballot_text_trim(char *text);
/* Removes the next non-empty line from *rest, and counts lines in *number.  NULL at the end. */
char *ballot_text_line(char **rest, uint32_t *number);
/* Reads the leading digits of *text, and moves past them.  The value saturates at UINT32_MAX. */
bool ballot_text_digits(uint32_t *out, const char **text);
/* Reads "2" or "2.00". */
bool ballot_text_whole(uint32_t *out, const char *text);
/* Reads "2nd", "Choice 2", "rank_2", "Second preference", "1 (best)" or "5 - worst". */
bool ballot_text_ordinal(uint32_t *out, const char *text);
/* Finds a rank in a heading such as "Mayor, 2nd choice", and writes the other words, folded. */
bool ballot_text_find_rank(uint32_t *out, char others[static FOLD_BYTES], const char *text);
/* A list has the form "|one|two|". */
bool ballot_text_is_listed(const char *list, const char *word);
enum heading_kind ballot_text_heading(const char *heading);
enum word_kind ballot_text_word(const char *text);

#endif
