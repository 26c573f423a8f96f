/*
 * cmd_attach.c: `voter-observer attach`, which appends the texts of reports to an archive
 * (protocol.md 7.15).
 *
 * Invariant: the chain is copied byte for byte. If a text matches no report on the chain, no file
 * is written.
 */
#include "voter-client/observer/observer.h"

#include "common/base/alloc.h"
#include "common/base/part.h"
#include "common/office/report_words.h"

#include <stdio.h>
#include <stdlib.h>

struct reports {
	struct report_words *words;
	uint8_t **files;              /* file contents, which `words` points into */
	size_t count;
};

static void reports_free(struct reports *p)
{
	for (size_t i = 0; i < p->count; i++)
		free(p->files[i]);
	free(p->files);
	free(p->words);
}

static enum status read_reports(struct reports *p, struct fault *fault)
{
	size_t len;
	enum status st;

	p->words = alloc_zero(opt.files.count + 1, sizeof(*p->words));
	p->files = alloc_zero(opt.files.count + 1, sizeof(*p->files));
	if (p->words == NULL || p->files == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	for (; p->count < opt.files.count; p->count++) {
		const char *name = opt.files.word[p->count];

		if ((st = office_read(&p->files[p->count], &len, name, REPORT_WORDS_MAX, fault)) != ST_OK)
			return st;
		if ((st = report_words_decode(&p->words[p->count], p->files[p->count], len)) != ST_OK) {
			free(p->files[p->count]);
			(void)fault_set(fault, st, "%s does not contain the text of a report", name);
			fault_next(fault, "Give the file NAME.words that was created with the report.");
			return st;
		}
		p->words[p->count].name = name;
	}
	return ST_OK;
}

static enum status explain(struct fault *fault, enum status st, const struct reports *p, size_t bad)
{
	char typed[CLI_TYPED_BYTES];

	if (st == ST_NOT_FOUND) {
		(void)fault_set(fault, st, "no report in %s matches the text in %s", opt.archive,
		                p->words[bad].name);
		fault_next(fault, "Use an archive that was exported after the report was submitted.");
	} else {
		(void)fault_set(fault, st, "%s cannot be copied: %s", opt.archive, fault_reason(st));
		fault_next(fault, "See what is wrong with it: voter-observer verify %s",
		           cli_typed(typed, opt.archive));
	}
	return st;
}

static enum status attach(const struct reports *p, struct fault *fault)
{
	struct part part = { .file = NULL };
	size_t bad = 0;
	enum status st;
	FILE *in;

	if ((st = office_open(&in, opt.archive, FETCH, fault)) != ST_OK)
		return st;
	if ((st = part_open(&part, opt.out)) == ST_OK &&
	    (st = report_attach(in, part.file, p->words, p->count, &bad)) != ST_OK)
		(void)explain(fault, st, p, bad);
	else if (st != ST_OK || (st = part_sync(&part)) != ST_OK ||
	         (st = part_name(&part, false)) != ST_OK)
		(void)fault_set(fault, st, "%s cannot be written: %s", opt.out, fault_reason(st));
	part_drop(&part);
	(void)fclose(in);
	return st;
}

int run_attach(void)
{
	char typed[CLI_TYPED_BYTES];
	struct fault fault = { 0 };
	struct reports reports = { .count = 0 };
	enum status st;

	observer_speak();
	if ((st = read_reports(&reports, &fault)) == ST_OK)
		st = attach(&reports, &fault);
	reports_free(&reports);
	if (st != ST_OK)
		return cli_fault(&fault);
	printf("archive=%s\n", opt.out);
	cli_say("Next: everybody can read it: voter-observer verify %s", cli_typed(typed, opt.out));
	return cli_done(CLI_YES);
}
