/*
 * rules.c: saves and restores a question's further rules, validates them, and turns questions into
 * the plan from which a round's definition is made.
 */
#include "tally-server/hosted/election/meeting/agenda/rules.h"

#include "common/base/alloc.h"
#include "common/define/plan.h"
#include "common/define/rule_words.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/body.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"
#include "tally-server/hosted/election/meeting/logic/record.h"
#include "tally-server/officer/form/form_ask.h"

#include <stdlib.h>
#include <string.h>

bool meeting_rules_decide(const struct meeting_rules *r)
{
	return r->min_votes > 0 || r->budget > 0 || r->method != METHOD_NONE || r->groups > 0 ||
	       r->reopen > 0 || r->no_further_places;
}

bool meeting_rules_are_set(const struct meeting_rules *r)
{
	for (unsigned int i = 0; i <= MEETING_OPTIONS; i++)
		if (r->details[i].description[0] != '\0' || r->details[i].link[0] != '\0')
			return true;
	return r->body[0] != '\0' || meeting_rules_decide(r);
}

unsigned int meeting_rules_seats(const struct meeting_rules *r, unsigned int seats,
                                 unsigned int names)
{
	return r->method != METHOD_NONE ? r->list_seats : r->budget > 0 ? names : seats;
}

/* --- the saved state ------------------------------------------------------------------------- */

void meeting_rules_write(FILE *f, const struct meeting_rules *r)
{
	if (meeting_rules_decide(r))
		(void)fprintf(f, "rules %u %u %u %u %u %u %u %s\n", r->min_votes, r->budget,
		              r->stops_at_overrun, r->method, r->list_seats, r->threshold, r->first_divisor,
		              r->unit);
	if (r->reopen > 0)
		(void)fprintf(f, "reopen %u\n", r->reopen);
	if (r->as_written != 0)
		(void)fprintf(f, "as-written %u\n", r->as_written);
	if (r->may_win_again != 0)
		(void)fprintf(f, "may-win-again %u\n", r->may_win_again);
	if (r->no_further_places)
		(void)fputs("no-further-places 1\n", f);
	for (unsigned int i = 0; i < r->groups; i++)
		(void)fprintf(f, "group %u %u %u %s\n", r->group[i].members, r->group[i].min,
		              r->group[i].max, r->group[i].name);
	for (unsigned int i = 0; i <= MEETING_OPTIONS; i++) {
		if (i < MEETING_OPTIONS && r->cost[i] > 0)
			(void)fprintf(f, "cost %u %u\n", i, r->cost[i]);
		if (r->details[i].description[0] != '\0')
			(void)fprintf(f, "description %u %s\n", i, r->details[i].description);
		if (r->details[i].link[0] != '\0')
			(void)fprintf(f, "link %u %s\n", i, r->details[i].link);
	}
}

static bool read_rules(struct meeting_rules *r, const char *text)
{
	r->min_votes = meeting_take(&text, LIMIT_VOTERS);
	r->budget = meeting_take(&text, OUTCOME_AMOUNT_MAX);
	r->stops_at_overrun = meeting_take(&text, 1);
	r->method = meeting_take(&text, METHOD_HARE);
	r->list_seats = meeting_take(&text, OUTCOME_SEATS_MAX);
	r->threshold = meeting_take(&text, OUTCOME_THRESHOLD_MAX);
	r->first_divisor = meeting_take(&text, OUTCOME_DIVISOR_MAX);
	return meeting_copy(r->unit, sizeof(r->unit), text);
}

bool meeting_rules_read(struct meeting_rules *r, const char *word, const char *text)
{
	const unsigned int all_names = (1U << MEETING_OPTIONS) - 1;
	unsigned int index;

	if (strcmp(word, "rules") == 0)
		return read_rules(r, text);
	if (strcmp(word, "reopen") == 0)
		return meeting_take_only(&r->reopen, MEETING_OPTIONS, text);
	if (strcmp(word, "as-written") == 0)
		return meeting_take_only(&r->as_written, all_names << 1 | 1, text);
	if (strcmp(word, "may-win-again") == 0)
		return meeting_take_only(&r->may_win_again, all_names, text);
	if (strcmp(word, "no-further-places") == 0)
		return meeting_take_only(&r->no_further_places, 1, text);
	if (strcmp(word, "group") == 0 && r->groups < MEETING_OPTIONS) {
		struct meeting_group *g = &r->group[r->groups++];

		g->members = meeting_take(&text, all_names);
		g->min = meeting_take(&text, MEETING_OPTIONS);
		g->max = meeting_take(&text, OUTCOME_UNBOUNDED);
		return meeting_copy(g->name, MEETING_NAME, text);
	}
	index = meeting_take(&text, MEETING_OPTIONS);
	if (strcmp(word, "cost") == 0 && index < MEETING_OPTIONS)
		return meeting_take_only(&r->cost[index], OUTCOME_AMOUNT_MAX, text);
	if (strcmp(word, "description") == 0)
		return meeting_copy(r->details[index].description, MEETING_TEXT, text);
	return strcmp(word, "link") == 0 &&
	       meeting_copy(r->details[index].link, MANIFEST_LINK_BYTES + 1, text);
}

