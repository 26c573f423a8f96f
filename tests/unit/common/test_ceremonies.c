/*
 * test_ceremonies.c: explores every key ceremony with dishonest, silent and late trustees,
 * through to the count (protocol-ceremony.md, protocol.md §6).
 *
 * Trustees 1 to k < t are dishonest ("liars"). They may deal bad shares, stay silent, confirm
 * without checking, or complain about valid shares. An honest trustee may be late in any step.
 * Those present advance each step as early as the rules allow.  What must hold:
 *   - every confirmed trustee has a valid secret share;
 *   - if t honest trustees are left, and all have sent their complaint lists, they can decrypt;
 *   - t - 1 trustees never know the key, whatever complaints have published;
 *   - no punctual honest trustee is excluded, and the ceremony ends while t are left.
 *
 * In format 4 the election closes automatically, and its one contest is mixed.
 *
 * TRUSTEES=5 takes committees of up to five: tests/unit/full_ceremonies.  THRESHOLD=3 takes one t.
 */
#include "common/rules/mixing.h"
#include "common/rules/state.h"
#include "tests/unit/lib/acts.h"   /* town: an election in memory */
#include "tests/unit/lib/dkg_sim.h"
#include "tests/unit/lib/test.h"

#include <stdlib.h>
#include <string.h>

enum wrong {
	WRONG_CANNOT_OPEN,     /* a confirmed trustee has no valid share */
	WRONG_NO_RESULT,       /* t honest trustees are left, and cannot decrypt */
	WRONG_PUBLIC,          /* t - 1 trustees know the key, with what complaints have published */
	WRONG_EXCLUDED,        /* a punctual honest trustee was excluded */
	WRONG_NO_END,          /* honest trustees cannot end a step */
	WRONG_FALSE_LATE,      /* a late list that accuses an honest dealer was accepted */
	WRONG_TWICE,           /* a second list in one round was accepted */
	WRONGS
};

static const char *const WRONG_NAMES[WRONGS] = {
	"a confirmed trustee has no valid share", "t honest trustees cannot decrypt the tally",
	"t - 1 trustees know the key", "a punctual honest trustee is excluded",
	"honest trustees cannot end a step", "a late false complaint was accepted",
	"a trustee sent two lists",
};

/* The complaint lists that a trustee may send, in time or late. */
enum list { LIST_NONE, LIST_TRUE, LIST_CLEAN = LIST_TRUE, LIST_OF_ONE, LIST_OF_HONEST,
            LIST_OF_LIARS, LISTS };

/* One round in which all members have dealt. */
struct round {
	struct ceremony c;                             /* what is on the chain */
	struct dkg_sim_move list[LIMIT_TRUSTEES][LISTS]; /* signed when the complaint step began */
	trustee_set members;
	trustee_set opens;                             /* honest trustees with a valid share */
	trustee_set opens_without;   /* the exclusions for `opens`; all bits: unknown */
};

static struct {
	struct dkg_sim w;
	struct town *t;
	struct prng r;
	trustee_set liars;
	unsigned int threshold;
	unsigned long ceremonies;        /* ceremonies that gave a key or failed */
	unsigned long blocks;
	unsigned long counts;            /* elections that were held to the end */
	unsigned long undecided;         /* too few honest trustees, and no culprit is known */
	unsigned long found[WRONGS];
	bool rounds_seen[LIMIT_TRUSTEES + 1][LIMIT_TRUSTEES + 1];   /* honest ones left, liars left */
	bool counted[1u << 5][1u << 5];
} x;

static void explore_round(void);

/* --- sets ------------------------------------------------------------------------------------ */

static unsigned int size(trustee_set set)
{
	return (unsigned int)__builtin_popcount(set);
}

static trustee_set one(unsigned int trustee)
{
	return (trustee_set)(1u << (trustee - 1));
}

static trustee_set left(void)
{
	return town_everyone(x.t) & (trustee_set)~x.t->e->now.excluded;
}

static trustee_set honest(trustee_set set)
{
	return set & (trustee_set)~x.liars;
}

/* Removes the highest-numbered honest and dishonest members. Other choices are symmetric. */
static trustee_set without(trustee_set set, unsigned int honest_less, unsigned int liars_less)
{
	for (unsigned int i = x.t->n; i >= 1; i--) {
		unsigned int *less = trustee_in(x.liars, i) ? &liars_less : &honest_less;

		if (trustee_in(set, i) && *less > 0) {
			set &= (trustee_set)~one(i);
			(*less)--;
		}
	}
	return set;
}

