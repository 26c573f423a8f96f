/*
 * comet.c: the Byzantine node's attacks ("deeds", see adversary.h) with the CometBFT engine.
 *
 * It intercepts the ABCI calls between the node and an unmodified CometBFT, and alters the node's
 * proposals. It signs conflicting votes for the current view and a future one, so that they reach
 * every node in time.
 *
 * Invariant: a proposal with a forged header or body is never valid.
 */
#include "tests/adversary/adversary.h"

#include "common/base/clock.h"

#include <string.h>

enum { AHEAD = 8, KINDS = 4 };

static struct block_header proposed;  /* the last proposal seen; height 0 if none */
static uint8_t tx[BLOCK_HEADER_BYTES + BLOCK_BODY_BYTES_MAX];

bool is_on_cometbft(void)
{
	return !manifest_is_usual_engine(adversary.node->manifest);
}

/* --- votes ------------------------------------------------------------------------------------ */

/* Signs FINALIZE votes for two different blocks of one view. */
static void sign_two(uint64_t view, const uint8_t id[static BLOCK_ID_BYTES])
{
	uint8_t twin[BLOCK_ID_BYTES];

	memcpy(twin, id, sizeof(twin));
	twin[0] ^= 1;
	vote(VOTE_FINALIZE, view, twin);
	vote(VOTE_FINALIZE, view, id);
}

static void vote_on(const struct block_header *h)
{
	uint8_t id[BLOCK_ID_BYTES];

	block_id(id, h);
	switch (adversary.deed) {
	case DEED_VOTE_ALL:
		vote(VOTE_NULLIFY, h->view, NULL);
		vote(VOTE_NOTARIZE, h->view, id);
		sign_two(h->view, id);
		sign_two(h->view + AHEAD, id);
		break;
	case DEED_EQUIVOCATE:
	case DEED_FORK_PROPOSE:
		sign_two(h->view, id);
		sign_two(h->view + AHEAD, id);
		break;
	case DEED_FALSE_VOTE:
		false_vote(h->view + AHEAD, id);
		break;
	case DEED_WITHHOLD:
	case DEED_FLOOD:
	case DEED_SILENT:
	case DEED_FORGE:
	case DEED_LATE:
	case DEED_DECEIVE:
	case DEEDS:
		return;
	}
	adversary.done++;
}

/* --- proposals -------------------------------------------------------------------------------- */

/* Cycles through a wrong state hash, a wrong log root, a skipped height and invalid ballots. */
static void distort(struct abci_bytes *block)
{
	static unsigned int turn;
	struct block_header h;
	uint8_t *body = tx + BLOCK_HEADER_BYTES;

	if (block->len > sizeof(tx) ||
	    block_header_decode(&h, block->at, BLOCK_HEADER_BYTES) != ST_OK)
		return;
	memcpy(tx, block->at, block->len);
	if (turn % KINDS == 1)
		h.log_root[0] ^= 1;
	else if (turn % KINDS == 2)
		h.height++;
	else if (turn % KINDS == 3 && h.body_len > 0)
		body[h.body_len - 1] ^= 1;
	else
		h.state_hash[0] ^= 1;
	turn++;
	block_body_hash(h.body_hash, body, h.body_len);
	block_header_encode(tx, &h);
	block->at = tx;
	adversary.done++;
}

/* Returns false if the response is delayed. */
static bool propose(struct abci_response *r, uint64_t from)
{
	switch (adversary.deed) {
	case DEED_FORK_PROPOSE:
		distort(&r->tx);
		break;
	case DEED_WITHHOLD:
	case DEED_SILENT:   /* leaves out the pending ballots */
		r->tx = (struct abci_bytes){ .at = NULL };
		adversary.done++;
		break;
	case DEED_LATE:
		memcpy(adversary.late, r->tx.at, r->tx.len);
		adversary.late_len = r->tx.len;
		adversary.late_from = from;
		adversary.late_ms = clock_mono_ms() + 2 * (uint64_t)adversary.node->set->delta_ms;
		return false;
	case DEED_EQUIVOCATE:
	case DEED_VOTE_ALL:
	case DEED_FLOOD:
	case DEED_FORGE:
	case DEED_FALSE_VOTE:
	case DEED_DECEIVE:
	case DEEDS:
		break;
	}
	return true;
}

void deed_late(void)
{
	struct abci_response r = {
		.kind = ABCI_PREPARE_PROPOSAL, .tx = { adversary.late, adversary.late_len },
	};

	(void)__real_socket_answer(adversary.late_socket, adversary.late_from, &r);
	adversary.done++;
}

/* --- between the node and its CometBFT -------------------------------------------------------- */

enum status __wrap_socket_next(struct socket_server *s, struct socket_call *out)
{
	enum status st = __real_socket_next(s, out);
	const struct abci_request *r = &out->request;

	if (st != ST_OK || r->kind != ABCI_PROCESS_PROPOSAL || r->tx.len < BLOCK_HEADER_BYTES ||
	    block_header_decode(&proposed, r->tx.at, BLOCK_HEADER_BYTES) != ST_OK)
		return st;
	know_block(&proposed, r->tx.at + BLOCK_HEADER_BYTES, r->tx.len - BLOCK_HEADER_BYTES);
	vote_on(&proposed);
	return st;
}

enum status __wrap_socket_answer(struct socket_server *s, uint64_t from,
                                 const struct abci_response *response)
{
	struct abci_response r = *response;

	adversary.late_socket = s;
	if (r.error == NULL && r.kind == ABCI_PREPARE_PROPOSAL && r.tx.len > 0 && !propose(&r, from))
		return ST_OK;
	/* Accept the forged proposal, too. */
	if (r.kind == ABCI_PROCESS_PROPOSAL && adversary.deed == DEED_FORK_PROPOSE)
		r.accept = true;
	return __real_socket_answer(s, from, &r);
}
