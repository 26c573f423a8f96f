/*
 * act.c: the bytes of proposals and approvals, and what the chain of an archive says to each.
 */
#include "common/office/act.h"

#include "common/base/alloc.h"
#include "common/base/nonstring.h"
#include "common/base/reader.h"
#include "common/ledger/amend.h"
#include "common/rules/check_amend.h"
#include "common/rules/mixing.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "crypto/sign.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

static const char PROPOSAL_MAGIC[16] NONSTRING = "kalpis-proposal\n";
static const char APPROVAL_MAGIC[16] NONSTRING = "kalpis-approval\n";

enum status act_sign(const struct election_params *p, uint8_t *tx, size_t *len, size_t cap,
                     const struct sign_secret *secret)
{
	struct signable m;

	assert(*len >= 1);
	if (cap - *len < TX_SIG_BYTES)
		return ST_LIMIT;
	m = check_message(p, (enum tx_type)tx[0], tx + 1, *len - 1);
	sign_message(secret, tx + *len, &m);
	*len += TX_SIG_BYTES;
	return ST_OK;
}

/* --- papers ---------------------------------------------------------------------------------- */

static void write_approval(struct writer *w, const struct approval *a)
{
	writer_bytes(w, APPROVAL_MAGIC, sizeof(APPROVAL_MAGIC));
	writer_bytes(w, a->election_id, sizeof(a->election_id));
	writer_bytes(w, a->proposal, sizeof(a->proposal));
	writer_u8(w, a->signer);
	writer_bytes(w, a->sig, sizeof(a->sig));
}

enum status proposal_encode(const struct proposal *p, uint8_t *out, size_t cap, size_t *len)
{
	struct writer w;

	writer_init(&w, out, cap);
	writer_bytes(&w, PROPOSAL_MAGIC, sizeof(PROPOSAL_MAGIC));
	writer_bytes(&w, p->election_id, sizeof(p->election_id));
	writer_vec32(&w, p->tx, p->tx_len);
	for (size_t i = 0; i < p->by_len; i++)
		write_approval(&w, &p->by[i]);
	return writer_end(&w, len);
}

static enum status read_approval(struct reader *r, struct approval *out)
{
	enum status st;

	if ((st = reader_magic(r, APPROVAL_MAGIC, sizeof(APPROVAL_MAGIC))) != ST_OK ||
	    (st = reader_bytes(r, out->election_id, sizeof(out->election_id))) != ST_OK ||
	    (st = reader_bytes(r, out->proposal, sizeof(out->proposal))) != ST_OK ||
	    (st = reader_u8(r, &out->signer)) != ST_OK)
		return st;
	return reader_bytes(r, out->sig, sizeof(out->sig));
}

/* What trustees sign follows from the chain. */
static bool is_step(enum tx_type type)
{
	return tx_is_phase_change(type) || type == TX_MIXERS;
}

/* Format 1 knows those that trustees sign; manifest and phase are looked at later. */
static bool has_signers(enum tx_type type)
{
	return is_step(type) || type == TX_EXTEND || type == TX_NOTICE || type == TX_DECISION ||
	       type == TX_ROLL_CHANGE || type == TX_CARD_CHANGE || type == TX_KIOSK_CLOSING ||
	       type == TX_NEXT_VOTE;
}

static bool is_registrar(unsigned int signer)
{
	return signer == ACT_REGISTRAR || signer == ACT_REGISTRAR_DEPUTY;
}

static bool is_officer(unsigned int signer)
{
	return signer == ACT_OFFICER || signer == ACT_OFFICER_DEPUTY;
}

/* Registrar and officer, once each: whoever is missing still finds room. */
static enum status check_signers(const struct proposal *p)
{
	unsigned int registrars = 0, officers = 0;

