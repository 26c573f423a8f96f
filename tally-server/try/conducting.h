/*
 * conducting.h: runs the conductor in a child process, because its steps block while the view must
 * stay live. The child exits with 0 once the result is verified and published.
 */
#ifndef KALPIS_TRY_CONDUCTING_H
#define KALPIS_TRY_CONDUCTING_H

#include "tally-server/try/trial.h"

#include <stdatomic.h>

/* Memory that both processes share. */
struct trial_control {
	atomic_uint contact;          /* a running node */
	atomic_bool has_quorum;
	atomic_bool must_close;
	atomic_uint may_decrypt;      /* a trustee_set */
	struct fault fault;           /* valid once the child has failed */
};

/* Sets t->control and t->conductor. Call it before this process has threads. */
MUST_USE enum status conducting_start(struct trial *t, struct fault *fault);

#endif
