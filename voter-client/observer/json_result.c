/*
 * json_result.c: renders the result model as JSON; voter-observer(1) describes the members.
 */
#include "voter-client/observer/observer.h"

#include <jansson.h>

#include "common/audit/hall.h"
#include "common/audit/result_doubt.h"
#include "common/audit/result_rules.h"
#include "common/define/format_number.h"
#include "common/define/jnode.h"
#include "common/explain/declaration.h"
#include "common/ledger/amend.h"
#include "common/office/draft.h"

static void put(json_t *object, const char *name, json_t *value)
{
	(void)json_object_set_new(object, name, value);
}

static void append(json_t *list, json_t *value)
{
	(void)json_array_append_new(list, value);
}

static json_t *number(uint64_t n)
{
	return json_integer((json_int_t)n);
}

static void put_unless_empty(json_t *object, const char *name, json_t *list)
{
	if (json_array_size(list) > 0 || json_object_size(list) > 0)
		put(object, name, list);
	else
		json_decref(list);
}

/* --- "result": the counts as they were decrypted --------------------------------------------- */

static json_t *group_counts(const struct result_contest *c, const struct result_group *g)
{
	json_t *list = json_array();

	for (unsigned int w = 0; w < g->ways; w++)   /* way: unweighted or weighted */
		for (uint16_t s = 0; s < c->contest->ciphertexts_len; s++) {
			const struct manifest_option *o = manifest_slot_option(c->contest, s);
			json_t *one = json_pack("{s:s, s:o}", "option", o == NULL ? "blank" : o->id,
			                        "count", number(g->view[w].counts[s]));

			if (g->ways == 2)
				put(one, "by", json_string(w == 0 ? "heads" : "weight"));
			append(list, one);
		}
	return list;
}

static json_t *group(const struct result_contest *c, const struct result_group *g)
{
	const struct manifest *m = c->result->manifest;
	const struct tally *t = election_tally(c->result->election);
	json_t *units, *out = json_pack(
		"{s:s, s:s, s:o, s:o, s:b, s:o}", "contest", c->contest->id,
		"unit", m->units[g->tally->unit].id, "ballots", number(g->tally->ballots),
		"weight", number(g->tally->weight), "withheld", g->ways == 0, "counts", group_counts(c, g));

	if (manifest_is_first(m))   /* format 1 */
		return out;
	units = json_array();
	for (size_t i = 0; i < t->members_len; i++)
		if (t->members[i].group == g->index)
			append(units, json_string(m->units[t->members[i].unit].id));
	put(out, "units", units);
	put(out, "fate", json_string(tally_fate_name(g->tally)));
	return out;
}

/* --- "rounds", "places", "outcome" ----------------------------------------------------------- */

static bool has_format6(const struct result_contest *c)
{
	return format_number_includes_6(c->result->manifest->format);
}

static json_t *ids_in(const struct result_contest *c, uint64_t set)
{
	json_t *list = json_array();

	for (; set != 0; set &= set - 1)
		append(list, json_string(c->contest->options[__builtin_ctzll(set)].id));
	return list;
}

static json_t *stage(const struct result_contest *c, const struct count_round *s)
{
	const struct manifest_option *option = c->contest->options;
	const uint8_t from = count_source(s);
	json_t *votes = json_object(), *keep, *out;

	for (uint16_t i = 0; i < c->contest->options_len; i++)
		put(votes, option[i].id, number(s->votes[i]));
	out = json_pack("{s:s?, s:b, s:b, s:o}", "from", from == COUNT_NOBODY ? NULL : option[from].id,
	                "surplus", s->surplus != 0, "lot", s->tied != 0 && s->tie_round == 0, "votes",
	                votes);
	if (!has_format6(c))
		return out;
	put(out, "quota", number(s->quota));
	put(out, "eliminated", ids_in(c, s->eliminated));
	put(out, "elected", ids_in(c, s->elected));
	if (s->set_aside > 0)
		put(out, "set_aside", number(s->set_aside));
	keep = json_object();
	for (uint16_t i = 0; c->contest->rule->has_keep_factors && i < c->contest->options_len; i++)
		put(keep, option[i].id, number(s->keep[i]));
	put_unless_empty(out, "keep", keep);
	return out;
}

static json_t *stages(const struct result_contest *c, const struct count *count)
{
	json_t *list = json_array();

	for (unsigned int s = 0; s < count->rounds_len; s++)
		append(list, stage(c, &count->round[s]));
	return list;
}

