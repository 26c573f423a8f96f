/*
 * result_query.c: the sort orders, filters and names that all outputs of a result share.
 */
#include "common/audit/result.h"

#include "common/audit/result_count.h"
#include "common/audit/result_rules.h"
#include "common/base/clock.h"
#include "common/define/roll.h"

#include <stdio.h>

uint64_t result_votes(const struct result_contest *c, unsigned int way, uint16_t option)
{
	/* view_first: the first option's index in counts */
	return c->view[way].counts[view_first(c->contest) + option];   /* way: unweighted or weighted */
}

uint16_t result_order(const struct result_contest *c, unsigned int way,
                      uint16_t out[static LIMIT_OPTIONS])
{
	uint16_t slots[LIMIT_OPTIONS + 1], len = 0;
	const uint16_t slots_len = c->ways == 0 ? 0 : view_order(&c->view[way], slots);

	for (uint16_t i = 0; i < slots_len; i++) {
		uint16_t option = (uint16_t)(slots[i] - view_first(c->contest));

		if (!c->is_passed_over[option])
			out[len++] = option;
	}
	return len;
}

uint16_t result_rows(const struct result_contest *c, unsigned int way,
                     uint16_t out[static LIMIT_OPTIONS])
{
	uint16_t len = result_order(c, way, out);

	for (; c->contest->is_uncontested && len < c->contest->options_len; len++)
		out[len] = len;
	for (uint16_t i = 0; c->ways > 0 && i < c->contest->options_len; i++)
		if (c->is_passed_over[i] &&
		    (c->option[i].status != RESULT_UNUSED || result_votes(c, way, i) > 0))
			out[len++] = i;
	return len;
}

uint16_t result_with_status(const struct result_contest *c, enum result_status status,
                            uint16_t out[static LIMIT_OPTIONS])
{
	uint16_t all = result_rows(c, 0, out), len = 0;

	for (uint16_t i = 0; i < all; i++)
		if (c->option[out[i]].status == status)
			out[len++] = out[i];
	return len;
}

bool result_is_leading(const struct result_contest *c, unsigned int way, uint16_t option)
{
	const enum result_status status = c->option[option].status;
	const uint64_t votes = result_votes(c, way, option);

	if (c->has_outcome || status != RESULT_UNDECIDED)
		return status == RESULT_ELECTED || status == RESULT_TIED;
	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if (!c->is_passed_over[i] && result_votes(c, way, i) > votes)
			return false;
	return votes > 0;
}

uint16_t result_slot_option(const struct result_contest *c, uint16_t slot)
{
	const struct manifest_contest *def = c->contest;

	if (slot < view_first(def) || (manifest_is_ranked(def) && !manifest_is_mixed(def)))
		return MANIFEST_NONE;
	return (uint16_t)(slot - view_first(def));
}

bool result_shows_slot(const struct result_contest *c, const uint64_t *counts, uint16_t slot)
{
	const struct manifest_contest *def = c->contest;
	uint16_t one = result_slot_option(c, slot), other;
	struct ranking r;

	if (slot < view_first(def))
		return true;
	if (manifest_is_compared(def)) {   /* Schulze or Borda */
		manifest_pair_of(def, (uint16_t)(slot - 1), &one, &other);
		return c->option[one].status != RESULT_UNUSED && c->option[other].status != RESULT_UNUSED;
	}
	if (counts != NULL && counts[slot] > 0)
		return true;
	if (one != MANIFEST_NONE)
		return c->option[one].status != RESULT_UNUSED;
	ranking_read(&r, slot, def->options_len, def->max);
	for (unsigned int i = 0; i < r.len; i++)
		if (c->option[r.option[i]].status == RESULT_UNUSED)
			return false;
	return true;
}

bool result_awaits_register(const struct result_contest *c)
{
	return c->has_outcome && c->outcome.kind == OUTCOME_DEPENDS && c->waits_for == MANIFEST_NONE &&
	       !c->is_annulled && c->present.is_bounded && !c->present.is_final &&
	       !c->view[0].is_weighted;
}

uint64_t result_depends_on(const struct result_contest *c)
{
	const struct manifest_contest *posts = c->result->manifest->contests;
	const uint8_t *order = c->result->manifest->counting_order;
	uint64_t set = UINT64_C(1) << c->index;

	for (uint16_t at = c->result->posts_len; at-- > 0;)
		for (uint16_t i = 0; count_has(set, order[at]) && i < posts[order[at]].options_len; i++)
			for (const uint8_t *k = order; k < order + at; k++)
				if (manifest_find_person(&posts[*k], posts[order[at]].options[i].person) !=
				    MANIFEST_NONE)
					set |= UINT64_C(1) << *k;
	return set;
}

