/*
 * mail_provider.h: the sending limits that common providers publish. docs/run/mail.md has the
 * sources.
 */
#ifndef KALPIS_HOST_MAIL_MAIL_PROVIDER_H
#define KALPIS_HOST_MAIL_MAIL_PROVIDER_H

#include "tally-server/hosted/election/mail/throttle.h"

struct mail_provider {
	const char *hosts, *senders;     /* patterns for fnmatch */
	struct throttle_limits limits;   /* those that an account usually has */
	unsigned int connections;        /* at once; 0: no limit */
	const char *advice;              /* untranslated */
};

/* Takes NAME or NAME:PORT, and the sender. Unknown servers share an entry without limits. */
const struct mail_provider *mail_provider_of(const char *server, const char *from);
bool mail_provider_allows(const struct mail_provider *p, const struct throttle_limits *limits,
                          unsigned int connections);
/* Tells the user about the provider's limits. */
void mail_provider_advise(const struct mail_provider *p);
/* Warns the user if these settings exceed them. `remedy` says where to change the settings. */
void mail_provider_check(const struct mail_provider *p, const struct throttle_limits *limits,
                         unsigned int connections, const char *remedy);

#endif
