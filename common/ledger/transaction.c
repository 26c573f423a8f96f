/*
 * transaction.c: what every program must know of a kind, the envelope, and then payload by payload.
 *
 * Invariant: decode and encode of a payload stand next to each other, field by field the same.
 */
#include "common/ledger/transaction_impl.h"

#include "crypto/hash.h"

#include <assert.h>
#include <string.h>

/* --- kinds ------------------------------------------------------------------------------------ */

/* Where an item stands in its block (protocol.md §7.3). */
enum place {
	PLACE_BY_ID = 0,       /* in front, by (type, id) */
	PLACE_BY_TRACKER,      /* behind all others: it has a tracker, which the store finds */
	PLACE_ALONE,           /* a phase change */
	PLACE_ALONE_STILL      /* the same, and the phase stays */
};

struct kind {
	const char *name;      /* NULL: there is no such kind */
	enum place place;
	bool is_report;        /* report.h */
	unsigned int first;    /* format that has it; 0: every one */
	unsigned int last;     /* 0: the newest has it, too */
	unsigned int keyless;  /* format from which on it is signed without y in every phase; 0: none */
	bool is_step;          /* its id is part of the transcript of a step of the ceremony */
	bool is_of_hall;       /* only elections with the key "hall" have it */
	enum tx_context context;
};

/*
 * What every program must know of a kind.  What its payload must prove and who signs it says
 * check_by_type (rules/check.c), in which phases it comes check_is_of_phase there, what it does
 * apply_rule (rules/election.c).  No default anywhere: the compiler names what a new kind forgets.
 */
static struct kind kind_of(enum tx_type type)
{
	switch (type) {
	case TX_GENESIS:
		return (struct kind){ .name = "genesis" };
	case TX_DKG_COMMIT:
		return (struct kind){ .name = "dkg-commit", .is_step = true };
	case TX_DKG_DEAL:
		return (struct kind){ .name = "dkg-deal", .is_step = true };
	case TX_DKG_COMPLAIN:
		return (struct kind){ .name = "dkg-complain", .is_step = true, .keyless = 3,
		                      .context = TX_OF_DEALS };
	case TX_DKG_CONFIRM:
		return (struct kind){ .name = "dkg-confirm" };
	case TX_ADVANCE:
		return (struct kind){ .name = "advance", .place = PLACE_ALONE, .is_step = true };
	case TX_ROLL:
		return (struct kind){ .name = "roll", .keyless = 3 };
	case TX_DEVICE:
		return (struct kind){ .name = "device", .keyless = 3 };
	case TX_OPEN:
		return (struct kind){ .name = "open", .place = PLACE_ALONE };
	case TX_BALLOT:
		return (struct kind){ .name = "ballot", .place = PLACE_BY_TRACKER };
	case TX_TEST:
		return (struct kind){ .name = "test", .place = PLACE_BY_TRACKER };
	case TX_CLOSE:
		return (struct kind){ .name = "close", .place = PLACE_ALONE };
	case TX_END:
		return (struct kind){ .name = "end", .place = PLACE_ALONE };
	case TX_KIOSK_CLOSING:
		return (struct kind){ .name = "kiosk-closing" };
	case TX_SHARE:
		return (struct kind){ .name = "share", .context = TX_OF_END };
	case TX_RESULT:
		return (struct kind){ .name = "result", .place = PLACE_ALONE };
	case TX_EVIDENCE:
		return (struct kind){ .name = "evidence", .is_report = true, .last = 1,
		                      .keyless = 1 };
	case TX_COMPLAINT:
		return (struct kind){ .name = "complaint", .is_report = true, .last = 1,
		                      .keyless = 1 };
	case TX_INCIDENT:
		return (struct kind){ .name = "incident", .is_report = true, .last = 1,
		                      .keyless = 1 };
	case TX_ROLL_CHANGE:
		return (struct kind){ .name = "roll-change", .first = 2, .keyless = 3 };
	case TX_CARD_CHANGE:
		return (struct kind){ .name = "card-change", .place = PLACE_ALONE_STILL, .first = 2 };
	case TX_EXTEND:
		return (struct kind){ .name = "extend", .first = 2 };
	case TX_NOTICE:
		return (struct kind){ .name = "notice", .first = 2, .keyless = 1 };
	case TX_CANCEL:
		return (struct kind){ .name = "cancel", .place = PLACE_ALONE, .first = 2, .keyless = 1 };
	case TX_REPORT:
		return (struct kind){ .name = "report", .is_report = true, .first = 2, .keyless = 1 };
	case TX_DECISION:
		return (struct kind){ .name = "decision", .first = 2, .keyless = 1 };
	case TX_MIXERS:
		return (struct kind){ .name = "mixers", .place = PLACE_ALONE_STILL,
		                      .first = TX_FORMAT_MIXED };
	case TX_MIX:
		return (struct kind){ .name = "mix", .first = TX_FORMAT_MIXED, .context = TX_OF_END };
	case TX_STATEMENT:
		return (struct kind){ .name = "statement", .is_of_hall = true, .keyless = 1 };
	case TX_NEXT_VOTE:
		return (struct kind){ .name = "next-vote", .is_of_hall = true, .keyless = 1 };
	}
	return (struct kind){ .name = NULL };
}

