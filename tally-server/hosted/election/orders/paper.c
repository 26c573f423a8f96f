/*
 * paper.c: the orders that check envelopes in and confirm the papers (docs/spec/paper.md).
 */
#include "tally-server/hosted/election/orders/order.h"

#include "tally-server/hosted/election/api/api_paper.h"
#include "tally-server/hosted/election/online/paper/mistakes.h"
#include "tally-server/hosted/election/online/paper/pile.h"
#include "tally-server/hosted/election/online/paper/senders.h"

/* A search for a name reads the whole list, so one order stops after this time. */
enum { FIND_MS = 3000 };

static json_t *find_line(const struct api *a, const struct members *m, const char *line)
{
	struct fault fault = { 0 };
	size_t index[SENDERS_NEAR_MAX];
	json_t *answer, *near;

	if (senders_find(index, m, line, &fault) == ST_OK)
		return api_paper_member(a, m, index[0] + 1);
	near = json_array();
	for (size_t i = 0, count = senders_near(index, m, line); i < count; i++)
		json_append(near, api_paper_member(a, m, index[i] + 1));
	json_put(answer = api_explain(&fault), "near", near);
	return answer;
}

/* A member who got a new code after a mistaken check-in has a later line. */
static void hide_released(struct members *m, const struct election_dir *dir)
{
	struct envelopes list;

	if (envelopes_read(&list, dir, 0, NULL) == ST_OK)
		for (const struct paper_envelope *e = list.at; e < list.at + list.count; e++)
			if (e->state == ENVELOPE_RELEASED && e->member <= m->count)
				m->at[e->member - 1] = (struct member){ .address = "", .label = "", .name = "" };
	envelopes_free(&list);
}

/* Tellers can look members up only while they need to. */
enum status order_find_members(struct order_call *c, struct fault *fault)
{
	const json_t *lines = json_object_get(c->keys, "lines");
	struct members m = { .count = 0 };
	enum status st = c->role == BY_TELLER ? order_check_stage(c, WHILE_TYPING, fault) : ST_OK;

	if (st == ST_OK && c->role == BY_TELLER && c->facts.typing_ends == 0)
		st = fault_set(fault, ST_PHASE, "this election has no paper ballots");
	if (st == ST_OK && (st = members_read(&m, &c->o->dir, fault)) == ST_OK) {
		const uint64_t end_ms = clock_mono_ms() + FIND_MS;
		json_t *found = json_array();

		hide_released(&m, &c->o->dir);
		for (size_t i = 0; i < json_array_size(lines) && (i == 0 || clock_mono_ms() < end_ms); i++)
			json_append(found, find_line(c->api, &m, json_string_value(json_array_get(lines, i))));
		json_put(c->receipt, "found", found);
	}
	members_free(&m);
	return order_confirm(c, st, WORDS("Compare these members with the envelopes."));
}

/* An envelope that was refused may be tried again, and a mistaken one keeps its place. Returns
 * false if the member's line is being replaced. */
static bool add_envelope(struct envelopes *list, json_t *already, size_t member)
{
	struct paper_envelope *e = envelopes_find(list, member);
	const uint32_t place = e != NULL && e->state == ENVELOPE_MISTAKEN ? e->place : ROLL_NONE;

	if (e != NULL && e->state > ENVELOPE_MISTAKEN)
		return false;
	if (e != NULL && e->state <= ENVELOPE_ACCEPTED) {
		json_append(already, json_pack("{so so}", "member", api_integer(member), "time",
		                               api_time(60 * e->time)));
		return true;
	}
	if (e == NULL)
		e = &list->at[list->count++];
	*e = (struct paper_envelope){ member, ENVELOPE_WAITING, clock_unix_min(), place };
	return true;
}

enum status order_check_in(struct order_call *c, struct fault *fault)
{
	const json_t *numbers = json_object_get(c->keys, "members");
	json_t *already = json_array();
	struct members m = { .count = 0 };
	struct envelopes list;
	enum status st = envelopes_read(&list, &c->o->dir, json_array_size(numbers), fault);

	if (st == ST_OK)
		st = members_read(&m, &c->o->dir, fault);
	for (size_t i = 0; st == ST_OK && i < json_array_size(numbers); i++) {
		const size_t member = (size_t)json_integer_value(json_array_get(numbers, i));

		if (member < 1 || member > m.count || !add_envelope(&list, already, member))
			st = api_blame(c->api, FORMAT("/members/%zu", i),
			               fault_set(fault, ST_NOT_FOUND, "there is no such member"));
	}
	if (st == ST_OK)
		st = envelopes_save(&list, &c->o->dir, fault);
	json_put(c->receipt, "already", already);
	envelopes_free(&list);
	members_free(&m);
	return order_confirm(c, st, WORDS("Keep each envelope closed until it is shown as accepted."));
}

enum status order_mistaken_check_in(struct order_call *c, struct fault *fault)
{
	const bool wants_code = order_flag(c, "new_code");

	return order_confirm(c, mistakes_record(c->o, api_number(c->keys, "member"), wants_code, fault),
		wants_code ? WORDS("A new code was requested.") : WORDS("The check-in was corrected."));
}

enum status order_confirm_papers(struct order_call *c, struct fault *fault)
{
	const struct pile_counts n = pile_count(c->pile);

	if (n.untyped > 0 || api_number(c->keys, "entered") != n.entered ||
	    api_number(c->keys, "spoiled") != n.spoiled) {
		(void)fault_set(fault, ST_PHASE, "these numbers do not match the papers that were received "
		                "and typed");
		fault_next(fault, "Finish typing, wait a minute, and compare the numbers again.");
		return ST_PHASE;
	}
	return order_confirm(c, pile_confirm(&c->o->dir, n, api_number(c->keys, "invalid"),
	                                     envelope_text(&c->api->request, "organiser"), fault),
	                     WORDS("You have confirmed the numbers of papers."));
}
