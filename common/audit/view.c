/*
 * view.c: builds result tables, and decides which of their numbers can be shown without endangering
 * ballot secrecy.
 */
#include "common/audit/view.h"

#include "common/define/roll.h"

#include <string.h>

/* Returns the group in which a district's ballots were counted, or MANIFEST_NONE if the district
 * does not have this contest. */
static uint16_t group_of(const struct tally *t, uint16_t contest, uint16_t unit)
{
	size_t low = 0, high = t->members_len;

	while (low < high) {                /* members are sorted by contest, then district */
		size_t mid = (low + high) / 2;
		const struct tally_member *m = &t->members[mid];

		if (m->contest < contest || (m->contest == contest && m->unit < unit))
			low = mid + 1;
		else
			high = mid;
	}
	return low < t->members_len && t->members[low].contest == contest &&
	       t->members[low].unit == unit ? t->members[low].group : MANIFEST_NONE;
}

/* Does every district in group a also belong to group b?  There may be thousands of groups, so a's
 * own district is tested first: it usually settles the question. */
static bool is_within(const struct election *e, uint16_t a, uint16_t b)
{
	const struct tally *t = election_tally(e);
	const uint16_t one = t->groups[a].contest, other = t->groups[b].contest;
	const uint16_t home = t->groups[a].unit;

	if (group_of(t, one, home) == a && group_of(t, other, home) != b)
		return false;
	for (uint16_t u = 0; u < election_manifest(e)->units_len; u++)
		if (group_of(t, one, u) == a && group_of(t, other, u) != b)
			return false;
	return true;
}

/* Does one group contain the other, plus at least one but fewer than publish_min ballots? Showing
 * both sizes would reveal that small difference. */
static bool differ_by_few(const struct election *e, uint16_t a, uint16_t b)
{
	const struct tally_group *groups = election_tally(e)->groups;
	uint32_t less = groups[a].ballots, more = groups[b].ballots;

	if (less > more)
		return differ_by_few(e, b, a);
	return more > less && more - less < election_manifest(e)->publish_min && is_within(e, a, b);
}

bool view_shows_size(const struct election *e, uint32_t live, uint16_t group)
{
	const struct tally *t = election_tally(e);
	uint32_t ballots = t->groups[group].ballots, min = election_manifest(e)->publish_min;

	if (ballots < min || (ballots != live && live - ballots < min))
		return false;
	for (uint16_t g = 0; g < t->groups_len; g++)
		if (differ_by_few(e, group, g))
			return false;
	return true;
}

uint16_t view_first(const struct manifest_contest *c)
{
	return c->blank ? 1 : 0;
}

/* Returns the base of the percentages, or 0 if it must be hidden.  With points, or one choice per
 * ballot, the base is the sum of the published counts and reveals nothing new. */
static uint64_t percent_base(const struct view *v)
{
	const struct manifest_contest *c = v->contest;
	uint64_t sum = 0;

	for (uint16_t i = view_first(c); i < c->ciphertexts_len; i++)
		sum += v->counts[i];
	/* A "compared" contest is counted by Schulze or Borda. */
	if (manifest_has_points(c) || c->max == 1 ||
	    (manifest_is_ranked(c) && !manifest_is_compared(c)))       /* one ranking per ballot */
		return sum;
	return v->is_told ? v->power - (c->blank ? v->counts[0] : 0) : 0;
}

unsigned int view_make(struct view out[static 2], const struct election *e, uint32_t live,
                       uint16_t group)
{
	const struct tally_group *g = &election_tally(e)->groups[group];
	const struct manifest_contest *c = &election_manifest(e)->contests[g->contest];
	unsigned int len = c->count == COUNT_BOTH ? 2 : 1;
	const uint64_t *counts;
	uint32_t counts_len;

	counts = election_result(e, &counts_len);
	if (g->withheld || counts == NULL)
		return 0;
	for (unsigned int i = 0; i < len; i++) {
		bool is_weighted = c->count == COUNT_WEIGHT || i == 1;

		out[i] = (struct view){
			.group = group, .contest = c, .is_weighted = is_weighted,
			.counts = counts + g->first + (size_t)i * c->ciphertexts_len,
			.is_told = view_shows_size(e, live, group),
			.decimals = is_weighted ? c->weight_decimals : 0,
			.ballots = g->ballots, .weight = g->weight,
			.power = is_weighted ? g->weight : g->ballots,
		};
		out[i].whole = percent_base(&out[i]);
	}
	return len;
}

