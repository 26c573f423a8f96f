/*
 * list_doubts.c: the doubts about a member list's length and weights.
 */
#include "tally-server/officer/screening/list_doubts.h"

#include "common/base/alloc.h"
#include "common/count/outcome.h"

#include <stdlib.h>

static bool has_low_quorum(const struct manifest *m, uint64_t members, struct fault *fault)
{
	for (const struct manifest_contest *c = m->contests; c < m->contests + m->contests_len; c++) {
		const uint64_t quorum = outcome_quorum(c->outcome.quorum, c->outcome.quorum_share, members);

		/* With districts, the minimum also says which of them are counted together. */
		if (quorum == 0 || quorum >= m->publish_min || c->publish_small || m->units_len > 1)
			continue;
		(void)fault_set(fault, ST_FORMAT,
		                "the minimum of %u votes is above the quorum of \"%.80s\", "
		                "so a valid vote could end without a result",
		                m->publish_min, c->title.in[0]);
		return true;
	}
	return false;
}

bool list_doubts_too_few(const struct manifest *m, uint64_t members, struct fault *fault)
{
	if (members + manifest_vacant_count(m) < m->publish_min && !manifest_publishes_small(m))
		(void)fault_set(fault, ST_FORMAT, "the list has fewer voters than the minimum of %u votes",
		                m->publish_min);
	else if (!has_low_quorum(m, members, fault))
		return false;
	fault_why(fault, "With fewer votes than the minimum, no result is ever published.");
	fault_next(fault, "Complete the list, or define the election again with a lower minimum.");
	return true;
}

bool list_doubts_late_places(uint64_t places, uint64_t usual, uint64_t members, struct fault *fault)
{
	if (members == 0 || places <= 2 * usual || places <= members / 2)
		return false;
	(void)fault_set(fault, ST_FORMAT,
	                "%llu members could be added after the start, although the list has only %llu",
	                (unsigned long long)places, (unsigned long long)members);
	fault_next(fault, "Whoever adds them could decide the election, so choose a smaller number.");
	return true;
}

static int compare(const void *one, const void *other)
{
	const uint32_t a = *(const uint32_t *)one, b = *(const uint32_t *)other;

	return (a > b) - (a < b);
}

static uint64_t common_divisor(uint64_t a, uint64_t b)
{
	while (b != 0) {
		const uint64_t rest = a % b;

		a = b;
		b = rest;
	}
	return a;
}

/* A weight that the others' common divisor does not divide shows in the total's remainder.  Only a
 * weight that lowers the divisor of those before it can be one, and there are at most 32. */
static bool has_odd_weight(const uint32_t *weights, size_t count)
{
	uint64_t before = 0;

	for (size_t i = 0; i < count; before = common_divisor(before, weights[i++])) {
		uint64_t others = before;

		if (before != 0 && weights[i] % before == 0)
			continue;
		for (size_t k = i + 1; k < count; k++)
			others = common_divisor(others, weights[k]);
		if (others != 0 && weights[i] % others != 0)
			return true;
	}
	return false;
}

/* If there are more possible totals than ways to reach them, a total usually tells how many
 * members of each weight voted for it.  That is the vote of anybody who is alone with a weight. */
static bool has_sparse_totals(const uint32_t *weights, size_t count, uint64_t total)
{
	uint64_t divisor = 0, ways = 1;
	bool is_anybody_alone = false;

	for (size_t i = 0, same = 1; i < count && ways <= total + 1; i++, same++) {
		if (i + 1 < count && weights[i + 1] == weights[i])
			continue;
		divisor = common_divisor(divisor, weights[i]);
		is_anybody_alone |= same == 1;
		ways = ways > UINT64_MAX / (same + 1) ? UINT64_MAX : ways * (same + 1);
		same = 0;
	}
	return is_anybody_alone && divisor != 0 && ways <= total / divisor + 1;
}

bool list_doubts_weights(uint32_t *weights, size_t count, struct fault *fault)
{
	uint64_t total = 0;

	if (count < 2)
		return false;
	qsort(weights, count, sizeof(*weights), compare);
	for (size_t i = 0; i < count; i++)
		total += weights[i];
	if (weights[count - 1] <= total / 2 && !has_odd_weight(weights, count) &&
	    !has_sparse_totals(weights, count, total))
		return false;
	(void)fault_set(fault, ST_FORMAT,
	                "with these weights, anybody can work out from the result how some members "
	                "voted");
	fault_next(fault, "If the vote must be secret, use weights that several members share.");
	return true;
}

bool list_doubts_voters(const struct voters *v, struct fault *fault)
{
	uint32_t *weights = alloc_zero(v->count + 1, sizeof(*weights));
	bool is_doubtful;

	if (weights == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory") != ST_OK;
	for (size_t i = 0; i < v->count; i++)
		weights[i] = v->list[i].weight;
	is_doubtful = list_doubts_weights(weights, v->count, fault);
	free(weights);
	return is_doubtful;
}
