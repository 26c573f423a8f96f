/*
 * result_register.h: puts the register's signatures beside the ballots, and says whether a surplus
 * could have decided an outcome (hall.md 6.2). It says nothing without the key "hall", or before
 * the result.
 *
 * The page's script checks these sentences word for word (register_facts.ts).
 */
#ifndef KALPIS_EXPLAIN_RESULT_REGISTER_H
#define KALPIS_EXPLAIN_RESULT_REGISTER_H

#include "common/explain/result_explain.h"

/* How many more ballots than signatures are known, over all districts. */
uint32_t result_register_surplus(const struct result *r);
/* The sentence for declaration_words.h if there is a surplus, or else "". */
const char *result_register_warning(char out[static RESULT_TEXT], const struct result *r,
                                    const char *tag);
/* Says so if some district's register was not counted, or not by a witness. Otherwise "". */
const char *result_register_gap(const struct result *r, const char *tag);
/* Names the contests that the surplus may have decided. */
void result_register_doubts(const struct result_sentences *to, const struct result *r,
                            struct result_locale l);
/* One paragraph for each district. With is_brief, a long list leaves out those that need no
 * attention, and says how many they are. */
void result_register_numbers(const struct result_sentences *to, const struct result *r,
                             struct result_locale l, bool is_brief);
/* Would is_brief leave anything out? */
bool result_register_is_long(const struct result *r);
/* The doubts and the numbers, as plain paragraphs. */
void result_register_lines(const struct result_lines *to, const struct result *r,
                           struct result_locale l, bool is_brief);

#endif
