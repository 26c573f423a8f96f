/*
 * result.c: reads an election's published counts and decisions into its result. result_count.c
 * allocates a contest's seats, and result_posts.c applies the decisions.
 */
#include "common/audit/result.h"

#include "common/audit/result_count.h"
#include "common/audit/result_ranked.h"
#include "common/audit/result_rules.h"
#include "common/base/alloc.h"
#include "common/define/roll.h"

#include <stdlib.h>
#include <string.h>

/* --- counts ---------------------------------------------------------------------------------- */

static void read_groups(struct result *r)
{
	const struct tally *t = election_tally(r->election);

	for (uint16_t i = 0; i < t->groups_len; i++) {
		struct result_group *g = &r->groups[i];
		struct result_contest *c = &r->contests[t->groups[i].contest];

		g->index = i;
		g->tally = &t->groups[i];
		g->ways = view_make(g->view, r->election, r->sum.live, i);
		g->may_tell = g->ways > 0 ? g->view[0].is_told :   /* is_told: its size may be shown */
		                            view_shows_size(r->election, r->sum.live, i);
		g->state = g->tally->called_off ? RESULT_CALLED_OFF :
		           g->tally->withheld ? RESULT_WITHHELD : RESULT_COMPLETE;
		if (c->groups_len++ == 0)   /* a contest's groups are consecutive in the tally */
			c->groups = g;
	}
}

/* Derives a contest's publication state from those of its groups (protocol.md 8.3). */
static enum result_state find_state(const struct result_contest *c)
{
	unsigned int withheld = 0;

	for (uint16_t i = 0; i < c->groups_len; i++) {
		if (c->groups[i].state == RESULT_CALLED_OFF)
			return RESULT_CALLED_OFF;
		withheld += c->groups[i].state == RESULT_WITHHELD;
	}
	if (withheld == c->groups_len)
		return RESULT_WITHHELD;
	return withheld > 0 ? RESULT_INCOMPLETE : RESULT_COMPLETE;
}

static void add_up(struct result *r, struct result_contest *c)
{
	c->state = find_state(c);
	for (uint16_t i = 0; c->state == RESULT_INCOMPLETE && i < c->groups_len; i++)
		if (c->groups[i].state == RESULT_COMPLETE)
			r->groups[c->groups[i].index].state = RESULT_INCOMPLETE;
	if (c->state != RESULT_COMPLETE)
		return;
	c->ways = c->groups[0].ways;
	for (unsigned int w = 0; w < c->ways; w++) {
		uint64_t *counts = c->total_counts + (size_t)w * c->contest->ciphertexts_len;

		view_begin_total(&c->total[w], counts, &c->groups[0].view[w]);
		for (uint16_t i = 1; i < c->groups_len; i++)
			view_add(&c->total[w], counts, &c->groups[i].view[w]);
		c->view[w] = c->total[w];
	}
}

/* Returns the number, or the total weight, of the voters eligible for this contest (protocol.md
 * 8.7, protocol.md 7.25). with_removed: at least as many as when voting opened (6.3). */
static uint64_t count_roll(const struct result_contest *c, bool by_weight, bool with_removed)
{
	const struct manifest *m = c->result->manifest;
	const struct roll *roll = election_roll(c->result->election);
	bool has[LIMIT_STYLES];
	struct roll_entry place;
	uint64_t now = 0, at_opening = 0;

	for (uint16_t i = 0; i < m->styles_len; i++)
		has[i] = manifest_style_contest(m, i, c->index) != NULL;
	for (uint32_t i = 0; i < roll->count; i++) {
		roll_at(roll, i, &place);
		if (!has[place.style] || roll_is_vacant(roll, i))
			continue;
		if (!roll_is_removed(roll, i))
			now += by_weight ? place.weight : 1;
		if (with_removed && !result_is_late(roll, i))
			at_opening += by_weight ? place.weight : 1;
	}
	return at_opening > now ? at_opening : now;
}

void result_read_terms(struct result_contest *c, bool with_removed)
{
	const struct result *r = c->result;
	const struct outcome_rule *rule = &c->contest->outcome;
	const bool needs_roll = rule->base == BASE_CARDS || rule->base == BASE_ROLL ||
	                        rule->quorum_share.denominator > 0 ||
	                        rule->quorum_weight_share.denominator > 0;
	const uint16_t named = election_named(r->election, c->index);

	election_passed_over(r->election, c->index, c->is_passed_over);   /* withdrawn or unnamed */
	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if (c->is_passed_over[i])
			c->option[i].status = i < named ? RESULT_WITHDRAWN : RESULT_UNUSED;
	for (unsigned int i = 0; needs_roll && i < 4; i++)
		c->roll[i / 2][i % 2] = count_roll(c, i / 2, with_removed || i % 2);
	c->present = present_in_contest(r->election, c->index, r->statements, with_removed);
}

