/*
 * csv.c: a CSV parser.  It detects the delimiter by trying each candidate and choosing the one that
 * gives the most rows of equal length.
 */
#include "common/table/csv.h"

#include <stdlib.h>
#include <string.h>

static const char DELIMITERS[] = ";\t,|";
enum { SNIFF_ROWS = 64, DELIMITERS_LEN = sizeof(DELIMITERS) - 1 };

struct csv {
	const char *at;
	const char *end;
	char sep;            /* the delimiter; '\0' if each row is one cell */
	unsigned int columns;   /* the most common number of columns; 0 if unknown */
	uint32_t suspects;   /* rows that may be several rows joined by stray quotes */
	uint32_t first_suspect;
	char *plain;         /* a quoted cell's unquoted text; TABLE_CELL_BYTES + 1 bytes */
};

/* --- cells ----------------------------------------------------------------------------------- */

/* If the cell is quoted, returns the position after its opening quote; otherwise NULL.  Also
 * accepts ="0012", which exports use to keep a text from being read as a number. */
static const char *begin_quoted(const struct csv *c)
{
	const char *at = c->at;

	if (c->end - at >= 3 && memcmp(at, "\xef\xbb\xbf", 3) == 0)   /* BOM from concatenated files */
		at += 3;
	while (at < c->end && *at == ' ')
		at++;
	if (c->end - at >= 2 && at[0] == '=' && at[1] == '"')
		at++;
	return at < c->end && *at == '"' ? at + 1 : NULL;
}

/* Reads a quoted cell, starting after its opening quote.  Returns ST_FORMAT if the closing quote is
 * missing, or ST_LIMIT if the cell is too long. */
static enum status quoted(struct csv *c, const char *at, size_t *len)
{
	*len = 0;
	for (; at < c->end; at++) {
		if (*at == '"' && (++at == c->end || *at != '"')) {
			c->at = at;
			return ST_OK;
		}
		if (*len == TABLE_CELL_BYTES)   /* if it spans lines, an unclosed quote is likelier */
			return memchr(c->plain, '\n', *len) != NULL ? ST_FORMAT : ST_LIMIT;
		c->plain[(*len)++] = *at;
	}
	return ST_FORMAT;
}

static bool is_row_end(char ch)
{
	return ch == '\n' || ch == '\r';
}

/* Does more text follow the closing quote of a multi-line cell?  Then the opening quote was
 * probably a stray one, and the cell has swallowed other rows. */
static bool has_rows(const struct csv *c, size_t len)
{
	const char *at = c->at;

	while (at < c->end && *at == ' ')
		at++;
	return at < c->end && !is_row_end(*at) && *at != c->sep &&
	       (memchr(c->plain, '\n', len) != NULL || memchr(c->plain, '\r', len) != NULL);
}

/* Reads one cell, and leaves c->at at the delimiter or line end that follows it. */
static enum status next_cell(struct csv *c, const char **text, size_t *len)
{
	const char *from = begin_quoted(c);
	enum status st;

	if (from != NULL) {
		if ((st = quoted(c, from, len)) != ST_OK)
			return st;
		if (has_rows(c, *len))
			return ST_FORMAT;
		*text = c->plain;
	} else {
		*text = c->at;
	}
	for (; c->at < c->end && !is_row_end(*c->at) && (*c->at != c->sep || c->sep == '\0');
	     c->at++)
		if (from != NULL && *len < TABLE_CELL_BYTES)
			c->plain[(*len)++] = *c->at;   /* text after the quotes, as in "Ann" Miller */
	if (from == NULL)
		*len = (size_t)(c->at - *text);
	return ST_OK;
}

/* If c->at is at the end of a row, moves past the line break and returns true. */
static bool end_row(struct csv *c)
{
	if (c->at == c->end)
		return true;
	if (!is_row_end(*c->at))
		return false;
	c->at += c->end - c->at >= 2 && c->at[0] == '\r' && c->at[1] == '\n' ? 2 : 1;
	return true;
}

/* --- detecting the delimiter ----------------------------------------------------------------- */

/* Parses a first line such as "sep=;", and advances *at to its end.  Returns the delimiter, or '\0'
 * if there is no such line. */
static char declared_delimiter(const char **at, const char *end)
{
	const char *line = *at;
	char sep;

	if (end - line >= 1 && *line == '"')   /* some programs quote this line */
		line++;
	if (end - line < 5 || strncasecmp(line, "sep=", 4) != 0 || is_row_end(line[4]))
		return '\0';
	sep = line[4];
	line += 5;
	if (line < end && *line == '"')
		line++;
	if (line < end && !is_row_end(*line))
		return '\0';
	*at = line;
	return sep;
}

/* Finds the most common number of columns (at least 2) in the first rows.  Returns how many rows
 * have it. */
