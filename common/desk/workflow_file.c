/*
 * workflow_file.c: encodes and decodes the workflow files that every transport carries.  Each has a
 * few header fields, its content, and a SHA-256 checksum.
 */
#include "common/desk/workflow_file.h"

#include "common/base/nonstring.h"
#include "common/base/reader.h"
#include "common/base/writer.h"
#include "common/ledger/transaction.h"
#include "crypto/hash.h"

#include <string.h>

static const char MAGIC[16] NONSTRING = "kalpis-docket-1\n";

bool workflow_file_is(const void *bytes, size_t len)
{
	return len >= sizeof(MAGIC) && memcmp(bytes, MAGIC, sizeof(MAGIC)) == 0;
}

enum status workflow_file_encode(const struct workflow_file *s, uint8_t *out, size_t cap,
                                 size_t *len)
{
	uint8_t sum[HASH256_BYTES];
	struct writer w;

	writer_init(&w, out, cap);
	writer_bytes(&w, MAGIC, sizeof(MAGIC));
	writer_bytes(&w, s->workflow_id, sizeof(s->workflow_id));
	writer_u8(&w, (uint8_t)s->kind);
	writer_u8(&w, (uint8_t)s->role);
	writer_u8(&w, s->number);
	writer_vec32(&w, s->bytes, s->len);
	if (!w.failed) {
		hash256(sum, out, w.pos);
		writer_bytes(&w, sum, sizeof(sum));
	}
	return writer_end(&w, len);
}

static enum status read_fields(struct workflow_file *out, struct reader *r)
{
	uint8_t kind, role;
	enum status st;

	if ((st = reader_bytes(r, out->workflow_id, sizeof(out->workflow_id))) != ST_OK ||
	    (st = reader_u8(r, &kind)) != ST_OK || (st = reader_u8(r, &role)) != ST_OK ||
	    (st = reader_u8(r, &out->number)) != ST_OK ||
	    (st = reader_vec32(r, &out->bytes, &out->len, WORKFLOW_FILE_PAYLOAD_MAX)) != ST_OK)
		return st;
	if (kind == 0 || kind > WORKFLOW_FILE_KINDS || role == 0 || role > PERSON_LAST)
		return ST_VERSION;
	out->kind = (enum workflow_file_kind)kind;
	out->role = (enum person_role)role;
	return ST_OK;
}

enum status workflow_file_decode(struct workflow_file *out, const void *bytes, size_t len)
{
	uint8_t sum[HASH256_BYTES];
	struct workflow_file s;
	struct reader r;
	enum status st;

	if (!workflow_file_is(bytes, len) || len < sizeof(MAGIC) + sizeof(sum))
		return ST_FORMAT;
	hash256(sum, bytes, len - sizeof(sum));
	if (memcmp(sum, (const uint8_t *)bytes + len - sizeof(sum), sizeof(sum)) != 0)
		return ST_HASH;
	reader_init(&r, bytes, len - sizeof(sum));
	if ((st = reader_magic(&r, MAGIC, sizeof(MAGIC))) != ST_OK ||
	    (st = read_fields(&s, &r)) != ST_OK || (st = reader_end(&r)) != ST_OK)
		return st;
	*out = s;
	return ST_OK;
}

static enum tx_type type_of(const struct workflow_file *s)
{
	/* Find the byte that gives the transaction's type.  In an approval it follows the length field;
	 * in a proposal it follows the magic number, election id and length field. */
	size_t at = s->kind == WORKFLOW_FILE_APPROVAL ? 4 : s->kind == WORKFLOW_FILE_PROPOSAL ? 52 : 0;

	return s->len > at && tx_is_known(s->bytes[at]) ? (enum tx_type)s->bytes[at] : TX_GENESIS;
}

bool workflow_file_is_one_per_author(enum workflow_file_kind kind)
{
	return kind < WORKFLOW_FILE_TX || kind >= WORKFLOW_FILE_MEMO;
}

const char *workflow_file_word(const struct workflow_file *s)
{
	static const char *const word[] = {
		[WORKFLOW_FILE_PEOPLE] = "people",    [WORKFLOW_FILE_SERVER] = "server",
		[WORKFLOW_FILE_CARD] = "card",        [WORKFLOW_FILE_MANIFEST] = "ballot",
		[WORKFLOW_FILE_SIGNATURE] = "signed", [WORKFLOW_FILE_STARTED] = "runs",
		[WORKFLOW_FILE_MACHINE] = "machine",
	};

	if (s->kind >= WORKFLOW_FILE_MEMO)
		return s->kind == WORKFLOW_FILE_MEMO ? "note" : "next";
	return s->kind < WORKFLOW_FILE_TX ? word[s->kind] : tx_type_name(type_of(s));
}

static unsigned int step_of(enum tx_type type)
{
	switch (type) {
	case TX_GENESIS:
	case TX_DKG_COMMIT:
		return 2;
	case TX_DKG_DEAL:
		return 3;
	case TX_DKG_COMPLAIN:
	case TX_DKG_CONFIRM:
	case TX_ADVANCE:
		return 4;
	case TX_ROLL:
	case TX_DEVICE:
	case TX_ROLL_CHANGE:
		return 5;
	case TX_OPEN:
		return 6;
	case TX_CLOSE:
	case TX_EXTEND:
	case TX_CARD_CHANGE:
	case TX_NOTICE:
	case TX_CANCEL:
	case TX_BALLOT:
	case TX_TEST:
		return 7;
	case TX_END:
	case TX_KIOSK_CLOSING:
		return 8;
	case TX_SHARE:
	case TX_RESULT:
	case TX_EVIDENCE:
	case TX_COMPLAINT:
	case TX_INCIDENT:
	case TX_REPORT:
	case TX_DECISION:
	case TX_MIXERS:
	case TX_MIX:
	case TX_STATEMENT:
	case TX_NEXT_VOTE:
		break;
	}
	return 9;
}

unsigned int workflow_file_step(const struct workflow_file *s)
{
	if (s->kind >= WORKFLOW_FILE_TX && s->kind < WORKFLOW_FILE_MEMO)
		return step_of(type_of(s));
	if (s->kind == WORKFLOW_FILE_MACHINE || s->kind == WORKFLOW_FILE_MEMO)
		return 5;
	return s->kind >= WORKFLOW_FILE_MANIFEST ? 2 : 1;
}
