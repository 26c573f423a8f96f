/*
 * holder.c: checks that a reserve voting card is mailed to the right voter. It finds the card's
 * entry on the voter roll, and compares the recipient with the voter first enrolled in that entry.
 */
#include "tally-server/officer/mail/holder.h"

#include "common/define/credential.h"
#include "tally-server/officer/officer.h"
#include "tally-server/officer/register/voters.h"

#include <string.h>

static uint64_t print_of(const struct manifest *m, const uint8_t *key)
{
	return credential_fingerprint(m->election_id, key, group_element_len(m->suite));
}

/* Finds the roll entry that now holds the card with this fingerprint, and returns the entry as it
 * was when the polls opened.  Returns false if the card is not on the roll. */
static bool find_first_entry(struct roll_entry *out, const struct roll *roll, const char *card)
{
	uint64_t print;

	if (roll == NULL || credential_fingerprint_parse(&print, card) != ST_OK)
		return false;
	for (uint32_t i = 0; i < roll->count; i++) {
		roll_at(roll, i, out);
		if (print_of(roll->manifest, out->key) == print) {
			roll_entry_read(out, roll->manifest->suite, roll->entries + i * roll->entry_len);
			return true;
		}
	}
	return false;
}

static bool is_holder(const struct manifest *m, const struct voters *issued, const uint8_t *first,
                      const char *voter)
{
	const uint64_t print = print_of(m, first);
	bool was_enrolled = false;

	for (size_t i = 0; i < issued->count; i++) {
		if (strcmp(issued->list[i].note, voter) != 0)
			continue;
		if (issued->list[i].print == print)
			return true;
		was_enrolled = true;
	}
	return !was_enrolled && manifest_is_vacant_key(m, first);
}

static bool was_sent_to_another(const struct manifest *m, const struct print_card *card,
                                const struct mail_journal *journal)
{
	char key[MAIL_KEY_TEXT];

	for (size_t i = 0; i < journal->len; i++) {
		const struct mail_entry *e = &journal->entries[i];

		mail_journal_key(key, m, e->kind, e->number, card->code);
		if (e->outcome != MAIL_FAILED && strcmp(key, e->key) == 0 &&
		    strcmp(e->number, card->note) != 0)
			return true;
	}
	return false;
}

enum status holder_check(const struct manifest *m, const struct print_card *card,
                         const struct mail_journal *journal, struct fault *fault)
{
	struct audit a = { .verdict = AUDIT_UNDECIDED };
	struct voters issued = { 0 };
	struct roll_entry first;
	enum status st;

	if ((st = office_archive(&a, opt.archive, m->election_id, fault)) != ST_OK ||
	    (st = voters_read_issued(&issued, m, opt.issued, fault)) != ST_OK)
		goto out;
	if (!find_first_entry(&first, election_roll(a.election), card->print)) {
		st = fault_set(fault, ST_ROLL, "reserve card %u is not on the roll",
		               (unsigned int)opt.card);
		fault_next(fault, "Complete change-card, then run this again with a newer archive.");
	} else if (!is_holder(m, &issued, first.key, card->note) ||
	           was_sent_to_another(m, card, journal)) {
		st = fault_set(fault, ST_ROLL, "reserve card %u belongs to another voter",
		               (unsigned int)opt.card);
		fault_next(fault, "Nothing was sent. Check --card and --envelope.");
	}
out:
	voters_free(&issued);
	audit_free(&a);
	return st;
}
