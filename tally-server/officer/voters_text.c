/*
 * voters_text.c: reads line-based lists of voters, and the list of issued cards.
 *
 * Invariant: nothing here needs the spreadsheet readers, because kalpis-server links this file.
 */
#include "tally-server/officer/voters_text.h"

#include "common/base/alloc.h"
#include "common/base/filetype.h"
#include "common/define/credential.h"
#include "common/office/office.h"
#include "common/text/plain.h"
#include "common/text/text.h"
#include "tally-server/officer/register/voters_line.h"

#include <stdlib.h>
#include <string.h>

enum { VOTERS_BYTES_MAX = 64 << 20 };

enum status voters_check_note(const char *note)
{
	size_t len = strlen(note), at;
	enum text_flaw flaw = text_flaw(note, len, &at);

	if (len > VOTERS_NOTE_MAX)
		return ST_LIMIT;
	return flaw == TEXT_FINE || flaw == TEXT_NOT_NFC ? ST_OK : ST_DENIED;
}

/* Parses a "STYLE WEIGHT NOTE" line in place. The line ending must have been removed. */
static enum status parse(struct voter *out, const struct manifest *m, char *line)
{
	struct voters_line cells;
	enum status st = voters_line_cut(&cells, line);

	if (st != ST_OK)
		return st == ST_LIMIT ? ST_ORDER : st;
	out->note = cells.note;
	out->style = manifest_find_style(m, cells.style);
	if (out->style == MANIFEST_NONE)   /* a weight without digits suggests a heading */
		return strpbrk(cells.weight, "0123456789") == NULL && cells.weight[0] != '\0' ?
		       ST_UNVERIFIED : ST_STYLE;
	if ((st = voters_line_number(&out->weight, &out->decimals, cells.weight)) != ST_OK)
		return st;
	return out->note[0] == '\0' ? ST_OK : voters_check_note(out->note);
}

static enum status parse_issued(struct voter *out, const struct manifest *m, char *line)
{
	char *rest = strchr(line, ' ');

	if (rest == NULL)
		return ST_CODE;
	*rest++ = '\0';
	return credential_fingerprint_parse(&out->print, line) != ST_OK ? ST_CODE : parse(out, m, rest);
}

static const char *line_error(enum status st)
{
	if (st == ST_CODE)
		return FAULT_TEXT("it does not begin with the fingerprint of a card");
	if (st == ST_ORDER)
		return FAULT_TEXT("it has more than the three columns STYLE, WEIGHT and NOTE");
	if (st == ST_STYLE || st == ST_UNVERIFIED)
		return FAULT_TEXT("there is no such ballot style");
	if (st == ST_LIMIT)
		return FAULT_TEXT("the note is too long for a card");
	if (st == ST_DENIED)
		return FAULT_TEXT("the note contains an invisible character, or is not UTF-8");
	return FAULT_TEXT("expected \"STYLE WEIGHT NOTE\", with a weight from 1 to 1000000");
}

static enum status read_text(struct voters *out, const char *path, const uint8_t *bytes, size_t len,
                             struct fault *fault)
{
	const struct filetype *type;
	size_t text_len;
	enum status st;

	if ((st = plain_copy(&out->text, &text_len, bytes, len, PLAIN_AS_IT_IS)) != ST_OK) {
		type = filetype_of(bytes, len);
		if (type != NULL)
			(void)fault_set(fault, st, "%s is not a list of voters: %s", path,
			                fault_word(type->is));
		else
			(void)fault_set(fault, st, "%s:%u: this is not plain text in UTF-8", path,
			                plain_flaw_line(bytes, len));
		if (type != NULL)
			fault_next(fault, "%s", fault_word(type->next));
		else
			fault_next(fault, "Save it as UTF-8 text.");
	}
	return st;
}

enum status voters_add(struct voters *v, const struct voter *voter, struct fault *fault)
{
	if (v->count == LIMIT_VOTERS) {
		(void)fault_set(fault, ST_LIMIT, "more than %d voters", (int)LIMIT_VOTERS);
		fault_next(fault, "Split them over several elections.");
		return ST_LIMIT;
	}
	if (v->count == v->cap) {
		size_t cap = v->cap == 0 ? 256 : 2 * v->cap;
		struct voter *bigger = realloc(v->list, cap * sizeof(*bigger));

		if (bigger == NULL)
			return fault_set(fault, ST_NO_MEMORY, "not enough memory");
		v->list = bigger;
		v->cap = cap;
	}
	v->list[v->count++] = *voter;
	return ST_OK;
}

