/*
 * result_doubt.c: turns a result and its roll into the numbers that doubt.c needs.
 */
#include "common/audit/result_doubt.h"

#include "common/audit/hall.h"
#include "common/audit/result_count.h"
#include "common/count/doubt.h"
#include "common/define/roll.h"

struct place {
	bool is_doubtful, is_removed, has_ballot;
};

static struct place place_at(const struct election *e, uint32_t index, enum result_doubt which)
{
	const struct roll *roll = election_roll(e);
	const bool is_late = result_is_late(roll, index), is_paper = roll_is_paper(roll, index);
	const bool is_removed = roll_is_removed(roll, index);
	struct ballot_record ballot;

	return (struct place){
		.is_doubtful = which == RESULT_DOUBT_LATE   ? is_late :
		               which == RESULT_DOUBT_PAPERS ? is_paper :
		                                              which == RESULT_DOUBT_ALL &&
		                                                  (is_late || is_paper || is_removed),
		.is_removed = is_removed,
		.has_ballot = election_find_voter(e, index, &ballot) == ST_OK,
	};
}

static void add_place(struct doubt_members *m, struct place p, uint64_t weight)
{
	m->roll += p.is_removed ? 0 : weight;
	m->ballots += p.has_ballot ? weight : 0;
	if (!p.is_doubtful)
		return;
	m->doubtful += weight;
	m->removed += p.is_removed ? weight : 0;
	*(p.has_ballot ? &m->counted : &m->missing) += weight;
}

/* The archive does not show which places these members have, so they may or may not have voted. */
static void add_unidentified(struct doubt_members *m, uint64_t weight, uint64_t extra)
{
	m->extra = extra < m->ballots ? extra : m->ballots;
	weight = weight < m->roll ? weight : m->roll;
	m->doubtful += weight;
	m->counted += weight;
	m->missing += weight;
}

/* The members whose codes went astray. Before format 5, removals are only stated. */
static uint64_t count_misdirected(const struct result *r)
{
	const uint32_t *n = r->stated.count;

	return (uint64_t)n[STATED_REDIRECTED] + n[STATED_UNREACHED] + n[STATED_UNCONFIRMED] +
	       (n[STATED_REMOVED] > r->removed ? n[STATED_REMOVED] - r->removed : 0);
}

static void count_members(struct doubt_contest *d, const struct result_contest *c,
                          enum result_doubt which)
{
	const struct result *r = c->result;
	const struct roll *roll = election_roll(r->election);
	const uint32_t *n = r->stated.count;
	uint64_t stated = which != RESULT_DOUBT_ALL ? 0 :
	                                              count_misdirected(r) + n[STATED_PRINTED] +
	                                                  n[STATED_BLOCKED] + n[STATED_UNOPENED];
	struct hall_count hall;
	struct roll_entry entry;
	uint32_t heaviest = 0, extra = 0;

	if (which == RESULT_DOUBT_ALL || which == RESULT_DOUBT_SURPLUS) {
		hall_count(&hall, r->election);
		extra = hall_extra_ballots(&hall, c->index);
		stated += extra > 0 ? hall.lost : 0;
	}
	for (uint32_t i = 0; i < roll->count; i++) {
		const struct place p = place_at(r->election, i, which);

		roll_at(roll, i, &entry);
		if (roll_is_vacant(roll, i) ||
		    manifest_style_contest(r->manifest, entry.style, c->index) == NULL)
			continue;
		add_place(&d->heads, p, 1);
		add_place(&d->weight, p, entry.weight);
		heaviest = entry.weight > heaviest ? entry.weight : heaviest;
	}
	add_unidentified(&d->heads, stated, extra);
	add_unidentified(&d->weight, stated * heaviest, (uint64_t)extra * heaviest);
}

/* outcomes.md 10.8 */
static bool is_single_seat_ranking(const struct result_contest *c)
{
	return c->count.rounds_len > 0 && c->rule.seats == 1 && c->rule.categories_len == 0 &&
	       c->previous == NULL && c->waits_for == MANIFEST_NONE;
}

/* The winner's first-round votes less all others, or 0 unless that is a lead. */
static uint64_t first_round_lead(const struct result_contest *c)
{
	for (uint16_t i = 0; is_single_seat_ranking(c) && i < c->contest->options_len; i++)
		if (c->outcome.is_elected[i] && 2 * result_votes(c, 0, i) > c->count.papers)
			return 2 * result_votes(c, 0, i) - c->count.papers;
	return 0;
}

/* Do two candidates compete for one seat under STV? That margin is then the whole lead. */
static bool is_two_way_ranking(const struct result_contest *c)
{
	uint16_t order[LIMIT_OPTIONS];

	return is_single_seat_ranking(c) && !c->rule.has_reopen && result_order(c, 0, order) == 2;
}

/* slate.md 3.5: by votes alone, a new count elects those whom it protects anyway. */
static bool has_no_margin(const struct result_contest *c)
{
	return c->waits_for != MANIFEST_NONE ||
	       (c->previous != NULL && (manifest_is_ranked(c->contest) || c->rule.categories_len > 0));
}

