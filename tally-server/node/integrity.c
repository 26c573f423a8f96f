/*
 * integrity.c: checks the block store in a background thread, or in the caller if no thread can be
 * started.
 */
#include "tally-server/node/integrity.h"

#include "common/base/thread.h"
#include "common/ledger/store.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

/* Keep waiting for a locked store unless asked to stop. The main thread logs the wait. */
static bool keep_waiting(void *ctx)
{
	const struct integrity *s = ctx;

	return !*s->stop;
}

static void *check_store(void *arg)
{
	struct integrity *s = arg;
	struct store *store = NULL;

	do
		s->st = store_open(&store, s->path, STORE_READ, NULL);
	while (s->st == ST_AGAIN && keep_waiting(s));
	if (s->st != ST_OK)
		return NULL;
	store_patience(store, keep_waiting, s);   /* called while the database is locked */
	store_hold(store);   /* one read transaction for both checks */
	if ((s->st = store_integrity(store)) == ST_OK)
		s->st = store_check(store, &s->height);
	store_release(store);
	store_close(store);
	return NULL;
}

void integrity_begin(struct integrity *s)
{
	s->has_thread = thread_start(&s->thread, check_store, s) == ST_OK;
}

enum status integrity_end(struct integrity *s)
{
	if (s->has_thread)
		(void)pthread_join(s->thread, NULL);
	else
		(void)check_store(s);
	return s->st;
}
