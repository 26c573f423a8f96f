/*
 * recipients.c: splits a mail's list of recipients. Text without an address gets a row of its own,
 * so that the organiser is asked about it.
 */
#include "tally-server/officer/register/recipients.h"

#include "common/text/fold.h"
#include "tally-server/officer/register/heading.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TEXT_BYTES_MAX = 8 << 20, LABEL_BYTES_MAX = 6, ADDRESSES_PER_STRAY = 3 };

struct shape {
	size_t lines;       /* that have an address */
	size_t addresses;
	size_t named;       /* addresses in angle brackets */
	size_t strays;      /* entries without an address, on a line that has one */
	size_t widest;      /* the most addresses on one line */
	bool is_table;      /* a line has several entries, and no address */
};

static const char *skip_label(const char *line)
{
	const size_t len = strcspn(line, ":\r\n");
	char label[LABEL_BYTES_MAX + 1] = "", folded[FOLD_BYTES];

	if (line[len] != ':' || len > LABEL_BYTES_MAX)
		return line;
	memcpy(label, line, len);
	fold_words(folded, label);
	return heading_is_in("|to|cc|bcc|an|kopie|a|cci|para|cco|aan|ccn|do|dw|till|", folded) ?
	       line + len + 1 : line;
}

/* True if the entry that continues here ends with an address in angle brackets. */
static bool leads_to_bracket(const char *at)
{
	return at[strcspn(at, "<@\",;\t\r\n")] == '<';
}

/* Returns the end of the entry. Outlook writes "Lee, Ann <ann@example.org>" without quotation
 * marks, and a long header may continue on the next line in the middle of an entry. */
static const char *end_of_entry(const char *at, bool has_semicolons)
{
	bool has_address = false, has_space = false;

	if (*at == '"' && at[1 + strcspn(at + 1, "\"\r\n")] == '"')
		at += 2 + strcspn(at + 1, "\"\r\n");
	for (; *at != '\0' && *at != ';' && *at != '\t'; at++) {
		const size_t blanks = strspn(at, " \r\n");

		if (*at == '>')
			return at + 1;
		if (*at == ',' &&
		    (has_address || (has_space && !has_semicolons) || !leads_to_bracket(at + 1)))
			break;
		if (blanks > 0 && has_address && (*at != ' ' || strchr("<>", at[blanks]) == NULL))
			break;
		if (strspn(at, " ") < blanks && at[blanks] != '<' &&
		    (at[blanks - 1] != ' ' || !leads_to_bracket(at + blanks)))
			break;
		has_address = has_address || *at == '@';
		has_space = has_space || blanks > 0;
		at += blanks > 0 ? blanks - 1 : 0;
	}
	return at;
}

/* Mail programs repeat the address if they know no name. Skips such a repetition. */
static const char *skip_repetition(const char *at, const char *end)
{
	const char *bracket = memchr(at, '<', (size_t)(end - at)), *name = at + strspn(at, "\"'");

	return bracket != NULL && end - bracket > 2 &&
	       strncmp(name, bracket + 1, (size_t)(end - bracket - 2)) == 0 ? bracket : at;
}

/* Writes a row for each entry of the line. Returns the start of the next line. */
static const char *split_line(struct shape *s, FILE *f, const char *at, bool has_semicolons)
{
	size_t addresses = 0, strays = 0;

	at = skip_label(at);
	while (*(at += strspn(at, " \t,;")) != '\0' && *at != '\r' && *at != '\n') {
		const char *end = end_of_entry(at, has_semicolons);

		*(memchr(at, '@', (size_t)(end - at)) != NULL ? &addresses : &strays) += 1;
		s->named += end[-1] == '>';
		(void)fputc('"', f);
		for (at = skip_repetition(at, end); at < end; at++)
			(void)fprintf(f, *at == '"' ? "%c\"" : "%c", *at);
		(void)fputs("\"\n", f);
	}
	s->is_table = addresses == 0 && strays > 1;
	s->lines += addresses > 0;
	s->addresses += addresses;
	s->strays += addresses > 0 ? strays : 0;
	s->widest = addresses > s->widest ? addresses : s->widest;
	return at + strspn(at, "\r\n");
}

static bool is_of_recipients(const struct shape *s)
{
	if (s->is_table || s->widest < 2 || ADDRESSES_PER_STRAY * s->strays > s->addresses)
		return false;
	return s->lines == 1 || (s->strays < s->lines && (s->widest > 2 || s->named > 0));
}

enum status recipients_to_csv(char **csv, size_t *csv_len, const char *text, size_t len)
{
	struct shape s = { .lines = 0 };
	enum status st = ST_NO_MEMORY;
	char *copy;
	FILE *f;

	*csv = NULL;
	if (len == 0 || len > TEXT_BYTES_MAX || memchr(text, '\0', len) != NULL)
		return ST_NOT_FOUND;
	if ((copy = strndup(text, len)) != NULL && (f = open_memstream(csv, csv_len)) != NULL) {
		const char *at = copy;
		const bool has_semicolons = strchr(at, ';') != NULL;

		while (*at != '\0' && !s.is_table)
			at = split_line(&s, f, at, has_semicolons);
		if (fclose(f) == 0)
			st = is_of_recipients(&s) ? ST_OK : ST_NOT_FOUND;
	}
	free(copy);
	if (st != ST_OK) {
		free(*csv);
		*csv = NULL;
	}
	return st;
}
