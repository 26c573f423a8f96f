/*
 * result_rules.c: applies lots and derives each option's status in contests with categories,
 * budgets or party lists (outcomes.md 2.3).
 */
#include "common/audit/result_rules.h"

bool result_has_rules(const struct result_contest *c)
{
	const struct outcome_rule *rule = &c->contest->outcome;

	return rule->categories_len > 0 || rule->budget.amount > 0 || rule->min_votes > 0 ||
	       rule->apportion.method != METHOD_NONE || rule->has_reopen;
}

bool result_is_out(const struct result_contest *c, uint16_t option)
{
	return c->is_passed_over[option] || c->option[option].status == RESULT_DECLINED ||
	       c->option[option].status == RESULT_ANNULLED;
}

enum result_reason result_usual_reason(const struct result_contest *c, uint16_t option)
{
	return result_is_by_run_off(c, option) ? RESULT_BY_RUN_OFF :
	       c->rule.is_protected[option]    ? RESULT_AS_PROTECTED :
	       c->has_pairs                    ? RESULT_BY_PLACE :
	                                         RESULT_BY_VOTES;
}

/* --- lots ------------------------------------------------------------------------------------ */

bool result_rules_apply_lots(const struct result_contest *c)
{
	return result_has_rules(c) && c->ways < 2;   /* way: unweighted or weighted */
}

/* Did the option get a seat without having been tied for it (run-off.md 2.4, 2.5)? */
static bool is_seated_ahead(const struct result_contest *c, uint16_t option)
{
	return c->drawn[option] > 0 && !c->outcome.is_tied[option] && !c->is_tied_later[option];
}

/* Runs the allocation again, breaking ties in favour of the options drawn by lot.  drawn[i] is the
 * position, from 1, at which option i was drawn, or 0 if it was not. */
static void allocate_again(struct result_contest *c, const uint8_t *drawn)
{
	const uint16_t options = c->contest->options_len;
	const enum outcome_reason *reason = c->outcome.reason;
	uint8_t place[LIMIT_OPTIONS] = { 0 };
	struct outcome_rule rule = c->rule;

	for (uint16_t i = 0; i < options; i++) {
		rule.is_protected[i] |= is_seated_ahead(c, i);
		if (!outcome_is_eligible(reason[i]) && !rule.is_protected[i])
			continue;
		place[i] = 1;
		for (uint16_t k = 0; k < options; k++) {
			const uint64_t own = result_votes(c, 0, i), other = result_votes(c, 0, k);
			const bool is_earlier = drawn[k] > 0 && (drawn[i] == 0 || drawn[k] < drawn[i]);

			place[i] = (uint8_t)(place[i] + (other > own || (other == own && is_earlier)));
		}
	}
	outcome_from_places(&c->settled, &rule, place, options);
	for (uint16_t i = 0; i < options; i++)
		if (place[i] == 0)
			c->settled.reason[i] = reason[i];
	outcome_find_vacant(&c->settled, &c->contest->outcome, options, NULL);
}

/* Gives a tied seat to the option's list. If that was the last seat, the other tied lists do not
 * get one. */
static void give_seat(struct result_contest *c, uint16_t option)
{
	const struct outcome_apportion *how = &c->contest->outcome.apportion;
	struct outcome *o = &c->settled;
	struct outcome_list *winner = &o->list[how->list_of == NULL ? option : how->list_of[option]];
	uint32_t filled = 0;

	winner->seats++;
	winner->reason = o->reason[option] = REASON_ELECTED;
	for (uint16_t l = 0; l < how->lists_len; l++)
		filled += o->list[l].seats;
	for (uint16_t i = 0; filled == c->contest->outcome.seats && i < c->contest->options_len; i++) {
		if (i < how->lists_len && o->list[i].reason == REASON_TIED)
			o->list[i].reason = o->list[i].seats > 0 ? REASON_ELECTED : REASON_OUTVOTED;
		if (o->reason[i] == REASON_TIED)
			o->reason[i] = how->list_of == NULL ? o->list[i].reason : REASON_OUTVOTED;
	}
}

static struct result_option status_of(const struct result_contest *c, uint16_t option, bool by_lot)
{
	const enum result_reason usual = by_lot ? RESULT_BY_LOT : result_usual_reason(c, option);

