/*
 * cmd_count.c: `voter-observer count`, which counts a file of plaintext ballots and verifies
 * nothing.
 */
#include "voter-client/observer/observer.h"

#include "common/prompt/text_file.h"
#include "common/text/bounded.h"
#include "voter-client/observer/count/recount.h"

#include <stdlib.h>
#include <string.h>

enum { LIST_MAX = TABLE_COLUMNS_MAX };

static const char *columns[LIST_MAX], *ignored[LIST_MAX], *blanks[LIST_MAX], *aliases[LIST_MAX];
static const char *candidates[LIST_MAX], *best, *equal, *repeated, *duplicates, *after_id,
	*encoding;
static bool no_further_places, has_old_reopen;
static uint64_t old_format;
static struct ballot_options reading = {
	.columns = { columns, 0, LIST_MAX }, .ignore = { ignored, 0, LIST_MAX },
	.blank = { blanks, 0, LIST_MAX }, .alias = { aliases, 0, LIST_MAX },
	.candidate = { candidates, 0, LIST_MAX }
};

const struct cli_option COUNT_OPTIONS[] = {
	{ "rule", 'r', CLI_TEXT, &opt.rule, "NAME",
	  "the counting rule, such as meek, stv (Scottish), schulze or borda", 0, 0, true },
	{ "seats", 's', CLI_NUMBER, &opt.seats, "COUNT",
	  "how many are to be elected (default: as the BLT file says)", 1, RANKING_OPTIONS_MAX, false },
	{ "reopen", 0, CLI_TEXT, &opt.reopen, "NAME", "the option that means \"Re-open nominations\"",
	  0, 0, false },
	{ "no-further-places", 0, CLI_FLAG, &no_further_places, NULL,
	  "end an STV count as soon as that option is elected", 0, 0, false },
	{ "old-reopen-rule", 0, CLI_FLAG, &has_old_reopen, NULL,
	  "count that option as earlier releases did", 0, 0, false },
	{ "format", 0, CLI_NUMBER, &old_format, "NUMBER",
	  "with --old-reopen-rule: that election's format (default: 7)", 7, 9, false },
	{ "sheet", 0, CLI_TEXT, &reading.sheet, "NAME", "the sheet with the ballots", 0, 0, false },
	{ "encoding", 0, CLI_TEXT, &encoding, "NAME",
	  "the encoding of a text file that is not UTF-8, such as windows-1250", 0, 0, false },
	{ "question", 0, CLI_TEXT, &reading.question, "TITLE",
	  "the question to count, by its title or number", 0, 0, false },
	{ "columns", 0, CLI_LIST, &reading.columns, "COLUMNS",
	  "the ranking's columns: a heading, or letters such as B-E,G", 0, 0, false },
	{ "ignore", 0, CLI_LIST, &reading.ignore, "COLUMNS", "columns to leave out", 0, 0, false },
	{ "weight", 0, CLI_TEXT, &reading.weight, "COLUMN",
	  "the column with each row's number of ballots", 0, 0, false },
	{ "best", 0, CLI_TEXT, &best, "NUMBER", "which number is best: 1, 0 or highest", 0, 0, false },
	{ "blank", 0, CLI_LIST, &reading.blank, "WORD", "read this word as an empty cell", 0, 0,
	  false },
	{ "alias", 0, CLI_LIST, &reading.alias, "WORD=NAME", "read this word as that name or rank", 0,
	  0, false },
	{ "candidate", 0, CLI_LIST, &reading.candidate, "NAME",
	  "confirm that this word or heading is a candidate", 0, 0, false },
	{ "equal", 0, CLI_TEXT, &equal, "ACTION",
	  "where candidates share a rank: skip, stop or discard", 0, 0, false },
	{ "repeated", 0, CLI_TEXT, &repeated, "ACTION",
	  "where a candidate is ranked again: skip, stop or discard", 0, 0, false },
	{ "duplicates", 0, CLI_TEXT, &duplicates, "WHICH",
	  "which rows of one voter count: first, last or all", 0, 0, false },
	{ "after-id", 0, CLI_TEXT, &after_id, "WHAT",
	  "what follows a ballot's id in a BLT file: count or choice", 0, 0, false },
	{ "json", 'j', CLI_FLAG, &opt.json, NULL, "print one JSON object", 0, 0, false },
	{ NULL, 0, CLI_FLAG, NULL, NULL, NULL, 0, 0, false }
};

/* Returns the value's position in the list, from 1.  Returns 0 without a value, and also for an
 * unknown one, which sets *st. */
static unsigned int choose(enum status *st, const char *option, const char *value,
                           const char *list, struct fault *fault)
{
	const char *at = list;

	for (unsigned int position = 1; value != NULL && *at != '\0'; position++) {
		const size_t len = strcspn(at, ",");

		if (strlen(value) == len && memcmp(at, value, len) == 0)
			return position;
		at += len + strspn(at + len, ", ");
	}
	if (value != NULL)
		*st = fault_set(fault, ST_FORMAT, "%s must be one of these: %s", option, list);
	return 0;
}

