/*
 * move_on.c: hands a member over to the service of the next vote (service_impl.h).
 */
#include "common/base/clock.h"
#include "common/base/file.h"
#include "common/transport/network/votes.h"
#include "tally-server/join/further/move.h"
#include "tally-server/join/service/autostart.h"
#include "tally-server/join/service/service.h"
#include "tally-server/join/service/service_impl.h"

/* Time for the other members, the kiosks and the public page to get the last block. */
enum { FAREWELL_MS = 2000 };

uint64_t service_tend_move(struct service *v)
{
	if (v->move_at_ms == 0 && v->trouble.st == ST_OK && move_is_due(v->now))
		v->move_at_ms = clock_mono_ms() + (v->member->slot < SLOT_HOSTS ? FAREWELL_MS : 0);
	return v->move_at_ms == 0 || v->trouble.st != ST_OK ? UINT64_MAX : v->move_at_ms;
}

static bool is_stopped(const struct member *m)
{
	return file_is_there(member_path(m, MEMBER_STOP).text);
}

enum status service_hand_over(const struct member *m, struct fault *fault)
{
	struct member later = *m;
	enum status st = ST_OK;

	if (!is_stopped(m) && votes_follow(&later) && !is_stopped(&later))
		st = service_start(&later, fault);
	autostart_remove(m);
	return st;
}

enum status service_move(const struct snapshot *s, struct fault *fault)
{
	const struct member *m = s->member;
	struct member later;
	enum status st = slot_is_trustee(m->slot) ? service_stop_node(m, fault) : ST_OK;

	if (st != ST_OK || (st = move_prepare(&later, s, fault)) != ST_OK ||
	    (st = member_save(&later, fault)) != ST_OK)
		return st;
	(void)!member_update(member_path(m, MEMBER_OUT "/moved-on").text, "", 0); /* wakes the window */
	st = service_hand_over(m, fault);
	service_save_result(s);
	return st;
}
