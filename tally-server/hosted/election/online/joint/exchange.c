/*
 * exchange.c: takes public keys, the manifest and its signatures from the other servers, and
 * publishes this server's own (docs/spec/partners.md §2, §3, 4.1).
 */
#include "tally-server/hosted/election/online/joint/partners.h"

#include "common/define/format_number.h"
#include "common/office/auto_offer.h"
#include "common/text/hex.h"
#include "common/wire/pubfile.h"
#include "crypto/hash.h"
#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/conductor/uploads.h"
#include "tally-server/hosted/election/online/joint/awaited.h"
#include "tally-server/hosted/election/pictures/election_pictures.h"
#include "tally-server/hosted/election/state/delivery.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

enum { URGENT_MS = 120000, URGENT_S = 1, USUAL_S = 10 };

/* --- the logo, colour and photographs --------------------------------------------------------- */

/* A partner takes the pictures from the home server and never decodes them. It does not learn when
 * the member list is deleted, so it drops the photographs as soon as voting is over. */

/* Adds the files that a partner still needs from the home server. */
static void pictures_want(struct wanted *w, const struct online *o)
{
	const struct manifest *m = o->conductor.chain.manifest;

	if (o->own == 0 || m == NULL || !format_number_includes_7(m->format) ||
	    online_phase(o) > ONLINE_OPEN)
		return;
	w->is_wanted[0][WANTED_BRAND] = !facts_is(&o->dir.work, FACT_BRAND);
	w->is_wanted[0][WANTED_PHOTOGRAPHS] = election_pictures_count_photographs(m) > 0 &&
	                                      !facts_is(&o->dir.public, FACT_PHOTOGRAPHS);
}

static enum status take_brand(const struct online *o, const struct dir *fetched,
                              struct fault *fault)
{
	uint8_t *bytes = NULL;
	struct brand brand;
	size_t len;
	const bool is_sound = dir_read(fetched, wanted_name(0, WANTED_BRAND).text, &bytes, &len,
	                               BRAND_WIRE_BYTES) == ST_OK &&
	                      brand_decode(&brand, bytes, len) == ST_OK &&
	                      brand_matches(&brand, o->conductor.chain.manifest);

	free(bytes);
	return is_sound ? election_pictures_save_brand(&o->dir.work, &brand, fault) : ST_OK;
}

static enum status follow_home(const struct online *o, struct fault *fault)
{
	const struct dir fetched = dir_child(&o->dir.home, WANTED_FOLDER);
	const struct layout_name photographs = wanted_name(0, WANTED_PHOTOGRAPHS);
	struct wanted w = { 0 };
	enum status st = ST_OK;

	if (online_phase(o) > ONLINE_OPEN) {
		(void)dir_remove(&o->dir.public, STATE_PHOTOGRAPHS);
		(void)dir_remove(&fetched, photographs.text);
	}
	pictures_want(&w, o);
	if (w.is_wanted[0][WANTED_BRAND])
		st = take_brand(o, &fetched, fault);
	if (st == ST_OK && w.is_wanted[0][WANTED_PHOTOGRAPHS] && dir_has(&fetched, photographs.text))
		st = dir_publish(&o->dir.public, fault, STATE_PHOTOGRAPHS, &fetched, photographs.text);
	return st;
}

enum status step_pictures(struct online *o, struct fault *fault)
{
	const enum status st = o->own == 0 ? ST_OK : follow_home(o, fault);

	return st == ST_OK ? election_pictures_copy(&o->dir.public, &o->dir.work, fault) : st;
}

/* --- None ------------------------------------------------------------------------------------- */

struct layout_name exchange_gateway_keys(const struct online *o, unsigned int server)
{
	struct layout_name name = { ONLINE_GATEWAY_KEYS };

	if (server != o->own)
		(void)snprintf(name.text, sizeof(name.text), "gateway-%u.pub", server + 1);
	return name;
}

/* --- taking ----------------------------------------------------------------------------------- */

