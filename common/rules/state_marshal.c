/*
 * state_marshal.c: serialises an election's state for the verification cache.
 *
 * Each marshal_* function writes or reads, depending on t->is_reading.  Structs are copied as
 * raw memory, followed by the data that they point to.  The snapshot, the tally and the ballot
 * setup are recomputed instead.
 *
 * Invariant: a state that was read has the same digest and snapshot hash as when it was written.
 */
#include "common/rules/state.h"

#include "common/base/alloc.h"
#include "common/base/marshal.h"
#include "crypto/mem.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum { BYTES_MAX = 1 << 30 };

bool election_is_lasting(const struct election *e)   /* can this state be serialised? */
{
	return e->now.phase >= PHASE_OPEN && e->now.phase <= PHASE_FINAL &&
	       !manifest_is_belenios(e->m) && e->blocks_len == 0 && !e->begun;
}

/* --- fields ---------------------------------------------------------------------------------- */

/* When reading, makes the state the owner of a newly allocated object. */
static void take_ownership(struct election *e, struct marshal *t, void *object,
                           void (*drop)(void *object))
{
	if (t->is_reading && object != NULL) {
		enum status st = state_own(e, object, drop);

		t->st = t->st == ST_OK ? st : t->st;
	}
}

static void marshal_blob(struct election *e, struct marshal *t, struct params_blob *b)
{
	void *bytes = marshal_array(t, (void *)(uintptr_t)b->bytes, &b->len, 1, BYTES_MAX);

	take_ownership(e, t, bytes, free);
	b->bytes = t->st == ST_OK ? bytes : NULL;
}

static void marshal_element(const struct group *g, struct marshal *t, struct element *x)
{
	uint8_t bytes[GROUP_ELEMENT_BYTES_MAX] = { 0 };

	if (!t->is_reading)
		group_encode(g, bytes, x);
	marshal_value(t, bytes, group_element_len(g));
	if (t->is_reading && t->st == ST_OK)
		t->st = group_decode_var(g, x, bytes);
}

static void marshal_keys(struct election *e, struct marshal *t)
{
	struct dkg_result *keys = e->now.keys;

	if (t->is_reading) {
		keys = alloc_zero(1, sizeof(*keys));
		e->now.keys = keys;
		if (keys == NULL) {
			t->st = ST_NO_MEMORY;
			return;
		}
		take_ownership(e, t, keys, free);
	}
	marshal_value(t, keys->included, sizeof(keys->included));
	marshal_element(e->m->suite, t, &keys->y);
	for (unsigned int i = 0; i < DKG_MAX; i++)
		if (keys->included[i])
			marshal_element(e->m->suite, t, &keys->share[i]);
		else if (t->is_reading)
			group_identity(e->m->suite, &keys->share[i]);
}

static void drop_roll(void *object)
{
	roll_free(object);
}

static void marshal_notices(struct election *e, struct marshal *t, struct state_notice **list,
                            size_t len)
{
	size_t room = state_notice_room(len);

	*list = marshal_array(t, *list, &room, sizeof(**list), state_notice_room(UINT16_MAX));
	take_ownership(e, t, *list, free);
	for (size_t i = 0; t->st == ST_OK && *list != NULL && i < len && i < room; i++)
		marshal_blob(e, t, &(*list)[i].texts);
}

static void marshal_devices(struct election *e, struct marshal *t)
{
	marshal_value(t, e->devices, LIMIT_KIOSKS * sizeof(*e->devices));
	for (unsigned int i = 0; t->st == ST_OK && i < LIMIT_KIOSKS; i++)
		if (e->devices[i].waiting.bytes != NULL)
			marshal_blob(e, t, &e->devices[i].waiting);
}

/* --- votes ----------------------------------------------------------------------------------- */

/* Writes or reads the stored bytes of each voter's ballot.  When reading, they all go into one
 * allocation. */
