/*
 * cmd_correct.c: `tally-officer correct-roll`, which corrects the roll from a changed voter list
 * before the polls open (protocol.md 7.4).
 *
 * One transaction can remove and add only a limited number of voters. A larger correction is split
 * into several proposals, each based on the previous one.
 *
 * Invariant: OUT either does not exist, or has all new cards, all proposals, and the complete new
 * list of who has which card.
 */
#include "tally-server/officer/cards/cards.h"
#include "tally-server/officer/cards/folder.h"
#include "tally-server/officer/officer.h"
#include "tally-server/officer/official.h"
#include "tally-server/officer/register/correction.h"

#include "common/base/alloc.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct correcting {
	const struct election_params *params;
	const struct roll *roll;             /* the roll as it is on the chain */
	struct voters issued;
	struct voters voters;
	struct correction what;
	struct official by;
	struct folder folder;
	struct cards cards;
	uint8_t *struck;                     /* cancelled cards' public keys, in roll order */
	size_t parts;
	const struct correct_ask *ask;       /* the USB workflow's own dialogue, or NULL */
};

static enum status make_cards(struct correcting *c, struct fault *fault)
{
	enum status st = cards_begin(&c->cards, c->params->manifest, c->folder.cards, NULL);

	for (size_t i = 0; st == ST_OK && i < c->issued.count; i++)
		if (c->what.is_kept[i])
			cards_keep(&c->cards, &c->issued.list[i]);
	for (size_t i = 0; st == ST_OK && i < c->voters.count; i++)
		if (c->what.is_new[i])
			st = cards_issue(&c->cards, &c->voters.list[i]);
	if (st != ST_OK || (st = cards_close(&c->cards)) != ST_OK)
		return fault_set(fault, st, "a card cannot be written in %s", c->folder.cards);
	if (c->cards.count > 0)
		roll_sort(c->params->manifest->suite, c->cards.entries, c->cards.count);
	return folder_write_private(&c->folder, FOLDER_ISSUED, c->cards.issued.text,
	                            c->cards.issued.len, fault);
}

static enum status list_struck(struct correcting *c, struct fault *fault)
{
	size_t len = group_element_len(c->params->manifest->suite), at = 0;
	struct roll_entry entry;

	c->struck = alloc_zero(c->what.struck + 1, len);
	if (c->struck == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	for (uint32_t i = 0; i < c->roll->count; i++) {
		if (!c->what.is_struck[i])
			continue;
		roll_at(c->roll, i, &entry);
		memcpy(c->struck + at++ * len, entry.key, len);
	}
	return ST_OK;
}

/* --- proposals ------------------------------------------------------------------------------- */

static enum status write_part(struct correcting *c, struct proposal *p, struct fault *fault)
{
	uint8_t *bytes = malloc(PROPOSAL_BYTES_MAX);
	char name[32];
	size_t len;
	enum status st = ST_NO_MEMORY;

	official_sign(&c->by, c->params, p);
	if (bytes != NULL)
		st = proposal_encode(p, bytes, PROPOSAL_BYTES_MAX, &len);
	(void)snprintf(name, sizeof(name), "change-%04zu.proposal", c->parts++);
	st = st == ST_OK ? folder_write(&c->folder, name, bytes, len, fault) :
	     fault_set(fault, st, "a proposal cannot be made: %s", fault_reason(st));
	free(bytes);
	return st;
}

static enum status propose_all(struct correcting *c, struct fault *fault)
{
	static uint8_t tx[LIMIT_TX_BYTES];
	const struct group *g = c->params->manifest->suite;
	const struct draft_change whole = {
		.struck = c->struck, .struck_count = c->what.struck,
		.added = c->cards.entries, .added_count = c->cards.count,
	};
	const struct roll *roll = c->roll;
	struct roll *mine = NULL, *next;
	enum status st = ST_OK;

	while (st == ST_OK) {
		const struct draft_change part = correction_part(g, &whole, c->parts,
		                                                 correction_part_max(g));
		struct proposal p;

		if (part.struck_count + part.added_count == 0 ||
		    (st = draft_roll(&p, tx, LIMIT_TX_BYTES, &next, roll, &part, fault)) != ST_OK)
			break;
		roll_free(mine);
		roll = mine = next;
		st = write_part(c, &p, fault);
	}
	if (st == ST_OK && c->ask == NULL) {
		printf("struck=%zu\nadded=%zu\nvoters=%u\nweight_sum=%llu\n", c->what.struck,
		       c->cards.count, roll_voters(roll), (unsigned long long)roll_voters_weight(roll));
		st = tell_roll(roll, fault);   /* prints the roll's checklist */
	}
	roll_free(mine);
	return st;
}

/* --- the command ----------------------------------------------------------------------------- */

static enum status check_time(const struct correcting *c, struct fault *fault)
{
	const struct manifest *m = c->params->manifest;