/* The trustee's public-key file is stored last, so its presence implies the gateway's. */
static enum status take_keys(struct online *o, unsigned int server, struct fault *fault)
{
	const json_t *doc = o->partners->peer[server].doc;
	size_t card_len, gateway_len;
	uint8_t *card = peer_decode(&card_len, json_object_get(doc, "card"));
	uint8_t *gateway = peer_decode(&gateway_len, json_object_get(doc, "gateway"));
	struct pubfile keys;
	enum status st = ST_OK;

	if (card != NULL && gateway != NULL && uploads_is_card(card, card_len) &&
	    gateway_len < PUBFILE_TEXT_MAX &&
	    pubfile_parse(&keys, (const char *)gateway, gateway_len) == ST_OK && keys.is_kiosk &&
	    (st = dir_write(&o->dir.work, fault, exchange_gateway_keys(o, server).text, gateway,
	                    gateway_len, FILE_PRIVATE)) == ST_OK)
		st = dir_write(&o->dir.work, fault, layout_name(TRUSTEE_CARD, server).text, card, card_len,
		               FILE_PRIVATE);
	free(card);
	free(gateway);
	return st;
}

static bool describe_server(struct auto_server *out, const struct online *o,
                            const struct partner_list *list, unsigned int server)
{
	const struct offer_server *s = &o->offer.servers[server];
	const struct dir *work = &o->dir.work;
	char text[PUBFILE_TEXT_MAX];
	struct pubfile keys;

	if (file_read_into(dir_path(work, layout_name(TRUSTEE_CARD, server).text).text, out->card,
	                   &out->card_len, sizeof(out->card)) != ST_OK ||
	    !dir_get(work, text, sizeof(text), exchange_gateway_keys(o, server).text) ||
	    pubfile_parse(&keys, text, strlen(text)) != ST_OK)
		return false;
	(void)snprintf(out->host, sizeof(out->host), "%s", s->host);
	(void)snprintf(out->origin, sizeof(out->origin), "%s", s->origin);
	out->is_listed = server == o->own || partner_list_has(list, s->host);
	memcpy(out->gateway_key, keys.signing, sizeof(out->gateway_key));
	memcpy(out->gateway_curve_key, keys.transport, sizeof(out->gateway_curve_key));
	return true;
}

/* Returns false while the keys of a server are missing. */
static bool describe_offer(struct auto_offer *out, const struct online *o)
{
	struct partner_list list;

	*out = (struct auto_offer){ .count = o->offer.count, .self = o->own,
	                            .members = o->offer.members, .opens = o->offer.opens,
	                            .closes = o->offer.closes };
	memcpy(out->title, o->offer.title, sizeof(out->title));
	partner_list_read(&list, &o->hosted->folder);
	for (unsigned int i = 0; i < out->count; i++)
		if (!describe_server(&out->servers[i], o, &list, i))
			return false;
	return true;
}

/* Writes the offer against which the automatic trustee checks the election. Only has_ballots
 * changes later: a gateway may hold ballots unless its server is silent and had reported none. */
static enum status inform_trustee(const struct online *o, struct fault *fault)
{
	const struct path path = dir_path(&o->dir.work, LAYOUT_AUTOMATIC_OFFER);
	bool has_changed = !file_is_there(path.text);
	struct auto_offer offer;
	enum status st;

	if (!dir_has(&o->dir.work, PARTNERS_KEY) || (has_changed && !describe_offer(&offer, o)))
		return ST_OK;
	if (!has_changed && (st = auto_offer_load(&offer, path.text, fault)) != ST_OK)
		return st;
	for (unsigned int i = 0; i < offer.count; i++) {
		const bool has_ballots = !partners_is_silent(o, i) ||
		                         json_object_get(o->partners->peer[i].doc, "late") != NULL;

		has_changed = has_changed || has_ballots != offer.servers[i].has_ballots;
		offer.servers[i].has_ballots = has_ballots;
	}
	return has_changed ? auto_offer_save(&offer, path.text, fault) : ST_OK;
}

