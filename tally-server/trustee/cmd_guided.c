/*
 * cmd_guided.c: the trustee's guided workflow, on a USB drive or under `kalpis join`.  It finds
 * the step that is due, asks for consent, and adds that step's output to the workflow files.
 */
#include "tally-server/trustee/guided.h"

/* Over a network, others may have acted since these files were read, and the screen is current. */
void guided_say_missing(const struct workspace *d, unsigned int need, unsigned int missing)
{
	if (d->transport.is_network && missing > 0)
		return;
	if (missing == 0)
		talk_say(TALK_OK, "%u of %u trustees have done this. That is enough.", need,
		         d->people.trustees);
	else if (missing == 1)
		talk_say(TALK_OK, "One more trustee must do the same.");
	else
		talk_say(TALK_OK, "%u more trustees must do the same.", missing);
}

static enum status act(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;

	if (d->manifest == NULL)
		return guided_card(s, fault);
	if (!d->has_chain)
		return guided_sign(s, fault);
	if (turn_awaits_list(d, &d->me))
		return guided_ceremony(s, fault);
	if (due_step(d->due.act) != TX_GENESIS || d->due.act == DUE_SHARE ||
	    turn_mixer(d) == d->me.number)
		return step_consent_ask(s, NULL, fault);
	if (d->due.act == DUE_MIX)
		return guided_remix(s, fault);
	return trustee_in(d->due.by, d->me.number) ? guided_ceremony(s, fault) :
	                                             guided_offer_to_skip(s, fault);
}

static void say_nothing_due(const struct workspace *d)
{
	struct notices digest = { .count = 0 };

	if (d->transport.is_network) /* the screen of `kalpis join` says all this */
		return;
	if (d->has_chain && d->due.act == DUE_NOTHING) {
		talk_say(TALK_OK, "Your laptop has checked the election and counted this result:");
		pages_result(d->audit.election);
		talk_say(TALK_PLAIN, "Keep the laptop, the red USB drive and your secret words until the "
		         "election officer says that they are no longer needed.");
		return;
	}
	talk_say(TALK_OK, "There is nothing for you to do now.");
	workflow_awaited(d);
	if (d->has_chain && d->params->phase == PHASE_ENDED)
		pages_add_digest(&digest, d);
	notices_flush(&digest);
}

/* Whether the trustee can do a step now.  The trustee's public-key file includes the server's keys,
 * so it cannot be made until those are on the drive. */
static bool can_act(const struct workspace *d)
{
	return turn_awaits_step(d, &d->me) &&
	       (d->manifest != NULL ||
	        file_set_find(&d->files, WORKFLOW_FILE_SERVER, PERSON_SERVER, d->me.number) != NULL);
}

/* Has this trustee already put a public key on the drive or into the manifest? */
static bool had_key(const struct workspace *d)
{
	return d->manifest != NULL ||
	       file_set_find(&d->files, WORKFLOW_FILE_CARD, PERSON_TRUSTEE, d->me.number) != NULL;
}

static enum status await_mixer(struct keyring *s, struct fault *fault)
{
	const enum status st = guided_offer_round(s);

	return st != ST_OK || s->flow.next != NULL ? st : guided_remix(s, fault);
}

enum status guided_serve(struct keyring *s, struct fault *fault)
{
	struct workspace *d = s->workspace;
	bool was_due = !keyring_has_key(s), is_done = false;
	enum status st = ST_OK;

	if (d->has_chain)
		bind_phase(&d->audit);
	if (was_due)
		st = had_key(d) ? spare_take(s, fault) :
		                  keyring_new_key(s, d->people.is.suite, fault);
	if (st == ST_OK && d->has_chain)
		st = guided_motions(s, &was_due, &is_done, fault);
	/* One step may make the next one possible, so continue while files are being added. */
	for (size_t before = SIZE_MAX;
	     st == ST_OK && !is_done && can_act(d) && before != d->files.count;) {
		was_due = true;
		before = d->files.count;
		st = act(s, fault);
	}
	if (st == ST_OK && d->manifest == NULL && turn_awaits(d, &d->me)) {
		talk_say(TALK_WAIT, "Your server has not been set up yet. You will get the USB drive back "
		         "when it has.");
	} else if (st == ST_OK && !was_due) {
		say_nothing_due(d);
		/* Missing trustees are known only once the chain has all transactions from the drive. */
		if (d->has_chain && d->due.act <= DUE_CONFIRM && !turn_has_pending_tx(d))
			st = guided_offer_to_skip(s, fault);
		else if (d->has_chain && d->due.act == DUE_MIX)
			st = turn_mixer(d) == d->me.number ? step_consent_ask(s, NULL, fault) :
			                                     await_mixer(s, fault);
	}
	return st;
}

int run_stick(void)
{
	static const enum person_role roles[] = { PERSON_TRUSTEE, 0 };
	struct fault fault = { 0 };
	static struct keyring s; /* opt.key points into it */
	enum status st;

	talk_begin();
	opt.flow.stay = opt.flow.stay || opt.flow.stick == NULL;
	for (st = keyring_begin(&s, &opt.flow, &fault);;
	     st = keyring_reload(&s, &opt.flow, &fault)) {
		int code;

		if (st == ST_OK && (st = keyring_identify(&s, roles, &fault)) == ST_OK) {
			opt.key = s.path;
			st = guided_serve(&s, &fault);
		}
		code = keyring_end(&s, st, &fault);
		if (!s.flow.stays)
			return code;
		fault = (struct fault){ .st = ST_OK };
	}
}
