/*
 * trial.h: the setup's test of the settings under [bounces].
 */
#ifndef KALPIS_SUPERVISOR_BOUNCES_TRIAL_H
#define KALPIS_SUPERVISOR_BOUNCES_TRIAL_H

#include "tally-server/hosted/supervisor/settings.h"

/* Mails an address that does not exist, and waits up to three minutes for the bounce. If bounces
 * are off, it does nothing. */
MUST_USE enum status trial_run(const struct settings *s, struct fault *fault);
/* If bounces are off, says how to turn them on. */
void trial_offer(const struct settings *s);

#endif
