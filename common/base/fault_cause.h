/*
 * fault_cause.h: keeps the cause of a failed system call, such as a full disk, in a fault.
 *
 * For ST_IO, fault_set and fault_reason consult errno.  If it names a cause, that becomes the start
 * of the fault's `why`, and its remedy becomes `next`, whatever fault_next says afterwards.  So
 * preserve errno while cleaning up, and clear it to give advice of your own.
 */
#ifndef KALPIS_BASE_FAULT_CAUSE_H
#define KALPIS_BASE_FAULT_CAUSE_H

#include "common/base/fault.h"

/* The translated remedy for st and the present errno, or NULL if there is no specific one. */
const char *fault_remedy(enum status st);

#endif
