/*
 * result_papers.h: says what a hand count of the paper record found (hall.md 6.3). It says nothing
 * without the key "paper_record", or before the result.
 *
 * The page's script checks these sentences word for word (paper_facts.ts).
 */
#ifndef KALPIS_EXPLAIN_RESULT_PAPERS_H
#define KALPIS_EXPLAIN_RESULT_PAPERS_H

#include "common/explain/result_explain.h"
#include "common/ledger/statement.h"

/* Was the contest counted again after every finding that could vouch for it? Before format 10 a
 * finding does not say which count it compared, so it is taken to be the first. */
bool result_papers_are_outdated(const struct result_contest *c);
/* The sentence for declaration_words.h if the papers differ or no hand count is recorded, or "". */
const char *result_papers_warning(const struct result *r, const char *tag);
/* The end of a sentence: "the papers give the same outcome". */
const char *result_papers_finding(enum statement_finding finding, const char *tag);
/* One paragraph for each contest, once any was counted. With is_brief, those that simply agree are
 * only counted. */
void result_papers_findings(const struct result_sentences *to, const struct result *r,
                            struct result_locale l, bool is_brief);
/* The same, as plain paragraphs. */
void result_papers_lines(const struct result_lines *to, const struct result *r,
                         struct result_locale l, bool is_brief);

#endif
