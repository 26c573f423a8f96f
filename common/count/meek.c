/*
 * meek.c: the single transferable vote by Meek's method (docs/spec/ranked.md 2.10 to 2.13).
 *
 * Ballots that pass through the same sequence of elected options share a node of a tree, so a round
 * divides once for each node and not for each ballot. A pile's value is the index of its node.
 */
#include "common/count/transfer.h"
#include "common/words/words.h"

#include <stdlib.h>

enum { ONE = 1000000, UPDATES_MAX = 500 };

/* Node 0 is the empty sequence, and every other node comes after its parent. */
struct node {
	uint32_t parent, child, sibling;
	uint32_t papers;             /* the ballots that begin with this sequence */
	uint32_t rest;               /* what is left of each after it */
	uint8_t option;              /* the last of the sequence */
};

struct meek {
	struct transfer t;
	uint64_t elected;
	unsigned int updates_left;   /* before somebody must be eliminated */
	struct node *node;
	uint32_t len, capacity;
};

static enum status add_node(struct meek *m, struct node node)
{
	if (m->len == m->capacity) {
		struct node *more = realloc(m->node, (2 * (size_t)m->len + 1) * sizeof(*more));

		if (more == NULL)
			return ST_NO_MEMORY;
		m->node = more;
		m->capacity = 2 * m->len + 1;
	}
	m->node[m->len++] = node;
	return ST_OK;
}

/* Adds the elected option that holds the pile to the pile's sequence. */
static enum status descend(struct meek *m, struct count_pile *p)
{
	const uint32_t first = m->node[p->value].child;
	uint32_t at = first;

	while (at != 0 && m->node[at].option != p->at)
		at = m->node[at].sibling;
	if (at == 0) {
		if (add_node(m, (struct node){ p->value, .sibling = first, .option = p->at }) != ST_OK)
			return ST_NO_MEMORY;
		m->node[p->value].child = at = m->len - 1;
	}
	m->node[at].papers += p->papers;
	p->value = at;
	return ST_OK;
}

static enum status move_piles(struct meek *m)
{
	const struct count_input *in = m->t.in;

	for (struct count_pile *p = in->piles; p < in->piles + in->piles_len; p++)
		while (p->at != COUNT_NOBODY && !count_has(m->t.continuing, p->at)) {
			if (count_has(m->elected, p->at) && descend(m, p) != ST_OK)
				return ST_NO_MEMORY;
			transfer_advance(p, m->t.continuing | m->elected);
		}
	return ST_OK;
}

/* 2.11, and the quota of 2.12. */
static void count_votes(struct meek *m)
{
	const struct count_input *in = m->t.in;
	struct count_round *now = &m->t.now;
	uint64_t sum = 0;

	for (unsigned int i = 0; i < in->options; i++) {
		now->votes[i] = 0;
		if (!count_has(m->elected, i))
			now->keep[i] = count_has(m->t.continuing, i) ? ONE : 0;
	}
	for (struct node *n = m->node + 1; n < m->node + m->len; n++) {
		const uint64_t value = m->node[n->parent].rest, keep = now->keep[n->option];

		now->votes[n->option] += n->papers * value * keep / ONE;
		n->rest = (uint32_t)(value * (ONE - keep) / ONE);
	}
	for (const struct count_pile *p = in->piles; p < in->piles + in->piles_len; p++)
		if (p->at != COUNT_NOBODY)
			now->votes[p->at] += (uint64_t)p->papers * m->node[p->value].rest;
	for (unsigned int i = 0; i < in->options; i++)
		sum += now->votes[i];
	now->quota = sum / (in->outcome->seats + 1) + 1;
}

/* Step 1 of 2.13. The sets that qualify are nested, so their union is the largest. */
static uint64_t find_losers(const struct transfer *t, uint64_t above)
{
	const uint64_t *votes = t->now.votes, unprotected = t->continuing & ~t->out->protected;
	const int seats = (int)transfer_free_seats(t);
	const uint64_t counted = t->needs_approval ? ~t->reopen : UINT64_MAX; /* protocol.md E4 */
	uint64_t losers = 0;

	for (unsigned int next = 0; next < t->in->options; next++) {
		const uint64_t staying = transfer_reaching(t, unprotected, votes[next]);
		const uint64_t lower = unprotected & ~staying;
		uint64_t sum = 0;

		if (!count_has(staying, next) || __builtin_popcountll(staying & counted) < seats)
			continue;
		for (unsigned int i = 0; i < t->in->options; i++)
			if (count_has(lower | above, i))
				sum += votes[i] - (count_has(above, i) ? t->now.quota : 0);
		losers |= sum < votes[next] ? lower : 0;
	}
	return losers;
}

/* Step 3 of 2.13. Returns whether a keep factor changed. */
static bool update(struct count_round *now, uint64_t above)
{
	bool has_changed = false;

	for (now->surplus = above; above != 0; above &= above - 1) {
		const int i = __builtin_ctzll(above);
		const uint64_t keep = (now->keep[i] * now->quota + now->votes[i] - 1) / now->votes[i];

		has_changed |= keep != now->keep[i];
		now->keep[i] = (uint32_t)keep;
	}
	return has_changed;
}

/* 2.13: eliminates the options that cannot catch up even with all surpluses. Otherwise it lowers
 * the winners' keep factors, or eliminates the last option once that changes nothing. */
static enum status begin_round(struct meek *m)
{
	struct transfer *t = &m->t;
	const uint64_t above = transfer_reaching(t, m->elected, t->now.quota + 1);
	const uint64_t losers = transfer_eliminates_singly(t) ? 0 : find_losers(t, above);

	if (losers != 0 || above == 0 || m->updates_left == 0) {
		transfer_eliminate(t, losers != 0 ? losers : transfer_pick_loser(t));
		m->updates_left = UPDATES_MAX;
	} else {
		m->updates_left = update(&t->now, above) ? m->updates_left - 1 : 0;
	}
	return move_piles(m);
}

static enum status meek_count(struct count *out, const struct count_input *in)
{
	struct meek m = { .updates_left = UPDATES_MAX };
	enum status st = add_node(&m, (struct node){ .rest = ONE });

	transfer_begin(&m.t, out, in, ONE);
	while (st == ST_OK && m.t.seats > 0) {
		count_votes(&m);
		transfer_elect_round(&m.t, m.updates_left > 0);
		m.elected |= m.t.now.elected;
		if ((st = transfer_record(&m.t)) == ST_OK && m.t.seats > 0)
			st = begin_round(&m);
	}
	free(m.node);
	return st;
}

COUNT_RULE(meek, PROPERTY_SYMMETRY | PROPERTY_MAJORITY | PROPERTY_DROOP | PROPERTY_CONDORCET_LOSER,
           .encoding = ENCODING_RANKINGS, .first_format = 6, .caps_format = 6, .decimals = 6,
           .nist = "rcv", .reopens_one_seat = true, .has_keep_factors = true,
           .title = WORDS("Fair shares (Meek STV)"),
           .summary = WORDS("Members rank the choices. Spare votes pass on, and all ballots are "
                            "counted again in each round."),
           .sentence = WORDS("Each winner keeps only the share of a vote that they need, and the "
                             "rest goes to the next choice (Meek STV)."));
