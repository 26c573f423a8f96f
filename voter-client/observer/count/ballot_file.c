/*
 * ballot_file.c: chooses the reader for a file of ballots, and keeps its names and notes.
 */
#include "voter-client/observer/count/ballot_file.h"

#include "common/table/book.h"
#include "common/text/fold.h"
#include "common/text/plain.h"
#include "common/text/text.h"
#include "voter-client/observer/count/ballot_text.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum status ballot_file_refuse(const struct ballot_file *f, struct fault *fault, uint32_t line,
                               const char *format, ...)
{
	char cause[FAULT_TEXT_BYTES];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(cause, sizeof(cause), fault_word(format), args);
	va_end(args);
	(void)fault_set(fault, ST_FORMAT, "%s, line %u: %s", f->path, line, cause);
	fault_why(fault, "Nothing is counted unless the whole file can be read.");
	fault_next(fault, "Correct the file. For its format, type: kalpis count --help");
	return ST_FORMAT;
}

void ballot_file_note(struct ballot_file *f, const char *format, ...)
{
	va_list args;

	if (f->notes == BALLOT_FILE_NOTES)   /* the readers write fewer */
		abort();
	va_start(args, format);
	(void)vsnprintf(f->note[f->notes], sizeof(f->note[0]), fault_word(format), args);
	va_end(args);
	text_mask(f->note[f->notes++]);
}

void ballot_file_copy(char out[static BALLOT_FILE_NAME_BYTES], const char *text)
{
	const size_t len = text_fit(text, strlen(text), BALLOT_FILE_NAME_BYTES - 1);

	memcpy(out, text, len);
	out[len] = '\0';
	text_mask(out);
}

enum status ballot_file_add_name(struct ballot_file *f, const char *name, uint32_t line,
                                 struct fault *fault)
{
	const size_t len = strlen(name);

	if (f->candidates == RANKING_OPTIONS_MAX)
		return ballot_file_refuse(f, fault, line, "there must be 1 to %d candidates",
		                          RANKING_OPTIONS_MAX);
	if (len == 0 || len > LIMIT_TEXT_BYTES)
		return ballot_file_refuse(f, fault, line, "a name is empty, or longer than %d bytes",
		                          LIMIT_TEXT_BYTES);
	ballot_file_copy(f->name[f->candidates], name);
	ballot_file_copy(f->full_name[f->candidates], name);
	for (unsigned int i = 0; i < f->candidates; i++)
		if (strcmp(f->name[i], f->name[f->candidates]) == 0)
			return ballot_file_refuse(f, fault, line, "two candidates are called \"%.60s\"", name);
	f->candidates++;
	return ST_OK;
}

enum status ballot_file_lacks_memory(const struct ballot_file *f, struct fault *fault)
{
	return fault_set(fault, ST_NO_MEMORY, "there is not enough memory to read %s", f->path);
}

enum status ballot_file_refuse_option(const struct ballot_file *f, struct fault *fault,
                                      const char *option)
{
	(void)fault_set(fault, ST_FORMAT, "%s does not apply to the layout of %s", option, f->path);
	fault_why(fault, "Layout: %s", f->layout);
	fault_next(fault, "Leave out that option.");
	return ST_FORMAT;
}

/* Reads the sheet that --sheet names, or the only one, or the only visible one. */
static enum status choose_sheet(struct ballot_file *f, const struct book *book, struct fault *fault)
{
	const char *const wanted = f->options->sheet;
	const struct table *const end = book->sheet + book->sheets, *chosen = NULL;
	char names[FAULT_TEXT_BYTES] = "";
	size_t used = 0, matches = 0;

	for (const struct table *t = book->sheet; t < end; t++)
		used += t->rows > 0;
	if (used == 0)
		return ST_OK;
	for (const struct table *t = book->sheet; t < end; t++) {
		const size_t len = strlen(names);

		if (t->rows == 0)
			continue;
		(void)snprintf(names + len, sizeof(names) - len, "%s\"%.60s\"", len > 0 ? ", " : "",
		               t->name);
		if (wanted != NULL ? fold_is_same(t->name, wanted) : used == 1 || !t->is_hidden) {
			chosen = t;
			matches++;
		} else {
			ballot_file_note(f, "The sheet \"%.60s\" was ignored.", t->name);
		}
	}
	if (matches == 1)
		return ballot_file_table(f, chosen, fault);
	if (book->kind == BOOK_TEXT) {
		f->layout = "CSV";
		return ballot_file_refuse_option(f, fault, "--sheet");
	}
	(void)fault_set(fault, ST_FORMAT, "%s has these sheets: %s", f->path, names);
	fault_why(fault, "Only one sheet is counted.");
	fault_next(fault, "Name the one with the ballots with --sheet.");
	return ST_FORMAT;
}

