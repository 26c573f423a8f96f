/*
 * outcome.c: decides which options or lists are eligible, runs the allocation procedure on them,
 * and finds the reason for each result (docs/spec/outcomes.md).
 */
#include "common/count/outcome.h"

#include "common/count/allocation.h"

#include <string.h>

/* --- options --------------------------------------------------------------------------------- */

/* Returns the number that a required majority is a fraction of.  The number of voting cards issued
 * is not public: is_most selects its upper bound rather than its lower bound. */
static uint64_t base_of(enum outcome_base base, const struct outcome_count *c, bool is_most)
{
	switch (base) {
	case BASE_VOTES:
		return c->valid;
	case BASE_BALLOTS:
		return c->ballots;
	case BASE_CARDS:
		return is_most ? c->roll - c->absent : c->ballots + c->not_voting;
	case BASE_ROLL:
		return c->roll;
	}
	return c->roll;
}

/* Returns the number of votes that an option needs to win (protocol.md 8.7, outcomes.md 1.2). */
static uint64_t votes_needed(const struct outcome_rule *rule, const struct outcome_count *c,
                             bool is_most)
{
	const uint64_t base = base_of(rule->base, c, is_most);
	uint64_t votes = 1, min_votes = rule->min_votes;

	switch (rule->needed) {
	case NEEDED_MOST:
		break;
	case NEEDED_HALF:
		votes = base / 2 + 1;
		break;
	case NEEDED_TWO_THIRDS:
		votes = base - base / 3;
		break;
	case NEEDED_THREE_QUARTERS:
		votes = base - base / 4;
		break;
	case NEEDED_OTHER:
		votes = outcome_quorum(0, rule->needed_share, base);
		break;
	}
	for (unsigned int i = 0; i < c->decimals; i++)
		min_votes *= 10;
	votes = votes < min_votes ? min_votes : votes;
	return votes == 0 ? 1 : votes;
}

/* Returns the reason why an eligible option did not get a seat (outcomes.md 6.1). */
static enum outcome_reason obstacle(uint8_t *category, const struct allocation_items *items,
                                    const struct allocation *a, uint16_t option)
{
	const struct outcome_rule *rule = items->rule;
	const bool is_stopped = items->votes[option] < a->overrun_votes;
	uint32_t seats[LIMIT_OPTIONS] = { 0 }, taken = 1;

	for (uint16_t i = 0; i < items->len; i++) {
		seats[i] = items->votes[i] > items->votes[option] ? a->seats[i] : 0;
		taken += seats[i];
	}
	seats[option] = 1;
	switch (allocation_check(category, items, seats)) {
	case ALLOCATION_SEATS:
		return REASON_OUTVOTED;
	case ALLOCATION_CAP:
		return REASON_CAP;
	case ALLOCATION_RESERVED:
		return REASON_RESERVED;
	case ALLOCATION_BUDGET:
		return is_stopped ? REASON_STOPPED : REASON_OVER_BUDGET;
	case ALLOCATION_ADMISSIBLE:
		break;
	}
	if (is_stopped)
		return REASON_STOPPED;
	/* The option ranks below a tie.  Without categories or a budget, the tied options fill all
	 * remaining seats; otherwise it may still win one. */
	return (rule->categories_len > 0 || rule->budget.amount > 0) && taken < rule->seats ?
	       REASON_UNDECIDED : REASON_OUTVOTED;
}

static void seat_options(struct outcome *out, const struct outcome_rule *rule,
                         const uint64_t *votes, uint64_t needed, const bool *withdrawn,
                         uint16_t options)
{
	const bool has_reopen = rule->has_reopen && !withdrawn[rule->reopen];
	struct allocation_items items = { .rule = rule, .len = options };
	struct allocation a;

	for (uint16_t i = 0; i < options; i++) {
		items.votes[i] = rule->is_protected[i] ? INT64_MAX : votes[i];   /* slate.md 3.3 */
		out->reason[i] = withdrawn[i] ? REASON_WITHDRAWN :
		                 outcome_is_reopen(rule, i) ? REASON_REOPEN :
		                 rule->is_protected[i] ? REASON_ELECTED :
		                 votes[i] < needed ? REASON_TOO_FEW_VOTES :
		                 has_reopen && votes[i] <= votes[rule->reopen] ? REASON_BELOW_REOPEN :
		                 REASON_UNDECIDED;
		items.size[i] = outcome_is_eligible(out->reason[i]);
	}
	allocation_run(&a, &items);
	for (uint16_t i = 0; i < options; i++) {
		if (a.seats[i] > 0 || a.is_tied[i])
			out->reason[i] = a.is_tied[i] ? REASON_TIED : REASON_ELECTED;
		else if (items.size[i] > 0)
			out->reason[i] = obstacle(&out->category[i], &items, &a, i);
	}
}