static void found(enum wrong fault)
{
	if (x.found[fault]++ == 0)
		print_message("%s: %u of %u, liars 0x%x:%s\n", WRONG_NAMES[fault], x.threshold, x.t->n,
		              x.liars, x.w.trace);
}

/* --- transactions ----------------------------------------------------------------------------- */

typedef struct town_tx (*tx_maker)(unsigned int trustee, void *ctx);

static void submit_all(tx_maker make, void *ctx, trustee_set by, const char *what)
{
	struct dkg_sim_move moves[LIMIT_TRUSTEES], *list[LIMIT_TRUSTEES];
	size_t len = 0;

	for (unsigned int i = 1; i <= x.t->n; i++) {
		if (!trustee_in(by, i))
			continue;
		moves[len] = dkg_sim_move(make(i, ctx));
		list[len] = &moves[len];
		len++;
	}
	dkg_sim_trace(&x.w, " %s 0x%x;", what, by);
	assert_int_equal(dkg_sim_play(&x.w, list, len), ST_OK);
	for (size_t i = 0; i < len; i++)
		dkg_sim_move_free(&moves[i]);
}

static struct town_tx commit(unsigned int trustee, void *ctx)
{
	const struct ceremony *c = ctx;

	return town_message(x.t, TX_DKG_COMMIT, trustee, c->commit[trustee - 1], DKG_COMMIT_BYTES);
}

static struct town_tx deal(unsigned int trustee, void *ctx)
{
	static uint8_t bytes[8192];
	const struct ceremony *c = ctx;

	dkg_deal_encode(&c->p, bytes, &c->deal[trustee - 1]);
	return town_message(x.t, TX_DKG_DEAL, trustee, bytes, dkg_deal_len(&c->p));
}

/* The trustees in `by` end the step as early as they may. */
static enum status advance(trustee_set by)
{
	enum status st;

	assert_int_equal(x.t->e->now.phase <= PHASE_COMPLAIN, true);
	x.t->minutes = x.t->e->now.step_time + x.t->m->dkg_min_minutes;
	if (x.t->m->dkg_min_minutes > 0) {
		x.t->minutes--;
		assert_int_equal(dkg_sim_play_one(&x.w, town_phase(x.t, TX_ADVANCE, by)),
		                 size(by) < x.threshold ? ST_THRESHOLD : ST_EARLY);
		x.t->minutes++;
	}
	st = dkg_sim_play_one(&x.w, town_phase(x.t, TX_ADVANCE, by));
	dkg_sim_trace(&x.w, " advance 0x%x%s;", by, st == ST_OK ? "" : " refused");
	return st;
}

static void load(struct ceremony *c)
{
	memcpy(c->self, x.t->self, sizeof(c->self));
	c->p = x.t->e->now.params->dkg;
	ceremony_deal(c);
}

/* --- checking a finished key ------------------------------------------------------------------ */

/* Finds the trustees whose secret share is valid, as their own program would. */
static void check_shares(struct round *rd)
{
	const struct election_params *p = x.t->e->now.params;
	const struct dkg_deal *deals[DKG_MAX] = { NULL };

	if (rd->opens_without == x.t->e->now.excluded)
		return;
	rd->opens_without = x.t->e->now.excluded;
	rd->opens = 0;
	for (unsigned int i = 1; i <= x.t->n; i++)
		if (trustee_in(left() & rd->members, i))
			deals[i - 1] = &rd->c.deal[i - 1];
	for (unsigned int i = 1; i <= x.t->n; i++)
		if (deals[i - 1] != NULL &&
		    dkg_share_sum(&p->dkg, &x.t->share[i - 1], &x.t->self[i - 1], x.t->e->now.keys,
		                  deals) == ST_OK)
			rd->opens |= one(i);
}

/* A complaint publishes one value of a dealer's polynomial. If one trustee's values from all honest
 * dealers are public, then t - 1 colluding trustees can compute the key. */
static bool is_public(const struct round *rd)
{
	trustee_set shown = 0;
	struct dkg_complaint list[DKG_MAX];
	size_t count;

	for (unsigned int j = 1; j <= x.t->n; j++) {
		const struct params_blob *b = &x.t->e->now.complaint[j - 1];

		if (b->bytes == NULL)
			continue;
		assert_int_equal(dkg_complaints_decode(&rd->c.p, list, &count, b->bytes, b->len), ST_OK);
		for (size_t k = 0; k < count; k++)
			shown |= one(list[k].dealer);
	}
	return (honest(left() & rd->members) & (trustee_set)~shown) == 0;
}

