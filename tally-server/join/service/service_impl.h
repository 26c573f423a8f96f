/*
 * service_impl.h: the state of the service (service.h), and the parts of its loop.  Each `tend`
 * function returns when it wants to be called again, by clock_mono_ms, or UINT64_MAX.
 */
#ifndef KALPIS_JOIN_SERVICE_SERVICE_IMPL_H
#define KALPIS_JOIN_SERVICE_SERVICE_IMPL_H

#include "tally-server/join/service/public.h"
#include "tally-server/join/service/service.h"
#include "tally-server/join/snapshot.h"

#include <sys/types.h>

enum {
	POLL_MS = 20,
	WAIT_MS = 10000,
	RESTART_MS = 3000, /* after a child has failed */
	FOLLOW_UP_MS = 1000,
	PENDING_MS = 15000, /* while something waits for other nodes, or for its time */
	VOTING_MS = 2000    /* the least time between two exports of votes */
};

struct service {
	const struct member *member;
	struct snapshot *now;
	int files, node_files, signals; /* inotify, inotify and signalfd */
	pid_t exchange, server;         /* `server` can also be a gateway */
	uint64_t exchange_at_ms;        /* when to start it again */
	uint64_t address_at_ms;
	uint64_t server_at_ms, server_rests_ms;
	uint64_t server_saw; /* what it was last given: see inputs_of */
	uint64_t move_at_ms; /* when to move on to the next vote; 0: there is none yet */
	bool has_node_changed;
	bool is_retired; /* another computer has taken its place */
	struct public_service public;
	struct fault trouble, exchange_trouble, server_trouble;
};

/* Tends a trustee's node, or keeps a gateway running. */
uint64_t service_tend_server(struct service *v);
uint64_t service_tend_gateway(struct service *v);
/* Updates *m, which is v->member, if this computer has a new address. */
uint64_t service_tend_address(struct service *v, struct member *m);
/* Keeps an official's result folder up to date, in children that the caller reaps. */
uint64_t service_tend_result(const struct snapshot *s);
/* Saves it once more, in a child that may outlive the service. */
void service_save_result(const struct snapshot *s);
/* Sets v->move_at_ms once the chain has a successor. */
uint64_t service_tend_move(struct service *v);
/* Stops the node, makes the next vote's folder, and starts its service.  The other children must
 * have ended. */
MUST_USE enum status service_move(const struct snapshot *s, struct fault *fault);
/* Starts the newest vote's service, unless the member has been stopped, and removes m's unit. */
MUST_USE enum status service_hand_over(const struct member *m, struct fault *fault);
/* The loop starts it again. */
void service_stop_exchange(struct service *v);
/* To be called when v->server has exited. */
void service_end_server(struct service *v, bool has_succeeded);
/* Removes what an exchange process has reported, so that it cannot pass for the present. */
void service_forget_reports(const struct member *m);

#endif
