/*
 * exchange.h: the process with the sockets.  It carries out the service's plan (plan.h): it
 * serves bundles and the archive to other members, fetches theirs, tests connections and, for the
 * organiser, accepts invitations.
 *
 * Invariant: it has no terminal, and holds only the transport key, which can sign nothing.  Its
 * readers verify everything that it stores.
 */
#ifndef KALPIS_JOIN_EXCHANGE_EXCHANGE_H
#define KALPIS_JOIN_EXCHANGE_EXCHANGE_H

#include "common/net/link.h"
#include "tally-server/join/exchange/fetch_queue.h"
#include "tally-server/join/exchange/health.h"
#include "tally-server/join/nearby/hints.h"

#include <pthread.h>

/* How long a request for an unchanged index is held.  It also paces idle members. */
enum { EXCHANGE_HOLD_MS = 3000 };

/* The generations of the answers to a member in another vote.  They are never held. */
#define GENERATION_AHEAD UINT64_MAX /* the host has left the asker's vote */
#define GENERATION_BEHIND (UINT64_MAX - 1)

struct exchange {
	struct member member;                /* constant */
	const uint8_t *secret;               /* constant: the transport key */
	pthread_mutex_t mutex;               /* guards the rest */
	pthread_cond_t changed;              /* the plan, an address or a queue has changed */
	struct link *link;                   /* NULL for a kiosk */
	struct exchange_plan plan;
	struct object_index index;
	struct hints hints[SLOT_HOSTS];      /* where each host may be */
	uint64_t asked_ms[SLOTS];            /* when each member last sent a request; 0: never */
	uint64_t first_generation;    /* constant: of the index */
	uint64_t changed_in[OBJECTS]; /* how many generations later each object last changed */
	struct fetch_queue queue[OBJECTS];
	uint64_t offered[SLOT_HOSTS];        /* the size of the archive that each host last had */
	struct exchange_report report;
	struct batteries batteries; /* constant */
	struct exchange_contacts contacts;
	struct last_heard {
		uint64_t at_ms;             /* or since when it has been expected */
		uint64_t at_min, health_ms; /* 0: never */
		uint64_t starts_until_ms;   /* see health_is_starting */
	} heard[SLOTS];
};

/* Runs until it is killed.  Returns only if it cannot start or the network library fails. */
MUST_USE enum status exchange_run(const struct member *m, struct fault *fault);

/* Restricts this process to the member's in/ and out/, and keeps it from other processes' Unix
 * sockets.  If m is NULL, it gets no folder.  ST_NOT_FOUND: the kernel lacks Landlock. */
MUST_USE enum status exchange_confine(const struct member *m);
/* Stores a bundle if it verifies and is newer than the stored one.  Any thread. */
bool exchange_accept(struct exchange *x, const uint8_t *bytes, size_t len);
/* The size of the largest archive that is fetched now.  The caller holds the mutex. */
uint64_t exchange_archive_limit(const struct exchange *x);
/* Starts one thread for each other host, which fetches from it (exchange_fetch.c). */
MUST_USE enum status exchange_start_fetching(struct exchange *x);
/* Stores the hosts' bundles and the archive that the host with this key has, unverified. */
MUST_USE enum status exchange_fetch_once(const struct member *m, const uint8_t *secret,
                                         const struct address *at, const uint8_t key[static 32]);

/* --- finding the hosts (announce.c) ---------------------------------------------------------- */

MUST_USE enum status announce_start(struct exchange *x);
/* Adds an address to try for a host.  The caller holds the mutex. */
void announce_hint(struct exchange *x, unsigned int slot, enum hint_source source,
                   const struct address *at);

/* --- connection tests (probe.c) -------------------------------------------------------------- */

/* The interface on which a host with this address listens: loopback if it is there, else all. */
const char *probe_interface(const struct address *own);
/* Listens on the ports of the member's node for as long as the plan asks for it. */
MUST_USE enum status probe_start_listening(struct exchange *x);
/* Does this node's port for readers accept a connection? */
bool probe_is_listening(const struct address *node);
/* Can the member in slot `from` connect to every port that it will need on trustee `to`'s node? */
bool probe_node(const struct address *node, unsigned int from, unsigned int to);
/* Writes the address from which this computer reaches a host, or "" if there is no route. */
void probe_own_host(char out[static ADDRESS_HOST_MAX + 1], const struct address *to);

#endif
