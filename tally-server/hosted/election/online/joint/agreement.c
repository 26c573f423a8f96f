/*
 * agreement.c: makes all servers hold the same pending proposal, and passes its approvals between
 * them (docs/spec/partners.md 4.3).
 *
 * Invariant: a partner goes on publishing each of the organiser's requests that its trustee has
 * approved, with home's approval, for as long as the chain would accept it.  So home never holds t
 * approvals that the partners cannot see.
 */
#include "tally-server/hosted/election/online/joint/partners.h"

#include "common/office/auto_record.h"
#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/conductor/uploads.h"
#include "tally-server/hosted/election/state/pending.h"
#include "tally-server/officer/operations/proposal.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

enum { KEPT_MAX = 8, APPROVALS_MAX = 2 * KEPT_MAX + 1 };
/* Partners stop approving this long before a request lapses, because clocks may differ by five
 * minutes, and home has to fetch an approval. */
enum { LAPSE_MARGIN_MIN = 10 };

/* A proposal that this server's chain would accept. */
struct choice {
	uint8_t *bytes;   /* owned; NULL: there is none */
	size_t len;
	struct proposal p;
};

typedef bool type_test(enum tx_type type);

/* The organiser's requests that a partner keeps publishing once it has approved them. */
static bool is_kept(enum tx_type type)
{
	return type == TX_EXTEND || type == TX_CANCEL || type == TX_NOTICE || type == TX_DECISION;
}

/* A "late list" is a gateway's close-of-poll report that came late, so trustees must approve it. */
static bool is_late_list(enum tx_type type)
{
	return type == TX_KIOSK_CLOSING;
}

bool agreement_is_request(enum tx_type type)
{
	return type == TX_OPEN || is_kept(type);
}

static bool discard(struct choice *c)
{
	free(c->bytes);
	c->bytes = NULL;
	return false;
}

/* Decodes a proposal from its JSON string.  Returns false, and leaves `out` empty, unless it has a
 * wanted type and is valid now. */
static bool take(struct choice *out, const struct online *o, const json_t *value,
                 type_test *is_wanted)
{
	free(out->bytes);
	if ((out->bytes = peer_decode(&out->len, value)) != NULL &&
	    proposal_decode(&out->p, out->bytes, out->len) == ST_OK &&
	    is_wanted((enum tx_type)out->p.tx[0]) &&
	    act_judge(o->conductor.chain.election, &out->p) == ST_OK)
		return true;
	return discard(out);
}

static json_t *load_kept(const struct online *o)
{
	json_t *kept = json_read(&o->dir.work, PEER_APPROVED);

	return kept != NULL ? kept : json_pack("{s[] s[]}", "approved", "approvals");
}

static json_t *own_late_list(const struct online *o)
{
	size_t len = 0;
	uint8_t *bytes = online_phase(o) != ONLINE_CLOSED ? NULL :
	                 uploads_read(&len, &o->dir, FORMAT("closing-%u.proposal", o->own + 1));
	json_t *value = peer_encode(bytes, len);

	free(bytes);
	return value;
}

/* --- approvals -------------------------------------------------------------------------------- */

struct found {
	trustee_set signers;
	uint8_t encoded[OFFER_SERVERS_MAX][APPROVAL_BYTES];
	struct approval approval[OFFER_SERVERS_MAX];
};

static void find_in(struct found *f, const struct online *o, const struct proposal *p,
                    const json_t *list)
{
	const struct election_params *params = election_params(o->conductor.chain.election);

	for (size_t i = 0; i < json_array_size(list) && i < APPROVALS_MAX; i++) {
		size_t len;
		uint8_t *encoded = peer_decode(&len, json_array_get(list, i));
		struct approval a;

		if (encoded != NULL && len == APPROVAL_BYTES &&
		    approval_decode(&a, encoded, len) == ST_OK && a.signer >= 1 &&
		    a.signer <= o->offer.count && !trustee_in(f->signers, a.signer) &&
		    act_check(params, p, &a) == ST_OK) {
			f->signers |= (trustee_set)(1U << (a.signer - 1));
			f->approval[a.signer - 1] = a;
			memcpy(f->encoded[a.signer - 1], encoded, len);
		}
		free(encoded);
	}
	params_unref(params);
}

static const json_t *doc_of(const struct online *o, const json_t *kept, unsigned int server)
{
	return server == o->own ? kept : o->partners->peer[server].doc;
}

