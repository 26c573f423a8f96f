/*
 * wakeup.h: a fake of CometBFT's RPC socket. Any request on it means that the node wants a block.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_WAKEUP_H
#define KALPIS_TESTS_UNIT_LIB_WAKEUP_H

#include <stdbool.h>

struct wakeup {
	int listener;                     /* -1: closed */
	int caller;                       /* -1: none */
};

/* Listens at path, replacing any file there. */
void wakeup_open(struct wakeup *b, const char *path);
void wakeup_close(struct wakeup *b);
/* Has a request arrived since the last call? */
bool wakeup_arrived(struct wakeup *b);

#endif
