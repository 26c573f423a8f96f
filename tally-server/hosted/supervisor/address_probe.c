/*
 * address_probe.c: compares the answers at an election's public address with its own files.
 */
#include "tally-server/hosted/supervisor/address_probe.h"

#include "common/base/clock.h"
#include "crypto/base64.h"
#include "crypto/hash.h"
#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/base/program.h"

#include <string.h>

enum { TIMEOUT_MS = 20000, PAGE_BYTES = 1 << 20, PAGE_EVERY_MIN = 20, HTTP_OK = 200 };
/* ACME clients renew a certificate when a third of its lifetime is left. */
enum { WARNING_S = 14 * 86400, WARNING_FRACTION = 6 };

/* A public file, and a key that does not change between the request and the comparison. A meeting
 * has no manifest while its trustees set up their phones. */
static const struct address_probe_file {
	const char *name, *folder, *key;
} STATE = { LAYOUT_PUBLIC_STATE, LAYOUT_PUBLIC, "title" },
  MANIFEST = { LAYOUT_PUBLIC_MANIFEST, LAYOUT_PUBLIC, "remote" },
  MEETING = { "meeting", LAYOUT_STATUS, "state" };

/* The address filter is off, because the operator's own domain may lead to a private address. */
void address_probe_start(struct address_probe *p, const struct dir *election, uint64_t now)
{
	const char *slash = strrchr(p->origin, '/');
	const struct https_policy policy = { .hosts = slash == NULL ? "" : slash + 1,
		                                 .exceptions = "0.0.0.0/0 ::/0" };

	p->file = !p->is_meeting ? &STATE :
	          dir_has(election, LAYOUT_PUBLIC "/" LAYOUT_PUBLIC_MANIFEST) ? &MANIFEST : &MEETING;
	p->identity = (struct https_request){ .url = FORMAT("%s/%s", p->origin, p->file->name),
	                                      .wants_validity = true, .max_bytes = LIMIT_MANIFEST_BYTES,
	                                      .timeout_ms = TIMEOUT_MS };
	p->page = (struct https_request){ .url = FORMAT("%s/", p->origin),
	                                  .headers = ARGV("Accept: text/html"),
	                                  .max_bytes = PAGE_BYTES, .timeout_ms = TIMEOUT_MS };
	confined_https_start(&p->identity_client, &policy, &p->identity);
	if (p->failure.st != ST_OK || now - p->page_checked >= PAGE_EVERY_MIN)
		confined_https_start(&p->page_client, &policy, &p->page);
	p->is_pending = true;
	p->started = now;
}

bool address_probe_wait(const struct address_probe *p, unsigned int wait_ms)
{
	return network_client_wait(&p->identity_client, wait_ms) &&
	       network_client_wait(&p->page_client, wait_ms);
}

static bool is_own_answer(const struct address_probe *p, const struct dir *election)
{
	json_t *own = json_read(election, FORMAT("%s/%s", p->file->folder, p->file->name));
	json_t *got = json_loadb(p->identity.response, p->identity.len, 0, NULL);
	const char *fingerprint = json_text(got, "fingerprint");
	const bool is_own =
		json_equal(json_object_get(own, p->file->key), json_object_get(got, p->file->key)) &&
		(fingerprint[0] == '\0' || strcmp(fingerprint, json_text(own, "fingerprint")) == 0);

	json_decref(own);
	json_decref(got);
	return is_own;
}

/* A browser runs only the script whose hash is in the page's policy, so added scripts do no harm.
 * Optimisers break the page by minifying that script, or by giving it a type. */
static bool has_runnable_script(const char *page)
{
	for (const char *tag = page; (tag = strstr(tag, "<script")) != NULL;) {
		const char *text = strchr(tag, '>');
		const char *end = text == NULL ? NULL : strstr(++text, "</script>");
		char encoded[BASE64_CHARS(HASH256_BYTES)];
		uint8_t digest[HASH256_BYTES];

		if (end == NULL)
			break;
		hash256(digest, text, (size_t)(end - text));
		base64_encode(encoded, digest, sizeof(digest));
		if (memmem(tag, (size_t)(text - tag), "type=", strlen("type=")) == NULL &&
		    memmem(page, strnlen(page, DIR_TEXT), encoded, strlen(encoded)) != NULL)
			return true;
		tag = end;
	}
	return false;
}

/* Before and after voting, the address redirects to another page. */
static void check_page(struct address_probe *p)
{
	if (p->page.status != HTTP_OK || strstr(p->page.response, "wasm-unsafe-eval") == NULL)
		return;
	p->page_checked = p->started;
	if (has_runnable_script(p->page.response))
		return;
	(void)fault_set(&p->failure, ST_FORMAT, "a proxy or CDN changes the voting page, so browsers "
	                "refuse to run it");
	fault_next(&p->failure, "Switch off its rewriting of HTML and scripts for %s.", p->origin);
}

static void check_expiry(struct address_probe *p)
{
	const uint64_t until_s = p->identity.valid_until_s, now_s = 60 * p->started;
	char when[CLOCK_TEXT_BYTES];

	p->expiry.st = ST_OK;
	if (until_s < now_s || until_s > now_s + WARNING_S ||
	    until_s > now_s + (until_s - p->identity.valid_from_s) / WARNING_FRACTION)
		return;
	clock_format_here(when, until_s / 60);
	(void)fault_set(&p->expiry, ST_TIMEOUT, "the certificate of %s is valid until %s", p->origin,
	                when);
}

void address_probe_finish(struct address_probe *p, const struct dir *election)
{
	(void)confined_https_finish(&p->identity_client, &p->identity);   /* the requests keep it */
	if (p->page_client.answer_size > 0)
		(void)confined_https_finish(&p->page_client, &p->page);
	p->is_pending = false;
	p->failure = p->identity.fault;
	if (p->identity.st == ST_OK && p->identity.status != HTTP_OK)
		(void)fault_set(&p->failure, ST_IO, "the answer has the HTTP status %u",
		                p->identity.status);
	else if (p->identity.st == ST_OK && !is_own_answer(p, election))
		(void)fault_set(&p->failure, ST_IO, "another site answers at %s", p->origin);
	else if (p->identity.st == ST_OK)
		check_page(p);
	check_expiry(p);
	https_release(&p->identity);
	https_release(&p->page);
}

enum status address_probe_run(struct address_probe *p, const struct dir *election)
{
	address_probe_start(p, election, clock_unix_min());
	address_probe_finish(p, election);
	return p->failure.st;
}
