/*
 * api.c: implements the gateway's data endpoints, which the voting page calls, and maps each error
 * to an HTTP status.
 */
#include "voter-client/gateway/api.h"

#include "voter-client/gateway/intake.h"
#include "voter-client/kiosk/booth/chainview.h"

#include <string.h>

enum { KEY_BYTES = 32 };   /* a credential, a tracker, or the id of a ballot opening */

enum polls { POLLS_OPEN, POLLS_NOT_YET, POLLS_CLOSED, POLLS_CANCELLED, POLLS_UNAVAILABLE };
enum card_state { CARD_UNUSED, CARD_WAITING, CARD_VOTED };

enum api_endpoint api_find(const char *path)
{
	static const char *const PATHS[API_NONE] = {
		[API_MANIFEST] = "/manifest", [API_PHASE] = "/phase", [API_OPEN] = "/open",
		[API_VOTER] = "/voter", [API_BALLOT] = "/ballot", [API_RECEIPT] = "/receipt",
		[API_OPENING] = "/opening", [API_CHECK] = "/check", [API_WEIGHT] = "/weight",
	};

	for (unsigned int i = 0; i < API_NONE; i++)
		if (strcmp(path, PATHS[i]) == 0)
			return (enum api_endpoint)i;
	return API_NONE;
}

bool api_is_post(enum api_endpoint endpoint)
{
	return endpoint >= API_VOTER && endpoint < API_NONE;
}

size_t api_body_max(const struct manifest *m, enum api_endpoint endpoint)
{
	const struct ballot_setup lengths = { .manifest = m };
	size_t max = 0;

	if (endpoint != API_BALLOT && endpoint != API_OPENING)
		return api_is_post(endpoint) ? KEY_BYTES : 0;
	for (uint16_t style = 0; style < m->styles_len; style++) {
		size_t len = ballot_wire_len(&lengths, style, false);

		if (endpoint == API_OPENING)
			len = openings_wire_len(len, m->styles[style].ciphertexts_len);
		max = len > max ? len : max;
	}
	return max;
}

/* --- replies --------------------------------------------------------------------------------- */

static struct api_reply refusal_with(unsigned int code, enum status reason)
{
	const char *name = status_name(reason);

	return (struct api_reply){ code, blob_new(name, strlen(name)) };
}

struct api_reply api_refusal(enum status reason)
{
	static const struct {
		enum status reason;
		unsigned int code;
	} CODES[] = {
		{ ST_FORMAT, 400 }, { ST_NOT_FOUND, 404 }, { ST_USAGE, 405 }, { ST_LIMIT, 413 },
		{ ST_QUOTA, 429 },
	};

	for (size_t i = 0; i < sizeof(CODES) / sizeof(CODES[0]); i++)
		if (CODES[i].reason == reason)
			return refusal_with(CODES[i].code, reason);
	/* "Trouble" is a local failure, such as a lack of memory, so the client should retry. */
	return status_is_trouble(reason) ? refusal_with(503, ST_AGAIN) : refusal_with(409, reason);
}

static struct api_reply success(const void *bytes, size_t len)
{
	struct blob *body = blob_new(bytes, len);

	return body == NULL ? api_refusal(ST_AGAIN) : (struct api_reply){ 200, body };
}

struct api_reply api_ballot_reply(enum status result)
{
	return result == ST_OK ? (struct api_reply){ 202, NULL } : api_refusal(result);
}

/* --- endpoints ------------------------------------------------------------------------------- */

static enum polls polls_of(enum gateway_state state)
{
	switch (state) {
	case GATEWAY_OPEN:
		return POLLS_OPEN;
	case GATEWAY_NOT_OPEN:
		return POLLS_NOT_YET;
	case GATEWAY_CLOSED:
		return POLLS_CLOSED;
	case GATEWAY_CANCELLED:
		return POLLS_CANCELLED;
	case GATEWAY_STARTING:
	case GATEWAY_NO_NODES:
	case GATEWAY_NOT_ADMITTED:
	case GATEWAY_CANNOT_WRITE:
		break;
	}
	return POLLS_UNAVAILABLE;
}

static struct api_reply get_phase(const struct gateway *g)
{
	enum polls polls = g->is_cancelled ? POLLS_CANCELLED : polls_of(g->state);
	uint8_t out[41];
	struct writer w;

	if (polls == POLLS_OPEN && intake_is_closed_to_members(g))
		polls = POLLS_CLOSED;
	writer_init(&w, out, sizeof(out));
	writer_bytes(&w, g->c.manifest->election_id, 32);
	writer_u8(&w, (uint8_t)polls);
	writer_u32(&w, (uint32_t)relay_minute(g->relay));
	writer_u32(&w, intake_closes(g));
	return success(out, w.pos);
}

static struct api_reply get_open(struct gateway *g)
{
	struct blob *proof = NULL;
	enum status st = open_proof_get(g->open_proof, &proof);

