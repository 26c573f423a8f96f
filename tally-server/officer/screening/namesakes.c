/*
 * namesakes.c: finds possible duplicate voters by sorting hashes of their names and numbers.
 */
#include "tally-server/officer/screening/namesakes.h"

#include "common/base/alloc.h"
#include "tally-server/officer/register/emails.h"
#include "tally-server/officer/register/heading.h"
#include "tally-server/officer/register/numbers.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

/* In a list of at most this many rows, a repeated name is more likely one member with two addresses
 * than two members. */
enum { SHORT_LIST_ROWS = 200 };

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
	       table_text(s->v->table, row, s->born)[0] == '\0' &&
	       (s->v->rows > SHORT_LIST_ROWS || s->v->columns.at[COLUMN_EMAIL] == COLUMNS_NONE);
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

const char *namesakes_text(enum namesakes_match match)
{
	static const char *const WHAT[] = {
		[NAMESAKES_BOTH] = FAULT_TEXT("listed twice: another row has the same member number and "
		                              "name"),
		[NAMESAKES_NAME] = FAULT_TEXT("another row has the same name. Is this person listed "
		                              "twice?"),
		[NAMESAKES_NUMBER] = FAULT_TEXT("another row has the same member number. Is this member "
		                                "listed twice?"),
	};

	return fault_word(WHAT[match == NAMESAKES_EMAIL ? NAMESAKES_NAME : match]);
}