static void marshal_kept(struct election *e, struct marshal *t)
{
	size_t len = 0, at = 0;
	uint8_t *all = NULL;

	for (uint32_t i = 0; i < e->now.roll->count; i++)
		len += e->votes[i].kept.len;
	if (t->is_reading && len > 0) {
		if (t->st == ST_OK && len <= (size_t)LIMIT_VOTERS * BYTES_MAX)
			all = malloc(len);
		if (all == NULL) {
			t->st = t->st == ST_OK ? ST_NO_MEMORY : t->st;
			return;
		}
		take_ownership(e, t, all, free);
	}
	for (uint32_t i = 0; t->st == ST_OK && i < e->now.roll->count; i++) {
		struct params_blob *kept = &e->votes[i].kept;

		if (kept->len == 0)
			continue;
		if (t->is_reading)
			kept->bytes = all + at;
		marshal_value(t, (void *)(uintptr_t)kept->bytes, kept->len);
		at += kept->len;
	}
}

static void marshal_votes(struct election *e, struct marshal *t)
{
	size_t count = e->now.roll->count, nodes = merkle_tree_nodes(count);

	e->votes = marshal_array(t, e->votes, &count, sizeof(*e->votes), LIMIT_VOTERS);
	e->tree_nodes = marshal_array(t, e->tree_nodes, &nodes, sizeof(*e->tree_nodes), BYTES_MAX);
	if (t->st == ST_OK && (count != e->now.roll->count || nodes != merkle_tree_nodes(count)))
		t->st = ST_FORMAT;
	if (t->st != ST_OK)
		return;
	e->tree = (struct merkle_tree){ .node = e->tree_nodes, .count = count };
	marshal_kept(e, t);
}

static void marshal_sums(struct election *e, struct marshal *t)
{
	marshal_value(t, e->cells.cells, e->cells.cells_len * sizeof(*e->cells.cells));
	for (size_t i = 0; t->st == ST_OK && i < e->cells.sums_len; i++) {
		marshal_element(e->m->suite, t, &e->cells.sums[i].a);
		marshal_element(e->m->suite, t, &e->cells.sums[i].b);
	}
}

/* Writes or reads the output of one mix step, as one blob per list of ballots. */
static struct params_blob *marshal_layer(struct election *e, struct marshal *t,
                                         struct params_blob *made)
{
	size_t len = made == NULL ? 0 : e->now.tally->lists_len;

	made = marshal_array(t, made, &len, sizeof(*made), LIMIT_VOTERS);
	take_ownership(e, t, made, free);
	for (size_t i = 0; t->st == ST_OK && i < len; i++)
		if (made[i].bytes != NULL)
			marshal_blob(e, t, &made[i]);
	return made;
}

static void marshal_mixing(struct election *e, struct marshal *t)
{
	struct state_mixing *x = &e->now.mixing;

	x->is.made = marshal_layer(e, t, (struct params_blob *)(uintptr_t)x->is.made);
	x->next = marshal_layer(e, t, x->next);
}

/* --- recomputed parts ------------------------------------------------------------------------ */

static void drop_setup(void *object)
{
	ballot_setup_free(object);
}

/* Recomputes the ballot setup, the tally (once voting has ended) and the snapshot.  In the final
 * phase the snapshot shares the tally of the snapshot of PHASE_ENDED, which is therefore made
 * first. */
static enum status make_rest(struct election *e)
{
	enum election_phase phase = e->now.phase;
	enum status st;

	if ((st = ballot_setup_new(&e->now.ballots, e->m, &e->now.keys->y, 0)) != ST_OK ||
	    (st = state_own(e, e->now.ballots, drop_setup)) != ST_OK)
		return st;
	if (phase >= PHASE_ENDED && (st = rule_tally(e)) != ST_OK)
		return st;
	if (phase == PHASE_FINAL) {
		e->now.phase = PHASE_ENDED;
		st = state_snapshot(e);
		e->now.phase = phase;
	}
	return st == ST_OK ? state_snapshot(e) : st;
}

static void marshal_result(struct election *e, struct marshal *t)
{
	size_t len = e->now.phase != PHASE_FINAL ? 0 : e->now.tally->told_len;   /* published counts */

	e->now.result = marshal_array(t, e->now.result, &len, sizeof(*e->now.result), BYTES_MAX);
	take_ownership(e, t, e->now.result, free);
	if (t->st == ST_OK && e->now.phase == PHASE_FINAL && len != e->now.tally->told_len)
		t->st = ST_FORMAT;
}

/* --- the whole state ------------------------------------------------------------------------- */

/* Writes or reads struct state_now as raw memory.  Pointers that were read from the cache are
 * meaningless, so each is cleared here or replaced when its data is read. */
