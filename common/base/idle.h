/*
 * idle.h: longer timers for nodes and gateways whose peers are all on the same machine.
 *
 * A server runs many such elections, and most are idle. The kernel reports a lost peer at once, so
 * frequent heartbeats would only use CPU time. Messages wake a process without waiting for a timer.
 */
#ifndef KALPIS_BASE_IDLE_H
#define KALPIS_BASE_IDLE_H

/* The supervisor sets this variable for its children. */
#define IDLE_VARIABLE "KALPIS_ON_SERVER"

/* Returns long_ms on a server, unless the election has partners, and usual_ms otherwise. */
int idle_interval_ms(int usual_ms, int long_ms);

#endif
