/*
 * messages.c: encodes and decodes the members' messages (messages.h).
 */
#include "tally-server/join/messages.h"

#include "common/desk/situation.h"

bool health_is_valid(const struct health_flags *f)
{
	return f->node <= NODE_HEALTH_VOTING && f->is_attended <= 1 && f->is_disk_low <= 1 &&
	       f->battery <= 101;
}

static void put_health(struct writer *w, const struct health *h)
{
	writer_u64(w, h->unix_s);
	writer_u8(w, h->flags.node);
	writer_u8(w, h->flags.is_attended);
	writer_u8(w, h->flags.is_disk_low);
	writer_u8(w, h->flags.battery);
}

static bool get_health(struct reader *r, struct health *h)
{
	return reader_u64(r, &h->unix_s) == ST_OK && reader_u8(r, &h->flags.node) == ST_OK &&
	       reader_u8(r, &h->flags.is_attended) == ST_OK &&
	       reader_u8(r, &h->flags.is_disk_low) == ST_OK &&
	       reader_u8(r, &h->flags.battery) == ST_OK && h->unix_s < HEALTH_TIME_MAX &&
	       health_is_valid(&h->flags);
}

void health_write(uint8_t out[static HEALTH_BYTES], const struct health *h)
{
	struct writer w;

	writer_init(&w, out, HEALTH_BYTES);
	put_health(&w, h);
}

enum status health_read(struct health *out, const uint8_t *bytes, size_t len)
{
	struct health h;
	struct reader r;

	reader_init(&r, bytes, len);
	if (!get_health(&r, &h) || reader_end(&r) != ST_OK)
		return ST_FORMAT;
	*out = h;
	return ST_OK;
}

enum { IN_LATER_VOTE = 0x80 }; /* this byte and `earlier_votes` then precede the kind */

size_t request_write(uint8_t out[static REQUEST_BYTES], const struct request *q)
{
	struct writer w;
	size_t len;

	writer_init(&w, out, REQUEST_BYTES);
	if (q->earlier_votes > 0) {
		writer_u8(&w, IN_LATER_VOTE);
		writer_u8(&w, q->earlier_votes);
	}
	writer_u8(&w, (uint8_t)q->kind);
	switch (q->kind) {
	case REQUEST_JOIN:
		writer_bytes(&w, q->secret, sizeof(q->secret));
		writer_bytes(&w, q->signing, sizeof(q->signing));
		break;
	case REQUEST_INDEX:
	case REQUEST_CHANGES:
		writer_u64(&w, q->seen);
		roster_put_address(&w, &q->address);
		writer_vec32(&w, q->bundle, q->bundle_len);
		if (q->kind == REQUEST_CHANGES)
			writer_u8(&w, q->is_urgent);
		break;
	case REQUEST_CHUNK:
		writer_u8(&w, q->object);
		writer_u64(&w, q->size);
		writer_u64(&w, q->offset);
		break;
	case REQUEST_HEALTH:
		put_health(&w, &q->health);
		break;
	case REQUEST_DRIVE:
		writer_u8(&w, q->is_drive_slow);
		break;
	}
	return writer_end(&w, &len) == ST_OK ? len : 0;
}

static bool get_flag(struct reader *r, bool *flag)
{
	uint8_t byte;

	if (reader_u8(r, &byte) != ST_OK || byte > 1)
		return false;
	*flag = byte != 0;
	return true;
}

static bool get_index_request(struct reader *r, struct request *q)
{
	return reader_u64(r, &q->seen) == ST_OK && roster_get_address(r, &q->address) == ST_OK &&
	       reader_vec32(r, &q->bundle, &q->bundle_len, BUNDLE_SMALL_BYTES) == ST_OK &&
	       (q->kind != REQUEST_CHANGES || get_flag(r, &q->is_urgent));
}

static bool read_fields(struct request *q, struct reader *r)
{
	switch (q->kind) {
	case REQUEST_JOIN:
		return reader_bytes(r, q->secret, sizeof(q->secret)) == ST_OK &&
		       reader_bytes(r, q->signing, sizeof(q->signing)) == ST_OK;
	case REQUEST_INDEX:
	case REQUEST_CHANGES:
		return get_index_request(r, q);
	case REQUEST_CHUNK:
		return reader_u8(r, &q->object) == ST_OK && reader_u64(r, &q->size) == ST_OK &&
		       reader_u64(r, &q->offset) == ST_OK && q->object < OBJECTS && q->offset < q->size;
	case REQUEST_HEALTH:
		return get_health(r, &q->health);
	case REQUEST_DRIVE:
		return get_flag(r, &q->is_drive_slow);
	}
	return false;
}

