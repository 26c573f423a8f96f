/*
 * api.c: helpers for the handlers of the web console's API: they read values from a JSON request,
 * build JSON responses, and collect the election's problems.
 */
#include "tally-server/hosted/election/api/api.h"

#include "common/text/number.h"
#include "tally-server/hosted/election/api/questions/start_doubts.h"

#include <string.h>

/* --- reading ---------------------------------------------------------------------------------- */

uint32_t api_number(const json_t *object, const char *key)
{
	const json_int_t number = json_integer_value(json_object_get(object, key));

	return number < 0 || number > UINT32_MAX ? 0 : (uint32_t)number;
}

const char *api_query(const struct api *a, const char *key)
{
	return json_text(json_object_get(a->request.head, "query"), key);
}

enum status api_query_number(size_t *out, const struct api *a, const char *key, struct fault *fault)
{
	const char *text = api_query(a, key);
	uint64_t number;

	if (json_object_get(json_object_get(a->request.head, "query"), key) == NULL)
		return ST_OK;
	if (number_decode(&number, text, strlen(text), UINT32_MAX) != ST_OK)
		return fault_set(fault, ST_FORMAT, "the parameter \"%s\" is not valid", key);
	*out = (size_t)number;
	return ST_OK;
}

/* --- answering -------------------------------------------------------------------------------- */

enum status api_refuse_members(const struct api *a, struct fault *fault)
{
	(void)fault_set(fault, ST_QUOTA, "on this server an election can have at most %u members",
	                api_number(a->request.head, "members_max"));
	fault_next(fault, "Ask the server's operator to raise the limit.");
	return ST_QUOTA;
}

enum status api_reply(struct api *a, unsigned int status, json_t *value, struct fault *fault)
{
	if (value == NULL)
		return api_no_memory(fault);
	(void)envelope_reply(&a->response, status, value);
	return ST_OK;
}

enum status api_blame(struct api *a, const char *field, enum status st)
{
	if (st != ST_OK && st != ST_PHASE && st != ST_AGAIN)
		(void)snprintf(a->field, sizeof(a->field), "%s", field);
	return st;
}

json_t *api_explain(const struct fault *fault)
{
	const bool has_advice = fault->next[0] != '\0' && strstr(fault->next, "kalpis ") == NULL;
	const char *next = has_advice ? fault->next : fault->why;

	return json_pack("{so so*}", "what", api_sentence(fault->what), "next",
	                 next[0] == '\0' ? NULL : api_sentence(next));
}

static bool is_blocking(const json_t *problem)
{
	return json_is_true(json_object_get(problem, "blocks"));
}

static void insert_problem(struct api *a, json_t *problem)
{
	size_t place = json_array_size(a->problems);

	while (is_blocking(problem) && place > 0 &&
	       !is_blocking(json_array_get(a->problems, place - 1)))
		place--;
	(void)json_array_insert_new(a->problems, place, problem);
}

json_t *api_add_problem(struct api *a, const char *code, const char *field, bool blocks,
                        const struct fault *fault)
{
	json_t *problem = api_explain(fault);

	json_put(problem, "code", json_string(code));
	if (field[0] != '\0') {
		json_put(problem, "field", json_string(field));
		json_put(problem, "blocks", json_boolean(blocks));
	}
	insert_problem(a, problem);
	return problem;
}

void api_add_blocker(struct api *a, const char *code, const char *field, const char *what)
{
	struct fault fault;

	(void)fault_set(&fault, ST_FORMAT, "%s", fault_word(what));
	api_add_problem(a, code, field, true, &fault);
}

enum status api_refuse_problem(struct api *a, const json_t *problem, struct fault *fault)
{
	(void)fault_set(fault, ST_FORMAT, "%s", json_text(problem, "what"));
	fault_next(fault, "%s", start_doubts_advice(problem));
	return api_blame(a, json_text(problem, "field"), ST_FORMAT);
}

enum status api_refuse_first_problem(struct api *a, struct fault *fault)
{
	return api_refuse_problem(a, json_array_get(a->problems, 0), fault);
}

void api_merge_problems(struct api *a, json_t *problems)
{
	for (size_t i = 0; i < json_array_size(problems); i++)
		insert_problem(a, json_incref(json_array_get(problems, i)));
	json_decref(problems);
}
