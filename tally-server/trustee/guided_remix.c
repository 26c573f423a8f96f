/*
 * guided_remix.c: the step of the guided workflow in which a trustee proposes or approves
 * restarting the mixing (shuffling) of the ballots, because another trustee has stalled it.
 */
#include "tally-server/trustee/guided.h"

#include "common/desk/remix.h"
#include "common/office/trustee_list.h"
#include "common/rules/mixing.h"

#include <string.h>

enum { PROPOSAL_ROOM = 64, TRIES = 5 };

static const char *stalled_name(const struct workspace *d)
{
	return d->manifest->trustees[turn_mixer(d) - 1].name;
}

static void say_members(const struct workspace *d, trustee_set members)
{
	char names[TRUSTEE_LIST_TEXT];

	talk_say(TALK_PLAIN, "The votes would be mixed again by: %s.",
	         trustee_list_format(names, d->manifest, members));
}

/* Asks for the trustee's passphrase, and approves the proposal.  Returns ST_AGAIN if the trustee
 * declines by pressing only Enter. */
static enum status approve(struct keyring *s, const struct proposal *p, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	enum status st;

	if ((st = keyring_open(s, KEYRING_AGREE, fault)) != ST_OK ||
	    (st = guided_approve(s, p, fault)) != ST_OK)
		return st;
	talk_say(TALK_OK, "You have agreed to continue without waiting.");
	guided_say_missing(d, d->manifest->threshold, remix_approvals_needed(d, p));
	if (!manifest_names_mixers(d->manifest))
		talk_say(TALK_PLAIN, "Do not give the USB drive to %s, and have that trustee's server "
		         "switched off until the new mixing has begun. Otherwise that trustee could use "
		         "your approval to join it and hold it up again.", stalled_name(d));
	return ST_OK;
}

/* Offers the proposals that other trustees have signed and that name this trustee as a mixer.
 * Returns ST_AGAIN if the trustee approves none of them. */
static enum status offer_waiting(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	uint8_t tx[PROPOSAL_ROOM];
	struct proposal p;
	size_t at = 0;

	while (remix_next_for(&p, d, d->me.number, &at) && p.tx_len <= sizeof(tx)) {
		bool agrees;

		say_members(d, act_mixers_members(&p));
		if (answer_word(&agrees, "If you agree to that, type [yes]. If not, press Enter") != ST_OK)
			return fault_set(fault, ST_DENIED, "nothing was signed");
		if (!agrees)
			continue;
		p.tx = memcpy(tx, p.tx, p.tx_len);   /* adding a file may move the drive's own copy */
		return approve(s, &p, fault);
	}
	return ST_AGAIN;
}

/* Suggests *members as the new mixers, and lets the trustee type a different set. */
static enum status choose_members(trustee_set *members, const struct workspace *d,
                                  struct fault *fault)
{
	const struct manifest *m = d->manifest;
	char line[TALK_LINE];

	for (unsigned int i = 1; i <= m->trustees_len; i++)
		if (!trustee_in(d->params->excluded, i))
			talk_say(TALK_LIST, trustee_in(d->params->mixing.stalled, i) ?
			         WORDS("%u %s (held up the mixing before)") : "%u %s", i,
			         m->trustees[i - 1].name);
	for (unsigned int tries = 0; tries < TRIES; tries++) {
		struct fault ignored = { 0 };
		trustee_set typed;

		say_members(d, *members);
		if (talk_ask(line, "If they can all come, press Enter. If not, type the numbers of the "
		             "trustees who should mix") != ST_OK)
			break;
		if (line[0] == '\0')
			return ST_OK;
		if (trustee_list_read(&typed, m, line, &ignored) == ST_OK &&
		    mixing_are_members(d->params, typed) && trustee_in(typed, d->me.number))
			*members = typed;
		else
			talk_say(TALK_WAIT, "Type exactly %u of the numbers above, including your own.",
			         m->threshold);
	}
	return fault_set(fault, ST_DENIED, "nothing was signed");
}

static enum status propose(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	trustee_set members = remix_suggest(d, d->me.number);
	uint8_t tx[PROPOSAL_ROOM];
	struct proposal p = { .tx = tx };
	enum status st;

	if (manifest_names_mixers(d->manifest) && (st = choose_members(&members, d, fault)) != ST_OK)
		return st;
	if ((st = act_propose_mixers(d->audit.election, members, tx, sizeof(tx), &p.tx_len)) != ST_OK)
		return fault_set(fault, st, "this step cannot be ended: %s", fault_reason(st));
	memcpy(p.election_id, d->manifest->election_id, sizeof(p.election_id));
	return approve(s, &p, fault);
}

enum status guided_remix(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	bool goes_on;
	enum status st;

	if (turn_mixer(d) == 0 || remix_is_ready(d) || trustee_in(d->params->excluded, d->me.number))
		return ST_OK;
	talk_say(TALK_WAIT, "%s has not shuffled the votes yet. It is safe to wait.", stalled_name(d));
	if (manifest_names_mixers(d->manifest))
		talk_say(TALK_PLAIN, "You can also go on without waiting. Then %u trustees, who must all "
		         "agree, mix the votes again.", d->manifest->threshold);
	else
		talk_say(TALK_PLAIN, "You can also continue without waiting. The first %u trustees who "
		         "agree will then shuffle the votes again.", d->manifest->threshold);
	st = answer_word(&goes_on, "To wait, press Enter. To continue without waiting, type "
	                 "[without]");
	if (st != ST_OK || !goes_on)
		return st == ST_OK ? ST_OK : fault_set(fault, st, "nothing was signed");
	if ((st = guided_declare(s, fault)) != ST_OK ||
	    (st = step_may_decrypt(d, guided_conditions(s), fault)) != ST_OK)
		return st;
	if (manifest_names_mixers(d->manifest) && (st = offer_waiting(s, fault)) != ST_AGAIN)
		return st;
	return propose(s, fault);
}