static struct found find_approvals(const struct online *o, const json_t *kept,
                                   const struct proposal *p)
{
	struct found f = { .signers = 0 };

	for (unsigned int i = 0; i < o->offer.count; i++)
		find_in(&f, o, p, json_object_get(doc_of(o, kept, i), "approvals"));
	return f;
}

static enum status store_approvals(struct online *o, const json_t *kept, const struct proposal *p,
                                   struct fault *fault)
{
	const struct found f = find_approvals(o, kept, p);
	enum status st = ST_OK;

	for (unsigned int i = 0; st == ST_OK && i < o->offer.count; i++)
		if (trustee_in(f.signers, i + 1) && proposal_awaits(&o->conductor, i))
			st = proposal_take_approval(&o->conductor, &f.approval[i], f.encoded[i], fault);
	return st;
}

/* --- choosing --------------------------------------------------------------------------------- */

static bool choose_approved(struct choice *out, const struct online *o, const json_t *kept)
{
	for (unsigned int i = 0; i < o->offer.count; i++) {
		const json_t *list = json_object_get(doc_of(o, kept, i), "approved");

		for (size_t k = 0; k < json_array_size(list) && k < KEPT_MAX; k++)
			if (take(out, o, json_array_get(list, k), is_kept) &&
			    trustee_count(find_approvals(o, kept, &out->p).signers) >= online_threshold(o))
				return true;
	}
	return discard(out);
}

/* Returns the number of the device whose late list this is, or 0 for any other proposal. */
static unsigned int device_of(const struct online *o, const struct proposal *p)
{
	const struct manifest *m = o->conductor.chain.manifest;
	struct tx_closing closing;
	uint8_t *wire = NULL;
	struct tx tx;
	const bool is_read = p->tx[0] == TX_KIOSK_CLOSING && act_unsigned(&tx, &wire, m, p) == ST_OK &&
	                     tx_closing_decode(&closing, &tx, m->format) == ST_OK;

	free(wire);
	return is_read ? closing.kiosk : 0;
}

/* Have so many trustees refused this server's late list that it cannot get t approvals?  Refusals
 * count only in the first week, so that operators can change their minds. */
static bool is_refused(const struct online *o, unsigned int server)
{
	const uint64_t finish = election_finish_time(o->conductor.chain.election);
	unsigned int refusals = 0;

	for (unsigned int i = 0; i < o->offer.count; i++)
		refusals += trustee_in((trustee_set)(i == o->own ? dir_number(&o->dir.work, PEER_REFUSED) :
		                                     o->partners->peer[i].refused), server + 1);
	return refusals > online_trustees(o) - online_threshold(o) &&
	       clock_unix_min() < finish + PROPOSE_LATE_LIST_TURN_MIN;
}

static enum status note_refusal(const struct online *o, struct fault *fault)
{
	struct proposal p;
	uint8_t *bytes;
	const unsigned int device = proposal_read(&o->conductor, &p, &bytes) ? device_of(o, &p) : 0;

	free(bytes);
	if (device == 0 || device > o->offer.count || o->conductor.verdict.answer != AUTO_NEVER)
		return ST_OK;
	return dir_put(&o->dir.work, fault, PEER_REFUSED, "%u",
	               (unsigned int)dir_number(&o->dir.work, PEER_REFUSED) | 1U << (device - 1));
}

static bool choose_late_list(struct choice *out, const struct online *o)
{
	json_t *own = own_late_list(o);
	bool is_found = false;

	for (unsigned int i = 0; !is_found && i < o->offer.count; i++)
		is_found = take(out, o, i == o->own ? own :
		                json_object_get(o->partners->peer[i].doc, "late"), is_late_list) &&
		           device_of(o, &out->p) == ONLINE_GATEWAY + i && !is_refused(o, i);
	json_decref(own);
	return is_found || discard(out);
}

/* Returns the step that every server derives from the chain, or TX_GENESIS if none is due.  The
 * time of the last block is no measure of progress, because any node can cause empty blocks. */
static enum tx_type due_step_now(const struct online *o)
{
	const struct election *e = o->conductor.chain.election;
	const uint64_t now = clock_unix_min();
	struct auto_clock clock;
	struct due due;

	due_of(&due, e);
	if (due.act == DUE_END && !due.is_automatic && now >= election_finish_time(e) + HOUR_MIN)
		return TX_END;
	return due.act == DUE_MIX && online_trustees(o) > online_threshold(o) &&
	       auto_record_clock(&clock, dir_path(&o->dir.work, LAYOUT_AUTOMATIC).text) &&
	       now >= clock.mix_since + HOUR_MIN ? TX_MIXERS : TX_GENESIS;
}