	for (size_t i = 0; i < p->by_len; i++) {
		registrars += is_registrar(p->by[i].signer);
		officers += is_officer(p->by[i].signer);
	}
	if (registrars + officers < p->by_len)
		return ST_ROLE;
	return registrars > 1 || officers > 1 ? ST_DUPLICATE : ST_OK;
}

enum status proposal_decode(struct proposal *out, const void *bytes, size_t len)
{
	struct reader r;
	enum status st;

	out->by_len = 0;
	reader_init(&r, bytes, len);
	if ((st = reader_magic(&r, PROPOSAL_MAGIC, sizeof(PROPOSAL_MAGIC))) != ST_OK ||
	    (st = reader_bytes(&r, out->election_id, sizeof(out->election_id))) != ST_OK ||
	    (st = reader_vec32(&r, &out->tx, &out->tx_len, LIMIT_TX_BYTES)) != ST_OK)
		return st;
	if (out->tx_len < 1 || !has_signers((enum tx_type)out->tx[0]) ||
	    (out->tx[0] == TX_KIOSK_CLOSING && out->tx_len <= TX_SIG_BYTES))
		return ST_FORMAT;
	while (reader_left(&r) > 0 && out->by_len < ACT_OFFICIALS)
		if ((st = read_approval(&r, &out->by[out->by_len++])) != ST_OK)
			return st;
	return (st = reader_end(&r)) != ST_OK ? st : check_signers(out);
}

static void proposal_digest(const struct proposal *p, uint8_t out[static 32])
{
	struct hash h;

	hash256_purpose(&h, "proposal");
	hash_field(&h, p->election_id, sizeof(p->election_id));
	hash_field(&h, p->tx, p->tx_len);
	hash256_final(&h, out);
}

enum status approval_encode(const struct approval *a, uint8_t *out, size_t cap, size_t *len)
{
	struct writer w;

	writer_init(&w, out, cap);
	write_approval(&w, a);
	return writer_end(&w, len);
}

enum status approval_decode(struct approval *out, const void *bytes, size_t len)
{
	struct reader r;
	enum status st;

	reader_init(&r, bytes, len);
	return (st = read_approval(&r, out)) != ST_OK ? st : reader_end(&r);
}

/* --- proposing ------------------------------------------------------------------------------- */

static enum status write_open(struct writer *w, const struct election *e,
                              const struct election_params *p)
{
	const struct roll *roll = election_roll(e);

	if (roll == NULL)
		return ST_ROLL;
	tx_open_body(w, p->anchor, roll->root, roll->count, roll->weight_sum, p->y_bytes, p->y_len);
	return ST_OK;
}

static enum status write_result(struct writer *w, const struct election *e,
                                const struct election_params *p)
{
	size_t room = p->tally->aggregates_len;
	uint64_t *counts = alloc_zero(room + 1, sizeof(*counts));
	uint32_t len;
	enum status st = ST_NO_MEMORY;

	if (counts != NULL && (st = election_combine(e, counts, room, &len)) == ST_OK)
		tx_result_body(w, p->anchor, election_end_height(e), counts, len);
	free(counts);
	return st;
}

/* protocol.md 7.13: it names the kiosks that owe something, as far as this chain goes. */
static void write_end(struct writer *w, const struct election *e, const struct election_params *p)
{
	uint16_t kiosks[LIMIT_KIOSKS];
	size_t count = 0;

	tx_step_body(w, p->anchor);
	if (!manifest_has_finish(p->manifest))
		return;
	for (unsigned int k = 0; k < LIMIT_KIOSKS; k++)
		if (election_is_owing(e, k))
			kiosks[count++] = (uint16_t)k;
	tx_end_kiosks(w, kiosks, count);
}

static enum status write_mixers(struct writer *w, const struct election_params *p,
                                trustee_set members)
{
	if (p->phase != PHASE_ENDED || mixing_is_done(p))
		return ST_PHASE;
	if (p->mixing.turn == UINT8_MAX)
		return ST_LIMIT;
	tx_mixers_body(w, p->end_block, (uint8_t)(p->mixing.turn + 1));
	if (!manifest_names_mixers(p->manifest))
		return ST_OK;
	tx_mixers_members(w, members);
	return mixing_are_members(p, members) ? ST_OK : ST_ROLE;
}

