/*
 * voters.c: reads a table or a line-based list into struct voters, and validates weights and notes.
 */
#include "tally-server/officer/register/voters.h"

#include "common/base/alloc.h"
#include "common/base/filetype.h"
#include "common/define/paper_record.h"
#include "common/table/book.h"
#include "common/table/encoding.h"
#include "common/text/clean.h"
#include "common/text/text.h"
#include "common/text/unicode.h"
#include "common/words/words.h"
#include "tally-server/officer/differencing.h"
#include "tally-server/officer/register/heading.h"
#include "tally-server/officer/register/numbers.h"
#include "tally-server/officer/register/register.h"
#include "tally-server/officer/register/remarks.h"
#include "tally-server/officer/voters_text.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct voters_question *voters_new_question(struct voters *v, enum voters_topic topic)
{
	assert(v->questions < VOTERS_QUESTIONS_MAX);
	v->question[v->questions].topic = topic;
	return &v->question[v->questions++];
}

void voters_ask_about(struct voters *v, size_t row, struct voters_question *q)
{
	q->rows += v->question_of[row] == 0;
	v->question_of[row] = (uint8_t)(q - v->question + 1);
}

/* --- weights --------------------------------------------------------------------------------- */

/* Returns the number of decimal places with which the election displays weights (formats-files.md
 * 2.4), or 0 if the contests disagree. */
static unsigned int shown_decimals(const struct manifest *m)
{
	unsigned int decimals = 0;
	bool is_first = true;

	for (uint16_t i = 0; i < m->contests_len; i++) {
		const struct manifest_contest *c = &m->contests[i];

		if (c->count == COUNT_HEADS)
			continue;
		if (!is_first && c->weight_decimals != decimals)
			return 0;
		decimals = c->weight_decimals;
		is_first = false;
	}
	return decimals;
}

/*
 * Returns the number of decimal places to which all weights are scaled: the election's, or else the
 * largest in the list, since only the ratios matter. In a line-based list, more than two places are
 * not counted, because "1.000" may mean a thousand.
 */
static unsigned int wanted_decimals(const struct voters *v, const struct manifest *m)
{
	unsigned int shown = shown_decimals(m), most = 0;

	for (size_t i = 0; shown == 0 && i < v->count; i++)
		if (v->list[i].decimals > most && (v->book != NULL || v->list[i].decimals <= 2))
			most = v->list[i].decimals;
	return shown > 0 ? shown : most;
}

/* A weight that overflows only because another has many decimal places is not the one to blame. */
static bool blame_decimals(struct voters *v, unsigned int wanted)
{
	bool overflows = false;

	for (size_t i = 0; i < v->count; i++) {
		uint32_t weight = v->list[i].weight;

		for (unsigned int k = v->list[i].decimals; k < wanted && weight <= LIMIT_WEIGHT; k++)
			weight *= 10;
		overflows = overflows || weight > LIMIT_WEIGHT;
	}
	for (size_t i = 0; overflows && i < v->count; i++)
		if (v->list[i].decimals == wanted) {
			findings_mistake(&v->found, v->list[i].line, NULL, "%s",
			                 fault_word(REGISTER_TOO_PRECISE));
			v->fate[v->list[i].row] = FATE_ERROR;
		}
	return overflows;
}

/*
 * Scales all weights to integers with the same number of implied decimal places. A line-based list
 * is scaled only if some weight has decimals. A table always is, because a spreadsheet stores 12.00
 * as 12.
 */
static void scale(struct voters *v, const struct manifest *m)
{
	bool has_mark = v->book != NULL;
	unsigned int wanted;

	for (size_t i = 0; i < v->count; i++) {
		struct voter *voter = &v->list[i];

		has_mark = has_mark || voter->decimals > 0;
		/* "1.0" is how some spreadsheets write 1. */
		for (; voter->decimals > 0 && voter->decimals <= 2 && voter->weight % 10 == 0;
		     voter->decimals--)
			voter->weight /= 10;
	}
	if (!has_mark)
		return;
	wanted = wanted_decimals(v, m);
	if (wanted > 2 && shown_decimals(m) == 0 && blame_decimals(v, wanted))
		return;
	for (size_t i = 0; i < v->count; i++) {
		struct voter *voter = &v->list[i];

		if (voter->decimals > wanted)
			findings_mistake(&v->found, voter->line, NULL, "the weight has more than the %u "
			                 "decimal places that this election allows", wanted);
		for (; voter->decimals < wanted && voter->weight <= LIMIT_WEIGHT; voter->decimals++)
			voter->weight *= 10;
		if (voter->weight > LIMIT_WEIGHT)
			findings_mistake(&v->found, voter->line, NULL, "the weight is too large");
	}
	if (shown_decimals(m) == 0 && wanted > 0 && m->contests_len > 0)
		findings_note(&v->found, "votes are counted in whole numbers, so all weights were "
		              "multiplied by 1%.*s to remove their decimals", (int)wanted, "000000000");
}

/*
 * Guards against voter numbers being read as weights. A weight other than 1 is rejected if the
 * election has no weights (weights_reveal is false), or if nothing else in the list identifies the
 * voters.
 */
