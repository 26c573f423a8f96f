/*
 * booth_health.c: reports the kiosk's status, and tests whether it can lock a ballot (booth.h).
 *
 * Invariant: the self-test writes no record, prints no slip and uses no sequence number.
 */
#include "voter-client/kiosk/booth/booth_impl.h"

#include "common/base/clock.h"
#include "crypto/mem.h"
#include "crypto/rng.h"
#include "voter-client/kiosk/session/votes.h"

static void read_chain(const struct booth *b, struct booth_health *out)
{
	const struct election *e = chainview_election(chainlink_view(b->link));
	uint64_t now_min = b->c.minute();
	int64_t ahead = booth_clock_ahead(b);
	struct election_day day;

	out->has_chain = e != NULL && chainlink_is_ready(b->link);
	if (e == NULL)
		return;
	election_day(e, &day);
	out->phase = election_phase(e);
	out->closes = day.closes;
	out->is_registered = booth_is_registered(b, e);
	out->behind_min = election_time(e) > now_min ? (uint32_t)(election_time(e) - now_min) : 0;
	if (ahead < 0 && -ahead > out->behind_min)
		out->behind_min = (uint32_t)-ahead;
	out->ahead_min = ahead > 0 ? (uint32_t)ahead : 0;
}

void booth_health(const struct booth *b, struct booth_health *out)
{
	*out = (struct booth_health){ .nodes = b->c.port->nodes };
	out->heard = chainlink_heard(b->link, b->now_ms);   /* nodes that answered recently */
	out->cast = spool_count_in(b->spool, SPOOL_CAST);
	out->tested = spool_count_in(b->spool, SPOOL_TESTED);
	out->voided = spool_count_in(b->spool, SPOOL_VOID);
	out->waiting = booth_pending(b);
	out->paper = b->c.printer == NULL ? PRINTER_PAPERS : b->c.printer->paper(b->c.printer->ctx);
	out->needs_slips = b->m->revote == REVOTE_LAST;
	out->needs_ballot_papers = b->m->hall.has_paper_record;
	if (out->needs_ballot_papers && b->c.session.lacks_printer)
		out->paper = PRINTER_PAPERS;
	read_chain(b, out);
}

/* --- the self-test ---------------------------------------------------------------------------- */

/* The self-test's data. It is kept in locked memory, as a real voter's data is. */
struct trial {
	struct session session;
	struct credential credential, slip;
	struct credential_code code;
	char belenios_code[BELENIOS_CODE_TEXT];
	uint32_t selections[LIMIT_BALLOT_CIPHERTEXTS];
};

static uint16_t largest_style(const struct manifest *m)
{
	uint16_t best = 0;

	for (uint16_t i = 1; i < m->styles_len; i++)
		if (m->styles[i].ciphertexts_len > m->styles[best].ciphertexts_len)
			best = i;
	return best;
}

/* Makes the fewest choices that each contest allows, starting with the first option. */
static void fill(struct session *s)
{
	for (uint16_t p = 0; p < votes_places(s); p++)   /* each contest on the ballot */
		/* manifest_named counts the options, without placeholder candidates. */
		for (uint16_t o = 0; o < manifest_named(votes_contest(s, p)); o++) {
			uint32_t number;

			while (votes_state(s, p) == VOTES_TOO_FEW &&
			       votes_raise(s, p, o, &number) == NOTICE_NONE)
				continue;
		}
}

static enum status make_credential(const struct manifest *m, struct trial *t)
{
	if (manifest_is_belenios(m)) {
		belenios_code_generate(t->belenios_code);
		return credential_derive_belenios(&t->credential, m->suite, m->belenios.uuid,
		                                  t->belenios_code);
	}
	credential_code_generate(&t->code);
	return credential_derive(&t->credential, m->suite, m->election_id, &t->code);
}

static enum status lock(const struct booth *b, struct trial *t)
{
	uint8_t blinding[32], device[32];
	const struct ballot_intent intent = {
		.style = t->session.style, .credential = &t->credential, .blinding = blinding,
		.device = device, .slip = b->m->revote == REVOTE_LAST ? &t->slip.secret : NULL,
		.device_secret = b->c.key->device_secret,
		.device_secret_len = sizeof(b->c.key->device_secret),
	};
	struct ballot_locked *locked = NULL;
	enum status st;

	rng_bytes(blinding, sizeof(blinding));
	rng_bytes(device, sizeof(device));
	st = ballot_lock(&locked, b->setup, &intent, t->selections,
	                 session_selections(&t->session, t->selections));
	ballot_locked_free(locked);
	return st;
}

enum status booth_try_lock(struct booth *b, uint32_t *ms)
{
	const struct election *e = chainview_election(chainlink_view(b->link));
	struct trial *t;
	uint64_t begun;
	enum status st;

	*ms = 0;
	if (e != NULL)
		booth_prepare(b, e);
	if (b->setup == NULL)
		return ST_PHASE;
	if ((t = mem_secret_alloc(sizeof(*t))) == NULL)
		return ST_NO_MEMORY;
	session_init(&t->session, &b->c.session);
	t->session.style = largest_style(b->m);
	fill(&t->session);
	credential_code_generate(&t->code);
	if ((st = slip_secret_derive(&t->slip, b->m->suite, b->m->election_id, &t->code)) == ST_OK &&
	    (st = make_credential(b->m, t)) == ST_OK) {
		begun = clock_mono_ms();
		st = lock(b, t);
		*ms = (uint32_t)(clock_mono_ms() - begun);
	}
	mem_secret_free(t);
	return st;
}