bool tx_is_known(unsigned int type)
{
	return kind_of((enum tx_type)type).name != NULL;
}

bool tx_is_of_format(enum tx_type type, unsigned int format)
{
	const struct kind k = kind_of(type);

	if (k.is_of_hall)
		return (format & TX_FORMAT_HALL) != 0;
	format &= ~(unsigned int)TX_FORMAT_HALL;
	return format >= k.first && (k.last == 0 || format <= k.last);
}

const char *tx_type_name(enum tx_type type)
{
	return tx_is_known(type) ? kind_of(type).name : "unknown";
}

const char *tx_purpose(enum tx_type type)
{
	return tx_type_name(type);
}

enum tx_context tx_context(enum tx_type type)
{
	return kind_of(type).context;
}

bool tx_is_phase_change(enum tx_type type)
{
	return kind_of(type).place == PLACE_ALONE;
}

bool tx_is_alone(enum tx_type type)
{
	enum place place = kind_of(type).place;

	return place == PLACE_ALONE || place == PLACE_ALONE_STILL;
}

/* protocol.md 5.1, A2, B3. */
bool tx_is_keyless(enum tx_type type, unsigned int format)
{
	const struct kind k = kind_of(type);

	return k.keyless != 0 && format >= k.keyless;
}

bool tx_has_tracker(enum tx_type type)
{
	return kind_of(type).place == PLACE_BY_TRACKER;
}

bool tx_is_report(enum tx_type type)
{
	return kind_of(type).is_report;
}

bool tx_is_step(enum tx_type type)
{
	return kind_of(type).is_step;
}

/* --- the envelope ----------------------------------------------------------------------------- */

enum status tx_decode(struct tx *out, const uint8_t *wire, size_t wire_len)
{
	if (wire_len > LIMIT_TX_BYTES)
		return ST_LIMIT;
	if (wire_len < 1 || !tx_is_known(wire[0]))
		return ST_FORMAT;
	out->type = (enum tx_type)wire[0];
	out->payload = wire + 1;
	out->payload_len = wire_len - 1;
	out->wire = wire;
	out->wire_len = wire_len;
	return ST_OK;
}

void tx_plain_id(uint8_t id[static TX_ID_BYTES], const struct tx *tx)
{
	struct hash h;

	assert(tx->type != TX_BALLOT);
	hash256_purpose(&h, "tx");
	hash_field_u8(&h, (uint8_t)tx->type);
	hash_field(&h, tx->payload, tx->payload_len);
	hash256_final(&h, id);
}

void tx_ballot_id(uint8_t id[static TX_ID_BYTES], const uint8_t tracker[static TX_HASH_BYTES],
                  const uint8_t *witness, size_t witness_len)
{
	struct hash h;
	uint8_t inner[HASH256_BYTES];

	hash256(inner, witness, witness_len);
	hash256_purpose(&h, "tx");
	hash_field_u8(&h, TX_BALLOT);
	hash_field(&h, tracker, TX_HASH_BYTES);
	hash_field(&h, inner, sizeof(inner));
	hash256_final(&h, id);
}

