/*
 * guided_roll.c: the registrar corrects the voter list, or replaces a lost card (guided.h).
 *
 * d->home/voters holds the first roll's cards and lists, voters-2 those of the first correction,
 * and so on. The newest folder whose changes reached the chain says who has which card.
 */
#include "tally-server/officer/cards/folder.h"
#include "tally-server/officer/official.h"
#include "tally-server/officer/register/correction.h"
#include "tally-server/officer/guided/guided.h"

#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/define/credential.h"
#include "common/desk/memo.h"
#include "common/desk/motion.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { CARD_BYTES = 1024 };

enum status guided_folder(char out[static LIMIT_PATH_BYTES], const struct workspace *d,
                          unsigned int nth)
{
	char name[24] = "voters";

	if (nth > 1)
		(void)snprintf(name, sizeof(name), "voters-%u", nth);
	return file_join(out, LIMIT_PATH_BYTES, d->home, name);
}

unsigned int guided_folders(const struct workspace *d)
{
	char path[LIMIT_PATH_BYTES];
	unsigned int count = 0;

	while (guided_folder(path, d, count + 1) == ST_OK && file_is_folder(path))
		count++;
	return count;
}

enum status guided_file(char out[static LIMIT_PATH_BYTES], const struct workspace *d,
                        unsigned int nth, const char *name)
{
	char folder[LIMIT_PATH_BYTES];
	enum status st = guided_folder(folder, d, nth);

	return st == ST_OK ? file_join(out, LIMIT_PATH_BYTES, folder, name) : st;
}

