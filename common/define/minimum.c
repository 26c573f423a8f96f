/*
 * minimum.c: derives the default minimum of ballots from the quorums and the member list.
 */
#include "common/define/minimum.h"

#include "common/define/plan.h"

#include <jansson.h>
#include <stdlib.h>
#include <sys/param.h>

/* The fewest ballots that meet this quorum; UINT64_MAX without one, or if it is invalid. */
static uint64_t ballots_for(json_t *quorum, uint64_t members)
{
	const bool is_more_than = json_object_get(quorum, "more_than") != NULL;
	int numerator, denominator;

	if (json_integer_value(quorum) > 0)
		return (uint64_t)json_integer_value(quorum);
	if (json_unpack(quorum, "{s[ii]}", is_more_than ? "more_than" : "at_least", &numerator,
	                &denominator) != 0 || numerator < 1 || denominator < 1)
		return UINT64_MAX;
	if (members == 0)
		return MINIMUM_LEAST;
	return outcome_quorum(0, (struct quorum_share){ (uint32_t)numerator, (uint32_t)denominator,
	                                                is_more_than }, members);
}

uint32_t minimum_for_definition(const json_t *definition, uint64_t members)
{
	uint64_t least = json_object_get(definition, "hall") != NULL ? MINIMUM_LEAST : MINIMUM_USUAL;
	const json_t *contest;
	size_t i;

	if (members > 0)
		least = MIN(MIN(least, members), MAX(members / 3, MINIMUM_LEAST));
	json_array_foreach(json_object_get(definition, "contests"), i, contest) {
		const uint64_t quorum = ballots_for(json_object_get(contest, "quorum"), members);

		least = MIN(least, quorum);
		if (json_object_get(contest, "quorum_weight") != NULL)   /* a few members may meet it */
			least = MIN(least, MINIMUM_LEAST);
	}
	return (uint32_t)least;
}

uint32_t minimum_for_plan(const struct plan *p, uint64_t members)
{
	char *text;
	size_t len;
	const enum status st = plan_write(&text, &len, p);
	json_t *definition = st == ST_OK ? json_loadb(text, len, 0, NULL) : NULL;
	const uint32_t minimum = minimum_for_definition(definition, members);

	json_decref(definition);
	free(text);
	return minimum;
}
