/*
 * outline.c: turns the entries of a list into rows. A line that is not understood is passed on as
 * it is, so that the organiser is asked about it.
 */
#include "tally-server/officer/register/outline.h"

#include "common/base/alloc.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TEXT_BYTES_MAX = 8 << 20, LINES_MAX = 1 << 20, KEYS_MAX = 32 };

struct line {
	char *text;        /* without its indentation and bullet */
	bool has_bullet;
	bool is_taken;     /* its value has been written as part of a record */
	size_t key_len;    /* of "key: value" or "key:"; otherwise 0 */
};

struct outline {
	struct line *line;
	size_t lines;
	size_t filled;     /* lines other than comments and YAML's keys without a bullet */
	size_t entries;    /* of those, the lines that need rewriting */
	size_t records;    /* of those, the lines like "- name: Ann Lee" */
	const struct line *key[KEYS_MAX];
	size_t keys;
	bool is_table;     /* headings come first, so "1. Floor" is a cell and has no bullet */
};

static size_t bullet_len(const char *text)
{
	const size_t digits = strspn(text, "0123456789");
	const size_t len = digits > 0 ? (strspn(text + digits, ".)") == 1 ? digits + 1 : 0) :
	                   strncmp(text, "•", 3) == 0 || strncmp(text, "–", 3) == 0 ? 3 :
	                   strspn(text, "-*+") == 1;

	return len > 0 && (text[len] == ' ' || (len == 3 && digits == 0)) ? len : 0;
}

/* Returns the address in "ADDRESS NAME" or "NAME ADDRESS", or NULL for any other line. */
static const char *loose_address(const char *text)
{
	const char *at = strchr(text, '@'), *last = strrchr(text, ' ');

	if (at == NULL || last == NULL || strchr(at + 1, '@') != NULL ||
	    strpbrk(text, ",;\t|<\"") != NULL)
		return NULL;
	return at < strchr(text, ' ') ? text :
	       at > last && strcspn(text, "0123456789") > (size_t)(last - text) ? last + 1 : NULL;
}

static void take_line(struct outline *o, char *text)
{
	struct line *l = &o->line[o->lines++];
	size_t len = bullet_len(text += strspn(text, " "));
	char *comment;

	l->has_bullet = len > 0;
	l->text = text += len + (len > 0 ? strspn(text + len, " \t") : 0);
	comment = strstr(text, " # ");
	len = strcmp(text, "---") == 0 ? 0 : comment != NULL ? (size_t)(comment - text) : strlen(text);
	while (len > 0 && text[len - 1] == ' ')
		len--;
	text[len] = '\0';
	len = strcspn(text, ":#@,; \t");
	l->key_len = text[len] == ':' && strchr(" ", text[len + 1]) != NULL ? len : 0;
	if (text[0] == '\0' || text[0] == '#' || (l->key_len > 0 && !l->has_bullet))
		return;
	o->filled++;
	o->entries += l->has_bullet || loose_address(text) != NULL;
	o->records += l->key_len > 0;
	o->is_table = o->is_table || (o->entries == 0 && strpbrk(text, ",;\t") != NULL);
}

static void put_quoted(FILE *f, const char *text, size_t len)
{
	for (size_t i = 0; i < len; i++)
		(void)fprintf(f, text[i] == '"' ? "%c\"" : "%c", text[i]);
}

/* Writes text without the punctuation around it. */
static void put_bare(FILE *f, const char *text, size_t len)
{
	for (; len > 0 && strchr(" -:(\"'", text[0]) != NULL; len--)
		text++;
	while (len > 0 && strchr(memchr(text, '(', len) ? " \"'" : " -:)\"'", text[len - 1]) != NULL)
		len--;
	put_quoted(f, text, len);
}

static void put_entry(FILE *f, const char *text)
{
	const char *address = text[0] == '#' ? NULL : loose_address(text);
	const size_t len = strlen(text), first = strcspn(text, " ");

	if (address == NULL && text[0] != '#' && (len == 0 || text[len - 1] != '>')) {
		(void)fputs(text, f);
		return;
	}
	(void)fputc('"', f);
	if (address == NULL) {
		put_quoted(f, text, len);
	} else {
		put_bare(f, address == text ? text + first : text, len - strcspn(address, " "));
		(void)fputs(" <", f);
		put_bare(f, address, strcspn(address, " "));
		(void)fputc('>', f);
	}
	(void)fputc('"', f);
}

