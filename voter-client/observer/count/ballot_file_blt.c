/*
 * ballot_file_blt.c: reads the BLT format, as OpaVote, Stack Exchange, Droop and the Scottish
 * councils write it: a header, withdrawals, one ballot on each line, a 0, the names and the title.
 */
#include "voter-client/observer/count/ballot_file.h"

#include "common/base/alloc.h"
#include "voter-client/observer/count/ballot_text.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct blt {
	struct ballot_file *file;
	struct fault *fault;
	char *rest;                /* the lines that have not been read */
	uint32_t line;
	uint32_t candidates;       /* as the header says */
	const char *nickname[RANKING_OPTIONS_MAX];   /* all or none */
	bool has_commas;           /* a spreadsheet program has padded the lines */
	bool has_preflib_names;    /* the names start with NAME_KEY, as in Glasgow's files of 2007 */
	enum ballot_after_id after_id;
	struct ballot_id *id;      /* NULL until a ballot has one */
	size_t ids, id_cap;
};

static const char SPACES[] = " \t", NAME_KEY[] = "# ALTERNATIVE NAME ";

/* --- lines and words ------------------------------------------------------------------------- */

static bool is_space(char c)
{
	return c == ' ' || c == '\t';
}

/* Returns the next line that is neither empty nor a comment, or NULL at the end. */
static char *next_line(struct blt *b)
{
	for (char *line; (line = ballot_text_line(&b->rest, &b->line)) != NULL; ) {
		size_t len = strlen(line);

		if (b->candidates == 0)
			b->has_commas = line[len - 1] == ',' && strchr(line, '#') == NULL;
		while (b->has_commas && len > 0 && line[len - 1] == ',')
			line[--len] = '\0';
		if (*line != '\0' && *line != '#')
			return line;
		if (b->has_preflib_names && strncmp(line, NAME_KEY, strlen(NAME_KEY)) == 0 &&
		    strchr(line, ':') != NULL)
			return ballot_text_trim(strchr(line, ':') + 1);
	}
	return NULL;
}

/* The same, without a comment at its end.  Not for names, which may contain "#". */
static char *next_numbers(struct blt *b)
{
	char *line = next_line(b);

	if (line == NULL)
		return NULL;
	line[strcspn(line, "#")] = '\0';
	return ballot_text_trim(line);
}

/* Removes the first word from a line that starts with one.  Returns "" if the line is empty. */
static char *next_word(char **line)
{
	char *const word = *line, *at = word;

	while (*at != '\0' && !is_space(*at))
		at++;
	while (is_space(*at))
		*at++ = '\0';
	*line = at;
	return word;
}

static bool is_number(uint32_t *out, const char *word)
{
	return ballot_text_digits(out, &word) && *word == '\0';
}

bool ballot_file_is_blt(const char *text)
{
	uint32_t number;

	while (*(text += strspn(text, " \t\r\n")) == '#')
		text += strcspn(text, "\r\n");
	for (int i = 0; i < 2; i++, text += strspn(text, SPACES))
		if (!ballot_text_digits(&number, &text))
			return false;
	return strchr("#\r\n", text[strspn(text, ",")]) != NULL;
}

/* --- ballots --------------------------------------------------------------------------------- */

static enum status read_header(struct blt *b)
{
	char *line = next_numbers(b);
	uint32_t seats;

	if (line == NULL || !is_number(&b->candidates, next_word(&line)) || !is_number(&seats, line))
		return ballot_file_refuse(b->file, b->fault, b->line + (b->line == 0), "a BLT file starts "
		                          "with the numbers of candidates and seats, such as \"6 2\"");
	if (b->candidates == 0 || b->candidates > RANKING_OPTIONS_MAX)
		return ballot_file_refuse(b->file, b->fault, b->line, "there must be 1 to %d candidates",
		                          RANKING_OPTIONS_MAX);
	if (seats == 0 || seats > RANKING_OPTIONS_MAX)
		return ballot_file_refuse(b->file, b->fault, b->line, "there must be 1 to %d seats",
		                          RANKING_OPTIONS_MAX);
	b->file->seats = seats;
	return ST_OK;
}