/* Terminates the line at its LF, CR or CRLF, and returns the start of the next line. */
static char *cut_line(char *line)
{
	char *end = line + strcspn(line, "\r\n");

	if (*end == '\0')
		return end;
	if (end[0] == '\r' && end[1] == '\n')
		*end++ = '\0';
	*end = '\0';
	return end + 1;
}

typedef enum status (*line_parser)(struct voter *out, const struct manifest *m, char *line);

static enum status take_lines(struct voters *v, const struct manifest *m, line_parser parse_line,
                              struct fault *fault)
{
	char *line = v->text, *next;
	size_t lines = 1;
	enum status st;

	for (const char *at = line; *at != '\0'; at++)
		lines += *at == '\n' || *at == '\r';
	if ((v->fate = alloc_zero(lines, 1)) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	for (; *line != '\0'; line = next) {
		uint8_t *fate = &v->fate[v->rows++];
		struct voter voter = { .line = (unsigned int)v->rows };
		const bool is_joined = strncmp(line, "\xef\xbb\xbf", 3) == 0;   /* BOM of a concatenated
		                                                                 * file */

		next = cut_line(line);
		line += is_joined ? 3 : 0;
		if (line[0] == '#' || strncmp(line, "sep=", 4) == 0) {   /* "sep=" is Excel's delimiter
		                                                          * hint */
			*fate = line[0] == '#' ? FATE_COMMENT : FATE_HEADING;
		} else if (line[0] == '\0' || (st = parse_line(&voter, m, line)) == ST_NOT_FOUND) {
			*fate = FATE_EMPTY;
		} else if (st == ST_UNVERIFIED && (v->count == 0 || is_joined)) {
			*fate = FATE_HEADING;
			v->heading = v->count == 0 ? voter.line : v->heading;
		} else if (st != ST_OK) {
			*fate = FATE_ERROR;
			findings_mistake(&v->found, voter.line, NULL, "%s", fault_word(line_error(st)));
		} else if ((st = voters_add(v, &voter, fault)) != ST_OK) {
			return st;
		}
	}
	return ST_OK;
}

static enum status read_lines(struct voters *out, const struct manifest *m, const char *path,
                              const uint8_t *bytes, size_t len, line_parser parse_line,
                              struct fault *fault)
{
	enum status st = read_text(out, path, bytes, len, fault);

	return st != ST_OK ? st : take_lines(out, m, parse_line, fault);
}

enum status voters_text_read(struct voters *out, const struct manifest *m, const char *path,
                             const uint8_t *bytes, size_t len, struct fault *fault)
{
	return read_lines(out, m, path, bytes, len, parse, fault);
}

enum status voters_check_list(const struct voters *v, const char *path, struct fault *fault)
{
	enum status st = findings_judge(&v->found, path, fault);

	if (st != ST_OK || v->count > 0)
		return st;
	(void)fault_set(fault, ST_FORMAT, "%s contains no voters", path);
	fault_why(fault, "Nobody could vote.");
	if (v->table != NULL)
		fault_next(fault, "Put one voter in each row, below a row of headings.");
	else
		fault_next(fault, "Give each column a heading (number, name, district), or write one line "
		           "per voter: STYLE WEIGHT NOTE.");
	return ST_FORMAT;
}

enum status voters_read_issued(struct voters *out, const struct manifest *m, const char *path,
                               struct fault *fault)
{
	uint8_t *bytes;
	size_t len;
	enum status st;

	*out = (struct voters){ 0 };
	if ((st = office_read(&bytes, &len, path, VOTERS_BYTES_MAX, fault)) != ST_OK)
		return st;
	st = read_lines(out, m, path, bytes, len, parse_issued, fault);
	free(bytes);
	return st == ST_OK ? voters_check_list(out, path, fault) : st;
}

void voters_text_free(struct voters *v)
{
	free(v->text);
	free(v->list);
	free(v->fate);
	*v = (struct voters){ 0 };
}
