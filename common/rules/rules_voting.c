/*
 * rules_voting.c: roll, kiosks, phases and ballots as rules of the chain (protocol.md §7).
 *
 * Invariant: no tracker and no 80-bit prefix of one stands twice; no ciphertext stands in two
 * ballots; a voter has at most one live ballot; the cells hold the sums of the live ballots.
 */
#include "common/rules/mixing.h"
#include "common/rules/state.h"

#include "common/base/alloc.h"
#include "crypto/hash.h"
#include "crypto/mem.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum { SOME_ALPHAS = 8 };   /* that are looked for together */

/* --- roll and kiosks ------------------------------------------------------------------------- */

static void drop_roll(void *object)
{
	roll_free(object);
}

/* All chunks are here: the roll must be whole and sound, or this last chunk is refused. */
static enum status complete_roll(struct election *e)
{
	struct roll_chunk *chunks = alloc_zero(e->now.roll_chunks_total, sizeof(*chunks));
	enum status st = ST_NO_MEMORY;

	if (chunks == NULL)
		return st;
	for (uint32_t i = 0; i < e->now.roll_chunks_total; i++) {
		chunks[i].entries = e->now.roll_chunks[i].bytes;
		chunks[i].len = e->now.roll_chunks[i].len;
	}
	st = roll_assemble(&e->now.roll, NULL, e->m, chunks, e->now.roll_chunks_total);
	free(chunks);
	if (st != ST_OK || (st = state_own(e, e->now.roll, drop_roll)) != ST_OK)
		return st;
	return memcmp(e->now.roll->root, e->now.roll_root, 32) == 0 ? ST_OK : ST_ROLL;
}

static enum status begin_roll(struct election *e, const struct tx_roll *first)
{
	struct params_blob *chunks = alloc_zero(first->total, sizeof(*chunks));

	if (chunks == NULL)
		return ST_NO_MEMORY;
	e->now.roll_chunks = chunks;
	e->now.roll_chunks_total = first->total;
	memcpy(e->now.roll_root, first->root, sizeof(e->now.roll_root));
	return state_own(e, chunks, free);
}

/* protocol.md 7.4. */
enum status rule_roll(struct election *e, const struct tx *tx)
{
	struct tx_roll msg;
	struct params_blob blob;
	size_t entries;
	enum status st;

	if ((st = tx_roll_decode(&msg, tx)) != ST_OK)
		return st;
	if (e->now.roll_chunks_total == 0 && (st = begin_roll(e, &msg)) != ST_OK)
		return st;
	/* Chunks of two enrolments make no roll: half the cards of either would be worth nothing. */
	if (msg.total != e->now.roll_chunks_total || memcmp(msg.root, e->now.roll_root, 32) != 0)
		return ST_ROLL;
	if (e->now.roll_chunks[msg.index].bytes != NULL)
		return ST_DUPLICATE;
	/* Now, not when the last chunk is here: a roll without end would fill every node. */
	entries = msg.entries_len / roll_entry_len(e->m->suite);
	if (entries > LIMIT_VOTERS - e->now.roll_entries)
		return ST_LIMIT;
	e->now.roll_entries += (uint32_t)entries;
	if ((st = state_blob(e, &blob, msg.entries, msg.entries_len)) != ST_OK ||
	    (st = journal_set(e->journal, &e->now.roll_chunks[msg.index], &blob,
	                      sizeof(blob))) != ST_OK)
		return st;
	e->now.roll_chunks_have++;
	return e->now.roll_chunks_have == e->now.roll_chunks_total ? complete_roll(e) : ST_OK;
}

/* protocol.md 7.5. */
enum status rule_device(struct election *e, const struct tx *tx)
{
	struct tx_device msg;
	struct state_device device = {
		.id.known = true, .id.is_late = e->now.phase > PHASE_OPEN,
	};
	enum status st;

	if ((st = tx_device_decode(&msg, tx)) != ST_OK ||
	    (st = msg.kiosk < LIMIT_KIOSKS ? ST_OK : ST_LIMIT) != ST_OK)
		return st;
	if (e->devices[msg.kiosk].id.known)
		return ST_DUPLICATE;
	device.id.is_gateway = manifest_device_kind(e->m, msg.label, msg.label_len) == DEVICE_GATEWAY;
	memcpy(device.id.sign_key, msg.sign_key, sizeof(device.id.sign_key));
	memcpy(device.id.curve_key, msg.curve_key, sizeof(device.id.curve_key));
	if ((st = index_put(&e->keys_used, e->journal, msg.sign_key)) != ST_OK ||
	    (st = index_put(&e->keys_used, e->journal, msg.curve_key)) != ST_OK)
		return st;
	e->now.kiosks++;
	return journal_set(e->journal, &e->devices[msg.kiosk], &device, sizeof(device));
}

