/*
 * fuzz_gateway.c: untrusted bytes at every endpoint of a running gateway, and as a URL.
 *
 * The first byte chooses the endpoint.  If its top bit is set, the rest is XORed into a valid
 * request, so that mutations get past the lengths and the roll.  Checked: no altered ballot or
 * opening is accepted, refusals are short, and a URL opens no file but the published one.
 * The bytes also go to the trustees' inbox, which must store nothing without a token.
 */
#include "common/base/file.h"
#include "common/http/static_file.h"
#include "common/text/hex.h"
#include "crypto/hash.h"
#include "crypto/mem.h"
#include "tests/unit/lib/gateways.h"
#include "tests/unit/lib/must.h"
#include "tests/unit/lib/scratch.h"
#include "voter-client/gateway/inbox.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);
extern const uint32_t fuzz_runs;
const uint32_t fuzz_runs = 4000;

enum { BODY_MAX = 4096 };

static struct gateways g;   /* a gateway, and g.town: its election in memory */
static struct town_tx valid[API_NONE];
static int site;

static char public_folder[LIMIT_PATH_BYTES], inbox_folder[LIMIT_PATH_BYTES];
static const char TOKEN[] = "0123456789abcdef0123456789abcdef";

static void set_up_inbox(void)
{
	char id[2 * HASH256_BYTES + 1], name[128];
	uint8_t digest[HASH256_BYTES];

	(void)snprintf(public_folder, sizeof(public_folder), "%s", scratch_path("public"));
	(void)snprintf(inbox_folder, sizeof(inbox_folder), "%s", scratch_path("inbox"));
	must_ok(file_make_folder(public_folder, FILE_PRIVATE));
	must_ok(file_make_folder(inbox_folder, FILE_PRIVATE));
	hash256(digest, TOKEN, INBOX_TOKEN_BYTES);
	hex_encode(id, digest, sizeof(digest));
	(void)snprintf(name, sizeof(name), "public/invitation-%s", id);
	must_ok(file_write(scratch_path(name), "{}", 2, FILE_NEW, FILE_PUBLIC));
}

static void try_inbox(uint8_t choice, const uint8_t *data, size_t len)
{
	const struct inbox in = { public_folder, inbox_folder };
	uint8_t *body = malloc(len + (len == 0));
	struct file_names names;
	struct api_reply reply;

	must(body != NULL);
	memcpy(body, data, len);
	if (choice >= 0x80 && len >= INBOX_TOKEN_BYTES)
		memcpy(body, TOKEN, INBOX_TOKEN_BYTES);
	reply = inbox_answer(&in, INBOX_INVITATION + choice % 3, body, len);
	must(reply.code != 200 ||
	     (len >= INBOX_TOKEN_BYTES && memcmp(body, TOKEN, INBOX_TOKEN_BYTES) == 0));
	must_ok(file_list(&names, inbox_folder, INBOX_WAITING_MAX + 1));
	file_names_free(&names);
	blob_unref(reply.body);
	free(body);
}

static void set_up(void)
{
	static uint8_t tracker[32], name[32];
	struct town_tx cast;

	must_ok(crypto_init());
	must(atexit(scratch_remove) == 0);
	set_up_inbox();
	gateways_make(&g, "gateway", GATEWAYS_ORIGIN);
	town_open(&g.town);
	cast = gateways_ballot(&g, 0);
	memcpy(tracker, gateways_decode(&g, &cast).body.tracker, sizeof(tracker));
	valid[API_VOTER] = valid[API_WEIGHT] = (struct town_tx){ g.town.voter[0].key_bytes, 32 };
	valid[API_BALLOT] = gateways_ballot(&g, 1);
	valid[API_RECEIPT] = (struct town_tx){ tracker, sizeof(tracker) };
	valid[API_OPENING] = gateways_opening(&g, &cast, 0, 0);
	valid[API_CHECK] = (struct town_tx){ name, sizeof(name) };
	town_block_one(&g.town, cast);
	gateways_up(&g);
	must(gateways_ask(&g, API_OPENING, valid[API_OPENING].wire, valid[API_OPENING].len) == 200);
	must_ok(file_write(scratch_path("gateway/index.html"), "page", 4, FILE_NEW, FILE_PUBLIC));
	must_ok(file_write(scratch_path("gateway/.hidden"), "secret", 6, FILE_NEW, FILE_PUBLIC));
	must((site = open(g.folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC)) >= 0);
}

static void try_url(const uint8_t *data, size_t len)
{
	static char url[BODY_MAX + 1];
	struct static_file file;

	memcpy(url, data, len);
	url[len] = '\0';
	must(api_find(url) <= API_NONE);
	if (static_file_open(&file, site, url))
		must(file.size == 4 && close(file.fd) == 0);
}

/* libFuzzer learns the other voters' credentials from comparisons, and may look them up. */
static bool is_lookup(enum api_endpoint endpoint, const uint8_t *body, size_t len)
{
	return (endpoint == API_VOTER || endpoint == API_WEIGHT) && len == valid[endpoint].len &&
	       roll_find(election_roll(g.town.e), body) != ROLL_NONE;
}

/* The body is on the heap, with its exact length, so that a sanitizer sees a read beyond it. */
static void try_body(enum api_endpoint endpoint, bool is_mask, const uint8_t *data, size_t len)
{
	const struct town_tx *v = &valid[endpoint];
	size_t body_len = is_mask ? v->len : len;
	uint8_t *body = malloc(body_len + (body_len == 0));
	unsigned int code;

	must(body != NULL);
	for (size_t i = 0; i < body_len; i++)
		body[i] = (uint8_t)((is_mask ? v->wire[i] : 0) ^ (i < len ? data[i] : 0));
	if (is_lookup(endpoint, body, body_len)) {
		must(gateways_ask(&g, endpoint, body, body_len) == 200);
	} else if (!api_is_post(endpoint) || body_len != v->len || memcmp(body, v->wire, v->len) != 0) {
		code = gateways_ask(&g, endpoint, body, body_len);
		must(api_is_post(endpoint) ? code >= 400 && code < 500 && g.answer_len <= 31 : code == 200);
	}
	must(spool_count(booth_spool(g.gateway->booth)) == 0 && g.gateway->openings.len == 1);
	free(body);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	enum api_endpoint endpoint;

	if (g.gateway == NULL)
		set_up();
	if (len == 0 || len > BODY_MAX)
		return 0;
	endpoint = (enum api_endpoint)((data[0] & 0x7f) % (API_NONE + 1));
	try_inbox(data[0], data + 1, len - 1);
	if (endpoint == API_NONE)
		try_url(data + 1, len - 1);
	else
		try_body(endpoint, data[0] >= 0x80, data + 1, len - 1);
	return 0;
}