void tx_leaf(uint8_t leaf[static TX_LEAF_BYTES], enum tx_type type,
             const uint8_t id[static TX_ID_BYTES], size_t wire_len)
{
	struct writer w;
	size_t len;
	enum status st;

	assert(wire_len <= LIMIT_TX_BYTES);
	writer_init(&w, leaf, TX_LEAF_BYTES);
	writer_u8(&w, (uint8_t)type);
	writer_bytes(&w, id, TX_ID_BYTES);
	writer_u32(&w, (uint32_t)wire_len);
	st = writer_end(&w, &len);
	assert(st == ST_OK);
	assert(len == TX_LEAF_BYTES);
	(void)st;
}

/* --- what stands behind every signed body --------------------------------------------------- */

enum status tx_read_signed(struct reader *r, struct tx_signed *out)
{
	enum status st;

	out->body = r->buf;
	out->body_len = r->pos;
	if ((st = reader_view(r, &out->sig, TX_SIG_BYTES)) != ST_OK)
		return st;
	return reader_end(r);
}

enum status tx_read_cosigned(struct reader *r, struct tx_cosigned *out)
{
	enum status st;
	uint8_t count;

	out->body = r->buf;
	out->body_len = r->pos;
	if ((st = reader_u8(r, &count)) != ST_OK ||
	    (st = limit_check(count, LIMIT_TRUSTEES)) != ST_OK)
		return st;
	out->count = count;
	for (unsigned int i = 0; i < count; i++) {
		if ((st = reader_u8(r, &out->trustee[i])) != ST_OK ||
		    (st = reader_view(r, &out->sig[i], TX_SIG_BYTES)) != ST_OK)
			return st;
		if (out->trustee[i] == 0 || (i > 0 && out->trustee[i] <= out->trustee[i - 1]))
			return ST_FORMAT;
	}
	return reader_end(r);
}

void tx_cosign_list(struct writer *w, const uint8_t *trustee, const uint8_t (*sig)[64],
                    unsigned int count)
{
	assert(count <= LIMIT_TRUSTEES);
	writer_u8(w, (uint8_t)count);
	for (unsigned int i = 0; i < count; i++) {
		writer_u8(w, trustee[i]);
		writer_bytes(w, sig[i], TX_SIG_BYTES);
	}
}

struct reader tx_payload(const struct tx *tx)
{
	struct reader r;

	reader_init(&r, tx->payload, tx->payload_len);
	return r;
}

void tx_begin(struct writer *w, enum tx_type type)
{
	assert(tx_is_known(type));
	writer_u8(w, (uint8_t)type);
}

/* --- payload by payload ---------------------------------------------------------------------- */

enum status tx_trustee_message_decode(struct tx_trustee_message *out, const struct tx *tx)
{
	struct reader r = tx_payload(tx);
	enum status st;

	if ((st = reader_u8(&r, &out->trustee)) != ST_OK ||
	    (st = reader_vec32(&r, &out->message, &out->message_len, LIMIT_TX_BYTES)) != ST_OK)
		return st;
	return tx_read_signed(&r, &out->sig);
}

void tx_trustee_message_body(struct writer *w, uint8_t trustee, const void *message, size_t len)
{
	writer_u8(w, trustee);
	writer_vec32(w, message, len);
}

enum status tx_confirm_decode(struct tx_confirm *out, const struct tx *tx)
{
	struct reader r = tx_payload(tx);
	enum status st;

	if ((st = reader_u8(&r, &out->trustee)) != ST_OK ||
	    (st = reader_view(&r, &out->step_block, TX_HASH_BYTES)) != ST_OK ||
	    (st = reader_view(&r, &out->hash, TX_HASH_BYTES)) != ST_OK)
		return st;
	if (reader_left(&r) < TX_SIG_BYTES || reader_left(&r) - TX_SIG_BYTES > TX_KEY_PROOF_BYTES)
		return ST_FORMAT;
	out->key_proof_len = reader_left(&r) - TX_SIG_BYTES;
	if ((st = reader_view(&r, &out->key_proof, out->key_proof_len)) != ST_OK)
		return st;
	return tx_read_signed(&r, &out->sig);
}