static json_t *order(const struct result_contest *c, const struct count *count)
{
	json_t *list = json_array();

	for (unsigned int i = 0; count->rounds_len > 0 && i < c->table.options; i++)
		append(list, json_string(c->contest->options[count_option_at(count, i + 1)].id));
	return list;
}

static json_t *earlier_counts(const struct result_contest *c)
{
	const struct count *earlier = c->count.earlier;
	json_t *list = json_array();

	for (unsigned int i = 0; i < c->count.earlier_len; i++)
		append(list, json_pack("{s:o, s:o, s:o, s:o}", "rounds", stages(c, &earlier[i]),
		                       "order", order(c, &earlier[i]), "kept", ids_in(c, earlier[i].kept),
		                       "passed_over", ids_in(c, count_at(&c->count, i + 1)->passed_over)));
	return list;
}

static json_t *rounds(const struct result_contest *c)
{
	json_t *elected = json_array(), *out;

	for (unsigned int i = 0; i < c->table.options; i++)
		if (c->option[c->table.row[i]].status == RESULT_ELECTED)
			append(elected, json_string(c->contest->options[c->table.row[i]].id));
	out = json_pack("{s:s, s:o, s:o, s:o}", "contest", c->contest->id, "quota",
	                number(count_quota(&c->count)), "elected", elected,
	                "rounds", stages(c, &c->count));
	if (!has_format6(c))
		return out;
	put(out, "decimals", number(c->contest->rule->decimals));
	put(out, "order", order(c, &c->count));
	put_unless_empty(out, "earlier", earlier_counts(c));
	return out;
}

static json_t *places(const struct result_contest *c)
{
	json_t *all = json_object();

	for (uint16_t i = 0; c->has_pairs && i < c->contest->options_len; i++)
		if (c->count.place[i] > 0)
			put(all, c->contest->options[i].id, number(c->count.place[i]));
	return json_pack("{s:s, s:o}", "contest", c->contest->id, "places", all);
}

/* The ids of the options with this status. A closed party list that holds a seat counts as elected,
 * even if it is also tied for another seat. */
static json_t *ids_with(const struct result_contest *c, enum result_status status)
{
	const bool by_seats = status == RESULT_ELECTED && manifest_has_closed_lists(c->contest);
	json_t *list = json_array();

	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if (by_seats ? c->settled.list[i].seats > 0 : c->option[i].status == status)
			append(list, json_string(c->contest->options[i].id));
	return list;
}

static json_t *outcome(const struct result_contest *c)
{
	static const char *const KIND[] = {
		[OUTCOME_DECIDED] = "decided", [OUTCOME_NO_QUORUM] = "no-quorum",
		[OUTCOME_DEPENDS] = "depends",
	};
	const struct manifest_contest *def = c->contest;

	return json_pack("{s:s, s:s, s:s, s:o, s:o, s:o}", "contest", def->id, "rule",
	                 def->is_uncontested ? "uncontested" :
	                 manifest_is_ranked(def) ? def->rule->name :
	                 def->outcome.needed == NEEDED_OTHER ? "fraction" :
	                 RULE_NEEDED[def->outcome.needed],
	                 "kind", c->is_annulled ? "annulled" : KIND[c->outcome.kind],
	                 "seats", number(def->outcome.seats), "elected", ids_with(c, RESULT_ELECTED),
	                 "level", ids_with(c, RESULT_TIED));
}

/* --- "contests": every option with its figure and status ------------------------------------- */

static json_t *post_id(const struct result_contest *c, uint16_t post)
{
	return json_string(c->result->manifest->contests[post].id);
}

static json_t *option(const struct result_contest *c, uint16_t i)
{
	json_t *out = json_pack("{s:s, s:s}", "option", c->contest->options[i].id,
	                        "status", result_status_name(c->option[i].status));

	if (c->option[i].reason != RESULT_NO_REASON)
		put(out, "reason", json_string(result_reason_name(c->option[i].reason)));
	if (c->option[i].reason == RESULT_BY_OTHER_POST)
		put(out, "post", post_id(c, c->other_post[i]));
	if (c->option[i].reason == RESULT_BY_CAP)
		put(out, "category", json_string(c->contest->categories[c->settled.category[i]].id));
	if (c->contest->outcome.budget.amount > 0)
		put(out, "cost", number(c->contest->outcome.budget.costs[i]));
	if (c->has_pairs && c->count.place[i] > 0)
		put(out, "place", number(c->count.place[i]));
	for (unsigned int w = 0; !c->has_pairs && w < c->ways; w++)
		put(out, w == 0 ? "votes" : "weighted_votes", number(result_votes(c, w, i)));
	return out;
}