static enum status check_weights(const struct voters *v, const struct manifest *m, const char *path,
                                 const struct voters_config *config, struct fault *fault)
{
	const struct voter *odd = NULL;
	bool has_notes = v->table != NULL && (v->columns.names > 0 || config->needs_emails);

	for (size_t i = 0; i < v->count; i++) {
		has_notes = has_notes || v->list[i].note[0] != '\0';
		if (odd == NULL && v->list[i].weight != 1)
			odd = &v->list[i];
	}
	if (odd == NULL || (m->weights_reveal && has_notes))
		return ST_OK;
	(void)fault_set(fault, ST_FORMAT, m->weights_reveal ?
	                "%s:%u: the weight is %u, and no line has a note" :
	                FAULT_TEXT("%s:%u: the weight is %u, but in this election every vote has the "
	                           "weight 1"), path, odd->line, odd->weight);
	fault_why(fault, "Such a ballot would count %u times.", odd->weight);
	if (v->table == NULL) {
		fault_next(fault, "If this is a voter number, put the weight in front of it: STYLE 1 %u",
		           odd->weight);
	} else if (config->needs_emails) {
		fault_next(fault, "For weighted votes, answer \"Votes have a weight\" with yes in the "
		           "election form. Otherwise do not use this column.");
		config_advise(fault, config, "weight-column", "none");
	} else {
		fault_next(fault, "If the column does not contain weights, delete it.");
		config_advise(fault, config, "weight-column", "none");
	}
	return ST_FORMAT;
}

/* Refuses styles that are too small for a paper record, and warns if comparing two results would
 * reveal how many of a few voters took part. */
static enum status check_styles(struct voters *v, const struct manifest *m, struct fault *fault)
{
	size_t per_style[LIMIT_STYLES] = { 0 };

	for (size_t i = 0; i < v->count; i++)
		per_style[v->list[i].style]++;
	differencing_note(&v->found, m, per_style);
	return paper_record_check_members(m, per_style, fault);
}

/* Reads the file as a table, and falls back to "STYLE WEIGHT NOTE" lines if it is not one. */
static enum status read_any(struct voters *out, const struct manifest *m, const char *path,
                            const struct voters_config *config, const uint8_t *bytes, size_t len,
                            struct fault *fault)
{
	bool is_configured = config->sheet != NULL || config->needs_emails;
	enum status st = register_read(out, m, path, config, bytes, len, fault);
	const struct fault of_table = *fault;
	enum status of_lines;

	for (unsigned int c = 0; c < COLUMN_COUNT; c++)
		is_configured = is_configured || config->columns.named[c] != NULL;
	if (st != ST_NOT_FOUND &&
	    (st != ST_FORMAT || is_configured || (len > 0 && filetype_of(bytes, len) != NULL)))
		return st;
	voters_free(out);
	of_lines = voters_text_read(out, m, path, bytes, len, fault);
	if (st != ST_FORMAT || of_lines != ST_OK || out->count > 0 || len == 0)
		return of_lines;
	voters_free(out);   /* not a line-based list either: report the first error */
	*fault = of_table;
	return st;
}

enum status voters_parse(struct voters *out, const struct manifest *m, const char *path,
                         const void *bytes, size_t len, const struct voters_config *config,
                         struct fault *fault)
{
	char *text;
	enum status st = encoding_convert(&text, &len, path, bytes, len, config->encoding, fault);

	*out = (struct voters){ 0 };
	if (st == ST_FORMAT)
		config_advise(fault, config, "encoding", "NAME");
	if (st == ST_OK)
		st = read_any(out, m, path, config, text != NULL ? text : bytes, len, fault);
	free(text);
	if (st != ST_OK)
		return st;
	scale(out, m);
	if (out->table == NULL)
		fates_note(out);
	if ((st = voters_check_list(out, path, fault)) == ST_OK &&
	    (st = check_weights(out, m, path, config, fault)) == ST_OK)
		st = check_styles(out, m, fault);
	return st;
}

/* Takes the name from a cell such as: "Lee, Ann" <ann@example.org> */
static void name_from_address(char out[static VOTERS_NAME_BYTES], const char *cell)
{
	const char *name = cell + strspn(cell, "\"'");
	size_t len = strcspn(name, "<@");

	if (name[len] != '<')
		return;
	while (len > 0 && strchr(" \"'", name[len - 1]) != NULL)
		len--;
	(void)snprintf(out, VOTERS_NAME_BYTES, "%.*s", (int)text_fit(name, len, VOTERS_NAME_BYTES - 1),
	               name);
}

/* True for a name in Chinese, Japanese or Korean script whose first column is the given name. */
static bool needs_family_name_first(const struct voters *v, size_t row)
{
	const struct columns *c = &v->columns;
	const char *given = table_text(v->table, row, c->name[0]);
	uint32_t code;

	return c->names == 2 && c->heading != SIZE_MAX && given[0] != '\0' &&
	       unicode_next(&code, given, strlen(given)) > 0 && code >= 0x3040 && code < 0xd7b0 &&
	       heading_name(table_text(v->table, c->heading, c->name[0])) == HEADING_NAME_GIVEN;
}

