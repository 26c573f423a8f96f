/*
 * allocation.c: the allocation procedure of docs/spec/outcomes.md §2.
 */
#include "common/count/allocation.h"

#include <string.h>

/* How much of each limit the seats awarded so far have used. */
struct usage {
	uint32_t seats;
	uint64_t cost;
	uint32_t held[OUTCOME_CATEGORIES_MAX];   /* seats that each category has */
	uint32_t owed[OUTCOME_CATEGORIES_MAX];   /* min(category minimum, eligible members) */
};

struct claim {
	int64_t numerator, denominator;
};

static void start_usage(struct usage *u, const struct allocation_items *items)
{
	memset(u, 0, sizeof(*u));
	for (uint16_t c = 0; c < items->rule->categories_len; c++) {
		const struct outcome_category *category = &items->rule->categories[c];

		for (uint16_t i = 0; i < items->len && u->owed[c] < category->min; i++)
			u->owed[c] += category->has[i] && items->size[i] > 0;
	}
}

static void add_seat(struct usage *u, const struct outcome_rule *rule, uint16_t item)
{
	u->seats++;
	if (rule->budget.amount > 0)
		u->cost += rule->budget.costs[item];
	for (uint16_t c = 0; c < rule->categories_len; c++)
		u->held[c] += rule->categories[c].has[item];
}

/* Returns the first limit that u exceeds (outcomes.md 2.2).  The budget is checked last, so
 * ALLOCATION_BUDGET implies that all other limits are met. */
static enum allocation_limit exceeded(uint8_t *category, const struct usage *u,
                                      const struct outcome_rule *rule)
{
	uint32_t reserved = 0;

	if (u->seats > rule->seats)
		return ALLOCATION_SEATS;
	for (uint16_t c = 0; c < rule->categories_len; c++) {
		if (u->held[c] > rule->categories[c].max) {
			*category = (uint8_t)c;
			return ALLOCATION_CAP;
		}
		reserved += u->owed[c] > u->held[c] ? u->owed[c] - u->held[c] : 0;
	}
	if (u->seats + reserved > rule->seats)
		return ALLOCATION_RESERVED;
	return u->cost > rule->budget.amount ? ALLOCATION_BUDGET : ALLOCATION_ADMISSIBLE;
}

static enum allocation_limit with_one_more(const struct usage *u, const struct outcome_rule *rule,
                                           uint16_t item)
{
	struct usage more = *u;
	uint8_t category;

	add_seat(&more, rule, item);
	return exceeded(&category, &more, rule);
}

/* Returns an item's claim to its next seat, given the `held` seats that it already has (outcomes.md
 * 5.2). */
static struct claim claim_of(const struct allocation_items *items, uint16_t item, int64_t held)
{
	const struct outcome_rule *rule = items->rule;
	const int64_t votes = (int64_t)items->votes[item];

	switch (rule->apportion.method) {
	case METHOD_NONE:
		break;
	case METHOD_DHONDT:
		return (struct claim){ votes, held + 1 };
	case METHOD_SAINTE_LAGUE:
		return (struct claim){ votes, held == 0 ? rule->apportion.first_divisor : 20 * held + 10 };
	case METHOD_HARE:
		return (struct claim){ votes * rule->seats - held * (int64_t)items->total, 1 };
	}
	return (struct claim){ votes, 1 };
}

/* Steps 1 and 2 of outcomes.md 2.1.  Returns how many items share the greatest claim. */
static uint16_t find_best(uint16_t best[static LIMIT_OPTIONS], const struct allocation *a,
                          const struct allocation_items *items, const struct usage *u)
{
	struct claim top = { 0, 1 };
	uint16_t len = 0;

	for (uint16_t i = 0; i < items->len; i++) {
		const enum allocation_limit limit = with_one_more(u, items->rule, i);
		const struct claim claim = claim_of(items, i, a->seats[i]);
		const int64_t lead = claim.numerator * top.denominator - top.numerator * claim.denominator;
		const bool is_considered = limit == ALLOCATION_ADMISSIBLE ||
		                           (limit == ALLOCATION_BUDGET &&
		                            items->rule->budget.stops_at_overrun);

		if (a->seats[i] >= items->size[i] || !is_considered || (len > 0 && lead < 0))
			continue;
		if (lead > 0)
			len = 0;
		best[len++] = i;
		top = claim;
	}
	return len;
}

void allocation_run(struct allocation *out, const struct allocation_items *items)
{
	uint16_t best[LIMIT_OPTIONS], len;
	struct usage u;
	uint8_t category;

	memset(out, 0, sizeof(*out));
	start_usage(&u, items);
	for (uint16_t i = 0; i < items->len; i++)
		if ((out->seats[i] = items->rule->is_protected[i]) > 0)
			add_seat(&u, items->rule, i);
	while ((len = find_best(best, out, items, &u)) > 0) {
		struct usage together = u;

		for (uint16_t k = 0; k < len; k++)
			add_seat(&together, items->rule, best[k]);
		if (exceeded(&category, &together, items->rule) != ALLOCATION_ADMISSIBLE)
			break;
		u = together;
		for (uint16_t k = 0; k < len; k++)
			out->seats[best[k]]++;
	}
	for (uint16_t k = 0; k < len; k++)
		out->has_tie |= with_one_more(&u, items->rule, best[k]) == ALLOCATION_ADMISSIBLE;
	for (uint16_t k = 0; k < len; k++)
		out->is_tied[best[k]] = out->has_tie;
	if (len > 0 && !out->has_tie)
		out->overrun_votes = items->votes[best[0]];
}

enum allocation_limit allocation_check(uint8_t *category, const struct allocation_items *items,
                                       const uint32_t seats[static LIMIT_OPTIONS])
{
	struct usage u;

	start_usage(&u, items);
	for (uint16_t i = 0; i < items->len; i++)
		for (uint32_t k = 0; k < seats[i]; k++)
			add_seat(&u, items->rule, i);
	return exceeded(category, &u, items->rule);
}
