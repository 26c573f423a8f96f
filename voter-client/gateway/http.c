/*
 * http.c: the gateway's HTTP server. It routes requests, and collects ballots that arrive together
 * so that they are verified as a batch. A request for a receipt may wait briefly for it.
 */
#include "voter-client/gateway/http.h"

#include "common/base/alloc.h"
#include "common/base/file.h"
#include "common/http/static_file.h"
#include "common/http/unix_socket.h"
#include "voter-client/gateway/api.h"
#include "voter-client/gateway/intake.h"
#include "voter-client/gateway/lost_link.h"
#include "voter-client/gateway/vote_page.h"
#include "voter-client/observer/serve/listener.h"

#include <fcntl.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { LOCATION_BYTES = 512, RESULT_DIGITS_MAX = 20, BODIES_BYTES = 32 << 20 };
enum { HOLD_MS = 1000, HELD_MAX = 256 };

static const char DATA_POLICY[] = "default-src 'none'; frame-ancestors 'none'";
static const char DATA_TYPE[] = "application/octet-stream";
static const char STATUS[] = "/status", RESULT[] = "/result";

struct request {
	struct peer peer;
	enum api_endpoint endpoint;
	enum inbox_endpoint upload;
	bool is_form;              /* a POST to one of the pages of lost_link.h */
	enum status result;        /* the outcome of verifying this request's ballot */
	uint8_t tracker[32];       /* of a held request, whose body is freed when it resumes */
	uint64_t held_until_ms;
};

struct http {
	struct peers peers;
	const struct http_site *site;
	struct request *ballots[PEERS_MAX + PEERS_CLOSING_MAX];   /* suspended connections */
	size_t ballots_len;
	struct request *held[HELD_MAX];   /* suspended requests for a receipt */
	size_t held_len;
	uint64_t hold_until_ms;           /* HOLD_MS after the latest accepted ballot */
	uint64_t certified;               /* receipts_certified when `held` was last checked */
};

/* --- responses ------------------------------------------------------------------------------- */

static void release_blob(void *blob)
{
	blob_unref(blob);
}

static enum MHD_Result send_reply(struct peer *c, struct api_reply reply)
{
	struct MHD_Response *response = reply.body == NULL ? peers_constant("", 0) :
		MHD_create_response_from_buffer_with_free_callback_cls(reply.body->len, reply.body->bytes,
		                                                       release_blob, reply.body);

	if (response == NULL)
		blob_unref(reply.body);
	return peers_respond(c, reply.code, response, DATA_TYPE, DATA_POLICY,
	                     (struct peers_header){ "Access-Control-Allow-Origin", "*" });
}

static enum MHD_Result redirect(struct peer *c, const char *location)
{
	return peers_respond(c, MHD_HTTP_SEE_OTHER, peers_constant("", 0), NULL, DATA_POLICY,
	                     (struct peers_header){ "Location", location });
}

/* Sends a 404 as plain text. With the API's binary media type, a browser would offer to save the
 * response as a file. */
static enum MHD_Result send_missing_page(struct peer *c, struct peers_header header)
{
	const char *text = status_name(ST_NOT_FOUND);

	return peers_respond(c, MHD_HTTP_NOT_FOUND, peers_constant(text, strlen(text)), "text/plain",
	                     DATA_POLICY, header);
}

/* Sends a static file. The folder is opened for each request, because publishing may replace it. If
 * is_shared is true, pages of any origin may read the file (CORS). */
static enum MHD_Result send_file_as(struct peer *c, unsigned int code, const char *folder,
                                    const char *name, bool is_shared)
{
	int dir = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	struct MHD_Response *response;
	struct static_file file;
	bool is_found = dir >= 0 && static_file_open(&file, dir, name);

	if (dir >= 0)
		(void)close(dir);
	if (!is_found)
		return is_shared ? send_reply(c, api_refusal(ST_NOT_FOUND)) :
		                   send_missing_page(c, (struct peers_header){ 0 });
	if ((response = MHD_create_response_from_fd64(file.size, file.fd)) == NULL)
		(void)close(file.fd);
	c->is_downloading = true;
	if (is_shared)
		return peers_respond(c, code, response, file.type, "frame-ancestors 'none'",
		                     (struct peers_header){ "Access-Control-Allow-Origin", "*" });
	return peers_respond(c, code, response, file.type, file.policy, (struct peers_header){ 0 });
}

