/*
 * notify.h: sends readiness and watchdog notifications to the service manager (systemd), using the
 * protocol of sd_notify(3).
 *
 * Invariant: without a service manager these functions do nothing, and they never block.
 */
#ifndef KALPIS_BASE_NOTIFY_H
#define KALPIS_BASE_NOTIFY_H

#include <stdint.h>

/* Connects to the socket named by NOTIFY_SOCKET.  Call this before sandboxing the process. */
void notify_open(void);
/* Shows how far the start has come in `systemctl status`, at most once a second. */
void notify_progress(uint64_t now_ms, const char *what, unsigned int percent);
void notify_ready(void);   /* also clears that line */
/* Sends a watchdog keep-alive, at most once a second.  Call this in every iteration of the main
 * loop. */
void notify_alive(uint64_t now_ms);

#endif
