/*
 * idle.h: lets the processes of a server sleep until something happens.
 *
 * A server runs many elections, and most are idle. The kernel reports a lost peer on the same
 * machine at once, so long timers are enough. Files and other processes wake a process with SIGURG,
 * which it ignores until it calls idle_open. A wake-up is only a hint, so every wait has a limit.
 */
#ifndef KALPIS_BASE_IDLE_H
#define KALPIS_BASE_IDLE_H

#include <stdbool.h>
#include <sys/types.h>

/* The supervisor sets this variable for its children. */
#define IDLE_VARIABLE "KALPIS_ON_SERVER"
/* An idle node reports to its peers this often, and counts as absent after the longer time. */
enum { IDLE_STATUS_MS = 23000, IDLE_SILENCE_MS = 30000 };

/* Returns long_ms on a server, unless the election has partners, and usual_ms otherwise. */
int idle_interval_ms(int usual_ms, int long_ms);
/* Call this before starting threads. Returns a descriptor that a wake-up makes readable, or -1. */
int idle_open(void);
/* Wakes this process whenever a file in the folder is created, replaced, touched or removed, and
 * with `writes` also changed in place. Returns a descriptor whose closing ends that, or -1. */
int idle_watch(const char *folder, bool writes);
/* Does nothing if pid is 0. A signal handler may call it. */
void idle_wake(pid_t pid);
/* Returns true as soon as there has been a wake-up since the last call. */
bool idle_wait(int limit_ms);

#endif