enum status act_propose_mixers(const struct election *e, trustee_set members, uint8_t *out,
                               size_t cap, size_t *len)
{
	const struct election_params *p = election_params(e);
	struct writer w;
	enum status st;

	writer_init(&w, out, cap);
	tx_begin(&w, TX_MIXERS);
	st = write_mixers(&w, p, members);
	params_unref(p);
	return st != ST_OK ? st : writer_end(&w, len);
}

trustee_set act_mixers_members(const struct proposal *p)
{
	enum { AT = 1 + TX_HASH_BYTES + 1 };   /* after the type, `end` and the turn */

	if (p->tx[0] != TX_MIXERS || p->tx_len != AT + sizeof(uint16_t))
		return 0;
	return (trustee_set)(p->tx[AT] << 8 | p->tx[AT + 1]);
}

bool act_is_automatic(const struct manifest *m, const struct proposal *p)
{
	enum { END_WITHOUT_KIOSKS = 1 + TX_HASH_BYTES + sizeof(uint16_t) };

	return m->day.closes_automatically &&
	       (p->tx[0] == TX_CLOSE || (p->tx[0] == TX_END && p->tx_len == END_WITHOUT_KIOSKS));
}

/* What a phase change says, as the chain calls for it. */
static enum status write_change(struct writer *w, const struct election *e,
                                const struct election_params *p, enum tx_type type)
{
	if (type == TX_OPEN)
		return write_open(w, e, p);
	if (type == TX_RESULT)
		return write_result(w, e, p);
	if (type == TX_MIXERS)
		return write_mixers(w, p, mixing_suggest(p));
	if (type == TX_ADVANCE)
		tx_advance_body(w, (uint8_t)p->phase, p->anchor);
	else if (type == TX_CLOSE)
		tx_step_body(w, p->anchor);
	else if (type == TX_END)
		write_end(w, e, p);
	else
		return ST_PHASE;
	return ST_OK;
}

enum status act_propose(const struct election *e, enum tx_type type, uint8_t *out, size_t cap,
                        size_t *len)
{
	const struct election_params *p = election_params(e);
	struct writer w;
	enum status st;

	if (!is_step(type) || !check_is_of_phase(p->manifest, type, p->phase)) {
		params_unref(p);
		return ST_PHASE;
	}
	writer_init(&w, out, cap);
	tx_begin(&w, type);
	st = write_change(&w, e, p, type);
	params_unref(p);
	return st != ST_OK ? st : writer_end(&w, len);
}

/* An `end` may name more kiosks than owe something, because the list only shrinks.  Nodes refuse
 * one that names an unknown kiosk. */
static enum status judge_end(const struct election *e, const struct proposal *p)
{
	const struct election_params *params = election_params(e);
	uint8_t wire[2 * TX_HASH_BYTES + 2 * LIMIT_KIOSKS];
	struct params_device device;
	struct tx_end end;
	struct tx tx;
	size_t at = 0;
	enum status st = ST_LIMIT;

	if (p->tx_len < sizeof(wire)) {
		memcpy(wire, p->tx, p->tx_len);
		wire[p->tx_len] = 0;   /* nobody has signed yet */
		if ((st = tx_decode(&tx, wire, p->tx_len + 1)) == ST_OK &&
		    (st = tx_end_decode(&end, &tx, params->manifest->format)) == ST_OK &&
		    !mem_is_equal(end.anchor, params->anchor, sizeof(params->anchor)))
			st = ST_HASH;
	}
	for (size_t i = 0; st == ST_OK && i < end.kiosks_len; i++)
		if (election_device(e, tx_end_kiosk(&end, i), &device) != ST_OK)
			st = ST_ROLE;
	for (unsigned int k = 0; k < LIMIT_KIOSKS && st == ST_OK; k++) {
		while (at < end.kiosks_len && tx_end_kiosk(&end, at) < k)
			at++;
		if (election_is_owing(e, k) && (at == end.kiosks_len || tx_end_kiosk(&end, at) != k))
			st = ST_OWING;
	}
	params_unref(params);
	return st;
}