/* --- the plan of a round, which borrows the meeting's texts ----------------------------------- */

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

		s->groups[k] = (struct plan_subset){ .name.in = { g->name },
			                                 .min = g->min,
			                                 .max = g->max,
			                                 .has_max = g->max != OUTCOME_UNBOUNDED };
		for (unsigned int i = 0; i < q->names; i++)
			s->groups[k].has[i] = (g->members >> i & 1) != 0;
	}
	*(r->method == METHOD_NONE ?
	      &c->rules.categories :
	      &c->rules.lists) = (struct plan_subsets){ s->groups, (uint16_t)r->groups, "group" };
}

static void fill_rules(struct plan_contest *c, const struct meeting_question *q)
{
	static const char *const COUNTS[MEETING_COUNTS] = { "heads", "weight", "both" };
	const struct outcome_rule majority = meeting_majority_rule(q);
	const struct meeting_rules *r = &q->rules;

	c->max = q->seats < q->names ? q->seats : q->names;
	c->rules = (struct plan_rules){ .seats = meeting_rules_seats(r, q->seats, q->names),
		                            .min_votes = majority.min_votes,
		                            .budget = r->budget,
		                            .unit.in = { r->unit },
		                            .stops_at_overrun = r->stops_at_overrun,
		                            .method = r->method,
		                            .first_divisor = r->first_divisor,
		                            .threshold = r->threshold,
		                            .reopen = r->reopen,
		                            .no_further_places = r->no_further_places };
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
		p->remote = (struct manifest_remote){ { h->origin },
			                                  1,
			                                  { { talk_word("Ask the chair of the meeting.") } } };
	is_whole = only == NULL || add_contest(p, h, only, 1);
	for (unsigned int i = 0; is_whole && only == NULL && i < h->questions; i++)
		if (h->question[i].state == MEETING_OPEN)
			is_whole = add_contest(p, h, &h->question[i], i + 1);
	plan_complete(p);
	if (is_whole)
		(void)!plan_write(&text, &len, p); /* a failure leaves text NULL */
	plan_free(p);
	free(p);
	return text;
}

/* --- validation ------------------------------------------------------------------------------ */

/* Compiles a manifest with this question alone, which need not be on the agenda.  NULL: the rules
 * are refused. */
static struct manifest *compile(const struct meeting *h, const struct meeting_question *q,
                                struct fault *fault)
{
	char *text = meeting_definition(h, q);
	struct manifest *m = NULL;
	const enum status st = text == NULL ? fault_set(fault, ST_NO_MEMORY, "not enough memory") :
	                       form_compile_text(&m, text, strlen(text), fault);

	free(text);
	return st == ST_OK ? m : NULL;
}

enum status meeting_check_rules(const struct meeting *h, const struct meeting_question *q,
                                struct fault *fault)
{
	struct manifest *m = NULL;
	const bool is_valid = !meeting_rules_are_set(&q->rules) || (m = compile(h, q, fault)) != NULL;

	manifest_free(m);
	return is_valid ? ST_OK : ST_AGAIN;
}

const char *meeting_consequence(char out[static CONSEQUENCE_TEXT], const struct meeting *h,
                                const struct meeting_question *q)
{
	struct fault ignored;
	struct manifest *m = compile(h, q, &ignored);
	const char *text = m == NULL ? NULL :
	                               consequence_text(out, &m->contests[0], 0, words_user_language());

	manifest_free(m);
	return text;
}

static void show_details(const char *name, const char *facts, const struct meeting_details *d)
{
	if (facts[0] != '\0' || d->description[0] != '\0' || d->link[0] != '\0')
		chair_say(TALK_LIST, "    %s: %s%s%s%s%s", name, facts,
		          facts[0] != '\0' && d->description[0] != '\0' ? ". " : "", d->description,
		          d->link[0] != '\0' ? " " : "", d->link);
}

bool meeting_show_rules(const struct meeting *h, const struct meeting_question *q)
{
	const char *tag = words_user_language();
	char text[RULE_SENTENCE_TEXT];
	struct manifest *m;
	struct fault fault;

	if (!meeting_rules_are_set(&q->rules))
		return true;
	if ((m = compile(h, q, &fault)) == NULL) {
		chair_report(&fault);
		return false;
	}
	if (manifest_has_closed_lists(&m->contests[0]) || m->contests[0].lists != NULL)
		chair_say(TALK_LIST, "    %s", rule_words(text, &m->contests[0], tag));
	for (unsigned int i = 0; rule_sentence(text, &m->contests[0], i, 0, tag); i++)
		chair_say(TALK_LIST, "    %s", text);
	show_details(talk_word("Question"), meeting_has_long_text(q) ? "" : q->rules.body,
	             &q->rules.details[0]);
	if (meeting_has_long_text(q))
		meeting_show_body(q->rules.body);
	for (uint16_t i = 0; i < q->names; i++)
		show_details(q->name[i], rule_option(text, m, &m->contests[0], i, 0, tag),
		             &q->rules.details[1 + i]);
	manifest_free(m);
	return true;
}