static json_t *party_lists(const struct result_contest *c)
{
	json_t *lists = json_array();

	for (uint16_t i = 0; c->has_outcome && i < c->contest->outcome.apportion.lists_len; i++) {
		const struct outcome_list *x = &c->settled.list[i];

		append(lists, json_pack("{s:s, s:o, s:o, s:o, s:s}", "list", result_list(c, i).id, "votes",
		                        number(x->votes), "seats", number(x->seats), "vacant",
		                        number(x->vacant), "reason", result_list_reason(c, i)));
	}
	return lists;
}

static void put_quorum(json_t *out, const char *name, struct result_quorum q)
{
	if (q.needed > 0)
		put(out, name, json_pack("{s:o, s:o}", "needed", number(q.needed), "reached",
		                         number(q.reached)));
}

static json_t *contest(const struct result_contest *c)
{
	json_t *options = json_array(), *exhausted = json_array(), *vacant = json_object();
	json_t *out = json_pack("{s:s, s:s, s:b}", "contest", c->contest->id,
	                        "state", result_state_name(c->state), "annulled", c->is_annulled);

	for (uint16_t i = 0; i < c->contest->options_len; i++)
		append(options, option(c, i));
	put(out, "options", options);
	for (unsigned int s = 0; s < c->count.rounds_len; s++)
		append(exhausted, number(c->count.round[s].exhausted));
	put_unless_empty(out, "exhausted", exhausted);
	if (c->contest->outcome.has_reopen)
		put(out, "reopen", json_string(c->contest->options[c->contest->outcome.reopen].id));
	for (enum outcome_vacancy i = 0; has_format6(c) && i < VACANT_CAUSES; i++)
		if (c->settled.vacant[i] > 0)
			put(vacant, outcome_vacancy_name(i), number(c->settled.vacant[i]));
	put_unless_empty(out, "vacant", vacant);
	put_unless_empty(out, "lists", party_lists(c));
	if (c->has_outcome && c->contest->outcome.budget.amount > 0)
		put(out, "spent", number(result_spent(c)));
	if (c->invalid_rankings > 0)
		put(out, "invalid_rankings", number(c->invalid_rankings));
	put_quorum(out, "quorum", c->quorum);
	put_quorum(out, "quorum_weight", c->quorum_weight);
	if (c->has_outcome && (c->ways > 0 || c->contest->is_uncontested) && c->result->removed > 0 &&
	    c == &c->result->contests[c->index])   /* not for an earlier count */
		put(out, "changed_by_removals", json_boolean(c->is_changed_by_removals));
	if (c->waits_for != MANIFEST_NONE)
		put(out, "waits_for", post_id(c, c->waits_for));
	if (c->previous != NULL)
		put(out, "after_decision", number(c->after_decision));
	if (c->contest->is_uncontested)
		put(out, "seats", number(c->rule.seats));
	return out;
}

static json_t *contest_with_history(const struct result_contest *c, bool compares_rules)
{
	json_t *out = contest(c), *previous = json_array();

	for (const struct result_contest *old = c->previous; old != NULL; old = old->previous) {
		json_t *one = contest(old);

		if (old->has_rounds)
			put(one, "count", rounds(old));
		(void)json_array_insert_new(previous, 0, one);
	}
	put_unless_empty(out, "previous", previous);
	if (compares_rules)
		put(out, "changed_by_newest_rules", ids_in(c, c->changed_by_new_rules));
	return out;
}

static json_t *declaration(const struct result_contest *c)
{
	const struct declaration d = declare(c);
	json_t *holders = json_array();

	for (const struct declared_seat *x = d.holders; x < d.holders + d.holders_len; x++)
		append(holders, json_pack("{s:s, s:s}", "option", c->contest->options[x->option].id, "by",
		                          declared_way_name(x->way)));
	return json_pack("{s:s, s:o, s:o, s:s, s:s, s:s}", "contest", c->contest->id, "holders",
	                 holders, "open_seats", number(d.open_seats), "next",
	                 declared_step_name(d.next), "state", declared_state_name(d.state), "reason",
	                 declared_reason_name(d.reason));
}

/* --- the election ---------------------------------------------------------------------------- */

