/*
 * https.c: the HTTPS client, on libcurl's multi interface.
 */
#include "common/http/https.h"

#include "common/base/address_filter.h"
#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/http/libcurl.h"
#include "crypto/mem.h"

#include <ctype.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { HOST_BYTES = 256 + 8, CONNECT_S = 20, STALL_S = 60, HEADER_BYTES = 64 << 10 };

static const char LOOPBACK[] = "127.0.0.1:";

/* With CURLOPT_QUICK_EXIT, a timeout does not wait for the system's resolver. Headers before
 * libcurl 7.87 lack the name. */
static const CURLoption QUICK_EXIT = (CURLoption)(CURLOPTTYPE_LONG + 322);

struct transfer {
	const struct https_policy *policy;
	struct https_request *r;   /* NULL: unused */
	CURL *curl;
	struct curl_slist *headers;
	size_t header_len;         /* of the response, with its trailers */
	char host[HOST_BYTES];
	char refused[INET6_ADDRSTRLEN];   /* an address that the filter refused */
	char error[CURL_ERROR_SIZE];
	bool has_socket, is_plain;
};

struct https {
	struct https_policy policy;
	CURLM *multi;
	struct transfer transfer[HTTPS_PENDING_MAX];
	size_t pending;
};

/* --- the policy ------------------------------------------------------------------------------- */

static bool is_listed(const char *hosts, const char *host)
{
	const char *parent = host[0] == '.' ? NULL : strchr(host, '.');
	size_t len;

	for (const char *at = hosts; *(at += strspn(at, " ")) != '\0'; at += len) {
		const size_t skip = at[0] == '*';
		const char *wanted = skip == 1 ? parent : host;

		len = strcspn(at, " ");
		if (wanted != NULL && strlen(wanted) == len - skip &&
		    strncmp(at + skip, wanted, len - skip) == 0)
			return true;
	}
	return false;
}

static bool is_localhost(const char *host)
{
	static const char NAME[] = "localhost";
	const size_t len = strcspn(host, ":"), tail = strlen(NAME);

	return len >= tail && strncmp(host + len - tail, NAME, tail) == 0 &&
	       (len == tail || host[len - tail - 1] == '.');
}

static bool is_loopback(const struct transfer *t)
{
	return is_localhost(t->host) ||
	       (t->policy->is_users_choice && strncmp(t->host, LOOPBACK, strlen(LOOPBACK)) == 0);
}

/* The length of the IPv6 address in brackets with which the text begins, or 0. */
static size_t ipv6_len(const char *host)
{
	const size_t len = host[0] == '[' ? 1 + strspn(host + 1, "0123456789abcdefABCDEF:.") : 0;

	return len > 0 && host[len] == ']' ? len + 1 : 0;
}

/* Sets t->host. The authority may have only the characters of a host name and a port, so libcurl
 * cannot read another host from the URL than this function does. */
static bool is_allowed(struct transfer *t, const char *url, bool is_public)
{
	const bool is_plain = strncmp(url, "http://", strlen("http://")) == 0;
	const char *host;
	size_t len, literal;

	if (!is_plain && strncmp(url, "https://", strlen("https://")) != 0)
		return false;
	host = strchr(url, '/') + 2;
	literal = t->policy->is_users_choice ? ipv6_len(host) : 0;
	len = literal + strspn(host + literal,
	                       literal > 0 ? "0123456789:" : "abcdefghijklmnopqrstuvwxyz0123456789.-:");
	if (len >= sizeof(t->host) || (host[len] != '\0' && host[len] != '/'))
		return false;
	memcpy(t->host, host, len);
	t->is_plain = is_plain;
	return is_listed(t->policy->hosts, t->host) &&
	       (!is_plain || is_loopback(t) ||
	        (is_public && t->policy->is_users_choice && strchr(t->host + literal, ':') != NULL));
}

static curl_socket_t on_socket(void *context, curlsocktype purpose, struct curl_sockaddr *to)
{
	struct transfer *t = context;
	char name[HOST_BYTES];

	(void)purpose;
	(void)snprintf(name, sizeof(name), "%.*s", (int)strcspn(t->host, ":"), t->host);
	if (!t->policy->is_users_choice &&
	    !address_filter_allows(t->policy->exceptions, name, &to->addr)) {
		(void)getnameinfo(&to->addr, to->addrlen, t->refused, sizeof(t->refused), NULL, 0,
		                  NI_NUMERICHOST);
		return CURL_SOCKET_BAD;
	}
	t->has_socket = true;
	return socket(to->family, to->socktype | SOCK_CLOEXEC, to->protocol);
}

