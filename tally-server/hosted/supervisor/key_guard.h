/*
 * key_guard.h: the file broker (broker.h) of an API process. It gives access to one election's
 * folder, except to the keys and codes in it (docs/spec/server.md §4).
 */
#ifndef KALPIS_SUPERVISOR_KEY_GUARD_H
#define KALPIS_SUPERVISOR_KEY_GUARD_H

#include <stdbool.h>

/*
 * Forks. The parent becomes the broker for `folder`, never returns, and exits after the child. The
 * child returns true, holds BROKER_SOCKET, and must still be confined. False: there is no broker.
 */
bool key_guard_fork(const char *folder);

#endif
