/*
 * plan_rules.c: writes the outcome rules, descriptions and links of a planned contest.
 */
#include "common/define/plan_rules.h"


#include <string.h>

/* Sets a member of a JSON object. If memory runs out, the member is left out, and
 * definition_compile later reports it if it is required. */
static void put(json_t *object, const char *key, json_t *value)
{
	(void)json_object_set_new(object, key, value);
}

static void put_number(json_t *object, const char *key, uint32_t value)
{
	if (value > 0)
		put(object, key, json_integer(value));
}

static void put_string(json_t *object, const char *key, const char *value)
{
	if (value != NULL)
		put(object, key, json_string(value));
}

static void put_quorum(json_t *contest, const char *key, uint32_t number, struct quorum_share share)
{
	if (share.denominator == 0)
		put_number(contest, key, number);
	else
		put(contest, key, json_pack("{s:[I, I]}", share.is_more_than ? "more_than" : "at_least",
		                            (json_int_t)share.numerator, (json_int_t)share.denominator));
}

/* Returns a text's translations as a JSON object, or NULL if it has none. Where a translation is
 * missing, the text in the first language that has one is used. */
static json_t *text_of(const struct plan *p, const struct manifest_text *t)
{
	const char *first = NULL;
	json_t *out;

	for (uint16_t i = 0; i < p->languages && first == NULL; i++)
		first = t->in[i];
	if (first == NULL)
		return NULL;
	out = json_object();
	for (uint16_t i = 0; i < p->languages; i++)
		put(out, p->language[i], json_string(t->in[i] == NULL ? first : t->in[i]));
	return out;
}

static void put_details(json_t *object, const struct plan *p, const struct manifest_details *d)
{
	json_t *description = text_of(p, &d->description);

	if (description != NULL)
		put(object, "description", description);
	if (d->link != NULL)
		put(object, "link", json_string(d->link));
}

static void put_option(json_t *option, const struct plan *p, const struct plan_option *o)
{
	put_details(option, p, &o->details);
	if (o->person > 0)
		put(option, "person", json_sprintf("person-%u", o->person));
}

static json_t *subset_of(const struct plan *p, const struct plan_contest *c,
                         const struct plan_subset *s, json_t *id)
{
	json_t *options = json_array(), *out;

	for (uint16_t i = 0; i < c->options; i++)
		if (s->has[i])
			(void)json_array_append_new(options, json_string(c->option[i].id));
	out = json_pack("{s:o, s:o, s:o}", "id", id, "name", text_of(p, &s->name), "options", options);
	put_number(out, "min", s->min);
	put_number(out, "size", s->size);
	if (s->has_max)
		put(out, "max", json_integer(s->max));
	return out;
}

static void put_subsets(json_t *object, const char *key, const char *prefix, const struct plan *p,
                        const struct plan_contest *c, const struct plan_subsets *all)
{
	json_t *list = all->len == 0 ? NULL : json_array();

	prefix = all->id_prefix != NULL ? all->id_prefix : prefix;
	for (unsigned int i = 0; i < all->len; i++)
		(void)json_array_append_new(list, subset_of(p, c, &all->at[i],
		                                            json_sprintf("%s-%u", prefix, i + 1)));
	if (list != NULL)
		put(object, key, list);
}

static json_t *apportion_of(const struct plan *p, const struct plan_contest *c)
{
	const struct plan_rules *r = &c->rules;
	json_t *out = json_pack("{s:s}", "method", RULE_APPORTION[r->method - METHOD_DHONDT]);

	put_number(out, "first_divisor", r->first_divisor);
	put_number(out, "threshold", r->threshold);
	put_subsets(out, "lists", "list", p, c, &r->lists);
	return out;
}

static bool has_limits(const struct plan_rules *r)
{
	return r->categories.len > 0 || r->min_votes > 0 || r->has_needed || r->quorum > 0 ||
	       r->quorum_share.denominator > 0 || r->quorum_weight > 0 ||
	       r->quorum_weight_share.denominator > 0 || r->reopen > 0;
}

bool plan_lacks_candidates(const struct plan_contest *c)
{
	const struct plan_rules *r = &c->rules;
	const uint32_t seats = r->seats == 0 && c->ranked != NULL ? c->max : r->seats;

	return r->method == METHOD_NONE && seats + (r->reopen > 0) > (uint32_t)c->options + c->spares;
}

bool plan_is_compared(const struct plan_contest *c)
{
	return c->ranked != NULL && c->ranked->encoding == ENCODING_PAIRS;
}

const struct count_rule *plan_default_rule(bool is_ranked, bool is_compared)
{
	return is_ranked ? count_find(is_compared ? "schulze" : "stv") : NULL;
}

bool plan_declares_winners(const struct plan_contest *c)
{
	const struct plan_rules *r = &c->rules;

	return c->ranked != NULL || r->seats > 0 || r->method != METHOD_NONE || r->budget > 0 ||
	       has_limits(r);
}

