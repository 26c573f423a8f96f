/*
 * abci_request.c: decodes CometBFT's requests (abci.h).
 *
 * Invariant: no part of a rejected request is returned.
 */
#include "tally-server/engine/comet/abci.h"

#include "tally-server/engine/comet/abci_field.h"

#include <string.h>

enum part { PART_TEXT, PART_HEIGHT, PART_TIME, PART_TX, PART_TXS, PART_PROPOSER, PART_MAX_BYTES,
            PART_RECHECK, PART_VALIDATOR };

/* The fields that we read from each request, numbered as in proto/tendermint/abci/types.proto. */
static const struct known {
	uint8_t kind, number, part;
} KNOWN[] = {
	{ ABCI_ECHO, 1, PART_TEXT },
	{ ABCI_INIT_CHAIN, 1, PART_TIME },
	{ ABCI_INIT_CHAIN, 2, PART_TEXT },
	{ ABCI_INIT_CHAIN, 4, PART_VALIDATOR },
	{ ABCI_INIT_CHAIN, 6, PART_HEIGHT },
	{ ABCI_QUERY, 2, PART_TEXT },
	{ ABCI_CHECK_TX, 1, PART_TX },
	{ ABCI_CHECK_TX, 2, PART_RECHECK },
	{ ABCI_PREPARE_PROPOSAL, 1, PART_MAX_BYTES },
	{ ABCI_PREPARE_PROPOSAL, 2, PART_TXS },
	{ ABCI_PREPARE_PROPOSAL, 5, PART_HEIGHT },
	{ ABCI_PREPARE_PROPOSAL, 6, PART_TIME },
	{ ABCI_PREPARE_PROPOSAL, 8, PART_PROPOSER },
	{ ABCI_PROCESS_PROPOSAL, 1, PART_TXS },
	{ ABCI_PROCESS_PROPOSAL, 5, PART_HEIGHT },
	{ ABCI_PROCESS_PROPOSAL, 6, PART_TIME },
	{ ABCI_PROCESS_PROPOSAL, 8, PART_PROPOSER },
	{ ABCI_FINALIZE_BLOCK, 1, PART_TXS },
	{ ABCI_FINALIZE_BLOCK, 5, PART_HEIGHT },
	{ ABCI_FINALIZE_BLOCK, 6, PART_TIME },
	{ ABCI_FINALIZE_BLOCK, 8, PART_PROPOSER },
};

enum { KNOWN_COUNT = sizeof(KNOWN) / sizeof(KNOWN[0]) };

static bool is_kind(uint32_t number)
{
	return (number >= ABCI_ECHO && number <= ABCI_INFO) || number == ABCI_INIT_CHAIN ||
	       number == ABCI_QUERY || number == ABCI_CHECK_TX ||
	       (number >= ABCI_COMMIT && number <= ABCI_FINALIZE_BLOCK);
}

/* --- fields ----------------------------------------------------------------------------------- */

/* google.protobuf.Timestamp. */
static enum status read_time(const struct abci_field *f, int64_t *out)
{
	struct abci_field part = { 0 };
	struct reader r;
	enum status st = abci_field_message(f, &r);

	while (st == ST_OK && (st = abci_field_next(&r, &part)) == ST_OK)
		if (part.number == 1)
			st = abci_field_i64(&part, out);
	return st == ST_NOT_FOUND ? ST_OK : st;
}

/* tendermint.crypto.PublicKey. The key stays zero unless it is Ed25519. */
static enum status read_key(const struct abci_field *f, uint8_t key[static ABCI_KEY_BYTES])
{
	struct abci_field part = { 0 };
	struct reader r;
	enum status st = abci_field_message(f, &r);

	while (st == ST_OK && (st = abci_field_next(&r, &part)) == ST_OK)
		if (part.number == 1 && part.is_bytes && part.len == ABCI_KEY_BYTES)
			memcpy(key, part.bytes, ABCI_KEY_BYTES);
	return st == ST_NOT_FOUND ? ST_OK : st;
}

/* tendermint.abci.ValidatorUpdate. */
static enum status read_validator(struct abci_request *out, const struct abci_field *f)
{
	struct abci_validator v = { 0 };
	struct abci_field part = { 0 };
	struct reader r;
	enum status st = abci_field_message(f, &r);