void tx_confirm_body(struct writer *w, uint8_t trustee, const uint8_t step_block[static 32],
                     const uint8_t hash[static 32], const void *key_proof, size_t key_proof_len)
{
	writer_u8(w, trustee);
	writer_bytes(w, step_block, TX_HASH_BYTES);
	writer_bytes(w, hash, TX_HASH_BYTES);
	writer_bytes(w, key_proof, key_proof_len);
}

enum status tx_advance_decode(struct tx_advance *out, const struct tx *tx)
{
	struct reader r = tx_payload(tx);
	enum status st;

	if ((st = reader_u8(&r, &out->step)) != ST_OK ||
	    (st = reader_view(&r, &out->anchor, TX_HASH_BYTES)) != ST_OK)
		return st;
	return tx_read_cosigned(&r, &out->by);
}

void tx_advance_body(struct writer *w, uint8_t step, const uint8_t anchor[static 32])
{
	writer_u8(w, step);
	writer_bytes(w, anchor, TX_HASH_BYTES);
}

enum status tx_roll_decode(struct tx_roll *out, const struct tx *tx)
{
	struct reader r = tx_payload(tx);
	enum status st;

	if ((st = reader_u16(&r, &out->index)) != ST_OK ||
	    (st = reader_u16(&r, &out->total)) != ST_OK ||
	    (st = reader_vec32(&r, &out->entries, &out->entries_len, LIMIT_TX_BYTES)) != ST_OK ||
	    (st = reader_view(&r, &out->root, 32)) != ST_OK)
		return st;
	if (out->index >= out->total)
		return ST_FORMAT;
	return tx_read_signed(&r, &out->sig);
}

void tx_roll_body(struct writer *w, uint16_t index, uint16_t total, const void *entries,
                  size_t len, const uint8_t root[static 32])
{
	writer_u16(w, index);
	writer_u16(w, total);
	writer_vec32(w, entries, len);
	writer_bytes(w, root, 32);
}

enum status tx_device_decode(struct tx_device *out, const struct tx *tx)
{
	struct reader r = tx_payload(tx);
	enum status st;

	if ((st = reader_u16(&r, &out->kiosk)) != ST_OK ||
	    (st = reader_view(&r, &out->sign_key, TX_KEY_BYTES)) != ST_OK ||
	    (st = reader_view(&r, &out->curve_key, TX_KEY_BYTES)) != ST_OK ||
	    (st = reader_vec8(&r, &out->label, &out->label_len, TX_LABEL_BYTES)) != ST_OK)
		return st;
	return tx_read_signed(&r, &out->sig);
}

void tx_device_body(struct writer *w, uint16_t kiosk, const uint8_t sign_key[static 32],
                    const uint8_t curve_key[static 32], const char *label)
{
	writer_u16(w, kiosk);
	writer_bytes(w, sign_key, TX_KEY_BYTES);
	writer_bytes(w, curve_key, TX_KEY_BYTES);
	writer_vec8(w, label, strlen(label));
}

enum status tx_open_decode(struct tx_open *out, const struct tx *tx)
{
	struct reader r = tx_payload(tx);
	enum status st;

	if ((st = reader_view(&r, &out->anchor, TX_HASH_BYTES)) != ST_OK ||
	    (st = reader_view(&r, &out->roll_root, TX_HASH_BYTES)) != ST_OK ||
	    (st = reader_u32(&r, &out->roll_count)) != ST_OK ||
	    (st = reader_u64(&r, &out->weight_sum)) != ST_OK ||
	    (st = reader_vec16(&r, &out->y, &out->y_len, 256)) != ST_OK)
		return st;
	return tx_read_cosigned(&r, &out->by);
}

void tx_open_body(struct writer *w, const uint8_t anchor[static 32],
                  const uint8_t roll_root[static 32], uint32_t roll_count, uint64_t weight_sum,
                  const uint8_t *y, size_t y_len)
{
	writer_bytes(w, anchor, TX_HASH_BYTES);
	writer_bytes(w, roll_root, TX_HASH_BYTES);
	writer_u32(w, roll_count);
	writer_u64(w, weight_sum);
	writer_vec16(w, y, y_len);
}

enum status tx_step_decode(struct tx_step *out, const struct tx *tx)
{
	struct reader r = tx_payload(tx);
	enum status st = reader_view(&r, &out->anchor, TX_HASH_BYTES);