void voters_name(char out[static VOTERS_NAME_BYTES], const struct voters *v, const struct voter *of)
{
	size_t len = 0;

	out[0] = '\0';
	for (unsigned int i = 0; v->table != NULL && i < v->columns.names; i++) {
		const unsigned int part = needs_family_name_first(v, of->row) ? 1 - i : i;
		const char *name = table_text(v->table, of->row, v->columns.name[part]);

		if (name[0] != '\0' && len + 2 < VOTERS_NAME_BYTES)
			len += (size_t)snprintf(out + len, VOTERS_NAME_BYTES - len, "%s%.*s",
			                        len > 0 ? " " : "",
			                        (int)text_fit(name, strlen(name), VOTERS_NAME_BYTES - len - 2),
			                        name);
	}
	if (len == 0 && v->table != NULL)
		name_from_address(out, table_text(v->table, of->row, v->columns.at[COLUMN_EMAIL]));
	(void)clean_line(out);   /* see voters_note_forbidden */
}

void voters_note_forbidden(struct voters *v)
{
	char quote[CLEAN_QUOTE_BYTES], first[TABLE_PLACE_BYTES];
	size_t cells = 0;

	for (size_t row = 0; row < v->rows; row++)
		for (unsigned int i = 0; v->fate[row] == FATE_VOTER && i < v->table->row[row].count; i++)
			if (clean_quote(quote, table_text(v->table, row, i)) > 0 && cells++ == 0)
				table_place(first, v->table, row, i);
	if (cells > 0)
		findings_note(&v->found, words_count(words_locale(),
		              "%zu cell, %s, has a character that cannot be shown and is left out",
		              "%zu cells, starting with %s, have characters that cannot be shown and are "
		              "left out", cells), cells, first);
}

void voters_note_row(struct voters *v, const char *format, size_t row)
{
	char text[REMARKS_BYTES], place[TABLE_PLACE_BYTES];

	if (v->found.notes < FINDINGS_NOTES) {
		v->quoted[v->found.notes].format = format;
		v->quoted[v->found.notes].row = row;
	}
	table_row_place(place, v->table, row);
	remarks_text(text, v->table, row);
	findings_note(&v->found, format, place, text);
}

/* --- notes ----------------------------------------------------------------------------------- */

/* Writes a voter's row or line number as the user sees it. */
static void name_row(char out[static TABLE_PLACE_BYTES], const struct voters *v, size_t at)
{
	if (v->table != NULL)
		table_row_place(out, v->table, v->list[at].row);
	else
		(void)snprintf(out, TABLE_PLACE_BYTES, "%u", v->list[at].line);
}

enum status voters_check_notes(struct voters *v, const char *path,
                               const struct voters_config *config, struct fault *fault)
{
	struct numbers_key *noted = alloc_zero(v->count + 1, sizeof(*noted));
	char one[TABLE_PLACE_BYTES], other[TABLE_PLACE_BYTES], folded[FOLD_BYTES];
	size_t twice = 0;

	if (noted == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	for (size_t i = 0; i < v->count; i++) {
		numbers_fold(folded, v->list[i].note);
		noted[i] = (struct numbers_key){ numbers_hash(0, folded), i };
	}
	qsort(noted, v->count, sizeof(*noted), numbers_compare_keys);
	for (size_t i = 1; i < v->count; i++) {
		const char *note = v->list[noted[i].at].note, *before = v->list[noted[i - 1].at].note;

		if (note[0] == '\0' || noted[i].hash != noted[i - 1].hash)
			continue;
		name_row(one, v, noted[i - 1].at);
		name_row(other, v, noted[i].at);
		if (twice++ == 0)
			(void)fault_set(fault, ST_DUPLICATE, "%s: lines %s and %s have the same note: %s%s%s",
			                path, one, other, before, strcmp(note, before) == 0 ? "" : ", ",
			                strcmp(note, before) == 0 ? "" : note);
		findings_mistake(&v->found, v->list[noted[i].at].line, NULL, "the voter \"%s\" is also in "
		                 "row %s.  Remove one row, or give each a different number", note, one);
	}
	free(noted);
	if (twice == 0)
		return ST_OK;
	fault_why(fault, "A person who is listed twice would get two cards and could vote twice.");
	if (config->source != FROM_OPTIONS)
		fault_next(fault, "Remove one of them, or give each voter a different number.");
	else if (v->table == NULL)
		fault_next(fault, "Remove one of them. To make a card for each line anyway, use "
		           "--same-notes.");
	else
		fault_next(fault, "Remove one of them. If voters are identified by two columns together, "
		           "name both: --number-column \"District+No.\". To make a card for each line "
		           "anyway, use --same-notes");
	return ST_DUPLICATE;
}

void voters_free(struct voters *v)
{
	if (v->book != NULL)
		book_free(v->book);
	free(v->book);
	free(v->question);
	free(v->question_of);
	voters_text_free(v);
}
