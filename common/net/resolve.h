/*
 * resolve.h: names of hosts to addresses, without making anybody wait.
 *
 * A numeric host is known at once.  A name is looked up by a thread of its own, because the
 * resolver of the system may take many seconds; until it has answered there are no addresses.
 *
 * Invariant: a lookup that is still under way when its owner leaves frees the object itself.
 */
#ifndef KALPIS_NET_RESOLVE_H
#define KALPIS_NET_RESOLVE_H

#include "common/net/lookup.h"
#include "crypto/status.h"

#include <stddef.h>
#include <stdint.h>

struct resolve;

/* host as in struct address.  Starts the first lookup.  ST_NO_MEMORY. */
MUST_USE enum status resolve_open(struct resolve **out, const char *host, uint16_t port);
void resolve_close(struct resolve *r);

/* Copy what is known and passes the address filter, if that is on (address_filter.h); 0 when
 * nothing does.  Any thread. */
size_t resolve_get(struct resolve *r, struct lookup_result out[static LOOKUP_MAX]);

/* Look the name up again, unless that is under way or the host is numeric and cannot have moved. */
void resolve_again(struct resolve *r);

#endif