/* A result that nodes bring by themselves (protocol.md 8.6): no approval goes into it. */
static bool is_unsigned(const struct manifest *m, const struct proposal *p)
{
	return p->tx[0] == TX_RESULT && !manifest_signs_result(m);
}

enum status act_unsigned(struct tx *tx, uint8_t **wire, const struct manifest *m,
                         const struct proposal *p)
{
	const struct act_needs needs = act_needs(m, (enum tx_type)p->tx[0]);
	size_t official = 1 + TX_SIG_BYTES;
	bool has_list = needs.trustees && !is_unsigned(m, p);
	size_t len = p->tx_len + (needs.registrar ? official : 0) + (needs.officer ? official : 0) +
	             (has_list ? 1 : 0);

	*wire = alloc_zero(1, len);
	if (*wire == NULL)
		return ST_NO_MEMORY;
	memcpy(*wire, p->tx, p->tx_len);
	return tx_decode(tx, *wire, len);
}

/* An act whose words people chose: it is valid when everything but its signatures is. */
static enum status judge_draft(struct election *e, const struct proposal *p)
{
	const struct election_params *params = election_params(e);
	struct verdict all_signed;
	uint8_t *wire;
	struct tx tx;
	enum status st = act_unsigned(&tx, &wire, params->manifest, p);

	if (st == ST_OK && !check_is_of_phase(params->manifest, tx.type, params->phase))
		st = ST_PHASE;
	if (st == ST_OK && (st = check_amend_draft(params, &tx)) == ST_OK) {
		tx_plain_id(all_signed.id, &tx);
		memcpy(all_signed.params, params->hash, sizeof(all_signed.params));
		st = election_would_apply(e, 0, &tx, &all_signed);
	}
	free(wire);
	params_unref(params);
	return st;
}

/*
 * A kiosk's close-of-poll report that arrived too late (protocol.md 7.10).  It must be signed by
 * the admitted kiosk, which must not have closed already.
 */
static enum status judge_report(const struct election *e, const struct tx_closing *c)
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

static enum status judge_closing(const struct election *e, const struct proposal *p)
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
		st = judge_report(e, &c);
	free(wire);
	return st;
}

enum status act_judge(struct election *e, const struct proposal *p)
{
	enum tx_type type = (enum tx_type)p->tx[0];
	uint8_t *mine;
	size_t len;
	enum status st;

	if (!mem_is_equal(p->election_id, election_manifest(e)->election_id, sizeof(p->election_id)))
		return ST_ELECTION;
	if (type == TX_KIOSK_CLOSING)
		return judge_closing(e, p);
	if (type == TX_CANCEL || !is_step(type))
		return judge_draft(e, p);
	if (type == TX_END && manifest_has_finish(election_manifest(e)) &&
	    election_phase(e) == PHASE_CLOSED)
		return judge_end(e, p);
	mine = malloc(LIMIT_TX_BYTES);
	if (mine == NULL)
		return ST_NO_MEMORY;
	if (type == TX_MIXERS)
		st = act_propose_mixers(e, act_mixers_members(p), mine, LIMIT_TX_BYTES, &len);
	else
		st = act_propose(e, type, mine, LIMIT_TX_BYTES, &len);
	if (st == ST_OK && (len != p->tx_len || !mem_is_equal(mine, p->tx, len)))
		st = ST_HASH;
	free(mine);
	return st;
}

/* --- signers --------------------------------------------------------------------------------- */

