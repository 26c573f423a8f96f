/*
 * fetcher.c: polls the other servers of an election for the files that its service wants, and makes
 * single requests for the supervisor. A slow server never delays the requests to another.
 */
#include "tally-server/hosted/supervisor/partners/fetcher.h"

#include "common/base/clock.h"
#include "common/base/log.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/partners/wanted.h"
#include "tally-server/hosted/supervisor/child.h"
#include "tally-server/hosted/supervisor/folders.h"
#include "tally-server/hosted/supervisor/partners/partners.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define PARTIAL_FILE ".%u.partial"   /* a server's archive, while it arrives */

enum { BUSY_TICK_MS = 100, IDLE_TICK_MS = 500, SLOW_S = 15, START_MS = 30000 };
enum { HURRIED_TICK_MS = 20, HURRIED_PAUSE_MS = 100, HURRY_MS = 5000 };
enum { PEER_MS = 10000, OTHER_MS = 60000, ARCHIVE_MS = 900000 };
enum { URL_BYTES = 128, ANSWER_BYTES = 4096 };

static const char *const JSON[] = { "Content-Type: application/json", NULL };

/* One file of one server. */
struct job {
	struct https_request r;
	bool is_busy;
	enum status last;       /* the outcome of the previous request */
	uint64_t began_ms;
	unsigned int pause_s;   /* the least time between requests, beyond the service's interval */
};

struct fetcher {
	uint64_t id;
	struct dir public, fetched, sites;
	struct partner_list list;
	struct offer offer;
	struct https *client;
	struct job job[OFFER_SERVERS_MAX][WANTED_KINDS];
	uint64_t public_ns, published_ms;   /* the public folder's last change, and when it was seen */
};

/* --- an election's fetcher -------------------------------------------------------------------- */

bool fetcher_is_needed(const struct dir *home, uint64_t id)
{
	const struct dir election = folders_of(home, FOLDERS_ELECTIONS, id);

	return dir_has(&election, LAYOUT_PUBLIC "/" WANTED_FILE);
}

pid_t fetcher_start(const struct dir *home, uint64_t id)
{
	const struct dir election = folders_of(home, FOLDERS_ELECTIONS, id);
	const char *number = FORMAT("%llu", (unsigned long long)id);

	if (dir_make(&election, NULL, WANTED_FOLDER, FILE_PRIVATE) != ST_OK)
		return 0;
	return child_start(&(struct child){
		.argv = ARGV("kalpis-server", "fetch", "--home", home->path, number),
		.write = ARGV(dir_path(&election, WANTED_FOLDER).text), .has_tcp = true,
		.read = ARGV(dir_path(&election, LAYOUT_PUBLIC).text, dir_path(home, FOLDERS_SITES).text),
	});
}

/* An archive can be large, so it is written to this file as it arrives. */
static struct path partial_path(const struct fetcher *f, unsigned int server)
{
	return dir_path(&f->fetched, FORMAT(PARTIAL_FILE, server + 1));
}

static void begin(struct fetcher *f, unsigned int server, enum wanted_kind kind)
{
	const struct offer_server *s = &f->offer.servers[server];
	struct job *j = &f->job[server][kind];
	char url[URL_BYTES], body[2 * URL_BYTES];

	j->r = (struct https_request){
		.url = url, .max_bytes = WANTED_SOURCES[kind].bytes_max,
		.timeout_ms = kind == WANTED_PEER ? PEER_MS : kind == WANTED_ARCHIVE ? ARCHIVE_MS : OTHER_MS
	};
	j->began_ms = clock_mono_ms();
	if (kind == WANTED_ANSWER) {
		(void)snprintf(url, sizeof(url), "%s/offers", partner_list_origin(s->host, "console").text);
		(void)snprintf(body, sizeof(body), "{\"home\":\"%s\",\"name\":\"%s\"}", f->list.self,
		               f->offer.servers[0].name);
		j->r.body = body;
		j->r.headers = JSON;
		j->r.max_bytes = ANSWER_BYTES;
	} else {
		(void)snprintf(url, sizeof(url), "%s%s", s->origin, WANTED_SOURCES[kind].path);
	}
	j->is_busy = kind != WANTED_ARCHIVE ||
	             (j->r.file = fopen(partial_path(f, server).text, "we")) != NULL;
	if (j->is_busy)
		https_start(f->client, &j->r);
	j->r.url = j->r.body = NULL;
}