static uint64_t own_margin(const struct result_contest *c)
{
	const uint16_t seats = c->has_outcome ? (uint16_t)c->contest->outcome.seats : 1;
	const uint64_t swing = 2 * (uint64_t)c->contest->each_max;   /* one ballot's effect on a lead */
	uint16_t order[LIMIT_OPTIONS] = { 0 }, len;
	uint64_t least = UINT64_MAX;

	if (c->ways != 1 || manifest_is_ranked(c->contest) || result_has_rules(c) ||
	    (c->view[0].is_weighted && c->view[0].weight != c->view[0].ballots) ||
	    (c->has_outcome && c->outcome.kind != OUTCOME_DECIDED))
		return 0;
	if ((len = result_order(c, 0, order)) > seats) {
		uint64_t lead = result_votes(c, 0, order[seats - 1]) - result_votes(c, 0, order[seats]);

		least = lead == 0 ? 1 : (lead + swing - 1) / swing;
	}
	for (uint16_t i = 0; c->has_outcome && i < len && i < seats; i++) {
		uint64_t votes = result_votes(c, 0, order[i]), needed = c->outcome.least[0];
		uint64_t distance = votes >= needed ? votes - needed + 1 : needed - votes;

		distance = (distance + c->contest->each_max - 1) / c->contest->each_max;
		least = distance < least ? distance : least;
	}
	return least == UINT64_MAX ? 0 : least;
}

/* slate.md 3.6 */
uint64_t result_narrowest(const struct result_contest *c)
{
	const uint64_t needed = result_depends_on(c);
	uint64_t least = own_margin(c);

	for (uint16_t i = 0; i < c->result->posts_len; i++) {
		const struct result_contest *post = &c->result->contests[i];
		const uint64_t margin = post->previous != NULL ? 0 :
		                        post->contest->is_uncontested ? least : own_margin(post);

		least = count_has(needed, i) && margin < least ? margin : least;
	}
	return least;
}

/* `entries` keeps the keys that the places had at `open`. */
bool result_is_late(const struct roll *roll, uint32_t place)
{
	return manifest_is_vacant_key(roll->manifest, roll->entries + place * roll->entry_len);
}

const char *result_date(char out[static RESULT_DATE], uint64_t minutes)
{
	char text[CLOCK_TEXT_BYTES];

	clock_format_here(text, minutes);
	(void)snprintf(out, RESULT_DATE, "%.10s", text);
	return out;
}

const char *result_state_name(enum result_state state)
{
	static const char *const NAME[] = {
		[RESULT_COMPLETE] = "complete", [RESULT_INCOMPLETE] = "incomplete",
		[RESULT_WITHHELD] = "withheld", [RESULT_CALLED_OFF] = "called off",
	};

	return NAME[state];
}

/* A tie is written as "level", for compatibility with released tables and JSON. */
const char *result_status_name(enum result_status status)
{
	static const char *const NAME[] = {
		[RESULT_UNDECIDED] = "undecided", [RESULT_ELECTED] = "elected", [RESULT_TIED] = "level",
		[RESULT_NOT_ELECTED] = "not elected", [RESULT_WITHDRAWN] = "withdrawn",
		[RESULT_DECLINED] = "declined", [RESULT_ANNULLED] = "annulled", [RESULT_UNUSED] = "unused",
	};

	return NAME[status];
}

const char *result_reason_name(enum result_reason reason)
{
	static const char *const NAME[] = {
		[RESULT_NO_REASON] = "",
		[RESULT_BY_VOTES] = "votes",
		[RESULT_BY_PLACE] = "place",
		[RESULT_BY_QUOTA] = "quota",
		[RESULT_AS_LAST_LEFT] = "last-left",
		[RESULT_BY_ELIMINATION] = "eliminated",
		[RESULT_BY_LOT] = "lot",
		[RESULT_BY_QUORUM] = "no-quorum",
		[RESULT_BY_TOO_FEW_VOTES] = "too-few-votes",
		[RESULT_BY_CAP] = "cap",
		[RESULT_BY_RESERVED_SEAT] = "reserved",
		[RESULT_BY_BUDGET] = "over-budget",
		[RESULT_BY_STOP] = "stopped",
		[RESULT_BY_THRESHOLD] = "below-threshold",
		[RESULT_AS_REOPEN] = "reopen",
		[RESULT_BY_REOPEN] = "below-reopen",
		[RESULT_AS_PROTECTED] = "protected",
		[RESULT_BY_OTHER_POST] = "other-post",
		[RESULT_AS_UNOPPOSED] = "unopposed",
		[RESULT_BY_RUN_OFF] = "run-off",
	};

	return NAME[reason];
}
