/*
 * status_json.c: writes a situation as JSON (status.h).  Jansson's json_pack takes over the
 * values that it is given, and fails if one is NULL, so a lack of memory ends as a NULL result.
 */
#include "tally-server/join/screen/status.h"

#include "common/base/clock.h"
#include "common/text/hex.h"
#include "tally-server/join/screen/view.h"

#include <jansson.h>
#include <string.h>

static json_t *append(json_t *array, json_t *value)
{
	if (json_array_append_new(array, value) == 0)
		return array;
	json_decref(array);
	return NULL;
}

static json_t *sentences(const struct notices *n)
{
	json_t *all = n->is_incomplete ? NULL : json_array();

	for (size_t i = 0; i < n->count; i++)
		all = append(all, json_string(n->list[i].text + strspn(n->list[i].text, " ")));
	return all;
}

static json_t *person(const struct person *p)
{
	return p == NULL ? json_null() :
	                   json_pack("{ss ss si}", "name", p->name, "role", people_role_name(p->role),
	                             "number", p->number);
}

static json_t *participants(const struct situation *s)
{
	json_t *all = json_array();

	for (const struct participant *p = s->of; p < s->of + s->count; p++)
		if (p->computer == NULL || p->person->role != PERSON_SERVER)
			all = append(all, json_pack("{so ss ss sb sb sb}", "person", person(p->person),
			                            "computer", situation_state_name(p->state), "task",
			                            situation_task_name(p->task), "has_request", p->has_request,
			                            "awaited", p->is_awaited, "here",
			                            p->computer != NULL && p->computer->is_here));
	return all;
}

static json_t *obstacles(const struct situation *s, const struct workspace *d)
{
	json_t *all = json_array();

	for (const struct obstacle *o = s->obstacle; o < s->obstacle + s->obstacles; o++) {
		struct notices text = { .count = 0 };
		char time[CLOCK_TEXT_BYTES];

		situation_say_obstacle(&text, o, d);
		clock_format(time, 60 * o->time, 1);
		all = append(all, json_pack("{ss sb so ss? so}", "kind", situation_obstacle_name(o->kind),
		                            "blocking", o->is_blocking, "who", person(o->who), "time",
		                            o->time == 0 ? NULL : time, "text", sentences(&text)));
		notices_free(&text);
	}
	return all;
}

static json_t *election(const struct workspace *d, const struct situation *s)
{
	struct notices result = { .count = 0 };
	struct state_summary now = { .live = 0 };
	char fingerprint[65];
	json_t *out;

	if (d->manifest != NULL)
		hex_encode(fingerprint, d->manifest->election_id, 32);
	if (d->has_chain)
		election_summary(d->audit.election, &now);
	view_add_result(&result, d);
	out = json_pack("{ss ss sb ss? si ss? sI sI si so so so so}", "title", d->people.title,
	                "transport", d->transport.is_network ? "network" : "usb", "rehearsal",
	                d->people.is.is_rehearsal, "fingerprint",
	                d->manifest != NULL ? fingerprint : NULL, "step", (int)turn_step(d), "phase",
	                d->has_chain ? election_phase_name(now.phase) : NULL, "votes",
	                (json_int_t)now.live, "voters", (json_int_t)now.voters, "trustees_needed",
	                (int)s->trustees_needed, "spare_nodes",
	                s->spare_nodes == SPARE_NODES_UNKNOWN ? json_null() :
	                                                        json_integer(s->spare_nodes),
	                "participants", participants(s), "obstacles", obstacles(s, d), "result",
	                sentences(&result));
	notices_free(&result);
	return out;
}

enum status status_json_print(const struct workspace *d, const struct situation *s,
                              const struct notices *problems, bool is_current)
{
	json_t *all = json_pack("{so sb so}", "election", d == NULL ? json_null() : election(d, s),
	                        "current", is_current, "problems", sentences(problems));
	const enum status st = all == NULL                                ? ST_NO_MEMORY :
	                       json_dumpf(all, stdout, JSON_COMPACT) == 0 ? ST_OK :
	                                                                    ST_IO;

	json_decref(all);
	printf("\n");
	return st;
}
