/*
 * transfer.c: the steps that Scottish and Meek STV have in common (docs/spec/ranked.md §2).
 */
#include "common/count/transfer.h"

#include "crypto/hash.h"

#include <stdlib.h>
#include <string.h>

void transfer_advance(struct count_pile *p, uint64_t set)
{
	while (p->next < p->ranking.len && !count_has(set, p->ranking.option[p->next]))
		p->next++;
	p->at = p->next < p->ranking.len ? p->ranking.option[p->next++] : COUNT_NOBODY;
}

/* 8.5: returns the options that more ballots rank above re-open nominations than below it. */
static uint64_t find_beating(const struct count_input *in)
{
	int64_t above[RANKING_OPTIONS_MAX] = { 0 }, with_reopen = 0;
	uint64_t set = 0;

	for (const struct count_pile *p = in->piles; p < in->piles + in->piles_len; p++) {
		const uint8_t *first = p->ranking.option;
		const uint8_t *reopen = memchr(first, in->outcome->reopen, p->ranking.len);

		/* A ballot that ranks it counts against everybody, so those above it get that back. */
		with_reopen += reopen != NULL ? p->papers : 0;
		for (const uint8_t *at = first; at < first + p->ranking.len && at != reopen; at++)
			above[*at] += (int64_t)p->papers * (reopen != NULL ? 2 : 1);
	}
	for (unsigned int i = 0; i < in->options; i++)
		set |= (uint64_t)(above[i] > with_reopen) << i;
	return set;
}

void transfer_begin(struct transfer *t, struct count *out, const struct count_input *in,
                    uint32_t one)
{
	*t = (struct transfer){ .out = out, .in = in };
	out->one = one;
	for (unsigned int i = 0; i < in->options; i++)
		t->continuing |= (uint64_t)!in->withdrawn[i] << i;
	t->continuing &= ~out->passed_over;
	if (in->outcome->is_format7 && in->outcome->has_reopen)
		t->reopen = UINT64_C(1) << in->outcome->reopen;
	t->needs_approval = in->outcome->is_format8 && (t->continuing & t->reopen) != 0;
	if (t->needs_approval)
		out->beats_reopen = find_beating(in);
	for (size_t i = 0; i < in->piles_len; i++) {
		in->piles[i].value = in->piles[i].next = 0;
		transfer_advance(&in->piles[i], t->continuing);
		out->papers += in->piles[i].at == COUNT_NOBODY ? 0 : in->piles[i].papers;
	}
	t->seats = out->papers > 0 || out->earlier_len > 0 || out->protected != 0 ?
	           in->outcome->seats : 0;
}

uint64_t transfer_reaching(const struct transfer *t, uint64_t set, uint64_t votes)
{
	uint64_t those = 0;

	for (unsigned int i = 0; i < t->in->options; i++)
		those |= (uint64_t)(t->now.votes[i] >= votes) << i;
	return those & set;
}

/* Returns the options of the set that have the most votes, or the fewest. */
static uint64_t narrow(uint64_t set, const uint64_t *votes, bool is_most)
{
	uint64_t best = votes[__builtin_ctzll(set)], those = 0;

	for (unsigned int i = 0; i < RANKING_OPTIONS_MAX; i++)
		if (count_has(set, i) && (is_most ? votes[i] > best : votes[i] < best))
			best = votes[i];
	for (unsigned int i = 0; i < RANKING_OPTIONS_MAX; i++)
		those |= (uint64_t)(votes[i] == best) << i;
	return those & set;
}

static uint64_t draw_lot(const struct count_lot *lot, uint64_t set, uint32_t stage)
{
	uint8_t least[HASH256_BYTES], own[HASH256_BYTES];
	uint64_t drawn = 0;
	struct hash h;

	for (uint32_t i = 0; i < RANKING_OPTIONS_MAX; i++) {
		if (!count_has(set, i))
			continue;
		hash256_purpose(&h, "lot");
		hash_field(&h, lot->election_id, sizeof(lot->election_id));
		hash_field(&h, lot->seed, lot->seed_len);
		hash_field_u32(&h, lot->contest);
		hash_field_u32(&h, stage);
		hash_field_u32(&h, i);
		hash256_final(&h, own);
		if (drawn == 0 || memcmp(own, least, sizeof(own)) < 0) {
			memcpy(least, own, sizeof(own));
			drawn = UINT64_C(1) << i;
		}
	}
	return drawn;
}

/* Narrows the set by this round and those before it. Returns the round that left one option, from
 * 1, or 0 if none did. */
