/*
 * fuzz_rule.c: any text as a rule, a quorum, a title and a name.
 *
 * A share that is read can be reached or is refused, and its digits are read as the same share.
 */
#include "common/text/answer_names.h"
#include "tally-server/officer/form/lookalikes.h"
#include "tally-server/officer/form/rule_reader.h"
#include "tests/unit/lib/must.h"

#include <stdlib.h>
#include <string.h>

const uint32_t fuzz_runs = 2000;

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

static void check_rule(const char *text, unsigned int allowed)
{
	struct written_rule rule, again;
	struct quorum_share share;
	struct fault fault;

	if (rule_read(&rule, text, allowed, &fault) != ST_OK)
		return;
	must((rule.parts & ~allowed) == 0);
	if (rule.share.denominator == 0)
		return;
	must(rule_read(&again, rule.amount, allowed, &fault) == ST_OK);
	must((uint64_t)again.share.numerator * rule.share.denominator ==
	     (uint64_t)rule.share.numerator * again.share.denominator);
	if (rule_check_majority(&rule, true, &fault) == ST_OK &&
	    rule_needed(&share, &rule) == NEEDED_OTHER)
		must(share.numerator > 0 && share.numerator + share.is_more_than <= share.denominator);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	char *text = strndup((const char *)data, len);
	struct title_claim claim;

	must(text != NULL);
	check_rule(text, RULE_OF_QUESTION);
	check_rule(text, RULE_OF_QUORUM);
	(void)rule_title_differs(&claim, text, &(struct plan_rules){ .needed = NEEDED_HALF }, 1);
	(void)answer_name_meaning(text);
	(void)lookalikes_match(text, "Ann Lee");
	free(text);
	return 0;
}
