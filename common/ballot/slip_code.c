/*
 * slip_code.c: encodes each half of a slip as a string for a QR code, and parses such strings and
 * slips saved as text files.
 */
#include "common/ballot/slip_code.h"

#include "common/ballot/ballot.h"
#include "common/base/reader.h"
#include "common/base/writer.h"
#include "common/text/base32.h"
#include "common/text/hex.h"
#include "common/text/number.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

enum {
	NUMBER = BALLOT_PREFIX_BYTES,   /* the part of the tracker that voters see */
	FATE_REST = 32 - NUMBER + 2 + 4 + 32 + SIGN_BYTES,   /* the lower half's other bytes */
	TOP_REST = FATE_REST + 32 + 32,   /* the upper half's */
	NUMBER_TEXT = BALLOT_TRACKER_TEXT - 1
};

static const char TOP[] = "BALLOT";

/* --- QR code text ----------------------------------------------------------------------------- */

void slip_code_write(char out[static SLIP_CODE_TEXT], const struct slip_code *c, const char *page)
{
	char number[BALLOT_TRACKER_TEXT], rest[TOP_REST * 8 / 5 + 3];
	uint8_t bytes[TOP_REST];
	struct writer w;
	size_t len = 0;
	int n;

	writer_init(&w, bytes, sizeof(bytes));
	writer_bytes(&w, c->top.tracker + NUMBER, 32 - NUMBER);
	writer_u16(&w, c->top.kiosk);
	writer_u32(&w, c->top.sequence);
	writer_bytes(&w, c->election_id, 32);
	if (!c->is_fate) {
		writer_bytes(&w, c->before, 32);
		writer_bytes(&w, c->blinding, 32);
	}
	writer_bytes(&w, c->signature, SIGN_BYTES);
	if (writer_end(&w, &len) != ST_OK)
		len = 0;
	assert(len == (c->is_fate ? FATE_REST : TOP_REST));
	ballot_tracker_format(number, c->top.tracker);
	base32_encode(rest, 0, bytes, len);
	assert(strlen(page) <= SLIP_PAGE_MAX);
	n = snprintf(out, SLIP_CODE_TEXT, "%s%s%s.%s.%s", page, page[0] == '\0' ? "" : "#",
	             c->is_fate ? slip_fate_name(c->fate) : TOP, number, rest);
	assert(n > 0 && n < SLIP_CODE_TEXT);
	(void)n;
}

static bool is_word(const char *text, size_t len, const char *word)
{
	return len == strlen(word) && memcmp(text, word, len) == 0;
}

static enum status read_kind(struct slip_code *out, const char *text, size_t len)
{
	static const enum slip_fate fates[] = { SLIP_CAST, SLIP_TESTED, SLIP_VOID };

	if (is_word(text, len, TOP))
		return ST_OK;
	for (size_t i = 0; i < sizeof(fates) / sizeof(fates[0]); i++)
		if (is_word(text, len, slip_fate_name(fates[i]))) {
			out->is_fate = true;
			out->fate = fates[i];
			return ST_OK;
		}
	return ST_FORMAT;
}

static enum status read_rest(struct slip_code *out, const char *text, size_t text_len)
{
	size_t len = out->is_fate ? FATE_REST : TOP_REST;
	uint8_t bytes[TOP_REST];
	struct reader r;
	enum status st;

	if ((st = base32_decode(bytes, len, text, text_len)) != ST_OK)
		return st;
	reader_init(&r, bytes, len);
	if ((st = reader_bytes(&r, out->top.tracker + NUMBER, 32 - NUMBER)) != ST_OK ||
	    (st = reader_u16(&r, &out->top.kiosk)) != ST_OK ||
	    (st = reader_u32(&r, &out->top.sequence)) != ST_OK ||
	    (st = reader_bytes(&r, out->election_id, 32)) != ST_OK)
		return st;
	if (!out->is_fate && ((st = reader_bytes(&r, out->before, 32)) != ST_OK ||
	                      (st = reader_bytes(&r, out->blinding, 32)) != ST_OK))
		return st;
	return reader_bytes(&r, out->signature, SIGN_BYTES);
}

static enum status read_code(struct slip_code *out, const char *text, size_t len)
{
	const char *hash = memrchr(text, '#', len), *end = text + len, *dot[2];
	enum status st;

