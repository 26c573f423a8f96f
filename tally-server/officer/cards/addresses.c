/*
 * addresses.c: looks up each voting card's postal address in the voter register.
 */
#include "tally-server/officer/cards/addresses.h"

#include "common/base/alloc.h"
#include "common/office/office.h"
#include "common/prompt/text_file.h"
#include "tally-server/officer/register/detect.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { PARTS_MAX = 32, LINE_BYTES = 256 };

/* One column of the register that is part of the address. is_first is set if it starts a new
 * line. */
struct part {
	uint32_t column;
	bool is_first;
};

struct person {
	const char *number;
	size_t row;
};

struct reading {
	const struct table *t;
	struct columns columns;
	struct part part[PARTS_MAX];
	size_t parts;
	struct person *people;        /* sorted by voter number */
	size_t people_len;
	bool may_be_missing;
};

/* --- the register ---------------------------------------------------------------------------- */

/* Adds the columns of one address line to r->part. names is a column's heading or letter, or
 * several joined by '+', as in "Postcode+Town". */
static enum status find_line(struct reading *r, const char *names, struct fault *fault)
{
	bool is_first = true;

	while (true) {
		size_t len = strcspn(names, "+");
		char name[LINE_BYTES];
		uint32_t at;

		(void)snprintf(name, sizeof(name), "%.*s", (int)len, names);
		if ((at = columns_named(r->t, r->columns.heading, name)) == COLUMNS_NONE) {
			(void)fault_set(fault, ST_USAGE, "there is no column \"%s\"", name);
			fault_next(fault, "Give the column's heading or its letter.");
			return ST_USAGE;
		}
		if (r->parts == PARTS_MAX)
			return fault_set(fault, ST_LIMIT, "an address can have at most %d columns", PARTS_MAX);
		r->part[r->parts++] = (struct part){ .column = at, .is_first = is_first };
		if (names[len] == '\0')
			return ST_OK;
		names += len + 1;
		is_first = false;
	}
}

static int compare_people(const void *a, const void *b)
{
	const struct person *x = a, *y = b;

	return strcmp(x->number, y->number);
}

static enum status list_people(struct reading *r, struct fault *fault)
{
	assert(r->t != NULL);
	r->people = alloc_zero(r->t->rows, sizeof(*r->people));
	if (r->people == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	for (size_t row = r->columns.first; row < r->t->rows; row++) {
		const char *number = table_text(r->t, row, r->columns.at[COLUMN_NUMBER]);

		if (number[0] != '\0')
			r->people[r->people_len++] = (struct person){ .number = number, .row = row };
	}
	if (r->people_len > 0)
		qsort(r->people, r->people_len, sizeof(*r->people), compare_people);
	return ST_OK;
}

/* --- one address for each card --------------------------------------------------------------- */

static void write_lines(const struct reading *r, size_t row, FILE *to)
{
	bool is_empty = true, has_line = false;

	for (size_t i = 0; i < r->parts; i++) {
		const char *text = table_text_merged(r->t, row, r->part[i].column);

		if (r->part[i].is_first)
			is_empty = true;
		if (text[0] == '\0')
			continue;
		(void)fprintf(to, "%s%s", !is_empty ? " " : has_line ? "\n" : "", text);
		is_empty = false;
		has_line = true;
	}
	(void)fputc('\0', to);
}

static enum status write_address(const struct reading *r, const struct print_card *card, FILE *to,
                                 struct fault *fault)
{
	const struct person wanted = { .number = card->note };
	const struct person *end = r->people + r->people_len;
	const struct person *found = r->people_len == 0 || card->note[0] == '\0' ? NULL :
		bsearch(&wanted, r->people, r->people_len, sizeof(wanted), compare_people);

