/*
 * gateway_feed.c: polls each gateway's /state, and downloads its chain when that has changed.
 * /state is unsigned, so nothing in it is shown.
 */
#include "voter-client/watch/gateway_feed.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/http/fetch.h"
#include "voter-client/watch/archive_merge.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>

enum { STATE_BYTES = 64 << 10, STATE_MS = 8000, CHAIN_MS = 10 * 60 * 1000, TURN_MS = 40 };
/* A gateway serves only whole chains, so a long one is fetched less often. */
enum { BYTES_PER_MS = 100, UNCHANGED_MS = 5 * 60 * 1000 };

/* After the election, a server keeps only the result's archive. */
enum route { ROUTE_NONE, ROUTE_STATE, ROUTE_CHAIN, ROUTE_RESULT };

struct gateway_poll {
	struct https *client;
	struct https_request request;
	enum route route;                 /* of the pending request */
	char file[LIMIT_PATH_BYTES];
	uint8_t state[HASH256_BYTES];     /* of /state before the last download */
	uint64_t poll_ms, earliest_ms, latest_ms;   /* when to poll, and to download again */
	uint64_t highest;
	unsigned int alerted;             /* a bit for each state that was reported */
	bool is_asked;
};

struct gateway_feed {
	struct gateway_poll poll[MANIFEST_GATEWAYS_MAX + 1];
	uint32_t interval_ms;
};

static bool is_local(const char *origin)
{
	const char *host = url_host(origin);
	const struct phrase name = phrase(".%.*s", (int)strcspn(host, ":"), host);

	return strcmp(name.text, ".127.0.0.1") == 0 ||
	       strcmp(strrchr(name.text, '.'), ".localhost") == 0;
}

/* A manifest from the internet must not direct requests to the user's private network. */
static bool add_gateway(struct monitor *w, const char *origin)
{
	const unsigned int index = w->view.sources++;
	struct gateway_poll *g = &w->gateways->poll[index];

	w->view.source[index].origin = origin;
	g->client = https_new(&(struct https_policy){
		.hosts = url_host(origin), .exceptions = "",
		.is_users_choice = index == 0 || is_local(w->view.source[0].origin) });
	return g->client != NULL && file_join(g->file, sizeof(g->file), w->copy.folder,
	                                      phrase("gateway-%u.kalpis", index + 1).text) == ST_OK;
}

enum status gateway_feed_start(struct monitor *w, const char *origin, uint32_t interval_ms,
                               struct fault *fault)
{
	const struct manifest_remote *remote = &w->copy.m->remote;
	bool is_ready = (w->gateways = alloc_zero(1, sizeof(*w->gateways))) != NULL &&
	                add_gateway(w, origin);

	for (uint16_t i = 0; is_ready && i < remote->gateways_len; i++)
		is_ready = strcmp(remote->gateways[i], origin) == 0 || add_gateway(w, remote->gateways[i]);
	if (!is_ready)
		return fault_set(fault, ST_NO_MEMORY, "not enough memory");
	w->gateways->interval_ms = interval_ms;
	w->view.has_gateways = true;
	return ST_OK;
}

static void end_request(struct gateway_poll *g)
{
	if (g->route == ROUTE_NONE)
		return;
	https_cancel(g->client, &g->request);
	if (g->request.file != NULL) {
		(void)fclose(g->request.file);
		(void)remove(g->file);
	}
	g->route = ROUTE_NONE;
}

void gateway_feed_free(struct gateway_feed *f)
{
	for (size_t i = 0; f != NULL && i <= MANIFEST_GATEWAYS_MAX; i++) {
		end_request(&f->poll[i]);
		https_free(f->poll[i].client);
	}
	free(f);
}

static enum status request(struct gateway_poll *g, const char *origin, enum route route)
{
	static const char *const PATHS[] = { "", "/state", "/chain", "/result/election.kalpis" };
	const struct phrase url = phrase("%s%s", origin, PATHS[route]);
	const bool is_state = route == ROUTE_STATE;

	end_request(g);
	g->request = (struct https_request){ .max_bytes = is_state ? STATE_BYTES : FETCH_CHAIN_BYTES,
	                                     .timeout_ms = is_state ? STATE_MS : CHAIN_MS };
	if (!is_state && (g->request.file = fopen(g->file, "w+be")) == NULL)
		return ST_IO;
	g->route = route;
	g->request.url = url.text;
	https_start(g->client, &g->request);
	g->request.url = NULL;
	return ST_OK;
}

