/*
 * pdf_metadata.c: adds the document's language (for screen readers) and creation date to a PDF.
 *
 * cairo cannot set the language, and by default takes the date from the clock.  So this appends new
 * versions of the catalog and info objects as an incremental update (ISO 32000-1, 7.5.6).
 */
#include "common/paper/pdf_impl.h"

#include "common/text/moment.h"
#include "common/text/number.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Parses the number that follows the last occurrence of word in the file. */
static enum status number_after(uint64_t *out, const char *bytes, size_t len, const char *word)
{
	size_t word_len = strlen(word);

	for (size_t at = len - word_len; at > 0; at--) {
		if (memcmp(bytes + at, word, word_len) != 0)
			continue;
		at += word_len;
		return number_decode(out, bytes + at, strspn(bytes + at, "0123456789"), len);
	}
	return ST_FORMAT;
}

struct object {
	uint64_t number;
	const char *body;        /* the dictionary's contents, between "<<" and the last ">>" */
	size_t len;
};

/* Finds the object to which the PDF's trailer refers by the entry `word`, such as "/Root ". */
static enum status find_object(struct object *out, const char *bytes, size_t len, const char *word)
{
	char begin[40];
	const char *at, *end;
	int begin_len;

	if (number_after(&out->number, bytes, len, word) != ST_OK)
		return ST_FORMAT;
	begin_len = snprintf(begin, sizeof(begin), "\n%" PRIu64 " 0 obj\n<<", out->number);
	if ((at = memmem(bytes, len, begin, (size_t)begin_len)) == NULL)
		return ST_FORMAT;
	at += begin_len;
	end = memmem(at, len - (size_t)(at - bytes), "endobj", 6);
	while (end != NULL && end > at && !(end[0] == '>' && end[1] == '>'))
		end--;
	if (end == NULL || end == at)
		return ST_FORMAT;
	out->body = at;
	out->len = (size_t)(end - at);
	return ST_OK;
}

/* Writes a new version of object o with the extra entries `more`.  Returns its file offset. */
static uint64_t write_object(FILE *f, uint64_t old_len, const struct object *o, const char *more)
{
	uint64_t at = old_len + (uint64_t)ftell(f);

	(void)fprintf(f, "%" PRIu64 " 0 obj\n<<%.*s%s>>\nendobj\n", o->number, (int)o->len, o->body,
	              more);
	return at;
}

struct end {
	struct object root, info;
	uint64_t size, before;       /* the trailer's /Size; offset of the old xref table */
};

static void write_end(FILE *f, uint64_t old_len, const struct end *e, const char *catalogue,
                      const char *created)
{
	uint64_t root_at = write_object(f, old_len, &e->root, catalogue);
	uint64_t info_at = write_object(f, old_len, &e->info, created);
	uint64_t table = old_len + (uint64_t)ftell(f);

	(void)fprintf(f, "xref\n%" PRIu64 " 1\n%010" PRIu64 " 00000 n \n%" PRIu64 " 1\n%010" PRIu64
	              " 00000 n \n", e->root.number, root_at, e->info.number, info_at);
	(void)fprintf(f, "trailer\n<< /Size %" PRIu64 " /Root %" PRIu64 " 0 R /Info %" PRIu64
	              " 0 R /Prev %" PRIu64 " >>\nstartxref\n%" PRIu64 "\n%%%%EOF\n", e->size,
	              e->root.number, e->info.number, e->before, table);
}

static enum status append(uint8_t **bytes, size_t *len, const char *more, size_t more_len)
{
	uint8_t *longer = realloc(*bytes, *len + more_len);

	if (longer == NULL)
		return ST_NO_MEMORY;
	memcpy(longer + *len, more, more_len);
	*bytes = longer;
	*len += more_len;
	return ST_OK;
}

enum status pdf_add_metadata(uint8_t **bytes, size_t *len, const char *language, uint32_t minutes)
{
	char catalogue[128], created[64] = "", when[MOMENT_TEXT], *text = NULL;
	const char *old = (const char *)*bytes;
	enum status st = ST_NO_MEMORY;
	size_t text_len = 0;
	struct end e;
	FILE *f;

	if (*len < 32 || find_object(&e.root, old, *len, "/Root ") != ST_OK ||
	    find_object(&e.info, old, *len, "/Info ") != ST_OK ||
	    number_after(&e.size, old, *len, "/Size ") != ST_OK ||
	    number_after(&e.before, old, *len, "startxref\n") != ST_OK)
		return ST_INTERNAL;
	(void)snprintf(catalogue, sizeof(catalogue), "/Lang (%s)\n   /ViewerPreferences << "
	               "/DisplayDocTitle true >>\n", language);
	moment_print(when, minutes);                        /* 2026-11-03 07:00 UTC */
	if (minutes != 0)
		(void)snprintf(created, sizeof(created), "/CreationDate (D:%.4s%.2s%.2s%.2s%.2s00Z)\n",
		               when, when + 5, when + 8, when + 11, when + 14);
	if ((f = open_memstream(&text, &text_len)) == NULL)
		return ST_NO_MEMORY;
	write_end(f, *len, &e, catalogue, created);
	if (fclose(f) == 0)
		st = append(bytes, len, text, text_len);
	free(text);
	return st;
}
