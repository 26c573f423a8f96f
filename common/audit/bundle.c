/*
 * bundle.c: a queue of bundles of transactions.  Each thread repeatedly takes the next batch of
 * transactions from the first bundle and verifies it.
 *
 * Invariant: whenever the lock is held, the queue contains exactly the bundles with transactions
 * that no thread has taken, and a bundle's `left` counts its transactions that are not finished.
 */
#include "common/audit/bundle.h"

#include "common/base/alloc.h"
#include "common/belenios/crew.h"

#include <pthread.h>
#include <stdlib.h>

enum {
	CAP_MIN = 64,        /* lowest cap on the ballots in one batch */
	CAP_MAX = 512,       /* highest cap; each ballot needs about 5 KiB while it is verified */
	CAP_TOTAL = 1024     /* divided by the number of threads to get the cap */
};

struct bundle_pool {
	pthread_mutex_t lock;
	pthread_cond_t has_work, is_done;
	struct bundle *first;               /* head of the queue */
	bool is_stopping;
	size_t threads, started;             /* both count the caller's thread, which is number 0 */
	pthread_t thread[CREW_THREADS_MAX];
	struct checker *checker[CREW_THREADS_MAX];
};

struct slice {
	struct bundle *owner;
	size_t first, len;
};

/* --- functions that require the lock ---------------------------------------------------------- */

/* Takes the next batch.  The queue must not be empty. */
static struct slice take_batch(struct bundle_pool *c)
{
	struct bundle *s = c->first;
	size_t rest = s->ballots - s->taken;
	const struct slice p = { s, s->taken, rest < s->batch_len ? rest : s->batch_len };

	s->taken += p.len;
	if (s->taken == s->ballots)
		c->first = s->after;
	return p;
}

static void dequeue(struct bundle_pool *c, const struct bundle *s)
{
	struct bundle **at = &c->first;

	while (*at != NULL && *at != s)
		at = &(*at)->after;
	if (*at != NULL)
		*at = s->after;
}

/* Verifies one batch.  The lock is released during the verification. */
static void check_batch(struct bundle_pool *c, size_t worker, const struct slice *p)
{
	struct bundle *s = p->owner;
	struct checker **checker = &c->checker[worker];

	(void)pthread_mutex_unlock(&c->lock);
	/* If memory runs out, the batch stays unverified; it is then verified when its block is
	 * applied. */
	if (*checker != NULL || checker_new(checker) == ST_OK)
		checker_run_reading(*checker, s->params, s->tx + p->first, p->len, s->result + p->first,
		                    s->verdict + p->first, s->read + p->first);
	(void)pthread_mutex_lock(&c->lock);
	s->left -= p->len;
	if (s->left == 0)
		(void)pthread_cond_signal(&c->is_done);
}

/* --- threads ---------------------------------------------------------------------------------- */

struct worker {
	struct bundle_pool *pool;
	size_t number;
};

static void *work(void *arg)
{
	struct worker w = *(struct worker *)arg;
	struct bundle_pool *c = w.pool;

	free(arg);
	(void)pthread_mutex_lock(&c->lock);
	while (!c->is_stopping) {
		if (c->first != NULL) {
			const struct slice p = take_batch(c);

			check_batch(c, w.number, &p);
		} else {
			(void)pthread_cond_wait(&c->has_work, &c->lock);
		}
	}
	(void)pthread_mutex_unlock(&c->lock);
	return NULL;
}

static void start_threads(struct bundle_pool *c)
{
	for (; c->started < c->threads; c->started++) {
		struct worker *w = malloc(sizeof(*w));

		if (w == NULL)
			return;
		*w = (struct worker){ c, c->started };
		if (pthread_create(&c->thread[c->started], NULL, work, w) != 0) {
			free(w);
			return;
		}
	}
}

enum status bundle_pool_new(struct bundle_pool **out, size_t threads)
{
	struct bundle_pool *c = alloc_zero(1, sizeof(*c));

	*out = c;
	if (c == NULL)
		return ST_NO_MEMORY;
	c->threads = threads > CREW_THREADS_MAX ? CREW_THREADS_MAX : threads;
	c->started = 1;
	(void)pthread_mutex_init(&c->lock, NULL);
	(void)pthread_cond_init(&c->has_work, NULL);
	(void)pthread_cond_init(&c->is_done, NULL);
	return ST_OK;
}

void bundle_pool_free(struct bundle_pool *c)
{
	if (c == NULL)
		return;
	(void)pthread_mutex_lock(&c->lock);
	c->is_stopping = true;
	(void)pthread_cond_broadcast(&c->has_work);
	(void)pthread_mutex_unlock(&c->lock);
	for (size_t i = 1; i < c->started; i++)
		(void)pthread_join(c->thread[i], NULL);
	for (size_t i = 0; i < c->threads; i++)
		checker_free(c->checker[i]);
	(void)pthread_cond_destroy(&c->is_done);
	(void)pthread_cond_destroy(&c->has_work);
	(void)pthread_mutex_destroy(&c->lock);
	free(c);
}

/* --- bundles -------------------------------------------------------------------------------- */

/* Returns the batch size.  Larger batches cost less per ballot.  A roll chunk is large enough to be
 * a batch of its own. */
static size_t batch_size(const struct bundle_pool *c, size_t ballots, bool is_roll)
{
	size_t most = CAP_TOTAL / c->threads, batches;

	if (is_roll || ballots == 0)
		return 1;
	most = most < CAP_MIN ? CAP_MIN : most > CAP_MAX ? CAP_MAX : most;
	batches = (ballots + most - 1) / most;
	return (ballots + batches - 1) / batches;
}

void bundle_begin(struct bundle_pool *c, struct bundle *s)
{
	struct bundle **at = &c->first;

	for (size_t i = 0; i < s->ballots; i++) {
		s->result[i] = ST_AGAIN;
		s->read[i] = NULL;
	}
	s->batch_len = batch_size(c, s->ballots, s->tx[0].type == TX_ROLL);
	s->taken = 0;
	s->left = s->ballots;
	s->after = NULL;
	if (c->started < c->threads)
		start_threads(c);
	(void)pthread_mutex_lock(&c->lock);
	while (*at != NULL)
		at = &(*at)->after;
	*at = s;
	(void)pthread_cond_broadcast(&c->has_work);
	(void)pthread_mutex_unlock(&c->lock);
}

void bundle_await(struct bundle_pool *c, struct bundle *s)
{
	(void)pthread_mutex_lock(&c->lock);
	while (s->left > 0) {
		if (c->first != NULL) {
			const struct slice p = take_batch(c);

			check_batch(c, 0, &p);
		} else {
			(void)pthread_cond_wait(&c->is_done, &c->lock);
		}
	}
	(void)pthread_mutex_unlock(&c->lock);
}

void bundle_drop(struct bundle_pool *c, struct bundle *s)
{
	(void)pthread_mutex_lock(&c->lock);
	dequeue(c, s);
	s->left -= s->ballots - s->taken;
	s->taken = s->ballots;
	while (s->left > 0)
		(void)pthread_cond_wait(&c->is_done, &c->lock);
	(void)pthread_mutex_unlock(&c->lock);
}
