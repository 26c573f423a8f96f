/*
 * pairing.h: tests HTTPS, the nodes' ports and the clocks between this server and a listed one
 * (docs/spec/server.md §7).
 */
#ifndef KALPIS_SUPERVISOR_PAIRING_H
#define KALPIS_SUPERVISOR_PAIRING_H

#include "tally-server/hosted/supervisor/api/call.h"

/* The first test that failed in one direction. */
enum pairing_problem {
	PAIRING_NONE, PAIRING_DNS, PAIRING_PRIVATE, PAIRING_TLS, PAIRING_UNREACHABLE,
	PAIRING_NOT_KALPIS,   /* PRIVATE, above: the address is not public */
	/* From here on, HTTPS works. */
	PAIRING_UNLISTED, PAIRING_BUSY, PAIRING_PORTS, PAIRING_PROBLEMS   /* PROBLEMS: the count */
};

struct pairing {
	enum pairing_problem outward;   /* from this server to the other */
	enum pairing_problem inward;    /* as the other reports it; tested only if it lists this one */
	struct fault fault;             /* why the outward request failed */
	char operator_name[LIMIT_TEXT_BYTES + 1];
	int64_t ahead_s;                /* how far the other's clock is ahead */
	unsigned int first_port, last_port;   /* of the other's nodes */
};

/* Tests both directions between this server and `host`, which must be listed. */
void pairing_test(struct pairing *out, const struct settings *s, const char *host);
/* POST /pairing */
call_handler pairing_answer;

#endif