static unsigned int count_equal_rows(struct csv c, unsigned int *columns)
{
	unsigned int seen[TABLE_COLUMNS_MAX + 1] = { 0 }, best = 0;

	for (unsigned int row = 0; row < SNIFF_ROWS && c.at < c.end; row++) {
		unsigned int count = 0;
		const char *text;
		size_t len, filled = 0;

		do {
			c.at += count > 0;   /* skip the delimiter */
			if (next_cell(&c, &text, &len) != ST_OK) {
				c.at = c.end;        /* unclosed quote: the rest is one cell */
				len = 1;
			}
			filled += len;
			count += count < TABLE_COLUMNS_MAX;
		} while (!end_row(&c));
		seen[count] += filled > 0;
	}
	for (unsigned int i = 2; i <= TABLE_COLUMNS_MAX; i++)
		if (seen[i] > best) {
			best = seen[i];
			*columns = i;
		}
	return best;
}

/* Returns the delimiter that gives the most rows of equal length.  On a tie, the one that gives
 * more columns wins. */
static char detect_delimiter(struct csv *c)
{
	unsigned int best = 0, best_columns = 0, columns = 0;
	char sep = '\0';

	for (size_t i = 0; i < DELIMITERS_LEN; i++) {
		struct csv try = *c;
		unsigned int rows;

		try.sep = DELIMITERS[i];
		rows = count_equal_rows(try, &columns);
		if (rows > best || (rows == best && rows > 0 && columns > best_columns)) {
			best = rows;
			best_columns = columns;
			sep = DELIMITERS[i];
		}
	}
	c->columns = best_columns;
	return sep;
}

static enum status begin(struct csv *c, const char *text, size_t len)
{
	*c = (struct csv){ .at = text, .end = text + len, .plain = malloc(TABLE_CELL_BYTES + 1) };
	if (c->plain == NULL)
		return ST_NO_MEMORY;
	if ((c->sep = declared_delimiter(&c->at, c->end)) == '\0')
		c->sep = detect_delimiter(c);
	return ST_OK;
}

/* --- rows ------------------------------------------------------------------------------------ */

static bool first_cell_has_digit(const struct csv *c, const char *line)
{
	for (; line < c->end && *line != c->sep && !is_row_end(*line); line++)
		if (*line >= '0' && *line <= '9')
			return true;
	return false;
}

/*
 * Could this multi-line row be several rows, joined by two stray quotation marks in names?  We
 * suspect so if every line looks like a row by itself: it has the usual number of delimiters, none
 * followed by a space ("Springfield, IL") unless the first line has one too, and a digit in its
 * first cell if the first line has.
 */
static bool is_joined_rows(const struct csv *c, const char *from)
{
	const bool is_numbered = first_cell_has_digit(c, from);
	unsigned int lines = 0, first_spaced = 0;

	while (from < c->at) {
		unsigned int columns = 1, spaced = 0;

		if (is_numbered && !first_cell_has_digit(c, from))
			return false;
		for (; from < c->at && !is_row_end(*from); from++) {
			columns += *from == c->sep;
			spaced += *from == c->sep && from[1] == ' ';
		}
		first_spaced = lines == 0 ? spaced : first_spaced;
		if (columns != c->columns || (spaced > 0 && first_spaced == 0))
			return false;
		from += c->at - from >= 2 && from[0] == '\r' && from[1] == '\n' ? 2 : 1;
		lines++;
	}
	return lines > 1;
}

static enum status read_row(struct table *t, struct csv *c, uint32_t number)
{
	enum status st = table_begin_row(t, number, false);
	const char *from = c->at;
	unsigned int column = 0;

	while (st == ST_OK) {
		const char *text;
		size_t len;

		if ((st = next_cell(c, &text, &len)) == ST_OK)
			st = table_put(t, column++, CELL_TEXT, text, len);
		if (st == ST_OK && column <= TABLE_COLUMNS_MAX)
			t->row[t->rows - 1].fields = (uint16_t)column;
		if (st != ST_OK || end_row(c))
			break;
		c->at++;   /* skip the delimiter */
	}
	if (st == ST_OK && c->columns > 1 && is_joined_rows(c, from) && c->suspects++ == 0)
		c->first_suspect = number;
	return st;
}

enum status csv_read(struct table *t, uint32_t *bad_row, const char *text, size_t len)
{
	struct csv c;
	enum status st = begin(&c, text, len);

	*bad_row = 1;
	if (st == ST_OK && c.at > text) {   /* after a "sep=;" line */
		(void)end_row(&c);
		*bad_row = 2;
	}
	for (; st == ST_OK && c.at < c.end; (*bad_row)++)
		if ((st = read_row(t, &c, *bad_row)) != ST_OK)
			break;
	free(c.plain);
	table_end(t);
	/* If several rows are suspect and they make up at least half of the table, the multi-line cells
	 * are taken to be intentional. */
	if (st != ST_OK || c.suspects == 0 || (c.suspects > 1 && 2 * (size_t)c.suspects >= t->rows))
		return st;
	*bad_row = c.first_suspect;
	return ST_CONFLICT;
}
