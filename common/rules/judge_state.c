/*
 * judge_state.c: what the state of the chain says of evidence: see judge.h.
 *
 * Invariant: nothing here decides by what is absent while it may still come.
 */
#include "common/rules/judge.h"

#include "common/ballot/ballot.h"
#include "common/rules/state.h"
#include "crypto/mem.h"

#include <string.h>

static bool is_over(const struct election *e)
{
	return election_phase(e) == PHASE_ENDED || election_phase(e) == PHASE_FINAL ||
	       election_phase(e) == PHASE_CANCELLED;
}

/* The key is the one that the officer registered for that kiosk. */
static enum status is_its_key(const struct election *e, unsigned int kiosk, const uint8_t *key)
{
	struct params_device d;

	if (election_device(e, kiosk, &d) != ST_OK)
		return is_over(e) || election_phase(e) == PHASE_FAILED ? ST_ROLE : ST_INCOMPLETE;
	return mem_is_equal(d.sign_key, key, sizeof(d.sign_key)) ? ST_OK : ST_ROLE;
}

/* Whether b is a valid revote of the live ballot (protocol.md 7.8). In format 1, evidence decides
 * whether a block is valid, so there any live ballot remains an excuse. */
static bool could_replace(const struct election *e, const struct ballot *b, uint32_t voter)
{
	const struct state_vote *old = &e->votes[voter];

	return e->m->format > 1 && ballot_is_replacing(b) && old->ballots < LIMIT_VOTER_BALLOTS &&
	       mem_is_equal(b->body.replaced, old->tracker, sizeof(old->tracker)) &&
	       mem_is_equal(b->old_slip_key, old->kept.bytes, group_element_len(e->m->suite));
}

/*
 * formats-evidence.md 2.5: on an ended chain, what may have kept a promised ballot from it without
 * the node's doing: a ballot of the credential that it could not replace, its own test, a ballot or
 * test that shares the first 80 bits of its tracker or a ciphertext, or that the one it replaces
 * never came.
 */
static enum status is_kept_away(const struct election *e, const struct ballot *b)
{
	struct ballot_record r;
	uint32_t voter = roll_find(election_roll(e), b->credential);
	bool has_voted;

	if (voter == ROLL_NONE || roll_is_removed(election_roll(e), voter))
		return ST_ROLL;
	has_voted = election_find_voter(e, voter, &r) == ST_OK;
	if (has_voted && !could_replace(e, b, voter))
		return ST_OPENING;
	if (election_find(e, b->body.tracker, &r) == ST_OK)
		return ST_TRACKER;
	if (!has_voted && ballot_is_replacing(b))
		return ST_TRACKER;
	return election_copied(e, &b->body);
}

/* formats-evidence.md 2.5. */
static bool was_time(const struct election *e, const struct ballot *b, uint64_t promised)
{
	uint64_t since = promised + JUDGE_BREACH_MINUTES;

	return since >= promised && election_could_hold(e, b->body.tracker, since);
}

static enum status stand_breach(const struct evidence *ev, const struct election *e)
{
	struct ballot b;
	struct tx tx;
	enum status st;

	if (!is_over(e))
		return election_phase(e) == PHASE_FAILED ? ST_PHASE : ST_INCOMPLETE;
	if ((st = tx_decode(&tx, ev->tx, ev->tx_len)) != ST_OK)
		return st;
	if (tx.type != TX_BALLOT)
		return ST_FORMAT;
	if ((st = ballot_decode(&b, election_manifest(e), &tx)) != ST_OK)
		return st;
	return was_time(e, &b, ev->promise.time_min) ? is_kept_away(e, &b) : ST_TIME;
}

static enum status stand_test(const struct evidence *ev, const struct election *e)
{
	struct ballot_record r;
	struct ballot_test t;
	struct tx tx;
	enum status st;

	if ((st = tx_decode(&tx, ev->tx, ev->tx_len)) != ST_OK)
		return st;
	if (tx.type != TX_TEST)
		return ST_FORMAT;
	if ((st = ballot_test_decode(&t, election_manifest(e), &tx)) != ST_OK ||
	    (st = is_its_key(e, t.kiosk, t.kiosk_key)) != ST_OK)
		return st;
	if (election_find(e, t.body.tracker, &r) != ST_OK)
		return is_over(e) ? ST_OPENING : ST_INCOMPLETE;
	if (!mem_is_equal(r.tracker, t.body.tracker, sizeof(r.tracker)))
		return ST_TRACKER;
	return r.fate == FATE_LIVE || r.fate == FATE_REPLACED ? ST_OK : ST_OPENING;
}

enum status judge_stand(const struct evidence *e, const struct election *state)
{
	switch (e->kind) {
	case EVIDENCE_BREACH:
		return stand_breach(e, state);
	case EVIDENCE_TWO_FATES:
		return is_its_key(state, e->fates.kiosk, e->fates.key);
	case EVIDENCE_CAST_AND_TESTED:
		return stand_test(e, state);
	case EVIDENCE_DOUBLE_VOTE:
	case EVIDENCE_UNSOUND_BLOCK:
	case EVIDENCE_FALSE_MESSAGE:
		return ST_OK;
	case EVIDENCE_FORK:
	case EVIDENCE_ROLLBACK:
	case EVIDENCE_FALSE_ANSWER:
		break;
	}
	return ST_FORMAT;
}

enum status judge_all(struct judgement *out, const struct evidence *e,
                      const struct election *state)
{
	const struct election_params *p = election_params(state);
	enum status st = judge_check(out, e, election_manifest(state), p);

	params_unref(p);
	if (st == ST_INCOMPLETE && judge_needs_state(e->kind))
		st = judge_stand(e, state);
	if (st != ST_OK && st != ST_INCOMPLETE)
		memset(out, 0, sizeof(*out));
	return st;
}