static struct town_tx step(enum tx_type type, const unsigned int *signers)
{
	uint8_t bytes[4096];
	struct proposal p = { .tx = bytes };

	memcpy(p.election_id, x.t->m->election_id, sizeof(p.election_id));
	assert_int_equal(act_propose(x.t->e, type, bytes, sizeof(bytes), &p.tx_len), ST_OK);
	return acts_sign(x.t, &p, signers);
}

/* Nodes end voting unaided (protocol.md 7.18). In the first turn, only trustees in `by` mix. */
static void close_automatically_and_mix(trustee_set by)
{
	static const unsigned int nobody[] = { 0 };
	const trustee_set members = mixing_first(x.t->m, by);

	x.t->minutes = x.t->m->day.closes;
	assert_int_equal(dkg_sim_play_one(&x.w, step(TX_CLOSE, nobody)), ST_OK);
	assert_int_equal(dkg_sim_play_one(&x.w, acts_closing(x.t, NULL, 0)), ST_OK);
	x.t->minutes += x.t->m->day.finish_minutes;
	assert_int_equal(dkg_sim_play_one(&x.w, step(TX_END, nobody)), ST_OK);
	assert_int_equal(size(x.t->e->now.mixing.is.members & left()), x.threshold);
	while (!election_is_mixed(x.t->e)) {
		const bool is_here = trustee_in(by, mixing_next(x.t->e->now.params));

		assert_int_equal(dkg_sim_play_one(&x.w, is_here ? town_layer(x.t, 0) :
		                                  town_named_mixers(x.t, 1, members, members)), ST_OK);
	}
}

/* Casts one ballot, which t trustees in `by` decrypt. A liar's false share must be refused. */
static void count_with(trustee_set by)
{
	static const uint32_t ADA[] = { 1, 0 };   /* a vote for Ada, or a ranking of Ada alone */
	const bool is_mixed = manifest_has_mixed(x.t->m);
	const struct dkg_sim_mark mark = dkg_sim_save(&x.w);
	unsigned int signers[LIMIT_TRUSTEES + 1] = { 0 };
	unsigned int have = 0;
	const uint64_t *counts;
	uint32_t len;

	for (unsigned int i = 1; i <= x.t->n && have < x.threshold; i++)
		if (trustee_in(by, i))
			signers[have++] = i;
	assert_int_equal(dkg_sim_play_one(&x.w, town_roll(x.t, NULL, NULL, 1)), ST_OK);
	assert_int_equal(dkg_sim_play_one(&x.w, town_device(x.t, 0)), ST_OK);
	assert_int_equal(dkg_sim_play_one(&x.w, step(TX_OPEN, signers)), ST_OK);
	assert_int_equal(ballot_setup_new(&x.t->setup, x.t->m, &x.t->e->now.keys->y, 4), ST_OK);
	assert_int_equal(dkg_sim_play_one(&x.w, town_ballot(x.t, 0, 0, ADA, is_mixed ? 1 : 2)), ST_OK);
	if (is_mixed) {
		close_automatically_and_mix(by);
	} else {
		assert_int_equal(dkg_sim_play_one(&x.w, step(TX_CLOSE, signers)), ST_OK);
		x.t->minutes += x.t->m->day.finish_minutes;
		assert_int_equal(dkg_sim_play_one(&x.w, step(TX_END, signers)), ST_OK);
	}
	for (unsigned int i = 0; i < have; i++)
		assert_int_equal(dkg_sim_play_one(&x.w, town_share(x.t, signers[i])), ST_OK);
	assert_int_equal(dkg_sim_play_one(&x.w, step(TX_RESULT, signers)), ST_OK);
	counts = election_result(x.t->e, &len);
	assert_int_equal(len, is_mixed ? 0 : 2);
	counts += is_mixed ? 1 : 0;   /* first choices follow the blank ballots */
	assert_int_equal(counts[0], 1);
	assert_int_equal(counts[1], 0);
	ballot_setup_free(x.t->setup);
	x.t->setup = NULL;
	x.counts++;
	dkg_sim_undo(&x.w, &mark);
}

