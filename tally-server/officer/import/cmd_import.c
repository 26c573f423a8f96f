/*
 * cmd_import.c: import, a question template of Belenios or a ballot definition of NIST SP 1500-20
 * as a definition of ours.
 */
#include "tally-server/officer/officer.h"

#include "common/base/alloc.h"
#include "common/text/text.h"
#include "crypto/belenios/belenios.h"
#include "tally-server/officer/import/ballotdef.h"
#include "tally-server/officer/import/template.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { BALLOTDEF_BYTES = 64 << 20 };   /* a county's has some megabytes of positions on paper */

/* What was said is written into a file for people. */
static enum status check_words(const struct template_parties *p, struct fault *fault)
{
	const char *const words[] = { p->language, p->registrar, p->officer,
		                      p->administrator == NULL ? "none" : p->administrator,
		                      p->authority == NULL ? "none" : p->authority };

	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++)
		if (text_check(words[i], strlen(words[i]), LIMIT_PATH_BYTES) != ST_OK)
			return fault_set(fault, ST_USAGE, "\"%.40s\" is not a valid name", words[i]);
	for (size_t i = 0; i < p->trustees_len; i++)
		if (text_check(p->trustees[i], strlen(p->trustees[i]), LIMIT_PATH_BYTES) != ST_OK)
			return fault_set(fault, ST_USAGE, "\"%.40s\" is not a valid name for a card file",
			                 p->trustees[i]);
	if (group_by_name(p->suite) == NULL || belenios_group_name(group_by_name(p->suite)) == NULL) {
		(void)fault_set(fault, ST_USAGE, "\"%.40s\" is not a Belenios suite", p->suite);
		fault_next(fault, "Use --suite belenios-2048 or --suite rfc3526-2048.");
		return ST_USAGE;
	}
	if (p->threshold > p->trustees_len)
		return fault_set(fault, ST_USAGE, "the threshold (%u) is higher than the number of "
		                 "trustees (%zu)",
		                 p->threshold, p->trustees_len);
	return ST_OK;
}

/* *out has room for one byte more. */
static enum status convert(char **out, size_t *len, struct template_facts *facts,
                           const struct template_parties *p, struct fault *fault)
{
	struct refusal why = { "", "", 0 };
	const char *where;
	uint8_t *text;
	size_t text_len;
	enum status st;

	*out = NULL;
	st = office_read(&text, &text_len, opt.belenios, LIMIT_MANIFEST_BYTES, fault);
	if (st != ST_OK)
		return st;
	st = template_import(out, len, facts, &why, text, text_len, p);
	free(text);
	if (st == ST_OK)
		return ST_OK;
	where = why.path[0] != '\0' ? why.path : fault_word("the template as a whole");
	if (why.line > 0)
		(void)fault_set(fault, st, "%s:%u: %s: %s", opt.belenios, why.line, where, why.reason);
	else
		(void)fault_set(fault, st, "%s: %s: %s", opt.belenios, where, why.reason);
	fault_why(fault, "The ballot would not match the template.");
	fault_next(fault, "Correct a copy of the file, and import that.");
	return st;
}

static const char AFTER[] = FAULT_TEXT("Next: review and complete it, put the card files in the "
                                       "same folder, and run: tally-officer check %s");

/* --- NIST SP 1500-20 ------------------------------------------------------------------------- */

static enum status refuse_ballotdef(const struct refusal *why, enum status st, struct fault *fault)
{
	char line[16] = "";

	if (why->line > 0)
		(void)snprintf(line, sizeof(line), "%u:", why->line);
	(void)fault_set(fault, st, "%s:%s %s%s%s", opt.ballotdef, line, why->path,
	                why->path[0] == '\0' ? "" : ": ", why->reason);
	fault_why(fault, "The ballot would not match the file.");
	fault_next(fault, "Correct a copy of the file, and import that.");
	return st;
}

