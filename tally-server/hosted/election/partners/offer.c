/*
 * offer.c: encodes, decodes and stores the offer (docs/spec/partners.md §1).
 */
#include "tally-server/hosted/election/partners/offer.h"

#include "common/base/clock.h"
#include "common/text/hex.h"
#include "common/text/text.h"
#include "crypto/hash.h"
#include "tally-server/hosted/election/state/facts.h"
#include "tally-server/hosted/election/system/home.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#define LETTERS "abcdefghijklmnopqrstuvwxyz"
#define DIGITS  "0123456789"
#define CAPITALS "ABCDEFGHIJKLMNOPQRSTUVWXYZ"

enum { SUFFIX_DIGITS = 6, STEM_MAX = 24, WITHDRAW_AFTER_MIN = 30 * 24 * 60 };

/* --- decoding --------------------------------------------------------------------------------- */

/* Copies a text that fits, and that has only the `allowed` characters unless that is NULL. */
static bool take_text(char *out, size_t size, const char *text, const char *allowed)
{
	const size_t len = strlen(text);

	if (len >= size || text_flaw(text, len, NULL) != TEXT_FINE ||
	    (allowed != NULL && strspn(text, allowed) != len))
		return false;
	memcpy(out, text, len + 1);
	return true;
}

static size_t scheme_len(const char *origin)
{
	return strncmp(origin, "https://", 8) == 0 ? 8 : strncmp(origin, "http://", 7) == 0 ? 7 : 0;
}

static bool take_server(struct offer_server *out, const char *origin)
{
	const char *name = origin + scheme_len(origin);
	const size_t len = strspn(name, LETTERS DIGITS "-");

	if (name == origin || len == 0 || name[len] != '.' || name[len + 1] == '\0' ||
	    !take_text(out->origin, sizeof(out->origin), origin, NULL))
		return false;
	(void)snprintf(out->name, sizeof(out->name), "%.*s", (int)len, name);
	return take_text(out->host, sizeof(out->host), name + len + 1, LETTERS DIGITS "-.:");
}

/* Does a partner's name end with a hyphen and the first digits of the id? */
static bool has_suffix(const char *name, const char *id)
{
	const char *hyphen = strrchr(name, '-');

	return hyphen != NULL && strlen(hyphen + 1) == SUFFIX_DIGITS &&
	       strncmp(hyphen + 1, id, SUFFIX_DIGITS) == 0;
}

static bool add_server(struct offer *offer, const char *origin)
{
	struct offer_server *s = &offer->servers[offer->count];

	if (origin == NULL || offer->count == OFFER_SERVERS_MAX || !take_server(s, origin) ||
	    offer_find(offer, s->host) != offer->count ||
	    scheme_len(origin) != scheme_len(offer->servers[0].origin) ||
	    (offer->count > 0 && !has_suffix(s->name, offer->id)))
		return false;
	offer->count++;
	return true;
}

static bool take_number(uint32_t *out, json_int_t value, json_int_t unit)
{
	*out = (uint32_t)(value / unit);
	return value >= 0 && value / unit <= UINT32_MAX;
}

static bool take_offer(struct offer *out, json_t *root)
{
	const char *id, *title, *language, *zone;
	json_int_t opens, closes, members;
	json_t *servers;
	bool is_valid =
		json_unpack(root, "{s:s, s:s, s:s, s:s, s:I, s:I, s:I, s:o}", "id", &id, "title", &title,
		            "language", &language, "zone", &zone, "opens", &opens, "closes", &closes,
		            "members", &members, "servers", &servers) == 0 &&
		strlen(id) == sizeof(out->id) - 1 &&
		take_text(out->id, sizeof(out->id), id, DIGITS "abcdef") &&
		take_text(out->title, sizeof(out->title), title, NULL) &&
		take_text(out->language, sizeof(out->language), language, LETTERS CAPITALS DIGITS "-") &&
		take_text(out->zone, sizeof(out->zone), zone, LETTERS CAPITALS DIGITS "/_+-") &&
		zone[0] != '/' && take_number(&out->opens, opens, 60) &&
		take_number(&out->closes, closes, 60) && out->opens < out->closes &&
		take_number(&out->members, members, 1);

	for (size_t i = 0; is_valid && i < json_array_size(servers); i++)
		is_valid = add_server(out, json_string_value(json_array_get(servers, i)));
	return is_valid && out->count >= 2;
}

enum status offer_decode(struct offer *out, const uint8_t *bytes, size_t len, struct fault *fault)
{
	json_t *root = len > OFFER_BYTES_MAX ? NULL :
	               json_loadb((const char *)bytes, len, JSON_REJECT_DUPLICATES, NULL);
	struct offer offer = { .count = 0 };
	const bool is_valid = root != NULL && take_offer(&offer, root);
	uint8_t digest[HASH256_BYTES];

	json_decref(root);
	if (!is_valid)
		return fault_set(fault, ST_FORMAT, "%s cannot be read: %s", OFFER_FILE,
		                 fault_reason(ST_FORMAT));
	hash256(digest, bytes, len);
	hex_encode(offer.digest, digest, sizeof(digest));
	*out = offer;
	return ST_OK;
}

