/*
 * bell.h: a fake of CometBFT's RPC socket. Any request on it means that the node wants a block.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_BELL_H
#define KALPIS_TESTS_UNIT_LIB_BELL_H

#include <stdbool.h>

struct bell {
	int door;                         /* -1: closed */
	int caller;                       /* -1: none */
};

/* Listens at path, replacing any file there. */
void bell_open(struct bell *b, const char *path);
void bell_close(struct bell *b);
/* Has a request arrived since the last call? */
bool bell_heard(struct bell *b);

#endif
