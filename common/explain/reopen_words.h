/*
 * reopen_words.h: explains where the option "re-open nominations" does not do what voters expect.
 *
 * Names are passed with their bidi isolates. Each function that has `out` returns it.
 */
#ifndef KALPIS_EXPLAIN_REOPEN_WORDS_H
#define KALPIS_EXPLAIN_REOPEN_WORDS_H

#include "common/count/count.h"
#include "common/define/manifest.h"

enum { REOPEN_TEXT = 2560 };

/* The ballots that rank a candidate above re-opening, and below it (ranked.md 8.5). */
struct reopen_ballots {
	uint32_t above, below;
};

/* Returns the set of eliminated candidates who beat re-opening. It is empty before format 8. */
uint64_t reopen_preferred(const struct count *c);
struct reopen_ballots reopen_compare(const struct count_pile *piles, size_t len, uint16_t option,
                                     uint16_t reopen);
/* Says why seats that re-opening did not win stay vacant, although reopen_preferred has members. */
const char *reopen_vacancy(char out[static REOPEN_TEXT], unsigned int seats, const char *reopen,
                           const char *tag);
/* Gives the figures of one of those candidates. */
const char *reopen_preference(char out[static REOPEN_TEXT], struct reopen_ballots ballots,
                              const char *name, const char *reopen, const char *tag);
/* Warns voters who can tick both candidates and re-opening. It is "" for any other contest. */
const char *reopen_ticks(char out[static REOPEN_TEXT], const struct manifest_contest *c,
                         uint16_t names, const char *tag);

#endif
