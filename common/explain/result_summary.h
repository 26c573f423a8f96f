/*
 * result_summary.h: what an organisation's minutes need beside the outcomes, for the report and
 * the result page.
 */
#ifndef KALPIS_EXPLAIN_RESULT_SUMMARY_H
#define KALPIS_EXPLAIN_RESULT_SUMMARY_H

#include "common/explain/result_explain.h"

/* Do the page and the report begin with a summary? A polling station's sheet is made to fit one
 * page, and has none unless a text was adopted or its format allows long texts. */
bool result_has_summary(const struct result *r, struct result_locale l);
/* Returns the text of a motion that was carried, or NULL. */
const char *result_adopted_text(const struct result_contest *c, struct result_locale l);
/* Writes "Turnout: 9 of 12 eligible voters, 75.0 %", and returns out. */
const char *result_turnout(char out[static RESULT_TEXT], const struct result *r, const char *tag);
/* Is the same to be said about the quorum of every contest? It is then said once. */
bool result_has_one_quorum(const struct result *r, struct result_locale l);

#endif