/* --- phases ---------------------------------------------------------------------------------- */

/* protocol.md 7.2 */
enum status rule_enter(struct election *e, enum election_phase phase)
{
	e->now.phase = phase;
	e->now.step_over = true;
	e->now.set_anchor = true;
	return ST_OK;
}

static void drop_votes(void *owner, void *item)
{
	struct election *e = owner;

	(void)item;
	free(e->votes);
	free(e->tree_nodes);
	e->votes = NULL;
	e->tree_nodes = NULL;
}

/* One vote and one leaf of the state tree for each entry of the frozen roll. */
static enum status make_votes(struct election *e)
{
	uint32_t count = e->now.roll->count;
	enum status st = journal_call(e->journal, drop_votes, e, NULL);

	if (st != ST_OK)
		return st;
	e->votes = alloc_zero(count, sizeof(*e->votes));
	e->tree_nodes = alloc_zero(merkle_tree_nodes(count), sizeof(*e->tree_nodes));
	if (e->votes == NULL || e->tree_nodes == NULL)
		return ST_NO_MEMORY;
	return merkle_tree_init(&e->tree, e->tree_nodes, count);
}

static void drop_setup(void *object)
{
	ballot_setup_free(object);
}

/* protocol.md 7.6. */
enum status rule_open(struct election *e, const struct tx *tx)
{
	struct tx_open msg;
	uint8_t y[GROUP_ELEMENT_BYTES_MAX];
	enum status st;

	if ((st = tx_open_decode(&msg, tx)) != ST_OK)
		return st;
	if (e->now.roll == NULL)
		return ST_ROLL;
	group_encode(e->m->suite, y, &e->now.keys->y);
	if (msg.y_len != group_element_len(e->m->suite) || !mem_is_equal(msg.y, y, msg.y_len))
		return ST_KEY;
	if (!mem_is_equal(msg.roll_root, e->now.roll->root, sizeof(e->now.roll->root)) ||
	    msg.roll_count != e->now.roll->count || msg.weight_sum != e->now.roll->weight_sum)
		return ST_ROLL;
	if (e->now.roll->vacant != manifest_vacant_count(e->m))
		return ST_ROLL;   /* protocol.md 7.20 */
	if (e->now.time < e->m->day.opens)
		return ST_EARLY;   /* the last reason: it is good when its hour comes */
	if ((st = make_votes(e)) != ST_OK ||
	    (st = ballot_setup_new(&e->now.ballots, e->m, &e->now.keys->y, 0)) != ST_OK ||
	    (st = state_own(e, e->now.ballots, drop_setup)) != ST_OK)
		return st;
	e->now.acted = 0;
	return rule_enter(e, PHASE_OPEN);
}

/* protocol.md 7.13. */
enum status rule_close(struct election *e, const struct tx *tx)
{
	struct tx_step msg;
	enum status st = tx_step_decode(&msg, tx);

	if (st != ST_OK)
		return st;
	if (e->now.time < e->now.closes)
		return ST_EARLY;
	e->now.close_time = e->now.time;
	return rule_enter(e, PHASE_CLOSED);
}

/* The members of turn 0: ranked.md 6.3. */
static trustee_set first_mixers(const struct election *e, const struct tx_cosigned *by)
{
	return by->count == 0 ? mixing_first(e->m, election_left(e)) :
	       mixing_members(e->m, by->trustee, by->count);
}

/* protocol.md 7.13. */
enum status rule_end(struct election *e, const struct tx *tx)
{
	struct tx_end msg;
	enum status st;

	if ((st = tx_end_decode(&msg, tx, e->m->format)) != ST_OK ||
	    (st = rule_owing(e, &msg)) != ST_OK || (st = rule_tally(e)) != ST_OK ||
	    (st = rule_begin_mixing(e, 0, first_mixers(e, &msg.by))) != ST_OK)
		return st;
	e->now.end_height = e->now.height;
	e->now.end_time = e->now.time;
	return rule_enter(e, PHASE_ENDED);
}

/* protocol.md 7.10: a closing is recorded; whether its sums fit is for auditors, never a reason to
 * stop. */
enum status rule_closing(struct election *e, const struct tx *tx)
{
	struct tx_closing msg;
	struct state_device *device;
	enum status st;

