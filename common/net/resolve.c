/*
 * resolve.c: a thread for each lookup; an answer that fails leaves what was known before.
 */
#include "common/net/resolve.h"

#include "common/base/address_filter.h"
#include "common/base/thread.h"
#include "common/wire/address.h"

#include <assert.h>
#include <inttypes.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct resolve {
	pthread_mutex_t lock;
	char host[ADDRESS_HOST_MAX + 1];   /* without brackets */
	char port[8];
	bool is_numeric;
	bool is_looking;     /* a lookup is under way */
	bool is_abandoned;   /* the owner has left */
	bool is_reported;    /* the log says that the address filter rejects the host */
	struct lookup_result known[LOOKUP_MAX];
	size_t known_count;
};

static void resolve_free(struct resolve *r)
{
	pthread_mutex_destroy(&r->lock);
	free(r);
}

static void *look(void *arg)
{
	struct resolve *r = arg;
	struct lookup_result found[LOOKUP_MAX];
	size_t count = lookup_name(found, r->host, r->port);
	bool is_abandoned;

	pthread_mutex_lock(&r->lock);
	if (count > 0) {   /* an answer that fails leaves what was known before */
		memcpy(r->known, found, count * sizeof(found[0]));
		r->known_count = count;
	}
	r->is_looking = false;
	is_abandoned = r->is_abandoned;
	pthread_mutex_unlock(&r->lock);
	if (is_abandoned)
		resolve_free(r);
	return NULL;
}

void resolve_again(struct resolve *r)
{
	pthread_t thread;

	if (r->is_numeric && getenv(LOOKUP_MOVED) == NULL)
		return;
	pthread_mutex_lock(&r->lock);
	if (!r->is_looking) {
		r->is_looking = thread_start(&thread, look, r) == ST_OK;
		if (r->is_looking)
			pthread_detach(thread);
	}
	pthread_mutex_unlock(&r->lock);
}

enum status resolve_open(struct resolve **out, const char *host, uint16_t port)
{
	struct resolve *r = calloc(1, sizeof(*r));
	size_t len = strlen(host);

	*out = NULL;
	if (r == NULL)
		return ST_NO_MEMORY;
	assert(len <= ADDRESS_HOST_MAX);
	pthread_mutex_init(&r->lock, NULL);
	if (host[0] == '[' && len >= 2)
		memcpy(r->host, host + 1, len - 2);
	else
		memcpy(r->host, host, len);
	(void)snprintf(r->port, sizeof(r->port), "%" PRIu16, port);
	r->known_count = lookup_number(r->known, r->host, r->port);
	r->is_numeric = r->known_count > 0;
	resolve_again(r);
	*out = r;
	return ST_OK;
}

size_t resolve_get(struct resolve *r, struct lookup_result out[static LOOKUP_MAX])
{
	const char *exceptions = getenv(ADDRESS_FILTER_VARIABLE);
	size_t count = 0;

	pthread_mutex_lock(&r->lock);
	for (size_t i = 0; i < r->known_count; i++)
		if (exceptions == NULL ||
		    address_filter_allows(exceptions, r->host, (struct sockaddr *)&r->known[i].addr))
			out[count++] = r->known[i];
	if (count == 0 && r->known_count > 0 && !r->is_reported) {
		r->is_reported = true;
		/* log.h is not thread-safe. */
		(void)fprintf(stderr, "warn net address-not-public host=%s\n", r->host);
	}
	pthread_mutex_unlock(&r->lock);
	return count;
}

void resolve_close(struct resolve *r)
{
	bool is_looking;

	if (r == NULL)
		return;
	pthread_mutex_lock(&r->lock);
	r->is_abandoned = true;
	is_looking = r->is_looking;
	pthread_mutex_unlock(&r->lock);
	if (!is_looking)
		resolve_free(r);
}