/* is_heard: every remaining honest trustee has sent its list, or can no longer send one. */
static void check_key(struct round *rd, bool is_heard)
{
	trustee_set said = election_confirmed(x.t->e), here = honest(left() & rd->members);

	check_shares(rd);
	if ((honest(said) & (trustee_set)~rd->opens) != 0)
		found(WRONG_CANNOT_OPEN);
	if (is_public(rd))
		found(WRONG_PUBLIC);
	x.ceremonies++;
	if (!is_heard)
		return;
	if (size(here) < x.threshold)
		x.undecided++;
	else if (size(here & rd->opens) < x.threshold)
		found(WRONG_NO_RESULT);
	else if (!x.counted[left()][said]) {
		x.counted[left()][said] = true;
		count_with(here & rd->opens);
	}
}

/* --- late lists ------------------------------------------------------------------------------ */

static void explore_late(struct round *rd, trustee_set silent, unsigned int from);

/* Continues the search after a step has ended or a late list has arrived. */
static void explore_outcome(struct round *rd, trustee_set silent, trustee_set spoke,
                            unsigned int from)
{
	const struct state_now *now = &x.t->e->now;

	if ((honest(spoke) & now->excluded) != 0)
		found(WRONG_EXCLUDED);
	if (now->phase == PHASE_ENROL && rd != NULL) {
		explore_late(rd, silent, from);
	} else if (now->phase == PHASE_FAILED) {
		assert_true(size(left()) < x.threshold);
		x.ceremonies++;
	} else {
		assert_int_equal(now->phase, PHASE_COMMIT);
		explore_round();
	}
}

static void play_late(struct round *rd, trustee_set silent, unsigned int i, enum list which)
{
	const struct dkg_sim_mark mark = dkg_sim_save(&x.w);
	struct dkg_sim_move *move = &rd->list[i - 1][which];

	if (move->tx.wire == NULL || dkg_sim_play(&x.w, &move, 1) != ST_OK)
		return;
	dkg_sim_trace(&x.w, " late %u:%u;", i, which);
	if (which == LIST_OF_ONE || which == LIST_OF_HONEST)
		found(WRONG_FALSE_LATE);
	explore_outcome(rd, silent & (trustee_set)~one(i), honest(rd->members), i + 1);
	dkg_sim_undo(&x.w, &mark);
}

/* A trustee cannot replace a list that it has sent. */
static void try_again(struct round *rd, trustee_set spoke)
{
	const struct dkg_sim_mark mark = dkg_sim_save(&x.w);

	for (unsigned int i = 1; i <= x.t->n; i++) {
		struct dkg_sim_move *move = &rd->list[i - 1][LIST_TRUE];

		if (trustee_in(spoke, i) && dkg_sim_play(&x.w, &move, 1) == ST_OK)
			found(WRONG_TWICE);
		dkg_sim_undo(&x.w, &mark);
	}
}

/* The key exists. Silent trustees may now send their lists, one at a time, or never. */
static void explore_late(struct round *rd, trustee_set silent, unsigned int from)
{
	bool is_heard = true;

	for (unsigned int i = 1; i <= x.t->n; i++) {
		const struct dkg_sim_mark mark = dkg_sim_save(&x.w);
		struct dkg_sim_move *move = &rd->list[i - 1][LIST_TRUE];

		if (!trustee_in(honest(silent), i) || dkg_sim_play(&x.w, &move, 1) != ST_OK)
			continue;
		is_heard = false;
		dkg_sim_undo(&x.w, &mark);
	}
	check_key(rd, is_heard);
	if (is_heard)
		try_again(rd, rd->members & (trustee_set)~silent);
	for (unsigned int i = from; i <= x.t->n; i++)
		for (enum list k = LIST_TRUE; trustee_in(silent, i) && k < LISTS; k++)
			play_late(rd, silent, i, k);
}

/* --- the complaint step ----------------------------------------------------------------------- */

static struct town_tx complain_of(const struct round *rd, unsigned int i, trustee_set dealers)
{
	struct dkg_complaint list[DKG_MAX];
	uint8_t bytes[2048];
	size_t count = 0;

	for (unsigned int d = 1; d <= x.t->n; d++)
		if (trustee_in(dealers, d))
			cheat_complaint(&rd->c, &list[count++], (uint8_t)i, (uint8_t)d);
	dkg_complaints_encode(&rd->c.p, bytes, list, count);
	return town_message(x.t, TX_DKG_COMPLAIN, i, bytes, dkg_complaints_len(&rd->c.p, count));
}

