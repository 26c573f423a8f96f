/*
 * cmd_results.c: `voter-observer results`, which exports the result as a table, and `sheet`, which
 * makes a printable version.
 *
 * Invariant: both require an archive for which `verify` says YES.
 */
#include "voter-client/observer/belenios/belenios.h"
#include "voter-client/observer/earlier.h"
#include "voter-client/observer/observer.h"
#include "voter-client/observer/table.h"

#include "common/audit/chronicle.h"
#include "common/explain/result_blt.h"
#include "common/explain/result_rule_words.h"
#include "common/print/print.h"
#include "common/text/bounded.h"
#include "common/words/words.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

static void refuse_belenios(struct fault *fault)
{
	char typed[CLI_TYPED_BYTES];

	(void)fault_set(fault, ST_FORMAT, "%s is a Belenios record, for which no table or sheet can be "
	                "made",
	                opt.archive);
	fault_next(fault, "See its result with: voter-observer verify %s",
	           cli_typed(typed, opt.archive));
}

/* ST_OK if the archive passed all checks and has a result. */
static enum status judge(const struct audit *a, struct fault *fault)
{
	char typed[CLI_TYPED_BYTES];

	if (a->cause != CAUSE_NONE)
		return audit_explain(fault, a, opt.archive);
	if (a->verdict != AUDIT_GOOD) {
		(void)fault_set(fault, ST_INCOMPLETE, "%s: no error was found, but some checks could not "
		                            "be made",
		                opt.archive);
		fault_why(fault, "Tables and sheets are made only after all checks have passed.");
		fault_next(fault, "See what is missing: voter-observer verify %s",
		           cli_typed(typed, opt.archive));
		return ST_INCOMPLETE;
	}
	if (election_phase(a->election) != PHASE_FINAL) {
		(void)fault_set(fault, ST_PHASE, "%s has no result: the trustees cancelled the election",
		                opt.archive);
		return ST_PHASE;
	}
	return ST_OK;
}

static enum status choose_language(uint16_t *out, const struct manifest *m, struct fault *fault)
{
	char all[LIMIT_LANGUAGES * (LIMIT_LANGUAGE_BYTES + 2)] = "";

	*out = opt.language == NULL ? 0 : manifest_find_language(m, opt.language);
	if (*out != MANIFEST_NONE)
		return ST_OK;
	for (size_t i = 0; i < m->languages_len; i++)
		bounded_append(all, sizeof(all), "", " %s", m->languages[i]);
	(void)fault_set(fault, ST_USAGE, "the election has no language \"%.100s\"", opt.language);
	fault_next(fault, "Choose one of its languages:%s", all);
	return ST_USAGE;
}

/* Refuse a file extension that suggests a format that we do not write. */
static enum status refuse_name(struct fault *fault, bool is_sheet)
{
	static const struct {
		const char *end;
		bool of_sheet;
		const char *next;
	} OTHER[] = {
		{ ".ods", false, "Take a name in .xlsx: LibreOffice opens it, too." },
		{ ".xls", false, "Take a name in .xlsx." },
		{ ".pdf", false, "The result on paper: voter-observer sheet" },
		{ ".jpg", true, "Take a name in .png." },
		{ ".jpeg", true, "Take a name in .png." },
	};
	const char *dot = opt.out == NULL ? NULL : strrchr(opt.out, '.');

	for (size_t i = 0; dot != NULL && i < sizeof(OTHER) / sizeof(OTHER[0]); i++) {
		if (OTHER[i].of_sheet != is_sheet || strcasecmp(dot, OTHER[i].end) != 0)
			continue;
		(void)fault_set(fault, ST_USAGE, "this command cannot write %s files", OTHER[i].end);
		fault_next(fault, "%s", OTHER[i].next);
		return ST_USAGE;
	}
	return ST_OK;
}

enum format { FORMAT_CSV, FORMAT_XLSX, FORMAT_NIST, FORMAT_BLT, FORMATS };

static const struct {
	const char *name, *end;          /* end is the file extension */
} FORMAT[FORMATS] = {
	[FORMAT_CSV] = { "csv", ".csv" },
	[FORMAT_XLSX] = { "xlsx", ".xlsx" },
	[FORMAT_NIST] = { "nist", ".json" },
	[FORMAT_BLT] = { "blt", ".blt" },
};

/* The format given with --format, or else the one that the file's extension implies. */
static enum status choose_format(enum format *out, struct fault *fault)
{
	const char *dot = opt.out == NULL ? NULL : strrchr(opt.out, '.');

	*out = FORMAT_CSV;
	for (int i = 0; i < FORMATS; i++) {
		if (opt.format != NULL ? strcmp(opt.format, FORMAT[i].name) != 0 :
		    dot == NULL || strcasecmp(dot, FORMAT[i].end) != 0)
			continue;
		*out = (enum format)i;
		return ST_OK;
	}
	if (opt.format == NULL)
		return ST_OK;
	(void)fault_set(fault, ST_USAGE, "there is no format \"%.100s\"", opt.format);
	fault_next(fault, "Choose csv, xlsx, nist or blt.");
	return ST_USAGE;
}

/* Choose the STV contest for a BLT file: the one named with --contest, or else the election's only
 * STV contest. */
static enum status choose_contest(uint16_t *out, const struct manifest *m, struct fault *fault)
{
	unsigned int ranked = 0;

