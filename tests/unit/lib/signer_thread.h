/*
 * signer_thread.h: runs tally-signer's production code (serve.h) in a thread, connected by a socket
 * to the node under test. Its responses reach the node unchanged.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_SIGNER_THREAD_H
#define KALPIS_TESTS_UNIT_LIB_SIGNER_THREAD_H

#include "tests/unit/lib/town.h"   /* town: an election in memory */

#include <pthread.h>

/* Called with each request and its response, before the node receives the response. */
typedef void signer_thread_hook(const uint8_t *request, size_t len, const uint8_t *answer,
                                size_t answer_len);

struct signer_thread {
	const struct town *town;
	unsigned int node;                    /* whose keys it holds */
	const struct sign_secret *checkpoint;   /* the key for checkpoints */
	const char *log;                      /* path of the vote log */
	const char *memory;   /* where the key's use is recorded, to detect a rollback */
	signer_thread_hook *answered;         /* may be NULL */
	pthread_t thread;
	int fd;                               /* the signer's end of the socket */
};

/* Set the fields before `thread` first.  Returns the node's socket, for remote_over. */
int signer_thread_start(struct signer_thread *b);
/* Waits for the signer to exit.  The node must have closed its socket. */
void signer_thread_join(struct signer_thread *b);

#endif
