/*
 * find.c: searches the voter register, loosely for typed words and strictly for the names on an
 * identity document.
 */
#include "tally-server/officer/register/find.h"

#include "common/table/table.h"
#include "common/text/search.h"
#include "tally-server/officer/register/heading.h"

#include <ctype.h>
#include <string.h>

/* Normalises text for searching, so that "Müller", "MUELLER" and "Muller" are equal. */
static void normalise(char out[static FOLD_BYTES], const char *text, enum search_form form)
{
	char spelt[FOLD_BYTES];
	size_t at = 0;

	search_words(spelt, text, form);
	for (const char *c = spelt; *c != '\0'; c++) {
		bool is_umlaut_e = *c == 'e' && at > 0 && strchr("aou", out[at - 1]) != NULL;

		if (!is_umlaut_e)
			out[at++] = *c;
	}
	out[at] = '\0';
}

/* True if a word of text starts with `word`. If `word` starts with a digit, it must match in
 * full. */
static bool has_word(const char *text, const char *word, size_t len)
{
	for (const char *at = text; *at != '\0'; at += strspn(at, " ")) {
		size_t here = strcspn(at, " ");

		if (strncmp(at, word, len) == 0 && (here == len || isdigit((unsigned char)word[0]) == 0))
			return true;
		at += here;
	}
	return false;
}

/* True if every word of `wanted` matches the voter's note or some cell of the voter's row. */
static bool fits(const struct voters *v, const struct voter *who, const char *wanted,
                 enum search_form form)
{
	char cell[FOLD_BYTES];
	bool has_all = wanted[0] != '\0';

	for (const char *word = wanted; *word != '\0' && has_all; word += strspn(word, " ")) {
		size_t len = strcspn(word, " ");

		normalise(cell, who->note, form);
		has_all = has_word(cell, word, len);
		for (unsigned int k = 0; v->table != NULL && k < v->table->row[who->row].count && !has_all;
		     k++) {
			normalise(cell, table_text(v->table, who->row, k), form);
			has_all = has_word(cell, word, len);
		}
		word += len;
	}
	return has_all;
}

size_t find_voters(size_t *out, size_t most, const struct voters *v, const char *typed)
{
	char wanted[FOLD_BYTES], longer[FOLD_BYTES], note[FOLD_BYTES];
	size_t count = 0;

	normalise(wanted, typed, SEARCH_SHORT);
	normalise(longer, typed, SEARCH_LONG);
	for (size_t i = 0; i < v->count && wanted[0] != '\0'; i++) {
		normalise(note, v->list[i].note, SEARCH_SHORT);
		if (strcmp(note, wanted) == 0) {
			out[0] = i;
			return 1;
		}
	}
	for (size_t i = 0; i < v->count; i++)
		if ((fits(v, &v->list[i], wanted, SEARCH_SHORT) ||
		     fits(v, &v->list[i], longer, SEARCH_LONG)) && count++ < most)
			out[count - 1] = i;
	return count;
}

static bool is_named(const struct voters *v, const struct voter *who, const char *typed,
                     enum search_form form)
{
	char wanted[FOLD_BYTES], name[VOTERS_NAME_BYTES], own[FOLD_BYTES], note[FOLD_BYTES];
	char born[FOLD_BYTES] = "";
	bool has_one = false;

	voters_name(name, v, who);
	normalise(wanted, typed, form);
	normalise(own, name, form);
	normalise(note, who->note, form);
	if (v->table != NULL)
		normalise(born,
		          table_text(v->table, who->row, heading_birth_date(v->table, v->columns.heading)),
		          form);
	for (const char *word = wanted; *word != '\0'; word += strspn(word, " ")) {
		const size_t len = strcspn(word, " ");

		if (has_word(own, word, len) || has_word(note, word, len))
			has_one = true;
		else if (!has_word(born, word, len))
			return false;
		word += len;
	}
	return has_one;
}

bool find_is_named(const struct voters *v, const struct voter *who, const char *typed)
{
	return is_named(v, who, typed, SEARCH_SHORT) || is_named(v, who, typed, SEARCH_LONG);
}

size_t find_by_document(size_t *out, size_t most, size_t *namesakes, const struct voters *v,
                        const struct mrz *document)
{
	const uint32_t born = v->table == NULL ? COLUMNS_NONE :
	                      heading_birth_date(v->table, v->columns.heading);
	char name[VOTERS_NAME_BYTES];
	size_t count = 0;

	*namesakes = 0;
	for (size_t i = 0; i < v->count; i++) {
		const struct voter *who = &v->list[i];

		voters_name(name, v, who);
		if (!mrz_has_name(document, name[0] != '\0' ? name : who->note))
			continue;
		if (born != COLUMNS_NONE &&
		    mrz_is_other_birth_date(document, table_text(v->table, who->row, born)))
			++*namesakes;
		else if (count++ < most)
			out[count - 1] = i;
	}
	return count;
}
