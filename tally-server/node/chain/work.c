/*
 * work.c: one job at a time goes to the thread, and a descriptor tells when it is done.
 */
#include "tally-server/node/chain/work.h"

#include "common/base/alloc.h"
#include "common/base/thread.h"

#include <assert.h>
#include <malloc.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

enum state { IDLE, FILLED, RUNNING, DONE };

struct work {
	pthread_t thread;
	pthread_mutex_t lock;
	pthread_cond_t changed;
	enum state state;       /* under lock */
	bool stop;              /* under lock */
	int fd;
	struct checker *checker;
	struct work_job job;
};

static void *run(void *arg)
{
	struct work *w = arg;
	const uint64_t one = 1;

	(void)pthread_mutex_lock(&w->lock);
	for (;;) {
		while (w->state != FILLED && !w->stop)
			(void)pthread_cond_wait(&w->changed, &w->lock);
		if (w->stop)
			break;
		w->state = RUNNING;
		(void)pthread_mutex_unlock(&w->lock);
		checker_run_decoded(w->checker, w->job.params, w->job.txs, w->job.decoded, w->job.len,
		                    w->job.results, w->job.verdicts, w->job.read);
		(void)pthread_mutex_lock(&w->lock);
		w->state = DONE;
		(void)pthread_cond_broadcast(&w->changed);
		if (write(w->fd, &one, sizeof(one)) != sizeof(one))
			abort();   /* an eventfd cannot be full at one */
	}
	(void)pthread_mutex_unlock(&w->lock);
	return NULL;
}

/* What nobody took. */
static void drop_read(struct work_job *job)
{
	for (size_t i = 0; i < job->len; i++) {
		free(job->read[i]);
		job->read[i] = NULL;
	}
}

enum status work_new(struct work **out)
{
	struct work *w = alloc_zero(1, sizeof(*w));
	enum status st = ST_NO_MEMORY;

	*out = NULL;
	if (w == NULL)
		return st;
	/* What the thread reads of each ballot the loop frees: a heap of its own would grow and shrink
	 * page by page. */
	(void)mallopt(M_ARENA_MAX, 1);
	w->fd = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
	(void)pthread_mutex_init(&w->lock, NULL);
	(void)pthread_cond_init(&w->changed, NULL);
	if (w->fd < 0)
		st = ST_IO;
	else if ((st = checker_new(&w->checker)) == ST_OK)
		st = thread_start(&w->thread, run, w);
	if (st != ST_OK) {
		if (w->fd >= 0)
			(void)close(w->fd);
		checker_free(w->checker);
		free(w);
		return st;
	}
	*out = w;
	return ST_OK;
}

void work_free(struct work *w)
{
	if (w == NULL)
		return;
	(void)pthread_mutex_lock(&w->lock);
	w->stop = true;
	(void)pthread_cond_broadcast(&w->changed);
	(void)pthread_mutex_unlock(&w->lock);
	(void)pthread_join(w->thread, NULL);
	(void)pthread_mutex_destroy(&w->lock);
	(void)pthread_cond_destroy(&w->changed);
	(void)close(w->fd);
	checker_free(w->checker);
	params_unref(w->job.params);
	drop_read(&w->job);
	free(w);
}

int work_fd(const struct work *w)
{
	return w->fd;
}

static enum state state_of(const struct work *w)
{
	pthread_mutex_t *lock = (pthread_mutex_t *)(uintptr_t)&w->lock;
	enum state s;

	(void)pthread_mutex_lock(lock);
	s = w->state;
	(void)pthread_mutex_unlock(lock);
	return s;
}

bool work_is_busy(const struct work *w)
{
	return state_of(w) != IDLE;
}

struct work_job *work_job(struct work *w)
{
	assert(!work_is_busy(w));
	drop_read(&w->job);
	w->job.len = w->job.ahead = 0;
	memset(w->job.block, 0, sizeof(w->job.block));
	return &w->job;
}

void work_start(struct work *w)
{
	assert(w->job.params != NULL && w->job.len <= WORK_MAX);
	(void)pthread_mutex_lock(&w->lock);
	assert(w->state == IDLE);
	w->state = FILLED;
	(void)pthread_cond_broadcast(&w->changed);
	(void)pthread_mutex_unlock(&w->lock);
}

void work_wait(struct work *w)
{
	(void)pthread_mutex_lock(&w->lock);
	while (w->state == FILLED || w->state == RUNNING)
		(void)pthread_cond_wait(&w->changed, &w->lock);
	(void)pthread_mutex_unlock(&w->lock);
}

struct work_job *work_take(struct work *w)
{
	uint64_t count;

	if (state_of(w) != DONE)
		return NULL;
	if (read(w->fd, &count, sizeof(count)) != sizeof(count))
		return NULL;
	(void)pthread_mutex_lock(&w->lock);
	w->state = IDLE;
	(void)pthread_mutex_unlock(&w->lock);
	params_unref(w->job.params);
	w->job.params = NULL;
	return &w->job;
}
