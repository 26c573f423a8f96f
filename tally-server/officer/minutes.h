/*
 * minutes.h: a file that records why the officer proposed a step although its checklist had a red
 * line.
 */
#ifndef KALPIS_OFFICER_MINUTES_H
#define KALPIS_OFFICER_MINUTES_H

#include "common/base/fault.h"
#include "common/define/manifest.h"
#include "common/office/ready.h"

enum { MINUTES_REASON_MAX = 1000 };

/* Appends the time, the election, the step, the red lines of the checklist and the reason. */
MUST_USE enum status minutes_append(const char *path, const struct ready *r,
                                    const struct manifest *m, enum tx_type step,
                                    const char *reason, struct fault *fault);

#endif