static enum status read_book(struct ballot_file *f, const void *bytes, size_t len,
                             struct fault *fault)
{
	struct book *book = malloc(sizeof(*book));
	enum status st;

	if (book == NULL)
		return ballot_file_lacks_memory(f, fault);
	st = book_read(book, f->path, bytes, len, fault);
	if (st == ST_OK)
		st = choose_sheet(f, book, fault);
	book_free(book);
	free(book);
	return st;
}

/* Is the name in the text, with only spaces between it and a separator or the end of a line? */
static bool has_name(const char *text, const char *name)
{
	for (const char *at = text; (at = strstr(at, name)) != NULL; at++) {
		const char *before = at, *after = at + strlen(name);

		while (before > text && before[-1] == ' ')
			before--;
		if ((before == text || strchr(";>\r\n", before[-1]) != NULL) &&
		    strchr(";>\r\n", after[strspn(after, " ")]) != NULL)
			return true;
	}
	return false;
}

/* Do the line's first name and most of its others occur again after it? Headings and voters' ids do
 * not. */
static bool has_recurring_names(const char *line)
{
	const size_t len = strcspn(line, "\r\n");
	char name[BALLOT_FILE_NAME_BYTES], others[FOLD_BYTES];
	unsigned int names = 0, recurring = 0;
	uint32_t rank;

	for (size_t at = 0, n; at < len && names <= RANKING_OPTIONS_MAX; at += n + 1) {
		n = strcspn(line + at, ";>\r\n");
		(void)snprintf(name, sizeof(name), "%.*s", (int)n, line + at);
		const char *word = ballot_text_trim(name);

		names += *word != '\0';
		recurring += *word != '\0' && !ballot_text_find_rank(&rank, others, word) &&
		             has_name(line + len, word);
		if (recurring == 0)
			return false;
	}
	return 2 * recurring > names;
}

/* Is the text one column of rankings such as Ada;Ben or Ada>Ben, under a heading or none? A CSV
 * reader would take semicolons for delimiters, and any first line for a heading. */
static bool is_one_column(const char *text)
{
	const char *line = text + strspn(text, " \r\n");

	if (strpbrk(text, "\"\t@") != NULL)
		return false;
	for (const char *at = text; (at = strpbrk(at, ";\n")) != NULL; at++)
		if (at[1] >= '0' && at[1] <= '9')
			return false;
	if (line[strcspn(line, ",;>\r\n")] == ',' || strpbrk(line, ";>") == NULL)
		return false;
	/* Below any other first line, a lone name that does not recur may be the real heading. */
	for (const char *first = line; strcspn(line, ",;>") > strcspn(line, "\r\n") &&
	                               (line == first || strncmp(first, "Ranking", 7) == 0);) {
		line += strcspn(line, "\r\n");
		line += strspn(line, "\r\n");
	}
	return has_recurring_names(line);
}

/* Overwrites the text. Its first line is a heading, unless it is a list or a name from one. */
static enum status read_column(struct ballot_file *f, char *text, struct fault *fault)
{
	uint32_t number = 0;
	const char *line = ballot_text_line(&text, &number);
	struct table t = { .rows = 0 };
	enum status st = ST_OK;

	if (strpbrk(line, ";>") != NULL || (has_name(text, line) && !fold_is_same(line, "Ranking"))) {
		ballot_file_note(f, "The file has no heading, so its first line was counted as a ballot.");
		if ((st = table_begin_row(&t, 0, false)) == ST_OK)
			st = table_put(&t, 0, CELL_TEXT, "A", 1);
	}
	for (; st == ST_OK && line != NULL; line = ballot_text_line(&text, &number))
		if ((st = table_begin_row(&t, number, false)) == ST_OK)
			st = table_put(&t, 0, CELL_TEXT, line, strlen(line));
	table_end(&t);
	st = st == ST_OK ? ballot_file_table(f, &t, fault) : ballot_file_lacks_memory(f, fault);
	table_free(&t);
	return st;
}

static enum status read_lines(struct ballot_file *f, char *text, bool is_blt, struct fault *fault)
{
	const struct ballot_options *o = f->options;
	const struct { const char *name; bool is_given; } for_sheets[] = {
		{ "--sheet", o->sheet != NULL }, { "--question", o->question != NULL },
		{ "--columns", o->columns.count > 0 }, { "--ignore", o->ignore.count > 0 },
		{ "--weight", o->weight != NULL }, { "--best", o->best != BEST_UNSET },
		{ "--alias", o->alias.count > 0 }, { "--blank", o->blank.count > 0 }
	};

	f->layout = is_blt ? "BLT" : "PrefLib";
	for (size_t i = 0; i < sizeof(for_sheets) / sizeof(for_sheets[0]); i++)
		if (for_sheets[i].is_given)
			return ballot_file_refuse_option(f, fault, for_sheets[i].name);
	return is_blt ? ballot_file_blt(f, text, fault) : ballot_file_preflib(f, text, fault);
}