static struct town_tx confirm(unsigned int i)
{
	uint8_t bytes[1 + DKG_CONFIRM_BYTES];

	dkg_complaints_encode_none(&x.t->e->now.params->dkg, bytes, x.t->e->now.confirm_hash);
	return town_message(x.t, TX_DKG_COMPLAIN, i, bytes, sizeof(bytes));
}

/* Signs every complaint list that members could send about these deals. */
static void make_lists(struct round *rd)
{
	trustee_set good = honest(rd->members), liars = rd->members & x.liars;

	for (unsigned int i = 1; i <= x.t->n; i++) {
		struct dkg_sim_move *list = rd->list[i - 1];

		if (trustee_in(good, i))
			list[LIST_TRUE] = dkg_sim_move(town_complain(x.t, i));
		if (!trustee_in(liars, i))
			continue;
		list[LIST_CLEAN] = dkg_sim_move(confirm(i));
		list[LIST_OF_ONE] = dkg_sim_move(complain_of(rd, i, without(good, size(good) - 1, 0)));
		if (size(good) > 1)
			list[LIST_OF_HONEST] = dkg_sim_move(complain_of(rd, i, good));
		if (size(liars) > 1)
			list[LIST_OF_LIARS] = dkg_sim_move(complain_of(rd, i, liars & (trustee_set)~one(i)));
	}
}

static void free_lists(struct round *rd)
{
	for (unsigned int i = 0; i < x.t->n; i++)
		for (enum list k = LIST_TRUE; k < LISTS; k++)
			dkg_sim_move_free(&rd->list[i][k]);
}

/* Submits these lists in time, and then advances the step. */
static void play_lists(struct round *rd, const enum list which[LIMIT_TRUSTEES])
{
	const struct dkg_sim_mark mark = dkg_sim_save(&x.w);
	struct dkg_sim_move *moves[LIMIT_TRUSTEES];
	trustee_set spoke = 0, here;
	size_t len = 0;
	enum status st = ST_OK;

	dkg_sim_trace(&x.w, " lists");
	for (unsigned int i = 1; i <= x.t->n; i++) {
		if (which[i - 1] == LIST_NONE)
			continue;
		spoke |= one(i);
		dkg_sim_trace(&x.w, " %u:%u", i, which[i - 1]);
		moves[len++] = &rd->list[i - 1][which[i - 1]];
	}
	dkg_sim_trace(&x.w, ";");
	here = spoke | (x.liars & rd->members);
	assert_int_equal(dkg_sim_play(&x.w, moves, len), ST_OK);
	if (spoke != rd->members && size(here) >= x.threshold)
		st = advance(here);
	if (x.t->e->now.phase != PHASE_COMPLAIN)
		explore_outcome(rd, rd->members & (trustee_set)~spoke, spoke, 1);
	else if (size(honest(spoke)) >= x.threshold || (st != ST_OK && st != ST_THRESHOLD))
		found(WRONG_NO_END);
	dkg_sim_undo(&x.w, &mark);
}

static void explore_lists(struct round *rd, enum list which[LIMIT_TRUSTEES], unsigned int i)
{
	if (i > x.t->n) {
		play_lists(rd, which);
		return;
	}
	for (enum list k = LIST_NONE; k < LISTS; k++) {
		which[i - 1] = k;
		if (k == LIST_NONE || rd->list[i - 1][k].tx.wire != NULL)
			explore_lists(rd, which, i + 1);
	}
	which[i - 1] = LIST_NONE;
}

/* --- deals ----------------------------------------------------------------------------------- */

/* Submits the deals. If bit l of cheats[j - 1] is set, liar l + 1 gives trustee j a bad share. */
static void play_deals(const struct ceremony *sound, const trustee_set cheats[LIMIT_TRUSTEES])
{
	const struct dkg_sim_mark mark = dkg_sim_save(&x.w);
	enum list which[LIMIT_TRUSTEES] = { LIST_NONE };
	struct round *rd = calloc(1, sizeof(*rd));

	assert_non_null(rd);
	rd->c = *sound;
	rd->members = x.t->e->now.members;
	rd->opens_without = UINT16_MAX;
	dkg_sim_trace(&x.w, " bad shares");
	for (unsigned int j = 1; j <= x.t->n; j++) {
		for (unsigned int i = 1; i <= x.t->n; i++)
			if (trustee_in(cheats[j - 1], i))
				cheat_bad_share(&rd->c, &x.r, (uint8_t)i, (uint8_t)j);
		dkg_sim_trace(&x.w, " %x", cheats[j - 1]);
	}
	submit_all(deal, &rd->c, rd->members, "; deals");
	assert_int_equal(x.t->e->now.phase, PHASE_COMPLAIN);
	make_lists(rd);
	explore_lists(rd, which, 1);
	free_lists(rd);
	free(rd);
	dkg_sim_undo(&x.w, &mark);
}

