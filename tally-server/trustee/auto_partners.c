/*
 * auto_partners.c: collects the facts that an automatic trustee needs when partner servers share
 * the key (docs/spec/auto-trustee.md §6).
 *
 * Invariant: a device is a server's gateway only if it has that server's number as its device
 * number, and both of the keys that the server publishes at /peer.
 */
#include "tally-server/trustee/auto.h"

#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/ledger/amend.h"
#include "common/rules/mixing.h"

#include <string.h>

static void read_cards(struct auto_partner_facts *p, struct auto_offer *offer)
{
	for (unsigned int i = 0; i < offer->count; i++) {
		struct auto_server *s = &offer->servers[i];
		const enum status st = card_select(s->card, &s->card_len, false);

		if ((st != ST_OK && st != ST_NOT_FOUND) ||
		    card_read(&p->cards[i], NULL, s->card, s->card_len) != ST_OK)
			memset(&p->cards[i], 0, sizeof(p->cards[i]));
	}
}

/* Returns the number, from 1, of the server whose gateway this device is; 0 if there is none. */
static unsigned int server_of(const struct auto_run *run, unsigned int device)
{
	const struct auto_server *s;
	struct params_device d;

	if (device == 0 || device > run->offer.count ||
	    election_device(run->visit.audit.election, device, &d) != ST_OK || !d.is_gateway)
		return 0;
	s = &run->offer.servers[device - 1];
	return memcmp(d.sign_key, s->gateway_key, CARD_KEY_BYTES) == 0 &&
	       memcmp(d.curve_key, s->gateway_curve_key, CARD_KEY_BYTES) == 0 ? device : 0;
}

static void read_chain(struct auto_partner_facts *p, const struct auto_run *run)
{
	const struct election *e = run->visit.audit.election;
	struct state_summary now;
	struct election_day day;

	election_summary(e, &now);
	election_day(e, &day);
	p->has_opened = now.phase >= PHASE_OPEN;
	p->voters = now.voters;
	p->devices = now.kiosks;
	p->closes = day.closes;
	p->finish = election_finish_time(e);
	p->cosigned = run->visit.audit.cosigned[COSIGNED_END - 1];
	for (unsigned int k = 0; k < LIMIT_KIOSKS; k++) {
		const unsigned int server = server_of(run, k);

		if (server == 0)
			continue;
		p->admitted |= trustee_bit(server);
		if (election_is_owing(e, k))   /* owing: report or ballots missing */
			p->owing |= trustee_bit(server);
		if (election_kiosk_waiting(e, k) > 0)
			p->incomplete |= trustee_bit(server);
	}
	p->signed_at = run->clock.signed_at;
	p->end_seen = run->clock.now;
	p->mix_since = run->clock.mix_since;
}

static bool is_requested(const struct auto_run *run)
{
	uint8_t bytes[APPROVAL_BYTES];
	struct approval a;
	size_t len;

	return opt.request != NULL &&
	       file_read_into(opt.request, bytes, &len, sizeof(bytes)) == ST_OK &&
	       approval_decode(&a, bytes, len) == ST_OK && a.signer == 1 &&
	       act_check(run->visit.params, &run->proposal, &a) == ST_OK;
}

static enum status read_proposal(struct auto_partner_facts *p, struct auto_run *run)
{
	struct amend_extend extend;
	struct tx_closing closing;
	enum status st = act_unsigned(&run->tx, &run->wire, run->facts.m, &run->proposal);

	if (st != ST_OK)
		return st;
	p->is_requested = is_requested(run);
	if (run->tx.type == TX_EXTEND && (st = amend_extend_decode(&extend, &run->tx)) == ST_OK)
		p->new_closes = extend.closes;
	if (run->tx.type == TX_KIOSK_CLOSING &&
	    (st = tx_closing_decode(&closing, &run->tx, run->facts.m->format)) == ST_OK)
		p->reporter = server_of(run, closing.kiosk);
	if (run->tx.type == TX_MIXERS)
		p->has_usual_mixers =
			act_mixers_members(&run->proposal) == mixing_suggest(run->visit.params);
	return st;
}

enum status auto_partners_gather(struct auto_run *run, struct fault *fault)
{
	struct auto_partner_facts *p = &run->facts.partners;
	enum status st = ST_OK;

	p->now = clock_unix_min();
	if (run->facts.task == AUTO_SIGN)
		read_cards(p, &run->offer);
	else
		read_chain(p, run);
	if (run->facts.is_proposal_valid)
		st = read_proposal(p, run);
	return st == ST_OK ? ST_OK :
	       fault_set(fault, st, "%s cannot be read: %s", opt.file, fault_reason(st));
}