static bool is_json_or_xml(const char *text)
{
	const char *const start = text + strspn(text, " \t\r\n");

	if (*start == '{' || *start == '[')
		return strchr("\"{[", start[1 + strspn(start + 1, " \t\r\n")]) != NULL;
	return strncmp(start, "<?xml", 5) == 0;
}

/* Names the format of a text that could not be read as a spreadsheet, or returns NULL. */
static const char *unsupported_format(const char *text)
{
	while (*(text += strspn(text, " \t\r\n")) == '#')
		text += strcspn(text, "\r\n");
	if (strncmp(text, "VoteKit ", 8) == 0)
		return "VoteKit";
	/* "{title: ...}", "=A:[Ada]" or "5:A>B" */
	if (*text == '{' || *text == '=')
		return text[strcspn(text, ":,\r\n")] == ':' ? "ABIF" : NULL;
	if (text[strspn(text, "0123456789")] == ':' && text[strcspn(text, ">,\r\n")] == '>')
		return "ABIF";
	return NULL;
}

static void note_cases(struct ballot_file *f)
{
	static const char *const EFFECTS[] = {
		[POLICY_SKIP] = FAULT_TEXT("That rank is passed over."),
		[POLICY_STOP] = FAULT_TEXT("Such a ballot ends before that rank."),
		[POLICY_DISCARD] = FAULT_TEXT("Such a ballot counts as blank.")
	};

	if (f->skipped.ballots > 0)
		ballot_file_note(f, "Where a ballot skips a rank, as on line %u, its later choices move "
		                 "up.", f->skipped.line);
	if (f->too_high.ballots > 0)
		ballot_file_note(f,
		                 "A rank is higher than the number of candidates on %u of the ballots, "
		                 "first on line %u. They were counted. Check for a typing error, or a row "
		                 "of totals.",
		                 f->too_high.ballots, f->too_high.line);
	if (f->equal.ballots > 0)
		ballot_file_note(f, "Candidates share a rank on %u of the ballots, first on line %u. %s",
		                 f->equal.ballots, f->equal.line, fault_word(EFFECTS[f->options->equal]));
	if (f->repeated.ballots > 0)
		ballot_file_note(f, "A candidate is ranked again on %u of the ballots, first on line %u. "
		                 "%s", f->repeated.ballots, f->repeated.line,
		                 fault_word(EFFECTS[f->options->repeated]));
	if (f->no_opinion.ballots > 0)
		ballot_file_note(f, "\"No opinion\" is on %u of the ballots. As in Elekto, such a ballot "
		                 "does not compare that candidate with any other. Elections in Kalpis "
		                 "cannot offer this choice.", f->no_opinion.ballots);
}

enum status ballot_file_read(struct ballot_file *out, const char *path, const void *bytes,
                             size_t len, const struct ballot_options *options, struct fault *fault)
{
	const char *const extension = strrchr(path, '.');
	const bool is_named_blt = extension != NULL && strcasecmp(extension, ".blt") == 0;
	const char *format;
	char *text = NULL;
	size_t text_len;
	enum status st = plain_copy(&text, &text_len, bytes, len, PLAIN_COMPOSED);

	memset(out, 0, sizeof(*out));
	out->path = path;
	out->options = options;
	if (st == ST_NO_MEMORY)
		st = ballot_file_lacks_memory(out, fault);
	else if (st == ST_OK && (is_named_blt || ballot_file_is_blt(text)))
		st = read_lines(out, text, true, fault);
	else if (st == ST_OK && ballot_file_is_preflib(text))
		st = read_lines(out, text, false, fault);
	else if (st == ST_OK && is_json_or_xml(text))
		st = ballot_file_refuse(out, fault, 1, "JSON and XML are not supported; export the ballots "
		                        "as CSV or BLT");
	else if (is_named_blt)
		st = ballot_file_refuse(out, fault, plain_flaw_line(bytes, len),
		                        "this is not plain text in UTF-8");
	else if (st == ST_OK && options->sheet == NULL && options->columns.count == 0 &&
	         is_one_column(text))
		st = read_column(out, text, fault);
	else if ((st = read_book(out, bytes, len, fault)) == ST_FORMAT && text != NULL &&
	         (format = unsupported_format(text)) != NULL)
		st = ballot_file_refuse(out, fault, 1, "the %s format is not supported; convert the "
		                        "ballots to BLT or PrefLib", format);
	free(text);
	if (st == ST_OK && (out->ballots == 0 || out->candidates == 0))
		return ballot_file_refuse(out, fault, 1, "the file has no ballots");
	note_cases(out);
	return st;
}

void ballot_file_free(struct ballot_file *f)
{
	free(f->row);
	f->row = NULL;
	f->rows = f->row_cap = 0;
}