struct act_needs act_needs(const struct manifest *m, enum tx_type type)
{
	bool is_both = type == TX_ROLL_CHANGE || type == TX_CARD_CHANGE;
	bool is_joint = type == TX_NOTICE || type == TX_DECISION || type == TX_NEXT_VOTE;

	if (!tx_is_of_format(type, manifest_tx_format(m)))
		return (struct act_needs){ .trustees = false };
	return (struct act_needs){
		.registrar = is_both,
		.officer = is_both || is_joint,
		.trustees = is_joint || type == TX_EXTEND || is_step(type) ||
		            (type == TX_KIOSK_CLOSING && manifest_has_finish(m)),
	};
}

/* NULL: there is no such official. */
static const struct card *card_of(const struct manifest *m, unsigned int signer)
{
	switch (signer) {
	case ACT_REGISTRAR:
		return m->registrar;
	case ACT_REGISTRAR_DEPUTY:
		return m->day.registrar_deputy;
	case ACT_OFFICER:
		return m->officer;
	case ACT_OFFICER_DEPUTY:
		return m->day.officer_deputy;
	default:
		return signer >= 1 && signer <= m->trustees_len ? &m->trustees[signer - 1] : NULL;
	}
}

bool act_lacks_official(const struct manifest *m, const struct proposal *p, bool of_registrar)
{
	const struct act_needs needs = act_needs(m, (enum tx_type)p->tx[0]);

	for (size_t i = 0; i < p->by_len; i++)
		if (of_registrar ? is_registrar(p->by[i].signer) : is_officer(p->by[i].signer))
			return false;
	return of_registrar ? needs.registrar : needs.officer;
}

unsigned int act_official(const struct manifest *m, const uint8_t key[static SIGN_KEY_BYTES])
{
	for (unsigned int i = ACT_REGISTRAR; i <= ACT_OFFICER_DEPUTY; i++) {
		const struct card *card = card_of(m, i);

		if (card != NULL && memcmp(card->sign_key, key, SIGN_KEY_BYTES) == 0)
			return i;
	}
	return 0;
}

const char *act_signer_name(const struct manifest *m, unsigned int signer)
{
	const struct card *card = card_of(m, signer);

	return card == NULL ? "?" : card->name;
}

static bool has_say(const struct act_needs *needs, unsigned int signer)
{
	if (is_registrar(signer))
		return needs->registrar;
	if (is_officer(signer))
		return needs->officer;
	return needs->trustees;
}

/* --- approving ------------------------------------------------------------------------------- */

static struct signable statement(const struct election_params *params, const struct proposal *p)
{
	/* Behind the body of a closing stands the kiosk's signature. */
	size_t behind = p->tx[0] == TX_KIOSK_CLOSING ? TX_SIG_BYTES : 0;

	return check_message(params, (enum tx_type)p->tx[0], p->tx + 1, p->tx_len - 1 - behind);
}

void act_approve(const struct election_params *params, const struct proposal *p,
                 unsigned int signer, const struct sign_secret *secret, struct approval *out)
{
	const struct signable m = statement(params, p);

	*out = (struct approval){ .signer = (uint8_t)signer };
	memcpy(out->election_id, p->election_id, sizeof(out->election_id));
	proposal_digest(p, out->proposal);
	sign_message(secret, out->sig, &m);
}

enum status act_check(const struct election_params *params, const struct proposal *p,
                      const struct approval *a)
{
	const struct act_needs needs = act_needs(params->manifest, (enum tx_type)p->tx[0]);
	const struct card *card = card_of(params->manifest, a->signer);
	const struct signable m = statement(params, p);
	uint8_t digest[32];

	proposal_digest(p, digest);
	if (!mem_is_equal(a->election_id, p->election_id, sizeof(a->election_id)))
		return ST_ELECTION;
	if (!mem_is_equal(a->proposal, digest, sizeof(digest)))
		return ST_HASH;
	if (card == NULL || !has_say(&needs, a->signer))
		return ST_ROLE;
	if (trustee_in(params->excluded, a->signer))
		return ST_EXCLUDED;
	return sign_verify(card->sign_key, a->sig, &m);
}

