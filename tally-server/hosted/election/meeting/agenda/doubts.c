/*
 * doubts.c: shows a meeting's question to ballot_doubts.c as a contest.
 */
#include "tally-server/hosted/election/meeting/agenda/doubts.h"

#include "tally-server/hosted/election/meeting/agenda/rules.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"

#include <string.h>

bool meeting_next_doubt(struct ballot_doubt *d, const struct meeting_question *q)
{
	static struct plan_contest c;
	const struct outcome_rule set = meeting_majority_rule(q);
	const struct meeting_rules *r = &q->rules;
	/* A further vote repeats the text with other seats, and an amendment quotes its motion. */
	const bool has_own_title = q->office == 0 && q->amends == 0;

	c = (struct plan_contest){
		.title.in = { q->text },
		.as_written = (r->as_written & 1) != 0 || !has_own_title ? q->text : NULL,
		.kind = q->is_motion ? PLAN_MOTION : q->has_things ? PLAN_POLL : PLAN_POST,
		.max = q->seats,
		.ranked = q->ranked,
		.rules = { .seats = meeting_rules_seats(r, q->seats, q->names), .reopen = r->reopen,
		           .needed = set.needed, .needed_share = set.needed_share, .needed_of = set.base,
		           .budget = r->budget } };
	for (; c.options < q->names; c.options++) {
		const char *name = q->name[c.options];

		c.option[c.options].name.in[0] = name;
		c.option[c.options].as_written = (r->as_written >> c.options & 2) != 0 ? name : NULL;
	}
	return !q->is_runoff && ballot_doubts_next(d, &c);
}

bool meeting_confirm_text(struct meeting_question *q, const char *text)
{
	uint32_t texts = strcmp(text, q->text) == 0;

	for (unsigned int i = 0; i < q->names; i++)
		texts |= strcmp(text, q->name[i]) == 0 ? 2U << i : 0;
	q->rules.as_written |= texts;
	return texts != 0;
}

enum status meeting_check_unsaid_count(const struct meeting *h, const struct meeting_question *q,
                                       struct fault *fault)
{
	if (!meeting_has_shares(h) || q->ranked != NULL || q->count_by != MEETING_HEADS)
		return ST_OK;
	return chair_refuse(fault,
	                    "The members have different shares. Say how \"%s\" is counted, with "
	                    "\"count: shares\" or \"count: heads\".",
	                    q->text);
}

enum status meeting_check_doubts(const struct meeting_question *q, struct fault *fault)
{
	struct ballot_doubt d = { .passed = 0 };

	if (!meeting_next_doubt(&d, q))
		return ST_OK;
	(void)!chair_refuse(fault, "This question is in doubt: %s.", d.fault.what);
	fault_next(fault, "%s %s", d.fault.next,
	           talk_word("Edit the question to correct it, or to keep it as written."));
	return ST_AGAIN;
}
