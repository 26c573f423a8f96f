/*
 * act_closing.c: checks a proposal to accept a kiosk's close-of-poll report that arrived too late.
 * Such a report also needs the signatures of t trustees (protocol.md 7.10).  See act.h.
 */
#include "common/office/act.h"

#include "crypto/mem.h"
#include "crypto/sign.h"

#include <stdlib.h>

/* The report must be signed by the admitted kiosk, which must not have closed already. */
static enum status judge(const struct election *e, const struct tx_closing *c)
{
	const struct election_params *p = election_params(e);
	const struct signable m = check_message(p, TX_KIOSK_CLOSING, c->sig.body, c->sig.body_len);
	struct params_device device;
	enum status st;

	if ((st = election_device(e, c->kiosk, &device)) == ST_OK &&
	    !mem_is_equal(device.sign_key, c->kiosk_key, sizeof(device.sign_key)))
		st = ST_ROLE;
	if (st == ST_OK && election_has_closed(e, c->kiosk))
		st = ST_DUPLICATE;
	if (st == ST_OK)
		st = sign_verify(c->kiosk_key, c->sig.sig, &m);
	params_unref(p);
	return st;
}

enum status act_judge_closing(const struct election *e, const struct proposal *p)
{
	enum election_phase phase = election_phase(e);
	struct tx_closing c;
	struct tx tx;
	uint8_t *wire;
	enum status st;

	if (!manifest_has_finish(election_manifest(e)) ||
	    (phase != PHASE_CLOSED && phase != PHASE_ENDED))
		return ST_PHASE;
	if ((st = act_unsigned(&tx, &wire, election_manifest(e), p)) == ST_OK &&
	    (st = tx_closing_decode(&c, &tx, election_manifest(e)->format)) == ST_OK)
		st = judge(e, &c);
	free(wire);
	return st;
}