/* Stores "accepted", or the code of a refusal. Any other response is ignored. */
static enum status save_answer(const struct fetcher *f, const struct https_request *r,
                               const char *name)
{
	json_t *body = json_loadb(r->response, r->len, 0, NULL);
	const char *code = json_string_value(json_object_get(body, "code"));
	enum status st = ST_OK;

	if (code != NULL && r->status < 500 && r->status != 429 &&
	    strlen(code) < WANTED_SOURCES[WANTED_ANSWER].bytes_max &&
	    code[strspn(code, "abcdefghijklmnopqrstuvwxyz-")] == '\0')
		st = dir_put(&f->fetched, NULL, name, "%s", code);
	json_decref(body);
	return st;
}

static enum status save(const struct fetcher *f, unsigned int server, enum wanted_kind kind)
{
	const struct https_request *r = &f->job[server][kind].r;
	const struct layout_name name = wanted_name(server, kind);

	if (r->st != ST_OK || kind == WANTED_ANSWER)
		return r->st != ST_OK ? r->st : save_answer(f, r, name.text);
	if (r->status != 200)
		return ST_OK;
	if (r->file == NULL)
		return dir_write(&f->fetched, NULL, name.text, r->response, r->len, FILE_PRIVATE);
	return fflush(r->file) != 0 ? ST_IO :
	       dir_rename(&f->fetched, NULL, partial_path(f, server).text, name.text);
}

static void release(struct fetcher *f, unsigned int server, enum wanted_kind kind)
{
	struct job *j = &f->job[server][kind];

	if (j->r.file != NULL) {
		(void)fclose(j->r.file);
		(void)unlink(partial_path(f, server).text);   /* it may have been renamed */
	}
	https_release(&j->r);
	j->r.file = NULL;
	j->is_busy = false;
}

/* Offers and archives cost the other server more than a poll, so they are repeated ever more
 * slowly. A failure that repeats is logged once. */
static void finish(struct fetcher *f, unsigned int server, enum wanted_kind kind)
{
	struct job *j = &f->job[server][kind];
	const enum status st = save(f, server, kind);

	if (st != ST_OK && st != j->last)
		LOG_EVENT(LOG_LEVEL_WARN, "fetch-failed", LOG_NUMBER("election", f->id),
		          LOG_TEXT("file", wanted_name(server, kind).text), LOG_STATUS(st));
	j->last = st;
	j->pause_s += (kind == WANTED_ANSWER || kind == WANTED_ARCHIVE) && j->pause_s < SLOW_S;
	release(f, server, kind);
}

/* Reloads the partner list, which the HTTPS client borrows, and the offer. Starts afresh if the
 * home server has made a new offer, so that no answer to the old one is kept. */
static void follow_offer(struct fetcher *f)
{
	struct https_policy policy;
	struct offer offer;

	partner_list_read(&f->list, &f->sites);
	policy = partner_list_policy(&f->list);
	if (!offer_read(&offer, &f->public) || strcmp(offer.digest, f->offer.digest) == 0)
		return;
	https_free(f->client);
	for (unsigned int i = 0; i < OFFER_SERVERS_MAX; i++)
		for (enum wanted_kind kind = 0; kind < WANTED_KINDS; kind++)
			release(f, i, kind);
	memset(f->job, 0, sizeof(f->job));
	if (f->offer.count > 0)
		dir_empty(&f->fetched, ".");
	f->offer = offer;
	if ((f->client = https_new(&policy)) == NULL)
		exit(EXIT_FAILURE);
}

/* Other servers answer this one's step at once or much later. So the hurry ends soon after the last
 * change in the public folder, even if the service has hung. */
static bool must_hurry(struct fetcher *f, const struct wanted *wanted)
{
	const uint64_t ns = wanted->is_hurried ? dir_changed_ns(&f->public, ".") : 0;

	if (ns != f->public_ns)
		f->published_ms = clock_mono_ms();
	f->public_ns = ns;
	return wanted->is_hurried && clock_mono_ms() < f->published_ms + HURRY_MS;
}

static bool is_due(const struct job *j, uint64_t interval_ms)
{
	const uint64_t pause_ms = UINT64_C(1000) * j->pause_s;

	return !j->is_busy &&
	       (j->began_ms == 0 ||
	        clock_mono_ms() >= j->began_ms + (pause_ms > interval_ms ? pause_ms : interval_ms));
}

