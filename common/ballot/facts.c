/*
 * facts.c: one reading for each kind of transaction, down to the id and the voter that it names.
 */
#include "common/ballot/facts.h"

#include <string.h>

void facts_move_ballot(struct ballot *b, const uint8_t *to, const uint8_t *from)
{
	const uint8_t **const parts[] = {
		&b->body.device, &b->body.replaced, &b->body.slip_key, &b->body.ciphertexts,
		&b->body.proof, &b->body.text, &b->credential, &b->blinding, &b->signature,
		&b->text_signature, &b->old_slip_key, &b->old_signature,
	};

	for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++)
		if (*parts[i] != NULL)
			*parts[i] = to + (*parts[i] - from);
}

void facts_of_ballot(struct facts *out, const struct tx *tx, const struct ballot *b,
                     const uint8_t *wire)
{
	*out = (struct facts){ .tx = *tx, .has_tracker = true, .ballot = *b };
	facts_move_ballot(&out->ballot, tx->wire, wire);
	memcpy(out->id, b->id, sizeof(out->id));
	memcpy(out->tracker, b->body.tracker, sizeof(out->tracker));
	out->credential = out->ballot.credential;
	out->replaced = ballot_is_replacing(b) ? out->ballot.body.replaced : NULL;
}

static enum status ballot_facts(struct facts *out, const struct manifest *m, const struct tx *tx)
{
	struct ballot b;
	enum status st = ballot_decode(&b, m, tx);

	if (st == ST_OK)
		facts_of_ballot(out, tx, &b, tx->wire);
	return st;
}

static enum status test_facts(struct facts *out, const struct manifest *m)
{
	struct ballot_test t;
	enum status st = ballot_test_decode(&t, m, &out->tx);

	if (st != ST_OK)
		return st;
	memcpy(out->id, t.id, sizeof(out->id));
	memcpy(out->tracker, t.body.tracker, sizeof(out->tracker));
	return ST_OK;
}

enum status facts_read(struct facts *out, const struct manifest *m, const struct tx *tx)
{
	enum status st;

	memset(out, 0, sizeof(*out));
	out->tx = *tx;
	if (!tx_has_tracker(tx->type)) {
		tx_plain_id(out->id, tx);
		return ST_OK;
	}
	st = tx->type == TX_BALLOT ? ballot_facts(out, m, tx) : test_facts(out, m);
	out->has_tracker = st == ST_OK;
	return st;
}

enum status facts_of(struct facts *out, const struct manifest *m, const uint8_t *wire,
                     size_t wire_len)
{
	struct tx tx;
	enum status st = tx_decode(&tx, wire, wire_len);

	memset(out, 0, sizeof(*out));
	if (st != ST_OK)
		return st;
	return tx.type == TX_GENESIS ? ST_PHASE : facts_read(out, m, &tx);
}

/* Where a borrowed part lies in the copy. */
static const uint8_t *moved(const uint8_t *wire, const struct facts *f, const uint8_t *part)
{
	return part == NULL ? NULL : wire + (part - f->tx.wire);
}

void facts_copy(struct facts *out, uint8_t *wire, const struct facts *f)
{
	memcpy(wire, f->tx.wire, f->tx.wire_len);
	*out = *f;
	out->tx.wire = wire;
	out->tx.payload = moved(wire, f, f->tx.payload);
	out->credential = moved(wire, f, f->credential);
	out->replaced = moved(wire, f, f->replaced);
	facts_move_ballot(&out->ballot, wire, f->tx.wire);
}

uint32_t facts_voter(const struct facts *f, const struct roll *roll)
{
	return f->credential == NULL || roll == NULL ? ROLL_NONE : roll_find(roll, f->credential);
}
