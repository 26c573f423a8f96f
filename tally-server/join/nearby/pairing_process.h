/*
 * pairing_process.h: the confined process that has the sockets while computers pair, and the
 * messages through which the terminal directs it.  It ends when the terminal closes the connection.
 */
#ifndef KALPIS_JOIN_NEARBY_PAIRING_PROCESS_H
#define KALPIS_JOIN_NEARBY_PAIRING_PROCESS_H

#include "common/transport/network/member.h"
#include "tally-server/join/nearby/datagram.h"
#include "tally-server/join/nearby/pairing.h"

enum { PAIRING_FD = 3, PAIRING_OFFERS = 8 };

enum pairing_order_kind {
	PAIRING_ORDER_OFFER,  /* the organiser's first: broadcast `offer`, and accept newcomers */
	PAIRING_ORDER_CHOOSE, /* her later ones: see pairing_choose */
	PAIRING_ORDER_END,    /* her last: tell those who still wait */
	PAIRING_ORDER_LIST,   /* a newcomer's: listen for offers */
	PAIRING_ORDER_CONNECT /* the same: pair with the address in `offer`.  It has two replies */
};

struct pairing_order {
	enum pairing_order_kind kind;
	struct datagram offer;
	uint32_t first;
	uint8_t secret[INVITATION_SECRET_BYTES];
};

/* How far a newcomer has come. */
enum pairing_progress {
	PAIRING_HAS_NOTHING, /* the name is unknown, or no network of this computer leads there */
	PAIRING_HAS_ROUTE,
	PAIRING_HAS_KEY /* a computer that runs Kalpis has answered there */
};

/* The terminal checks what it uses of this. */
struct pairing_reply {
	int32_t st;            /* enum status.  ST_TIMEOUT: the other computer does not answer */
	uint8_t has_no_nonces; /* CHOOSE: further newcomers are refused */
	uint32_t last;         /* CHOOSE */
	uint8_t progress;      /* CONNECT: enum pairing_progress */
	struct {
		uint8_t bytes[DATAGRAM_BYTES];
		uint32_t len;
	} offer[PAIRING_OFFERS];                 /* LIST */
	struct pairing_run run;                  /* CONNECT, first reply */
	uint8_t secret[INVITATION_SECRET_BYTES]; /* CONNECT, second reply */
};

/* The process itself.  m is the organiser, or NULL for a newcomer. */
MUST_USE enum status pairing_serve(const struct member *m, struct fault *fault);

#endif
