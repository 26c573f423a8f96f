/*
 * site_check.h: checks of the server's ports, certificate, names and public address. None changes
 * anything. Those that need root use home_as_root.
 */
#ifndef KALPIS_OPERATOR_SITE_CHECK_H
#define KALPIS_OPERATOR_SITE_CHECK_H

#include "tally-server/hosted/election/system/listeners.h"
#include "tally-server/hosted/supervisor/settings.h"

bool site_check_is_running(const struct dir *home);
/* Checks that the server is running and, under systemd, that all of it runs. */
MUST_USE enum status site_check_services(const struct settings *s, struct fault *fault);
/* Returns the command that makes the server start at boot, or NULL if none is needed. */
const char *site_check_boot(const struct settings *s);
/* Finds a file in `home` whose owner could explain a failure, as after a copy or an edit by root.
 * The server may not need that file, so this is no test of its health. fault is not NULL. */
MUST_USE enum status site_check_owners(const struct dir *home, struct fault *fault);
/* Another program that has a port which these settings need, if there is one. For an installed
 * server or a container. */
struct listener site_check_rival(const struct settings *s);
/* Fails if there is such a program. */
MUST_USE enum status site_check_ports(const struct settings *s, struct fault *fault);
/* Checks that host names under the server's domain resolve in DNS: any name, or those of the list.
 * A domain under localhost passes without a lookup. */
MUST_USE enum status site_check_dns(const struct settings *s, struct fault *fault);
/* Checks that Caddy's user can read the key of the certificate, if any, and that this has the
 * names of any list. */
MUST_USE enum status site_check_certificate(const struct settings *s, struct fault *fault);
/* Checks that the proxy has what it needs for TLS. If it runs on this machine, its certificate must
 * cover the domain and match its key. */
MUST_USE enum status site_check_proxy_tls(const struct settings *s, bool is_installed,
                                          struct fault *fault);
/* Checks that this very server answers at the console's address, and that a client cannot choose
 * the address that the server sees (ST_CONFIG if it can). If is_direct, connects to loopback
 * whatever the DNS says. */
MUST_USE enum status site_check_console(const struct settings *s, bool is_direct,
                                        struct fault *fault);

#endif
