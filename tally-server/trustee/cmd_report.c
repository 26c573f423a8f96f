/*
 * cmd_report.c: a trustee reports: evidence, a complaint, an incident.
 *
 * Invariant: nothing is written that the chain in the archive would not take, or that the trustee
 * was not shown.
 */
#include "tally-server/trustee/trustee.h"

#include "common/office/report_make.h"

#include <stdio.h>

static enum status report(struct visit *s, struct fault *fault)
{
	const struct report_party by = { .role = PARTY_TRUSTEE, .index = (uint16_t)s->index };
	struct report_made made;
	enum status st = report_draft(&made, &by, &opt.report, &s->audit, fault);

	if (st == ST_OK) {
		report_show(&made, &s->audit);
		if (opt.report.text != NULL && !made.has_words)
			printf("text         \"%s\"\n", opt.report.text);
		st = ask_yes("Sign this and publish it permanently?", fault);
	}
	if (st == ST_OK)
		st = report_finish(&made, &s->secret, &s->audit, opt.out, fault);
	report_free(&made);
	return st;
}

int run_report(void)
{
	struct fault fault = { 0 };
	struct visit s;
	enum status st = visit_begin(&s, false, &fault);

	if (st == ST_OK)
		st = report(&s, &fault);
	visit_end(&s);
	if (st != ST_OK)
		return cli_fault(&fault);
	printf("transaction=%s\n", opt.out);
	cli_say("Next: submit it on a node: tally-server submit --config node.ini %s",
	        cli_typed((char[CLI_TYPED_BYTES]){ 0 }, opt.out));
	return cli_done(CLI_YES);
}
