/*
 * stv.c: the single transferable vote by the Scottish rules (docs/spec/ranked.md §2). A pile's
 * value is that of each of its ballots.
 */
#include "common/count/transfer.h"
#include "common/words/words.h"

enum { ONE = 100000 };

static void add_pile(struct transfer *t, struct count_pile *p, uint64_t value)
{
	p->value = (uint32_t)value;
	if (p->at != COUNT_NOBODY)
		t->now.votes[p->at] += p->papers * value;
}

/* Transfers an option's surplus (2.5), or all its ballots if it is eliminated (2.6). */
static void move_ballots(struct transfer *t, uint8_t from)
{
	const uint64_t all = t->now.votes[from], kept = t->now.surplus != 0 ? t->now.quota : 0;
	const bool stays = count_has(t->continuing, from);   /* re-open nominations took a seat */

	t->now.votes[from] = stays ? 0 : kept;
	t->now.set_aside += stays ? kept : 0;
	for (struct count_pile *p = t->in->piles; p < t->in->piles + t->in->piles_len; p++) {
		if (p->at != from)
			continue;
		if (!stays)
			transfer_advance(p, t->continuing);
		add_pile(t, p, kept > 0 ? (all - kept) * p->value / all : p->value);
	}
	if (stays && t->in->outcome->is_format7)
		t->now.votes[from] = all - kept;   /* 8.3 */
}

static void begin_stage(struct transfer *t)
{
	const uint64_t above = transfer_reaching(t, UINT64_MAX, t->now.quota + 1);
	const uint64_t reopened = transfer_reaching(t, t->continuing, t->now.quota);

	if (reopened != 0)
		t->now.surplus = reopened;
	else if (above != 0)
		t->now.surplus = transfer_pick(t, above, true);
	else
		transfer_eliminate(t, transfer_pick_loser(t));
	move_ballots(t, count_source(&t->now));
}

/* 2.4, and protocol.md D2. */
static void elect_before_format7(struct transfer *t)
{
	const struct outcome_rule *rule = t->in->outcome;
	const uint64_t reopen = t->continuing & (uint64_t)rule->has_reopen << rule->reopen;
	const uint64_t above = transfer_reaching(t, UINT64_MAX, t->now.quota + 1);

	transfer_elect(t, transfer_reaching(t, t->continuing, t->now.quota));
	t->continuing |= reopen;
	if (reopen == 0 || (above == 0 && (t->now.elected & reopen) == 0))
		transfer_elect(t, t->continuing);
}

static enum status stv_count(struct count *out, const struct count_input *in)
{
	enum status st = ST_OK;
	struct transfer t;

	transfer_begin(&t, out, in, ONE);
	t.now.quota = (uint64_t)(out->papers / (t.seats + 1) + 1) * ONE;
	for (size_t i = 0; i < in->piles_len; i++)
		add_pile(&t, &in->piles[i], ONE);
	while (st == ST_OK && t.seats > 0) {
		if (out->rounds_len > 0)
			begin_stage(&t);
		if (in->outcome->is_format7)
			transfer_elect_round(&t, true);
		else
			elect_before_format7(&t);
		st = transfer_record(&t);
	}
	return st;
}

COUNT_RULE(stv, PROPERTY_SYMMETRY | PROPERTY_MAJORITY | PROPERTY_DROOP | PROPERTY_CONDORCET_LOSER,
           .encoding = ENCODING_RANKINGS, .first_format = 3, .caps_format = 6, .decimals = 5,
           .nist = "rcv", .title = WORDS("Fair shares (single transferable vote)"),
           .summary = WORDS("Members rank the choices. Spare votes pass to their next choice."),
           .sentence = WORDS("A winner's surplus votes, and those of eliminated candidates, go to "
                             "the next choice (single transferable vote)."));