static unsigned int look_back(const struct count *c, uint64_t *set, unsigned int round,
                              bool is_most)
{
	for (; round > 0; round--) {
		*set = narrow(*set, c->round[round - 1].votes, is_most);
		if (__builtin_popcountll(*set) == 1)
			break;
	}
	return round;
}

uint64_t transfer_pick(struct transfer *t, uint64_t set, bool is_most)
{
	set = narrow(set, t->now.votes, is_most);
	if (__builtin_popcountll(set) == 1)
		return set;
	t->now.tied = set;
	t->now.tie_round = look_back(t->out, &set, t->out->rounds_len, is_most);
	return draw_lot(&t->in->lot, set, t->out->rounds_len + 1);
}

/* 8.5: returns the continuing candidates who are not approved. */
static uint64_t find_unapproved(const struct transfer *t)
{
	const struct count *c = t->out;
	const uint64_t quota = c->rounds_len > 0 ? c->round[0].quota : t->now.quota;
	/* With at most 40 seats, this is far below the quota. */
	const uint64_t allowance = (uint64_t)c->papers * (t->in->outcome->seats - t->seats) *
	                           (c->one / 100000);
	const uint64_t approved = c->protected | c->beats_reopen |
	                          transfer_reaching(t, UINT64_MAX, quota - allowance);

	return t->needs_approval ? t->continuing & ~t->reopen & ~approved : 0;
}

/* Do the rules of formats 8 and 9 apply (protocol.md E4, E5)? */
static bool approves_last(const struct transfer *t)
{
	return t->needs_approval && !t->in->outcome->is_format10;
}

/* protocol.md E5: are there seats for all continuing candidates, who now need only approval? */
static bool is_ending(const struct transfer *t)
{
	return approves_last(t) && __builtin_popcountll(t->continuing & ~t->reopen) <= (int)t->seats;
}

bool transfer_eliminates_singly(const struct transfer *t)
{
	return t->in->outcome->is_format10 ? (t->continuing & t->reopen) != 0 : is_ending(t);
}

uint64_t transfer_pick_loser(struct transfer *t)
{
	const uint64_t unprotected = t->continuing & ~t->out->protected;
	uint64_t lowest, loser;

	if (!transfer_eliminates_singly(t)) {
		lowest = narrow(unprotected, t->now.votes, false);
		return transfer_pick(t, lowest == t->reopen ? lowest : lowest & ~t->reopen, false);
	}
	if (find_unapproved(t) == 0)
		return t->reopen;
	loser = transfer_pick(t, find_unapproved(t), false);
	t->out->rejected |= loser;
	return loser;
}

unsigned int transfer_free_seats(const struct transfer *t)
{
	return t->seats - (unsigned int)__builtin_popcountll(t->continuing & t->out->protected);
}

void transfer_eliminate(struct transfer *t, uint64_t set)
{
	t->now.eliminated = set;
	t->continuing &= ~set;
}

void transfer_elect(struct transfer *t, uint64_t set)
{
	if (__builtin_popcountll(set) > (int)t->seats)
		return;
	t->seats -= (unsigned int)__builtin_popcountll(set);
	t->now.elected |= set;
	t->continuing &= ~set;
}

/* 7.3: returns the first options of a non-empty set, which only the lot can separate. `votes` are
 * those of a round, and `before` is the number of rounds before it. */
static uint64_t find_leaders(const struct transfer *t, uint64_t set, const uint64_t *votes,
                             unsigned int before)
{
	set = narrow(set, votes, true);
	if ((set & t->reopen) != 0)
		return t->reopen;
	(void)look_back(t->out, &set, before, true);   /* only the narrowed set matters */
	return set;
}

static void end_count(struct transfer *t)
{
	transfer_elect(t, t->continuing & t->out->protected);
	t->seats = 0;
}

/* Steps 1 and 2 of 7.2. */
static void elect_by_quota(struct transfer *t)
{
	uint64_t set = transfer_reaching(t, t->continuing, t->now.quota), equals = 0;

	if (approves_last(t) && t->in->outcome->seats == 1)
		set &= ~find_unapproved(t); /* protocol.md E4 */
	if (__builtin_popcountll(set) > (int)t->seats)
		return;
	transfer_elect(t, set & t->out->protected);
	for (set &= ~t->out->protected; set != 0 && transfer_free_seats(t) > 0;) {
		uint64_t next;

		equals = find_leaders(t, set, t->now.votes, t->out->rounds_len);
		next = draw_lot(&t->in->lot, equals, 0);
		transfer_elect(t, next);
		set &= ~next;
		t->continuing |= next & t->reopen;
		if (next == t->reopen && t->in->outcome->no_further_places)
			end_count(t);
	}
	t->out->placed_by_lot |= set & equals;   /* the lot gave the last free seat to another */
}

