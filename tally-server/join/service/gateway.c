/*
 * gateway.c: keeps a joined gateway running, and sends its late report (service_impl.h).
 */
#include "tally-server/join/service/service_impl.h"

#include "common/base/clock.h"
#include "common/base/subprocess.h"
#include "common/net/isolate.h"
#include "tally-server/join/next.h"

#include <signal.h>

/* A gateway's failure is reported until it has survived a start.  After the close, it may write a
 * late report at any time. */
uint64_t service_tend_gateway(struct service *v)
{
	if (clock_mono_ms() < v->server_rests_ms)
		return v->server_rests_ms;
	if (v->server != 0)
		v->server_trouble.st = ST_OK;
	if (v->server != 0 && v->now->workspace.has_chain &&
	    v->now->workspace.params->phase == PHASE_CLOSED)
		return clock_mono_ms() +
		       (snapshot_send_report(v->now, next_machine_config(v->now).text,
		                             next_machine_number(v->now), &v->server_trouble) == ST_OK ?
		            FOLLOW_UP_MS :
		            RESTART_MS);
	if (v->server != 0 || !next_is_admitted(v->now))
		return UINT64_MAX;
	if (isolate_children() != ST_OK ||
	    subprocess_start(&v->server, &(struct subprocess){
										 .argv = ARGV("voter-gateway", "--config",
	                                                  next_machine_config(v->now).text),
										 .is_sibling = true,
										 .group = SUBPROCESS_OWN_GROUP,
										 .orphan_signal = SIGTERM,
									 }) != ST_OK)
		(void)member_not_started("voter-gateway", ST_IO, &v->server_trouble);
	return v->server_rests_ms = clock_mono_ms() + RESTART_MS;
}
