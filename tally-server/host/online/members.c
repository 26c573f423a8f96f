/*
 * members.c: the list of members with their addresses: see online.h.
 *
 * The file `members` has one line for each: address, ballot style, weight and register number,
 * separated by tabs.  A member's card carries only the number of that line.
 */
#include "tally-server/host/online/members.h"

#include "common/base/alloc.h"
#include "common/words/words.h"
#include "tally-server/officer/form/form_ask.h"
#include "tally-server/officer/register/voters.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

enum { LIST_BYTES_MAX = 256 << 20, VACANT_MIN = 5, VACANT_MAX = 5000, LOOK_ROWS = 200 };

uint32_t members_vacant(size_t count)
{
	return count / 10 < VACANT_MIN ? VACANT_MIN :
	       count / 10 > VACANT_MAX ? VACANT_MAX : (uint32_t)(count / 10);
}

/* The column with the most addresses, the leftmost of equals. */
static uint32_t find_address_column(const struct voters *v)
{
	uint32_t best = COLUMNS_NONE;
	size_t most = 0;

	for (uint32_t column = 0; v->table != NULL && column < TABLE_COLUMNS_MAX; column++) {
		size_t count = 0;

		for (size_t i = 0; i < v->count && i < LOOK_ROWS; i++)
			count += strchr(table_text(v->table, v->list[i].row, column), '@') != NULL;
		if (count > most) {
			most = count;
			best = column;
		}
	}
	return best;
}

struct address_row {
	char address[MAIL_ADDRESS_BYTES];
	unsigned int line;
};

static int compare_rows(const void *a, const void *b)
{
	const struct address_row *x = a, *y = b;
	int order = strcasecmp(x->address, y->address);

	return order != 0 ? order : (x->line > y->line) - (x->line < y->line);
}

/* Writes the lines, and adds each bad or repeated address to v->found. */
static void write_members(FILE *f, struct voters *v, const struct manifest *m, uint32_t column,
                          struct address_row *rows)
{
	size_t valid = 0;

	for (const struct voter *at = v->list; at < v->list + v->count; at++) {
		const char *cell = table_text(v->table, at->row, column);

		if (!mail_address(rows[valid].address, cell)) {
			findings_mistake(&v->found, at->line, NULL, "\"%s\" is not an email address", cell);
			continue;
		}
		(void)fprintf(f, "%s\t%s\t%u\t%s\n", rows[valid].address, m->styles[at->style].id,
		              at->weight, at->note);
		rows[valid++].line = at->line;
	}
	qsort(rows, valid, sizeof(*rows), compare_rows);
	for (size_t i = 1; i < valid; i++)
		if (strcasecmp(rows[i - 1].address, rows[i].address) == 0)
			findings_mistake(&v->found, rows[i].line, NULL, "%s is also the address in row %u",
			                 rows[i].address, rows[i - 1].line);
}

static enum status keep_members(struct voters *v, const struct manifest *m, const char *path,
                                struct fault *fault)
{
	const uint32_t column = find_address_column(v);
	struct address_row *rows;
	struct draft d;
	enum status st;

	if (column == COLUMNS_NONE)
		return fault_set(fault, ST_FORMAT, "%s has no column with email addresses", path);
	if ((rows = alloc_zero(v->count, sizeof(*rows))) == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if ((st = draft_open(&d, fault)) == ST_OK) {
		write_members(d.f, v, m, column, rows);
		st = draft_close(&d, "members", FILE_PRIVATE, fault);
	}
	free(rows);
	if (st == ST_OK && (st = findings_judge(&v->found, path, fault)) == ST_OK)
		st = store_put(fault, "listed", "%zu", v->count);
	return st;
}

enum status members_import(struct online *o, const char *path, struct fault *fault)
{
	const struct voters_wish wish = { .may_ask = o->is_asking, .has_names = true };
	char whole[LIMIT_PATH_BYTES];
	struct manifest *m = NULL;
	struct voters v = { 0 };
	enum status st = form_compile(&m, o->form, fault);

	if (path[0] != '/' && file_join(whole, sizeof(whole), o->from, path) == ST_OK)
		path = whole;
	store_as_root(true);
	if (st == ST_OK)
		st = voters_read(&v, m, path, &wish, fault);
	store_as_root(false);
	if (st == ST_OK)
		st = keep_members(&v, m, path, fault);
	findings_print(&v.found, path);
	if (st == ST_OK)
		talk_say(TALK_OK, "Members: %zu. Places for late voters: %u.", v.count,
		         members_vacant(v.count));
	voters_free(&v);
	manifest_free(m);
	return st;
}

enum status members_load(struct members *out, struct fault *fault)
{
	uint8_t *bytes;
	size_t len, lines = 0;
	enum status st = file_read("members", &bytes, &len, LIST_BYTES_MAX);

	*out = (struct members){ .text = (char *)bytes };
	for (size_t i = 0; st == ST_OK && i < len; i++)
		lines += bytes[i] == '\n';
	if (st == ST_OK && (out->at = alloc_zero(lines + 1, sizeof(*out->at))) == NULL)
		st = ST_NO_MEMORY;
	for (char *rest = out->text; st == ST_OK && out->count < lines; out->count++) {
		char *line = strsep(&rest, "\n");
		struct member *m = &out->at[out->count];

		m->address = strsep(&line, "\t");
		m->style = strsep(&line, "\t");
		m->weight = strsep(&line, "\t");
		if ((m->label = line) == NULL)
			st = ST_FORMAT;
	}
	return st == ST_OK ? ST_OK : fault_set(fault, st, "the list of members cannot be read");
}

enum status members_save(const struct members *m, struct fault *fault)
{
	struct draft d;
	enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	for (const struct member *at = m->at; at < m->at + m->count; at++)
		(void)fprintf(d.f, "%s\t%s\t%s\t%s\n", at->address, at->style, at->weight, at->label);
	return draft_close(&d, "members", FILE_PRIVATE, fault);
}

size_t members_find(const struct members *m, const char *who)
{
	size_t i = 0;

	while (i < m->count && strcasecmp(m->at[i].address, who) != 0 &&
	       (who[0] == '\0' || strcmp(m->at[i].label, who) != 0))
		i++;
	return i;
}

void members_free(struct members *m)
{
	free(m->text);
	free(m->at);
}
