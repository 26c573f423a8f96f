/*
 * gateways.h: a gateway in front of the in-memory nodes of townport.h, on a clock that the test
 * moves.  Voters choose one of two options.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_GATEWAYS_H
#define KALPIS_TESTS_UNIT_LIB_GATEWAYS_H

#include "tests/unit/lib/townport.h"   /* simulated nodes that answer a kiosk */
#include "voter-client/gateway/api.h"

#define GATEWAYS_ORIGIN "https://vote.example.org"
enum { GATEWAYS_VOTERS = 192, GATEWAYS_NUMBER = 7, GATEWAYS_CLOSES = 29000100 };

struct gateways {
	struct town town;   /* town: an election in memory */
	struct townport port;
	struct keyfile *key;
	char folder[512];
	struct gateway *gateway;     /* NULL while it is down */
	uint64_t now_ms;
	uint8_t answer[1 << 16];     /* of the last request, followed by a NUL */
	size_t answer_len;
};

/* An election in enrolment, with one device of this label.  The gateway is down. */
void gateways_make(struct gateways *g, const char *name, const char *label);   /* name: of folder */
void gateways_make_finishing(struct gateways *g, const char *name, const char *label,
                             unsigned int finish_minutes);
void gateways_free(struct gateways *g);
/* Start it, and let it read the chain. */
void gateways_up(struct gateways *g);
/* As if it were killed: nothing more is written. */
void gateways_down(struct gateways *g);
void gateways_run(struct gateways *g, uint32_t ms);   /* lets this much time pass */

/* Returns the HTTP status. */
unsigned int gateways_ask(struct gateways *g, enum api_endpoint endpoint, const void *body,
                          size_t len);
struct town_tx gateways_ballot(struct gateways *g, uint32_t voter);
struct ballot gateways_decode(const struct gateways *g, const struct town_tx *ballot);
/* The Opening of a ballot under a name of 32 equal bytes, signed by this voter. */
struct town_tx gateways_opening(struct gateways *g, const struct town_tx *ballot, uint8_t name,
                                uint32_t signer);

#endif
