/*
 * signed_address.h: compares the server's settings with the addresses that its elections have
 * signed. Voting links and cards work only at those.
 */
#ifndef KALPIS_SUPERVISOR_SIGNED_ADDRESS_H
#define KALPIS_SUPERVISOR_SIGNED_ADDRESS_H

#include "tally-server/hosted/supervisor/settings.h"

/* Sets `origin` to the election's address at this server. ST_EXISTS: the settings give another.
 * ST_NOT_FOUND: none is signed yet, or this server holds only rehearsals; `origin` is then the one
 * from the settings. */
MUST_USE enum status signed_address_check(char origin[static SETTINGS_ORIGIN_BYTES],
                                          const struct settings *s, const struct dir *election,
                                          const char *name, struct fault *fault);
/* Checks all running elections in `home`. ST_NOT_FOUND: none has a signed address. */
MUST_USE enum status signed_address_check_all(const struct settings *s, const struct dir *home,
                                              struct fault *fault);

#endif