/* NOLINTNEXTLINE(readability-non-const-parameter): libcurl prescribes the type. */
static size_t on_data(char *bytes, size_t size, size_t count, void *context)
{
	struct https_request *r = context;

	if (size * count > r->max_bytes - r->len ||
	    (r->file != NULL && fwrite(bytes, size, count, r->file) != count))
		return 0;
	if (r->file == NULL)
		memcpy(r->response + r->len, bytes, size * count);
	r->len += size * count;
	return size * count;
}

/* libcurl keeps every header line in memory, and version 7.88 accepts any number of trailers. */
/* NOLINTNEXTLINE(readability-non-const-parameter): libcurl prescribes the type. */
static size_t on_header(char *line, size_t size, size_t count, void *context)
{
	struct transfer *t = context;

	if (t->r->on_header != NULL)
		t->r->on_header(t->r->context, line, size * count);
	t->header_len += size * count;
	return t->header_len > HEADER_BYTES ? 0 : size * count;
}

/* --- one transfer ----------------------------------------------------------------------------- */

static bool add_headers(struct transfer *t)
{
	for (const char *const *at = t->r->headers; at != NULL && *at != NULL; at++) {
		struct curl_slist *longer = strpbrk(*at, "\r\n") != NULL ? NULL :
		                            curl.slist_append(t->headers, *at);

		if (longer == NULL)
			return false;
		t->headers = longer;
	}
	return curl.easy_setopt(t->curl, CURLOPT_HTTPHEADER, t->headers) == CURLE_OK;
}

/* The system's certificates are taken from their folder, because parsing the bundle is slow. */
static bool set_authorities(CURL *c, const char *pinned)
{
	struct curl_blob blob = { (void *)(uintptr_t)pinned, pinned == NULL ? 0 : strlen(pinned),
	                          CURL_BLOB_COPY };

	return curl.easy_setopt(c, CURLOPT_CAINFO, pinned == NULL ? getenv("SSL_CERT_FILE") : NULL) ==
	       CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_CAPATH, pinned == NULL ? "/etc/ssl/certs" : NULL) ==
	       CURLE_OK &&
	       (pinned == NULL || curl.easy_setopt(c, CURLOPT_CAINFO_BLOB, &blob) == CURLE_OK);
}

/* Without any variable, libcurl's own bundle stays in place. */
static bool set_users_authorities(CURL *c)
{
	const char *bundle = getenv("CURL_CA_BUNDLE"), *folder = getenv("SSL_CERT_DIR");

	if (bundle == NULL || bundle[0] == '\0')
		bundle = getenv("SSL_CERT_FILE");
	if (folder == NULL || folder[0] == '\0')
		folder = "/etc/ssl/certs";
	(void)curl.easy_setopt(c, CURLOPT_CAPATH, folder);   /* not every TLS library reads folders */
	return bundle == NULL || bundle[0] == '\0' ||
	       curl.easy_setopt(c, CURLOPT_CAINFO, bundle) == CURLE_OK;
}

