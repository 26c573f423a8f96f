/*
 * guided_desk.c: the registrar's changes while the polls are open.  A reserve card replaces a lost
 * or damaged one, or goes to a late member (guided.h).
 *
 * Invariant: everything that can refuse a change is checked before the secret words are asked for.
 */
#include "tally-server/officer/guided/guided.h"

#include "common/define/credential.h"
#include "common/desk/motion.h"
#include "common/words/words.h"
#include "tally-server/officer/cards/bag.h"

#include <stdlib.h>

enum { CARD_BYTES = 1024, RESERVES_MAX = 1000000 };

struct change {
	struct keyring *s;
	struct reserves reserves;
	struct card_change what;
	char old_card[CREDENTIAL_FINGERPRINT_TEXT];
};

/* --- signing --------------------------------------------------------------------------------- */

/* ST_AGAIN, with the reason on the screen, if the change cannot be made. */
static enum status draft(struct proposal *p, uint8_t tx[static CARD_BYTES], struct change *c,
                         struct fault *fault)
{
	const struct workspace *d = c->s->workspace;
	enum status st;

	c->what.reserve = c->reserves.path;
	if ((st = card_change_draft(p, tx, CARD_BYTES, d->audit.election, &c->what, fault)) != ST_OK)
		return st;
	if (!motion_clashes(d, p))
		return ST_OK;
	talk_say(TALK_STOP,
	         "Envelope %u is already assigned to another voter, or this card is "
	         "already being replaced.",
	         c->what.card);
	return ST_AGAIN;
}

/* Makes more reserve cards first if what.card does not exist yet. */
static enum status agree_and_sign(struct change *c, struct fault *fault)
{
	const bool needs_more = c->what.card > c->reserves.count;
	uint8_t tx[CARD_BYTES];
	struct proposal p;
	enum status st = needs_more ? ST_OK : draft(&p, tx, c, fault);

	if (needs_more)
		talk_say(TALK_PLAIN, "All reserve cards have been used, so you will print new ones.");
	if (st == ST_OK)
		st = keyring_open(c->s, KEYRING_AGREE, fault);
	if (st == ST_OK && needs_more &&
	    (st = guided_make_reserves(c->s, &c->reserves, fault)) == ST_OK)
		st = guided_keep_lists(c->s, fault);
	if (st == ST_OK && needs_more)
		st = guided_cards(c->s, fault);
	if (st != ST_OK || (st = draft(&p, tx, c, fault)) != ST_OK ||
	    (st = guided_sign(&p, c->s, fault)) != ST_OK ||
	    (st = motion_add(c->s->workspace, &p, fault)) != ST_OK)
		return st;
	return workflow_save(&c->s->flow, fault);
}

/* With a USB drive, changes wait for hours, so the registrar says which envelope she has put
 * aside. */
static enum status choose_reserve(struct change *c)
{
	const struct reserves *r = &c->reserves;
	enum status st;

	c->what.card = r->next != 0 ? r->next : r->count + 1;
	if (r->next == 0 && guided_next_batch(r, c->s->workspace) == 0) {
		talk_say(TALK_STOP, "All the reserve cards that the signed rules allow have been used.");
		return ST_AGAIN;
	}
	if (c->s->workspace->transport.is_network || r->next == 0)
		return ST_OK;
	st = talk_choose(&c->what.card, RESERVES_MAX,
	                 "Which sealed envelope should the voter get? "
	                 "Type the number of its reserve card");
	if (st != ST_OK || c->what.card == 0)
		return st == ST_OK ? ST_NOT_FOUND : st;
	if (c->what.card <= r->count)
		return ST_OK;
	talk_say(TALK_WAIT,
	         "There is no reserve card %u. Use the number after the words \"Reserve "
	         "card\", not the one in the card's corner.",
	         c->what.card);
	return ST_AGAIN;
}

/* --- a lost or damaged card ------------------------------------------------------------------ */