	return st != ST_OK ? st : tx_read_cosigned(&r, &out->by);
}

void tx_step_body(struct writer *w, const uint8_t anchor[static 32])
{
	writer_bytes(w, anchor, TX_HASH_BYTES);
}

uint16_t tx_end_kiosk(const struct tx_end *e, size_t index)
{
	assert(index < e->kiosks_len);
	return (uint16_t)(e->kiosks[2 * index] << 8 | e->kiosks[2 * index + 1]);
}

enum status tx_end_decode(struct tx_end *out, const struct tx *tx, unsigned int format)
{
	struct reader r = tx_payload(tx);
	uint16_t count;
	enum status st;

	*out = (struct tx_end){ .kiosks_len = 0 };
	if ((st = reader_view(&r, &out->anchor, TX_HASH_BYTES)) != ST_OK)
		return st;
	if (format == 1)
		return tx_read_cosigned(&r, &out->by);
	if ((st = reader_u16(&r, &count)) != ST_OK ||
	    (st = limit_check(count, LIMIT_KIOSKS)) != ST_OK ||
	    (st = reader_view(&r, &out->kiosks, 2 * (size_t)count)) != ST_OK)
		return st;
	out->kiosks_len = count;
	for (size_t i = 1; i < count; i++)
		if (tx_end_kiosk(out, i) <= tx_end_kiosk(out, i - 1))
			return ST_ORDER;
	return tx_read_cosigned(&r, &out->by);
}

void tx_end_kiosks(struct writer *w, const uint16_t *kiosks, size_t count)
{
	assert(count <= LIMIT_KIOSKS);
	writer_u16(w, (uint16_t)count);
	for (size_t i = 0; i < count; i++)
		writer_u16(w, kiosks[i]);
}

/* Trackers, strictly ascending. */
static enum status read_waiting(struct reader *r, struct tx_closing *out)
{
	uint16_t count;
	enum status st;

	if ((st = reader_u16(r, &count)) != ST_OK ||
	    (st = limit_check(count, LIMIT_WAITING)) != ST_OK ||
	    (st = reader_view(r, &out->waiting, (size_t)count * TX_HASH_BYTES)) != ST_OK)
		return st;
	out->waiting_len = count;
	for (size_t i = 1; i < count; i++)
		if (memcmp(out->waiting + (i - 1) * TX_HASH_BYTES, out->waiting + i * TX_HASH_BYTES,
		           TX_HASH_BYTES) >= 0)
			return ST_ORDER;
	return ST_OK;
}

enum status tx_closing_decode(struct tx_closing *out, const struct tx *tx, unsigned int format)
{
	struct reader r = tx_payload(tx);
	enum status st;

	*out = (struct tx_closing){ .kiosk = 0 };
	if ((st = reader_u16(&r, &out->kiosk)) != ST_OK ||
	    (st = reader_view(&r, &out->kiosk_key, TX_KEY_BYTES)) != ST_OK ||
	    (st = reader_u32(&r, &out->cast)) != ST_OK ||
	    (st = reader_u32(&r, &out->tested)) != ST_OK ||
	    (st = reader_u32(&r, &out->voided)) != ST_OK ||
	    (st = reader_view(&r, &out->root, TX_HASH_BYTES)) != ST_OK)
		return st;
	if (format == 1)
		return tx_read_signed(&r, &out->sig);
	if ((st = read_waiting(&r, out)) != ST_OK)
		return st;
	out->sig.body = r.buf;
	out->sig.body_len = r.pos;
	if ((st = reader_view(&r, &out->sig.sig, TX_SIG_BYTES)) != ST_OK ||
	    (st = tx_read_cosigned(&r, &out->by)) != ST_OK)
		return st;
	out->by.body = out->sig.body;
	out->by.body_len = out->sig.body_len;
	return ST_OK;
}

void tx_closing_waiting(struct writer *w, const uint8_t (*trackers)[32], size_t count)
{
	assert(count <= LIMIT_WAITING);
	writer_u16(w, (uint16_t)count);
	for (size_t i = 0; i < count; i++)
		writer_bytes(w, trackers[i], TX_HASH_BYTES);
}