/* Keeps the gateway's archive. The watcher's own copy is the other half of the evidence. */
static void alert(struct monitor *w, unsigned int index, enum status st)
{
	const struct watched_source *s = &w->view.source[index];
	struct gateway_poll *g = &w->gateways->poll[index];
	const struct phrase kept = phrase("%s/gateway-%u-%s-%llu.kalpis", w->vault.folder, index + 1,
	                                  lookout_stand_name(s->state),
	                                  (unsigned long long)clock_unix_s());
	struct fault finding;

	if ((g->alerted >> s->state & 1) != 0)
		return;
	g->alerted |= 1U << s->state;
	(void)fault_set(&finding, st,
	                st == ST_FORK ? WORDS("FORK: %s shows a conflicting or invalid chain that a "
	                                      "quorum of nodes signed.") :
	                st == ST_OK ? WORDS("%s shows fewer blocks than it did before.") :
	                st == ST_ELECTION ? WORDS("%s now shows a different election.") :
	                WORDS("%s sent an invalid copy of the chain."), url_host(s->origin));
	fault_why(&finding, "This view keeps the blocks that it has verified.");
	fault_next(&finding, "Tell the trustees.");
	monitor_alert(w, &finding, rename(g->file, kept.text) == 0 ? kept.text : NULL, st == ST_FORK);
}

static enum status take_chain(struct monitor *w, unsigned int index)
{
	struct watched_source *s = &w->view.source[index];
	struct gateway_poll *g = &w->gateways->poll[index];
	const long len = ftell(g->request.file);
	const enum status st = archive_merge(&w->copy, &s->height, g->request.file);

	if (w->copy.broken != ST_OK || st == ST_NO_MEMORY || st == ST_IO || len < 0)
		return st;
	g->earliest_ms = clock_mono_ms() + (uint64_t)len / BYTES_PER_MS;
	g->latest_ms = clock_mono_ms() + UNCHANGED_MS;
	s->state = st == ST_FORK ? STAND_FORKED : st != ST_OK ? STAND_FALSE :
	           s->height < g->highest ? STAND_BACK : STAND_AGREES;
	if (s->state == STAND_AGREES)
		g->highest = s->height;
	else
		alert(w, index, st);
	return ST_OK;
}

static bool is_download_due(struct gateway_poll *g, const struct watched_source *s)
{
	uint8_t state[HASH256_BYTES];
	struct hash h;

	hash256_purpose(&h, "gateway-state");
	hash_field(&h, g->request.response, g->request.len);
	hash256_final(&h, state);
	if (clock_mono_ms() < g->earliest_ms ||
	    (s->state == STAND_AGREES && clock_mono_ms() < g->latest_ms &&
	     memcmp(state, g->state, sizeof(state)) == 0))
		return false;
	memcpy(g->state, state, sizeof(state));
	return true;
}

static enum status take_response(struct monitor *w, unsigned int index)
{
	struct watched_source *s = &w->view.source[index];
	struct gateway_poll *g = &w->gateways->poll[index];
	const unsigned int status = g->request.st == ST_OK ? g->request.status : 0;
	const bool is_missing = status == 404 || status / 100 == 3;
	const bool has_answered = status == 200 || (g->route == ROUTE_STATE && is_missing);
	enum status st = ST_OK;

	if (g->route == ROUTE_STATE && has_answered && is_download_due(g, s))
		return request(g, s->origin, ROUTE_CHAIN);
	if (g->route == ROUTE_CHAIN && is_missing)
		return request(g, s->origin, ROUTE_RESULT);
	if (has_answered)
		s->answered_ms = clock_mono_ms();
	else
		s->state = STAND_UNHEARD;
	if (has_answered && g->route != ROUTE_STATE)
		st = take_chain(w, index);
	end_request(g);
	g->is_asked = true;
	g->poll_ms = clock_mono_ms() + w->gateways->interval_ms;
	return st;
}

enum status gateway_feed_step(struct monitor *w, int wait_ms)
{
	struct pollfd keyboard = { .fd = w->wake_fd, .events = POLLIN };
	enum status st = ST_OK;

	w->view.has_asked_all = true;
	for (unsigned int i = 0; st == ST_OK && i < w->view.sources; i++) {
		struct gateway_poll *g = &w->gateways->poll[i];

		if (g->route == ROUTE_NONE && clock_mono_ms() >= g->poll_ms)
			st = request(g, w->view.source[i].origin, ROUTE_STATE);
		if (g->route != ROUTE_NONE) {
			wait_ms = 0;
			if (https_wait(g->client, TURN_MS))
				st = take_response(w, i);
		}
		w->view.has_asked_all &= g->is_asked;
	}
	for (unsigned int i = 0; i < w->view.sources; i++)
		if (w->view.source[i].state == STAND_AGREES &&
		    w->view.source[i].height < copy_height(&w->copy))
			w->view.source[i].state = STAND_BEHIND;
	(void)poll(&keyboard, 1, wait_ms);
	return st;
}
