/*
 * places.c: matches members to places on the roll by the fingerprints of their voting cards.
 */
#include "tally-server/hosted/election/online/members/places.h"

#include "common/base/alloc.h"
#include "common/ledger/amend.h"
#include "tally-server/hosted/election/conductor/nodes.h"
#include "tally-server/hosted/election/online/members/codes.h"
#include "tally-server/hosted/election/state/delivery.h"
#include "tally-server/officer/register/voters.h"

#include <stdlib.h>
#include <string.h>

struct known_card {
	uint64_t print;
	uint32_t place;
};

static int compare_cards(const void *a, const void *b)
{
	const struct known_card *x = a, *y = b;

	return (x->print > y->print) - (x->print < y->print);
}

/* Returns the first and the current card of each place, sorted.  The caller frees them. */
static struct known_card *list_cards(const struct roll *roll)
{
	struct known_card *cards = alloc_zero(2 * (size_t)roll->count, sizeof(*cards)), *next = cards;

	if (cards == NULL)
		return NULL;
	for (uint32_t place = 0; place < roll->count; place++) {
		const uint8_t *first = roll->entries + place * roll->entry_len;

		*next++ = (struct known_card){ codes_print_at(roll, place), place };
		*next++ = (struct known_card){
			credential_fingerprint(roll->manifest->election_id, first, ROLL_CARD_BYTES), place
		};
	}
	qsort(cards, 2 * (size_t)roll->count, sizeof(*cards), compare_cards);
	return cards;
}

static uint32_t place_of(const struct known_card *cards, const struct roll *roll, uint64_t print)
{
	const struct known_card wanted = { .print = print };
	const struct known_card *found = bsearch(&wanted, cards, 2 * (size_t)roll->count,
	                                         sizeof(*cards), compare_cards);

	return found == NULL ? ROLL_NONE : found->place;
}

enum status places_find(uint32_t **out, const struct online *o, size_t count, struct fault *fault)
{
	const struct roll *roll = election_roll(o->conductor.chain.election);
	const size_t enrolled = dir_number(&o->dir.work, STATE_ENROLLED);
	uint32_t *places = *out = alloc_zero(count + 1, sizeof(*places));
	struct known_card *cards = places == NULL ? NULL : list_cards(roll);
	struct voters issued = { 0 };
	char text[64];
	uint64_t print;
	enum status st;

	if (cards == NULL) {
		(void)fault_set(fault, ST_NO_MEMORY, "not enough memory");
		return ST_NO_MEMORY;
	}
	for (size_t i = 0; i < count; i++) {
		places[i] = ROLL_NONE;
		if (i >= enrolled &&
		    dir_get(&o->dir.work, text, sizeof(text), FORMAT(STATE_MEMBER_CARD, i + 1)) &&
		    credential_fingerprint_parse(&print, text) == ST_OK)
			places[i] = place_of(cards, roll, print);
	}
	st = voters_read_issued(&issued, roll->manifest,
	                        dir_path(&o->dir.work, LAYOUT_ISSUED).text, fault);
	for (size_t i = 0; st == ST_OK && i < issued.count; i++) {
		const size_t member = strtoul(issued.list[i].note, NULL, 10);

		if (member >= 1 && member <= count)
			places[member - 1] = place_of(cards, roll, issued.list[i].print);
	}
	voters_free(&issued);
	free(cards);
	return st;
}

enum status places_change(struct online *o, struct draft_place *changes, size_t count,
                          enum card_reason reason, struct fault *fault)
{
	const size_t size = 1 + count * DRAFT_PLACE_BYTES;
	uint8_t *body = alloc_zero(size, 1);
	struct proposal p = { .by_len = 0 };
	enum status st;

	if (body == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	(void)dir_remove(&o->dir.work, STATE_PLACES_TX);
	st = draft_cards(&p, body, size, o->conductor.chain.election, changes, count, reason, fault);
	if (st == ST_OK)
		st = officials_finish(&o->conductor, &p, STATE_PLACES_TX, fault);
	free(body);
	if (st != ST_OK || (st = nodes_offer(&o->dir.work, STATE_PLACES_TX, fault)) == ST_AGAIN)
		return st;
	o->needs_backup = true;
	return conductor_refresh(&o->conductor, fault);
}

/* --- removals --------------------------------------------------------------------------------- */

enum status places_note_removal(const struct election_dir *dir, struct fault *fault)
{
	return dir_mark(&dir->work, fault, STATE_REMOVALS);
}

static enum status remove_places(struct online *o, const struct delivery *d, const uint32_t *places,
                                 struct fault *fault)
{
	const struct election *e = o->conductor.chain.election;
	const struct manifest *m = o->conductor.chain.manifest;
	const size_t left = m->day.card_changes[CARD_REMOVED - 1] - election_roll(e)->removed;
	struct draft_place *changes = alloc_zero(AMEND_CHANGES_MAX, sizeof(*changes));
	struct ballot_record ballot;
	struct credential_code code;
	struct credential card;   /* not secret, because a removed place cannot vote */
	enum status st = ST_OK;
	size_t count = 0;

	if (changes == NULL)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	for (size_t i = 0; i < d->members.count && count < left && count < AMEND_CHANGES_MAX; i++) {
		if (d->state[i] != DELIVERY_REMOVED || places[i] == ROLL_NONE ||
		    roll_is_removed(election_roll(e), places[i]) ||
		    roll_is_paper(election_roll(e), places[i]) ||
		    election_find_voter(e, places[i], &ballot) == ST_OK)
			continue;
		do
			credential_code_generate(&code);
		while (credential_derive(&card, m->suite, m->election_id, &code) != ST_OK);
		changes[count].place = places[i];
		memcpy(changes[count++].new_key, card.key_bytes, ROLL_CARD_BYTES);
	}
	if (count > 0)
		st = places_change(o, changes, count, CARD_REMOVED, fault);
	else
		(void)dir_remove(&o->dir.work, STATE_REMOVALS);
	free(changes);
	return st;
}

enum status step_removals(struct online *o, struct fault *fault)
{
	uint32_t *places = NULL;
	struct delivery d;
	enum status st;

	if (online_phase(o) != ONLINE_OPEN || !facts_is(&o->dir.work, FACT_REMOVALS))
		return ST_OK;
	if ((st = delivery_read(&d, &o->dir, fault)) == ST_OK &&
	    (st = places_find(&places, o, d.members.count, fault)) == ST_OK)
		st = remove_places(o, &d, places, fault);
	free(places);
	delivery_free(&d);
	return st;
}
