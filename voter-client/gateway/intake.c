/*
 * intake.c: accepts ballots from browsers. It runs the cheap checks on each ballot first, then
 * verifies the proofs as a batch, and stores the valid ballots.
 */
#include "voter-client/gateway/intake.h"

#include "common/base/alloc.h"
#include "common/define/online_finish.h"
#include "common/rules/check.h"

#include <assert.h>
#include <string.h>

/* The invalid ballots that one credential has signed, so that none is verified twice. */
struct bad_ballots {
	uint8_t credential[32];              /* the list is reset when a card is replaced */
	size_t len;
	uint8_t tracker[INTAKE_FALSE_PROOFS_MAX][32];
	enum status reason[INTAKE_FALSE_PROOFS_MAX];
};

/* Signed ballots of distinct cards, whose proofs are still to be verified. */
struct batch_of_ballots {
	size_t len;
	struct upload *upload[INTAKE_BATCH_MAX];
	struct tx tx[INTAKE_BATCH_MAX];
	struct ballot ballot[INTAKE_BATCH_MAX];
	uint32_t voter[INTAKE_BATCH_MAX];
};

/* --- the limit on invalid proofs ------------------------------------------------------------- */

static enum status earlier_refusal(const struct gateway *g, uint32_t voter, const struct ballot *b)
{
	const struct bad_ballots *f = voter < g->bad_ballots_len ? g->bad_ballots[voter] : NULL;

	if (f == NULL || memcmp(f->credential, b->credential, sizeof(f->credential)) != 0)
		return ST_OK;
	for (size_t i = 0; i < f->len; i++)
		if (memcmp(f->tracker[i], b->body.tracker, sizeof(f->tracker[i])) == 0)
			return f->reason[i];
	return f->len == INTAKE_FALSE_PROOFS_MAX ? ST_QUOTA : ST_OK;
}

static void remember_refusal(struct gateway *g, uint32_t voter, const struct ballot *b,
                             enum status reason)
{
	size_t voters = election_roll(gateway_election(g))->count;
	struct bad_ballots *f;

	if (g->bad_ballots == NULL) {
		if ((g->bad_ballots = alloc_zero(voters, sizeof(struct bad_ballots *))) == NULL)
			return;
		g->bad_ballots_len = voters;
	}
	if (g->bad_ballots[voter] == NULL)
		g->bad_ballots[voter] = alloc_zero(1, sizeof(*f));
	if ((f = g->bad_ballots[voter]) == NULL)
		return;
	if (memcmp(f->credential, b->credential, sizeof(f->credential)) != 0)
		f->len = 0;
	assert(f->len < INTAKE_FALSE_PROOFS_MAX);
	memcpy(f->credential, b->credential, sizeof(f->credential));
	memcpy(f->tracker[f->len], b->body.tracker, sizeof(f->tracker[0]));
	f->reason[f->len++] = reason;
}

/* --- checks before the proof ----------------------------------------------------------------- */

bool intake_is_closed_to_members(const struct gateway *g)
{
	struct election_day day;

	if (gateway_election(g) == NULL || !manifest_has_paper(g->c.manifest))
		return false;
	election_day(gateway_election(g), &day);
	return day.members_close < day.closes && relay_minute(g->relay) >= day.members_close;
}

uint32_t intake_closes(const struct gateway *g)
{
	struct election_day day = { .closes = 0 };

	if (gateway_election(g) != NULL)
		election_day(gateway_election(g), &day);
	return day.closes == 0 && online_finish_minutes(g->c.manifest) > 0 ?
	       (uint32_t)day.close_time : election_members_close(&day);
}

bool intake_is_finishing(const struct gateway *g)
{
	const struct election *e = gateway_election(g);
	const uint32_t minutes = online_finish_minutes(g->c.manifest);

	/* Once the report has been drawn up, a clock that is set back must not admit more ballots. */
	if (e == NULL || minutes == 0 || g->is_cancelled || g->closing != NULL ||
	    (election_phase(e) != PHASE_OPEN && election_phase(e) != PHASE_CLOSED))
		return false;
	return relay_minute(g->relay) < (uint64_t)intake_closes(g) + minutes;
}

static enum status check_roll(const struct election *e, uint32_t *voter, const struct ballot *b)
{
	const struct roll *roll = election_roll(e);
	struct roll_entry entry;

	if (roll == NULL)
		return ST_PHASE;
	if ((*voter = roll_find(roll, b->credential)) == ROLL_NONE)
		return ST_ROLL;
	roll_at(roll, *voter, &entry);
	return entry.style == b->body.style ? ST_OK : ST_STYLE;
}

static enum status check_state(const struct gateway *g)
{
	switch (g->state) {
	case GATEWAY_OPEN:
		return g->is_cancelled ? ST_PHASE : ST_OK;
	case GATEWAY_CLOSED:
		return intake_is_finishing(g) ? ST_OK : ST_PHASE;
	case GATEWAY_NOT_OPEN:
	case GATEWAY_CANCELLED:
		return ST_PHASE;
	case GATEWAY_STARTING:
	case GATEWAY_NO_NODES:
	case GATEWAY_NOT_ADMITTED:
	case GATEWAY_CANNOT_WRITE:
		break;
	}
	return ST_AGAIN;
}

/* Checks that this voting card may cast a ballot now. Returns ST_EXISTS if the same ballot was
 * already accepted. */
