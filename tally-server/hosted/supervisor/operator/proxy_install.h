/*
 * proxy_install.h: adds the server's site to Debian's nginx or Apache, if the operator agrees.
 */
#ifndef KALPIS_OPERATOR_PROXY_INSTALL_H
#define KALPIS_OPERATOR_PROXY_INSTALL_H

#include "tally-server/hosted/election/system/rollback.h"
#include "tally-server/hosted/supervisor/settings.h"

/* Prints the proxy's configuration, and asks the operator to add it. */
void proxy_install_explain(const struct settings *s);
/* The same, but offers to add it if the proxy runs on this machine. The proxy is reloaded only
 * after it has accepted the site. Needs root. */
MUST_USE enum status proxy_install_offer(struct rollback *r, const struct settings *s,
                                         struct fault *fault);

#endif
