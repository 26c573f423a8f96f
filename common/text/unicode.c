/*
 * unicode.c: UTF-8 and normal form C (NFC), following Unicode Standard Annex #15: decompose, sort
 * the combining marks by class, then recompose.
 *
 * Invariant: text is split into clusters, each starting with a code point that cannot combine with
 * anything before it.  Each cluster can therefore be normalised on its own, in a fixed-size buffer.
 */
#include "common/text/unicode.h"

#include "common/text/unicode_table.h"

#include <string.h>

/* A Hangul syllable is a leading consonant, a vowel and an optional trailing consonant (Unicode
 * Standard, 3.12). */
enum {
	LEAD = 0x1100, VOWEL = 0x1161, TRAIL = 0x11a7, SYLLABLE = 0xac00,
	LEADS = 19, VOWELS = 21, TRAILS = 28, SYLLABLES = LEADS * VOWELS * TRAILS,
};

enum { PARTS_MAX = 4 };   /* the longest decomposition of one code point */

size_t unicode_next(uint32_t *code, const char *text, size_t len)
{
	static const struct {
		uint8_t mask, head;
		uint32_t least;
	} form[] = { { 0x80, 0x00, 0 }, { 0xe0, 0xc0, 0x80 }, { 0xf0, 0xe0, 0x800 },
	             { 0xf8, 0xf0, 0x10000 } };
	uint8_t head = len > 0 ? (uint8_t)text[0] : 0xff;
	size_t n = 0;
	uint32_t c;

	while (n < 4 && (head & form[n].mask) != form[n].head)
		n++;
	if (n >= 4 || n >= len)
		return 0;
	c = head & (uint8_t)~form[n].mask;
	for (size_t i = 1; i <= n; i++) {
		if (((uint8_t)text[i] & 0xc0) != 0x80)
			return 0;
		c = c << 6 | ((uint8_t)text[i] & 0x3f);
	}
	if (c < form[n].least || c > 0x10ffff || (c >= 0xd800 && c <= 0xdfff))
		return 0;
	*code = c;
	return n + 1;
}

size_t unicode_put(char *out, uint32_t code)
{
	if (code < 0x80) {
		out[0] = (char)code;
		return 1;
	}
	if (code < 0x800) {
		out[0] = (char)(0xc0 | code >> 6);
		out[1] = (char)(0x80 | (code & 0x3f));
		return 2;
	}
	if (code < 0x10000) {
		out[0] = (char)(0xe0 | code >> 12);
		out[1] = (char)(0x80 | (code >> 6 & 0x3f));
		out[2] = (char)(0x80 | (code & 0x3f));
		return 3;
	}
	out[0] = (char)(0xf0 | code >> 18);
	out[1] = (char)(0x80 | (code >> 12 & 0x3f));
	out[2] = (char)(0x80 | (code >> 6 & 0x3f));
	out[3] = (char)(0x80 | (code & 0x3f));
	return 4;
}

static bool is_in(uint32_t code, const struct unicode_run *run, size_t count)
{
	while (count > 0) {
		size_t half = count / 2;

		if (code >= run[half].first && code <= run[half].last)
			return true;
		if (code > run[half].last) {
			run += half + 1;
			count -= half + 1;
		} else {
			count = half;
		}
	}
	return false;
}

bool unicode_is_character(uint32_t code)
{
	return is_in(code, unicode_characters, unicode_characters_count);
}

/* Returns the canonical combining class, which is 0 for anything but a combining mark. */
static unsigned int class_of(uint32_t code)
{
	size_t low = 0, high = unicode_classes_count;

	while (low < high) {
		const struct unicode_class *at = &unicode_classes[(low + high) / 2];

		if (code >= at->first && code <= at->last)
			return at->class;
		if (code > at->last)
			low = (low + high) / 2 + 1;
		else
			high = (low + high) / 2;
	}
	return 0;
}

static const struct unicode_whole *find_whole(uint32_t code)
{
	size_t low = 0, high = unicode_wholes_count;

	while (low < high) {
		size_t half = (low + high) / 2;

		if (unicode_wholes[half].whole == code)
			return &unicode_wholes[half];
		if (unicode_wholes[half].whole < code)
			low = half + 1;
		else
			high = half;
	}
	return NULL;
}

/* Returns the first composition whose second part is `second` and whose first part is at least
 * `first`, or NULL if there is none. */
static const struct unicode_whole *find_parts(uint32_t first, uint32_t second)
{
	size_t low = 0, high = unicode_by_parts_count;

	while (low < high) {
		size_t half = (low + high) / 2;
		const struct unicode_whole *at = &unicode_wholes[unicode_by_parts[half]];

		if (at->second < second || (at->second == second && at->first < first))
			low = half + 1;
		else
			high = half;
	}
	if (low == unicode_by_parts_count || unicode_wholes[unicode_by_parts[low]].second != second)
		return NULL;
	return &unicode_wholes[unicode_by_parts[low]];
}

/* Can this code point be composed or reordered with those before it? */
static bool can_join(uint32_t code)
{
	return (code >= VOWEL && code < VOWEL + VOWELS) || (code > TRAIL && code < TRAIL + TRAILS) ||
	       class_of(code) != 0 || find_parts(0, code) != NULL;
}

