/*
 * proxies.c: finds the column of proxies, and the member whom each of its cells names.
 */
#include "tally-server/officer/screening/proxies.h"

#include "common/base/alloc.h"
#include "common/text/search.h"
#include "tally-server/officer/register/emails.h"
#include "tally-server/officer/register/heading.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

static const char HEADINGS[] =
	"|proxy|proxy holder|proxyholder|proxy name|proxy given to|proxy to|represented by"
	"|vollmacht|vollmacht an|bevollmachtigt|bevollmachtigte|bevollmachtigter|vertreten durch"
	"|procuration|procuration a|pouvoir|pouvoir a|mandataire|represente par"
	"|apoderado|representante|representado por|";

#define UNCLEAR SIZE_MAX

struct person {
	char words[SEARCH_FORMS][FOLD_BYTES];
	char address[MAIL_ADDRESS_BYTES];
};

static uint32_t find_column(const struct voters *v)
{
	char folded[FOLD_BYTES];

	if (v->table == NULL || v->columns.heading == SIZE_MAX)
		return COLUMNS_NONE;
	for (uint32_t i = 0; i < v->table->row[v->columns.heading].count; i++) {
		fold_words(folded, table_text(v->table, v->columns.heading, i));
		if (heading_is_in(HEADINGS, folded) && !columns_is_used(&v->columns, i))
			return i;
	}
	return COLUMNS_NONE;
}

static void take_name(struct person *out, const char *name)
{
	for (enum search_form form = 0; form < SEARCH_FORMS; form++)
		search_words(out->words[form], name, form);
}

static bool has_word(const char *words, const char *word, size_t len)
{
	for (size_t own; *words != '\0'; words += own + (words[own] == ' '))
		if ((own = strcspn(words, " ")) == len && memcmp(words, word, len) == 0)
			return true;
	return false;
}

/* Does each word of one name occur in the other? */
static bool is_within(const struct person *part, const struct person *whole)
{
	for (enum search_form form = 0; form < SEARCH_FORMS; form++) {
		const char *at = part->words[form];
		size_t len;

		while (*at != '\0' && has_word(whole->words[form], at, len = strcspn(at, " ")))
			at += len + (at[len] == ' ');
		if (*at == '\0' && at != part->words[form])
			return true;
	}
	return false;
}

/* Returns the member whom the cell names, from 1, or 0 for a guest. */
static size_t find_holder(const struct voters *v, const struct person *people, const char *cell)
{
	bool is_unclear = heading_answer(cell) == HEADING_ANSWER_YES ||
	                  strpbrk(cell, "@0123456789") != NULL;
	struct person named;
	size_t holder = 0;

	take_name(&named, cell);
	for (size_t i = 0; i < v->count; i++) {
		const bool is_part = is_within(&named, &people[i]), has_all = is_within(&people[i], &named);

		if ((is_part && has_all) || strcmp(cell, v->list[i].note) == 0 ||
		    strcasecmp(cell, people[i].address) == 0)
			holder = holder == 0 ? i + 1 : UNCLEAR;
		is_unclear = is_unclear || is_part || has_all;
	}
	return holder == 0 && (is_unclear || named.words[SEARCH_SHORT][0] == '\0') ? UNCLEAR : holder;
}

static bool has_proxy(const struct voters *v, uint32_t column, size_t index)
{
	return heading_answer(table_text(v->table, v->list[index].row, column)) != HEADING_ANSWER_NO;
}

void proxies_find(const struct voters *v, struct findings *notes, proxies_report *report,
                  void *context)
{
	const uint32_t column = find_column(v);
	struct person *people = column == COLUMNS_NONE ? NULL : alloc_zero(v->count, sizeof(*people));
	char name[VOTERS_NAME_BYTES], place[TABLE_PLACE_BYTES];
	bool has_any = false;

	for (size_t i = 0; people != NULL && i < v->count; i++) {
		voters_name(name, v, &v->list[i]);
		take_name(&people[i], name);
		(void)emails_get(people[i].address, v, v->list[i].row);   /* "" without one */
	}
	for (size_t i = 0; column != COLUMNS_NONE && i < v->count; i++) {
		const char *cell = table_text(v->table, v->list[i].row, column);
		size_t holder;

		if (!has_proxy(v, column, i))
			continue;
		table_row_place(place, v->table, v->list[i].row);
		holder = people == NULL ? UNCLEAR : find_holder(v, people, cell);
		/* A holder must come in person. */
		if (holder == UNCLEAR || (holder != 0 && has_proxy(v, column, holder - 1))) {
			findings_note(notes, "row %s does not name one person who can hold the proxy. Record "
			              "it when you take attendance", place);
			continue;
		}
		if (holder == 0)
			findings_note(notes, "the proxy in row %s is held by a guest, because no member has "
			              "that name", place);
		report(context, i + 1, holder, cell);
		has_any = true;
	}
	if (has_any)
		findings_note(notes, "the list's proxies are recorded. Check them when you take "
		              "attendance");
	free(people);
}
