/*
 * spelling.c: writes and parses group elements as Belenios does: in hexadecimal for Ed25519, and in
 * decimal for the other groups.
 */
#include "crypto/belenios/spelling.h"

#include "crypto/group/group_edwards.h"

enum { POINT_BYTES = 32, POINT_DIGITS = 2 * POINT_BYTES };

static bool is_point(const struct group *g)
{
	return g == group_ed25519() || edwards_is_group(g);
}

/* Writes the point's encoding in reverse byte order, that is, as a big-endian number. */
static size_t point_write(const struct group *g, char *out, const struct element *a)
{
	static const char HEX[] = "0123456789abcdef";
	uint8_t bytes[POINT_BYTES];

	group_encode(g, bytes, a);
	for (size_t i = 0; i < POINT_BYTES; i++) {
		uint8_t b = bytes[POINT_BYTES - 1 - i];

		out[2 * i] = HEX[b >> 4];
		out[2 * i + 1] = HEX[b & 15];
	}
	out[POINT_DIGITS] = '\0';
	return POINT_DIGITS;
}

static int digit(char c)
{
	return c >= '0' && c <= '9' ? c - '0' : c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
}

static enum status point_read(const struct group *g, struct element *out, const char *text,
                              size_t len, bool is_candidate)
{
	uint8_t bytes[POINT_BYTES];

	group_identity(g, out);
	if (len != POINT_DIGITS)
		return ST_FORMAT;
	for (size_t i = 0; i < POINT_BYTES; i++) {
		int high = digit(text[2 * i]), low = digit(text[2 * i + 1]);

		if (high < 0 || low < 0)
			return ST_FORMAT;
		bytes[POINT_BYTES - 1 - i] = (uint8_t)(high << 4 | low);
	}
	return is_candidate && edwards_is_group(g) ? edwards_candidate_read_var(out, bytes) :
	                                             group_decode_var(g, out, bytes);
}

size_t spelling_write_var(const struct group *g, char out[static DECIMAL_TEXT],
                          const struct element *a)
{
	return is_point(g) ? point_write(g, out, a) : decimal_element_write_var(g, out, a);
}

enum status spelling_read_var(const struct group *g, struct element *out, const char *text,
                              size_t len)
{
	return is_point(g) ? point_read(g, out, text, len, false) :
	                     decimal_element_read_var(g, out, text, len);
}

enum status spelling_candidate_read_var(const struct group *g, struct element *out,
                                        const char *text, size_t len)
{
	return is_point(g) ? point_read(g, out, text, len, true) :
	                     decimal_candidate_read_var(g, out, text, len);
}