static enum status import_ballotdef(struct plan *p, struct ballotdef_facts *facts,
                                    struct fault *fault)
{
	struct refusal why = { "", "", 0 };
	uint8_t *text;
	size_t len;
	enum status st = office_read(&text, &len, opt.ballotdef, BALLOTDEF_BYTES, fault);

	if (st != ST_OK)
		return st;
	for (p->trustees = 0; p->trustees < opt.files.count; p->trustees++)
		p->trustee[p->trustees] = opt.files.word[p->trustees];
	p->registrar = opt.registrar == NULL ? "registrar.card" : opt.registrar;
	p->officer = opt.officer == NULL ? "officer.card" : opt.officer;
	p->threshold = (uint32_t)opt.threshold;
	st = ballotdef_read(p, facts, &why, text, len);
	free(text);
	if (st != ST_OK)
		return refuse_ballotdef(&why, st, fault);
	plan_complete(p);
	return write_plan(p, fault);
}

static int run_ballotdef(void)
{
	struct plan *p = alloc_zero(1, sizeof(*p));
	struct ballotdef_facts facts;
	struct fault fault = { 0 };
	enum status st;

	if (p == NULL) {
		(void)fault_set(&fault, ST_NO_MEMORY, "not enough memory");
		return cli_fault(&fault);
	}
	if ((st = import_ballotdef(p, &facts, &fault)) == ST_OK) {
		printf("questions=%u\ntrustees=%u\nthreshold=%u\ndefinition=%s\n", p->contests, p->trustees,
		       p->threshold, opt.out);
		if (facts.write_ins > 0)
			printf("note: %u contests allow write-in candidates, which Kalpis does not support\n",
			       facts.write_ins);
		if (facts.long_texts > 0)
			printf("note: the full text of %u questions is too long for a ballot; print it for the "
			       "polling places\n", facts.long_texts);
		cli_say(AFTER, cli_typed((char[CLI_TYPED_BYTES]){ 0 }, opt.out));
	}
	plan_free(p);
	free(p);
	return st == ST_OK ? cli_done(CLI_YES) : cli_fault(&fault);
}

/* --- Belenios -------------------------------------------------------------------------------- */

static int run_template(void)
{
	const struct template_parties p = {
		.suite = opt.suite == NULL ? "belenios-2048" : opt.suite,
		.language = opt.language == NULL ? "en" : opt.language,
		.trustees = opt.files.word, .trustees_len = opt.files.count,
		.threshold = opt.threshold == 0 ? (uint32_t)(opt.files.count / 2 + 1) :
		                                  (uint32_t)opt.threshold,
		.registrar = opt.registrar == NULL ? "registrar.card" : opt.registrar,
		.officer = opt.officer == NULL ? "officer.card" : opt.officer,
		.administrator = opt.administrator, .authority = opt.authority,
	};
	struct template_facts facts;
	struct fault fault = { 0 };
	char *text;
	size_t len;
	enum status st;

	if (check_words(&p, &fault) != ST_OK)
		return cli_misuse(&fault);
	if (convert(&text, &len, &facts, &p, &fault) != ST_OK)
		return cli_fault(&fault);
	text[len++] = '\n';   /* in place of the NUL */
	st = office_write(opt.out, text, len, &fault);
	free(text);
	if (st != ST_OK)
		return cli_fault(&fault);
	printf("questions=%zu\ntrustees=%zu\nthreshold=%u\ndefinition=%s\n", facts.questions,
	       p.trustees_len, p.threshold, opt.out);
	if (facts.has_description)
		printf("note: the description is left out; voters read the questions alone\n");
	cli_say(AFTER, cli_typed((char[CLI_TYPED_BYTES]){ 0 }, opt.out));
	return cli_done(CLI_YES);
}

int run_import(void)
{
	struct fault fault = { 0 };

	if ((opt.belenios == NULL) == (opt.ballotdef == NULL)) {
		(void)fault_set(&fault, ST_USAGE, "no file to import was given");
		fault_next(&fault, "Use --belenios TEMPLATE or --ballot-definition FILE.");
		return cli_misuse(&fault);
	}
	return opt.belenios != NULL ? run_template() : run_ballotdef();
}
