/*
 * plan_rules.h: adds a planned contest's outcome rules, descriptions and links to its JSON
 * definition (docs/spec/outcomes.md). Only plan.c uses it.
 */
#ifndef KALPIS_DEFINE_PLAN_RULES_H
#define KALPIS_DEFINE_PLAN_RULES_H

#include "common/define/jnode.h"
#include "common/define/plan.h"

/* Adds the rules, descriptions and links of c to `contest`, the JSON object that plan.c wrote for
 * c, which must already have its options. Unused rules add no JSON member. */
void plan_rules_add(json_t *contest, const struct plan *p, const struct plan_contest *c);
/* Adds the election's description, its claims and the members' deadline to a definition. */
void plan_rules_add_election(json_t *definition, const struct plan *p);

#endif