	switch (c->settled.reason[option]) {
	case REASON_UNDECIDED:
		return (struct result_option){ .status = RESULT_UNDECIDED };
	case REASON_ELECTED:
		return (struct result_option){ RESULT_ELECTED, usual };
	case REASON_TIED:
		return (struct result_option){ .status = RESULT_TIED };
	case REASON_TOO_FEW_VOTES:
		return (struct result_option){ RESULT_NOT_ELECTED, RESULT_BY_TOO_FEW_VOTES };
	case REASON_CAP:
		return (struct result_option){ RESULT_NOT_ELECTED, RESULT_BY_CAP };
	case REASON_RESERVED:
		return (struct result_option){ RESULT_NOT_ELECTED, RESULT_BY_RESERVED_SEAT };
	case REASON_OVER_BUDGET:
		return (struct result_option){ RESULT_NOT_ELECTED, RESULT_BY_BUDGET };
	case REASON_STOPPED:
		return (struct result_option){ RESULT_NOT_ELECTED, RESULT_BY_STOP };
	case REASON_BELOW_THRESHOLD:
		return (struct result_option){ RESULT_NOT_ELECTED, RESULT_BY_THRESHOLD };
	case REASON_REOPEN:
		return (struct result_option){ RESULT_NOT_ELECTED, RESULT_AS_REOPEN };
	case REASON_BELOW_REOPEN:
		return (struct result_option){ RESULT_NOT_ELECTED, RESULT_BY_REOPEN };
	case REASON_WITHDRAWN:   /* the caller skips withdrawn options */
	case REASON_OUTVOTED:
		break;
	}
	return (struct result_option){ RESULT_NOT_ELECTED, usual };
}

void result_set_statuses(struct result_contest *c)
{
	for (uint16_t i = 0; i < c->contest->options_len; i++) {
		if (!result_is_out(c, i))
			c->option[i] = status_of(c, i, c->drawn[i] > 0 && !result_is_by_run_off(c, i));
		c->is_tied_later[i] |= c->settled.reason[i] == REASON_TIED && !c->outcome.is_tied[i];
	}
}

void result_rules_draw(struct result_contest *c, uint16_t option)
{
	if (c->contest->outcome.apportion.method == METHOD_NONE)
		allocate_again(c, c->drawn);
	else
		give_seat(c, option);
	result_set_statuses(c);
}

/* --- lists that a decision removed ----------------------------------------------------------- */

/* RESULT_ANNULLED, RESULT_DECLINED, or RESULT_UNDECIDED if no decision removed the list. */
static enum result_status removal_of(const struct result_contest *c, uint16_t list)
{
	const enum result_status status = c->option[list].status;

	if (c->is_annulled)
		return RESULT_ANNULLED;
	return manifest_has_closed_lists(c->contest) &&
	       (status == RESULT_ANNULLED || status == RESULT_DECLINED) ? status : RESULT_UNDECIDED;
}

void result_vacate_lists(struct result_contest *c)
{
	for (uint16_t i = 0; i < c->contest->outcome.apportion.lists_len; i++)
		if (removal_of(c, i) != RESULT_UNDECIDED)
			c->settled.list[i].seats = c->settled.list[i].vacant = 0;
}

const char *result_list_reason(const struct result_contest *c, uint16_t list)
{
	const enum result_status removal = removal_of(c, list);

	return removal != RESULT_UNDECIDED ? result_status_name(removal) :
	       outcome_reason_name(c->settled.list[list].reason);
}

/* --- queries --------------------------------------------------------------------------------- */

uint16_t result_lists(const struct result_contest *c, uint16_t out[static LIMIT_OPTIONS])
{
	const uint16_t len = c->has_outcome ? c->contest->outcome.apportion.lists_len : 0;
	const struct outcome_list *list = c->settled.list;

	for (uint16_t i = 0; i < len; i++) {
		uint16_t at = i;

		for (; at > 0 && list[out[at - 1]].votes < list[i].votes; at--)
			out[at] = out[at - 1];
		out[at] = i;
	}
	return len;
}

uint64_t result_list_votes(const struct result_contest *c)
{
	uint64_t sum = 0;

	for (uint16_t i = 0; i < c->contest->outcome.apportion.lists_len; i++)
		sum += c->settled.list[i].votes;
	return sum;
}

struct manifest_subset result_list(const struct result_contest *c, uint16_t list)
{
	const struct manifest_contest *def = c->contest;

	return def->lists != NULL ? def->lists[list] :
	       (struct manifest_subset){ def->options[list].id, def->options[list].name };
}

uint64_t result_spent(const struct result_contest *c)
{
	const struct outcome_budget *budget = &c->contest->outcome.budget;
	uint64_t sum = 0;

	for (uint16_t i = 0; budget->amount > 0 && i < c->contest->options_len; i++)
		sum += c->option[i].status == RESULT_ELECTED ? budget->costs[i] : 0;
	return sum;
}