	while (st == ST_OK && (st = abci_field_next(&r, &part)) == ST_OK) {
		if (part.number == 1)
			st = read_key(&part, v.key);
		else if (part.number == 2)
			st = abci_field_i64(&part, &v.power);
	}
	if (st != ST_NOT_FOUND)
		return st;
	if (out->validators < ABCI_VALIDATORS_MAX)
		out->validator[out->validators] = v;
	out->validators++;
	return ST_OK;
}

static enum status read_tx(struct abci_request *out, const struct abci_field *f)
{
	if (!f->is_bytes)
		return ST_FORMAT;
	if (out->txs++ == 0)
		out->tx = (struct abci_bytes){ .at = f->bytes, .len = f->len };
	return ST_OK;
}

static enum status read_text(const struct abci_field *f, struct abci_bytes *out)
{
	if (!f->is_bytes || f->len == 0)
		return ST_FORMAT;
	*out = (struct abci_bytes){ .at = f->bytes, .len = f->len };
	return ST_OK;
}

static enum status read_recheck(const struct abci_field *f, bool *out)
{
	if (f->is_bytes || f->value != 1)
		return ST_FORMAT;
	*out = true;
	return ST_OK;
}

static enum status read_part(struct abci_request *out, enum part part, const struct abci_field *f)
{
	switch (part) {
	case PART_TEXT:
		return read_text(f, &out->text);
	case PART_HEIGHT:
		return abci_field_i64(f, &out->height);
	case PART_TIME:
		return read_time(f, &out->time_s);
	case PART_TX:
		return read_text(f, &out->tx);
	case PART_TXS:
		return read_tx(out, f);
	case PART_PROPOSER:
		return read_text(f, &out->proposer);
	case PART_MAX_BYTES:
		return abci_field_i64(f, &out->max_tx_bytes);
	case PART_RECHECK:
		return read_recheck(f, &out->is_recheck);
	case PART_VALIDATOR:
		return read_validator(out, f);
	}
	return ST_INTERNAL;
}

/* --- requests --------------------------------------------------------------------------------- */

static const struct known *find_known(enum abci_kind kind, uint32_t number)
{
	for (size_t i = 0; i < KNOWN_COUNT; i++)
		if (KNOWN[i].kind == kind && KNOWN[i].number == number)
			return &KNOWN[i];
	return NULL;
}

static enum status read_parts(struct abci_request *out, struct reader *r)
{
	struct abci_field f = { 0 };
	uint32_t before = 0;
	enum status st;

	while ((st = abci_field_next(r, &f)) == ST_OK) {
		const struct known *k = find_known(out->kind, f.number);

		if (k != NULL && f.number == before && k->part != PART_TXS &&
		    k->part != PART_VALIDATOR)
			return ST_FORMAT;
		if (k != NULL && (st = read_part(out, (enum part)k->part, &f)) != ST_OK)
			return st;
		before = f.number;
	}
	return st == ST_NOT_FOUND ? ST_OK : st;
}

enum status abci_request_read(struct abci_request *out, const uint8_t *bytes, size_t len)
{
	struct abci_field f = { 0 };
	struct reader r, body;
	enum status st;

	memset(out, 0, sizeof(*out));
	reader_init(&r, bytes, len);
	if (abci_field_next(&r, &f) != ST_OK || abci_field_message(&f, &body) != ST_OK ||
	    reader_end(&r) != ST_OK || !is_kind(f.number))
		return ST_FORMAT;
	out->kind = (enum abci_kind)f.number;
	if ((st = read_parts(out, &body)) != ST_OK)
		memset(out, 0, sizeof(*out));
	return st;
}

enum status abci_length_read(const uint8_t *bytes, size_t have, size_t *used, size_t *len,
                             size_t max)
{
	struct reader r;
	uint64_t v;
	enum status st;

	reader_init(&r, bytes, have);
	if ((st = abci_varint(&r, &v)) != ST_OK)
		return st;
	if (v > max)
		return ST_FORMAT;
	*used = r.pos;
	*len = (size_t)v;
	return ST_OK;
}