static const char *announced_fingerprint(const struct online *o)
{
	return json_string_value(json_object_get(o->partners->peer[0].doc, "fingerprint"));
}

static bool wants_manifest(const struct online *o)
{
	return announced_fingerprint(o) != NULL && !dir_has(&o->dir.work, LAYOUT_MANIFEST);
}

static enum status take_manifest(const struct online *o, struct fault *fault)
{
	uint8_t digest[HASH256_BYTES], *bytes = NULL;
	char fingerprint[FINGERPRINT_HEX];
	enum status st = ST_OK;
	size_t len;

	if (dir_read(&o->partners->fetched, wanted_name(0, WANTED_MANIFEST).text, &bytes, &len,
	             LIMIT_MANIFEST_BYTES) != ST_OK)
		return ST_OK;
	hash256(digest, bytes, len);
	hex_encode(fingerprint, digest, sizeof(digest));
	if (strcmp(fingerprint, announced_fingerprint(o)) == 0)
		st = dir_write(&o->dir.work, fault, LAYOUT_MANIFEST, bytes, len, FILE_PRIVATE);
	free(bytes);
	return st;
}

static enum status take_signature(struct online *o, unsigned int server, struct fault *fault)
{
	size_t len;
	uint8_t *sig = peer_decode(&len, json_object_get(o->partners->peer[server].doc, "signature"));
	const enum status st = sig == NULL || len != SIGN_BYTES ? ST_OK :
	                       uploads_take_signature(&o->conductor, server, sig, fault);

	free(sig);
	return st;
}

enum status exchange_take(struct online *o, struct fault *fault)
{
	const struct dir *work = &o->dir.work;
	enum status st = ST_OK;

	for (unsigned int i = 0; st == ST_OK && i < o->offer.count; i++)
		if (!dir_has(work, layout_name(TRUSTEE_CARD, i).text))
			st = take_keys(o, i, fault);
	if (st == ST_OK && (st = inform_trustee(o, fault)) == ST_OK && wants_manifest(o) &&
	    dir_has(work, LAYOUT_AUTOMATIC_OFFER))
		st = take_manifest(o, fault);
	for (unsigned int i = 0; st == ST_OK && i < o->offer.count; i++)
		if (!dir_has(work, layout_name(TRUSTEE_SIGNATURE, i).text))
			st = take_signature(o, i, fault);
	return st;
}

void exchange_add_stated(struct stated *s, const struct online *o)
{
	const struct peer_state *home = &o->partners->peer[0];
	const json_int_t unsent = json_integer_value(json_object_get(home->doc, "unsent"));
	struct state_summary roll;

	s->things = json_uint(home->doc, "things");
	s->doubted = json_uint(home->doc, "doubted");
	if (unsent > 0 && unsent <= LIMIT_VOTERS)
		s->count[home->time > online_closes(o) ? STATED_UNREACHED : STATED_UNCONFIRMED] =
			(uint32_t)unsent;
	/* The home server may have mailed more codes after its last report. Whoever voted had one. */
	election_summary(o->conductor.chain.election, &roll);
	if (roll.live <= roll.voters && s->count[STATED_UNCONFIRMED] > roll.voters - roll.live)
		s->count[STATED_UNCONFIRMED] = (uint32_t)(roll.voters - roll.live);
}

/* --- publishing ------------------------------------------------------------------------------- */

bool exchange_is_urgent(const struct online *o)
{
	return o->partners != NULL && clock_mono_ms() < o->partners->advanced_ms + URGENT_MS &&
	       (online_phase(o) != ONLINE_OPEN || dir_has(&o->dir.work, LAYOUT_PROPOSAL));
}

bool exchange_is_hurried(const struct online *o)
{
	return exchange_is_urgent(o) && online_phase(o) < ONLINE_OPEN;
}

/* The offer is posted until the partner's /peer names it. Asking for the manifest before home has
 * announced it saves a round trip. */