void view_begin_total(struct view *total, uint64_t *counts, const struct view *first)
{
	memcpy(counts, first->counts, first->contest->ciphertexts_len * sizeof(*counts));
	*total = *first;
	total->counts = counts;
}

void view_add(struct view *total, uint64_t *counts, const struct view *v)
{
	for (uint16_t slot = 0; slot < v->contest->ciphertexts_len; slot++)
		counts[slot] += v->counts[slot];
	total->group = MANIFEST_NONE;
	total->is_told = total->is_told && v->is_told;   /* the total would reveal a hidden size */
	total->ballots += v->ballots;
	total->weight += v->weight;
	total->power += v->power;
	total->whole = percent_base(total);
}

bool view_voted_weight(const struct election *e, uint64_t *weight)
{
	const struct roll *roll = election_roll(e);
	uint32_t live = 0, min = election_manifest(e)->publish_min;
	struct ballot_record ballot;
	struct roll_entry voter;

	*weight = 0;
	for (uint32_t i = 0; roll != NULL && i < roll->count; i++) {
		if (election_find_voter(e, i, &ballot) != ST_OK)
			continue;
		roll_at(roll, i, &voter);
		*weight += voter.weight;
		live++;
	}
	return roll != NULL && live >= min &&
	       (live == roll_voters(roll) || roll_voters(roll) - live >= min);
}

/* An unnamed placeholder candidate is shown only if somebody voted for it. */
static bool is_shown(const struct view *v, uint16_t slot)
{
	const struct manifest_contest *c = v->contest;

	return v->counts[slot] > 0 || c->choices != c->options ||
	       slot < view_first(c) + manifest_named(c);
}

uint16_t view_order(const struct view *v, uint16_t out[static LIMIT_OPTIONS + 1])
{
	uint16_t len = 0;

	for (uint16_t slot = view_first(v->contest); slot < v->contest->ciphertexts_len; slot++) {
		uint16_t at = len;

		if (!is_shown(v, slot))
			continue;
		len++;
		for (; at > 0 && v->counts[out[at - 1]] < v->counts[slot]; at--)
			out[at] = out[at - 1];
		out[at] = slot;
	}
	return len;
}

bool view_unused(const struct view *v, uint64_t *left, uint64_t *of)
{
	const struct manifest_contest *c = v->contest;
	uint64_t blank = c->blank ? v->counts[0] : 0, given = 0;

	for (uint16_t i = c->blank ? 1 : 0; i < c->ciphertexts_len; i++)
		given += v->counts[i];
	*of = (v->power - blank) * c->max;
	*left = *of - given;
	return v->is_told && c->min < c->max && !manifest_is_ranked(c) && *of >= given;
}

unsigned int view_permille(uint64_t count, uint64_t whole)
{
	return whole == 0 ? 0 : (unsigned int)((double)count * 1000.0 / (double)whole + 0.5);
}

unsigned int view_share(const struct view *v, uint64_t count)
{
	return view_permille(count, v->whole);
}

bool view_is_unpublished(const struct audit *of, const struct ballot_record *ballot)
{
	const struct tally *t = election_tally(of->election);
	struct roll_entry voter;
	uint16_t unit;

	if (t == NULL)
		return false;
	roll_at(election_roll(of->election), ballot->voter, &voter);
	unit = of->manifest->styles[voter.style].unit;
	for (size_t i = 0; i < t->members_len; i++) {
		const struct tally_member *m = &t->members[i];

		if (m->unit == unit && !t->groups[m->group].withheld &&
		    manifest_style_contest(of->manifest, voter.style, m->contest) != NULL)
			return false;
	}
	return true;
}
