/*
 * ballot.c: fills in the plan of one round of a meeting. The plan borrows the meeting's texts.
 */
#include "tally-server/hosted/election/meeting/agenda/ballot.h"

#include "common/base/alloc.h"
#include "common/define/plan.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/body.h"
#include "tally-server/hosted/election/meeting/agenda/rules.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"

#include <stdlib.h>
#include <string.h>

/* The parts of a contest that the meeting does not hold in this form. */
struct storage {
	char title[MEETING_TEXT + FORMAT_BYTES + 4], body[MANIFEST_LONG_TEXT_BYTES + 1];
	struct plan_subset groups[MEETING_OPTIONS];
};

static struct manifest_details details_of(const char *description, const char *link)
{
	return (struct manifest_details){ .description.in = { *description ? description : NULL },
	                                  .link = *link ? link : NULL };
}

static void fill_options(struct plan_contest *c, struct storage *s,
                         const struct meeting_question *q)
{
	const struct meeting_rules *r = &q->rules;

	for (unsigned int i = 0; i < q->names; i++) {
		struct plan_option *o = &c->option[c->options++];

		(void)snprintf(o->id, sizeof(o->id), "a%u", i + 1);
		o->name.in[0] = q->name[i];
		o->details = details_of(r->details[1 + i].description, r->details[1 + i].link);
		o->cost = r->budget > 0 ? r->cost[i] : 0;
	}
	for (unsigned int k = 0; k < r->groups; k++) {
		const struct meeting_group *g = &r->group[k];

		s->groups[k] = (struct plan_subset){ .name.in = { g->name }, .min = g->min, .max = g->max,
		                                     .has_max = g->max != OUTCOME_UNBOUNDED };
		for (unsigned int i = 0; i < q->names; i++)
			s->groups[k].has[i] = (g->members >> i & 1) != 0;
	}
	*(r->method == METHOD_NONE ? &c->rules.categories : &c->rules.lists) =
		(struct plan_subsets){ s->groups, (uint16_t)r->groups, "group" };
}

static void fill_rules(struct plan_contest *c, const struct meeting_question *q)
{
	static const char *const COUNTS[MEETING_COUNTS] = { "heads", "weight", "both" };
	const struct outcome_rule majority = meeting_majority_rule(q);
	const struct meeting_rules *r = &q->rules;

	c->max = q->seats < q->names ? q->seats : q->names;
	c->rules = (struct plan_rules){
		.seats = meeting_rules_seats(r, q->seats, q->names), .min_votes = majority.min_votes,
		.budget = r->budget, .unit.in = { r->unit }, .stops_at_overrun = r->stops_at_overrun,
		.method = r->method, .first_divisor = r->first_divisor, .threshold = r->threshold,
		.reopen = r->reopen, .no_further_places = r->no_further_places };
	if ((c->ranked = q->ranked) != NULL)
		return;
	c->rules.count = COUNTS[q->count_by];
	c->rules.needed = majority.needed;
	c->rules.needed_share = majority.needed_share;
	c->rules.needed_of = q->base;
	c->rules.is_tie_by_lot = q->draws_lots;
}

/* The title includes the required majority and, if it fits, a quorum that verifiers cannot check
 * because they do not know who was present. So the trustees sign both before the vote. */
static bool add_contest(struct plan *p, const struct meeting *h, const struct meeting_question *q,
                        unsigned int number)
{
	struct plan_contest *c = &p->contest[p->contests++];
	struct storage *s = arena_alloc(&p->arena, 1, sizeof(*s));
	const struct meeting_title title = meeting_title(q);
	const uint64_t least = meeting_quorum_needed(h, q);
	const bool is_checkable = q->quorum_rule.of == QUORUM_VOTED && least > 0 && least <= UINT32_MAX;
	const char *quorum = is_checkable ? "" : meeting_quorum_text(FORMAT_BUFFER, q);
	const char *rules = FORMAT(talk_word("%s; valid only if %s"), meeting_majority_text(q), quorum);

	if (s == NULL)
		return false;
	if (quorum[0] == '\0' || strlen(title.text) + strlen(" ()") + strlen(rules) > LIMIT_TEXT_BYTES)
		rules = meeting_majority_text(q);
	(void)snprintf(c->id, sizeof(c->id), "r%u-%u", h->round, number);
	(void)snprintf(s->title, sizeof(s->title), "%s (%s)", title.text, rules);
	c->title.in[0] = s->title;
	c->details = details_of(meeting_ballot_body(s->body, q), q->rules.details[0].link);
	fill_rules(c, q);
	fill_options(c, s, q);
	if (is_checkable)
		*(q->quorum_rule.is_shares ? &c->rules.quorum_weight : &c->rules.quorum) = (uint32_t)least;
	return true;
}

static void fill_election(struct plan *p, const struct meeting *h)
{
	p->language[p->languages++] = words_user_language();
	p->title.in[0] = h->title;
	p->unit[p->units++] = (struct plan_unit){ "all", { { talk_word("Members") } } };
	p->trustee[p->trustees++] = "trustee-1.card";
	p->trustee[p->trustees++] = "trustee-2.card";
	p->trustee[p->trustees++] = "trustee-3.card";
	p->threshold = MEETING_THRESHOLD;
	p->registrar = LAYOUT_REGISTRAR_CARD;
	p->officer = LAYOUT_OFFICER_CARD;
	p->publish_min = h->minimum > 0 ? h->minimum : MINIMUM_LEAST;
	p->has_finish = true;
	p->rehearsal = meeting_is_practice(h);
	p->has_weights = meeting_has_shares(h) || h->members == 0;
	p->weight_decimals = h->decimals;
}

char *meeting_definition(const struct meeting *h, const struct meeting_question *only)
{
	struct plan *p = alloc_zero(1, sizeof(*p));
	char *text = NULL;
	bool is_whole;
	size_t len;

	if (p == NULL)
		return NULL;
	fill_election(p, h);
	if (only == NULL && h->origin[0] != '\0')
		p->remote = (struct manifest_remote){
			{ h->origin }, 1, { { talk_word("Ask the chair of the meeting.") } } };
	is_whole = only == NULL || add_contest(p, h, only, 1);
	for (unsigned int i = 0; is_whole && only == NULL && i < h->questions; i++)
		if (h->question[i].state == MEETING_OPEN)
			is_whole = add_contest(p, h, &h->question[i], i + 1);
	plan_complete(p);
	if (is_whole)
		(void)!plan_write(&text, &len, p);   /* a failure leaves text NULL */
	plan_free(p);
	free(p);
	return text;
}