static enum status write_wanted(const struct online *o, struct fault *fault)
{
	struct wanted w = { .interval_s = exchange_is_urgent(o) ? URGENT_S : USUAL_S,
	                    .is_hurried = exchange_is_hurried(o) };

	if (dir_has(&o->dir.work, HOSTED_NODES_OFF)) {
		(void)dir_remove(&o->dir.public, WANTED_FILE);
		return ST_OK;
	}
	for (unsigned int i = 0; i < o->offer.count; i++) {
		w.is_wanted[i][WANTED_PEER] = i != o->own;
		w.is_wanted[i][WANTED_ARCHIVE] = partners_want_archive(o, i);
		w.is_wanted[i][WANTED_ANSWER] = o->own == 0 && i != 0 && online_phase(o) == ONLINE_KEYS &&
		                                o->partners->peer[i].doc == NULL;
	}
	w.is_wanted[0][WANTED_MANIFEST] = wants_manifest(o) ||
		(w.is_hurried && o->own != 0 && !dir_has(&o->dir.work, LAYOUT_MANIFEST));
	pictures_want(&w, o);
	return wanted_write(&w, &o->dir.public, fault);
}

static json_t *describe_self(const struct online *o)
{
	const struct conductor *c = &o->conductor;
	const struct dir *work = &o->dir.work;
	const bool is_withdrawn = facts_is(work, FACT_ABANDONED);

	return json_pack(
		"{ss si sI ss sI sb ss ss ss* so* so* so*}", "offer", o->offer.digest,
		"server", (int)o->own + 1, "time", 60 * (json_int_t)o->partners->last_round,
		"phase", is_withdrawn ? PEER_WITHDRAWN : facts_phase_name(online_phase(o)),
		"height", (json_int_t)(c->chain.election == NULL ? 0 : election_height(c->chain.election)),
		"node", !is_withdrawn && !dir_has(work, LAYOUT_NO_NODE) && !dir_has(work, HOSTED_NODES_OFF),
		"trustee", awaited_own_trustee(o), "clause", c->verdict.clause,
		"fingerprint", c->fingerprint[0] == '\0' ? NULL : c->fingerprint,
		"card", peer_encode_file(work, layout_name(TRUSTEE_CARD, o->own).text),
		"gateway", peer_encode_file(work, ONLINE_GATEWAY_KEYS),
		"signature", peer_encode_file(work, layout_name(TRUSTEE_SIGNATURE, o->own).text));
}

static enum status write_peer(const struct online *o, struct fault *fault)
{
	json_t *doc = describe_self(o);
	enum status st = agreement_put(doc, o, fault);
	char *text;

	if (o->own == 0) {
		struct delivery d;
		const size_t unsent = delivery_read(&d, &o->dir, NULL) == ST_OK ?
		                      delivery_unreached(&d, &o->dir) : 0;

		delivery_free(&d);
		json_put_number(doc, "things", online_things(o));
		json_put_number(doc, "doubted", online_doubted(o));
		json_put_number(doc, "held", 60 * dir_number(&o->dir.work, STATE_RUN_OFF_HOLD));
		json_put_number(doc, "unsent",
		                facts_is(&o->dir.work, FACT_OPENED) ? unsent : o->offer.members);
	}
	text = json_dumps(doc, 0);
	if (st == ST_OK)
		st = text == NULL ? fault_set(fault, ST_NO_MEMORY, "not enough memory") :
		     dir_write(&o->dir.public, fault, PEER_FILE, text, strlen(text), FILE_PUBLIC);
	free(text);
	json_decref(doc);
	return st;
}

/* After a restart, the old document stays until the node answers. */
enum status step_exchange(struct online *o, struct fault *fault)
{
	enum status st;

	if (o->partners == NULL)
		return ST_OK;
	if (o->conductor.has_advanced)
		o->partners->advanced_ms = clock_mono_ms();
	if ((st = write_wanted(o, fault)) != ST_OK ||
	    (o->conductor.chain.election == NULL && dir_has(&o->dir.work, LAYOUT_ARCHIVE)))
		return st;
	return write_peer(o, fault);
}