enum status act_check_officials(const struct election_params *params, const struct proposal *p)
{
	const struct act_needs needs = act_needs(params->manifest, (enum tx_type)p->tx[0]);
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < p->by_len; i++)
		st = act_check(params, p, &p->by[i]);
	return st == ST_OK && needs.trustees && needs.officer && p->by_len == 0 ? ST_ROLE : st;
}

/* Checked approvals, by who signed. */
struct together {
	const struct approval *trustee[LIMIT_TRUSTEES];
	const struct approval *registrar;
	const struct approval *officer;
	unsigned int trustees;
};

static enum status put(struct together *t, const struct approval *a)
{
	const struct approval **place = &t->officer;

	if (a->signer <= LIMIT_TRUSTEES)
		place = &t->trustee[a->signer - 1];
	else if (is_registrar(a->signer))
		place = &t->registrar;
	if (*place != NULL)
		return ST_DUPLICATE;
	*place = a;
	t->trustees += a->signer <= LIMIT_TRUSTEES ? 1 : 0;
	return ST_OK;
}

static void write_trustees(struct writer *w, const struct together *t)
{
	uint8_t trustees[LIMIT_TRUSTEES], sigs[LIMIT_TRUSTEES][TX_SIG_BYTES];
	unsigned int count = 0;

	for (unsigned int i = 0; i < LIMIT_TRUSTEES; i++) {
		if (t->trustee[i] == NULL)
			continue;
		trustees[count] = (uint8_t)(i + 1);
		memcpy(sigs[count++], t->trustee[i]->sig, TX_SIG_BYTES);
	}
	tx_cosign_list(w, trustees, (const uint8_t (*)[TX_SIG_BYTES])sigs, count);
}

static bool have_members_signed(const struct together *t, const struct proposal *p)
{
	for (unsigned int i = 1; i <= LIMIT_TRUSTEES; i++)
		if (trustee_in(act_mixers_members(p), i) && t->trustee[i - 1] == NULL)
			return false;
	return true;
}

enum status act_combine(const struct election_params *params, const struct proposal *p,
                        const struct approval *approvals, size_t approvals_len, uint8_t *out,
                        size_t cap, size_t *len, size_t *bad)
{
	const struct act_needs needs = act_needs(params->manifest, (enum tx_type)p->tx[0]);
	struct together t = { .trustees = 0 };
	struct writer w;
	enum status st;

	for (*bad = 0; *bad < approvals_len + p->by_len; (*bad)++) {
		const struct approval *a = *bad < approvals_len ? &approvals[*bad] :
		                           &p->by[*bad - approvals_len];

		if ((st = act_check(params, p, a)) != ST_OK || (st = put(&t, a)) != ST_OK)
			return st;
	}
	writer_init(&w, out, cap);
	writer_bytes(&w, p->tx, p->tx_len);
	if (act_is_automatic(params->manifest, p))
		tx_cosign_list(&w, NULL, NULL, 0);
	if (is_unsigned(params->manifest, p) || act_is_automatic(params->manifest, p))
		return writer_end(&w, len);
	if ((needs.registrar && t.registrar == NULL) || (needs.officer && t.officer == NULL) ||
	    (needs.trustees && t.trustees < params->manifest->threshold) ||
	    !have_members_signed(&t, p))
		return ST_THRESHOLD;
	if (needs.registrar)
		amend_official_write(&w, t.registrar->signer == ACT_REGISTRAR_DEPUTY, t.registrar->sig);
	if (needs.officer)
		amend_official_write(&w, t.officer->signer == ACT_OFFICER_DEPUTY, t.officer->sig);
	if (needs.trustees)
		write_trustees(&w, &t);
	return writer_end(&w, len);
}