bool offer_read(struct offer *out, const struct dir *folder)
{
	char text[OFFER_BYTES_MAX + 1];

	out->count = 0;
	return dir_get(folder, text, sizeof(text), OFFER_FILE) &&
	       offer_decode(out, (const uint8_t *)text, strlen(text), NULL) == ST_OK;
}

unsigned int offer_find(const struct offer *offer, const char *host)
{
	unsigned int index = 0;

	while (index < offer->count && strcmp(offer->servers[index].host, host) != 0)
		index++;
	return index;
}

/* --- home ------------------------------------------------------------------------------------- */

static bool add_partner(struct offer *offer, const char *host, size_t host_len)
{
	const struct offer_server *home = &offer->servers[0];
	const size_t scheme = scheme_len(home->origin), taken = scheme + SUFFIX_DIGITS + 2 + host_len;
	size_t stem = strnlen(home->name, STEM_MAX);
	char origin[2 * OFFER_ORIGIN];

	if (taken >= MANIFEST_ORIGIN_BYTES)
		return false;
	if (stem > MANIFEST_ORIGIN_BYTES - taken)
		stem = MANIFEST_ORIGIN_BYTES - taken;
	stem -= home->name[stem - 1] == '-';
	(void)snprintf(origin, sizeof(origin), "%.*s-%.*s.%.*s", (int)(scheme + stem), home->origin,
	               SUFFIX_DIGITS, offer->id, (int)host_len, host);
	return add_server(offer, origin);
}

enum status offer_name_servers(struct offer *offer, const char *home_origin, const char *partners,
                               struct fault *fault)
{
	bool is_valid;

	format_random_hex(offer->id, OFFER_ID_BYTES);
	offer->count = 0;
	is_valid = add_server(offer, home_origin);
	for (const char *at = partners; is_valid && *(at += strspn(at, " ")) != '\0';
	     at += strcspn(at, " "))
		is_valid = add_partner(offer, at, strcspn(at, " "));
	return is_valid && offer->count >= 2 ? ST_OK :
	       fault_set(fault, ST_FORMAT, "choose one to three different partner servers");
}

enum status offer_write(const struct offer *offer, const struct dir *folder, struct fault *fault)
{
	json_t *servers = json_array(), *root;
	char *text;
	enum status st;

	for (unsigned int i = 0; i < offer->count; i++)
		(void)json_array_append_new(servers, json_string(offer->servers[i].origin));
	root = json_pack("{s:s, s:s, s:s, s:s, s:I, s:I, s:I, s:o}", "id", offer->id, "title",
	                 offer->title, "language", offer->language, "zone", offer->zone, "opens",
	                 60 * (json_int_t)offer->opens, "closes", 60 * (json_int_t)offer->closes,
	                 "members", (json_int_t)offer->members, "servers", servers);
	text = json_dumps(root, 0);
	st = text == NULL ? fault_set(fault, ST_NO_MEMORY, "not enough memory") :
	     dir_put(folder, fault, OFFER_FILE, "%s\n", text);
	free(text);
	json_decref(root);
	return st;
}

/* --- a partner -------------------------------------------------------------------------------- */

enum status offer_accept(const struct dir *home, const uint8_t *bytes, size_t len,
                         struct fault *fault)
{
	struct election_dir dir;
	struct offer offer = { .count = 0 };
	enum status st;

	layout_online(&dir, home);
	if ((st = offer_decode(&offer, bytes, len, fault)) != ST_OK ||
	    (st = home_make_folders(&dir, fault)) != ST_OK ||
	    (st = dir_put(&dir.work, fault, STATE_TITLE, "%s", offer.title)) != ST_OK ||
	    (st = dir_put(&dir.work, fault, STATE_LANGUAGE, "%s", offer.language)) != ST_OK ||
	    (st = dir_put(&dir.work, fault, STATE_LISTED, "%u", offer.members)) != ST_OK ||
	    (st = dir_write(&dir.work, fault, OFFER_FILE, bytes, len, FILE_PRIVATE)) != ST_OK ||
	    (st = dir_write(&dir.public, fault, OFFER_FILE, bytes, len, FILE_PUBLIC)) != ST_OK)
		return st;
	return dir_mark(&dir.work, fault, STATE_STARTED);
}

enum status offer_withdraw(const struct dir *home, struct fault *fault)
{
	struct election_dir dir;
	struct offer offer;
	enum status st;

	layout_online(&dir, home);
	if (!offer_read(&offer, &dir.work) || facts_is(&dir.work, FACT_OVER))
		return fault_set(fault, ST_PHASE, "the election is already over");
	if (facts_is(&dir.work, FACT_OPENED) &&
	    clock_unix_min() < (uint64_t)offer.closes + WITHDRAW_AFTER_MIN) {
		(void)fault_set(fault, ST_PHASE, "voting has opened, and the election needs this server");
		fault_next(fault, "If the election never ends, you can withdraw 30 days after voting "
		           "closed.");
		return ST_PHASE;
	}
	st = dir_mark(&dir.work, fault, OFFER_WITHDRAWN);
	return st == ST_OK ? dir_mark(&dir.work, fault, STATE_ORDERED) : st;
}
