/*
 * online_finish.h: the time that voters online have to finish a ballot after the close
 * (remote.md 3.7). Gateways, `kalpis vote` and the written rules all take it from here.
 */
#ifndef KALPIS_DEFINE_ONLINE_FINISH_H
#define KALPIS_DEFINE_ONLINE_FINISH_H

#include "common/define/manifest.h"

/* One minute less than the nodes allow, so that a gateway can deliver its last ballot and its
 * report in time. */
static inline uint32_t online_finish_minutes(const struct manifest *m)
{
	return manifest_keeps_hours(m) && m->day.finish_minutes > 0 ? m->day.finish_minutes - 1 : 0;
}

#endif
