/*
 * mailer.h: `kalpis-host mailer`, which sends the mails about a draft's nominations.
 */
#ifndef KALPIS_HOST_ONLINE_NOMINATIONS_MAILER_H
#define KALPIS_HOST_ONLINE_NOMINATIONS_MAILER_H

/* Returns the exit code. */
int run_mailer(void);

#endif
