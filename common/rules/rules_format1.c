/*
 * rules_format1.c: checks and state transitions for evidence, complaints and incidents, which exist
 * only in format 1 (protocol.md B10 to B12).
 *
 * Nothing here changes the phase, the roll, the ballots or the tally, or enters the state hash.
 *
 * Invariant: the quotas of limits.h bound the memory used, whatever is submitted.
 */
#include "common/rules/state.h"

#include "common/rules/accuse.h"
#include "common/rules/check.h"
#include "common/rules/check_amend.h"
#include "crypto/hash.h"
#include "crypto/sign.h"

_Static_assert((int)EVIDENCE_CAST_AND_TESTED < (int)STATE_OFFENCES, "a counter for each kind");

/* --- checks against the snapshot ------------------------------------------------------------- */

static enum status check_evidence_tx(const struct election_params *p, const struct tx *tx)
{
	struct accusation a;
	struct tx_evidence t;
	struct evidence e;
	enum status st;

	if ((st = tx_evidence_decode(&t, tx)) != ST_OK ||
	    (st = evidence_decode(&e, t.evidence, t.evidence_len)) != ST_OK)
		return st;
	return accuse_check(&a, p, &e);
}

static enum status check_accused(const struct election_params *p, const struct tx *tx)
{
	struct tx_complaint t;
	enum status st = tx_complaint_decode(&t, tx);

	if (st != ST_OK)
		return st;
	return check_has_party(p->manifest, &t.about) ? ST_OK : ST_ROLE;   /* for a kiosk, see
	                                                                    * rule_complaint */
}

enum status check_first_report(const struct election_params *p, const struct tx *tx)
{
	struct tx_signed sig;
	struct signable m;
	struct report_party by;
	const uint8_t *key;
	enum status st = tx_report_decode(&by, &sig, tx);

	if (st != ST_OK)
		return st;
	if ((key = check_reporter(p->manifest, &by)) == NULL)
		return ST_ROLE;
	m = check_message(p, tx->type, sig.body, sig.body_len);
	if ((st = sign_verify(key, sig.sig, &m)) != ST_OK)
		return st;
	/* The signature is verified first, so that unauthenticated senders cannot trigger the costly
	 * check of the evidence. */
	if (tx->type == TX_EVIDENCE)
		return check_evidence_tx(p, tx);
	return tx->type == TX_COMPLAINT ? check_accused(p, tx) : ST_OK;
}

/* --- state transitions ----------------------------------------------------------------------- */

static enum status count_up(struct election *e, uint8_t *counter, unsigned int max)
{
	uint8_t next = (uint8_t)(*counter + 1);

	if (*counter >= max)
		return ST_QUOTA;
	return journal_set(e->journal, counter, &next, sizeof(next));
}

static enum status party_exists(const struct election *e, const struct report_party *p)
{
	return rule_has_party(e, p) ? ST_OK : ST_ROLE;
}

enum status rule_evidence(struct election *e, const struct tx *tx)
{
	struct tx_evidence t;
	struct evidence ev;
	struct accusation a;
	enum status st;

	if ((st = tx_evidence_decode(&t, tx)) != ST_OK ||
	    (st = evidence_decode(&ev, t.evidence, t.evidence_len)) != ST_OK ||
	    (st = accuse_name(&a, e->m, &ev)) != ST_OK ||
	    (st = party_exists(e, &a.accused)) != ST_OK ||
	    (st = accuse_stand(&ev, e)) != ST_OK ||   /* checks the evidence against the state */
	    (st = index_put(&e->reported, e->journal, a.offence)) != ST_OK)
		return st;
	if ((st = count_up(e, &e->reports->of[party_slot(&a.accused)][a.kind],
	                   LIMIT_EVIDENCE_OF)) != ST_OK)
		return st;
	return count_up(e, &e->reports->evidence[party_slot(&t.by)][a.kind], LIMIT_EVIDENCE_BY);
}

/* Records the hash of the signed body, so that the same statement is accepted only once. */
static enum status take_statement(struct election *e, enum tx_type type,
                                  const struct tx_signed *sig)
{
	uint8_t key[HASH256_BYTES];
	struct hash h;

	hash256_purpose(&h, "statement");
	hash_field_u8(&h, (uint8_t)type);
	hash_field(&h, sig->body, sig->body_len);
	hash256_final(&h, key);
	return index_put(&e->reported, e->journal, key);
}

enum status rule_complaint(struct election *e, const struct tx *tx)
{
	struct tx_complaint t;
	enum status st;

	if ((st = tx_complaint_decode(&t, tx)) != ST_OK ||
	    (st = party_exists(e, &t.about)) != ST_OK ||
	    (st = take_statement(e, tx->type, &t.sig)) != ST_OK)
		return st;
	return count_up(e, &e->reports->complaints[party_slot(&t.by)], LIMIT_COMPLAINTS);
}

enum status rule_incident(struct election *e, const struct tx *tx)
{
	struct tx_incident t;
	struct report_party kiosk = { .role = PARTY_KIOSK };
	enum status st;

	if ((st = tx_incident_decode(&t, tx)) != ST_OK)
		return st;
	kiosk.index = t.kiosk;
	if ((t.has_kiosk && (st = party_exists(e, &kiosk)) != ST_OK) ||
	    (st = take_statement(e, tx->type, &t.sig)) != ST_OK)
		return st;
	return count_up(e, &e->reports->incidents[party_slot(&t.by)], LIMIT_INCIDENTS);
}

/* Checks that the accused exists, and that the accusation is new and within the quota. */
enum status accuse_room(const struct accusation *a, const struct election *e)
{
	enum status st = party_exists(e, &a->accused);

	if (st != ST_OK)
		return st;
	if (index_find(&e->reported, a->offence) != NULL)
		return ST_DUPLICATE;
	return e->reports->of[party_slot(&a->accused)][a->kind] < LIMIT_EVIDENCE_OF ? ST_OK
	                                                                           : ST_QUOTA;
}