/* Would electing all continuing options exceed a cap? Their order then decides a seat. */
static bool would_exceed_cap(const struct transfer *t)
{
	const struct outcome_rule *rule = t->in->outcome;

	for (uint16_t k = 0; rule->is_format7 && k < rule->categories_len; k++) {
		uint32_t held = 0;

		for (unsigned int i = 0; i < t->in->options; i++)
			held += rule->categories[k].has[i] &&
			        (t->out->elected_in[i] > 0 || count_has(t->continuing | t->now.elected, i));
		if (held > rule->categories[k].max)
			return true;
	}
	return false;
}

void transfer_elect_round(struct transfer *t, bool may_transfer)
{
	bool has_surplus;

	elect_by_quota(t);
	has_surplus = may_transfer && transfer_reaching(t, ~t->continuing, t->now.quota + 1) != 0;
	if (approves_last(t)) {
		if (!has_surplus && (t->now.elected & t->reopen) == 0 && find_unapproved(t) == 0)
			transfer_elect(t, t->continuing & ~t->reopen); /* protocol.md E5 */
	} else if ((t->continuing & t->reopen) == 0 && !(has_surplus && would_exceed_cap(t))) {
		transfer_elect(t, t->continuing);
	}
	if (transfer_free_seats(t) == 0 || (t->continuing & ~t->out->protected & ~t->reopen) == 0)
		end_count(t);
}

static void place_next(struct count *c, uint64_t *placed, unsigned int option)
{
	*placed |= UINT64_C(1) << option;
	c->place[option] = (uint8_t)__builtin_popcountll(*placed);
}

/* Gives the next places to those of the set that have none, by their votes up to this round. */
static void place_set(struct transfer *t, uint64_t *placed, uint64_t set, unsigned int round)
{
	for (uint64_t equals = 0; (set &= ~*placed) != 0;) {
		const uint64_t best = find_leaders(t, set, t->out->round[round - 1].votes, round - 1);
		const uint64_t next = draw_lot(&t->in->lot, best, 0);

		t->out->placed_by_lot |= next & equals;
		equals = best;
		place_next(t->out, placed, (unsigned int)__builtin_ctzll(next));
	}
}

/* Gives the next places to the set, in the order of the previous count, or of the options. */
static void place_as_before(struct count *c, uint64_t *placed, uint64_t set)
{
	for (unsigned int place = 1; set != 0 && place <= RANKING_OPTIONS_MAX; place++) {
		const uint8_t option = c->earlier_len == 0 ? (uint8_t)(place - 1) :
		                       count_option_at(&c->earlier[c->earlier_len - 1], place);

		if (option != COUNT_NOBODY && count_has(set, option))
			place_next(c, placed, option);
	}
}

/* 7.4, 9.4: orders the options: the protected, the elected by round, the continuing, the eliminated
 * from the last round back, and those passed over. */
static void place_all(struct transfer *t)
{
	struct count *c = t->out;
	uint64_t placed = 0;

	place_as_before(c, &placed, c->protected);
	for (unsigned int s = 1; s <= c->rounds_len; s++)
		place_set(t, &placed, c->round[s - 1].elected, s);
	place_set(t, &placed, t->continuing, c->rounds_len);
	for (unsigned int s = c->rounds_len; s > 0; s--)
		place_set(t, &placed, c->round[s - 1].eliminated, s);
	place_as_before(c, &placed, c->passed_over);
}

enum status transfer_record(struct transfer *t)
{
	struct count *c = t->out;
	struct count_round *now = &t->now, *all = realloc(c->round, (c->rounds_len + 1) * sizeof(*all));

	if (all == NULL)
		return ST_NO_MEMORY;
	c->round = all;
	now->exhausted = (uint64_t)c->papers * c->one - now->set_aside;
	for (unsigned int i = 0; i < t->in->options; i++) {
		now->exhausted -= now->votes[i];
		if (count_has(now->elected, i) && c->elected_in[i] == 0)
			c->elected_in[i] = c->rounds_len + 1;
		if (count_has(now->eliminated, i))
			c->eliminated_in[i] = c->rounds_len + 1;
	}
	all[c->rounds_len++] = *now;
	now->eliminated = now->surplus = now->tied = now->elected = now->tie_round = 0;
	t->seats = t->continuing == 0 ? 0 : t->seats;
	if (t->seats == 0)
		place_all(t);
	return ST_OK;
}
