/*
 * card_change.c: replaces a card on the roll while the vote is open (protocol.md 7.6).
 */
#include "tally-server/hosted/election/meeting/round/card_change.h"

#include "common/define/credential.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/conductor/officials.h"
#include "tally-server/hosted/election/meeting/agenda/state.h"
#include "tally-server/hosted/election/meeting/round/cards.h"

/* Derives the credential under which a code appears on the roll. */
static enum status key_of(struct credential *out, const struct manifest *m, const char *code)
{
	struct credential_code c;
	enum status st = credential_code_parse(&c, NULL, code, CREDENTIAL_CODE_TEXT - 1);

	if (st == ST_OK)
		st = credential_derive(out, m->suite, m->election_id, &c);
	mem_wipe(&c, sizeof(c));
	return st;
}

/* Writes the old card's fingerprint.  ST_DUPLICATE: that card has voted.  ST_EXISTS: the new
 * code is already on the roll, because an interrupted run made the change. */
static enum status find_card(char old[static CREDENTIAL_FINGERPRINT_TEXT], const struct audit *a,
                             const char *old_code, const char *code)
{
	const struct manifest *m = a->manifest;
	const struct roll *roll = election_roll(a->election);
	struct ballot_record ballot;
	struct credential c;
	uint32_t place;
	enum status st = key_of(&c, m, code);

	if (st != ST_OK)
		return st;
	if (roll_find(roll, c.key_bytes) != ROLL_NONE)
		st = ST_EXISTS;
	else if (election_phase(a->election) != PHASE_OPEN)
		st = ST_PHASE;
	else if ((st = key_of(&c, m, old_code)) == ST_OK) {
		place = roll_find(roll, c.key_bytes);
		credential_fingerprint_format(old, credential_fingerprint(m->election_id, c.key_bytes,
		                                                          group_element_len(m->suite)));
		st = place == ROLL_NONE ? ST_ROLL :
		     election_find_voter(a->election, place, &ballot) == ST_OK ? ST_DUPLICATE : ST_OK;
	}
	credential_wipe(&c);
	return st;
}

enum status meeting_find_missing(bool is_missing[static MEETING_MEMBERS], const struct meeting *h,
                                 struct fault *fault)
{
	const struct audit *a = &h->conductor->chain;
	enum status st = conductor_refresh(h->conductor, fault);

	for (unsigned int i = 0; i < h->members && st == ST_OK; i++) {
		char code[CREDENTIAL_CODE_TEXT];
		struct ballot_record ballot;
		struct credential c;
		uint32_t place = ROLL_NONE;

		if ((st = meeting_read_card_code(code, h, i, fault)) == ST_OK &&
		    key_of(&c, a->manifest, code) == ST_OK)
			place = roll_find(election_roll(a->election), c.key_bytes);
		is_missing[i] = place != ROLL_NONE &&
		                election_find_voter(a->election, place, &ballot) != ST_OK;
		credential_wipe(&c);
		mem_wipe(code, sizeof(code));
	}
	return st;
}

static enum status change(const struct meeting *h, const char *old, const char *code,
                          struct fault *fault)
{
	const char *out = FORMAT("spare-%.14s", old), *tx = FORMAT("%s.tx", out);
	const struct card_change change = {
		.reason = CARD_LOST, .old_card = old, .reserve = FORMAT("%s/reserve.txt", out), .card = 1,
	};
	enum status st = dir_put(&h->dir.work, fault, LAYOUT_CODES, "%.*s\n", CREDENTIAL_CODE_TEXT - 1,
	                         code);

	if (st == ST_OK && (st = officials_reserve(h->conductor, 1, LAYOUT_CODES, out, fault)) == ST_OK)
		st = officials_change_card(h->conductor, change, tx, fault);
	meeting_forget_codes(&h->dir.work);
	return st == ST_OK ? nodes_submit(&h->dir.work, tx, fault) : st;
}

enum status meeting_swap_card(const struct meeting *h, const char *old, const char *code,
                              struct fault *fault)
{
	char old_fingerprint[CREDENTIAL_FINGERPRINT_TEXT] = "";
	enum status st = conductor_refresh(h->conductor, fault);

	if (st != ST_OK)
		return st;
	if ((st = find_card(old_fingerprint, &h->conductor->chain, old, code)) == ST_OK)
		return change(h, old_fingerprint, code, fault);
	return st == ST_EXISTS ? ST_OK :
	       fault_set(fault, st, "this card cannot be replaced now: %s", fault_reason(st));
}
