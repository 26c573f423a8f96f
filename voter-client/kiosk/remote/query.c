/*
 * query.c: schedules one request across the gateways.
 */
#include "voter-client/kiosk/remote/query.h"

#include "common/base/clock.h"

#include <poll.h>
#include <string.h>

enum { TIMEOUT_MS = 30000, BEAT_MS = 10, REFUSAL_BYTES = 1024, BACKOFF_MAX = 5 };

static const uint64_t NEVER = UINT64_MAX;

enum status query_pool_open(struct query_pool *p, const char *origin)
{
	*p = (struct query_pool){ .count = 0 };
	query_pool_add(p, origin);
	p->https = https_new(&(struct https_policy){ .hosts = p->hosts, .is_users_choice = true });
	return p->https == NULL ? ST_NO_MEMORY : ST_OK;
}

static bool is_plain(const char *origin)
{
	return strncmp(origin, "http:", strlen("http:")) == 0;
}

void query_pool_add(struct query_pool *p, const char *origin)
{
	const size_t len = strlen(p->hosts);

	for (unsigned int i = 0; i < p->count; i++)
		if (strcmp(p->origin[i], origin) == 0 || (is_plain(origin) && !is_plain(p->origin[0])))
			return;
	if (p->count == QUERY_GATEWAYS_MAX)
		return;
	(void)snprintf(p->origin[p->count++], URL_ORIGIN_BYTES, "%s", origin);
	(void)snprintf(p->hosts + len, sizeof(p->hosts) - len, " %s", url_host(origin));
}

void query_pool_close(struct query_pool *p)
{
	https_free(p->https);
	p->https = NULL;
}

void query_start(struct query *q, const struct query_pool *p)
{
	for (unsigned int i = 0; i < p->count; i++)
		q->attempt[(p->preferred + i) % p->count].due_ms =
			clock_mono_ms() + (uint64_t)i * QUERY_PATIENCE_MS;
	q->is_running = true;
}

void query_stop(struct query *q, struct query_pool *p)
{
	for (unsigned int i = 0; q->is_running && i < p->count; i++)
		https_cancel(p->https, &q->attempt[i].request);
	q->is_running = false;
}

static void send_request(struct query *q, struct query_pool *p, unsigned int gateway)
{
	static const char *const HEADERS[] = { "Content-Type: application/octet-stream", NULL };
	struct query_attempt *a = &q->attempt[gateway];
	char url[URL_ORIGIN_BYTES + 16];

	(void)snprintf(url, sizeof(url), "%s/%s", p->origin[gateway], q->path);
	a->request = (struct https_request){
		.url = url, .headers = HEADERS, .body = q->body, .body_len = q->body_len,
		.max_bytes = q->max_bytes + REFUSAL_BYTES, .timeout_ms = TIMEOUT_MS,
	};
	a->is_sent = true;
	a->tries++;
	https_start(p->https, &a->request);
	a->request.url = NULL;
}

static void take_response(struct query *q, struct query_pool *p, unsigned int gateway)
{
	struct query_attempt *a = &q->attempt[gateway], *next = &q->attempt[(gateway + 1) % p->count];
	const uint64_t backoff = a->tries < BACKOFF_MAX ? a->tries : BACKOFF_MAX;
	enum query_verdict verdict = QUERY_REJECTED;

	if (a->request.st == ST_OK)
		verdict = q->judge(q->ctx, &a->request, gateway);
	else
		q->fault = a->request.fault;
	https_release(&a->request);
	a->is_sent = false;
	a->due_ms = q->repeat_ms == 0 ? NEVER : clock_mono_ms() + backoff * q->repeat_ms;
	if (verdict == QUERY_REJECTED && next->tries == 0)
		next->due_ms = 0;
	if (verdict == QUERY_ACCEPTED) {
		q->is_accepted = true;
		p->preferred = gateway;
	}
}

bool query_step(struct query *q, struct query_pool *p)
{
	bool has_work = false;

	if (!q->is_running)
		return false;
	for (unsigned int i = 0; i < p->count; i++)
		if (!q->attempt[i].is_sent && clock_mono_ms() >= q->attempt[i].due_ms)
			send_request(q, p, i);
	(void)https_wait(p->https, 0);   /* each request has its own status */
	for (unsigned int i = 0; i < p->count && !q->is_accepted; i++) {
		if (q->attempt[i].is_sent && q->attempt[i].request.st != ST_AGAIN)
			take_response(q, p, i);
		has_work = has_work || q->attempt[i].due_ms != NEVER;
	}
	if (q->is_accepted || !has_work)
		query_stop(q, p);
	return q->is_running;
}

bool query_run(struct query *q, struct query_pool *p, unsigned int limit_ms)
{
	const uint64_t deadline = clock_mono_ms() + limit_ms;

	query_start(q, p);
	while (query_step(q, p) && clock_mono_ms() < deadline && (p->stop == NULL || *p->stop == 0))
		if (https_wait(p->https, BEAT_MS) && q->repeat_ms != 0)
			(void)poll(NULL, 0, BEAT_MS);
	query_stop(q, p);
	return q->is_accepted;
}

bool query_is_refusal(const struct https_request *r, enum status reason)
{
	return r->status / 100 == 4 && strcmp(r->response, status_name(reason)) == 0;
}