/* libcurl needs no list of protocols: is_allowed checks the scheme, and no redirect is followed. */
static bool configure(struct transfer *t)
{
	const bool is_users = t->policy->is_users_choice;
	CURL *c = t->curl;

	(void)curl.easy_setopt(c, QUICK_EXIT, 1L);   /* an older libcurl refuses it */
	(void)curl.easy_setopt(c, CURLOPT_CERTINFO, (long)t->r->wants_validity);   /* if supported */
	return curl.easy_setopt(c, CURLOPT_URL, t->r->url) == CURLE_OK &&
	       ((is_users && !is_loopback(t)) || curl.easy_setopt(c, CURLOPT_PROXY, "") == CURLE_OK) &&
	       curl.easy_setopt(c, CURLOPT_HTTP_VERSION, (long)CURL_HTTP_VERSION_1_1) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_USERAGENT, "Kalpis") == CURLE_OK &&
	       (is_users && t->policy->authorities == NULL ? set_users_authorities(c) :
	        set_authorities(c, t->policy->authorities)) &&
	       curl.easy_setopt(c, CURLOPT_NOSIGNAL, 1L) == CURLE_OK && t->r->timeout_ms > 0 &&
	       curl.easy_setopt(c, CURLOPT_TIMEOUT_MS, (long)t->r->timeout_ms) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_CONNECTTIMEOUT, (long)CONNECT_S) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_ERRORBUFFER, t->error) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_OPENSOCKETFUNCTION, on_socket) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_OPENSOCKETDATA, t) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_WRITEFUNCTION, on_data) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_WRITEDATA, t->r) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_HEADERFUNCTION, on_header) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_HEADERDATA, t) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_LOW_SPEED_LIMIT, 1L) == CURLE_OK &&
	       curl.easy_setopt(c, CURLOPT_LOW_SPEED_TIME, (long)STALL_S) == CURLE_OK &&
	       (t->r->body_len == 0 ||
	        curl.easy_setopt(c, CURLOPT_POSTFIELDSIZE, (long)t->r->body_len) == CURLE_OK) &&
	       (t->r->body == NULL ||
	        curl.easy_setopt(c, CURLOPT_COPYPOSTFIELDS, t->r->body) == CURLE_OK) && add_headers(t);
}

static void discard(struct https *h, struct transfer *t)
{
	(void)curl.multi_remove_handle(h->multi, t->curl);   /* it may not have been added */
	curl.easy_cleanup(t->curl);
	for (struct curl_slist *header = t->headers; header != NULL; header = header->next)
		mem_wipe(header->data, strlen(header->data));
	curl.slist_free_all(t->headers);
	if (t->r->st != ST_OK)
		https_release(t->r);
	t->r = NULL;
	h->pending--;
}

static enum status explain(const struct transfer *t, CURLcode code, struct fault *fault)
{
	const char *reason = t->error[0] != '\0' ? t->error : curl.easy_strerror(code);

	if (code == CURLE_COULDNT_CONNECT && t->refused[0] != '\0' && !t->has_socket)
		return fault_set(fault, ST_DENIED, "%s has the address %s, which is not on the public "
		                 "internet", t->host, t->refused);
	/* libcurl quotes a proxy's address, which may contain a password, if it cannot use it. */
	if (strstr(reason, "Unsupported proxy") != NULL || strchr(reason, '@') != NULL)
		return fault_set(fault, ST_IO, "the proxy has an invalid address; check the environment "
		                 "variables https_proxy and ALL_PROXY");
	if (code == CURLE_COULDNT_RESOLVE_HOST)
		return fault_set(fault, ST_NOT_FOUND, "%s is not in the DNS", t->host);
	if (code == CURLE_WRITE_ERROR)
		return fault_set(fault, ST_LIMIT, "the answer from %s is too long", t->host);
	if (code == CURLE_OPERATION_TIMEDOUT)
		return fault_set(fault, ST_TIMEOUT, "%s did not answer in time", t->host);
	return fault_set(fault, code == CURLE_PEER_FAILED_VERIFICATION ||
	                 code == CURLE_SSL_CONNECT_ERROR ? ST_SIGNATURE : ST_IO,
	                 "the connection to %s failed: %s", t->host, reason);
}

static uint64_t certificate_time(const struct transfer *t, const char *field)
{
	const struct curl_certinfo *chain = NULL;
	time_t found = 0;

	if (curl.easy_getinfo(t->curl, CURLINFO_CERTINFO, &chain) != CURLE_OK || chain == NULL ||
	    chain->num_of_certs < 1)
		return 0;
	for (const struct curl_slist *line = chain->certinfo[0]; line != NULL; line = line->next)
		if (strncmp(line->data, field, strlen(field)) == 0)
			found = curl.getdate(line->data + strlen(field), NULL);
	return found > 0 ? (uint64_t)found : 0;
}