static enum MHD_Result send_file(struct peer *c, const char *folder, const char *name,
                                 bool is_shared)
{
	return send_file_as(c, MHD_HTTP_OK, folder, name, is_shared);
}

static enum MHD_Result send_whole_chain(const struct inbox *in, struct peer *c)
{
	const char *name = inbox_whole_chain(in, c->body, c->body_len);

	return name == NULL ? send_reply(c, api_refusal(ST_NOT_FOUND)) :
	                      send_file(c, in->public_folder, name, true);
}

static enum MHD_Result send_lost_link(const struct inbox *in, struct peer *c, const char *path,
                                      bool is_form)
{
	const struct lost_link_reply reply = lost_link_answer(in, path, is_form, c->body, c->body_len);

	return reply.page == NULL ? redirect(c, "/status/") :
	       send_file_as(c, reply.code, in->public_folder, reply.page, false);
}

/* Serves a file of `folder`. The first prefix_len bytes of the URL path stand for that folder, and
 * the rest names the file. */
static enum MHD_Result send_from_folder(struct peer *c, const char *folder, const char *path,
                                        size_t prefix_len)
{
	char location[LOCATION_BYTES];

	if (path[prefix_len] == '/')
		return send_file(c, folder, path + prefix_len, false);
	(void)snprintf(location, sizeof(location), "%.*s/", (int)prefix_len, path);
	return redirect(c, path[prefix_len] == '\0' ? location : "/");
}

/* The result of an earlier election is in a folder beside the current one, whose name has a suffix
 * "-NUMBER", and is served as /result-NUMBER/. Without a result, browsers go on to the status page,
 * but the response is a 404, because a script would take a redirect for success. */
static enum MHD_Result send_result(const struct http_site *site, struct peer *c, const char *path)
{
	const char *suffix = path + strlen(RESULT);
	const size_t digits = suffix[0] == '-' ? strspn(suffix + 1, "0123456789") : 0;
	const size_t len = digits > 0 && digits <= RESULT_DIGITS_MAX ? 1 + digits : 0;
	char folder[LIMIT_PATH_BYTES], page[LIMIT_PATH_BYTES];

	(void)snprintf(folder, sizeof(folder), "%s%.*s", site->result_folder, (int)len, suffix);
	if (site->status_folder[0] != '\0' && strcmp(suffix + len, "/") == 0 &&
	    (file_join(page, sizeof(page), folder, "index.html") != ST_OK || !file_is_there(page)))
		return send_missing_page(c, (struct peers_header){ "Refresh", "0; url=/status/" });
	return send_from_folder(c, folder, path, strlen(RESULT) + len);
}