static enum status read_contest(struct result *r, struct result_contest *c, bool with_removed)
{
	result_read_terms(c, with_removed);
	add_up(r, c);
	return c->ways > 0 && manifest_is_ranked(c->contest) ? result_read_ranked(c) : ST_OK;
}

/* --- the whole election ---------------------------------------------------------------------- */

static enum status count_contests(struct result *r, bool with_removed)
{
	enum status st = result_begin_contests(r);

	r->groups = alloc_zero(election_tally(r->election)->groups_len, sizeof(*r->groups));
	if (st != ST_OK || r->groups == NULL)
		return ST_NO_MEMORY;
	memcpy(r->lot.election_id, r->manifest->election_id, ELECTION_ID_BYTES);
	r->lot.seed = election_lot_seed(r->election, &r->lot.seed_len);
	read_groups(r);
	for (uint16_t i = 0; st == ST_OK && i < r->contests_len; i++)
		st = read_contest(r, &r->contests[i], with_removed);
	return st == ST_OK ? result_count_all(r) : st;
}

/* Is it a lot that is applied before all other decisions (protocol.md 8.10)? */
static bool comes_first(const struct result *r, const struct election_notice *d)
{
	return d->kind == DECISION_LOT && d->contest < r->contests_len && d->option != AMEND_WHOLE &&
	       !result_decides_in_order(&r->contests[d->contest]) &&
	       result_rules_apply_lots(&r->contests[d->contest]);
}

static enum status apply_decisions(struct result *r)
{
	struct election_notice d;
	enum status st = ST_OK;

	for (size_t i = 0; election_decision_at(r->election, i, 0, &d); i++)
		if (comes_first(r, &d))
			result_apply_lot(&r->contests[d.contest], d.option);
	for (size_t i = 0; st == ST_OK && election_decision_at(r->election, i, 0, &d); i++) {
		struct result_run_off source = { (uint32_t)i + 1, .has_election = d.run_off != NULL };

		if (d.run_off != NULL)
			memcpy(source.election, d.run_off, ELECTION_ID_BYTES);
		st = d.kind == DECISION_RUN_OFF ?
		         result_decide_run_off(r, d.contest, d.option, &source) :
		         result_decide(r, comes_first(r, &d) ? DECISION_OTHER : (enum decision_kind)d.kind,
		                       d.contest, d.option);
	}
	return st;
}

/* outcomes.md 1.6 and slate.md 3.7: counts everything again, if a removal has lowered a base. */
static enum status compare_removals(struct result *r)
{
	struct result *other;
	bool is_needed = false;
	enum status st;

	for (const struct result_contest *c = r->contests; c < r->contests + r->contests_len; c++)
		is_needed |= c->roll[0][0] != c->roll[0][1] || c->roll[1][0] != c->roll[1][1];
	if (!is_needed || (other = malloc(sizeof(*other))) == NULL)
		return is_needed ? ST_NO_MEMORY : ST_OK;
	*other = (struct result){ .election = r->election,
		                      .manifest = r->manifest,
		                      .statements = r->statements };
	if ((st = count_contests(other, true)) == ST_OK)
		st = apply_decisions(other);
	if (st == ST_OK)
		result_compare(r, other);
	result_free(other);
	return st;
}

enum status result_new(struct result **out, const struct election *e, bool is_provisional)
{
	const enum status st = result_new_with(out, e, election_statements_seen(e));

	if (st == ST_OK)
		(*out)->is_provisional = is_provisional;
	return st;
}

enum status result_new_with(struct result **out, const struct election *e, unsigned int statements)
{
	struct result *r = alloc_zero(1, sizeof(*r));
	struct election_day day;

	*out = NULL;
	if (r == NULL)
		return ST_NO_MEMORY;
	r->election = e;
	r->manifest = election_manifest(e);
	r->statements = statements;
	r->end_time = (uint32_t)election_end_time(e);
	election_summary(e, &r->sum);
	r->is_weighted = r->sum.voters_weight != r->sum.voters;
	election_late_voters(e, &r->late);
	election_day(e, &day);
	r->removed = day.card_changes[CARD_REMOVED - 1];
	r->papers_received = day.papers_received;
	r->papers_entered = day.papers_entered;
	r->members_close = day.members_close;
	r->may_tell_weight = view_voted_weight(e, &r->voted_weight);
	if ((election_phase(e) == PHASE_FINAL && count_contests(r, false) != ST_OK) ||
	    apply_decisions(r) != ST_OK || (r->removed > 0 && compare_removals(r) != ST_OK)) {
		result_free(r);
		return ST_NO_MEMORY;
	}
	*out = r;
	return ST_OK;
}

void result_free(struct result *r)
{
	if (r == NULL)
		return;
	for (struct result_contest *c = r->contests; c != NULL && c < r->contests + r->posts_len; c++) {
		for (struct result_contest *old; (old = c->previous) != NULL; free(old)) {
			c->previous = old->previous;
			count_free(&old->count);
		}
		count_free(&c->count);
		free(c->piles);
	}
	free(r->contests);
	free(r->groups);
	free(r);
}
