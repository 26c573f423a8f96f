/*
 * run_offs.c: finds an election's run-offs, and summarises each (run_offs.h).
 */
#include "tally-server/hosted/supervisor/api/run_offs.h"

#include "tally-server/hosted/supervisor/delegate.h"

#include <string.h>

enum { RUN_OFFS_MAX = 64 };

void run_offs_add(struct call *c, uint64_t first, uint64_t run_off)
{
	store_run(&c->store, "REPLACE INTO run_offs VALUES (?, ?)", "nn", run_off, first);
	/* elections_settle then tells it, so that it keeps its keys. */
	store_run(&c->store, "UPDATE elections SET is_stale = 1 WHERE id = ?", "n", first);
}

bool run_offs_exist(struct call *c)
{
	return store_number(&c->store, "SELECT count(*) FROM run_offs WHERE first = ?", "n",
	                    c->election.id) > 0;
}

static json_t *summarise(const json_t *election, uint64_t id, bool is_own)
{
	const json_t *link = json_object_get(election, "run_off_of");
	const json_t *result = json_object_get(election, "result");
	const bool is_deleted = json_is_true(json_object_get(election, "is_deleted"));

	return json_pack("{sI ss ss sO* sO* so so}", "id", (json_int_t)id, "title",
	                 json_text(election, "title"), "phase", json_text(election, "phase"),
	                 "fingerprint",
	                 json_object_get(json_object_get(election, "state"), "fingerprint"), "url",
	                 json_object_get(result, "url"), "is_deleted", json_boolean(is_deleted),
	                 "questions",
	                 is_own ? json_incref(json_object_get(link, "questions")) : json_array());
}

/* Numbers can change when two copies of a server are merged, so the fingerprint decides. They are
 * added in the order of their closing times, so that an older draft cannot overrule a result. */
static unsigned int add_own(json_t *all, struct call *c, uint64_t first, const char *fingerprint)
{
	json_t *rows = store_rows(&c->store, "SELECT election FROM run_offs WHERE first = ? ORDER BY 1",
	                          "n", first);
	const size_t start = json_array_size(all);
	uint64_t closes[RUN_OFFS_MAX];
	unsigned int status = HTTP_OK;
	struct record r;

	for (size_t i = 0; status == HTTP_OK && i < json_array_size(rows); i++) {
		json_t *election;

		if (json_array_size(all) == RUN_OFFS_MAX ||
		    !records_load(&c->store, &r, json_uint(json_array_get(rows, i), "election")) ||
		    (status = delegate_ask(c, &r, (struct delegate_request){ "GET", "", NULL, NULL })) !=
		        HTTP_OK)
			continue;
		election = json_loadb((const char *)c->response.body, c->response.len, 0, NULL);
		if (fingerprint[0] != '\0' &&
		    strcmp(json_text(json_object_get(election, "run_off_of"), "fingerprint"),
		           fingerprint) == 0) {
			size_t at = json_array_size(all);

			for (; at > start && closes[at - 1] > json_uint(election, "closes"); at--)
				closes[at] = closes[at - 1];
			closes[at] = json_uint(election, "closes");
			(void)json_array_insert_new(all, at,
			                            summarise(election, r.id, first == c->election.id));
		}
		json_decref(election);
	}
	json_decref(rows);
	return status == HTTP_OK ? 0 : status;
}

unsigned int run_offs_gather(json_t **out, struct call *c, const char *fingerprint)
{
	unsigned int status = add_own(*out = json_array(), c, c->election.id, fingerprint);

	for (size_t i = 0; status == 0 && i < json_array_size(*out); i++)
		status = add_own(*out, c, json_uint(json_array_get(*out, i), "id"),
		                 json_text(json_array_get(*out, i), "fingerprint"));
	return status;
}
