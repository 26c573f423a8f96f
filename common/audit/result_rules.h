/*
 * result_rules.h: computes the results of contests with special allocation rules:
 * categories, budgets, party lists or a minimum number of votes (docs/spec/outcomes.md).
 *
 * voter-client/observer/page/src/result_rules.ts and outcome_words.ts compute the same outcomes.
 */
#ifndef KALPIS_AUDIT_RESULT_RULES_H
#define KALPIS_AUDIT_RESULT_RULES_H

#include "common/audit/result.h"

/* Does the contest use categories, a budget, party lists, min_votes or re-open nominations? */
bool result_has_rules(const struct result_contest *c);
/* Does a lot continue the allocation? True if result_has_rules holds, unless the contest has both
 * an unweighted and a weighted count. Otherwise a lot simply elects its option. */
bool result_rules_apply_lots(const struct result_contest *c);
/* Is the option left out of the count, or removed by a decision? */
bool result_is_out(const struct result_contest *c, uint16_t option);
/* The reason for an option's status in a count without rounds, unless a rule or a lot decided. */
enum result_reason result_usual_reason(const struct result_contest *c, uint16_t option);
/* Sets the statuses from c->settled, except those of the options that are out. */
void result_set_statuses(struct result_contest *c);
/* For result_apply_lot: continues the allocation after the option was drawn. */
void result_rules_draw(struct result_contest *c, uint16_t option);
/* After a decision: a list that is annulled or declined loses its seats. */
void result_vacate_lists(struct result_contest *c);
/* For tables: "annulled", "declined", or the reason that the allocation gave the list. */
const char *result_list_reason(const struct result_contest *c, uint16_t list);
/* The party lists, most votes first.  Returns how many; 0 if there is no outcome. */
uint16_t result_lists(const struct result_contest *c, uint16_t out[static LIMIT_OPTIONS]);
/* The votes of all lists. */
uint64_t result_list_votes(const struct result_contest *c);
/* Returns a list's id and name, whether it is a closed list (one option) or a set of candidates. */
struct manifest_subset result_list(const struct result_contest *c, uint16_t list);
/* Returns the total cost of the funded projects, after decisions. */
uint64_t result_spent(const struct result_contest *c);

#endif