	if ((st = tx_closing_decode(&msg, tx, e->m->format)) != ST_OK)
		return st;
	if (msg.kiosk >= LIMIT_KIOSKS || !e->devices[msg.kiosk].id.known)
		return ST_ROLE;
	device = &e->devices[msg.kiosk];
	if (!mem_is_equal(device->id.sign_key, msg.kiosk_key, sizeof(device->id.sign_key)))
		return ST_ROLE;
	if (device->closed)
		return ST_DUPLICATE;
	if ((st = journal_keep(e->journal, device, sizeof(*device))) != ST_OK ||
	    (st = rule_waiting(e, &msg, device)) != ST_OK)
		return st;
	device->closed = true;
	device->approved = msg.by.count > 0;
	e->now.closings++;
	return ST_OK;
}

/* --- ballots --------------------------------------------------------------------------------- */

/* Every alpha is new, in this ballot too (attacks N01). */
static enum status take_alphas(struct election *e, const struct ballot_body *b,
                               const struct ciphertext *choices)
{
	uint8_t key[SOME_ALPHAS][HASH256_BYTES];
	enum status st;

	for (size_t i = 0; i < b->ciphertexts_len; i += SOME_ALPHAS) {
		size_t rest = b->ciphertexts_len - i, some = rest < SOME_ALPHAS ? rest : SOME_ALPHAS;

		for (size_t k = 0; k < some; k++) {
			ballot_alpha(key[k], e->now.ballots, b, choices, i + k);
			index_expect(&e->alphas, key[k]);
		}
		for (size_t k = 0; k < some; k++)
			if ((st = index_put(&e->alphas, e->journal, key[k])) != ST_OK)
				return st == ST_DUPLICATE ? ST_COPIED : st;
	}
	return ST_OK;
}

static enum status take_tracker(struct election *e, const struct ballot_body *b, bool is_test,
                                uint32_t voter)
{
	struct tracker_record r;
	enum status st;

	memset(&r, 0, sizeof(r));   /* what lies between the members is written too (state_marshal.c) */
	r.is_test = is_test;
	r.voter = voter;
	r.leaf = e->now.log.size;
	r.height = e->now.height;
	memcpy(r.prefix, b->tracker, sizeof(r.prefix));
	memcpy(r.tracker, b->tracker, sizeof(r.tracker));
	st = index_put(&e->trackers, e->journal, &r);
	return st == ST_DUPLICATE ? ST_TRACKER : st;
}

/* One slot of a cell: by how much it changes, heads first where both are counted. */
static void add_to_slot(struct election *e, const struct tally_cell *cell, uint16_t slot,
                        const struct ciphertext *choice, uint32_t weight, bool take_away)
{
	const struct group *g = e->m->suite;
	struct ciphertext *sum = &e->cells.sums[cell->first + slot];
	struct ciphertext c;

	if (weight != 1) {
		ciphertext_scale_var(g, &c, choice, weight);
		choice = &c;
	}
	if (take_away)
		ciphertext_sub_var(g, sum, sum, choice);
	else
		ciphertext_add_var(g, sum, sum, choice);
}

/* Add (or take away) the ciphertexts of a body to the cells of its unit. */
static enum status add_to_cells(struct election *e, const struct ciphertext *choices,
                                uint16_t style, uint32_t weight, bool take_away)
{
	const struct manifest_style *s = &e->m->styles[style];
	enum status st;

	for (uint16_t i = 0; i < s->contests_len; i++) {
		const struct manifest_style_contest *sc = &s->contests[i];
		const struct manifest_contest *contest = &e->m->contests[sc->contest];
		struct tally_cell *cell = tally_cell_at(&e->cells, sc->contest, s->unit);

		assert(cell != NULL);
		if ((st = journal_keep(e->journal, cell, sizeof(*cell))) != ST_OK ||
		    (st = journal_keep(e->journal, &e->cells.sums[cell->first],
		                       manifest_slots(contest) * sizeof(*e->cells.sums))) != ST_OK)
			return st;
		cell->ballots = take_away ? cell->ballots - 1 : cell->ballots + 1;
		cell->weight = take_away ? cell->weight - weight : cell->weight + weight;
		for (uint16_t k = 0; k < sc->len && !manifest_is_mixed(contest); k++) {
			const struct ciphertext *choice = &choices[sc->first + k];

			if (contest->count != COUNT_WEIGHT)
				add_to_slot(e, cell, k, choice, 1, take_away);
			if (contest->count != COUNT_HEADS)
				add_to_slot(e, cell, (uint16_t)(contest->count == COUNT_BOTH ? sc->len + k : k),
				            choice, weight, take_away);
		}
	}
	return ST_OK;
}