static enum status check_card(const struct gateway *g, uint32_t voter, const struct ballot *b)
{
	struct ballot_record live;
	bool has_voted = election_find_voter(gateway_election(g), voter, &live) == ST_OK;
	const uint8_t *known = has_voted ? live.tracker :
	                       relay_find_credential(g->relay, b->credential);
	enum status st;

	if (known != NULL && memcmp(known, b->body.tracker, sizeof(live.tracker)) == 0)
		return ST_EXISTS;
	if ((st = check_state(g)) != ST_OK)
		return st;
	if (!roll_is_paper(election_roll(gateway_election(g)), voter) &&
	    intake_is_closed_to_members(g) && !intake_is_finishing(g))
		return ST_PHASE;
	if (known != NULL)
		return has_voted ? ST_VOTED : ST_DUPLICATE;
	return earlier_refusal(g, voter, b);
}

/* The signature is verified outside the batch, so that somebody without a credential can neither
 * make a batch fail nor use up a voter's quota of invalid ballots. */
static enum status check_signature(const struct election_params *p, const struct ballot *b)
{
	const struct group *suite = p->manifest->suite;
	const struct signable message = ballot_message(p->ballots, "ballot", &b->body);
	struct element key;

	return group_decode_var(suite, &key, b->credential) == ST_OK &&
	       schnorr_verify(suite, &key, &message, b->signature, schnorr_len(suite)) == ST_OK ?
	       ST_OK : ST_SIGNATURE;
}

/* Runs the checks that precede proof verification, and returns ST_OK if the ballot was added to the
 * batch. */
static enum status admit(const struct gateway *g, const struct election_params *p,
                         struct batch_of_ballots *batch, struct upload *u)
{
	struct tx *tx = &batch->tx[batch->len];
	struct ballot *b = &batch->ballot[batch->len];
	uint32_t *voter = &batch->voter[batch->len];
	enum status st;

	if (tx_decode(tx, u->bytes, u->len) != ST_OK || tx->type != TX_BALLOT ||
	    ballot_decode(b, g->c.manifest, tx) != ST_OK)
		return ST_FORMAT;
	if (p == NULL)
		return ST_AGAIN;
	if ((st = check_roll(gateway_election(g), voter, b)) != ST_OK ||
	    (st = check_card(g, *voter, b)) != ST_OK)
		return st;
	if (batch->len >= relay_room(g->relay))
		return ST_AGAIN;
	for (size_t i = 0; i < batch->len; i++)
		if (batch->voter[i] == *voter)
			return ST_AGAIN;   /* retry once this card's other ballot is decided */
	if ((st = check_signature(p, b)) != ST_OK)
		return st;
	batch->upload[batch->len++] = u;
	return ST_OK;
}

/* --- proofs and rules ------------------------------------------------------------------------ */

static void verify(struct gateway *g, const struct election_params *p,
                   const struct batch_of_ballots *batch)
{
	const struct chainview *view = chainlink_view(booth_link(g->booth));
	struct verdict verdicts[INTAKE_BATCH_MAX];
	enum status results[INTAKE_BATCH_MAX];
	const struct ballot *decoded[INTAKE_BATCH_MAX];
	struct choices *read[INTAKE_BATCH_MAX] = { NULL };

	for (size_t i = 0; i < batch->len; i++)
		decoded[i] = &batch->ballot[i];
	if (batch->len == 1)
		results[0] = election_check(p, &batch->tx[0], &verdicts[0]);
	else
		checker_run_decoded(g->checker, p, batch->tx, decoded, batch->len, results, verdicts,
		                    read);
	for (size_t i = 0; i < batch->len; i++) {
		enum status st = results[i] != ST_OK ? results[i] :
		                 chainview_would_apply(view, relay_minute(g->relay), &batch->tx[i],
		                                       &verdicts[i], read[i]);

		if (status_is_trouble(st))   /* a local failure, which says nothing about the ballot */
			st = ST_AGAIN;
		else if (st != ST_OK && st != ST_PHASE)
			remember_refusal(g, batch->voter[i], &batch->ballot[i], st);
		batch->upload[i]->result = st;
	}
}

static void store(struct gateway *g, const struct batch_of_ballots *batch)
{
	struct spool_update valid[INTAKE_BATCH_MAX];
	size_t len = 0;

	for (size_t i = 0; i < batch->len; i++)
		if (batch->upload[i]->result == ST_OK)
			valid[len++] = (struct spool_update){
				.state = SPOOL_CAST_REQUESTED, .tracker = batch->ballot[i].body.tracker,
				.bytes = batch->tx[i].wire, .bytes_len = batch->tx[i].wire_len,
			};
	if (len == 0 || relay_store(g->relay, valid, len) == ST_OK)
		return;
	for (size_t i = 0; i < batch->len; i++)
		if (batch->upload[i]->result == ST_OK)
			batch->upload[i]->result = ST_AGAIN;
}

void intake_ballots(struct gateway *g, struct upload *uploads, size_t len)
{
	const struct election *e = gateway_election(g);
	const struct election_params *p = e == NULL ? NULL : election_params(e);
	struct batch_of_ballots batch;

	assert(len <= INTAKE_BATCH_MAX);
	batch.len = 0;
	for (size_t i = 0; i < len; i++) {
		enum status st = admit(g, p, &batch, &uploads[i]);

		uploads[i].result = st == ST_EXISTS ? ST_OK : st;
	}
	if (batch.len > 0) {
		verify(g, p, &batch);
		store(g, &batch);
	}
	params_unref(p);
	for (size_t i = 0; i < len; i++)
		g->refused += uploads[i].result != ST_OK;
}