static enum status read_candidate(const struct blt *b, uint32_t *index, const char *word)
{
	for (*index = 0; *index < b->candidates && b->nickname[*index] != NULL; ++*index)
		if (*b->nickname[*index] == *word && strcmp(b->nickname[*index], word) == 0)
			return ST_OK;
	if (is_number(index, word) && --*index < b->candidates)
		return ST_OK;
	return ballot_file_refuse(b->file, b->fault, b->line, "\"%.60s\" is not a candidate's number "
	                          "from 1 to %u", word, b->candidates);
}

/* "-2 -5" */
static enum status read_withdrawals(struct blt *b, char *line)
{
	while (*line != '\0') {
		const char *word = next_word(&line);
		uint32_t index;

		if (*word != '-')
			return ballot_file_refuse(b->file, b->fault, b->line, "a line of withdrawn candidates "
			                          "may have only negative numbers");
		if (read_candidate(b, &index, word + 1) != ST_OK)
			return ST_FORMAT;
		b->file->withdrawn[index] = true;
	}
	return ST_OK;
}

/* "[nick ada ben cy]" */
static enum status read_nicknames(struct blt *b, char *line)
{
	char *const last = line + strlen(line) - 1;
	bool is_valid = *last == ']';

	*last = '\0';
	is_valid = is_valid && strcmp(next_word(&line), "[nick") == 0;
	for (uint32_t i = 0; is_valid && i < b->candidates; i++) {
		b->nickname[i] = next_word(&line);
		is_valid = *b->nickname[i] != '\0' && strcmp(b->nickname[i], "0") != 0;
		for (uint32_t k = 0; k < i; k++)
			is_valid = is_valid && strcmp(b->nickname[k], b->nickname[i]) != 0;
	}
	if (is_valid && *line == '\0')
		return ST_OK;
	return ballot_file_refuse(b->file, b->fault, b->line, "the only option in brackets is [nick "
	                          "...], with a different word for each candidate");
}

/* "4", or "4=2" for equal ranks. */
static enum status read_rank(const struct blt *b, struct ballot_marks *m, char *word, uint32_t rank)
{
	while (word != NULL) {
		const char *one = strsep(&word, "=");
		uint32_t index;

		if (read_candidate(b, &index, one) != ST_OK)
			return ST_FORMAT;
		ballot_marks_add(m, index, rank);
	}
	return ST_OK;
}

/* What the words directly after the ballots' ids look like. */
struct id_survey {
	size_t lines, ones;
	size_t repeats;            /* the same number comes again on its line */
	bool has_count, has_choice;   /* one of them can be nothing else */
};

static void survey_line(struct id_survey *s, const char *at, uint32_t candidates)
{
	uint32_t first, number;

	s->lines++;
	at += strspn(at, SPACES);
	if (!ballot_text_digits(&first, &at) || *at == '=' ||
	    strchr("#\r\n", at[strspn(at, SPACES)]) != NULL) {
		s->has_choice = true;
		return;
	}
	s->ones += first == 1;
	s->has_count = s->has_count || first == 0 || first > candidates;
	do
		at += strspn(at, " \t=-");
	while (ballot_text_digits(&number, &at) && number != first);
	s->repeats += number == first;
}

/* After an id, OpenSTV writes the number of ballots.  Droop omits it, and gives every ballot an id.
 * `first` is the text after the first id. */
static enum status choose_dialect(struct blt *b, const char *first)
{
	struct id_survey s = { .has_count = b->file->rows > 0 };