static enum status check_holder(struct holder *h, const struct change *c, const char *typed,
                                bool has_bag, struct fault *fault)
{
	const struct workspace *d = c->s->workspace;
	const uint32_t limit = d->manifest->day.card_changes[CARD_LOST - 1];
	const enum status st = guided_find_holder(h, d, &c->reserves, typed, fault);
	struct ballot_record ballot;
	struct election_day day;

	election_day(d->audit.election, &day);
	if (st == ST_NOT_FOUND)
		talk_say(TALK_WAIT,
		         has_bag ? WORDS("No card has the serial number \"%s\". For a reserve card, type "
		                         "for example: reserve 3") :
		                   WORDS("No voter has the number or the name \"%s\". For a late member's "
		                         "card, type for example: reserve 3"),
		         typed);
	else if (st == ST_DUPLICATE)
		talk_say(TALK_WAIT,
		         "\"%s\" matches several voters. Type the number exactly as it is on "
		         "the list.",
		         typed);
	else if (st == ST_ROLL)
		talk_say(TALK_STOP,
		         "%s: this card is not valid, so it cannot be replaced. It has already "
		         "been cancelled, or was never given out.",
		         h->text);
	else if (st != ST_OK)
		return st;
	else if (election_find_voter(d->audit.election, h->place, &ballot) == ST_OK)
		talk_say(TALK_STOP,
		         "%s: somebody has already voted with this card, so it cannot be "
		         "replaced.",
		         h->text);
	else if (day.card_changes[CARD_LOST - 1] >= limit)
		talk_say(TALK_STOP, "No more cards can be replaced. The limit in the signed rules is %u.",
		         limit);
	else
		return ST_OK;
	return ST_AGAIN;
}

/* ST_AGAIN: nothing was changed, and the screen says why.  ST_NOT_FOUND: the user went back. */
static enum status replace(struct change *c, const char *typed, bool has_bag, struct fault *fault)
{
	struct holder h;
	enum status st;

	if ((st = check_holder(&h, c, typed, has_bag, fault)) != ST_OK ||
	    (st = choose_reserve(c)) != ST_OK)
		return st;
	credential_fingerprint_format(c->old_card, h.print);
	c->what.reason = CARD_LOST;
	c->what.old_card = c->old_card;
	talk_say(TALK_PLAIN, "You are about to cancel this card, and replace it with reserve card %u:",
	         c->what.card);
	talk_say(TALK_LIST, "    %s", h.text);
	if (has_bag)
		talk_say(TALK_PLAIN,
		         c->s->workspace->manifest->previous.number == 0 ?
		             WORDS("Check that it shows the fingerprint %s, and keep it.") :
		             WORDS("Check that it shows the fingerprint %s, and keep it. A card that was "
		                   "printed ahead has none, and must show the number of this vote's pack."),
		         c->old_card);
	if ((st = agree_and_sign(c, fault)) != ST_OK)
		return st == ST_AGAIN ? ST_NOT_FOUND : st;
	if (c->s->workspace->transport.is_network)
		talk_say(TALK_NEXT,
		         "You have signed the replacement. Once the screen says that it is on "
		         "record, hand out reserve card %u.",
		         c->what.card);
	else
		talk_say(TALK_OK, "You have signed the replacement. Give the voter the envelope only after "
		                  "the election officer has approved it and a server has accepted it.");
	return ST_OK;
}

static enum status ask_card(char typed[static TALK_LINE], const struct workspace *d, bool has_bag)
{
	if (has_bag)
		return talk_ask(typed, "What is the serial number inside the damaged card? To go back, "
		                       "press Enter");
	if (d->transport.is_network)
		return talk_ask(typed, "What is the number or the name of the voter who lost the card? To "
		                       "go back, press Enter");
	return talk_ask(typed, "What is the number, on your list, of the voter who lost the card? If "
	                       "there are no more, press Enter");
}