/* What a ballot that replaces this one is compared with and taken out by: not all of it, which in a
 * Belenios election is long. */
static enum status keep_ballot(struct election *e, struct params_blob *out,
                               const struct ballot_body *b, const struct ciphertext *choices)
{
	const struct group *g = e->m->suite;
	size_t key_len = group_element_len(g), pair = ciphertext_len(g);
	size_t len = key_len + b->ciphertexts_len * pair;
	uint8_t *bytes = alloc_zero(1, len);
	enum status st;

	if (bytes == NULL)
		return ST_NO_MEMORY;
	if (b->slip_key != NULL)   /* nobody replaces it otherwise */
		memcpy(bytes, b->slip_key, key_len);
	if (b->ciphertexts != NULL)
		memcpy(bytes + key_len, b->ciphertexts, b->ciphertexts_len * pair);
	else
		for (size_t i = 0; i < b->ciphertexts_len; i++)
			ciphertext_encode(g, bytes + key_len + i * pair, &choices[i]);
	st = state_blob(e, out, bytes, len);
	free(bytes);
	return st;
}

/* The live ballot of a voter leaves the sums. */
static enum status take_out(struct election *e, const struct params_blob *kept, uint16_t style,
                            uint32_t weight)
{
	const struct group *g = e->m->suite;
	size_t key_len = group_element_len(g), pair = ciphertext_len(g);
	size_t count = e->m->styles[style].ciphertexts_len;
	struct ciphertext *choices = alloc_zero(count, sizeof(*choices));
	enum status st = choices == NULL ? ST_NO_MEMORY : ST_OK;

	assert(kept->len == key_len + count * pair);
	if (st == ST_OK)
		st = ciphertexts_decode_var(g, choices, kept->bytes + key_len, count);
	if (st == ST_OK)
		st = add_to_cells(e, choices, style, weight, true);
	free(choices);
	return st;
}

/*
 * protocol.md §7, revote: under "last" a ballot of a voter who has a live one must name exactly
 * that one and hold its slip key; where there is none it must name none. protocol.md 7.8.
 */
static enum status replace_vote(struct election *e, const struct ballot *b, uint32_t voter,
                                uint32_t weight)
{
	const struct state_vote *old = &e->votes[voter];
	const struct tracker_record *r;

	if (!ballot_is_replacing(b))
		return old->is_live ? ST_VOTED : ST_OK;
	if (!old->is_live || !mem_is_equal(b->body.replaced, old->tracker, sizeof(old->tracker)))
		return ST_TRACKER;
	if (old->ballots >= LIMIT_VOTER_BALLOTS)
		return ST_QUOTA;   /* one credential does not fill the chain */
	r = index_find(&e->trackers, old->tracker);
	assert(r != NULL);
	if (r->height == e->now.height)
		return ST_ORDER;   /* one ballot of a credential in a block */
	if (!mem_is_equal(b->old_slip_key, old->kept.bytes, group_element_len(e->m->suite)))
		return ST_KEY;
	return e->is_trial ? ST_OK :
	       take_out(e, &old->kept, b->body.style, weight);   /* the voter's one style */
}

static void undo_leaf(void *owner, void *item)
{
	struct election *e = owner;
	uint32_t voter = (uint32_t)((struct state_vote *)item - e->votes);

	/* The vote itself was restored just before: newest first.  Of a block that was not finished the
	 * tree has nothing yet, and this changes nothing. */
	merkle_tree_set(&e->tree, voter, e->votes[voter].tracker);
}

static enum status set_vote(struct election *e, const struct ballot *b, uint32_t voter,
                            const struct ciphertext *choices)
{
	struct state_vote vote = { .is_live = true, .ballots = e->votes[voter].ballots + 1 };
	enum status st;

	memcpy(vote.tracker, b->body.tracker, sizeof(vote.tracker));
	if ((e->m->revote == REVOTE_LAST || manifest_has_mixed(e->m)) &&
	    (st = keep_ballot(e, &vote.kept, &b->body, choices)) != ST_OK)
		return st;
	if (!e->votes[voter].is_live)
		e->now.live++;
	if ((st = journal_call(e->journal, undo_leaf, e, &e->votes[voter])) != ST_OK ||
	    (st = journal_set(e->journal, &e->votes[voter], &vote, sizeof(vote))) != ST_OK)
		return st;
	e->voted[e->now.voted++] = voter;
	return ST_OK;
}

