/*
 * guided_roll.c: the registrar's folders, corrections of the roll, and the choice of a change.
 *
 * d->home/voters holds the first roll's cards and lists, voters-2 those of the first correction,
 * and so on. The newest folder whose changes reached the chain says who has which card.
 */
#include "tally-server/officer/cards/folder.h"
#include "tally-server/officer/cards/bag.h"
#include "tally-server/officer/register/correction.h"
#include "tally-server/officer/guided/guided.h"

#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/define/credential.h"
#include "common/desk/memo.h"
#include "common/desk/motion.h"
#include "common/member/role_program.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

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
	const struct members *members;
};

/* Counts the members of each ballot style who are on the roll. */
static void count_members(uint32_t out[static LIMIT_STYLES], const struct workspace *d)
{
	const struct roll *roll = election_roll(d->audit.election);
	struct roll_entry entry;

	memset(out, 0, LIMIT_STYLES * sizeof(*out));
	for (uint32_t i = 0; i < roll->count; i++) {
		roll_at(roll, i, &entry);
		out[entry.style] += !roll_is_vacant(roll, i);
	}
}

static void say_cancelled_serials(const struct members *all, const struct workspace *d)
{
	char first[BAG_SERIAL_BYTES], last[BAG_SERIAL_BYTES];
	uint32_t before[LIMIT_STYLES];

	count_members(before, d);
	for (uint16_t s = 0; s < d->manifest->styles_len; s++) {
		if (all->count[s] >= before[s])
			continue;
		bag_format_serial(first, d->manifest, s, all->count[s] + 1);
		bag_format_serial(last, d->manifest, s, before[s]);
		talk_say(TALK_WAIT,
		         "The cards with the serial numbers from %s to %s will be cancelled. "
		         "Take them out of the bag in front of a trustee, and destroy them.",
		         first, last);
	}
}

static enum status confirm_changes(void *ctx, const struct correction *what, struct fault *fault)
{
	const struct correcting *c = ctx;
	const struct workspace *d = c->keyring->workspace;

	talk_say(TALK_PLAIN, "The list has changed since you made the cards:");
	talk_say(TALK_LIST, "removed    %zu", what->struck);
	talk_say(TALK_LIST, "added      %zu", what->added);
	pages_weights(d->manifest, roll_voters_weight(election_roll(d->audit.election)),
	              guided_weights(guided_holders(c->members)));
	if (c->members->has_bag)
		say_cancelled_serials(c->members, d);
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

static enum status renew_register(const struct workspace *d, const struct members *all,
                                  struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	const enum status st = guided_write_register(d, all, fault);

	if (st == ST_OK && all->list.count > 0 && guided_find_paper(path, d, GUIDED_REGISTER))
		talk_say(TALK_NEXT, "The register has changed. Print %s again.", GUIDED_REGISTER);
	return st;
}

static enum status correct(struct keyring *s, const struct members *all, struct fault *fault)
{
	const struct voters *v = guided_holders(all);
	char out[LIMIT_PATH_BYTES], issued[LIMIT_PATH_BYTES];
	struct correcting correcting = { .keyring = s, .members = all };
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
	if (st != ST_OK || (st = guided_write_names(d, count + 1, all, fault)) != ST_OK ||
	    (st = renew_register(d, all, fault)) != ST_OK ||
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
	uint32_t before[LIMIT_STYLES];
	struct members all;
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
	count_members(before, s->workspace);
	st = guided_ask_members(&all, s->workspace->manifest,
	                        guided_has_bag(s->workspace) ? CARDS_IN_BAG : CARDS_NAMED, fault);
	if (st == ST_OK)
		st = guided_ask_register(&all, s->workspace, fault);
	if (st == ST_OK && all.has_bag && memcmp(before, all.count, sizeof(before)) == 0) {
		talk_say(TALK_OK, "The number of members is the same, so all cards remain valid.");
		st = renew_register(s->workspace, &all, fault);
	} else if (st == ST_OK) {
		opt.voters = all.path;
		st = correct(s, &all, fault);
		opt.voters = NULL;
	}
	guided_free_members(&all);
	return st;
}

/* --- choosing a change ----------------------------------------------------------------------- */

/* With a USB drive, there is only the first choice. */
static enum status offer_first(unsigned int *which, const char *question)
{
	bool is_typed;
	const enum status st = answer_word(&is_typed, question, NULL);

	*which = is_typed;
	return st;
}

static enum status offer_before_opening(struct keyring *s, struct fault *fault)
{
	enum { CORRECT = 1, RESERVES };
	char rest[TALK_LINE];
	unsigned int which = 0;
	enum status st;

	if (s->workspace->transport.is_network)
		st = answer_menu(&which, rest,
		                 "To say that the list of voters was wrong, type [correct]. "
		                 "To print more reserve cards, type [reserves]. To do something else, "
		                 "press Enter");
	else
		st = offer_first(&which, WORDS("If the list of voters was wrong, type [correct]. Otherwise "
		                               "press Enter"));
	if (st != ST_OK || which == 0)
		return st;
	role_program_note_choice();
	return which == CORRECT ? correct_list(s, fault) : guided_more_reserves(s, fault);
}

static enum status offer_while_open(struct keyring *s, struct fault *fault)
{
	enum { REPLACE = 1, LATE, RESERVES }; /* with a bag, a fourth word only gives advice */
	const bool has_bag = guided_has_bag(s->workspace);
	char rest[TALK_LINE];
	unsigned int which = 0;
	enum status st;

	if (has_bag)
		st = answer_menu(&which, rest,
		                 "To exchange a damaged card, type [damaged]. To add a member who is not "
		                 "on the list, type [late]. To print more reserve cards, type [reserves]. "
		                 "To get advice if a voter has lost a card, type [lost]. To do something "
		                 "else, press Enter");
	else if (s->workspace->transport.is_network)
		st = answer_menu(&which, rest,
		                 "To help a voter who has lost a card, type [lost]. To add a member who is "
		                 "not on the list, type [late]. To print more reserve cards, type "
		                 "[reserves]. To do something else, press Enter");
	else
		st = offer_first(&which, WORDS("If a voter has lost a card, type [lost]. Otherwise press "
		                               "Enter"));
	if (st != ST_OK || which == 0)
		return st;
	role_program_note_choice();
	if (which == LATE)
		return guided_add_member(s, fault);
	if (which == RESERVES)
		return guided_more_reserves(s, fault);
	if (which == REPLACE)
		return guided_replace_cards(s, has_bag, fault);
	talk_say(TALK_STOP, "A lost card without a name cannot be replaced, because nobody knows which "
	                    "one to cancel. Help to look for it. If it stays lost, note that in the "
	                    "register, and tell the trustees.");
	return ST_OK;
}

enum status guided_correct_roll(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	enum status st = ST_OK;

	if (!d->has_chain || election_roll(d->audit.election) == NULL || guided_folders(d) == 0)
		return ST_OK;
	if (check_is_of_phase(d->manifest, TX_ROLL_CHANGE, d->params->phase))
		st = offer_before_opening(s, fault);
	else if (check_is_of_phase(d->manifest, TX_CARD_CHANGE, d->params->phase))
		st = offer_while_open(s, fault);
	if (st == ST_OK || st == ST_DENIED || fault->what[0] != '\0')
		return st;
	return fault_set(fault, st, "nothing was changed");
}