	if (found == NULL && r->may_be_missing) {
		(void)fputc('\0', to);
		return ST_OK;
	}
	if (found == NULL) {
		(void)fault_set(fault, ST_NOT_FOUND, "card %u, \"%s\", has no address", card->number,
		                card->note);
		fault_next(fault, "Give the register that the cards were made from.");
		return ST_NOT_FOUND;
	}
	if ((found > r->people && compare_people(found - 1, found) == 0) ||
	    (found + 1 < end && compare_people(found + 1, found) == 0)) {
		(void)fault_set(fault, ST_DUPLICATE, "the number \"%s\" appears twice", card->note);
		fault_why(fault, "One of these voters would get the other's card.");
		return ST_DUPLICATE;
	}
	write_lines(r, found->row, to);
	return ST_OK;
}

static enum status write_addresses(struct addresses *out, const struct reading *r,
                                   const struct card_files *cards, struct fault *fault)
{
	size_t len = 0;
	FILE *to = open_memstream(&out->text, &len);
	enum status st = ST_OK;
	const char *at;

	out->list = alloc_zero(cards->count, sizeof(*out->list));
	if (to == NULL || out->list == NULL) {
		(void)fault_set(fault, ST_NO_MEMORY, "not enough memory");
		st = ST_NO_MEMORY;
	}
	for (size_t i = 0; st == ST_OK && i < cards->count; i++)
		st = write_address(r, &cards->list[i], to, fault);
	if (to != NULL && fclose(to) != 0 && st == ST_OK)
		st = fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if (st != ST_OK)
		return st;
	at = out->text;
	for (size_t i = 0; i < cards->count; i++) {
		out->list[i] = (struct print_address){ .lines = at, .number = cards->list[i].number };
		at += strlen(at) + 1;
	}
	out->count = cards->count;
	return ST_OK;
}

/* Detects the register's sheet, heading row and column of voter numbers, with the same detection
 * that is used when the cards are made. */
static enum status parse_layout(struct reading *r, struct book *b, const struct manifest *m,
                                const char *path, const struct voters_config *config,
                                struct fault *fault)
{
	struct findings *ignored = alloc_zero(1, sizeof(*ignored));
	struct districts districts;
	struct detect layout;
	enum status st = ignored == NULL ? ST_NO_MEMORY : districts_make(&districts, m);

	if (st != ST_OK) {
		free(ignored);
		return fault_set(fault, st, "not enough memory");
	}
	st = detect_make(&layout, b, path, config, &districts, true, ignored, fault);
	districts_free(&districts);
	free(ignored);
	if (st == ST_NOT_FOUND ||
	    (st == ST_OK && (layout.t == NULL || layout.columns.at[COLUMN_NUMBER] == COLUMNS_NONE))) {
		(void)fault_set(fault, ST_FORMAT, "it is not clear which column of %s has the voters' "
		                "numbers",
		                path);
		fault_next(fault, "Give the column a heading such as \"Number\", or use --number-column.");
		return ST_FORMAT;
	}
	r->t = layout.t;
	r->columns = layout.columns;
	return st;
}

enum status addresses_read(struct addresses *out, const struct manifest *m, const char *path,
                           const struct voters_config *config, const struct cli_list *lines,
                           const struct card_files *cards, bool may_be_missing, struct fault *fault)
{
	struct reading r = { .may_be_missing = may_be_missing };
	struct book *b = alloc_zero(1, sizeof(*b));
	uint8_t *bytes = NULL;
	size_t len;
	enum status st;

	*out = (struct addresses){ .count = 0 };
	if (b == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	if ((st = office_read(&bytes, &len, path, BOOK_FILE_BYTES, fault)) == ST_OK &&
	    (st = text_file_decode(&bytes, &len, path, config->encoding, true, fault)) == ST_OK &&
	    (st = book_read(b, path, bytes, len, fault)) == ST_OK)
		st = parse_layout(&r, b, m, path, config, fault);
	for (size_t i = 0; st == ST_OK && i < lines->count; i++)
		st = find_line(&r, lines->word[i], fault);
	if (st == ST_OK && (st = list_people(&r, fault)) == ST_OK)
		st = write_addresses(out, &r, cards, fault);
	free(r.people);
	free(bytes);
	book_free(b);
	free(b);
	return st;
}

void addresses_free(struct addresses *a)
{
	free(a->list);
	free(a->text);
	*a = (struct addresses){ .count = 0 };
}