static json_t *announcements(const struct result *r, enum tx_type type)
{
	json_t *list = json_array();
	struct election_notice n;

	for (size_t i = 0; type == TX_NOTICE ? election_notice_at(r->election, i, 0, &n) :
	                                       election_decision_at(r->election, i, 0, &n); i++) {
		const struct manifest_contest *c = n.contest == AMEND_WHOLE ? NULL :
		                                   &r->manifest->contests[n.contest];

		append(list, json_pack("{s:s, s:s?, s:s?, s:s}", "kind", draft_kind_name(type, n.kind),
		                       "contest", c == NULL ? NULL : c->id, "option",
		                       c == NULL || n.option == AMEND_WHOLE ? NULL :
		                       c->options[n.option].id, "text", n.text));
	}
	return list;
}

static void put_contests(json_t *root, const struct result *r, bool compares_rules)
{
	json_t *groups = json_array(), *stv = json_array(), *compared = json_array();
	json_t *outcomes = json_array(), *contests = json_array(), *uncontested = json_array();
	json_t *declared = json_array();
	char date[RESULT_DATE];

	for (uint16_t i = 0; i < r->posts_len; i++) {
		const struct result_contest *c = &r->contests[i];

		for (uint16_t g = 0; g < c->groups_len; g++)
			append(groups, group(c, &c->groups[g]));
		if (c->has_rounds)
			append(stv, rounds(c));
		if (manifest_is_compared(c->contest))   /* Schulze or Borda */
			append(compared, places(c));
		if (c->has_outcome)
			append(outcomes, outcome(c));
		append(declared, declaration(c));
		append(i < r->contests_len ? contests : uncontested,
		       contest_with_history(c, compares_rules));
	}
	put(root, "result", groups);
	put_unless_empty(root, "rounds", stv);
	put_unless_empty(root, "places", compared);
	put(root, "outcome", outcomes);
	put(root, "contests", contests);
	put(root, "declaration", declared);
	put_unless_empty(root, "uncontested", uncontested);
	put(root, "annulled", json_boolean(r->is_annulled));
	put(root, "date", json_string(result_date(date, r->end_time)));
}

static void put_turnout(json_t *root, const struct result *r)
{
	const struct state_summary *s = &r->sum;

	put(root, "turnout", json_pack("{s:o, s:o, s:o, s:o}", "voters", number(s->voters),
	                               "live", number(s->live), "replaced",
	                               number(s->ballots - s->live), "tests", number(s->tests)));
	if (r->is_weighted && r->may_tell_weight)
		put(root, "turnout_by_weight", json_pack("{s:o, s:o}", "voters", number(s->voters_weight),
		                                         "live", number(r->voted_weight)));
	if (r->late.places > 0)
		put(root, "late_voters", json_pack(
			"{s:o, s:o, s:o, s:b}", "places", number(r->late.places), "given",
			number(r->late.given), "voted", number(r->late.voted), "may_decide",
			r->contests_len > 0 ? result_may_depend_on(r, RESULT_DOUBT_LATE) : r->late.voted > 0));
	if (r->manifest->day.card_changes[CARD_REMOVED - 1] > 0)
		put(root, "removed_members", number(r->removed));
	if (manifest_has_paper(r->manifest))
		put(root, "papers", json_pack(
			"{s:o, s:o, s:o, s:b}", "received", number(r->papers_received), "entered",
			number(r->papers_entered), "members_close", number(r->members_close), "may_decide",
			r->contests_len > 0 ? result_may_depend_on(r, RESULT_DOUBT_PAPERS) :
			                      r->papers_received > 0));
	if (r->contests_len > 0 && result_has_doubt(r))
		put(root, "doubtful_may_decide", json_boolean(result_may_depend_on(r, RESULT_DOUBT_ALL)));
}

static void put_claims(json_t *root, const struct manifest_claims *c)
{
	if (c->organisation != NULL)
		put(root, "organisation", json_string(c->organisation));
	if (c->operator != NULL)
		put(root, "operator", json_string(c->operator));
	if (c->has_voted_list)
		put(root, "voted_list", json_string("organisers"));
	if (c->announce_by != 0)
		put(root, "announce_by", number(c->announce_by));
}

/* --- "hall": the facts of docs/spec/hall.md -------------------------------------------------- */

static json_t *stated_value(uint32_t value, enum statement_subject subject)
{
	return subject == STATEMENT_REGISTER ?
	           json_integer(value) :
	           json_string(hall_finding_name((enum statement_finding)value));
}