	if (hash != NULL)
		text = hash + 1;
	dot[0] = memchr(text, '.', (size_t)(end - text));
	dot[1] = dot[0] == NULL ? NULL : memchr(dot[0] + 1, '.', (size_t)(end - dot[0] - 1));
	if (dot[1] == NULL || dot[1] - dot[0] - 1 != NUMBER_TEXT)
		return ST_FORMAT;
	if ((st = read_kind(out, text, (size_t)(dot[0] - text))) != ST_OK ||
	    (st = base32_decode(out->top.tracker, NUMBER, dot[0] + 1, NUMBER_TEXT)) != ST_OK)
		return st;
	return read_rest(out, dot[1] + 1, (size_t)(end - dot[1] - 1));
}

/* --- text files ------------------------------------------------------------------------------- */

/* Returns the value of the line "key=value", or NULL if there is no such line. */
static const char *find_line(const char *text, size_t len, const char *key, size_t *value_len)
{
	size_t key_len = strlen(key);
	const char *end = text + len;

	for (const char *line = text, *next; line < end; line = next + 1) {
		next = memchr(line, '\n', (size_t)(end - line));
		if (next == NULL)
			next = end;
		if ((size_t)(next - line) <= key_len || memcmp(line, key, key_len) != 0 ||
		    line[key_len] != '=')
			continue;
		*value_len = (size_t)(next - line) - key_len - 1;
		*value_len -= *value_len > 0 && line[key_len + *value_len] == '\r';
		return line + key_len + 1;
	}
	return NULL;
}

static enum status read_hex(uint8_t *out, size_t out_len, const char *text, size_t len,
                            const char *key)
{
	size_t value_len;
	const char *value = find_line(text, len, key, &value_len);

	return value == NULL ? ST_FORMAT : hex_decode(out, out_len, value, value_len);
}

static enum status read_count(uint64_t *out, uint64_t max, const char *text, size_t len,
                               const char *key)
{
	size_t value_len;
	const char *value = find_line(text, len, key, &value_len);

	return value == NULL ? ST_FORMAT : number_decode(out, value, value_len, max);
}

static enum status read_file(struct slip_code *out, const char *text, size_t len)
{
	uint64_t kiosk, sequence;
	size_t value_len;
	const char *value = find_line(text, len, "tracker", &value_len);
	enum status st;

	if (value == NULL)
		return ST_FORMAT;
	if ((st = base32_decode(out->top.tracker, 32, value, value_len)) != ST_OK ||
	    (st = read_count(&kiosk, UINT16_MAX, text, len, "kiosk")) != ST_OK ||
	    (st = read_count(&sequence, UINT32_MAX, text, len, "sequence")) != ST_OK ||
	    (st = read_hex(out->election_id, 32, text, len, "election")) != ST_OK)
		return st;
	out->top.kiosk = (uint16_t)kiosk;
	out->top.sequence = (uint32_t)sequence;
	if ((value = find_line(text, len, "fate", &value_len)) != NULL) {
		if (read_kind(out, value, value_len) != ST_OK || !out->is_fate)
			return ST_FORMAT;
		return read_hex(out->signature, SIGN_BYTES, text, len, "fate-signature");
	}
	if ((st = read_hex(out->before, 32, text, len, "device-before")) != ST_OK ||
	    (st = read_hex(out->blinding, 32, text, len, "device-blinding")) != ST_OK)
		return st;
	return read_hex(out->signature, SIGN_BYTES, text, len, "signature");
}

enum status slip_code_read(struct slip_code *out, const char *text, size_t len)
{
	enum status st;

	while (len > 0 && (text[len - 1] == '\n' || text[len - 1] == '\r'))
		len--;
	memset(out, 0, sizeof(*out));
	if (len > SLIP_FILE_MAX)
		return ST_FORMAT;
	st = memchr(text, '\n', len) == NULL ? read_code(out, text, len) : read_file(out, text, len);
	if (st == ST_OK)
		return ST_OK;
	memset(out, 0, sizeof(*out));
	return ST_FORMAT;
}

/* --- signature check -------------------------------------------------------------------------- */

enum status slip_code_check(const struct slip_code *c, const struct manifest *m,
                            const uint8_t kiosk_key[static SIGN_KEY_BYTES])
{
	if (memcmp(c->election_id, m->election_id, sizeof(c->election_id)) != 0)
		return ST_ELECTION;
	return c->is_fate ?
	       slip_check_fate(m, c->top.tracker, c->fate, c->signature, kiosk_key) :
	       slip_check_top(m, &c->top, c->signature, kiosk_key);
}