bool outcome_is_eligible(enum outcome_reason reason)
{
	return reason != REASON_WITHDRAWN && reason != REASON_TOO_FEW_VOTES &&
	       reason != REASON_REOPEN && reason != REASON_BELOW_REOPEN;
}

/* Returns as many of the seats that are left as a cause can account for. */
static uint32_t take_seats(uint32_t *left, uint32_t most)
{
	const uint32_t seats = most < *left ? most : *left;

	*left -= seats;
	return seats;
}

/* Attributes each vacant seat to the first cause that can still account for one (outcomes.md
 * 11.2). */
static void explain_vacant(struct outcome *out, const struct outcome_rule *rule,
                           const uint32_t most[static VACANT_CAUSES],
                           const struct outcome_trace *trace)
{
	uint32_t left = rule->seats - out->elected, capped = most[VACANT_CAP];
	uint32_t won = 0, behind = most[VACANT_REOPEN];

	if (trace != NULL) {
		won = rule->no_further_places && trace->by_quota > 0 ? left : trace->by_quota;
		capped = rule->is_format7 ? trace->over_cap : capped;
		behind = rule->has_reopen ? left : 0;
	}
	out->reopened = take_seats(&left, won);
	out->explained[VACANT_CANDIDATES] = take_seats(&left, most[VACANT_CANDIDATES]);
	out->explained[VACANT_CAP] = take_seats(&left, capped);
	out->explained[VACANT_REOPEN] = out->reopened + take_seats(&left, behind);
	out->explained[VACANT_VOTES] = left;
}

void outcome_find_vacant(struct outcome *out, const struct outcome_rule *rule, uint16_t options,
                         const struct outcome_trace *trace)
{
	uint32_t most[VACANT_CAUSES] = { [VACANT_VOTES] = UINT32_MAX }, candidates = 0;
	uint32_t left = rule->seats - out->elected;

	if (out->kind != OUTCOME_DECIDED || out->tied > 0 || rule->budget.amount > 0 ||
	    rule->apportion.method != METHOD_NONE)
		return;
	for (uint16_t i = 0; i < options; i++) {
		candidates += out->reason[i] != REASON_WITHDRAWN && out->reason[i] != REASON_REOPEN;
		most[VACANT_REOPEN] += out->reason[i] == REASON_BELOW_REOPEN;
		most[VACANT_CAP] += out->reason[i] == REASON_CAP;
	}
	most[VACANT_CANDIDATES] = rule->seats > candidates ? rule->seats - candidates : 0;
	if (trace != NULL)
		most[VACANT_REOPEN] = trace->taken;
	explain_vacant(out, rule, most, trace);
	for (enum outcome_vacancy cause = 0; cause < VACANT_CAUSES; cause++)
		out->vacant[cause] = rule->is_format7 ? out->explained[cause] :
		                     take_seats(&left, most[cause]);   /* protocol.md D3 */
}

/* Fills the flags and totals from the reasons. */
static void summarise(struct outcome *out, const struct outcome_rule *rule, uint16_t options)
{
	const bool are_lists = rule->apportion.method != METHOD_NONE && rule->apportion.list_of == NULL;

	for (uint16_t i = 0; i < options; i++) {
		out->is_elected[i] = are_lists ? out->list[i].seats > 0 : out->reason[i] == REASON_ELECTED;
		out->is_tied[i] = out->reason[i] == REASON_TIED;
		out->elected = (uint16_t)(out->elected + out->is_elected[i]);
		out->tied = (uint16_t)(out->tied + out->is_tied[i]);
		if (out->is_elected[i] && rule->budget.amount > 0)
			out->spent += rule->budget.costs[i];
	}
	outcome_find_vacant(out, rule, options, NULL);
}

/* Allocates the seats.  With two counts, an option gets the worse of its two results (outcomes.md
 * 1.3). */
static void seat_by_counts(struct outcome *out, const struct outcome_rule *rule,
                           const struct outcome_count *counts, unsigned int counts_len,
                           const uint64_t needed[2], const bool *withdrawn, uint16_t options)
{
	struct outcome second = { .kind = OUTCOME_DECIDED };

	seat_options(out, rule, counts[0].votes, needed[0], withdrawn, options);
	if (counts_len == 1)
		return;
	seat_options(&second, rule, counts[1].votes, needed[1], withdrawn, options);
	for (uint16_t i = 0; i < options; i++)
		if (out->reason[i] == REASON_ELECTED ||
		    (out->reason[i] == REASON_TIED && second.reason[i] != REASON_ELECTED))
			out->reason[i] = second.reason[i];
}

