/*
 * result_rules.h: the part of the result that comes from categories, budgets, party lists and
 * minimums of votes (docs/spec/outcomes.md): in the model, and in words.
 *
 * voter-client/observer/page/src/result_rules.ts and outcome_words.ts compute the same outcomes.
 */
#ifndef KALPIS_AUDIT_RESULT_RULES_H
#define KALPIS_AUDIT_RESULT_RULES_H

#include "common/audit/result_words.h"

/* --- the model (result_rules.c) -------------------------------------------------------------- */

/* Does one of these rules decide the contest? */
bool result_has_rules(const struct result_contest *c);
/* Do the rules also apply the lots?  Not with two counts: there a lot just elects its option. */
bool result_rules_apply_lots(const struct result_contest *c);
/* For result.c: applies the contest's lots to c->settled, and sets every option's status by it. */
void result_settle_rules(struct result_contest *c);
/* For result.c, after all decisions: a list that is annulled or declined loses its seats. */
void result_vacate_lists(struct result_contest *c);
/* For tables: "annulled", "declined", or the reason that the allocation gave the list. */
const char *result_list_reason(const struct result_contest *c, uint16_t list);
/* The party lists, most votes first.  Returns how many; 0 if there is no outcome. */
uint16_t result_lists(const struct result_contest *c, uint16_t out[static LIMIT_OPTIONS]);
/* The votes of all lists. */
uint64_t result_list_votes(const struct result_contest *c);
/* A list's id and name, whether the list is an option or a group of candidates. */
struct manifest_subset result_list(const struct result_contest *c, uint16_t list);
/* The costs of the projects that are funded, after decisions. */
uint64_t result_spent(const struct result_contest *c);

/* --- words (result_rule_words.c).  Functions return "" when there is nothing to say. ---------- */

/* For a budget or lists: "2 projects are funded: 72,500 EUR of 100,000 EUR". */
const char *result_rules_headline(char out[static RESULT_TEXT], const struct result_contest *c,
                                  struct result_locale l);
/* What stands beside the name in place of the usual label: "funded", "does not fit"; NULL: the
 * usual label applies. */
const char *result_rules_label(const struct result_contest *c, uint16_t option,
                               struct result_locale l);
/* An option's cost, list and categories; of a closed list, its seats. */
const char *result_facts(char out[static RESULT_TEXT], const struct result_contest *c,
                         uint16_t option, struct result_locale l);
/* Of a list of candidates: "3 seats, 1 vacant", "below the threshold". */
const char *result_list_label(char out[static RESULT_TEXT], const struct result_contest *c,
                              uint16_t list, struct result_locale l);
/* "Green Campus (3 seats)" */
const char *result_labelled_list(char out[static RESULT_TEXT], const struct result_contest *c,
                                 uint16_t list, struct result_locale l);
/* Each rule, who was passed over and why, and seats that stay vacant (result_explain.c). */
void result_explain_rules(const struct result_lines *to, const struct result_contest *c,
                          struct result_locale l);

#endif