/* Returns the composition of two code points, or 0 if there is none. */
static uint32_t compose_pair(uint32_t first, uint32_t second)
{
	const struct unicode_whole *pair;

	if (first >= LEAD && first < LEAD + LEADS && second >= VOWEL && second < VOWEL + VOWELS)
		return SYLLABLE + ((first - LEAD) * VOWELS + second - VOWEL) * TRAILS;
	if (first >= SYLLABLE && first < SYLLABLE + SYLLABLES && (first - SYLLABLE) % TRAILS == 0 &&
	    second > TRAIL && second < TRAIL + TRAILS)
		return first + second - TRAIL;
	pair = find_parts(first, second);
	return pair != NULL && pair->first == first ? pair->whole : 0;
}

/* Decomposes a code point, and returns the number of parts. */
static size_t decompose(uint32_t out[static PARTS_MAX], uint32_t code)
{
	const struct unicode_whole *pair;
	size_t count = 1;

	if (code >= SYLLABLE && code < SYLLABLE + SYLLABLES) {
		uint32_t n = code - SYLLABLE;

		out[0] = LEAD + n / TRAILS / VOWELS;
		out[1] = VOWEL + n / TRAILS % VOWELS;
		out[2] = TRAIL + n % TRAILS;
		return out[2] == TRAIL ? 2 : 3;
	}
	while (count < PARTS_MAX && (pair = find_whole(code)) != NULL) {
		memmove(out + 2, out + 1, (count - 1) * sizeof(*out));
		out[1] = pair->second;
		code = pair->first;
		count++;
	}
	out[0] = code;
	return count;
}

/* Canonical ordering: stably sorts the combining marks after each base character by class. */
static void sort_marks(uint32_t *code, size_t count)
{
	for (size_t i = 1; i < count; i++) {
		uint32_t mark = code[i];
		unsigned int class = class_of(mark);
		size_t at = i;

		for (; class != 0 && at > 0 && class_of(code[at - 1]) > class; at--)
			code[at] = code[at - 1];
		code[at] = mark;
	}
}

/* Canonical composition, in place.  Returns the new count.  A mark combines with the last base
 * character unless another mark of the same class is between them. */
static size_t compose(uint32_t *code, size_t count)
{
	size_t letter = 0, out = 1;

	for (size_t i = 1; i < count; i++) {
		unsigned int class = class_of(code[i]);
		bool is_free = out == letter + 1 || class_of(code[out - 1]) < class;
		uint32_t whole = is_free ? compose_pair(code[letter], code[i]) : 0;

		if (whole != 0) {
			code[letter] = whole;
			continue;
		}
		if (class == 0)
			letter = out;
		code[out++] = code[i];
	}
	return out;
}

enum { NORM_MAX = UNICODE_CLUSTER_MAX * PARTS_MAX };

/* Normalises a cluster to NFC, and returns its new length. */
static size_t normalise(uint32_t norm[static NORM_MAX], const uint32_t *code, size_t count)
{
	size_t len = 0;

	for (size_t i = 0; i < count; i++)
		len += decompose(norm + len, code[i]);
	sort_marks(norm, len);
	return compose(norm, len);
}

static bool is_cluster_nfc(const uint32_t *code, size_t count)
{
	uint32_t norm[NORM_MAX];

	return count <= 1 || (normalise(norm, code, count) == count &&
	                      memcmp(norm, code, count * sizeof(*code)) == 0);
}

/* Shortens a cluster that is in NFC to what can affect the code points after it: its last base
 * character, and the first following mark of each class.  Returns the new count. */
static size_t shorten(uint32_t *code, size_t count)
{
	size_t kept = 0;

	for (size_t i = 0; i < count; i++) {
		if (class_of(code[i]) == 0)
			kept = 0;
		if (kept == 0 || class_of(code[i]) != class_of(code[kept - 1]))
			code[kept++] = code[i];
	}
	return kept;
}

bool unicode_is_nfc(const char *text, size_t len)
{
	uint32_t cluster[UNICODE_CLUSTER_MAX];
	size_t count = 0;

	for (size_t pos = 0; pos < len; ) {
		uint32_t code;
		size_t step = unicode_next(&code, text + pos, len - pos);

		if (step == 0 || (code != '\n' && !unicode_is_character(code)) ||
		    is_in(code, unicode_never_nfc, unicode_never_nfc_count))
			return false;
		if (!can_join(code)) {
			if (!is_cluster_nfc(cluster, count))
				return false;
			count = 0;
		}
		if (count == UNICODE_CLUSTER_MAX) {
			if (!is_cluster_nfc(cluster, count))
				return false;
			count = shorten(cluster, count);   /* there are fewer than 256 classes */
		}
		cluster[count++] = code;
		pos += step;
	}
	return is_cluster_nfc(cluster, count);
}

static size_t put_cluster(char *out, const uint32_t *code, size_t count)
{
	uint32_t norm[NORM_MAX];
	size_t len = count <= 1 ? count : normalise(norm, code, count), at = 0;

	for (size_t i = 0; i < len; i++)
		at += unicode_put(out + at, count <= 1 ? code[i] : norm[i]);
	return at;
}

size_t unicode_compose(char *out, const char *text, size_t len)
{
	uint32_t cluster[UNICODE_CLUSTER_MAX];
	size_t count = 0, at = 0;

	for (size_t pos = 0, step; pos < len; pos += step) {
		uint32_t code = 0;

		step = unicode_next(&code, text + pos, len - pos);
		if (step == 0 || !can_join(code) || count == UNICODE_CLUSTER_MAX) {
			at += put_cluster(out + at, cluster, count);
			count = 0;
		}
		if (step == 0) {
			out[at++] = text[pos];
			step = 1;
		} else {
			cluster[count++] = code;
		}
	}
	return at + put_cluster(out + at, cluster, count);
}