/* --- lists ----------------------------------------------------------------------------------- */

/* Computes each list's votes and size, and marks lists that cannot win (outcomes.md 5.1, 5.3). */
static void qualify_lists(struct allocation_items *items, struct outcome_list *list,
                          const uint64_t *votes, const bool *withdrawn, uint16_t options)
{
	const struct outcome_apportion *how = &items->rule->apportion;
	uint64_t cast = 0;

	memcpy(items->size, how->sizes, items->len * sizeof(*how->sizes));
	for (uint16_t i = 0; i < options; i++) {
		const uint16_t l = how->list_of == NULL ? i : how->list_of[i];

		if (withdrawn[i] && how->list_of == NULL) {
			list[l].reason = REASON_WITHDRAWN;
			continue;
		}
		if (withdrawn[i] && items->size[l] > 0)
			items->size[l]--;
		items->votes[l] += votes[i];
		cast += votes[i];
	}
	for (uint16_t l = 0; l < items->len; l++) {
		list[l].votes = items->votes[l];
		if (list[l].reason != REASON_WITHDRAWN)
			list[l].reason = 1000 * list[l].votes < how->threshold * cast ? REASON_BELOW_THRESHOLD :
			                 list[l].votes == 0 ? REASON_TOO_FEW_VOTES : REASON_OUTVOTED;
		if (list[l].reason == REASON_OUTVOTED)
			items->total += list[l].votes;
		else
			items->size[l] = 0;
	}
}

/* outcomes.md 5.5: a list's seats go to its candidates by votes, then by list order. */
static void seat_candidates(struct outcome *out, const uint8_t *list_of, const uint64_t *votes,
                            const bool *withdrawn, uint16_t options)
{
	for (uint16_t i = 0; i < options; i++)
		out->list[list_of[i]].vacant = out->list[list_of[i]].seats;
	for (uint16_t i = 0; i < options; i++) {
		struct outcome_list *list = &out->list[list_of[i]];
		uint32_t ahead = 0;

		for (uint16_t k = 0; k < options; k++)
			ahead += list_of[k] == list_of[i] && !withdrawn[k] &&
			         (votes[k] > votes[i] || (votes[k] == votes[i] && k < i));
		if (withdrawn[i])
			out->reason[i] = REASON_WITHDRAWN;
		else if (ahead < list->seats)
			out->reason[i] = REASON_ELECTED;
		else if (list->reason == REASON_ELECTED ||
		         (list->reason == REASON_TIED && ahead > list->seats))
			out->reason[i] = REASON_OUTVOTED;
		else
			out->reason[i] = list->reason;
		list->vacant -= out->reason[i] == REASON_ELECTED;
	}
}

static void seat_lists(struct outcome *out, const struct outcome_rule *rule, const uint64_t *votes,
                       const bool *withdrawn, uint16_t options)
{
	struct allocation_items items = { .rule = rule, .len = rule->apportion.lists_len };
	struct allocation a;

	qualify_lists(&items, out->list, votes, withdrawn, options);
	allocation_run(&a, &items);
	for (uint16_t l = 0; l < items.len; l++) {
		out->list[l].seats = a.seats[l];
		if (a.is_tied[l] || a.seats[l] > 0)
			out->list[l].reason = a.is_tied[l] ? REASON_TIED : REASON_ELECTED;
		out->reason[l] = out->list[l].reason;
	}
	if (rule->apportion.list_of != NULL)
		seat_candidates(out, rule->apportion.list_of, votes, withdrawn, options);
}

/* --- entry points ---------------------------------------------------------------------------- */

static void elect_nobody(struct outcome *out, enum outcome_kind kind)
{
	out->kind = kind;
	for (uint16_t i = 0; i < LIMIT_OPTIONS; i++) {
		out->reason[i] = REASON_UNDECIDED;
		out->category[i] = 0;
		out->list[i] = (struct outcome_list){ .votes = out->list[i].votes };
	}
}

/* Do both outcomes have the same winners and ties?  Used to compare the outcomes for the fewest and
 * the most voting cards that can have been issued (protocol.md 8.9). */