_Noreturn void fetcher_run(const struct dir *home, uint64_t id)
{
	static struct fetcher f;
	const struct dir election = folders_of(home, FOLDERS_ELECTIONS, id);

	f.id = id;
	f.public = dir_child(&election, LAYOUT_PUBLIC);
	f.fetched = dir_child(&election, WANTED_FOLDER);
	f.sites = dir_child(home, FOLDERS_SITES);
	for (;;) {
		struct wanted wanted;
		bool is_busy = false, is_hurried;

		follow_offer(&f);
		wanted_read(&wanted, &f.public);
		is_hurried = must_hurry(&f, &wanted);
		for (unsigned int i = 0; i < f.offer.count; i++)
			for (enum wanted_kind kind = 0; kind < WANTED_KINDS; kind++) {
				const struct job *j = &f.job[i][kind];
				const bool hurries = is_hurried && (kind == WANTED_PEER || kind == WANTED_MANIFEST);

				if (j->is_busy && j->r.st != ST_AGAIN)
					finish(&f, i, kind);
				if (wanted.is_wanted[i][kind] &&
				    is_due(j, hurries ? HURRIED_PAUSE_MS : 1000 * wanted.interval_s))
					begin(&f, i, kind);
				is_busy = is_busy || j->is_busy;
			}
		log_flush();
		if (is_busy)
			(void)https_wait(f.client, is_hurried ? HURRIED_TICK_MS : BUSY_TICK_MS);
		else
			(void)usleep(1000 * (is_hurried ? HURRIED_TICK_MS :
			                     wanted.interval_s > 1 ? IDLE_TICK_MS : BUSY_TICK_MS));
	}
}

/* --- a single request ------------------------------------------------------------------------- */

enum status fetcher_ask(const struct settings *s, struct https_request *r, const json_t *body)
{
	struct envelope request = { 0 }, response = { 0 };
	struct partner_list list;
	enum status st;

	partners_load(&list, s);
	request.head = json_pack("{ss sO* sI si ss ss}", "url", r->url, "body", body, "max_bytes",
	                         (json_int_t)r->max_bytes, "timeout_ms", (int)r->timeout_ms, "hosts",
	                         partner_list_policy(&list).hosts, "exceptions", list.exceptions);
	st = child_ask(&response, &request, (struct child){
		.argv = ARGV("kalpis-server", "fetch"), .write = ARGV("/dev/null"), .has_tcp = true,
	}, clock_mono_ms() + r->timeout_ms + START_MS);
	if (st != ST_OK || response.len > r->max_bytes) {
		r->st = fault_set(&r->fault, ST_IO, "%s", fault_reason(ST_INTERNAL));
		log_fields(LOG_LEVEL_ERROR, "fetcher-ended", NULL);
	} else if ((r->st = (enum status)envelope_number(&response, "st")) != ST_OK) {
		(void)fault_set(&r->fault, r->st, "%s", envelope_text(&response, "what"));
	} else {
		r->status = (unsigned int)envelope_number(&response, "status");
		r->response = (char *)response.body;
		r->len = response.len;
		response.body = NULL;
	}
	envelope_free(&request);
	envelope_free(&response);
	return r->st;
}

enum status fetcher_answer(void)
{
	struct envelope request, response = { 0 };
	struct https_request r;
	char *body;
	enum status st = envelope_read(&request, STDIN_FILENO, 0, 0);

	if (st != ST_OK)
		return st;
	body = json_dumps(json_object_get(request.head, "body"), JSON_COMPACT);
	r = (struct https_request){
		.url = envelope_text(&request, "url"), .body = body, .headers = body == NULL ? NULL : JSON,
		.max_bytes = envelope_number(&request, "max_bytes"),
		.timeout_ms = (unsigned int)envelope_number(&request, "timeout_ms"),
	};
	st = https_fetch(&(struct https_policy){ .hosts = envelope_text(&request, "hosts"),
	                                         .exceptions = envelope_text(&request, "exceptions") },
	                 &r);
	response = (struct envelope){ json_pack("{si si so*}", "st", (int)st, "status", (int)r.status,
	                                        "what", json_string(r.fault.what)),
	                              (uint8_t *)r.response, r.len };
	st = envelope_write(&response, STDOUT_FILENO, 0);
	envelope_free(&request);
	envelope_free(&response);
	free(body);
	return st;
}
