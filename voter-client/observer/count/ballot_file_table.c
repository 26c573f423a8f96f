/*
 * ballot_file_table.c: reads a spreadsheet with one ballot in each row.  Either the headings are
 * candidates and the cells are ranks, or the headings are ranks and the cells are candidates.
 */
#include "voter-client/observer/count/ballot_file.h"

#include "common/table/table.h"
#include "common/text/fold.h"

#include <stdio.h>
#include <string.h>

enum { IGNORED_MAX = BALLOT_FILE_NOTES / 2 };
enum role { ROLE_NONE, ROLE_IGNORED, ROLE_BALLOTS, ROLE_CANDIDATE, ROLE_RANK };

struct sheet {
	struct ballot_file *file;
	struct fault *fault;
	const struct table *table;
	enum role role[TABLE_COLUMNS_MAX];
	uint32_t value[TABLE_COLUMNS_MAX];   /* the column's candidate or rank */
	unsigned int columns[ROLE_RANK + 1]; /* how many have each role */
	unsigned int width;
};

static const char IGNORED[] = "|id|ballot|ballot id|ballot no|ballot number|voter|voter id|"
                              "timestamp|date|time|email|email address|note|notes|comment|"
                              "comments|remark|remarks|";
static const char BALLOTS[] = "|count|weight|ballots|votes|";
static const char RANK_WORDS[] = "||rank|choice|preference|pref|";

static bool is_listed(const char *list, const char *word)
{
	char key[FOLD_BYTES + 2];

	(void)snprintf(key, sizeof(key), "|%s|", word);
	return strstr(list, key) != NULL;
}

/* Reads "2" or "2.00". */
static bool is_whole(uint32_t *out, const char *text)
{
	return ballot_file_number(out, &text) &&
	       (*text == '\0' || is_listed("|.|.0|.00|,0|,00|", text));
}

/* Reads "2nd", "Choice 2", "rank_2" or "Second preference". */
static bool is_ordinal(uint32_t *out, const char *text)
{
	static const char *const NAMES[] = { "first", "second", "third", "fourth", "fifth", "sixth",
	                                     "seventh", "eighth", "ninth", "tenth" };
	char words[FOLD_BYTES], *rest = words, *word;
	unsigned int numbers = 0;

	fold_words(words, text);
	if (words[strspn(words, "0123456789 ")] == '\0')
		return false;
	while ((word = strsep(&rest, " ")) != NULL) {
		char *const digits = word + strcspn(word, "0123456789");
		const char *suffix = digits;

		if (*digits != '\0')
			numbers += ballot_file_number(out, &suffix);
		if (!is_listed("||st|nd|rd|th|", suffix))
			return false;
		*digits = '\0';
		for (uint32_t i = 0; i < sizeof(NAMES) / sizeof(NAMES[0]); i++)
			if (strcmp(word, NAMES[i]) == 0) {
				*out = i + 1;
				*word = '\0';
				numbers++;
			}
		if (!is_listed(RANK_WORDS, word))
			return false;
	}
	return numbers == 1;
}

static enum role role_of(const struct sheet *s, uint32_t *value, const char *heading)
{
	char words[FOLD_BYTES];

	fold_words(words, strchr(heading, '[') == NULL ? heading : "");   /* not "Ballot [Ada]" */
	if (*heading == '\0' || is_whole(value, heading))
		return ROLE_NONE;
	if (is_listed(IGNORED, words) || strcmp(heading, "#") == 0)
		return s->columns[ROLE_IGNORED] < IGNORED_MAX ? ROLE_IGNORED : ROLE_NONE;
	if (is_listed(BALLOTS, words))
		return s->columns[ROLE_BALLOTS] == 0 ? ROLE_BALLOTS : ROLE_NONE;
	if (is_ordinal(value, words))
		return *value >= 1 && *value <= RANKING_RANKS_MAX ? ROLE_RANK : ROLE_NONE;
	*value = s->file->candidates;
	return ROLE_CANDIDATE;
}

static enum status read_headings(struct sheet *s, size_t at)
{
	const uint32_t line = s->table->row[at].number;

	s->width = s->table->row[at].count;
	for (unsigned int c = 0; c < s->width; c++) {
		const char *heading = table_text(s->table, at, c);
		const enum role role = role_of(s, &s->value[c], heading);

		s->role[c] = role;
		s->columns[role]++;
		if (role == ROLE_IGNORED)
			ballot_file_note(s->file, "The column \"%.60s\" was ignored.", heading);
		if (role == ROLE_BALLOTS)
			ballot_file_note(s->file, "The column \"%.60s\" gives each row's number of ballots.",
			                 heading);
		if (role == ROLE_CANDIDATE &&
		    ballot_file_add_name(s->file, heading, line, s->fault) != ST_OK)
			return ST_FORMAT;
	}
	if ((s->columns[ROLE_CANDIDATE] == 0) == (s->columns[ROLE_RANK] == 0))
		return ballot_file_refuse(s->file, s->fault, line, "the headings must be either the "
		                          "candidates' names, or \"Choice 1\", \"Choice 2\" and so on");
	return ST_OK;
}