static bool choose_step(struct choice *out, const struct online *o)
{
	const enum tx_type type = due_step_now(o);
	uint8_t *tx = type == TX_GENESIS ? NULL : malloc(LIMIT_TX_BYTES);
	struct fault ignored;
	const bool is_made =
		tx != NULL && (out->bytes = malloc(PROPOSAL_BYTES_MAX)) != NULL &&
		proposal_for_step(&out->p, tx, o->conductor.chain.election, type, &ignored) == ST_OK &&
		proposal_encode(&out->p, out->bytes, PROPOSAL_BYTES_MAX, &out->len) == ST_OK &&
		proposal_decode(&out->p, out->bytes, out->len) == ST_OK;

	free(tx);
	return is_made || discard(out);
}

static bool has_value(const json_t *list, const json_t *value)
{
	for (size_t i = 0; i < json_array_size(list); i++)
		if (json_equal(json_array_get(list, i), value))
			return true;
	return false;
}

/* Release 0.5.0 does not say when its request lapses. */
static bool is_request_lapsing(const struct online *o)
{
	const json_t *lapses = json_object_get(o->partners->peer[0].doc, "lapses");

	return o->own != 0 && json_is_integer(lapses) &&
	       (json_int_t)clock_unix_min() + LAPSE_MARGIN_MIN >= json_integer_value(lapses) / 60;
}

static void choose_request(struct choice *out, const struct online *o, const json_t *kept)
{
	const json_t *list = json_object_get(kept, "approved");
	json_t *request = o->own == 0 ? peer_encode_file(&o->dir.work, LAYOUT_PROPOSAL) :
	                  json_incref(json_object_get(o->partners->peer[0].doc, "request"));

	if (take(out, o, request, agreement_is_request) && is_kept((enum tx_type)out->p.tx[0]) &&
	    (json_array_size(list) >= KEPT_MAX || partners_is_home_outdated(o) ||
	     partners_is_silent(o, 0) || is_request_lapsing(o)) && !has_value(list, request))
		(void)discard(out);
	json_decref(request);
}

static void choose(struct choice *out, const struct online *o, const json_t *kept)
{
	const struct election *e = o->conductor.chain.election;
	const enum online_phase phase = online_phase(o);

	if (phase > ONLINE_FINAL || choose_approved(out, o, kept))
		return;
	if (phase != ONLINE_CLOSED && phase != ONLINE_COUNTING)
		choose_request(out, o, kept);
	else if (phase != ONLINE_CLOSED || !schedule_is_late_lists_turn(election_finish_time(e)) ||
	         !choose_late_list(out, o))
		(void)choose_step(out, o);
}

static bool is_pending(const struct online *o, const struct choice *c)
{
	uint8_t *bytes = NULL;
	size_t len;
	const bool is_same = dir_read(&o->dir.work, LAYOUT_PROPOSAL, &bytes, &len, c->len) == ST_OK &&
	                     len == c->len && memcmp(bytes, c->bytes, len) == 0;

	free(bytes);
	return is_same;
}

/* --- keeping ---------------------------------------------------------------------------------- */

/* Adds a proposal to `next`, the new PEER_APPROVED, with this trustee's and home's approvals. Does
 * nothing unless this trustee has approved it and it is still valid. */
static void keep_one(json_t *next, const struct online *o, json_t *proposal, const json_t *kept,
                     const json_t *fresh)
{
	struct choice c = { .bytes = NULL };
	struct found f = { .signers = 0 };

	if (!has_value(json_object_get(next, "approved"), proposal) && take(&c, o, proposal, is_kept)) {
		find_in(&f, o, &c.p, json_object_get(kept, "approvals"));
		find_in(&f, o, &c.p, fresh);
	}
	free(c.bytes);
	if (!trustee_in(f.signers, o->own + 1))
		return;
	(void)json_array_append(json_object_get(next, "approved"), proposal);
	for (unsigned int i = 0; i < o->offer.count; i++)
		if (trustee_in(f.signers, i + 1) && (i == 0 || i == o->own))
			json_append(json_object_get(next, "approvals"),
			            peer_encode(f.encoded[i], APPROVAL_BYTES));
}

static json_t *own_approval(const struct online *o, unsigned int trustee)
{
	return peer_encode_file(&o->dir.work, layout_name(TRUSTEE_APPROVAL, trustee).text);
}

