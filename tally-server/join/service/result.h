/*
 * result.h: keeps an official's result folder up to date (result_folder.h), without holding up the
 * service.
 */
#ifndef KALPIS_JOIN_SERVICE_RESULT_H
#define KALPIS_JOIN_SERVICE_RESULT_H

#include "tally-server/join/snapshot.h"

/* Returns when it wants to be called again, by clock_mono_ms, or UINT64_MAX.  The caller reaps the
 * children that it starts. */
uint64_t service_tend_result(const struct snapshot *s);
/* Saves it once more, in a child that may outlive the service. */
void service_save_result(const struct snapshot *s);

#endif
