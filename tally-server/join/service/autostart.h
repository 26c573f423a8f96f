/*
 * autostart.h: runs a member's service as a systemd user unit with lingering, so that it and its
 * node survive logging out, and start again with the computer.
 *
 * Invariant: the unit does not start once its folder has been deleted, or once the election is over
 * and no further vote is under way.
 */
#ifndef KALPIS_JOIN_SERVICE_AUTOSTART_H
#define KALPIS_JOIN_SERVICE_AUTOSTART_H

#include "tally-server/join/snapshot.h"

/* Was this computer booted with systemd? */
bool autostart_has_systemd(void);
/* Is this folder lost when the computer is switched off? */
bool autostart_is_in_ram(const char *folder);

/* Installs the unit in place of any earlier vote's, and starts it.  If that is not possible, leaves
 * nothing installed and returns false. */
bool autostart_install(const struct member *m);
/* Removes any unit of this or an earlier vote, and ends the lingering that only such units needed.
 * Stops nothing. */
void autostart_remove(const struct member *m);
/* Will the service run while its user is logged out? */
bool autostart_is_active(const struct member *m);
/* For the service: notes whether the unit is still needed. */
void autostart_follow(const struct snapshot *s);

#endif
