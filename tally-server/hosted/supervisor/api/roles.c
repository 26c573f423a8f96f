/*
 * roles.c: stores an election's organisers and tellers, and limits what a teller can ask and see.
 */
#include "tally-server/hosted/supervisor/api/roles.h"

#include "tally-server/hosted/supervisor/api/elections.h"
#include "tally-server/hosted/supervisor/api/tokens.h"

#include <string.h>

unsigned int roles_check(struct call *c)
{
	const char *method = envelope_text(&c->request, "method");

	c->is_teller = !records_is_organiser(&c->store, c->election.id, c->caller);
	if (!c->is_teller)
		return 0;
	if (store_number(&c->store, "SELECT 1 FROM tellers WHERE election = ? AND address = ?", "nt",
	                 c->election.id, c->caller) == 0)
		return call_refuse_missing(c);
	if ((strcmp(method, "GET") == 0 && c->path[0] == '\0') ||
	    (strcmp(method, "POST") == 0 && strcmp(c->path, "/orders") == 0))
		return 0;
	return call_refuse(c, HTTP_FORBIDDEN, "role", WORDS("Only an organiser can do this."), NULL,
	                   NULL);
}

unsigned int roles_set(struct call *c, const char *table)
{
	const bool are_tellers = strcmp(table, "tellers") == 0;
	const char *field = FORMAT("/%s", table);
	char address[ELECTIONS_ORGANISERS_MAX][MAIL_ADDRESS_BYTES];
	bool has_caller = false;
	json_t *list;
	const unsigned int status = call_parse(c, "{so!}", table, &list);

	if (status != 0)
		return status;
	if (!json_is_array(list))
		return call_refuse(c, HTTP_INVALID, "invalid", WORDS("The request is malformed."), NULL,
		                   field);
	if (json_array_size(list) > ELECTIONS_ORGANISERS_MAX)
		return call_refuse_limit(c, HTTP_INVALID, are_tellers ?
			WORDS("An election can have at most %u tellers.") :
			WORDS("An election can have at most %u organisers."), ELECTIONS_ORGANISERS_MAX, NULL,
			field);
	for (size_t i = 0; i < json_array_size(list); i++) {
		const char *text = json_string_value(json_array_get(list, i));

		if (text == NULL || !tokens_address(address[i], text))
			return call_refuse(c, HTTP_INVALID, "invalid", WORDS("This is not an email address."),
			                   WORDS("Check it for typing mistakes."), FORMAT("%s/%zu", field, i));
		if (are_tellers && records_is_organiser(&c->store, c->election.id, address[i]))
			return call_refuse(c, HTTP_INVALID, "invalid",
			                   WORDS("This person is an organiser, and can already do everything."),
			                   WORDS("To make them only a teller, first remove them as an "
			                         "organiser."), FORMAT("%s/%zu", field, i));
		has_caller = has_caller || strcmp(address[i], c->caller) == 0;
	}
	if (!are_tellers && !has_caller)
		return call_refuse(c, HTTP_INVALID, "invalid", WORDS("You cannot remove yourself."),
		                   WORDS("Ask another organiser to remove you."), field);
	store_run(&c->store, "BEGIN IMMEDIATE", "");
	store_run(&c->store, FORMAT("DELETE FROM %s WHERE election = ?", table), "n", c->election.id);
	for (size_t i = 0; i < json_array_size(list); i++)
		store_run(&c->store, FORMAT("INSERT OR IGNORE INTO %s VALUES (?, ?)", table), "tn",
		          address[i], c->election.id);
	store_run(&c->store, "DELETE FROM tellers WHERE election = ?1 AND address IN (SELECT address "
	          "FROM organisers WHERE election = ?1)", "n", c->election.id);
	store_run(&c->store, "COMMIT", "");
	return 0;
}

static void keep_only(json_t *object, const char *keys)
{
	const char *key;
	json_t *value;
	void *next;

	json_object_foreach_safe(object, next, key, value)
		if (strstr(keys, FORMAT(" %s ", key)) == NULL)
			(void)json_object_del(object, key);
}

void roles_reduce_for_teller(json_t *election)
{
	json_t *problems = json_object_get(election, "problems");

	keep_only(election, " id kind revision name origin organisers changed changed_by title "
	          "organisation phase stage zone opens closes members ballots draft problems state ");
	keep_only(json_object_get(election, "draft"), "");
	keep_only(json_object_get(election, "state"), " paper ");
	for (size_t i = json_array_size(problems); i-- > 0;)
		if (strstr(" papers-restored clock stopped chain-halted unreachable hung ",
		           FORMAT(" %s ", json_text(json_array_get(problems, i), "code"))) == NULL)
			(void)json_array_remove(problems, i);
	(void)json_object_set_new(election, "role", json_string("teller"));
}