	survey_line(&s, first, b->candidates);
	for (const char *at = b->rest; *(at += strspn(at, " \t\r\n")) != '\0';
	     at += strcspn(at, "\r\n")) {
		const char *end = at + strcspn(at, ")\r\n");

		if (*at == '0' && strchr("#,\r\n", at[1 + strspn(at + 1, SPACES)]) != NULL)
			break;
		if (*at == '(' && *end == ')')
			survey_line(&s, end + 1, b->candidates);
		else if (*at != '#')
			s.has_count = true;
	}
	b->id_cap = s.lines < LIMIT_VOTERS ? s.lines : LIMIT_VOTERS;
	b->id = alloc_sparse(b->id_cap, sizeof(*b->id));
	if (b->id == NULL)
		return ballot_file_lacks_memory(b->file, b->fault);
	if (b->after_id != AFTER_ID_UNSET)
		return ST_OK;
	if (s.has_count || (!s.has_choice && (4 * s.repeats >= s.lines || b->nickname[0] != NULL))) {
		b->after_id = AFTER_ID_COUNT;
	} else if (s.ones == s.lines ||
	           (!s.has_choice && (s.lines < 5 || 20 * s.repeats >= s.lines))) {
		b->after_id = AFTER_ID_COUNT;
		ballot_file_note(b->file, "The number after each ballot's id was read as the number of "
		                 "ballots. If it is the first choice, add --after-id choice.");
	} else if (s.repeats == 0 && (s.has_choice || s.lines >= 8)) {
		b->after_id = AFTER_ID_CHOICE;
		ballot_file_note(b->file, "As in Droop, each ballot's id is followed by its first choice. "
		                 "If that is a number of ballots, add --after-id count.");
	} else {
		(void)ballot_file_refuse(b->file, b->fault, b->line, "the number after a ballot's id could "
		                         "be its first choice, as in Droop, or a number of ballots");
		fault_next(b->fault, "Add --after-id choice or --after-id count.");
		return ST_FORMAT;
	}
	return ST_OK;
}

/* "(id) 3 1 - 4 0".  Stack Exchange writes single ballots of three ranks, and 0 for an unused rank.
 * Anywhere else, an early 0 could be the end of one of several ballots, and is refused. */
static enum status read_ballot(struct blt *b, char *line)
{
	struct ballot_marks m = { .line = b->line, .ballots = 1 };
	char *const id = line + 1, *const id_end = *line == '(' ? strchr(line, ')') : NULL, *word;
	bool has_zero = false;
	uint32_t words = 0;
	enum status st;

	if (id_end != NULL) {
		*id_end = '\0';
		line = ballot_text_trim(id_end + 1);
		if (b->id == NULL && (st = choose_dialect(b, line)) != ST_OK)
			return st;
	}
	if (id_end == NULL || b->after_id == AFTER_ID_COUNT) {
		word = next_word(&line);
		if (!is_number(&m.ballots, word))
			return ballot_file_refuse(b->file, b->fault, b->line,
			                          "\"%.60s\" is not a whole number of ballots", word);
	}
	for (word = next_word(&line); *line != '\0'; word = next_word(&line), words++) {
		if ((*word == '0' || *word == '-') && word[1] == '\0')
			has_zero = has_zero || *word == '0';
		else if (read_rank(b, &m, word, words + 1) != ST_OK)
			return ST_FORMAT;
	}
	if (strcmp(word, "0") != 0 || (has_zero && (m.ballots != 1 || words != 3)))
		return ballot_file_refuse(b->file, b->fault, b->line,
		                          "each ballot must have its own line, and end with 0");
	if (id_end != NULL && m.ballots > 0 && b->ids < b->id_cap)
		b->id[b->ids++] = (struct ballot_id){ id, b->file->rows };
	ballot_marks_find_gap(b->file, &m);
	return ballot_marks_store(b->file, &m, b->fault);
}

static enum status read_ballots(struct blt *b)
{
	enum status st = ST_OK;

	while (st == ST_OK) {
		char *line = next_numbers(b);

		if (line == NULL || *line == '"')
			return ballot_file_refuse(b->file, b->fault, b->line,
			                          "the line with a single 0 after the last ballot is missing");
		if (strcmp(line, "0") == 0)
			break;
		if (*line == '-' && b->file->rows == 0)
			st = read_withdrawals(b, line);
		else if (*line == '[' && b->file->rows == 0)
			st = read_nicknames(b, line);
		else
			st = read_ballot(b, line);
	}
	return st;
}

