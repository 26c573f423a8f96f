/*
 * doubts.c: shows a meeting's question to ballot_doubts.c as a contest.
 */
#include "tally-server/hosted/election/meeting/agenda/doubts.h"

#include "common/text/fold.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/rules.h"
#include "tally-server/hosted/election/meeting/agenda/seats.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"

#include <string.h>
#include <sys/param.h>

/* A vote of yes or no on one person has that person as its only option. */
static const char *name_of(const struct meeting_question *q, unsigned int index)
{
	return q->candidate[0] != '\0' ? meeting_person(q, index) : q->name[index];
}

static bool next_on_ballot(struct ballot_doubt *d, const struct meeting *h,
                           const struct meeting_question *q)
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
	for (; c.options < q->names && name_of(q, c.options)[0] != '\0'; c.options++) {
		const char *name = name_of(q, c.options);

		c.option[c.options].name.in[0] = name;
		c.option[c.options].as_written = (r->as_written >> c.options & 2) != 0 ? name : NULL;
	}
	d->has_weights = meeting_has_shares(h);
	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
		d->trustee[i] = h->trustee[i][0] != '\0' ? h->trustee[i] : NULL;
	return !q->is_runoff && ballot_doubts_next(d, &c);
}

static const struct meeting_question *find_won(const struct meeting *h,
                                               const struct meeting_question *q, const char *name)
{
	for (const struct meeting_question *won = h->question; won < h->question + h->questions; won++)
		for (unsigned int i = 0; meeting_elects(won) && i < won->names; i++)
			if ((meeting_seat_holders(won) >> i & 1) != 0 &&
			    meeting_office(h, won) != meeting_office(h, q) &&
			    fold_is_same(meeting_person(won, i), name))
				return won;
	return NULL;
}

/* d->passed goes on counting, through the names a second time. */
bool meeting_next_doubt(struct ballot_doubt *d, const struct meeting *h,
                        const struct meeting_question *q)
{
	const struct meeting_question *won;

	if (next_on_ballot(d, h, q))
		return true;
	for (d->passed = MAX(d->passed, q->names + 1); d->passed <= 2 * q->names;) {
		d->option = (uint16_t)(d->passed++ - q->names - 1);
		d->text = meeting_person(q, d->option);
		if (!meeting_elects(q) || (q->rules.may_win_again >> d->option & 1) != 0 ||
		    (won = find_won(h, q, d->text)) == NULL)
			continue;
		d->kind = BALLOT_DOUBT_ELECTED;
		d->is_about_title = false;
		d->code = "elected";
		(void)fault_set(&d->fault, ST_FORMAT, "%.100s has already been elected in \"%.120s\"",
		                d->text, meeting_title(won).text);
		fault_next(&d->fault, "If nobody may hold both posts, remove that name.");
		return true;
	}
	return false;
}

void meeting_allow_winner(struct meeting_question *q, const char *name)
{
	for (unsigned int i = 0; i < q->names; i++)
		q->rules.may_win_again |= (uint32_t)(strcmp(name, name_of(q, i)) == 0) << i;
}

bool meeting_confirm_text(struct meeting_question *q, const char *text)
{
	uint32_t texts = strcmp(text, q->text) == 0;

	for (unsigned int i = 0; i < q->names; i++)
		texts |= text[0] != '\0' && strcmp(text, name_of(q, i)) == 0 ? 2U << i : 0;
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

enum status meeting_check_doubts(const struct meeting *h, const struct meeting_question *q,
                                 struct fault *fault)
{
	struct ballot_doubt d = { .passed = 0 };

	if (!meeting_next_doubt(&d, h, q))
		return ST_OK;
	(void)!chair_refuse(fault, "This question is in doubt: %s.", d.fault.what);
	fault_next(fault, "%s %s", d.fault.next,
	           talk_word("Edit the question to correct it, or to keep it as written."));
	return ST_AGAIN;
}