	*out = opt.contest == NULL ? MANIFEST_NONE : manifest_find_contest(m, opt.contest);
	for (uint16_t i = 0; i < m->contests_len; i++) {
		if (!manifest_is_stv(&m->contests[i]))
			continue;
		ranked++;
		if (opt.contest == NULL)
			*out = i;
	}
	if (*out != MANIFEST_NONE && manifest_is_stv(&m->contests[*out]) &&
	    (ranked == 1 || opt.contest != NULL))
		return ST_OK;
	if (ranked == 0) {
		(void)fault_set(fault, ST_USAGE, "this election has no STV contest");
		fault_next(fault, "Choose csv, xlsx or nist.");
		return ST_USAGE;
	}
	(void)fault_set(fault, ST_USAGE, "a BLT file holds exactly one STV contest");
	fault_next(fault, "Name it by its id: --contest ID");
	return ST_USAGE;
}

static enum status make_blt(uint8_t **out, size_t *len, const struct result *r, uint16_t language,
                            struct fault *fault)
{
	uint16_t contest;
	enum status st = choose_contest(&contest, r->manifest, fault);

	if (st == ST_OK &&
	    (st = result_blt(out, len, &r->contests[contest], language)) == ST_NOT_FOUND)
		return fault_set(fault, st, "the votes of this contest are not published");
	if (st == ST_OK && result_has_rules(&r->contests[contest]))
		(void)fprintf(stderr, "%s\n", words_in(tongue, "note: a BLT file cannot express caps or "
		              "re-open nominations, so a recount from it alone may give other winners"));
	if (st == ST_OK && r->contests[contest].previous != NULL)
		(void)fprintf(stderr, "%s\n", words_in(tongue, "note: this post was counted again, and its "
		              "other winners kept their seats. A BLT file cannot express that, so a "
		              "recount from it alone may give other winners"));
	return st;
}

static enum status write_table(const struct result *r, const struct chronicle *day,
                               struct fault *fault)
{
	enum format format;
	uint16_t language;
	uint8_t *bytes;
	size_t len;
	enum status st;

	if ((st = choose_format(&format, fault)) != ST_OK ||
	    (st = choose_language(&language, r->manifest, fault)) != ST_OK)
		return st;
	if (format == FORMAT_BLT) {
		if ((st = make_blt(&bytes, &len, r, language, fault)) != ST_OK)
			return st;
	} else {
		st = format == FORMAT_NIST ? table_nist(&bytes, &len, r, day) :
		     format == FORMAT_XLSX ? table_xlsx(&bytes, &len, r, language) :
		                             table_csv(&bytes, &len, r, language);
		if (st != ST_OK)
			return fault_set(fault, st, "the table cannot be made: %s", fault_reason(st));
	}
	if (opt.out != NULL)
		st = office_write(opt.out, bytes, len, fault);
	else
		(void)fwrite(bytes, 1, len, stdout);   /* cli_done reports write errors */
	free(bytes);
	return st;
}

static enum pdf_kind kind_of(const char *name)
{
	const char *dot = strrchr(name, '.');

	return dot == NULL ? PDF_PAGES : strcasecmp(dot, ".png") == 0 ? PDF_PNG :
	       strcasecmp(dot, ".svg") == 0 ? PDF_SVG : PDF_PAGES;
}

static enum status write_sheet(const struct audit *a, const struct earlier *e,
                               const struct chronicle *day, struct fault *fault)
{
	struct print_options options = {
		.kind = kind_of(opt.out),
		.size = opt.is_letter ? PDF_LETTER : PDF_A4,
		.link = opt.link,
		.is_meeting = opt.is_meeting,
		.votes = (const struct result *const *)e->result,
		.votes_len = e->all,
		.result = e->result[e->count],
	};
	uint8_t *bytes;
	size_t len;
	enum status st;

	if ((st = choose_language(&options.language, a->manifest, fault)) != ST_OK ||
	    (st = print_sheet(&bytes, &len, a, day, &options, fault)) != ST_OK)
		return st;
	st = office_write(opt.out, bytes, len, fault);
	free(bytes);
	if (st == ST_OK)
		printf("sheet=%s\n", opt.out);
	return st;
}

static void on_tx(void *ctx, const struct audit *a, const struct tx *tx, uint64_t height)
{
	(void)height;
	chronicle_add(ctx, a, tx);
}

/* Verify the archive, then write the sheet or the table. */
static int show(bool is_sheet)
{
	struct chronicle day = { .cast = 0 };
	/* hears_again: also report cached blocks. */
	const struct observe_hook hook = { .each = on_tx, .ctx = &day, .hears_again = true };
	struct fault fault = { 0 };
	struct earlier votes = { .count = 0 };
	struct result *r = NULL;
	struct audit a;
	enum status st;
	int code;

	observer_speak();
	if (belenios_is_archive(opt.archive)) {
		refuse_belenios(&fault);
		return cli_fault(&fault);
	}
	if (opt.format == NULL && refuse_name(&fault, is_sheet) != ST_OK)
		return cli_fault(&fault);
	if (earlier_observe(&votes, &a, &hook, &fault) != ST_OK) {
		earlier_free(&votes);
		audit_free(&a);
		return cli_fault(&fault);
	}
	code = observed(&a);
	st = judge(&a, &fault);
	if (st == ST_OK && (st = observe_result(&r, &a, &fault)) == ST_OK &&
	    (opt.stated == NULL || (st = stated_parse(&r->stated, opt.stated, &fault)) == ST_OK) &&
	    (st = earlier_declare(&votes, &a, r, &fault)) == ST_OK)
		st = is_sheet ? write_sheet(&a, &votes, &day, &fault) : write_table(r, &day, &fault);
	earlier_free(&votes);
	result_free(r);
	if (st != ST_OK) {
		int said = cli_fault(&fault);

		code = code == CLI_YES ? said : code;   /* a valid archive, but no output */
	}
	audit_free(&a);
	return cli_done(code);
}

int run_results(void)
{
	return show(false);
}

int run_sheet(void)
{
	return show(true);
}
