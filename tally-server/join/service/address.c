/*
 * address.c: follows a change of this host's own address (service_impl.h).
 */
#include "tally-server/join/service/service_impl.h"

#include "common/base/clock.h"
#include "common/net/ports.h"
#include "tally-server/join/nearby/own_address.h"

#include <stdio.h>
#include <string.h>

enum { CHECK_MS = 2000 };

uint64_t service_tend_address(struct service *v, struct member *m)
{
	const uint64_t now_ms = clock_mono_ms();
	struct member moved;

	if (m->slot >= SLOT_HOSTS || m->has_given_address || ports_loopback(m->address.host) != NULL)
		return UINT64_MAX;
	if (now_ms < v->address_at_ms)
		return v->address_at_ms;
	v->address_at_ms = now_ms + CHECK_MS;
	/* The user may just have given an address in the terminal. */
	if (member_load(&moved, m->dir) != ST_OK || moved.has_given_address)
		return v->address_at_ms;
	own_address_now(moved.address.host, m, &v->now->report);
	if (strcmp(moved.address.host, m->address.host) != 0 && member_save(&moved, NULL) == ST_OK) {
		(void)fprintf(stderr, "This computer's address is now %s.\n", moved.address.host);
		m->address = moved.address; /* saving has caused a refresh, which publishes it */
		service_stop_exchange(v);
	}
	return v->address_at_ms;
}
