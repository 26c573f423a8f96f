/*
 * encoding.c: converts text with iconv, and finds the words by which a user can tell its encoding.
 */
#include "common/table/encoding.h"

#include "common/base/filetype.h"
#include "common/text/bounded.h"
#include "common/text/plain.h"
#include "common/text/text.h"

#include <errno.h>
#include <iconv.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

/* GNU libiconv's header can hide the C library's, as in a conda prefix, and renames these. */
#ifdef _LIBICONV_VERSION
#undef iconv_open
#undef iconv
#undef iconv_close
iconv_t iconv_open(const char *to, const char *from);
size_t iconv(iconv_t c, char **in, size_t *in_left, char **out, size_t *out_left);
int iconv_close(iconv_t c);
#endif

enum { WORDS_SHOWN = 3, CONTEXT_BYTES = 11, EXCERPT_BYTES = WORDS_SHOWN * (2 * CONTEXT_BYTES + 3) };
enum { WESTERN, CENTRAL, FIRST_UTF16 = 4 };
_Static_assert(3 * EXCERPT_BYTES < ENCODING_SAMPLE_BYTES, "a byte becomes at most three");

static const char *const USUAL[ENCODING_USUAL] = { "windows-1252", "windows-1250", "windows-1251",
	                                               "macintosh",    "utf-16le",     "utf-16be" };

static enum status convert(char **out, size_t *out_len, const void *bytes, size_t len,
                           const char *from)
{
	size_t left = 4 * len;
	char *in = (char *)(uintptr_t)bytes, *text, *to; /* iconv does not modify its input */
	iconv_t c = iconv_open("UTF-8", from);
	enum status st = ST_NO_MEMORY;

	*out = NULL;
	if (c == (iconv_t)-1) /* NOLINT(performance-no-int-to-ptr): iconv's failure value */
		return errno == EINVAL ? ST_NOT_FOUND : ST_NO_MEMORY;
	if ((text = to = malloc(left + 1)) != NULL)
		st = iconv(c, &in, &len, &to, &left) == (size_t)-1 ?
		         ST_FORMAT :
		         plain_copy(out, out_len, text, (size_t)(to - text), PLAIN_AS_IT_IS);
	(void)iconv_close(c);
	free(text);
	return st;
}

/* Below 0xa0, Windows has mostly punctuation, but the Macintosh and DOS have accented letters. */
static bool is_ambiguous(uint8_t byte)
{
	char *western = NULL, *central = NULL;
	size_t len;
	const bool is_same = byte >= 0xa0 &&
	                     convert(&western, &len, &byte, 1, USUAL[WESTERN]) == ST_OK &&
	                     convert(&central, &len, &byte, 1, USUAL[CENTRAL]) == ST_OK &&
	                     strcmp(western, central) == 0;

	free(western);
	free(central);
	return !is_same;
}

static bool is_in_word(uint8_t byte)
{
	return byte > ' ' && strchr(";,\"|", byte) == NULL;
}

/* Copies words of a file in a single-byte encoding, each with another ambiguous byte.  Returns
 * their length, which is 0 if there are none. */
static size_t take_excerpt(char out[static EXCERPT_BYTES], const uint8_t *p, size_t len)
{
	bool is_seen[256] = { false };

	out[0] = '\0';
	for (size_t at = 0, words = 0; at < len && words < WORDS_SHOWN; at++) {
		size_t from = at, end = at;

		if (p[at] < 0x80 || is_seen[p[at]])
			continue;
		is_seen[p[at]] = true;
		if (!is_ambiguous(p[at]))
			continue;
		while (from > 0 && at - from < CONTEXT_BYTES && is_in_word(p[from - 1]))
			from--;
		while (end < len && end - from <= 2 * (size_t)CONTEXT_BYTES && is_in_word(p[end]))
			is_seen[p[end++]] = true;
		bounded_append(out, EXCERPT_BYTES, ", ", "%.*s", (int)(end - from), (const char *)p + from);
		words++;
	}
	return strlen(out);
}

static bool has_byte_order_mark(const void *bytes, size_t len)
{
	return (len >= 3 && memcmp(bytes, "\xef\xbb\xbf", 3) == 0) ||
	       (len >= 2 && (memcmp(bytes, "\xff\xfe", 2) == 0 || memcmp(bytes, "\xfe\xff", 2) == 0));
}

/* Only UTF-16 has NUL bytes. */
static bool is_wide(const void *bytes, size_t len)
{
	return memchr(bytes, '\0', len) != NULL;
}