/* `key` names the value, both the leading one and each author's. */
static json_t *stated_entries(const struct hall_entries *x, enum statement_subject subject,
                              const char *key)
{
	json_t *list = json_array();
	char name[PARTY_TEXT];

	for (const struct hall_entry *entry = x->at; entry < x->at + x->count; entry++)
		append(list, json_pack("{s:s, s:o, s:o, s:o*}", "by", hall_author_name(name, &entry->by),
		                       key, stated_value(entry->value, subject), "first",
		                       stated_value(entry->first, subject), "papers",
		                       subject == STATEMENT_REGISTER ? NULL : json_integer(entry->papers)));
	return json_pack("{s:o, s:b, s:o}", key,
	                 x->count == 0 ? json_null() : stated_value(x->leading, subject), "witnessed",
	                 x->is_witnessed, "statements", list);
}

static json_t *registers(const struct result *r)
{
	const struct manifest *m = r->manifest;
	json_t *list = json_array();
	struct hall_count count;
	struct hall_entries x;

	hall_count(&count, r->election);
	for (uint16_t unit = 0; count.is_due && unit < m->units_len; unit++) {
		json_t *one;

		if (!manifest_is_district(m, unit))
			continue;
		hall_register(&x, &count, unit);
		one = json_pack("{s:s, s:i, s:o}", "unit", m->units[unit].id, "ballots",
		                (int)count.ballots[unit], "surplus",
		                x.count == 0 ? json_null() : json_integer(count.surplus[unit]));
		(void)json_object_update_new(one, stated_entries(&x, STATEMENT_REGISTER, "signatures"));
		append(list, one);
	}
	return list;
}

static json_t *hand_counts(const struct result *r)
{
	json_t *list = json_array();
	struct hall_entries x;

	for (uint16_t i = 0; r->manifest->hall.has_paper_record && i < r->contests_len; i++) {
		json_t *one = json_pack("{s:s}", "contest", r->contests[i].contest->id);

		hall_findings(&x, r->election, i);
		(void)json_object_update_new(one, stated_entries(&x, STATEMENT_HAND_COUNT, "finding"));
		append(list, one);
	}
	return list;
}

static json_t *surplus_may_decide(const struct result *r)
{
	json_t *list = json_array();

	for (uint16_t i = 0; i < r->posts_len && r->contests_len > 0; i++)
		if (r->contests[i].state != RESULT_CALLED_OFF && result_surplus_may_decide(&r->contests[i]))
			(void)json_array_append_new(list, json_string(r->contests[i].contest->id));
	return list;
}

static json_t *previous(const struct manifest_previous *p)
{
	return p->number == 0 ? json_null() :
	                        json_pack("{s:i, s:o, s:o}", "number", (int)p->number, "first",
	                                  jnode_make_hex(p->first, sizeof(p->first)), "before",
	                                  jnode_make_hex(p->before, sizeof(p->before)));
}

static json_t *hall_of(const struct result *r)
{
	const uint8_t *next = election_successor(r->election);

	return json_pack("{s:o, s:o, s:o, s:o, s:o}", "register", registers(r), "surplus_may_decide",
	                 surplus_may_decide(r), "hand_counts", hand_counts(r), "previous",
	                 previous(&r->manifest->previous), "next_vote",
	                 next == NULL ? json_null() : jnode_make_hex(next, ELECTION_ID_BYTES));
}

/* --- all together ---------------------------------------------------------------------------- */

void json_result_add(json_t *root, const struct result *r, bool compares_rules)
{
	const enum election_phase phase = election_phase(r->election);
	json_t *gateways = json_array();

	for (uint16_t i = 0; i < r->manifest->remote.gateways_len; i++)
		append(gateways, json_string(r->manifest->remote.gateways[i]));
	put_unless_empty(root, "gateways", gateways);
	put_claims(root, &r->manifest->claims);
	if (r->manifest->hall.is_set)
		put(root, "hall", hall_of(r));
	put_unless_empty(root, "notices", announcements(r, TX_NOTICE));
	put_unless_empty(root, "decisions", announcements(r, TX_DECISION));
	if (phase == PHASE_FINAL)
		put_contests(root, r, compares_rules);
	if (phase == PHASE_CANCELLED)
		put(root, "result", json_array());
	if ((phase >= PHASE_OPEN && phase <= PHASE_FINAL) || phase == PHASE_CANCELLED)
		put_turnout(root, r);
}