static bool are_winners_same(const struct outcome *a, const struct outcome *b, uint16_t options)
{
	for (uint16_t i = 0; i < options; i++)
		if ((a->reason[i] == REASON_ELECTED) != (b->reason[i] == REASON_ELECTED) ||
		    (a->reason[i] == REASON_TIED) != (b->reason[i] == REASON_TIED))
			return false;
	return true;
}

void outcome_compute(struct outcome *out, const struct outcome_rule *rule,
                     const struct outcome_count *counts, unsigned int counts_len, uint64_t ballots,
                     const bool *withdrawn, uint16_t options)
{
	static const bool none[LIMIT_OPTIONS];
	struct outcome by_roll = { .kind = OUTCOME_DECIDED };

	*out = (struct outcome){ .kind = OUTCOME_DECIDED };
	withdrawn = withdrawn == NULL ? none : withdrawn;
	for (unsigned int w = 0; w < counts_len; w++) {
		out->least[w] = votes_needed(rule, &counts[w], false);
		out->most[w] = votes_needed(rule, &counts[w], true);
	}
	if (rule->apportion.method != METHOD_NONE) {
		seat_lists(out, rule, counts[0].votes, withdrawn, options);
	} else {
		seat_by_counts(out, rule, counts, counts_len, out->least, withdrawn, options);
		seat_by_counts(&by_roll, rule, counts, counts_len, out->most, withdrawn, options);
		if (!are_winners_same(out, &by_roll, options))
			elect_nobody(out, OUTCOME_DEPENDS);
		for (uint16_t i = 0; i < options; i++)
			if (rule->is_protected[i]) /* slate.md 3.3 */
				out->reason[i] = REASON_ELECTED;
	}
	if (ballots < rule->quorum)
		elect_nobody(out, OUTCOME_NO_QUORUM);
	summarise(out, rule, options);
}

void outcome_from_places(struct outcome *out, const struct outcome_rule *rule, const uint8_t *place,
                         uint16_t options)
{
	uint64_t claims[LIMIT_OPTIONS] = { 0 };
	bool withdrawn[LIMIT_OPTIONS] = { false };

	*out = (struct outcome){ .kind = OUTCOME_DECIDED };
	for (uint16_t i = 0; i < options; i++) {
		claims[i] = options + 1u - place[i];
		withdrawn[i] = place[i] == 0;
	}
	seat_options(out, rule, claims, 1, withdrawn, options);
	summarise(out, rule, options);
}

/* outcomes.md 1.4.  The product is below 2^50. */
uint64_t outcome_quorum(uint32_t number, struct quorum_share share, uint64_t base)
{
	const uint64_t product = base * share.numerator;

	if (share.denominator == 0)
		return number;
	return (share.is_more_than || product == 0 ? product : product - 1) / share.denominator + 1;
}

/* Without its quorum, a contest has no winners, ties or vacant seats (outcomes.md 1.5). */
void outcome_miss_quorum(struct outcome *out)
{
	elect_nobody(out, OUTCOME_NO_QUORUM);
	memset(out->is_elected, 0, sizeof(out->is_elected));
	memset(out->is_tied, 0, sizeof(out->is_tied));
	memset(out->vacant, 0, sizeof(out->vacant));
	memset(out->explained, 0, sizeof(out->explained));
	out->reopened = out->elected = out->tied = 0;
	out->spent = 0;
}

const char *outcome_reason_name(enum outcome_reason reason)
{
	static const char *const NAMES[] = {
		[REASON_UNDECIDED] = "undecided", [REASON_ELECTED] = "elected", [REASON_TIED] = "tied",
		[REASON_WITHDRAWN] = "withdrawn", [REASON_TOO_FEW_VOTES] = "too-few-votes",
		[REASON_OUTVOTED] = "outvoted", [REASON_CAP] = "cap", [REASON_RESERVED] = "reserved",
		[REASON_OVER_BUDGET] = "over-budget", [REASON_STOPPED] = "stopped",
		[REASON_BELOW_THRESHOLD] = "below-threshold", [REASON_REOPEN] = "reopen",
		[REASON_BELOW_REOPEN] = "below-reopen",
	};

	return NAMES[reason];
}

const char *outcome_vacancy_name(enum outcome_vacancy cause)
{
	static const char *const NAMES[VACANT_CAUSES] = {
		[VACANT_CANDIDATES] = "too-few-candidates", [VACANT_REOPEN] = "reopen",
		[VACANT_CAP] = "cap", [VACANT_VOTES] = "too-few-votes",
	};

	return NAMES[cause];
}