static enum status read_rank(const struct sheet *s, struct ballot_row *row, uint32_t candidate,
                             const char *text)
{
	const struct ballot_file *f = s->file;
	uint32_t rank = 0;

	if ((is_whole(&rank, text) || is_ordinal(&rank, text)) && rank >= 1 &&
	    rank <= RANKING_RANKS_MAX) {
		row->rank[candidate] = (uint8_t)rank;
		return ST_OK;
	}
	(void)ballot_file_refuse(f, s->fault, row->line, "\"%.60s\" under \"%.60s\" is not a rank from "
	                         "1 to %u", text, f->name[candidate], (unsigned int)RANKING_RANKS_MAX);
	fault_next(s->fault, "Leave a cell empty to rank that candidate below all others. Delete rows "
	           "and columns that are not part of the ballots.");
	return ST_FORMAT;
}

/* Do the names differ only in case, accents or a final punctuation mark? */
static bool is_respelling(const char *one, const char *other)
{
	char a[FOLD_BYTES], b[FOLD_BYTES];
	size_t same = 0;

	fold(a, one);
	fold(b, other);
	while (a[same] != '\0' && a[same] == b[same])
		same++;
	return a[same + strspn(a + same, ".,;")] == '\0' && b[same + strspn(b + same, ".,;")] == '\0';
}

static enum status read_name(const struct sheet *s, struct ballot_row *row, uint32_t rank,
                             const char *name)
{
	struct ballot_file *f = s->file;
	unsigned int i = 0;
	uint32_t number;

	while (i < f->candidates && strcmp(f->name[i], name) != 0)
		i++;
	if (i == f->candidates) {
		for (unsigned int k = 0; k < i; k++)
			if (is_respelling(f->name[k], name))
				return ballot_file_refuse(f, s->fault, row->line, "\"%.60s\" is also spelled "
				                          "\"%.60s\"", name, f->name[k]);
		if (is_ordinal(&number, name) || name[strspn(name, "`~-_=*.?/# ")] == '\0' ||
		    is_listed("|overvote|undervote|skipped|NA|N/A|n/a|null|NULL|", name))
			return ballot_file_refuse(f, s->fault, row->line, "\"%.60s\" is not a name", name);
		if (ballot_file_add_name(f, name, row->line, s->fault) != ST_OK)
			return ST_FORMAT;
	}
	if (row->rank[i] != 0)
		return ballot_file_refuse(f, s->fault, row->line,
		                          "the ballot ranks candidate \"%.60s\" twice", name);
	row->rank[i] = (uint8_t)rank;
	return ST_OK;
}

static enum status read_row(const struct sheet *s, size_t at)
{
	const struct table_row *from = &s->table->row[at];
	struct ballot_row row = { .line = from->number, .ballots = 1 };
	enum status st = ST_OK;

	if (from->is_hidden || from->is_struck)
		return ballot_file_refuse(s->file, s->fault, row.line, "the row is hidden or struck "
		                          "through, so it is unclear whether it counts");
	if (is_listed("|Total|Totals|TOTAL|total|Sum|", table_text(s->table, at, 0)))
		return ballot_file_refuse(s->file, s->fault, row.line, "a row of totals is not a ballot");
	for (unsigned int c = 0; st == ST_OK && (c < from->count || c < s->width); c++) {
		const char *text = table_text(s->table, at, c);

		if (s->role[c] == ROLE_BALLOTS && !is_whole(&row.ballots, text))
			st = ballot_file_refuse(s->file, s->fault, row.line,
			                        "\"%.60s\" is not a whole number of ballots", text);
		else if (*text == '\0' || strcmp(text, "-") == 0)
			continue;
		else if (s->role[c] == ROLE_CANDIDATE)
			st = read_rank(s, &row, s->value[c], text);
		else if (s->role[c] == ROLE_RANK)
			st = read_name(s, &row, s->value[c], text);
		else if (s->role[c] == ROLE_NONE)
			st = ballot_file_refuse(s->file, s->fault, row.line,
			                        "\"%.60s\" is in a column without a valid heading", text);
	}
	return st == ST_OK ? ballot_file_add_row(s->file, &row, s->fault) : st;
}

enum status ballot_file_table(struct ballot_file *f, const struct table *t, struct fault *fault)
{
	struct sheet s = { .file = f, .fault = fault, .table = t };
	size_t at = 0;
	bool uses_last = false;
	enum status st;

	while (at < t->rows && table_filled(t, at) < 2)   /* a title */
		at++;
	at = at < t->rows ? at : 0;
	if (at > 0)
		ballot_file_note(f, "The text above the headings in line %u was ignored.",
		                 t->row[at].number);
	st = read_headings(&s, at);
	while (st == ST_OK && ++at < t->rows) {
		st = read_row(&s, at);
		uses_last = uses_last || table_text(t, at, s.width - 1)[0] != '\0';
	}
	if (st == ST_OK && !uses_last && s.role[s.width - 1] == ROLE_CANDIDATE)
		ballot_file_note(f, "The last column is empty. If a name contains a comma, put it in "
		                 "quotation marks, or the ranks go to the wrong candidates.");
	return st;
}
