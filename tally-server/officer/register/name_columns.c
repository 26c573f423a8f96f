/*
 * name_columns.c: tells full names from their parts. A heading such as "Name" can mean either, so
 * the cells decide.
 */
#include "tally-server/officer/register/name_columns.h"

#include "common/text/fold.h"
#include "tally-server/officer/register/heading.h"

#include <string.h>

enum { CANDIDATES_MAX = 8, SAMPLE_ROWS = 50 };

struct candidate {
	uint32_t column;
	enum heading_name is;   /* HEADING_NAME_NONE: it is not used */
	size_t filled;
};

bool name_columns_has_words(const char *name, const char *part)
{
	char list[FOLD_BYTES + 2] = "|", words[FOLD_BYTES], *rest = words;

	fold_words(list + 1, name);
	memcpy(list + strlen(list), "|", 2);
	for (char *at = list; (at = strchr(at, ' ')) != NULL;)
		*at = '|';
	fold_words(words, part);
	for (const char *word; (word = strsep(&rest, " ")) != NULL;)
		if (!heading_is_in(list, word))
			return false;
	return true;
}

/* True if most of the names in the column `whole` contain the cell of the column `part`. */
static bool includes(const struct table *t, size_t first, uint32_t whole, uint32_t part)
{
	size_t rows = 0, found = 0;

	for (size_t i = first; i < t->rows && rows < SAMPLE_ROWS; i++)
		if (table_text(t, i, whole)[0] != '\0') {
			rows++;
			found += name_columns_has_words(table_text(t, i, whole), table_text(t, i, part));
		}
	return 2 * found > rows;
}

/* True for a column such as "Member" that only says yes or no. */
static bool is_yes_no(const struct table *t, size_t first, uint32_t column)
{
	for (size_t i = first; i < t->rows; i++)
		if (heading_answer(table_text(t, i, column)) == HEADING_ANSWER_OTHER)
			return false;
	return true;
}

static bool has_digits(const struct table *t, size_t first, uint32_t column)
{
	struct columns_values v;

	columns_sample(&v, t, first, column);
	return 2 * v.digits > v.filled;
}

static size_t find_candidates(struct candidate out[static CANDIDATES_MAX], const struct columns *c,
                              const struct table *t)
{
	size_t count = 0;

	for (uint32_t i = 0; i < t->row[c->heading].count && count < CANDIDATES_MAX; i++) {
		struct candidate one = { i, heading_name(table_text(t, c->heading, i)), 0 };

		if (one.is == HEADING_NAME_NONE ||
		    (heading_is_short_name(table_text(t, c->heading, i)) && has_digits(t, c->first, i)))
			continue;
		for (size_t row = c->first; row < t->rows; row++)
			one.filled += table_text(t, row, i)[0] != '\0';
		out[count++] = one;
	}
	return count;
}

/* If the column `whole` includes the names of another column, keeps only `whole`. Drops it instead
 * if that column is filled in more rows, or is a copy of it. */
static void drop_repeats(struct candidate *all, size_t count, struct candidate *whole,
                         const struct table *t, size_t first)
{
	for (const struct candidate *part = all; part < all + count; part++) {
		if (part == whole || part->is == HEADING_NAME_NONE ||
		    !includes(t, first, whole->column, part->column))
			continue;
		if (part->filled > whole->filled ||
		    (part->filled == whole->filled && includes(t, first, part->column, whole->column)))
			whole->is = HEADING_NAME_NONE;
		else
			for (struct candidate *other = all; other < all + count; other++)
				other->is = other == whole ? other->is : HEADING_NAME_NONE;
		return;
	}
}

/* "Given name" beside "First name" is another form of it. Keeps the one that more rows have. */
static void keep_one_given_name(struct candidate *all, size_t count)
{
	struct candidate *best = NULL;

	for (struct candidate *one = all; one < all + count; one++)
		if (one->is == HEADING_NAME_GIVEN) {
			best = best == NULL || one->filled > best->filled ? one : best;
			one->is = HEADING_NAME_NONE;
		}
	if (best != NULL)
		best->is = HEADING_NAME_GIVEN;
}

void name_columns_choose(struct columns *c, const struct table *t, bool wants_one_given)
{
	struct candidate all[CANDIDATES_MAX];
	const size_t count = c->heading == SIZE_MAX ? 0 : find_candidates(all, c, t);
	enum heading_name any = HEADING_NAME_GIVEN;

	for (size_t i = count; count > 1 && i-- > 0;) {
		if (all[i].is == HEADING_NAME_GIVEN)
			any = HEADING_NAME_FAMILY;   /* "Nom" beside "Prénom" */
		if (all[i].is == HEADING_NAME_ANY && is_yes_no(t, c->first, all[i].column))
			all[i].is = HEADING_NAME_NONE;
		if (all[i].is == HEADING_NAME_ANY)
			drop_repeats(all, count, &all[i], t, c->first);
	}
	if (wants_one_given)
		keep_one_given_name(all, count);
	for (enum heading_name is = HEADING_NAME_GIVEN; is <= HEADING_NAME_FAMILY; is++)
		for (size_t i = 0; i < count && c->names < COLUMNS_PARTS; i++)
			if ((all[i].is == HEADING_NAME_ANY ? any : all[i].is) == is)
				c->name[c->names++] = all[i].column;
}