/* outcomes.md 10.3, step 4, and 10.8. */
bool result_has_no_bound(const struct result_contest *c)
{
	return c->ways > 0 && !is_two_way_ranking(c) &&
	       (c->has_rounds || c->rule.has_reopen || c->rule.apportion.method != METHOD_NONE ||
	        has_no_margin(c));
}

/* All but the members. Without a `lead`, the answer is that of outcomes.md 10.3 alone. */
static struct doubt_contest describe(const struct result_contest *c, uint64_t lead)
{
	const struct manifest_contest *def = c->contest;
	struct doubt_contest d = {
		.ranked = def->rule,
		.is_order = def->rule == NULL && !def->has_outcome && def->max > 1,
		.options = def->options_len,
		.withdrawn = c->is_passed_over,
		.rule = c->has_outcome ? def->outcome : (struct outcome_rule){ .seats = 1 },
		.each_max = def->each_max,
		.counts_len = c->ways,
		.pairs = &c->pairs,
		.has_no_bound = has_no_margin(c),
		.first_round_lead = lead,
		.minimum = def->publish_small ? 0 : c->result->manifest->publish_min,
	};

	for (unsigned int w = 0; w < c->ways; w++) {
		const struct outcome_count n = result_totals(c, w);

		d.counts[w] = (struct doubt_count){ c->view[w].is_weighted, n.votes,
			                                n.ballots - n.valid,    n.decimals,
			                                n.not_voting,           n.absent };
	}
	return d;
}

/* outcomes.md 10.6: after a missed majority, do the same options stand in the run-off? */
static bool keeps_run_off(const struct result_contest *c, const struct doubt_contest *d)
{
	const bool has_doubt = d->heads.doubtful + d->heads.extra > 0;
	uint32_t places = 2 * c->rule.seats;
	uint16_t order[LIMIT_OPTIONS];

	if (!c->has_outcome || c->outcome.kind != OUTCOME_DECIDED || manifest_is_ranked(c->contest) ||
	    c->rule.categories_len > 0 || !manifest_allows_run_off(c->contest))
		return true;
	for (uint16_t i = 0; i < c->contest->options_len; i++)
		places -= c->outcome.is_elected[i];
	for (unsigned int w = 0; has_doubt && places > c->rule.seats && w < c->ways; w++) {
		const struct doubt_members *m = c->view[w].is_weighted ? &d->weight : &d->heads;

		if (result_order(c, w, order) > places &&
		    result_votes(c, w, order[places - 1]) - result_votes(c, w, order[places]) <=
		        (m->counted + m->extra + m->doubtful) * d->each_max)
			return false;
	}
	return true;
}

static bool is_unaffected(const struct result_contest *c, enum result_doubt which, uint64_t lead)
{
	struct doubt_contest d = describe(c, lead);

	count_members(&d, c, which);
	return c->state == RESULT_CALLED_OFF || (doubt_is_harmless(&d) && keeps_run_off(c, &d));
}

bool result_withstands(const struct result_contest *c, uint64_t more, uint64_t fewer)
{
	struct doubt_contest d = describe(c, first_round_lead(c));

	d.minimum = 0;
	d.heads = (struct doubt_members){ .roll = c->roll[0][0],
		                              .ballots = c->total[0].ballots,
		                              .doubtful = more + fewer,
		                              .counted = fewer,
		                              .missing = more };
	return doubt_is_harmless(&d) && keeps_run_off(c, &d);
}

bool result_doubt_is_unbounded(const struct result *r)
{
	return stated_has_losses(&r->stated) || r->stated.count[STATED_STOPPED] > 0 ||
	       r->stated.count[STATED_INTERRUPTED] > 0;
}

bool result_has_doubt(const struct result *r)
{
	return r->late.given > 0 || r->removed > 0 || r->papers_received > 0 ||
	       count_misdirected(r) > 0 || result_doubt_is_unbounded(r);
}

bool result_may_depend_on(const struct result *r, enum result_doubt which)
{
	if (which == RESULT_DOUBT_ALL && result_doubt_is_unbounded(r))
		return true;
	for (uint16_t i = 0; i < r->contests_len; i++)
		if (!is_unaffected(&r->contests[i], which, 0))
			return true;
	return false;
}

bool result_own_count_is_safe(const struct result_contest *c)
{
	return c->contest->is_uncontested || is_unaffected(c, RESULT_DOUBT_ALL, first_round_lead(c));
}

bool result_contest_may_depend(const struct result_contest *c)
{
	const struct result *r = c->result;
	const uint64_t needed = result_depends_on(c);

	for (uint16_t i = 0; i < r->contests_len; i++)
		if (count_has(needed, i) &&
		    (result_doubt_is_unbounded(r) || !result_own_count_is_safe(&r->contests[i])))
			return true;
	return false;
}

bool result_surplus_may_decide(const struct result_contest *c)
{
	const struct result *r = c->result;
	const uint64_t needed = result_depends_on(c);

	for (const struct result_contest *x = r->contests; x < r->contests + r->contests_len; x++)
		if (count_has(needed, x->index) &&
		    !is_unaffected(x, RESULT_DOUBT_SURPLUS, first_round_lead(x)))
			return true;
	return false;
}