/* Enumerates `cheats` in sorted order only, because honest members are interchangeable. */
static void explore_cheats(const struct ceremony *sound, trustee_set cheats[LIMIT_TRUSTEES],
                           unsigned int i, trustee_set least)
{
	const trustee_set members = x.t->e->now.members, liars = members & x.liars;

	if (i > x.t->n) {
		play_deals(sound, cheats);
		return;
	}
	if (!trustee_in(honest(members), i)) {
		explore_cheats(sound, cheats, i + 1, least);
		return;
	}
	for (trustee_set by = least; by <= liars; by++) {
		if ((by & (trustee_set)~liars) != 0)
			continue;
		cheats[i - 1] = by;
		explore_cheats(sound, cheats, i + 1, by);
	}
	cheats[i - 1] = 0;
}

static void explore_deals(void)
{
	const trustee_set members = x.t->e->now.members, liars = members & x.liars;
	struct ceremony *sound = calloc(1, sizeof(*sound));
	trustee_set cheats[LIMIT_TRUSTEES] = { 0 };

	assert_non_null(sound);
	load(sound);
	for (unsigned int a = 0; a <= size(honest(members)); a++) {
		for (unsigned int b = 0; b <= size(liars); b++) {
			const struct dkg_sim_mark mark = dkg_sim_save(&x.w);
			trustee_set by = without(members, a, b);

			if (by == members || size(by | liars) < x.threshold)
				continue;
			submit_all(deal, sound, by, "deals");
			assert_int_equal(advance(by | liars), ST_OK);
			explore_outcome(NULL, 0, by, 1);
			dkg_sim_undo(&x.w, &mark);
		}
	}
	explore_cheats(sound, cheats, 1, 0);
	if (size(liars) > 1) {   /* liars cheat each other, to be able to complain later */
		cheats[__builtin_ctz(liars)] = liars & (trustee_set)(liars - 1);
		explore_cheats(sound, cheats, 1, 0);
	}
	free(sound);
}

/* --- rounds ---------------------------------------------------------------------------------- */

/* A round depends only on which trustees are left, so each case is explored once. */
static void explore_round(void)
{
	const trustee_set may = left(), liars = may & x.liars;
	bool *seen = &x.rounds_seen[size(honest(may))][size(liars)];
	struct ceremony *c;

	if (*seen)
		return;
	*seen = true;
	c = calloc(1, sizeof(*c));
	assert_non_null(c);
	load(c);
	for (unsigned int a = 0; a <= size(honest(may)); a++) {
		for (unsigned int b = 0; b <= size(liars); b++) {
			const struct dkg_sim_mark mark = dkg_sim_save(&x.w);
			trustee_set by = without(may, a, b);

			if (size(by | liars) < x.threshold)
				continue;
			submit_all(commit, c, by, "round: commits");
			if (by != may)
				assert_int_equal(advance(by | liars), ST_OK);
			if (x.t->e->now.phase == PHASE_DEAL)
				explore_deals();
			else
				explore_outcome(NULL, 0, by, 1);
			dkg_sim_undo(&x.w, &mark);
		}
	}
	free(c);
}

/* --- committees ------------------------------------------------------------------------------ */