static bool has_prefix(const char *text, const char *prefix)
{
	return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* Returns true for a trustee's link whose "#" a mail program has percent-encoded, so that the
 * fragment arrives in the path. The caller redirects to the repaired link. Links with a voting code
 * are not repaired, because proxies log the Location header. */
static bool has_fragment(const char *path)
{
	for (const char *p = path; *p != '\0'; p++)
		if (*p <= ' ' || *p > '~')
			return false;
	return has_prefix(path, "/trustee.html#") && strlen(path) < LOCATION_BYTES;
}

static enum MHD_Result send_document(const struct http_site *site, struct peer *c,
                                     const char *path)
{
	/* A meeting publishes its state in the status folder (remote.md 1.4). */
	if (strcmp(path, "/meeting") == 0)
		return send_file(c, site->status_folder, path, true);
	if (lost_link_has_path(&site->inbox, path))
		return send_lost_link(&site->inbox, c, path, ((struct request *)c)->is_form);
	if (inbox_is_public(&site->inbox, path))
		return send_file(c, site->inbox.public_folder, path, true);
	if (strcmp(path, "/") == 0 && site->gateway == NULL)
		return site->status_folder[0] == '\0' ? send_reply(c, api_refusal(ST_AGAIN)) :
		                                        redirect(c, "/status/");
	if (strcmp(path, "/") == 0)
		return peers_respond(c, MHD_HTTP_OK, peers_constant(vote_page, vote_page_len()),
		                     "text/html; charset=utf-8", site->policy, (struct peers_header){ 0 });
	if (site->status_folder[0] != '\0' && has_prefix(path, STATUS))
		return send_from_folder(c, site->status_folder, path, strlen(STATUS));
	if (site->result_folder[0] != '\0' && has_prefix(path, RESULT))
		return send_result(site, c, path);
	return redirect(c, has_fragment(path) ? path : "/");
}

/* --- requests -------------------------------------------------------------------------------- */

static bool is_post(const struct request *c)
{
	return c->is_form || c->upload != INBOX_NONE || api_is_post(c->endpoint);
}

static size_t body_max(const struct http *h, const struct request *c)
{
	if (c->is_form)
		return LOST_LINK_BODY_BYTES;
	if (c->upload != INBOX_NONE)
		return inbox_body_max(c->upload);
	return c->endpoint == API_NONE ? 0 : api_body_max(h->site->gateway->c.manifest, c->endpoint);
}

/* Called when a request's headers are complete. An error response here closes the connection
 * without reading the body. */
static enum MHD_Result begin_request(void *ctx, struct peer *peer, const char *path,
                                     const char *method)
{
	const struct http *h = ctx;
	struct request *c = (struct request *)peer;
	bool is_get = strcmp(method, "GET") == 0 || strcmp(method, "HEAD") == 0;
	enum status st;

	if (peers_has_long_header(peer)) {
		struct api_reply reply = api_refusal(ST_LIMIT);

		reply.code = MHD_HTTP_REQUEST_HEADER_FIELDS_TOO_LARGE;
		return send_reply(peer, reply);
	}
	c->endpoint = inbox_is_public(&h->site->inbox, path) ? API_NONE : api_find(path);
	c->upload = inbox_find(&h->site->inbox, path);
	c->is_form = !is_get && lost_link_has_path(&h->site->inbox, path);
	peer->is_uploading = c->upload == INBOX_PAPER;
	if (c->endpoint == API_NONE && !is_post(c) && !is_get)
		st = ST_NOT_FOUND;
	else if (c->endpoint != API_NONE && h->site->gateway == NULL)
		st = ST_AGAIN;
	else if (is_post(c) ? strcmp(method, "POST") != 0 : !is_get)
		st = ST_USAGE;
	else
		st = peers_expect_body(peer, body_max(h, c), is_post(c));
	return st == ST_OK ? MHD_YES : send_reply(peer, api_refusal(st));
}

/* Clients pause ever longer after a 202, so one that asks slightly too early would get its receipt
 * much too late. Held connections cannot be dropped, so they get at most a quarter of all. */
static enum MHD_Result answer_or_hold(struct http *h, struct request *r)
{
	struct peer *c = &r->peer;
	const struct api_reply reply = api_answer(h->site->gateway, r->endpoint, c->body, c->body_len);

	if (r->endpoint != API_RECEIPT || reply.code != MHD_HTTP_ACCEPTED ||
	    h->peers.now_ms >= h->hold_until_ms || h->held_len == HELD_MAX ||
	    h->held_len >= h->peers.listed_max / 4)
		return send_reply(c, reply);
	memcpy(r->tracker, c->body, sizeof(r->tracker));
	r->held_until_ms = h->hold_until_ms;
	h->held[h->held_len++] = r;
	peers_suspend(&h->peers, c);
	return MHD_YES;
}

static bool is_pending(struct gateway *g, const struct request *r)
{
	const struct api_reply reply = api_answer(g, API_RECEIPT, r->tracker, sizeof(r->tracker));

	blob_unref(reply.body);
	return reply.code == MHD_HTTP_ACCEPTED;
}

/* Resumes the held requests that have an answer or are due; all of them if g is NULL. */
static void release_held(struct http *h, struct gateway *g, uint64_t now_ms)
{
	const uint64_t certified = g == NULL ? 0 : receipts_certified(g->receipts);
	size_t kept = 0;

	for (size_t i = 0; i < h->held_len; i++) {
		struct request *r = h->held[i];

		if (g != NULL && now_ms < r->held_until_ms &&
		    (certified == h->certified || is_pending(g, r)))
			h->held[kept++] = r;
		else
			peers_resume(&h->peers, &r->peer);
	}
	h->held_len = kept;
	h->certified = certified;
}

static enum MHD_Result answer_request(void *ctx, struct peer *c, const char *path,
                                      const char *method)
{
	struct http *h = ctx;
	struct request *r = (struct request *)c;

	(void)method;
	if (r->upload == INBOX_CHAIN)
		return send_whole_chain(&h->site->inbox, c);
	if (r->upload != INBOX_NONE)
		return send_reply(c, inbox_answer(&h->site->inbox, r->upload, c->body, c->body_len));
	if (r->endpoint == API_NONE)
		return send_document(h->site, c, path);
	if (c->was_suspended && r->endpoint == API_BALLOT)
		return send_reply(c, api_ballot_reply(r->result));
	if (h->site->gateway == NULL)   /* a reload removed the election after the headers came */
		return send_reply(c, api_refusal(ST_AGAIN));
	if (c->was_suspended)
		return send_reply(c, api_answer(h->site->gateway, API_RECEIPT, r->tracker,
		                                sizeof(r->tracker)));
	if (r->endpoint != API_BALLOT)
		return answer_or_hold(h, r);
	h->ballots[h->ballots_len++] = r;
	peers_suspend(&h->peers, c);
	return MHD_YES;
}

static void take_ballots(struct http *h, struct request **r, size_t len)
{
	struct upload uploads[INTAKE_BATCH_MAX];

	for (size_t i = 0; i < len; i++)
		uploads[i] = (struct upload){ .bytes = r[i]->peer.body, .len = r[i]->peer.body_len };
	intake_ballots(h->site->gateway, uploads, len);
	for (size_t i = 0; i < len; i++) {
		r[i]->result = uploads[i].result;
		if (r[i]->result == ST_OK)
			h->hold_until_ms = h->peers.now_ms + HOLD_MS;
		peers_resume(&h->peers, &r[i]->peer);
	}
}

/* Every connection that is suspended for a ballot is resumed before this returns. */
void http_run(struct http *h, const struct http_site *site, uint64_t now_ms)
{
	h->site = site;
	peers_run(&h->peers, now_ms);
	release_held(h, site->gateway, now_ms);
	for (size_t at = 0; at < h->ballots_len; at += INTAKE_BATCH_MAX) {
		size_t left = h->ballots_len - at;

		take_ballots(h, h->ballots + at, left < INTAKE_BATCH_MAX ? left : INTAKE_BATCH_MAX);
	}
	h->ballots_len = 0;
}

/* --- start and stop -------------------------------------------------------------------------- */

static enum status start_on(struct http **out, int listener)
{
	struct http *h = alloc_zero(1, sizeof(*h));
	enum status st = ST_NO_MEMORY;

	if (h != NULL) {
		h->peers = (struct peers){
			.begin = begin_request, .answer = answer_request, .ctx = h,
			.peer_size = sizeof(struct request), .bodies_max = BODIES_BYTES,
		};
		st = peers_listen(&h->peers, listener);
	}
	if (st == ST_OK)
		*out = h;
	else
		free(h);
	return st;
}

enum status http_start_local(struct http **out, const char *path)
{
	int listener;
	const enum status st = unix_socket_listen(&listener, path);

	*out = NULL;
	return st != ST_OK ? st : start_on(out, listener);
}

enum status http_start(struct http **out, const char *address, uint16_t port)
{
	const struct addrinfo hints = { .ai_flags = AI_NUMERICHOST | AI_NUMERICSERV,
	                                .ai_socktype = SOCK_STREAM };
	struct addrinfo *where = NULL;
	char service[8];
	int listener;
	enum status st;

	*out = NULL;
	(void)snprintf(service, sizeof(service), "%u", port);
	if (getaddrinfo(address, service, &hints, &where) != 0)
		return ST_FORMAT;
	st = listener_open(&listener, where->ai_addr, where->ai_addrlen);
	freeaddrinfo(where);
	return st != ST_OK ? st : start_on(out, listener);
}

void http_stop(struct http *h)
{
	if (h == NULL)
		return;
	release_held(h, NULL, 0);
	peers_stop(&h->peers);
	free(h);
}

uint16_t http_port(const struct http *h)
{
	return MHD_get_daemon_info(h->peers.daemon, MHD_DAEMON_INFO_BIND_PORT)->port;
}

const struct peers *http_peers(const struct http *h)
{
	return &h->peers;
}