/* Brings PEER_APPROVED up to date, and returns its contents in *out, which the caller frees. */
static enum status keep(json_t **out, const struct online *o, struct fault *fault)
{
	json_t *kept = load_kept(o), *next = json_pack("{s[] s[]}", "approved", "approvals");
	json_t *fresh = json_pack("[o* o*]", own_approval(o, 0), own_approval(o, o->own));
	json_t *pending = peer_encode_file(&o->dir.work, LAYOUT_PROPOSAL);
	const json_t *list = json_object_get(kept, "approved");
	enum status st = ST_OK;

	for (size_t i = 0; o->own != 0 && i <= json_array_size(list); i++)
		keep_one(next, o, i < json_array_size(list) ? json_array_get(list, i) : pending, kept,
		         fresh);
	if (!json_equal(next, kept))
		st = json_save(&o->dir.work, PEER_APPROVED, next, fault);
	json_decref(pending);
	json_decref(fresh);
	json_decref(kept);
	*out = next;
	return st;
}

/* --- the steps -------------------------------------------------------------------------------- */

/* The fetcher may have renewed home's /peer since the last round, so a recent document is not
 * enough: it must still contain the pending request. */
static bool is_still_requested(const struct online *o)
{
	json_t *pending = peer_encode_file(&o->dir.work, LAYOUT_PROPOSAL);
	const bool is_same = json_equal(pending, json_object_get(o->partners->peer[0].doc, "request"));

	json_decref(pending);
	return is_same && !partners_is_home_outdated(o) && !is_request_lapsing(o);
}

void agreement_drop_outdated(struct online *o)
{
	struct proposal p;
	uint8_t *bytes = NULL;

	if (o->partners != NULL && o->own != 0 && proposal_awaits(&o->conductor, o->own) &&
	    !proposal_is_approved(&o->conductor) && !is_still_requested(o) &&
	    proposal_read(&o->conductor, &p, &bytes) && is_kept((enum tx_type)p.tx[0]))
		proposal_drop(&o->conductor);
	free(bytes);
}

enum status agreement_follow(struct online *o, struct fault *fault)
{
	struct choice c = { .bytes = NULL };
	json_t *kept;
	enum status st = keep(&kept, o, fault);

	if (st == ST_OK && (st = note_refusal(o, fault)) == ST_OK)
		choose(&c, o, kept);
	if (st == ST_OK && c.bytes == NULL)
		proposal_drop(&o->conductor);
	if (c.bytes != NULL && !is_pending(o, &c))
		st = proposal_adopt(&o->conductor, c.bytes, c.len, fault);
	if (st == ST_OK && c.bytes != NULL)
		st = store_approvals(o, kept, &c.p, fault);
	free(c.bytes);
	json_decref(kept);
	return st;
}

/* Returns the minute at which home gives up its pending request. A notice or a decision may have
 * waited behind another one. */
static uint64_t lapse_time(const struct online *o, enum tx_type type)
{
	struct amendments list;

	amendments_read(&list, &o->dir);
	return PROPOSE_REQUEST_MIN + (list.count > 0 && list.at[0].type == type ? list.at[0].asked :
	                              dir_number(&o->dir.work, LAYOUT_PROPOSED));
}

/* Home publishes a request together with its own approval, which the partners' trustees expect.  A
 * restored home cannot give one. */
enum status agreement_put(json_t *doc, const struct online *o, struct fault *fault)
{
	struct choice c = { .bytes = NULL };
	json_t *kept, *approval, *pending;
	enum status st;

	if (o->conductor.chain.election == NULL || facts_is(&o->dir.work, FACT_ABANDONED))
		return ST_OK;
	st = keep(&kept, o, fault);
	approval = own_approval(o, o->own);
	pending = peer_encode_file(&o->dir.work, LAYOUT_PROPOSAL);
	if (o->own == 0 && (approval != NULL || !partners_has_key(o)) &&
	    take(&c, o, pending, agreement_is_request))
		(void)json_object_set(doc, "request", pending);
	if (c.bytes != NULL && is_kept((enum tx_type)c.p.tx[0]))
		json_put(doc, "lapses",
		         json_integer(60 * (json_int_t)lapse_time(o, (enum tx_type)c.p.tx[0])));
	json_append(json_object_get(kept, "approvals"), approval);
	(void)json_object_update(doc, kept);
	json_put(doc, "late", own_late_list(o));
	json_put_number(doc, "refused", dir_number(&o->dir.work, PEER_REFUSED));
	free(c.bytes);
	json_decref(pending);
	json_decref(kept);
	return st;
}