static bool has_value(const struct line *l)
{
	return l->key_len > 0 && l->text[l->key_len + 1] != '\0';
}

/* Returns the column of the line's key, or KEYS_MAX if there are too many. */
static size_t column_of(struct outline *o, const struct line *l)
{
	size_t i = 0;

	while (i < o->keys && strncmp(o->key[i]->text, l->text, l->key_len + 1) != 0)
		i++;
	if (i == o->keys && i < KEYS_MAX)
		o->key[o->keys++] = l;
	return i;
}

/* Takes the values from the following lines too. */
static void put_record(FILE *f, struct outline *o, struct line *first)
{
	const char *value[KEYS_MAX + 1] = { NULL };

	for (struct line *l = first; l < o->line + o->lines && (l == first || !l->has_bullet); l++)
		if (has_value(l) && value[column_of(o, l)] == NULL) {
			value[column_of(o, l)] = l->text + l->key_len + 1;
			l->is_taken = true;
		}
	for (size_t i = 0; i < o->keys; i++) {
		(void)fputs(i == 0 ? "\"" : ",\"", f);
		if (value[i] != NULL)
			put_bare(f, value[i], strlen(value[i]));
		(void)fputc('"', f);
	}
}

static void put_headings(FILE *f, struct outline *o)
{
	for (const struct line *l = o->line; l < o->line + o->lines; l++)
		if (has_value(l))
			(void)column_of(o, l);
	for (size_t i = 0; i < o->keys; i++)
		(void)fprintf(f, "%.*s%c", (int)o->key[i]->key_len, o->key[i]->text,
		              i + 1 < o->keys ? ',' : '\n');
}

/* A key above the first entry names the list. A later one may begin a list of other people. */
static void put_rows(FILE *f, struct outline *o)
{
	const bool has_records = 2 * o->records > o->entries;
	bool has_begun = false;

	if (has_records)
		put_headings(f, o);
	for (struct line *l = o->line; l < o->line + o->lines; l++) {
		if (l->is_taken)
			(void)fputc('\n', f);
		if (l->is_taken || (has_records && l == o->line && !l->has_bullet && !has_value(l)))
			continue;
		has_begun = has_begun || l->has_bullet || strchr(l->text, '@') != NULL;
		if (has_records && l->has_bullet && has_value(l))
			put_record(f, o, l);
		else if (!has_begun && l->key_len > 0 && !has_value(l))
			(void)fprintf(f, "# %s", l->text);
		else
			put_entry(f, l->text);
		(void)fputc('\n', f);
	}
}

enum status outline_to_csv(char **csv, size_t *csv_len, const char *text, size_t len)
{
	struct outline o = { .lines = 0 };
	enum status st = ST_NO_MEMORY;
	size_t lines = 1;
	char *copy, *rest;
	FILE *f;

	*csv = NULL;
	for (size_t i = 0; i < len && len <= TEXT_BYTES_MAX; i++)
		lines += text[i] == '\n' || text[i] == '\r';
	if (len == 0 || len > TEXT_BYTES_MAX || lines > LINES_MAX || memchr(text, '\0', len) != NULL)
		return ST_NOT_FOUND;
	o.line = alloc_zero(lines, sizeof(*o.line));
	if ((copy = strndup(text, len)) != NULL && o.line != NULL) {
		for (rest = copy; rest != NULL;) {
			const bool is_crlf = strncmp(rest + strcspn(rest, "\r\n"), "\r\n", 2) == 0;

			take_line(&o, strsep(&rest, "\r\n"));
			rest = is_crlf ? rest + 1 : rest;
		}
		if (o.is_table || 2 * o.entries <= o.filled) {
			st = ST_NOT_FOUND;
		} else if ((f = open_memstream(csv, csv_len)) != NULL) {
			put_rows(f, &o);
			st = fclose(f) == 0 ? ST_OK : ST_NO_MEMORY;
		}
	}
	free(o.line);
	free(copy);
	return st;
}