static int compare_prints(const void *a, const void *b)
{
	const uint64_t *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

bool guided_is_issued(const struct workspace *d, unsigned int nth)
{
	const struct roll *roll = d->has_chain ? election_roll(d->audit.election) : NULL;
	size_t len = group_element_len(d->manifest->suite);
	char path[LIMIT_PATH_BYTES];
	struct voters issued = { .count = 0 };
	struct fault none = { 0 };
	struct roll_entry entry;
	uint64_t *prints = NULL, print;
	bool matches = roll != NULL && guided_file(path, d, nth, FOLDER_ISSUED) == ST_OK &&
	               voters_read_issued(&issued, d->manifest, path, &none) == ST_OK &&
	               issued.count == roll_voters(roll) &&
	               (prints = alloc_zero(issued.count + 1, sizeof(*prints))) != NULL;

	for (size_t i = 0; i < issued.count && matches; i++)
		prints[i] = issued.list[i].print;
	if (matches)
		qsort(prints, issued.count, sizeof(*prints), compare_prints);
	for (uint32_t i = 0; matches && i < roll->count; i++) {
		roll_at(roll, i, &entry);
		print = credential_fingerprint(d->manifest->election_id, entry.key, len);
		matches = roll_is_vacant(roll, i) ||
		          bsearch(&print, prints, issued.count, sizeof(*prints), compare_prints) != NULL;
	}
	free(prints);
	voters_free(&issued);
	return matches;
}

/* --- correcting the list --------------------------------------------------------------------- */

struct correcting {
	struct keyring *keyring;
	const struct voters *voters;
};

static enum status confirm_changes(void *ctx, const struct correction *what, struct fault *fault)
{
	const struct correcting *c = ctx;
	const struct workspace *d = c->keyring->workspace;

	talk_say(TALK_PLAIN, "The list has changed since you made the cards:");
	talk_say(TALK_LIST, "removed    %zu", what->struck);
	talk_say(TALK_LIST, "added      %zu", what->added);
	pages_weights(d->manifest, roll_voters_weight(election_roll(d->audit.election)),
	              guided_weights(c->voters));
	talk_say(TALK_PLAIN, "All other cards remain valid.");
	talk_gap();
	return keyring_open(c->keyring, KEYRING_AGREE, fault);
}

enum status guided_take_files(struct workspace *d, unsigned int nth, enum workflow_file_kind kind,
                              struct fault *fault)
{
	const bool is_roll = kind == WORKFLOW_FILE_TX;
	const size_t max = is_roll ? LIMIT_TX_BYTES : PROPOSAL_BYTES_MAX;
	char path[LIMIT_PATH_BYTES], name[32];
	uint8_t *bytes;
	size_t len;
	enum status st = ST_OK;

	for (unsigned int i = 0; st == ST_OK; i++) {
		(void)snprintf(name, sizeof(name), is_roll ? "roll-%04u.tx" : "change-%04u.proposal", i);
		if ((st = guided_file(path, d, nth, name)) != ST_OK || !file_is_there(path))
			break;
		if ((st = office_read(&bytes, &len, path, max, fault)) == ST_OK)
			st = workspace_add(d, kind, bytes, len, fault);
		free(bytes);
	}
	return st;
}

static enum status correct(struct keyring *s, const struct voters *v, struct fault *fault)
{
	char out[LIMIT_PATH_BYTES], issued[LIMIT_PATH_BYTES];
	struct correcting correcting = { .keyring = s, .voters = v };
	const struct correct_ask ask = { .agree = confirm_changes, .ctx = &correcting, .key = s->key };
	struct workspace *d = s->workspace;
	unsigned int count = guided_folders(d);
	enum status st = guided_folder(out, d, count + 1);

	opt.out = out;
	opt.issued = issued;
	/* The newest correction may never have reached the chain, so try older lists too. */
	for (unsigned int i = count; i > 0; i--)
		if ((st = guided_file(issued, d, i, FOLDER_ISSUED)) != ST_OK ||
		    (st = correct_with(&d->audit, d->params, v, &ask, fault)) != ST_ROLL)
			break;
	opt.out = opt.issued = NULL;
	if (st != ST_OK ||
	    (st = guided_take_files(d, count + 1, WORKFLOW_FILE_PROPOSAL, fault)) != ST_OK ||
	    (st = guided_keep_lists(s, fault)) != ST_OK)
		return st;
	if (!d->transport.is_network)
		talk_say(TALK_OK, "The correction is ready, and now needs the election officer's approval. "
		         "Once a server has accepted it, you will get the USB drive back to print the new "
		         "cards.");
	return guided_cards(s, fault);
}

/* Offer to withdraw a correction that the officer has not signed yet. */
static enum status withdraw(struct keyring *s, bool *proceeds, struct fault *fault)
{
	struct workspace *d = s->workspace;
	enum status st;

	talk_say(TALK_WAIT, "The election officer has not agreed to your last correction yet.");
	st = answer_word(proceeds, "To withdraw it and correct the list again, type [back]. To wait, "
	                 "press Enter");
	if (st != ST_OK || !*proceeds)
		return st;
	if ((st = memo_withdraw(d, fault)) == ST_OK)
		st = guided_drop_cards(d, guided_folders(d), fault);
	return st == ST_OK ? workflow_save(&s->flow, fault) : st;
}

static enum status correct_list(struct keyring *s, struct fault *fault)
{
	char path[TALK_LINE];
	struct voters v = { .count = 0 };
	struct proposal p;
	bool proceeds = false;
	enum status st = ST_OK;

	if (motion_of(&p, s->workspace, PERSON_REGISTRAR))
		st = withdraw(s, &proceeds, fault);
	else if (motion_waits(s->workspace, TX_ROLL_CHANGE) || motion_waits(s->workspace, TX_ROLL))
		talk_say(TALK_WAIT, "Your last list has not reached a server yet. You can correct it again "
		         "once it has.");
	else
		proceeds = true;
	if (st != ST_OK || !proceeds)
		return st;
	if ((st = guided_ask_list(&v, s->workspace->manifest, path, fault)) == ST_OK) {
		opt.voters = path;
		st = correct(s, &v, fault);
		opt.voters = NULL;
	}
	voters_free(&v);
	return st;
}

/* --- replacing a lost card ------------------------------------------------------------------- */

/* Draft the replacement, using the newest list that has this card. p->tx points into tx. */
static enum status find_card(const struct workspace *d, struct proposal *p,
                             uint8_t tx[static CARD_BYTES], struct fault *fault)
{
	char issued[LIMIT_PATH_BYTES], reserve[LIMIT_PATH_BYTES];
	enum status st = guided_file(reserve, d, 1, FOLDER_RESERVE);

	opt.archive = d->chain.path;
	opt.issued = issued;
	opt.reserve = reserve;
	for (unsigned int i = guided_folders(d); i > 0; i--)
		if ((st = guided_file(issued, d, i, FOLDER_ISSUED)) != ST_OK ||
		    ((st = change_card(p, tx, CARD_BYTES, &d->audit, fault)) != ST_ROLL &&
		     st != ST_NOT_FOUND))
			break;
	opt.archive = opt.issued = opt.reserve = NULL;
	return st;
}

static enum status replace(struct keyring *s, struct fault *fault)
{
	struct workspace *d = s->workspace;
	uint8_t tx[CARD_BYTES];
	struct official o = { .signer = 0 };
	struct proposal p;
	enum status st = find_card(d, &p, tx, fault);

	if (st == ST_NOT_FOUND) {
		talk_say(TALK_WAIT,
		         "Either no voter has the number \"%s\", or there is no reserve card %u. Use the "
		         "number after the words \"Reserve card\", not the one in the card's corner.",
		         opt.envelope, (unsigned int)opt.card);
		return ST_OK;
	}
	if (st == ST_VOTED) {
		talk_say(TALK_STOP, "Somebody has already voted with this card, so it cannot be "
		         "replaced.");
		return ST_OK;
	}
	if (st != ST_OK)
		return st;
	if (motion_clashes(d, &p)) {
		talk_say(TALK_STOP, "Envelope %u is already assigned to another voter, or this card is "
		         "already being replaced.", (unsigned int)opt.card);
		return ST_OK;
	}
	talk_say(TALK_PLAIN, "You are about to cancel the lost card. The card in envelope %u will "
	         "replace it.", (unsigned int)opt.card);
	if ((st = keyring_open(s, KEYRING_AGREE, fault)) == ST_OK &&
	    (st = official_take(&o, d->manifest, s->key, true, fault)) == ST_OK) {
		official_sign(&o, d->params, &p);
		st = motion_add(d, &p, fault);
	}
	official_forget(&o);
	if (st == ST_OK && (st = workflow_save(&s->flow, fault)) == ST_OK)
		talk_say(TALK_OK, "You have signed the replacement. Give the voter the envelope only after "
		         "the election officer has approved it and a server has accepted it.");
	return st;
}

static enum status replace_cards(struct keyring *s, struct fault *fault)
{
	char lost[TALK_LINE];
	unsigned int envelope;
	enum status st;

	for (;;) {
		if ((st = talk_ask(lost, "What is the number, on your list, of the voter who lost the "
		                   "card? If there are no more, press Enter")) != ST_OK || lost[0] == '\0')
			return st;
		if ((st = talk_choose(&envelope, 10000, "Which sealed envelope should the voter get? Type "
		                      "the number of its reserve card")) != ST_OK || envelope == 0)
			return st;
		opt.envelope = lost;
		opt.card = envelope;
		st = replace(s, fault);
		opt.envelope = NULL;
		if (st != ST_OK)
			return st;
	}
}

/* --- choosing by the election's phase -------------------------------------------------------- */

enum status guided_correct_roll(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	bool wants;
	enum status st = ST_OK;

	if (!d->has_chain || election_roll(d->audit.election) == NULL || guided_folders(d) == 0)
		return ST_OK;
	if (check_is_of_phase(d->manifest, TX_ROLL_CHANGE, d->params->phase)) {
		st = answer_word(&wants, "If the list of voters was wrong, type [correct]. Otherwise press "
		                 "Enter");
		if (st == ST_OK && wants)
			return correct_list(s, fault);
	} else if (check_is_of_phase(d->manifest, TX_CARD_CHANGE, d->params->phase)) {
		st = answer_word(&wants, "If a voter has lost a card, type [lost]. Otherwise press Enter");
		if (st == ST_OK && wants)
			st = replace_cards(s, fault);
	}
	return st == ST_OK || fault->what[0] != '\0' ? st : fault_set(fault, st, "nothing was changed");
}
