/*
 * next_step.c: the command `next`, and the state of its draft (next_step.h).
 */
#include "tally-server/join/further/next_step.h"

#include "common/desk/motion.h"
#include "common/desk/statement/register_count.h"
#include "common/member/next_draft.h"
#include "common/words/words.h"
#include "tally-server/join/next.h"
#include "tally-server/join/register_step.h"

bool next_step_is_offered(const struct roles *all)
{
	const struct role *r = &all->role[0];
	const struct workspace *d = &r->now->workspace;

	return r->member.slot == SLOT_ORGANISER && role_is_sound(r) && next_is_over(r->now) &&
	       next_draft_obstacle(d, &r->now->held) == NULL &&
	       election_successor(d->audit.election) == NULL;
}

bool next_step_offers_pack(const struct roles *all)
{
	const struct role *r = &all->role[0];
	const struct workspace *d = &r->now->workspace;

	return role_is_sound(r) && next_is_registrar(r->now) && d->has_chain &&
	       d->manifest->hall.is_set && election_roll(d->audit.election) != NULL &&
	       !next_step_is_under_way(d);
}

bool next_step_is_under_way(const struct workspace *d)
{
	struct next_draft draft;
	const bool has_draft = next_draft_read(&draft, d);

	next_draft_free(&draft);
	return has_draft || (d->has_chain && election_successor(d->audit.election) != NULL);
}

bool next_step_may_succeed(const struct snapshot *s)
{
	return next_step_is_under_way(&s->workspace) &&
	       next_draft_obstacle(&s->workspace, &s->held) == NULL;
}

unsigned int next_step_awaited_draft(const struct workspace *d)
{
	struct next_draft draft;
	unsigned int number = 0;

	if (d->me.role != PERSON_TRUSTEE || !next_draft_read(&draft, d))
		return 0;
	if (next_draft_awaits(&draft, d, d->me.number))
		number = draft.manifest->previous.draft;
	next_draft_free(&draft);
	return number;
}

static bool add_absent_trustees(struct notices *to, const struct role *r)
{
	const struct situation *s = &r->situation;
	bool has_any = false;

	for (const struct participant *p = s->of; p < s->of + s->count; p++)
		if (p->person->role == PERSON_TRUSTEE && !p->computer->is_here &&
		    p->computer->contact == CONTACT_SILENT) {
			char name[WORKFLOW_NAME];

			workflow_name(name, p->person);
			notices_add(to, TALK_STOP,
			            p->computer->has_stopped ? WORDS("%s has stopped taking part.") :
			                                       WORDS("The computer of %s does not answer."),
			            name);
			has_any = true;
		}
	if (has_any)
		notices_add(to, TALK_LIST, "    %s",
		            talk_word("A further vote needs every trustee. Switch that computer on, and if "
		                      "its window is closed, type: kalpis join"));
	return has_any;
}

void next_step_add_state(struct notices *to, const struct roles *all)
{
	const struct workspace *d = &roles_main(all)->now->workspace;
	struct next_draft draft;

	if (d->has_chain && election_successor(d->audit.election) != NULL)
		notices_add(to, TALK_WAIT, "This computer is moving on to the next vote.");
	if (!next_draft_read(&draft, d))
		return;
	notices_add(to, TALK_WAIT,
	            next_draft_is_signed(&draft) ?
	                WORDS("All trustees have signed the next vote, \"%s\". It is being recorded.") :
	                WORDS("The next vote, \"%s\", waits for these trustees to sign:"),
	            draft.manifest->title.in[0]);
	for (unsigned int i = 1; i <= d->manifest->trustees_len; i++)
		if (!trustee_in(draft.signed_by, i))
			notices_add(to, TALK_LIST, "    %s", d->manifest->trustees[i - 1].name);
	(void)add_absent_trustees(to, roles_main(all)); /* its lines say so */
	next_draft_free(&draft);
}

/* --- the command ----------------------------------------------------------------------------- */

static void add_new_election(struct notices *to, const struct workspace *d)
{
	notices_add(to, TALK_NEXT, "For a new election with the same answers, type quit, and then: %s",
	            d->manifest->rehearsal ? "kalpis new --again --rehearse" : "kalpis new --again");
}

enum status next_step_run(struct session *s, struct fault *fault)
{
	const struct role *r = &s->roles.role[0];
	const struct workspace *d = &r->now->workspace;
	const char *obstacle = next_draft_obstacle(d, &r->now->held);
	const bool has_draft = next_step_is_under_way(d);
	bool goes_on = true;
	enum status st = ST_OK;

	if (election_successor(d->audit.election) != NULL)
		return ST_OK;
	if (obstacle != NULL && !has_draft) {
		notices_add(&s->messages, TALK_STOP, "%s", talk_word(obstacle));
		add_new_election(&s->messages, d);
		return ST_OK;
	}
	if (!has_draft && add_absent_trustees(&s->messages, r)) {
		add_new_election(&s->messages, d);
		return ST_OK;
	}
	if (!has_draft && register_count_is_awaited(d)) {
		notices_add(&s->messages, TALK_STOP,
		            "No vote can follow while an outcome depends on how many members were present. "
		            "Have the register counted, or type more to annul the vote.");
		return ST_OK;
	}
	if (motion_waits(d, TX_DECISION)) {
		notices_add(&s->messages, TALK_WAIT,
		            "Your request is not on record yet. Wait for the trustees, or type more to "
		            "withdraw it.");
		return ST_OK;
	}
	if (!has_draft)
		st = register_step_may_skip(&goes_on, s, fault);
	return st == ST_OK && goes_on ? session_visit(s, 0, PERSON_OFFICER, ROLE_REQUEST_NEXT, fault) :
	                                st;
}
