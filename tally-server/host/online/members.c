/*
 * members.c: the list of members with their addresses: see online.h.
 *
 * The file `members` has one line for each: address, ballot style, weight and register number,
 * separated by tabs.  A member's card carries only the number of that line.
 */
#include "tally-server/host/online/members.h"

#include "common/base/alloc.h"
#include "common/text/fold.h"
#include "common/text/number.h"
#include "common/words/words.h"
#include "tally-server/host/online/online.h"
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

enum status members_read(struct members *out, const struct election_dir *dir, struct fault *fault)
{
	uint8_t *bytes;
	size_t len, lines = 0;
	enum status st = dir_read(&dir->work, "members", &bytes, &len, LIST_BYTES_MAX);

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
		m->label = strsep(&line, "\t");
		m->name = line == NULL ? "" : line;
		if (m->label == NULL)
			st = ST_FORMAT;
	}
	return st == ST_OK ? ST_OK : fault_set(fault, st, "the list of members cannot be read");
}

enum status members_write(const struct members *m, const struct election_dir *dir,
                          struct fault *fault)
{
	struct draft d;
	enum status st = draft_open(&d, fault);

	if (st != ST_OK)
		return st;
	for (const struct member *at = m->at; at < m->at + m->count; at++)
		(void)fprintf(d.f, "%s\t%s\t%s\t%s\t%s\n", at->address, at->style, at->weight, at->label,
		              at->name == NULL ? "" : at->name);
	return draft_save(&d, &dir->work, "members", FILE_PRIVATE, fault);
}

static const struct election_dir HERE = { .work.path = "." };

enum status members_load(struct members *out, struct fault *fault)
{
	return members_read(out, &HERE, fault);
}

enum status members_save(const struct members *m, struct fault *fault)
{
	return members_write(m, &HERE, fault);
}

static bool has_key(const struct member *m, const char *who)
{
	return who[0] != '\0' && (strcasecmp(m->address, who) == 0 || strcmp(m->label, who) == 0);
}

static bool has_name(const struct member *m, const char *who)
{
	return who[0] != '\0' && m->name != NULL && fold_is_same(m->name, who);
}

size_t members_find(const struct members *m, const char *who)
{
	size_t i = 0;

	while (i < m->count && !has_key(&m->at[i], who))
		i++;
	return i;
}

const char *members_describe(char out[static MEMBERS_DESCRIPTION_BYTES], const struct member *who)
{
	const char *const parts[][3] = {
		{ "", who->name, "" }, { "[", who->label, "]" }, { "<", who->address, ">" }
	};
	size_t len = 0;

	out[0] = '\0';
	for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++)
		if (parts[i][1] != NULL && parts[i][1][0] != '\0' && len < MEMBERS_DESCRIPTION_BYTES)
			len += (size_t)snprintf(out + len, MEMBERS_DESCRIPTION_BYTES - len, "%s%s%s%s",
			                        len > 0 ? " " : "", parts[i][0], parts[i][1], parts[i][2]);
	return out;
}

/* Addresses and member numbers take precedence over line numbers and names. */
enum status members_identify(size_t *index, const struct members *m, const char *who,
                             struct fault *fault)
{
	const bool is_key = members_find(m, who) < m->count;
	char choices[FAULT_TEXT_BYTES] = "", text[MEMBERS_DESCRIPTION_BYTES];
	size_t matches = 0, len = 0;
	uint64_t line;

	if (!is_key && who[0] == '#' &&
	    number_decode(&line, who + 1, strlen(who + 1), m->count) == ST_OK && line > 0) {
		*index = (size_t)line - 1;
		return ST_OK;
	}
	for (size_t i = 0; i < m->count; i++) {
		if (!(is_key ? has_key : has_name)(&m->at[i], who))
			continue;
		*index = i;
		if (len < sizeof(choices))
			len += (size_t)snprintf(choices + len, sizeof(choices) - len, "%s\"#%zu\" = %s",
			                        matches > 0 ? "; " : "", i + 1,
			                        members_describe(text, &m->at[i]));
		matches++;
	}
	if (matches == 0)
		return fault_set(fault, ST_NOT_FOUND, "no member has the number or address %s", who);
	if (matches == 1)
		return ST_OK;
	(void)fault_set(fault, ST_DUPLICATE, "\"%s\" matches more than one member", who);
	fault_next(fault, "Name one of them like this: %s", choices);
	return ST_DUPLICATE;
}

void members_free(struct members *m)
{
	free(m->text);
	free(m->at);
}
