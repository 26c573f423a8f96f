/*
 * start_doubts.c: lists the doubts that the order `start` answers, for elections and meetings.
 */
#include "tally-server/hosted/election/api/questions/start_doubts.h"

#include "common/base/alloc.h"
#include "tally-server/hosted/election/api/api_list.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/officer/screening/list_doubts.h"

#include <stdlib.h>

void start_doubts_add(json_t *problems, const char *code, const char *subject, const char *field,
                      const struct fault *doubt)
{
	json_t *problem = api_explain(doubt);

	(void)json_object_update_new(problem,
	                             json_pack("{ss ss sb so}", "code", code, "field", field, "blocks",
	                                       1, "accept", json_sprintf("%s:%s", code, subject)));
	json_append(problems, problem);
}

void start_doubts_add_weights(json_t *problems, const struct dir *home)
{
	struct members list;
	unsigned long long total = 0;
	unsigned int decimals;
	struct fault doubt;
	uint32_t *weights = NULL;

	if (api_list_members(&list, &decimals, home, &doubt) == ST_OK)
		weights = alloc_zero(list.count + 1, sizeof(*weights));
	for (size_t i = 0; weights != NULL && i < list.count; i++)
		total += weights[i] = (uint32_t)strtoul(list.at[i].weight, NULL, 10);
	if (weights != NULL && list_doubts_weights(weights, list.count, &doubt))
		start_doubts_add(problems, "weights", FORMAT("%llu", total), "/members", &doubt);
	free(weights);
	members_free(&list);
}

static bool is_accepted(const json_t *problem, const json_t *order)
{
	const json_t *answers = json_object_get(order, "accept");

	for (size_t i = 0; i < json_array_size(answers); i++)
		if (json_equal(json_array_get(answers, i), json_object_get(problem, "accept")))
			return true;
	return false;
}

const json_t *start_doubts_obstacle(const json_t *problems, const json_t *order)
{
	const json_t *problem;
	size_t i;

	json_array_foreach(problems, i, problem)
		if (json_is_true(json_object_get(problem, "blocks")) && !is_accepted(problem, order))
			return problem;
	return NULL;
}

const char *start_doubts_advice(const json_t *problem)
{
	static struct fault advice;

	if (json_object_get(problem, "as_written") != NULL)
		fault_next(&advice, "%s If it is meant as written, add it to the list \"as_written\".",
		           json_text(problem, "next"));
	else if (json_object_get(problem, "accept") != NULL)
		fault_next(&advice, "%s To start anyway, add \"%s\" to the order's list \"accept\".",
		           json_text(problem, "next"), json_text(problem, "accept"));
	else
		return json_text(problem, "next");
	return advice.next;
}
