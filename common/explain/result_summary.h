/*
 * result_summary.h: what an organisation's minutes need after the outcomes, in the order that the
 * report and the result page share: adopted texts, quorum, turnout, ties and notices.
 */
#ifndef KALPIS_EXPLAIN_RESULT_SUMMARY_H
#define KALPIS_EXPLAIN_RESULT_SUMMARY_H

#include "common/explain/result_explain.h"

/* All callbacks get sentences.ctx. */
struct result_summary {
	struct result_sentences sentences;
	void (*heading)(void *ctx, const char *text);
	/* What follows is about this contest, until it is called with NULL. fact identifies the
	 * contest's title, which is not to be shown if fact is NULL. */
	void (*contest)(void *ctx, const struct result_contest *c, const char *fact);
	/* A text from the ballot, which may be long and have line breaks. */
	void (*adopted)(void *ctx, const char *text);
};

/* Do the page and the report begin with a summary? A polling station's sheet is made to fit one
 * page, and has none unless a text was adopted or its format allows long texts. */
bool result_has_summary(const struct result *r, struct result_locale l);
/* Returns the text of a motion that was carried, or NULL. */
const char *result_adopted_text(const struct result_contest *c, struct result_locale l);
void result_summarise(const struct result_summary *to, const struct result *r,
                      struct result_locale l);
/* Writes "Turnout: 9 of 12 eligible voters, 75.0 %", and returns out. */
const char *result_turnout(char out[static RESULT_TEXT], const struct result *r, const char *tag);
/* Two parts of result_summarise: the adopted texts with their corrections; and the quorum, turnout,
 * ties and notices. If the second follows the first, it does not repeat those corrections. */
void result_summarise_adopted(const struct result_summary *to, const struct result *r,
                              struct result_locale l);
void result_summarise_events(const struct result_summary *to, const struct result *r,
                             struct result_locale l, bool follows_adopted);

#endif