	if (!check_is_of_phase(m, TX_ROLL_CHANGE, c->params->phase)) {
		(void)fault_set(fault, ST_PHASE, "the roll can only be corrected before the polls open, in "
		                "elections of format 2 or later");
		fault_why(fault, "The election's current phase is \"%s\".",
		          election_phase_name(c->params->phase));
		return ST_PHASE;
	}
	if (c->roll != NULL)
		return ST_OK;
	(void)fault_set(fault, ST_ROLL, "no roll has been published yet, so there is nothing to "
	                "correct");
	fault_next(fault, "Submit the roll first, or make a new one: tally-officer enrol");
	return ST_ROLL;
}

/*
 * Refuse a corrected list that keeps none of the issued cards, unless at most FEW were issued. It
 * is probably the wrong list, or its weights were scaled differently, and a cancelled card cannot
 * be restored.
 */
static enum status check_kept(const struct correcting *c, struct fault *fault)
{
	enum { FEW = 2 };

	if (c->issued.count <= FEW || c->what.struck < c->issued.count)
		return ST_OK;
	(void)fault_set(fault, ST_FORMAT, "no entry in %s matches the earlier list, so every card "
	                "would be cancelled", opt.voters);
	fault_why(fault, "This happens if the numbers were changed, or if a weight has more decimal "
	          "places than before.");
	fault_next(fault, "Leave the correct entries exactly as they were in the list that the cards "
	           "were made from.");
	return ST_FORMAT;
}

/* Get the registrar's consent and key before any file is made. */
static enum status sign(struct correcting *c, struct fault *fault)
{
	const struct manifest *m = c->params->manifest;
	enum status st;

	if (c->ask == NULL)
		return official_open(&c->by, m, GIVEN_KEY, true, fault);
	st = c->ask->agree(c->ask->ctx, &c->what, fault);
	return st == ST_OK ? official_take(&c->by, m, c->ask->key, true, fault) : st;
}

static enum status correct(struct correcting *c, struct fault *fault)
{
	const struct manifest *m = c->params->manifest;
	enum status st;

	if ((st = check_time(c, fault)) != ST_OK ||
	    (st = voters_read_issued(&c->issued, m, opt.issued, fault)) != ST_OK ||
	    (c->ask == NULL && (st = read_register(&c->voters, m, fault)) != ST_OK) ||
	    (st = correction_make(&c->what, c->roll, &c->issued, &c->voters, fault)) != ST_OK ||
	    (st = check_kept(c, fault)) != ST_OK)
		return st;
	if (c->what.struck + c->what.added == 0)
		return fault_set(fault, ST_EXISTS, "%s matches the roll: there is nothing to correct",
		                 opt.voters);
	if ((st = sign(c, fault)) != ST_OK ||
	    (st = folder_begin(&c->folder, opt.out, fault)) != ST_OK ||
	    (st = make_cards(c, fault)) != ST_OK || (st = list_struck(c, fault)) != ST_OK ||
	    (st = propose_all(c, fault)) != ST_OK)
		return st;
	return folder_name(&c->folder, fault);
}

static void say_next(const struct correcting *c)
{
	if (c->cards.count > 0)
		printf("cards=%s/cards\n", opt.out);
	printf("proposals=%zu\n", c->parts);
	cli_say("Next: the officer reviews and signs %s/change-0000.proposal:\n"
	        "      tally-officer propose --combine %s/change-0000.proposal --key officer.key",
	        cli_typed((char[CLI_TYPED_BYTES]){ 0 }, opt.out),
	        cli_typed((char[CLI_TYPED_BYTES]){ 0 }, opt.out));
	if (c->parts > 1)
		cli_say("Then do the same for each further proposal, using an archive that includes the "
		        "previous one.");
}

static enum status correct_all(struct correcting *c, const struct audit *a, struct fault *fault)
{
	enum status st;

	c->roll = election_roll(a->election);
	st = correct(c, fault);
	folder_end(&c->folder);
	official_forget(&c->by);
	cards_free(&c->cards);
	correction_free(&c->what);
	voters_free(&c->issued);
	free(c->struck);
	return st;
}

enum status correct_with(const struct audit *a, const struct election_params *params,
                         const struct voters *voters, const struct correct_ask *ask,
                         struct fault *fault)
{
	struct correcting c = { .folder = { .lock = -1 }, .params = params, .voters = *voters,
	                        .ask = ask };

	return correct_all(&c, a, fault);
}

static enum status correct_roll(const struct audit *a, struct fault *fault)
{
	struct correcting c = { .folder = { .lock = -1 }, .params = election_params(a->election) };
	const enum status st = correct_all(&c, a, fault);

	if (st == ST_OK)
		say_next(&c);
	voters_free(&c.voters);
	params_unref(c.params);
	return st;
}

int run_correct_roll(void)
{
	return with_election(correct_roll);
}
