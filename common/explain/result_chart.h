/*
 * result_chart.h: the one chart of a count in rounds, for the page, the report and the console.
 *
 * Each option has one bar, which grows round by round until the option wins, is eliminated, or the
 * count ends. Figures are rounded to two decimals; result_table.h has the exact ones. All of this
 * needs c->table.has_transfers.
 */
#ifndef KALPIS_EXPLAIN_RESULT_CHART_H
#define KALPIS_EXPLAIN_RESULT_CHART_H

#include "common/explain/result_words.h"
#include "common/words/digits.h"

struct result_bar {
	uint16_t option;
	char votes[DIGITS_TEXT];     /* "" if a recount left the option out */
	char note[2 * DIGITS_TEXT];  /* the round in which it won or was eliminated, or "" */
	/* Per mille of the chart's width: where the bar ends after the first round, and after each
	 * round that lengthened it. */
	unsigned int end[3 * RANKING_OPTIONS_MAX], ends;
	unsigned int quota;          /* the last round's, on the same scale */
};

/* Fills in the bar at this position in the order of the count, which is below c->table.options. */
void result_chart_bar(struct result_bar *out, const struct result_contest *c, uint16_t position,
                      const char *tag);
/* Formats votes, given in the count's units, as the chart does. */
const char *result_chart_votes(char out[static DIGITS_TEXT], const struct result_contest *c,
                               uint64_t votes, const char *tag);
/* Says how to read the chart. Its only number is the quota. */
const char *result_chart_caption(char out[static RESULT_TEXT], const struct result_contest *c,
                                 const char *tag);

#endif