static bool needs_choice(const void *bytes, size_t len)
{
	char excerpt[EXCERPT_BYTES];

	return filetype_of(bytes, len) == NULL && !has_byte_order_mark(bytes, len) &&
	       (is_wide(bytes, len) ||
	        (!text_is_utf8(bytes, len) && take_excerpt(excerpt, bytes, len) > 0));
}

/* Lists the encoding if the whole file is valid in it.  Almost any bytes are valid UTF-16, so that
 * must also give a line break. */
static void add_choice(struct encoding_choices *out, const char *name, const void *bytes,
                       size_t len)
{
	struct encoding_choice *choice = &out->of[out->count];
	char excerpt[EXCERPT_BYTES], *text = NULL, *words = NULL;
	size_t text_len;

	if (convert(&text, &text_len, bytes, len, name) == ST_OK &&
	    (is_wide(bytes, len) ? strpbrk(text, "\r\n") != NULL :
	                           convert(&words, &text_len, excerpt,
	                                   take_excerpt(excerpt, bytes, len), name) == ST_OK)) {
		const char *sample = words != NULL ? words : text + strspn(text, "\r\n");

		text_len = text_fit(sample, strcspn(sample, "\r\n"),
		                    words != NULL ? sizeof(choice->sample) - 1 : 3 * (size_t)CONTEXT_BYTES);
		memcpy(choice->sample, sample, text_len);
		choice->sample[text_len] = '\0';
		for (char *tab = choice->sample; (tab = strchr(tab, '\t')) != NULL;)
			*tab = ' ';
		text_mask(choice->sample);
		choice->name = name;
		out->count++;
	}
	free(text);
	free(words);
}

void encoding_list_choices(struct encoding_choices *out, const void *bytes, size_t len)
{
	out->count = 0;
	if (!needs_choice(bytes, len))
		return;
	for (unsigned int i = 0; i < ENCODING_USUAL; i++)
		if ((i >= FIRST_UTF16) == is_wide(bytes, len))
			add_choice(out, USUAL[i], bytes, len);
}

static enum status refuse(struct fault *fault, const char *path, const void *bytes, size_t len)
{
	char spellings[ENCODING_USUAL * (ENCODING_SAMPLE_BYTES + 32)] = "";
	struct encoding_choices choices;

	encoding_list_choices(&choices, bytes, len);
	for (unsigned int i = 0; i < choices.count; i++)
		bounded_append(spellings, sizeof(spellings), "; ", "\"%s\" (%s)", choices.of[i].sample,
		               choices.of[i].name);
	if (choices.count > 0) {
		(void)fault_set(fault, ST_FORMAT,
		                "%s:%u: this is not UTF-8, and the file's encoding is "
		                "unknown",
		                path, plain_flaw_line(bytes, len));
		fault_why(fault, "It can be read in different ways: %s.", spellings);
	} else {
		(void)fault_set(fault, ST_FORMAT, "%s:%u: this is not plain text in UTF-8", path,
		                plain_flaw_line(bytes, len));
	}
	fault_next(fault, "Save it as UTF-8 text.");
	return ST_FORMAT;
}

enum status encoding_convert(char **out, size_t *out_len, const char *path, const void *bytes,
                             size_t len, const char *name, struct fault *fault)
{
	const bool is_marked = has_byte_order_mark(bytes, len);
	enum status st;

	*out = NULL;
	if (filetype_of(bytes, len) != NULL)
		return ST_OK;
	st = name == NULL || is_marked ? plain_copy(out, out_len, bytes, len, PLAIN_AS_IT_IS) :
	                                 convert(out, out_len, bytes, len, name);
	if (st == ST_FORMAT && name == NULL && !is_marked && !needs_choice(bytes, len))
		st = convert(out, out_len, bytes, len, USUAL[WESTERN]);
	if (st == ST_OK || st == ST_NO_MEMORY)
		return st == ST_OK ? ST_OK : fault_set(fault, st, "not enough memory");
	if (name == NULL || is_marked)
		return refuse(fault, path, bytes, len);
	if (st == ST_NOT_FOUND)
		(void)fault_set(fault, ST_FORMAT, "there is no encoding \"%s\"", name);
	else
		(void)fault_set(fault, ST_FORMAT, "%s is not text in the encoding %s", path, name);
	fault_next(fault, "Save it as UTF-8 text.");
	return ST_FORMAT;
}

void encoding_prepare(const char *name)
{
	/* The descriptors stay open, so that the converters stay loaded. */
	for (unsigned int i = 0; i < ENCODING_USUAL; i++)
		(void)iconv_open("UTF-8", USUAL[i]);
	(void)iconv_open("UTF-8", name);
}