static void finish(struct https *h, struct transfer *t, CURLcode code)
{
	struct https_request *r = t->r;
	const char *type = NULL, *location = NULL;
	long status = 0;

	r->st = code == CURLE_OK ? ST_OK : explain(t, code, &r->fault);
	if (r->st == ST_OK && curl.easy_getinfo(t->curl, CURLINFO_RESPONSE_CODE, &status) == CURLE_OK)
		r->status = (unsigned int)status;
	r->valid_from_s = certificate_time(t, "Start date:");
	r->valid_until_s = certificate_time(t, "Expire date:");
	if (curl.easy_getinfo(t->curl, CURLINFO_CONTENT_TYPE, &type) == CURLE_OK && type != NULL)
		for (size_t i = 0; i < strcspn(type, "; ") && i + 1 < sizeof(r->type); i++)
			r->type[i] = (char)tolower((unsigned char)type[i]);
	if (r->location != NULL &&
	    curl.easy_getinfo(t->curl, CURLINFO_REDIRECT_URL, &location) == CURLE_OK &&
	    location != NULL && strlen(location) < r->location_size)
		memcpy(r->location, location, strlen(location) + 1);
	discard(h, t);
}

/* --- the client ------------------------------------------------------------------------------- */

struct https *https_new(const struct https_policy *policy)
{
	struct https *h = alloc_zero(1, sizeof(*h));

	libcurl_load();
	if (h == NULL || (h->multi = curl.multi_init()) == NULL) {
		free(h);
		return NULL;
	}
	h->policy = *policy;
	(void)curl.multi_setopt(h->multi, CURLMOPT_MAXCONNECTS, (long)HTTPS_PENDING_MAX);
	return h;
}

void https_free(struct https *h)
{
	if (h == NULL)
		return;
	for (size_t i = 0; i < HTTPS_PENDING_MAX; i++)
		if (h->transfer[i].r != NULL)
			finish(h, &h->transfer[i], CURLE_OPERATION_TIMEDOUT);
	(void)curl.multi_cleanup(h->multi);
	free(h);
}

void https_start(struct https *h, struct https_request *r)
{
	struct transfer *t = h->transfer;

	if (h->pending == HTTPS_PENDING_MAX) {
		r->st = fault_set(&r->fault, ST_IO, "%s", fault_reason(ST_AGAIN));
		return;
	}
	while (t->r != NULL)
		t++;
	*t = (struct transfer){ .policy = &h->policy };
	if (!is_allowed(t, r->url, r->is_public)) {
		r->st = fault_set(&r->fault, ST_DENIED, "%s is not an HTTPS address of a listed host",
		                  r->url);
		return;
	}
	t->r = r;
	h->pending++;
	r->st = ST_AGAIN;
	if ((r->file == NULL && (r->response = alloc_zero(r->max_bytes + 1, 1)) == NULL) ||
	    (t->curl = curl.easy_init()) == NULL || !configure(t) ||
	    curl.multi_add_handle(h->multi, t->curl) != CURLM_OK) {
		r->st = explain(t, CURLE_FAILED_INIT, &r->fault);
		discard(h, t);
	}
}

bool https_wait(struct https *h, unsigned int wait_ms)
{
	const uint64_t deadline = clock_mono_ms() + wait_ms;

	for (;;) {
		const CURLMsg *done;
		uint64_t now;
		int count;

		(void)curl.multi_perform(h->multi, &count);   /* each transfer reports its own failure */
		while ((done = curl.multi_info_read(h->multi, &count)) != NULL) {
			struct transfer *t = h->transfer;

			while (t->r == NULL || t->curl != done->easy_handle)
				t++;
			finish(h, t, done->data.result);
		}
		if (h->pending == 0 || (now = clock_mono_ms()) >= deadline)
			return h->pending == 0;
		(void)curl.multi_poll(h->multi, NULL, 0, (int)(deadline - now), NULL);
	}
}

void https_cancel(struct https *h, struct https_request *r)
{
	for (size_t i = 0; i < HTTPS_PENDING_MAX; i++)
		if (h->transfer[i].r == r)
			finish(h, &h->transfer[i], CURLE_OPERATION_TIMEDOUT);
	https_release(r);
}

enum status https_fetch(const struct https_policy *policy, struct https_request *r)
{
	struct https *h = https_new(policy);

	if (h == NULL)
		return r->st = fault_set(&r->fault, ST_NO_MEMORY, "not enough memory");
	https_start(h, r);
	(void)https_wait(h, r->timeout_ms);   /* https_free reports a timeout */
	https_free(h);
	return r->st;
}

void https_release(struct https_request *r)
{
	if (r->response != NULL)
		mem_wipe(r->response, r->len);
	free(r->response);
	r->response = NULL;
	r->len = 0;
}