enum status guided_replace_cards(struct keyring *s, bool has_bag, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	char typed[TALK_LINE];
	enum status st;

	do {
		struct change c = { .s = s };

		if ((st = ask_card(typed, d, has_bag)) != ST_OK || typed[0] == '\0')
			return st;
		if (answer_is_secret(typed))
			st = ST_AGAIN;
		else if ((st = guided_read_reserves(&c.reserves, d, fault)) == ST_OK)
			st = replace(&c, typed, has_bag, fault);
		free(c.reserves.list);
	} while (st == ST_AGAIN || (st == ST_OK && !d->transport.is_network));
	return st == ST_NOT_FOUND && fault->what[0] == '\0' ? ST_OK : st;
}

/* --- a late member --------------------------------------------------------------------------- */

static enum status choose_style(uint16_t *style, const struct manifest *m)
{
	unsigned int chosen = 1;
	enum status st = ST_OK;

	for (uint16_t i = 0; m->styles_len > 1 && i < m->styles_len; i++)
		talk_say(TALK_LIST, "%u  %s", i + 1U, bag_label(m, i).text);
	if (m->styles_len > 1)
		st = talk_choose(&chosen, m->styles_len, "Which is the member's district? Type its number");
	*style = (uint16_t)(chosen - 1);
	return st == ST_OK && chosen == 0 ? ST_AGAIN : st;
}

/* Returns the weight of the style's next vacant place, or 0 if it has none. */
static uint32_t vacant_weight(const struct roll *roll, uint16_t style)
{
	struct roll_entry entry;

	for (uint32_t i = 0; i < roll->count; i++) {
		roll_at(roll, i, &entry);
		if (entry.style == style && roll_is_vacant(roll, i))
			return entry.weight;
	}
	return 0;
}

static enum status check_places(uint16_t *style, const struct workspace *d)
{
	const struct roll *roll = election_roll(d->audit.election);
	const uint32_t places = manifest_vacant_count(d->manifest);
	enum status st;

	if (places == 0)
		talk_say(TALK_STOP, "Nobody can be added, because the rules that the trustees signed have "
		                    "no places for late members.");
	else if (roll->vacant == 0)
		talk_say(TALK_STOP,
		         words_count(words_locale(),
		                     "Nobody else can be added. The rules that the trustees signed allow "
		                     "%u late member, and that place has been taken.",
		                     "Nobody else can be added. The rules that the trustees signed allow "
		                     "%u late members, and all those places have been taken.",
		                     places),
		         places);
	else if (motion_waits(d, TX_CARD_CHANGE))
		talk_say(TALK_WAIT, "The last reserve card is not on record yet. Try again once it is.");
	else if ((st = choose_style(style, d->manifest)) != ST_OK || vacant_weight(roll, *style) > 0)
		return st;
	else
		talk_say(TALK_STOP,
		         "No place for a late member is left in \"%s\". The places were divided "
		         "among the districts before the polls opened.",
		         bag_label(d->manifest, *style).text);
	return ST_AGAIN;
}

enum status guided_add_member(struct keyring *s, struct fault *fault)
{
	const struct workspace *d = s->workspace;
	struct change c = { .s = s, .what.reason = CARD_ADDED };
	uint16_t style = 0;
	enum status st = check_places(&style, d);

	if (st == ST_OK && (st = guided_read_reserves(&c.reserves, d, fault)) == ST_OK &&
	    (st = choose_reserve(&c)) == ST_OK) {
		c.what.style = d->manifest->styles[style].id;
		talk_say(TALK_PLAIN,
		         "You are about to add a late member, with reserve card %u. First "
		         "check that they may vote, and are not in the register already. The "
		         "trustees will see the addition before the count.",
		         c.what.card);
		if (d->manifest->weights_reveal)
			talk_say(TALK_WAIT, "Their vote will have the weight %u, which cannot be changed.",
			         vacant_weight(election_roll(d->audit.election), style));
		st = agree_and_sign(&c, fault);
	}
	if (st == ST_OK)
		talk_say(TALK_NEXT,
		         "Write the member's name into the register, and have them sign. Once "
		         "the screen says that they are on record, hand out reserve card %u.",
		         c.what.card);
	free(c.reserves.list);
	return st == ST_AGAIN ? ST_OK : st;
}
