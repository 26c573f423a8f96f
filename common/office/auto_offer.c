/*
 * auto_offer.c: encodes and decodes the file that tells an automatic trustee about its partners.
 */
#include "common/office/auto_offer.h"

#include "common/base/file.h"
#include "common/base/nonstring.h"
#include "common/base/reader.h"
#include "common/base/writer.h"

#include <string.h>

static const char MAGIC[16] NONSTRING = "kalpis-offer-01\n";

enum status auto_offer_save(const struct auto_offer *offer, const char *path, struct fault *fault)
{
	uint8_t bytes[2 * sizeof(*offer)];
	struct writer w;
	size_t len;
	enum status st;

	writer_init(&w, bytes, sizeof(bytes));
	writer_bytes(&w, MAGIC, sizeof(MAGIC));
	writer_u32(&w, offer->members);
	writer_u32(&w, offer->opens);
	writer_u32(&w, offer->closes);
	writer_vec16(&w, offer->title, strlen(offer->title));
	writer_u8(&w, (uint8_t)offer->self);
	writer_u8(&w, (uint8_t)offer->count);
	for (const struct auto_server *s = offer->servers; s < offer->servers + offer->count; s++) {
		writer_vec16(&w, s->host, strlen(s->host));
		writer_vec16(&w, s->origin, strlen(s->origin));
		writer_u8(&w, s->is_listed);
		writer_vec16(&w, s->card, s->card_len);
		writer_bytes(&w, s->gateway_key, sizeof(s->gateway_key));
		writer_bytes(&w, s->gateway_curve_key, sizeof(s->gateway_curve_key));
		writer_u8(&w, s->has_ballots);
	}
	if ((st = writer_end(&w, &len)) == ST_OK)
		st = file_write(path, bytes, len, FILE_REPLACE, FILE_PRIVATE);
	return st == ST_OK ? ST_OK :
	       fault_set(fault, st, "%s cannot be written: %s", path, fault_reason(st));
}

static bool read_field(struct reader *r, void *out, size_t *len, size_t cap)
{
	const uint8_t *bytes;

	if (reader_vec16(r, &bytes, len, cap) != ST_OK)
		return false;
	if (*len > 0)
		memcpy(out, bytes, *len);
	return true;
}

static bool read_flag(struct reader *r, bool *out)
{
	uint8_t flag = 0;
	const bool is_read = reader_u8(r, &flag) == ST_OK;

	*out = flag == 1;
	return is_read && flag <= 1;
}

/* *s is zero on entry, which terminates its strings. */
static bool read_server(struct reader *r, struct auto_server *s)
{
	size_t len;

	return read_field(r, s->host, &len, sizeof(s->host) - 1) &&
	       read_field(r, s->origin, &len, sizeof(s->origin) - 1) && read_flag(r, &s->is_listed) &&
	       read_field(r, s->card, &s->card_len, sizeof(s->card)) &&
	       reader_bytes(r, s->gateway_key, sizeof(s->gateway_key)) == ST_OK &&
	       reader_bytes(r, s->gateway_curve_key, sizeof(s->gateway_curve_key)) == ST_OK &&
	       read_flag(r, &s->has_ballots);
}

static bool decode(struct auto_offer *out, struct reader *r)
{
	uint8_t self, count;
	size_t len;

	if (reader_magic(r, MAGIC, sizeof(MAGIC)) != ST_OK || reader_u32(r, &out->members) != ST_OK ||
	    reader_u32(r, &out->opens) != ST_OK || reader_u32(r, &out->closes) != ST_OK ||
	    !read_field(r, out->title, &len, sizeof(out->title) - 1) || reader_u8(r, &self) != ST_OK ||
	    reader_u8(r, &count) != ST_OK || count > AUTO_SERVERS_MAX || self >= count)
		return false;
	out->self = self;
	out->count = count;
	for (unsigned int i = 0; i < count; i++)
		if (!read_server(r, &out->servers[i]))
			return false;
	return reader_end(r) == ST_OK;
}

enum status auto_offer_load(struct auto_offer *out, const char *path, struct fault *fault)
{
	uint8_t bytes[2 * sizeof(*out)];
	struct reader r;
	size_t len;
	enum status st = file_read_into(path, bytes, &len, sizeof(bytes));

	memset(out, 0, sizeof(*out));
	if (st == ST_OK) {
		reader_init(&r, bytes, len);
		st = decode(out, &r) ? ST_OK : ST_FORMAT;
	}
	return st == ST_OK ? ST_OK :
	       fault_set(fault, st, "%s cannot be read: %s", path, fault_reason(st));
}
