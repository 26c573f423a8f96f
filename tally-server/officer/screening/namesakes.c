/*
 * namesakes.c: finds possible duplicate voters by sorting hashes of their names and numbers.
 */
#include "tally-server/officer/screening/namesakes.h"

#include "common/base/alloc.h"
#include "tally-server/officer/register/emails.h"
#include "tally-server/officer/register/heading.h"
#include "tally-server/officer/register/numbers.h"
#include "tally-server/officer/screening/dates.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

enum { NOTES_MAX = 5, DATE_BYTES_MIN = 8 };

struct search {
	const struct voters *v;
	const uint8_t *standing;
	enum namesakes_match match;
	uint32_t born;       /* the column of the dates of birth */
	bool are_own;        /* the numbers are the members' own, and not those of orders or records */
	size_t *original;    /* for each row, from 1; 0 if it repeats none */
};

static const char *number_of(const struct search *s, size_t row)
{
	return table_text(s->v->table, row, s->v->columns.at[COLUMN_NUMBER]);
}

uint64_t namesakes_hash(const char *name, enum search_form form)
{
	char folded[FOLD_BYTES], *rest = folded;
	uint64_t sum = 0;

	search_words(folded, name, form);
	for (const char *word; (word = strsep(&rest, " ")) != NULL && word[0] != '\0';)
		sum += numbers_hash(0, word);
	return sum;
}

/* A row without a name is known by its email address. Returns 0 if it has neither. */
static uint64_t name_hash(const struct voters *v, size_t row)
{
	char name[VOTERS_NAME_BYTES], folded[FOLD_BYTES];
	uint64_t sum;

	voters_name(name, v, &(struct voter){ .row = (uint32_t)row });
	sum = namesakes_hash(name, SEARCH_SHORT);
	for (unsigned int i = 0; sum == 0 && i < v->table->row[row].count; i++)
		if (strchr(table_text(v->table, row, i), '@') != NULL) {
			fold(folded, table_text(v->table, row, i));
			sum = numbers_hash(0, folded);
		}
	return sum;
}

/* Excludes placeholders such as "-", and Belenios lists, whose numbers are their addresses. */
static bool has_number(const struct search *s, size_t row)
{
	return heading_answer(number_of(s, row)) != HEADING_ANSWER_NO &&
	       strchr(number_of(s, row), '@') == NULL;
}

static uint64_t email_key(const struct voters *v, size_t row)
{
	char address[MAIL_ADDRESS_BYTES];

	if (!emails_get(address, v, row))
		return 0;
	for (char *at = address; *at != '\0'; at++)
		*at = (char)tolower((unsigned char)*at);
	return numbers_hash(name_hash(v, row), address);
}

/* Returns 0 if the row lacks what is compared. */
static uint64_t key_of(const struct search *s, size_t row)
{
	char number[FOLD_BYTES];
	uint64_t name = 0;

	if (s->match == NAMESAKES_EMAIL)
		return email_key(s->v, row);
	if ((s->match != NAMESAKES_NAME && !has_number(s, row)) ||
	    (s->match != NAMESAKES_NUMBER && (name = name_hash(s->v, row)) == 0))
		return 0;
	if (s->match == NAMESAKES_NAME)
		return numbers_hash(name, table_text(s->v->table, row, s->born));
	numbers_fold(number, number_of(s, row));
	return numbers_hash(name, number);
}

static bool has_own_numbers(const struct voters *v)
{
	char title[TABLE_PLACE_BYTES];
	unsigned int rank;

	if (v->columns.heading == SIZE_MAX || v->columns.at[COLUMN_NUMBER] == COLUMNS_NONE)
		return true;
	columns_title(title, v->table, &v->columns, v->columns.at[COLUMN_NUMBER]);
	return heading_read(&rank, title) != HEADING_NUMBER || rank == RANK_OWN ||
	       heading_is_bare(title);
}

static bool is_told_apart_by_number(const struct search *s, size_t row)
{
	return s->match == NAMESAKES_NAME && s->are_own && number_of(s, row)[0] != '\0' &&
	       table_text(s->v->table, row, s->born)[0] == '\0';
}

static void mark_equal_rows(const struct search *s, const struct numbers_key *keys, size_t count)
{
	size_t first = keys[0].at;

	for (size_t i = 1; i < count; i++)
		if (s->standing[keys[i].at] < s->standing[first])
			first = keys[i].at;
	for (size_t i = 0; i < count; i++)
		if (keys[i].at != first &&
		    !(is_told_apart_by_number(s, first) && is_told_apart_by_number(s, keys[i].at)))
			s->original[keys[i].at] = first + 1;
}

