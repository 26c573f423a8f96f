/*
 * punycode.c: converts the domain of an email address to ASCII, by applying the Punycode encoder
 * (RFC 3492 §6.3) to each label.
 */
#include "common/base/punycode.h"

#include "common/base/writer.h"
#include "common/text/fold.h"
#include "common/text/unicode.h"

#include <string.h>

enum { BASE = 36, T_MIN = 1, T_MAX = 26, SKEW = 38, DAMP = 700, FIRST_BIAS = 72, ASCII_END = 128 };
/* A label has at most this many bytes in the DNS.  The bound also keeps delta below 2^32. */
enum { LABEL_MAX = 63 };

bool punycode_is_ascii(const char *text)
{
	while (*text != '\0' && (unsigned char)*text < ASCII_END)
		text++;
	return *text == '\0';
}

static uint32_t adapt(uint32_t delta, uint32_t points, bool is_first)
{
	uint32_t k = 0;

	delta /= is_first ? DAMP : 2;
	for (delta += delta / points; delta > (BASE - T_MIN) * T_MAX / 2; k += BASE)
		delta /= BASE - T_MIN;
	return k + (BASE - T_MIN + 1) * delta / (delta + SKEW);
}

static void put_integer(struct writer *w, uint32_t q, uint32_t bias)
{
	static const char DIGITS[] = "abcdefghijklmnopqrstuvwxyz0123456789";

	for (uint32_t k = BASE;; k += BASE) {
		const uint32_t t = k <= bias ? T_MIN : k >= bias + T_MAX ? T_MAX : k - bias;

		if (q < t)
			break;
		writer_u8(w, (uint8_t)DIGITS[t + (q - t) % (BASE - t)]);
		q = (q - t) / (BASE - t);
	}
	writer_u8(w, (uint8_t)DIGITS[q]);
}

static void encode(struct writer *w, const uint32_t *code, uint32_t count)
{
	uint32_t basic = 0, delta = 0, bias = FIRST_BIAS;

	writer_bytes(w, "xn--", 4);
	for (uint32_t i = 0; i < count; i++)
		if (code[i] < ASCII_END) {
			writer_u8(w, (uint8_t)code[i]);
			basic++;
		}
	if (basic > 0)
		writer_u8(w, '-');
	for (uint32_t n = ASCII_END, done = basic; done < count; n++, delta++) {
		uint32_t next = UINT32_MAX;

		for (uint32_t i = 0; i < count; i++)
			if (code[i] >= n && code[i] < next)
				next = code[i];
		delta += (next - n) * (done + 1);
		n = next;
		for (uint32_t i = 0; i < count; i++) {
			delta += code[i] < n;
			if (code[i] != n)
				continue;
			put_integer(w, delta, bias);
			bias = adapt(delta, done + 1, done == basic);
			delta = 0;
			done++;
		}
	}
}

static bool put_label(struct writer *w, const char *label, size_t len)
{
	const size_t start = w->pos;
	uint32_t code[LABEL_MAX], count = 0;
	size_t ascii = 0;

	while (ascii < len && (unsigned char)label[ascii] < ASCII_END)
		ascii++;
	if (ascii == len) {
		writer_bytes(w, label, len);
		return true;
	}
	for (size_t at = 0, step; at < len; at += step, count++) {
		if (count == LABEL_MAX || (step = unicode_next(&code[count], label + at, len - at)) == 0)
			return false;
		code[count] = fold_lower_case(code[count]);
	}
	encode(w, code, count);
	return w->pos - start <= LABEL_MAX;
}

bool punycode_address(char *out, size_t size, const char *address)
{
	const char *at = strrchr(address, '@');
	struct writer w;
	size_t len;

	out[0] = '\0';
	if (at == NULL)
		return false;
	writer_init(&w, (uint8_t *)out, size);
	writer_bytes(&w, address, (size_t)(at - address));
	for (; *at != '\0'; at += 1 + len) {
		len = strcspn(at + 1, ".");
		writer_u8(&w, (uint8_t)*at);
		if (!put_label(&w, at + 1, len))
			break;
	}
	writer_u8(&w, '\0');
	if (*at == '\0' && writer_end(&w, &len) == ST_OK)
		return true;
	out[0] = '\0';
	return false;
}