enum status request_read(struct request *out, const uint8_t *bytes, size_t len)
{
	struct request q = { .seen = 0 };
	struct reader r;
	uint8_t kind;

	reader_init(&r, bytes, len);
	if (reader_u8(&r, &kind) != ST_OK ||
	    (kind == IN_LATER_VOTE && (reader_u8(&r, &q.earlier_votes) != ST_OK ||
	                               q.earlier_votes == 0 || reader_u8(&r, &kind) != ST_OK)))
		return ST_FORMAT;
	q.kind = (enum request_kind)kind;
	if (!read_fields(&q, &r) || reader_end(&r) != ST_OK)
		return ST_FORMAT;
	*out = q;
	return ST_OK;
}

void index_write(uint8_t out[static INDEX_BYTES], const struct object_index *index)
{
	struct writer w;

	writer_init(&w, out, INDEX_BYTES);
	writer_u64(&w, index->generation);
	for (size_t i = 0; i < OBJECTS; i++) {
		writer_u64(&w, index->object[i].version);
		writer_u64(&w, index->object[i].size);
	}
}

size_t index_changes_write(uint8_t out[static CHANGES_BYTES_MAX], const struct object_index *index,
                           const bool has_changed[static OBJECTS])
{
	struct writer w;

	writer_init(&w, out, CHANGES_BYTES_MAX);
	writer_u64(&w, index->generation);
	for (uint8_t i = 0; i < OBJECTS; i++) {
		if (!has_changed[i])
			continue;
		writer_u8(&w, i);
		writer_u64(&w, index->object[i].version);
		writer_u64(&w, index->object[i].size);
		if (i == OBJECT_ARCHIVE) {
			writer_u64(&w, index->place.tip_offset);
			writer_bytes(&w, index->place.tip, sizeof(index->place.tip));
		}
	}
	return w.pos;
}

enum status index_changes_read(struct object_index *index, const uint8_t *bytes, size_t len)
{
	struct object_index now = *index;
	struct reader r;
	uint8_t i = 0;

	reader_init(&r, bytes, len);
	if (reader_u64(&r, &now.generation) != ST_OK)
		return ST_FORMAT;
	for (unsigned int least = 0; reader_left(&r) > 0; least = i + 1u)
		if (reader_u8(&r, &i) != ST_OK || i < least || i >= OBJECTS ||
		    reader_u64(&r, &now.object[i].version) != ST_OK ||
		    reader_u64(&r, &now.object[i].size) != ST_OK ||
		    (i == OBJECT_ARCHIVE && (reader_u64(&r, &now.place.tip_offset) != ST_OK ||
		                             reader_bytes(&r, now.place.tip, BLOCK_ID_BYTES) != ST_OK)))
			return ST_FORMAT;
	*index = now;
	return ST_OK;
}

void admission_write(uint8_t out[static ADMISSION_BYTES], const struct admission *a)
{
	struct writer w;

	writer_init(&w, out, ADMISSION_BYTES);
	writer_u8(&w, (uint8_t)a->verdict);
	writer_u8(&w, a->slot);
	writer_bytes(&w, a->workflow_id, sizeof(a->workflow_id));
	writer_bytes(&w, a->signing, sizeof(a->signing));
}

enum status admission_read(struct admission *out, const uint8_t *bytes, size_t len)
{
	struct admission a;
	struct reader r;
	uint8_t verdict;

	reader_init(&r, bytes, len);
	if (reader_u8(&r, &verdict) != ST_OK || reader_u8(&r, &a.slot) != ST_OK ||
	    reader_bytes(&r, a.workflow_id, sizeof(a.workflow_id)) != ST_OK ||
	    reader_bytes(&r, a.signing, sizeof(a.signing)) != ST_OK || reader_end(&r) != ST_OK ||
	    verdict > ADMISSION_EXPIRED || a.slot >= SLOTS ||
	    (verdict == ADMISSION_YES && a.slot == SLOT_ORGANISER))
		return ST_FORMAT;
	a.verdict = (enum admission_verdict)verdict;
	*out = a;
	return ST_OK;
}