static void marshal_now(struct election *e, struct marshal *t)
{
	struct state_now *now = &e->now;

	marshal_value(t, now, sizeof(*now));
	if (!t->is_reading)
		return;
	now->keys = NULL;
	now->belenios = NULL;
	now->notice = NULL;
	now->roll_chunks = NULL;      /* needed only until the roll is complete */
	now->roll = NULL;
	now->ballots = NULL;
	now->tally = NULL;
	now->result = NULL;
	now->params = NULL;
	now->mixing.is.made = NULL;
	now->mixing.next = NULL;
}

static void marshal_ceremony(struct election *e, struct marshal *t)
{
	for (unsigned int i = 0; t->st == ST_OK && i < LIMIT_TRUSTEES; i++) {
		marshal_blob(e, t, &e->now.commit[i]);
		marshal_blob(e, t, &e->now.deal[i]);
		marshal_blob(e, t, &e->now.complaint[i]);
		marshal_blob(e, t, &e->now.key_proof[i]);
		marshal_blob(e, t, &e->now.share[i]);
	}
	if (t->st == ST_OK)
		marshal_keys(e, t);
}

static void marshal_sets(struct election *e, struct marshal *t)
{
	struct index *const sets[] = { &e->keys_used, &e->trackers, &e->alphas, &e->ephemerals,
		                       &e->reported, &e->listed, &e->former };

	for (size_t i = 0; t->st == ST_OK && i < sizeof(sets) / sizeof(sets[0]); i++) {
		if (t->is_reading)
			index_free(sets[i]);
		index_pass(sets[i], t);   /* writes or reads the index */
	}
}

static void marshal_all(struct election *e, struct marshal *t)
{
	marshal_now(e, t);
	marshal_ceremony(e, t);
	if (t->st == ST_OK)
		roll_pass(&e->now.roll, e->m, t);
	if (t->st == ST_OK)
		take_ownership(e, t, e->now.roll, drop_roll);
	marshal_notices(e, t, &e->now.notice, e->now.notices);
	marshal_notices(e, t, &e->now.decision, e->now.decisions);
	marshal_blob(e, t, &e->now.statements);
	marshal_devices(e, t);
	marshal_sets(e, t);
	marshal_value(t, e->reports, sizeof(*e->reports));
	marshal_value(t, e->units, sizeof(e->units));
	marshal_value(t, &e->digest, sizeof(e->digest));
	if (t->st == ST_OK)
		marshal_votes(e, t);
	marshal_sums(e, t);
	if (t->st == ST_OK)
		marshal_mixing(e, t);
}

enum status election_write(const struct election *e, struct marshal *t)
{
	struct election *mine = (struct election *)(uintptr_t)e;   /* writing does not modify *e */
	uint8_t params[32];

	assert(election_is_lasting(e));
	marshal_all(mine, t);
	memcpy(params, e->now.params->hash, sizeof(params));
	marshal_value(t, params, sizeof(params));
	marshal_result(mine, t);
	return t->st;
}

/* Compares the recomputed hashes with those that were written. */
static enum status compare(const struct election *e, const uint8_t params[static 32])
{
	struct election_digest d = { .log_size = e->now.log.size };

	merkle_frontier_root(&e->now.log, d.log_root);
	state_hash(e, d.state_hash);
	return d.log_size == e->digest.log_size &&
	       mem_is_equal(d.log_root, e->digest.log_root, sizeof(d.log_root)) &&
	       mem_is_equal(d.state_hash, e->digest.state_hash, sizeof(d.state_hash)) &&
	       mem_is_equal(params, e->now.params->hash, sizeof(e->now.params->hash)) ? ST_OK : ST_HASH;
}

enum status election_read(struct election **out, const struct manifest *m, struct marshal *t)
{
	struct election *e;
	uint8_t params[32];
	enum status st = election_new(&e, m);

	*out = NULL;
	if (st != ST_OK)
		return st;
	marshal_all(e, t);
	if (t->st == ST_OK)
		t->st = make_rest(e);
	marshal_value(t, params, sizeof(params));
	if (t->st == ST_OK)
		marshal_result(e, t);
	if (t->st == ST_OK)
		t->st = compare(e, params);
	if (t->st != ST_OK) {
		election_free(e);
		return t->st;
	}
	journal_forget(e->journal, journal_mark(e->journal));
	*out = e;
	return ST_OK;
}