/* The lists follow the enums of ballot_file.h. */
static enum status choose_reading(struct fault *fault)
{
	enum status st = ST_OK;

	reading.best = choose(&st, "--best", best, "1, 0, highest", fault);
	reading.equal = choose(&st, "--equal", equal, "skip, stop, discard", fault);
	reading.repeated = choose(&st, "--repeated", repeated, "skip, stop, discard", fault);
	reading.duplicates = choose(&st, "--duplicates", duplicates, "first, last, all", fault);
	reading.after_id = choose(&st, "--after-id", after_id, "count, choice", fault);
	for (size_t i = 0; i < reading.alias.count; i++)
		if (strchr(aliases[i], '=') == NULL)
			st = fault_set(fault, ST_FORMAT, "--alias must have the form WORD=NAME");
	return st;
}

static enum status choose_rule(struct recount *r, struct fault *fault)
{
	char names[FAULT_TEXT_BYTES] = "";

	r->rule = count_find(opt.rule);
	if (r->rule != NULL)
		return ST_OK;
	for (size_t i = 0; COUNT_RULES[i] != NULL; i++)
		bounded_append(names, sizeof(names), ", ", "%s", COUNT_RULES[i]->name);
	return fault_set(fault, ST_FORMAT, "%s must be one of these: %s", "--rule", names);
}

static enum status read_file(struct recount *r, struct fault *fault)
{
	uint8_t *bytes = NULL;
	size_t len;
	enum status st = office_read(&bytes, &len, opt.file, BALLOT_FILE_BYTES, fault);

	if (st == ST_LIMIT) {
		fault_why(fault, "A file of ballots may have at most %d MiB.", BALLOT_FILE_BYTES >> 20);
		fault_next(fault, "Put identical ballots on one line, with their number.");
	}
	if (st == ST_OK)
		st = text_file_decode(&bytes, &len, opt.file, encoding, true, fault);
	if (st == ST_OK)
		st = ballot_file_read(&r->file, opt.file, bytes, len, &reading, fault);
	free(bytes);
	return st;
}

/* outcomes.md 1.7, ranked.md 4.3 */
static enum status choose_limits(struct recount *r, struct fault *fault)
{
	const struct ballot_file *f = &r->file;

	r->limits.seats = opt.seats > 0 ? (uint32_t)opt.seats : f->seats;
	if (r->limits.seats == 0)
		return fault_set(fault, ST_FORMAT, "%s does not say how many seats there are, so add "
		                 "--seats", f->path);
	r->limits.is_format7 = true;
	r->limits.is_format8 = !has_old_reopen || old_format >= 8;
	r->limits.is_format10 = !has_old_reopen;
	if (old_format != 0 && !has_old_reopen)
		return fault_set(fault, ST_FORMAT, "--format needs --old-reopen-rule");
	r->limits.no_further_places = no_further_places;
	if (no_further_places && (opt.reopen == NULL || r->rule->encoding != ENCODING_RANKINGS))
		return fault_set(fault, ST_FORMAT, "--no-further-places needs --reopen and an STV rule");
	if (opt.reopen == NULL)
		return ST_OK;
	if (r->rule->reopens_one_seat && r->limits.seats > 1 && !(no_further_places && has_old_reopen))
		return fault_set(fault, ST_FORMAT,
		                 "with this rule, --reopen works only for one seat: use "
		                 "--rule stv, or for an earlier election --no-further-places with "
		                 "--old-reopen-rule");
	for (unsigned int i = 0; i < f->candidates; i++)
		if (!f->withdrawn[i] && (strcmp(f->name[i], opt.reopen) == 0 ||
		                         strcmp(f->full_name[i], opt.reopen) == 0)) {
			r->limits.has_reopen = true;
			r->limits.reopen = (uint16_t)i;
			return ST_OK;
		}
	return fault_set(fault, ST_FORMAT, "no option in the count is called \"%s\"", opt.reopen);
}

static int count_file(struct recount *r)
{
	struct fault fault = { 0 };

	if (choose_rule(r, &fault) != ST_OK || choose_reading(&fault) != ST_OK)
		return cli_misuse(&fault);
	if (read_file(r, &fault) != ST_OK)
		return cli_fault(&fault);
	if (choose_limits(r, &fault) != ST_OK)
		return cli_misuse(&fault);
	if (recount_run(r, &fault) != ST_OK)
		return cli_fault(&fault);
	if (opt.json)
		return cli_exit_code(recount_print_json(r));
	recount_print(r);
	return CLI_YES;
}

int run_count(void)
{
	static struct recount r;
	int code;

	observer_speak();
	code = count_file(&r);
	recount_free(&r);
	return cli_done(code);
}