static const char *definition(unsigned int format, unsigned int n, unsigned int threshold)
{
	static const char CHOOSE[] = "\"type\": \"choose\", \"min\": 1, \"max\": 1";
	static const char STV[] = "\"type\": \"ranked\", \"rule\": \"stv\", \"ranks\": 4";
	static const char AUTOMATIC[] = "\"closes\": 29100000, \"closing\": \"automatic\", ";
	static const char OTHERS[] = ", {\"id\": \"c\", \"name\": {\"en\": \"C\"}}, "
		"{\"id\": \"d\", \"name\": {\"en\": \"D\"}}, {\"id\": \"e\", \"name\": {\"en\": \"E\"}}";
	static char text[2048];
	char cards[128] = "";

	for (unsigned int i = 1; i <= n; i++)
		(void)snprintf(cards + strlen(cards), sizeof(cards) - strlen(cards), "%s\"t%u.card\"",
		               i == 1 ? "" : ", ", i);
	(void)snprintf(text, sizeof(text),
	               "{\"format\": %u, \"title\": {\"en\": \"Test\"}, \"languages\": [\"en\"], "
	               "\"threshold\": %u, \"rehearsal\": %s, \"dkg_min_minutes\": 60, "
	               "\"publish_min\": 1, \"trustees\": [%s], %s"
	               "\"registrar\": \"registrar.card\", \"officer\": \"officer.card\", "
	               "\"units\": [{\"id\": \"all\", \"name\": {\"en\": \"All\"}}], "
	               "\"styles\": [{\"id\": \"a\", \"unit\": \"all\", \"contests\": [\"mayor\"]}], "
	               "\"contests\": [{\"id\": \"mayor\", %s, "
	               "\"title\": {\"en\": \"Mayor\"}, \"options\": ["
	               "{\"id\": \"ada\", \"name\": {\"en\": \"Ada\"}}, "
	               "{\"id\": \"alan\", \"name\": {\"en\": \"Alan\"}}%s]}]}",
	               format, threshold, threshold == 1 ? "true" : "false", cards,
	               format == 4 ? AUTOMATIC : "", format == 4 ? STV : CHOOSE,
	               format == 4 ? OTHERS : "");
	return text;
}

static void explore(unsigned int format, unsigned int n, unsigned int threshold, unsigned int liars)
{
	static struct town town;

	x.t = &town;
	x.threshold = threshold;
	x.liars = (trustee_set)((1u << liars) - 1u);
	memset(x.rounds_seen, 0, sizeof(x.rounds_seen));
	memset(x.counted, 0, sizeof(x.counted));
	town_new(x.t, n, definition(format, n, threshold));
	dkg_sim_new(&x.w, x.t);
	explore_round();
	x.blocks += x.w.blocks;
	dkg_sim_free(&x.w);
	town_free(x.t);
}

static unsigned int env_number(const char *name, unsigned int usual)
{
	const char *text = getenv(name);

	return text == NULL ? usual : (unsigned int)strtoul(text, NULL, 10);
}

static void explore_all(unsigned int format)
{
	const unsigned int most = env_number("TRUSTEES", 3), alone = env_number("THRESHOLD", 0);

	assert_true(most >= 3 && most <= 5);
	memset(&x, 0, sizeof(x));
	prng_seed(&x.r, "ceremonies");
	for (unsigned int n = 3; n <= most; n++)
		for (unsigned int t = 1; t <= n; t++)
			for (unsigned int liars = 0; liars < t && (alone == 0 || alone == t); liars++) {
				unsigned long before = x.ceremonies;

				explore(format, n, t, liars);
				print_message("format %u, %u of %u, %u liars: %lu runs\n", format, t, n, liars,
				              x.ceremonies - before);
			}
	print_message("format %u: %lu runs, %lu blocks, %lu counts; in %lu too few honest trustees "
	              "are left\n", format, x.ceremonies, x.blocks, x.counts, x.undecided);
	for (unsigned int i = 0; i < WRONGS; i++)
		if (x.found[i] > 0)
			print_message("%lu times: %s\n", x.found[i], WRONG_NAMES[i]);
}

static void assert_nothing_found(void)
{
	for (unsigned int i = 0; i < WRONGS; i++)
		assert_int_equal(x.found[i], 0);
}

/* The known weakness of format 2: a bad share for a trustee whose list is late can leave t honest
 * trustees unable to decrypt. The checklist before `open` counts only confirmed trustees. */
static void format_2_has_one_known_weakness(void **state)
{
	explore_all(2);
	assert_true(x.found[WRONG_NO_RESULT] > 0 || env_number("THRESHOLD", 0) == 1);
	x.found[WRONG_NO_RESULT] = 0;
	assert_nothing_found();
}

static void format_3_has_no_violation(void **state)
{
	explore_all(3);
	assert_nothing_found();
}

static void automatic_closing_has_no_violation(void **state)
{
	explore_all(4);
	assert_nothing_found();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(format_3_has_no_violation),
		cmocka_unit_test(automatic_closing_has_no_violation),
		cmocka_unit_test(format_2_has_one_known_weakness),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