static int compare_voters(const void *pa, const void *pb)
{
	uint64_t a = *(const uint64_t *)pa, b = *(const uint64_t *)pb;

	return (a > b) - (a < b);
}

void rule_voted(struct election *e)
{
	size_t len = e->now.voted;

	if (len > 1)
		qsort(e->voted, len, sizeof(e->voted[0]), compare_voters);
	for (size_t i = 0; i < len; i++)
		merkle_tree_put(&e->tree, e->voted[i], e->votes[e->voted[i]].tracker);
	merkle_tree_settle(&e->tree, e->voted, len);
}

/* add_to_cells has already put these cells into the journal. */
static void count_paper(struct election *e, const struct manifest_style *s)
{
	for (uint16_t i = 0; i < s->contests_len; i++)
		tally_cell_at(&e->cells, s->contests[i].contest, s->unit)->papers++;
	e->now.papers_entered++;
}

/* The ballot is in its place: sums, the voter's vote, numbers. */
static enum status count_ballot(struct election *e, const struct ballot *b, uint32_t voter,
                                uint32_t weight, const struct ciphertext *choices)
{
	enum status st;

	if ((st = add_to_cells(e, choices, b->body.style, weight, false)) != ST_OK ||
	    (st = set_vote(e, b, voter, choices)) != ST_OK)
		return st;
	if (roll_is_paper(e->now.roll, voter))
		count_paper(e, &e->m->styles[b->body.style]);
	e->now.cast++;
	e->now.late += e->now.phase == PHASE_CLOSED ? 1 : 0;
	return ST_OK;
}

/* protocol.md 7.7, 7.8. */
enum status rule_ballot(struct election *e, const struct ballot *b, const struct choices *read)
{
	struct roll_entry entry;
	uint32_t voter = roll_find_at(e->now.roll, read == NULL ? ROLL_NONE : read->voter,
	                              b->credential);
	/* Counting refuses nothing; and of a text the alphas must be read. */
	bool counts = !e->is_trial || b->body.ciphertexts == NULL;
	const struct ciphertext *choices = read == NULL ? NULL : read->at;
	struct ciphertext *own = NULL;
	enum status st;

	if (voter == ROLL_NONE || roll_is_removed(e->now.roll, voter))   /* protocol.md 7.25 */
		return ST_ROLL;
	if (election_is_closed_to_members(e, e->now.time) && !roll_is_paper(e->now.roll, voter))
		return ST_PHASE;
	if ((st = rule_late(e, b->body.tracker)) != ST_OK)
		return st;
	roll_at(e->now.roll, voter, &entry);
	if (entry.style != b->body.style)
		return ST_STYLE;
	if ((st = replace_vote(e, b, voter, entry.weight)) != ST_OK ||
	    (st = take_tracker(e, &b->body, false, voter)) != ST_OK)
		return st;
	if (read == NULL && counts && (st = ballot_choices(&own, e->now.ballots, &b->body)) != ST_OK)
		return st;
	choices = own != NULL ? own : choices;
	if ((st = take_alphas(e, &b->body, choices)) == ST_OK && counts)
		st = count_ballot(e, b, voter, entry.weight, choices);
	free(own);
	return st;
}

/* protocol.md 7.9. */
enum status rule_test(struct election *e, const struct ballot_test *t)
{
	struct state_device *device;
	struct ciphertext *choices = NULL;
	enum status st;

	if (t->kiosk >= LIMIT_KIOSKS || !e->devices[t->kiosk].id.known)
		return ST_ROLE;
	device = &e->devices[t->kiosk];
	if (!mem_is_equal(device->id.sign_key, t->kiosk_key, sizeof(device->id.sign_key)))
		return ST_ROLE;
	if (device->id.is_gateway)
		return ST_ROLE;   /* protocol.md 7.23 */
	if (device->tests >= e->m->tests_per_kiosk)
		return ST_QUOTA;
	if ((st = take_tracker(e, &t->body, true, t->kiosk)) != ST_OK)
		return st;
	if (t->body.ciphertexts == NULL &&
	    (st = ballot_choices(&choices, e->now.ballots, &t->body)) != ST_OK)
		return st;
	st = take_alphas(e, &t->body, choices);
	free(choices);
	if (st != ST_OK || (st = journal_keep(e->journal, device, sizeof(*device))) != ST_OK)
		return st;
	device->tests++;
	e->now.tests++;
	return ST_OK;
}
