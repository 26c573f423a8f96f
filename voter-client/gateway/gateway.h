/*
 * gateway.h: a gateway's state for one election: its copy of the chain, its pending ballots, and
 * the data that browsers request (remote.md).  It opens no socket: api.h answers requests from this
 * state, and the nodes are reached through a struct port.
 */
#ifndef KALPIS_GATEWAY_GATEWAY_H
#define KALPIS_GATEWAY_GATEWAY_H

#include "voter-client/gateway/open_proof.h"
#include "voter-client/gateway/openings.h"
#include "voter-client/gateway/receipts.h"
#include "voter-client/kiosk/booth/closing.h"
#include "voter-client/kiosk/booth/relay.h"

/* The pointers in this configuration are borrowed for the life of the gateway. */
struct gateway_config {
	const struct manifest *manifest;     /* must allow remote voting */
	const struct keyfile *key;
	uint16_t number;                     /* the device number in its `device` transaction */
	const char *folder;                  /* must exist; holds the spool and the closing report */
	const char *inbox;                   /* trustees' inbox, for a report they must sign; or NULL */
	const struct port *port;             /* the connection to the nodes */
	uint64_t (*minute)(void);            /* minutes since 1970; NULL: the system's clock */
};

enum gateway_state {
	GATEWAY_STARTING,
	GATEWAY_NO_NODES,   /* the nodes cannot be reached */
	GATEWAY_NOT_ADMITTED,   /* it is not registered as a device on the chain */
	GATEWAY_NOT_OPEN,
	GATEWAY_OPEN,
	GATEWAY_CLOSED,
	GATEWAY_CANCELLED,
	GATEWAY_CANNOT_WRITE
};

struct bad_ballots;

struct gateway {
	struct gateway_config c;
	char spool_folder[LIMIT_PATH_BYTES];
	char report_folder[LIMIT_PATH_BYTES];
	struct booth *booth;
	struct relay *relay;
	enum gateway_state state;
	bool is_cancelled;     /* by the settings, although the chain may still accept ballots */
	uint64_t now_ms;
	uint64_t next_second_ms;   /* when the once-a-second work is next due */
	uint64_t changed_ms;   /* when the state last changed */

	struct blob *manifest;
	struct receipts *receipts;           /* this and open_proof are NULL if memory ran out */
	struct open_proof *open_proof;
	struct certified_head heads[2];      /* the last two certified heads, newest first */
	struct openings openings;

	struct checker *checker;
	struct bad_ballots **bad_ballots;  /* invalid ballots, by roll index; NULL at first */
	size_t bad_ballots_len;
	uint64_t refused;                    /* ballots rejected since gateway_new */

	struct closing *closing;             /* NULL until the polls close */
	uint32_t closing_pending;            /* ballots that were pending when `closing` was created */
	enum closing_state closing_state;
};

MUST_USE enum status gateway_new(struct gateway **out, const struct gateway_config *c,
                                 struct fault *fault);
void gateway_free(struct gateway *g);

/* Does the periodic work. Call it about every 25 ms, and without delay while gateway_has_work
 * returns true. */
void gateway_tick(struct gateway *g, uint64_t now_ms);
bool gateway_has_work(const struct gateway *g);
/* Is the close-of-poll report on the chain, or not needed because the election was cancelled? */
bool gateway_has_reported(const struct gateway *g);
/* The election's state after the last applied block. Returns NULL until the first certified block
 * has been read, or if memory ran out while the copy of the chain was reset. */
const struct election *gateway_election(const struct gateway *g);

#endif
