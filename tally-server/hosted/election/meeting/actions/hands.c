/*
 * hands.c: the chair enters a show of hands.  Impossible figures are refused.
 */
#include "tally-server/hosted/election/meeting/actions/hands.h"

#include "common/words/digits.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/rules.h"
#include "tally-server/hosted/election/meeting/agenda/seats.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/round/results.h"
#include "tally-server/hosted/election/meeting/round/voting.h"

#include <string.h>

static enum status check_heads(const struct meeting *h, const struct meeting_question *q,
                               const struct meeting_figures *f, struct fault *fault)
{
	const uint64_t voters = f->all < f->blank ? 0 : f->all - f->blank;
	uint64_t sum = 0, largest = 0;

	for (unsigned int i = 0; i < q->names; i++) {
		sum += f->votes[i];
		largest = f->votes[i] > largest ? f->votes[i] : largest;
	}
	if (f->all > meeting_present_count(h))
		return chair_refuse(fault, "These figures need %u voters, but only %u can vote.",
		                    (unsigned int)f->all, meeting_present_count(h));
	if (f->blank > f->all || largest > voters || sum > voters * q->seats || sum < voters)
		return chair_refuse(fault, "These figures do not add up. Each of the %u who took part "
		                    "either abstains or votes for 1 to %u different names.",
		                    (unsigned int)f->all, q->seats);
	return ST_OK;
}

bool meeting_needs_ballot(const struct meeting_question *q)
{
	return q->ranked != NULL || meeting_has_further_rules(q) ||
	       (q->count_by != MEETING_HEADS && q->seats > 1);
}

enum status meeting_check_hands_allowed(const struct meeting_question *q, struct fault *fault)
{
	if (!meeting_needs_ballot(q))
		return ST_OK;
	if (q->ranked != NULL)
		return chair_refuse(fault, "A ranking needs a secret ballot. For a show of hands, change "
		                    "line 4 of the question.");
	if (meeting_rules_decide(&q->rules))
		return chair_refuse(fault, "These rules need a secret ballot. For a show of hands, remove "
		                    "them in line 8.");
	return chair_refuse(fault, "Counting by shares needs a secret ballot. For a show of hands, "
	                    "change line 7 of the question.");
}

static enum status check_shares(const struct meeting *h, const struct meeting_question *q,
                                const struct meeting_figures *heads,
                                const struct meeting_figures *shares, struct fault *fault)
{
	const uint64_t present = meeting_present_shares(h);
	/* No hands means no shares, and the hands of all valid cards mean all shares present. */
	bool fits = shares->all <= present && (heads->blank == 0) == (shares->blank == 0) &&
	            (heads->all == meeting_count_unblocked(h)) == (shares->all == present);

	for (unsigned int i = 0; i < q->names; i++)
		fits = fits && (heads->votes[i] == 0) == (shares->votes[i] == 0);
	if (!fits)
		return chair_refuse(fault, "These shares do not fit the hands that were raised. Those who "
		                    "can vote have %s shares. Nothing was recorded.",
		                    digits_text(FORMAT_BUFFER, words_user_language(), present,
		                                h->decimals));
	return ST_OK;
}

static void show_figure(const struct meeting *h, const char *name, uint64_t heads, uint64_t shares)
{
	if (shares == 0)
		chair_say(TALK_LIST, "%s: %u", name, (unsigned int)heads);
	else
		chair_say(TALK_LIST, "%s: %u (shares: %s)", name, (unsigned int)heads,
		          digits_text(FORMAT_BUFFER, words_user_language(), shares, h->decimals));
}

enum status meeting_enter_hands(struct meeting *h, struct meeting_question *q,
                                const struct meeting_figures *heads,
                                const struct meeting_figures *shares, struct fault *fault)
{
	enum status st;

	if (meeting_check_hands_allowed(q, fault) != ST_OK)
		return ST_AGAIN;
	if (check_heads(h, q, heads, fault) != ST_OK) {
		fault_next(fault, "%s",
		           q->state == MEETING_DONE ?
		               talk_word("Nothing was recorded. A correction uses the attendance at the "
		                         "time of the vote.") :
		               talk_word("Nothing was recorded. Count again, or correct the attendance."));
		return ST_AGAIN;
	}
	if (meeting_check_attendance(h, q, fault) != ST_OK ||
	    (q->count_by != MEETING_HEADS && check_shares(h, q, heads, shares, fault) != ST_OK))
		return ST_AGAIN;
	for (unsigned int i = 0; i < q->names; i++)
		show_figure(h, q->name[i], heads->votes[i], shares->votes[i]);
	show_figure(h, talk_word("Abstentions"), heads->blank, shares->blank);
	if ((st = chair_confirm(ASK_HANDS_RIGHT, fault)) != ST_OK)
		return st;
	if (q->state == MEETING_DONE)
		meeting_drop_waiting(h, q);   /* any other undecided question for this office */
	memset(q->seat, 0, sizeof(q->seat));
	q->round = 0;      /* it may have had a secret ballot that was cancelled */
	h->debated = 0;
	return meeting_announce_hands(h, q, heads, shares, fault);
}