/* Writes the rules that decide who wins. If the plan gives no number of seats, a contest with
 * categories, a minimum of votes, a majority or a quorum gets as many seats as a voter may choose
 * options, unless it has party lists or a budget. */
static void put_outcome(json_t *contest, const struct plan *p, const struct plan_contest *c)
{
	const struct plan_rules *r = &c->rules;
	const bool has_own_seats = r->method != METHOD_NONE || r->budget > 0;

	put_number(contest, "seats",
	           r->seats > 0 || has_own_seats || !has_limits(r) ? r->seats : c->max);
	if (r->needed == NEEDED_OTHER)
		put_quorum(contest, "needed", 0, r->needed_share);
	else if (c->ranked == NULL && plan_declares_winners(c))
		put(contest, "needed", json_string(RULE_NEEDED[r->needed]));
	if (r->needed != NEEDED_MOST)
		put(contest, "needed_of", json_string(RULE_NEEDED_OF[r->needed_of]));
	if (r->is_tie_by_lot)
		put(contest, "tie", json_string("lot"));
	put_quorum(contest, "quorum", r->quorum, r->quorum_share);
	put_quorum(contest, "quorum_weight", r->quorum_weight, r->quorum_weight_share);
	put_number(contest, "min_votes", r->min_votes);
	put_string(contest, "reopen", r->reopen == 0 ? NULL : c->option[r->reopen - 1].id);
	if (r->no_further_places)
		put(contest, "no_further_places", json_true());
	put_subsets(contest, "categories", "category", p, c, &r->categories);
	if (r->method != METHOD_NONE)
		put(contest, "apportion", apportion_of(p, c));
	if (r->budget > 0)
		put(contest, "budget", json_pack("{s:I, s:o*, s:s}", "amount", (json_int_t)r->budget,
		                                 "unit", text_of(p, &r->unit), "overrun",
		                                 RULE_OVERRUN[r->stops_at_overrun]));
}

void plan_rules_add(json_t *contest, const struct plan *p, const struct plan_contest *c)
{
	const json_t *options = json_object_get(contest, "options");

	put_details(contest, p, &c->details);
	put_outcome(contest, p, c);
	put_string(contest, "count", c->rules.count);
	if (c->ranked == NULL && (c->rules.count == NULL || strcmp(c->rules.count, "heads") != 0))
		put_number(contest, "weight_decimals", p->weight_decimals);
	put_number(contest, "ranks", c->rules.ranks);
	put_string(contest, "order", c->order == ORDER_FIXED ? NULL : RULE_ORDER[c->order]);
	if (c->rules.each_max > 1) {
		put(contest, "type", json_string(manifest_type_name(CONTEST_SCORE)));
		put_number(contest, "each_max", c->rules.each_max);
	}
	for (uint16_t i = 0; i < c->options; i++) {
		json_t *option = json_array_get(options, i);

		put_option(option, p, &c->option[i]);
		put_number(option, "cost", c->option[i].cost);
		put_number(option, "size", c->option[i].size);
	}
}

static json_t *uncontested_of(const struct plan *p, const struct plan_contest *c)
{
	const struct plan_contest *next = c, *end = p->contest + p->contests;
	json_t *options = json_array(), *out;

	for (uint16_t i = 0; i < c->options; i++)
		if (i + 1u != c->rules.reopen) {
			json_t *option = json_pack("{s:s, s:o}", "id", c->option[i].id, "name",
			                           text_of(p, &c->option[i].name));

			put_option(option, p, &c->option[i]);
			(void)json_array_append_new(options, option);
		}
	while (next < end && next->is_uncontested)
		next++;
	out = json_pack("{s:s, s:o, s:i, s:o, s:s*}", "id", c->id, "title", text_of(p, &c->title),
	                "seats", (int)(c->rules.seats > 0 ? c->rules.seats : c->max),
	                "options", options, "before", next < end ? next->id : NULL);
	put_details(out, p, &c->details);
	return out;
}

void plan_rules_add_election(json_t *definition, const struct plan *p)
{
	json_t *uncontested = json_array();

	for (const struct plan_contest *c = p->contest; c < p->contest + p->contests; c++)
		if (c->is_uncontested)
			(void)json_array_append_new(uncontested, uncontested_of(p, c));
	if (json_array_size(uncontested) > 0)
		put(definition, "uncontested", json_incref(uncontested));
	json_decref(uncontested);
	put_string(definition, "if_declined", p->counts_again ? "count-again" : NULL);
	put_details(definition, p, &(struct manifest_details){ .description = p->description });
	put_string(definition, "organisation", p->claims.organisation);
	put_string(definition, "operator", p->claims.operator);
	put_string(definition, "voted_list", p->claims.has_voted_list ? "organisers" : NULL);
	put_number(definition, "announce_by", p->claims.announce_by);
	put_string(definition, "members_close",
	           p->members_close == NULL && p->papers > 0 ? p->closes : p->members_close);
}