/* Hashes what may tell an owner's flats apart. Another email address, date or status more likely
 * means that one membership was entered again. */
static uint64_t hash_details(uint64_t hash, const struct voters *v, size_t row)
{
	char folded[FOLD_BYTES];

	for (uint32_t i = 0; i < v->table->row[row].count; i++) {
		const char *text = table_text(v->table, row, i);
		const size_t heading = v->columns.heading;

		if (text[0] == '\0' || strchr(text, '@') != NULL ||
		    (columns_is_used(&v->columns, i) && i != v->columns.at[COLUMN_WEIGHT] &&
		     i != v->columns.at[COLUMN_DISTRICT]) ||
		    (heading != SIZE_MAX && heading_is_status(table_text(v->table, heading, i))) ||
		    (strlen(text) >= DATE_BYTES_MIN &&
		     dates_read(text, DATES_DAY_FIRST) + dates_read(text, DATES_MONTH_FIRST) != 0))
			continue;
		fold(folded, text);
		hash = numbers_hash(hash, folded);
	}
	return hash;
}

static void mark_repeats(const struct search *s, struct numbers_key *keys)
{
	bool may_match = false;
	size_t count = 0;

	for (size_t row = 0; row < s->v->rows && !may_match; row++)
		may_match = s->standing[row] != NAMESAKES_IGNORED && !is_told_apart_by_number(s, row);
	for (size_t row = 0; row < s->v->rows && may_match; row++)
		if (s->standing[row] != NAMESAKES_IGNORED && (keys[count].hash = key_of(s, row)) != 0)
			keys[count++].at = row;
	qsort(keys, count, sizeof(*keys), numbers_compare_keys);
	for (size_t i = 1; s->match == NAMESAKES_DETAILS && i < count; i++)
		if (keys[i].hash == keys[i - 1].hash) {   /* only a list with repetitions needs this */
			for (size_t k = 0; k < count; k++)
				keys[k].hash = hash_details(keys[k].hash, s->v, keys[k].at);
			qsort(keys, count, sizeof(*keys), numbers_compare_keys);
			break;
		}
	for (size_t from = 0, to = 0; from < count; from = to) {
		while (to < count && keys[to].hash == keys[from].hash)
			to++;
		mark_equal_rows(s, keys + from, to - from);
	}
}

enum status namesakes_find(const struct voters *v, uint8_t *standing, enum namesakes_match match,
                           namesakes_report *report, void *context)
{
	const struct search s = { v, standing, match, heading_birth_date(v->table, v->columns.heading),
	                          has_own_numbers(v), alloc_zero(v->rows + 1, sizeof(size_t)) };
	struct numbers_key *keys = alloc_zero(v->rows + 1, sizeof(*keys));
	const enum status st = keys == NULL || s.original == NULL ? ST_NO_MEMORY : ST_OK;

	if (st == ST_OK)
		mark_repeats(&s, keys);
	for (size_t row = 0; st == ST_OK && row < v->rows; row++)
		if (s.original[row] != 0) {
			standing[row] = NAMESAKES_IGNORED;
			report(context, row, s.original[row] - 1);
		}
	free(s.original);
	free(keys);
	return st;
}

struct notes {
	struct voters *v;
	size_t pairs;
};

static void note_pair(void *context, size_t row, size_t original)
{
	char first[TABLE_PLACE_BYTES], second[TABLE_PLACE_BYTES];
	struct notes *n = context;

	table_row_place(first, n->v->table, original);
	table_row_place(second, n->v->table, row);
	if (n->pairs++ < NOTES_MAX)
		findings_note(&n->v->found, "rows %s and %s may be the same person, who would get two "
		              "cards", first, second);
}

/* In an official register, voters_check_notes refuses equal numbers. */
enum status namesakes_note(struct voters *v, const struct voters_config *config)
{
	uint8_t *standing = alloc_zero(v->rows + 1, 1);
	struct notes n = { v, 0 };
	enum status st;

	if (standing == NULL)
		return ST_NO_MEMORY;
	for (size_t row = 0; row < v->rows; row++)
		standing[row] = v->fate[row] == FATE_VOTER ? NAMESAKES_ORDINARY : NAMESAKES_IGNORED;
	st = namesakes_find(v, standing, NAMESAKES_NAME, note_pair, &n);
	if (st == ST_OK && config->has_names)
		st = namesakes_find(v, standing, NAMESAKES_NUMBER, note_pair, &n);
	if (n.pairs > NOTES_MAX)
		findings_note(&v->found, "in all, %zu rows may repeat a person", n.pairs);
	free(standing);
	return st;
}
