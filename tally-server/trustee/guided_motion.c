/*
 * guided_motion.c: asks a trustee about the officials' proposals other than phase changes, such as
 * an extension or a notice: see guided.h.
 */
#include "tally-server/trustee/guided.h"

#include "common/desk/motion.h"
#include "tally-server/trustee/guided_next.h"

#include <stdlib.h>

static enum status show_late_report(const struct workspace *d, const struct proposal *p)
{
	const struct person *place;
	struct tx_closing c;
	struct tx tx;
	uint8_t *wire;
	enum status st = act_unsigned(&tx, &wire, d->manifest, p);

	if (st == ST_OK && (st = tx_closing_decode(&c, &tx, d->manifest->format)) == ST_OK)
		talk_say(TALK_WAIT, "Late votes on the voting machine \"%s\": %zu of %u. The servers "
		         "cannot tell whether they were cast in time. Ask the poll workers there, and "
		         "agree only if they were.", (place = people_machine(&d->people, c.kiosk + 1U)) ==
		         NULL ? "?" : place->name, c.waiting_len, c.cast);
	free(wire);
	return st;
}

/* Shows one proposal, and signs it if the trustee agrees.  Returns ST_AGAIN if not. */
static enum status decide(struct keyring *s, const struct proposal *p, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	const bool is_report = p->tx[0] == TX_KIOSK_CLOSING;
	enum status st;

	talk_gap();
	if (p->by_len > 0)
		talk_say(TALK_PLAIN, "The election officer asks you to agree to this:");
	else if (!is_report)   /* only trustees sign this kind of proposal */
		talk_say(TALK_WAIT, "Only trustees can sign this kind of request. Call the election "
		                    "officer to check that it is genuine:");
	if ((st = is_report ? show_late_report(d, p) : pages_motion(d->audit.election, p)) != ST_OK)
		return fault_set(fault, st, "the request cannot be shown");
	if ((st = guided_next_check_request(s, p, fault)) == ST_OK &&
	    (st = keyring_open(s, KEYRING_AGREE, fault)) == ST_OK &&
	    (st = guided_approve(s, p, fault)) == ST_OK) {
		talk_say(TALK_OK, "You have agreed.");
		guided_say_missing(d, d->manifest->threshold, motion_approvals_needed(d, p));
	}
	return st;
}

/* The organiser, who is also this trustee, has just typed her words for one of the proposals.
 * ST_NOT_FOUND: that is not so. */
static enum status approve_own(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	struct proposal p;
	enum status st;

	for (size_t at = 0; motion_next(&p, d, &d->me, &at);)
		if (keyring_open_kept(s, KEPT_FOR_REQUEST, &p)) {
			kept_words_forget();
			if ((st = guided_approve(s, &p, fault)) == ST_OK)
				talk_say(TALK_OK, "You have agreed to your own request as a trustee.");
			return st;
		}
	return ST_NOT_FOUND;
}

enum status guided_motions(struct keyring *s, bool *was_due, bool *is_done, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	struct proposal p;
	size_t at = 0;
	bool closes;
	enum status st;

	if (!motion_for(&p, d, &d->me))
		return ST_OK;
	*was_due = true;
	if ((st = approve_own(s, fault)) != ST_NOT_FOUND)
		return st;
	st = ST_OK;
	/* After a refusal, the remaining proposals are still offered. */
	while ((st == ST_OK || st == ST_AGAIN) && motion_next(&p, d, &d->me, &at))
		st = decide(s, &p, fault);
	if (st != ST_OK && st != ST_AGAIN)
		return st;
	/* Under `kalpis join`, the screen that returns offers to close the polls. */
	if (d->transport.is_network || d->due.act != DUE_CLOSE || !turn_awaits_step(d, &d->me))
		return ST_OK;
	/* The trustee came to approve a proposal, so ask before going on to close the polls. */
	talk_gap();
	st = answer_word(&closes, "The polls are still open. If they are to close now, type [close]. "
	                 "Otherwise press Enter");
	*is_done = st == ST_OK && !closes;
	return st;
}
