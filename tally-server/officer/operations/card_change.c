/*
 * card_change.c: drafts the transaction that replaces a voting card with a reserve card, after
 * looking up the public keys of both cards.
 */
#include "tally-server/officer/operations/card_change.h"

#include "common/define/credential.h"
#include "common/office/current_card.h"
#include "common/office/draft.h"
#include "common/office/office.h"
#include "common/text/fold.h"
#include "tally-server/officer/cards/cards.h"

#include <stdlib.h>
#include <string.h>

/* Counts the issued cards whose note equals `envelope`, and sets *print to the fingerprint of the
 * last match. With is_loose, case, accents and punctuation are ignored. */
static unsigned int count_notes(uint64_t *print, const struct voters *issued, const char *envelope,
                                bool is_loose)
{
	char wanted[FOLD_BYTES], note[FOLD_BYTES];
	unsigned int found = 0;

	fold_words(wanted, envelope);
	for (size_t i = 0; i < issued->count; i++) {
		fold_words(note, issued->list[i].note);
		if (is_loose ? wanted[0] == '\0' || strcmp(note, wanted) != 0 :
		               strcmp(issued->list[i].note, envelope) != 0)
			continue;
		*print = issued->list[i].print;
		found++;
	}
	return found;
}

/* Finds the fingerprint of the card whose note in the list of issued cards is r->envelope. */
static enum status find_envelope(uint64_t *print, const struct manifest *m,
                                 const struct card_change *r, struct fault *fault)
{
	struct voters issued;
	unsigned int found = 0;
	enum status st = voters_read_issued(&issued, m, r->issued, fault);

	if (st == ST_OK && (found = count_notes(print, &issued, r->envelope, false)) == 0)
		found = count_notes(print, &issued, r->envelope, true);
	voters_free(&issued);
	if (st != ST_OK || found == 1)
		return st;
	(void)fault_set(fault, ST_NOT_FOUND, "%s has %u cards with the note \"%s\"", r->issued, found,
	                r->envelope);
	fault_next(fault, "Look up the fingerprint of the lost card in that file, and use --old "
	           "FINGERPRINT.");
	return ST_NOT_FOUND;
}

/* Finds the public key of the card that is to be replaced. *key points into the roll. */
static enum status find_old(const uint8_t **key, const struct roll *roll,
                            const struct card_change *r, struct fault *fault)
{
	const struct manifest *m = roll->manifest;
	struct roll_entry entry;
	uint64_t print = 0;
	enum status st = ST_OK;

	if ((r->old_card == NULL) == (r->envelope == NULL) ||
	    (r->envelope == NULL) != (r->issued == NULL))
		return fault_set(fault, ST_USAGE, "identify the old card with --old FINGERPRINT, or with "
		                 "--envelope NOTE and --issued FILE");
	if (r->envelope != NULL) {   /* the original card may have been replaced already */
		if ((st = find_envelope(&print, m, r, fault)) == ST_OK)
			st = office_current_card(&print, m, r->archive, fault);
	} else if (credential_fingerprint_parse(&print, r->old_card) != ST_OK)
		st = fault_set(fault, ST_USAGE, "\"%s\" is not a card fingerprint, which has the form "
		               "XXXX-XXXX-XXXX", r->old_card);
	for (uint32_t i = 0; st == ST_OK && i < roll->count; i++) {
		roll_at(roll, i, &entry);
		*key = entry.key;
		if (credential_fingerprint(m->election_id, entry.key,
		                           group_element_len(m->suite)) == print)
			return ST_OK;
	}
	return st != ST_OK ? st : fault_set(fault, ST_ROLL, "the old card is not on the roll");
}

/* Finds a roll entry that is still free for a late voter with the ballot style r->style. *key
 * points into the roll. */
static enum status find_vacant(const uint8_t **key, const struct roll *roll,
                               const struct card_change *r, struct fault *fault)
{
	const struct manifest *m = roll->manifest;
	const uint16_t style = r->style != NULL ? manifest_find_style(m, r->style) :
	                       m->styles_len == 1 ? 0 : MANIFEST_NONE;
	struct roll_entry entry;

	if (r->old_card != NULL || r->envelope != NULL)
		return fault_set(fault, ST_USAGE, "a late voter has no old card: leave out --old and "
		                 "--envelope");
	if (style == MANIFEST_NONE)
		return fault_set(fault, ST_USAGE, "give the id of the late voter's ballot style, such as "
		                 "--style %s", m->styles[0].id);
	for (uint32_t i = 0; i < roll->count; i++) {
		roll_at(roll, i, &entry);
		*key = entry.key;
		if (entry.style == style && roll_is_vacant(roll, i))
			return ST_OK;
	}
	(void)fault_set(fault, ST_QUOTA, "no place is left for a late voter with the ballot style "
	                "\"%s\"", m->styles[style].id);
	fault_why(fault, "The number of such places (%u) was fixed when the trustees signed the "
	          "election.", manifest_vacant_count(m));
	return ST_QUOTA;
}

static enum status find_new(uint8_t *key, const struct manifest *m, const struct card_change *r,
                            struct fault *fault)
{
	uint8_t *list;
	size_t len;
	enum status st = office_read(&list, &len, r->reserve, 64 << 20, fault);

	if (st != ST_OK)
		return st;
	st = cards_find_reserve(key, group_element_len(m->suite), (const char *)list, r->card);
	free(list);
	return st == ST_OK ? ST_OK :
	       fault_set(fault, st, "%s has no reserve card %u", r->reserve, r->card);
}

enum status card_change_draft(struct proposal *p, uint8_t *tx, size_t cap, struct election *e,
                              const struct card_change *r, struct fault *fault)
{
	uint8_t new_key[GROUP_ELEMENT_BYTES_MAX];
	const struct roll *roll = election_roll(e);
	const uint8_t *old_key = NULL;
	enum status st;

	if (roll == NULL || !check_is_of_phase(roll->manifest, TX_CARD_CHANGE, election_phase(e))) {
		(void)fault_set(fault, ST_PHASE, "cards can only be replaced while the polls are open, in "
		                "elections of format 2 or later");
		fault_why(fault, "The election's current phase is \"%s\".",
		          election_phase_name(election_phase(e)));
		fault_next(fault, "Before the polls open, correct the roll instead: tally-officer "
		           "correct-roll.");
		return ST_PHASE;
	}
	if ((st = r->reason == CARD_ADDED ? find_vacant(&old_key, roll, r, fault) :
	                                    find_old(&old_key, roll, r, fault)) != ST_OK ||
	    (st = find_new(new_key, roll->manifest, r, fault)) != ST_OK)
		return st;
	return draft_card(p, tx, cap, e, old_key, new_key, r->reason, fault);
}