/* --- names ----------------------------------------------------------------------------------- */

/* Removes the first name from the line: a quoted text, or else all of it.  Inside quotes, a
 * quotation mark may be doubled or not.  Returns NULL if the closing one is missing. */
static char *next_name(char **line)
{
	char *const name = *line, *to = name;

	if (*name != '"') {
		*line += strlen(name);
		return name;
	}
	for (char *at = name + 1; *at != '\0'; *to++ = *at++) {
		if (*at != '"')
			continue;
		*line = at + 1 + strspn(at + 1, SPACES);
		if (at[1] == '"' && at[2] != '\0') {
			at++;
		} else if (at[1] != '"' && strchr("\"#", **line) != NULL) {
			*to = '\0';
			return ballot_text_trim(name);
		}
	}
	return NULL;
}

/* The quoted texts or lines after the ballots. */
struct texts {
	const char *text[2 * RANKING_OPTIONS_MAX + 2];
	uint32_t line[2 * RANKING_OPTIONS_MAX + 2];
	size_t count;
};

/* Some Scottish councils write a name and a party on each line. */
static bool has_parties(const struct texts *t, size_t candidates)
{
	if (t->count != 2 * candidates + 1)
		return false;
	for (size_t i = 0; i + 1 < t->count; i += 2)
		if (t->line[i] != t->line[i + 1] || t->line[i] == t->line[i + 2])
			return false;
	return true;
}

/* The title is required, because otherwise it could take the place of a missing name. */
static enum status read_names(struct blt *b)
{
	struct ballot_file *f = b->file;
	struct texts t = { 0 };
	size_t step;

	b->has_preflib_names = strncmp(b->rest, NAME_KEY, strlen(NAME_KEY)) == 0;
	for (char *line = next_line(b); line != NULL && t.count < 2 * b->candidates + 2; t.count++) {
		t.line[t.count] = b->line;
		t.text[t.count] = next_name(&line);
		if (t.text[t.count] == NULL)
			return ballot_file_refuse(f, b->fault, b->line, "a quotation mark is not closed");
		if (*line != '"')
			line = next_line(b);
	}
	step = has_parties(&t, b->candidates) ? 2 : 1;
	if (step == 1 && t.count > b->candidates + 1) {
		(void)ballot_file_refuse(f, b->fault, t.line[b->candidates + 1], "there is more text after "
		                         "\"%.60s\", which should be the title", t.text[b->candidates]);
		fault_next(b->fault, "Start each line of comments with #. If that is not the title, check "
		           "the names and the number of candidates.");
		return ST_FORMAT;
	}
	if (t.count != step * b->candidates + 1)
		return ballot_file_refuse(f, b->fault, b->line, "the file must end with the names of "
		                          "candidates 1 to %u, and then a title", b->candidates);
	for (size_t i = 0; i + step < t.count; i += step) {
		const char *name = t.text[i];
		char both[BALLOT_FILE_NAME_BYTES + 1];   /* if it is cut, it is too long for a name */

		if (step == 2 && *t.text[i + 1] != '\0') {
			(void)snprintf(both, sizeof(both), "%s (%s)", name, t.text[i + 1]);
			name = both;
		}
		if (ballot_file_add_name(f, name, t.line[i], b->fault) != ST_OK)
			return ST_FORMAT;
	}
	ballot_file_copy(f->title, t.text[t.count - 1]);
	return ST_OK;
}

enum status ballot_file_blt(struct ballot_file *f, char *text, struct fault *fault)
{
	struct blt b = { .file = f, .fault = fault, .after_id = f->options->after_id };
	enum status st;

	b.rest = text;
	if ((st = read_header(&b)) == ST_OK && (st = read_ballots(&b)) == ST_OK)
		st = read_names(&b);
	if (st == ST_OK && b.id != NULL)
		ballot_marks_find_duplicates(f, b.id, b.ids);
	free(b.id);
	return st;
}
