/*
 * fates.c: counts how the rows of a list of voters were classified (their "fates"), and reports the
 * rows that were left out.
 */
#include "tally-server/officer/register/fates.h"

#include "common/words/words.h"
#include "tally-server/officer/register/voters.h"

#include <stdio.h>
#include <string.h>

enum { QUOTED_MAX = 5 };   /* rows quoted in full for each reason */

bool fates_is_skipped(enum fate fate)
{
	return fate >= FATE_HEADING && fate <= FATE_NO_PERSON;
}

/* A table stores no empty rows: they are the gaps between its row numbers. */
void fates_count(size_t count[static FATE_COUNT], const struct voters *v)
{
	uint32_t last = 0;

	memset(count, 0, FATE_COUNT * sizeof(*count));
	for (size_t i = 0; i < v->rows; i++) {
		count[v->fate[i]]++;
		if (v->table == NULL)
			continue;
		if ((i == 0 || v->table->row[i].sheet == v->table->row[i - 1].sheet) &&
		    v->table->row[i].number > last)
			count[FATE_EMPTY] += v->table->row[i].number - last - 1;
		last = v->table->row[i].number;
	}
}

/* Quotes the first rows that have this fate, and lists the numbers of the others. */
__attribute__((format(printf, 3, 0)))
static void note_fate(struct voters *v, enum fate fate, const char *format)
{
	char place[TABLE_PLACE_BYTES], others[FINDING_BYTES / 2] = "";
	size_t count = 0, len = 0;

	for (size_t i = 0; i < v->rows; i++) {
		if (v->fate[i] != fate)
			continue;
		table_row_place(place, v->table, i);
		if (count++ < QUOTED_MAX) {
			voters_note_row(v, format, i);
		} else if (len + strlen(place) + sizeof(", , ...") < sizeof(others)) {
			len += (size_t)snprintf(others + len, sizeof(others) - len, "%s%s",
			                        len > 0 ? ", " : "", place);
		} else {
			(void)snprintf(others + len, sizeof(others) - len, ", ...");
		}
	}
	if (count > QUOTED_MAX)
		findings_note(&v->found, words_count(words_locale(),
		                                     "%zu more row was left out for the same reason: %s",
		                                     "%zu more rows were left out for the same reason: %s",
		                                     count - QUOTED_MAX), count - QUOTED_MAX, others);
}

static void note_totals(struct voters *v)
{
	size_t count[FATE_COUNT], left_out = 0, rows = 0;
	const char *tag = words_locale();
	char part[5][64];

	fates_count(count, v);
	for (enum fate fate = 0; fate < FATE_COUNT; fate++) {
		rows += count[fate];
		left_out += fate >= FATE_TITLE && fate <= FATE_EXCLUDED ? count[fate] : 0;
	}
	(void)snprintf(part[0], sizeof(part[0]), words_count(tag, "%zu row", "%zu rows", rows), rows);
	(void)snprintf(part[1], sizeof(part[1]),
	               words_count(tag, "%zu voter", "%zu voters", count[FATE_VOTER]),
	               count[FATE_VOTER]);
	(void)snprintf(part[2], sizeof(part[2]),
	               words_count(tag, "%zu heading", "%zu headings", count[FATE_HEADING]),
	               count[FATE_HEADING]);
	(void)snprintf(part[3], sizeof(part[3]),
	               words_count(tag, "%zu empty row", "%zu empty rows", count[FATE_EMPTY]),
	               count[FATE_EMPTY]);
	(void)snprintf(part[4], sizeof(part[4]),
	               words_count(tag, "%zu row left out", "%zu rows left out", left_out), left_out);
	findings_note(&v->found, "%s in all: %s, %s, %s, %s", part[0], part[1], part[2], part[3],
	              part[4]);
}

void fates_note(struct voters *v)
{
	if (v->table != NULL) {
		note_fate(v, FATE_TITLE, FAULT_TEXT("row %s is above the heading and was left out: %s"));
		note_fate(v, FATE_COMMENT, FAULT_TEXT("row %s is a comment and was left out: %s"));
		note_fate(v, FATE_TOTALS, FAULT_TEXT("row %s contains totals and was left out: %s"));
		note_fate(v, FATE_NO_PERSON, FAULT_TEXT("row %s is empty in the relevant columns and was "
		                                        "left out: %s"));
		note_fate(v, FATE_EXCLUDED, FAULT_TEXT("row %s was left out as requested: %s"));
	}
	note_totals(v);
}
