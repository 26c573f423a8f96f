/*
 * result_rule_words.h: describes the results of contests with categories, budgets, party lists or a
 * minimum number of votes. Functions return "" when there is nothing to say.
 */
#ifndef KALPIS_EXPLAIN_RESULT_RULE_WORDS_H
#define KALPIS_EXPLAIN_RESULT_RULE_WORDS_H

#include "common/audit/result_rules.h"
#include "common/explain/result_words.h"

/* Returns the headline of a contest with a budget or party lists, such as "2 projects are funded:
 * 72,500 EUR of 100,000 EUR". */
const char *result_rules_headline(char out[static RESULT_TEXT], const struct result_contest *c,
                                  struct result_locale l);
/* Returns the label that replaces the usual one beside an option's name, such as "funded" or "does
 * not fit".  Returns NULL if the usual label applies. */
const char *result_rules_label(const struct result_contest *c, uint16_t option,
                               struct result_locale l);
/* Describes an option's cost, list and categories, or the seats that a closed list won. */
const char *result_facts(char out[static RESULT_TEXT], const struct result_contest *c,
                         uint16_t option, struct result_locale l);
/* Returns the label for a list of candidates, such as "3 seats, 1 vacant" or "below the
 * threshold". */
const char *result_list_label(char out[static RESULT_TEXT], const struct result_contest *c,
                              uint16_t list, struct result_locale l);
/* Returns a list's name with its label: "Green Campus (3 seats)". */
const char *result_labelled_list(char out[static RESULT_TEXT], const struct result_contest *c,
                                 uint16_t list, struct result_locale l);
/* Explains each rule, who was passed over and why, and any vacant seats (result_explain.c). */
void result_explain_rules(const struct result_lines *to, const struct result_contest *c,
                          struct result_locale l);

#endif
