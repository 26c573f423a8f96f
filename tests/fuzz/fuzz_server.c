/*
 * fuzz_server.c: any bytes as a partner's offer, as its /peer document, and as an envelope between
 * the server's processes. An accepted offer names only plain host names, a document counts only for
 * its own offer and server, and files and envelopes survive being encoded again.
 */
#include "common/http/envelope.h"
#include "tally-server/hosted/election/partners/partner_list.h"
#include "tally-server/hosted/election/partners/peer.h"
#include "tests/unit/lib/must.h"
#include "tests/unit/lib/scratch.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#define LETTERS "abcdefghijklmnopqrstuvwxyz-"

enum { BODY_MAX = 64 };

const uint32_t fuzz_runs = 5000;

static struct dir fetched;
static int file = -1;   /* the first server's /peer in that folder */

static bool has_only(const char *text, const char *allowed)
{
	return text[strspn(text, allowed)] == '\0';
}

static void try_offer(const uint8_t *data, size_t len)
{
	struct offer offer;

	if (offer_decode(&offer, data, len, NULL) != ST_OK)
		return;
	must(offer.count >= 2 && offer.count <= OFFER_SERVERS_MAX && offer.opens < offer.closes);
	must(strpbrk(offer.title, "\r\n\033") == NULL);
	must(offer.zone[0] != '/' && strchr(offer.zone, '.') == NULL);
	for (unsigned int i = 0; i < offer.count; i++) {
		const struct offer_server *s = &offer.servers[i];

		must(offer_find(&offer, s->host) == i);
		must(has_only(s->name, LETTERS "0123456789") && has_only(s->host, LETTERS "0123456789.:"));
		if (partner_list_is_host(s->host) && partner_list_is_origin(s->host, s->origin))
			must(strcmp(partner_list_origin(s->host, s->name).text, s->origin) == 0);
	}
}

static void try_peer(void)
{
	static const struct offer OFFER = { .digest = "5c1e" };
	struct peer_state p = { .doc = NULL };
	const char *key;
	json_t *value;

	peer_read(&p, &fetched, &OFFER, 0);
	must(has_only(p.phase, LETTERS) && has_only(p.trustee, LETTERS) && has_only(p.clause, LETTERS));
	if (p.doc != NULL)
		must(strcmp(json_string_value(json_object_get(p.doc, "offer")), OFFER.digest) == 0 &&
		     json_integer_value(json_object_get(p.doc, "server")) == 1);
	json_object_foreach(p.doc, key, value) {
		size_t len;
		uint8_t *bytes = peer_decode(&len, value);
		json_t *again = peer_encode(bytes, len);

		must(bytes == NULL || json_equal(again, value));
		json_decref(again);
		free(bytes);
	}
	peer_free(&p);
}

static void try_envelope(void)
{
	struct envelope e, again;

	must(lseek(file, 0, SEEK_SET) == 0);
	if (envelope_read(&e, file, BODY_MAX, 0) != ST_OK) {
		must(e.head == NULL && e.body == NULL && e.len == 0);
		return;
	}
	must(json_is_object(e.head) && e.len <= BODY_MAX && e.body[e.len] == '\0');
	must(lseek(file, 0, SEEK_SET) == 0);
	if (envelope_write(&e, file, 0) == ST_OK) {   /* numbers may grow beyond the head's limit */
		must(lseek(file, 0, SEEK_SET) == 0);
		must_ok(envelope_read(&again, file, BODY_MAX, 0));
		must(json_equal(e.head, again.head) && e.len == again.len &&
		     memcmp(e.body, again.body, e.len) == 0);
		envelope_free(&again);
	}
	envelope_free(&e);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	if (file < 0) {
		must(atexit(scratch_remove) == 0);
		(void)snprintf(fetched.path, sizeof(fetched.path), "%s", scratch_folder());
		file = open(scratch_path(wanted_name(0, WANTED_PEER).text), O_RDWR | O_CREAT | O_CLOEXEC,
		            0600);
	}
	must(pwrite(file, data, len, 0) == (ssize_t)len && ftruncate(file, (off_t)len) == 0);
	try_offer(data, len);
	try_peer();
	try_envelope();
	return 0;
}