void tx_closing_body(struct writer *w, uint16_t kiosk, const uint8_t kiosk_key[static 32],
                     uint32_t cast, uint32_t tested, uint32_t voided,
                     const uint8_t root[static 32])
{
	writer_u16(w, kiosk);
	writer_bytes(w, kiosk_key, TX_KEY_BYTES);
	writer_u32(w, cast);
	writer_u32(w, tested);
	writer_u32(w, voided);
	writer_bytes(w, root, TX_HASH_BYTES);
}

enum status tx_result_decode(struct tx_result *out, const struct tx *tx, unsigned int format)
{
	struct reader r = tx_payload(tx);
	enum status st;

	if ((st = reader_view(&r, &out->anchor, TX_HASH_BYTES)) != ST_OK ||
	    (st = reader_u64(&r, &out->end_height)) != ST_OK ||
	    (st = reader_u32(&r, &out->counts_len)) != ST_OK ||
	    (st = limit_check(out->counts_len, LIMIT_AGGREGATES)) != ST_OK ||
	    (st = reader_view(&r, &out->counts, out->counts_len * sizeof(uint64_t))) != ST_OK)
		return st;
	out->by = (struct tx_cosigned){ .count = 0 };
	return format == 1 ? tx_read_cosigned(&r, &out->by) : reader_end(&r);
}

void tx_result_body(struct writer *w, const uint8_t anchor[static 32], uint64_t end_height,
                    const uint64_t *counts, uint32_t counts_len)
{
	writer_bytes(w, anchor, TX_HASH_BYTES);
	writer_u64(w, end_height);
	writer_u32(w, counts_len);
	for (uint32_t i = 0; i < counts_len; i++)
		writer_u64(w, counts[i]);
}

uint64_t tx_result_count(const struct tx_result *r, uint32_t index)
{
	uint64_t v = 0;

	assert(index < r->counts_len);
	for (size_t i = 0; i < sizeof(v); i++)
		v = v << 8 | r->counts[index * sizeof(v) + i];
	return v;
}

static enum status read_mixers(struct tx_mixers *out, const struct tx *tx, bool has_members)
{
	struct reader r = tx_payload(tx);
	enum status st;

	out->members = 0;
	if ((st = reader_view(&r, &out->end, TX_HASH_BYTES)) != ST_OK ||
	    (st = reader_u8(&r, &out->turn)) != ST_OK ||
	    (has_members && (st = reader_u16(&r, &out->members)) != ST_OK))
		return st;
	return tx_read_cosigned(&r, &out->by);
}

enum status tx_mixers_decode(struct tx_mixers *out, const struct tx *tx)
{
	return read_mixers(out, tx, false);
}

enum status tx_named_mixers_decode(struct tx_mixers *out, const struct tx *tx)
{
	return read_mixers(out, tx, true);
}

void tx_mixers_body(struct writer *w, const uint8_t end[static 32], uint8_t turn)
{
	writer_bytes(w, end, TX_HASH_BYTES);
	writer_u8(w, turn);
}

void tx_mixers_members(struct writer *w, uint16_t members)
{
	writer_u16(w, members);
}

enum status tx_mix_decode(struct tx_mix *out, const struct tx *tx)
{
	struct reader r = tx_payload(tx);
	enum status st;

	if ((st = reader_u8(&r, &out->turn)) != ST_OK ||
	    (st = reader_u8(&r, &out->layer)) != ST_OK ||
	    (st = reader_u16(&r, &out->contest)) != ST_OK ||
	    (st = reader_u16(&r, &out->list)) != ST_OK)
		return st;
	if (reader_left(&r) < TX_SIG_BYTES)
		return ST_FORMAT;
	out->message_len = reader_left(&r) - TX_SIG_BYTES;
	if ((st = reader_view(&r, &out->message, out->message_len)) != ST_OK)
		return st;
	return tx_read_signed(&r, &out->sig);
}

void tx_mix_place(struct writer *w, uint8_t turn, uint8_t layer, uint16_t contest, uint16_t list)
{
	writer_u8(w, turn);
	writer_u8(w, layer);
	writer_u16(w, contest);
	writer_u16(w, list);
}
