/*
 * own_address.c: compares a host's address with its interfaces and routes (own_address.h).
 */
#include "tally-server/join/nearby/own_address.h"

#include "common/desk/network.h"
#include "tally-server/join/exchange/exchange.h"

#include <stdio.h>
#include <string.h>

static void set(char out[static ADDRESS_HOST_MAX + 1], const char *host)
{
	(void)snprintf(out, ADDRESS_HOST_MAX + 1, "%s", host);
}

void own_address_first(char out[static ADDRESS_HOST_MAX + 1])
{
	struct network_interface all[NETWORK_INTERFACES];

	set(out, network_list(all) > 0 ? all[0].host : "127.0.0.1");
}

/* Names are left out, because resolving one can take many seconds. */
static bool find_source(char out[static ADDRESS_HOST_MAX + 1], const struct address *to)
{
	if (!network_is_numeric(to->host) || network_has(to->host))
		return false;
	probe_own_host(out, to);
	return network_has(out);
}

void own_address_now(char out[static ADDRESS_HOST_MAX + 1], const struct member *m,
                     const struct exchange_report *report)
{
	struct network_interface all[NETWORK_INTERFACES];
	char source[ADDRESS_HOST_MAX + 1], best[ADDRESS_HOST_MAX + 1] = "";
	struct address reached;

	set(out, m->address.host);
	for (unsigned int slot = SLOT_HOSTS; slot-- > 0;) {
		if (!report_reached(&reached, report, slot) || !find_source(source, &reached))
			continue;
		if (strcmp(source, m->address.host) == 0)
			return;
		set(best, source);
	}
	if (best[0] != '\0')
		set(out, best);
	else if (network_has(m->address.host))
		return;
	else if (find_source(source, &m->organiser_address))
		set(out, source);
	else if (network_list(all) > 0)
		set(out, all[0].host);
}