	if (st == ST_OK)
		return (struct api_reply){ 200, proof };
	return api_refusal(st == ST_PHASE ? ST_PHASE : ST_AGAIN);
}

static struct api_reply post_voter(const struct gateway *g, const uint8_t *credential)
{
	const struct election *e = gateway_election(g);
	const struct roll *roll = election_roll(e);
	uint32_t voter = roll == NULL ? ROLL_NONE : roll_find(roll, credential);
	const uint8_t *waiting;
	struct ballot_record live;
	struct roll_entry entry;
	uint8_t out[3 + KEY_BYTES];
	struct writer w;

	if (voter == ROLL_NONE)
		return refusal_with(404, chainview_is_on_paper(roll, credential) ? ST_VOTED : ST_ROLL);
	roll_at(roll, voter, &entry);
	writer_init(&w, out, sizeof(out));
	writer_u16(&w, entry.style);
	if (election_find_voter(e, voter, &live) == ST_OK) {
		writer_u8(&w, CARD_VOTED);
		writer_bytes(&w, live.tracker, KEY_BYTES);
	} else if ((waiting = relay_find_credential(g->relay, credential)) != NULL) {
		writer_u8(&w, CARD_WAITING);
		writer_bytes(&w, waiting, KEY_BYTES);
	} else {
		writer_u8(&w, CARD_UNUSED);
	}
	return success(out, w.pos);
}

static struct api_reply post_weight(const struct gateway *g, const uint8_t *credential)
{
	const struct roll *roll = election_roll(gateway_election(g));
	const uint32_t voter = roll == NULL ? ROLL_NONE : roll_find(roll, credential);
	struct roll_entry entry;
	uint8_t out[4];
	struct writer w;

	if (voter == ROLL_NONE)
		return refusal_with(404, ST_ROLL);
	roll_at(roll, voter, &entry);
	writer_init(&w, out, sizeof(out));
	writer_u32(&w, entry.weight);
	return success(out, w.pos);
}

static struct api_reply post_ballot(struct gateway *g, const uint8_t *body, size_t len)
{
	struct upload upload = { .bytes = body, .len = len };

	intake_ballots(g, &upload, 1);
	return api_ballot_reply(upload.result);
}

static struct api_reply post_receipt(struct gateway *g, const uint8_t *tracker)
{
	struct ballot_record found;
	struct blob *receipt = NULL;
	enum status st;

	if (election_find(gateway_election(g), tracker, &found) == ST_OK && found.fate == FATE_LIVE &&
	    memcmp(found.tracker, tracker, KEY_BYTES) == 0)
		st = receipts_make(g->receipts, &receipt, &found);
	else
		st = relay_has_tracker(g->relay, tracker) ? ST_AGAIN : ST_NOT_FOUND;
	if (st == ST_OK || st == ST_AGAIN)
		return (struct api_reply){ st == ST_OK ? 200 : 202, receipt };
	return api_refusal(st);
}

static struct api_reply post_opening(struct gateway *g, const uint8_t *body, size_t len)
{
	enum status st = openings_put(&g->openings, gateway_election(g), body, len, g->now_ms);

	return st == ST_OK ? (struct api_reply){ 200, NULL } : api_refusal(st);
}

static struct api_reply post_check(const struct gateway *g, const uint8_t *name)
{
	struct blob *opening = openings_get(&g->openings, name);

	return opening == NULL ? api_refusal(ST_NOT_FOUND) : (struct api_reply){ 200, opening };
}

struct api_reply api_answer(struct gateway *g, enum api_endpoint endpoint, const uint8_t *body,
                            size_t len)
{
	bool needs_key = api_is_post(endpoint) && endpoint != API_BALLOT && endpoint != API_OPENING;
	bool needs_chain = endpoint != API_MANIFEST && endpoint != API_PHASE;

	if (needs_key && len != KEY_BYTES)
		return api_refusal(ST_FORMAT);
	/* While it replays the chain, the gateway would report a used voting card as unused. */
	if (needs_chain && (gateway_election(g) == NULL || g->state == GATEWAY_STARTING))
		return api_refusal(ST_AGAIN);
	switch (endpoint) {
	case API_MANIFEST:
		return (struct api_reply){ 200, blob_ref(g->manifest) };
	case API_PHASE:
		return get_phase(g);
	case API_OPEN:
		return get_open(g);
	case API_VOTER:
		return post_voter(g, body);
	case API_BALLOT:
		return post_ballot(g, body, len);
	case API_RECEIPT:
		return post_receipt(g, body);
	case API_OPENING:
		return post_opening(g, body, len);
	case API_CHECK:
		return post_check(g, body);
	case API_WEIGHT:
		return post_weight(g, body);
	case API_NONE:
		break;
	}
	return api_refusal(ST_NOT_FOUND);
}
