/*
 * home.h: the home folder of an online election: its owner, its lock, and the use of root.
 *
 * A process that root started runs as the folder's owner. It keeps root as its saved user id only
 * while it may have to open the organiser's files or configure Caddy and systemd.
 */
#ifndef KALPIS_HOST_SYSTEM_HOME_H
#define KALPIS_HOST_SYSTEM_HOME_H

#include "tally-server/hosted/election/base/layout.h"

/* Creates the folder and its subfolders if necessary, and switches to its owner. */
MUST_USE enum status home_attach(struct election_dir *out, const char *path, struct fault *fault);
MUST_USE enum status home_make_folders(const struct election_dir *dir, struct fault *fault);
/* Takes the election's lock, and waits up to two minutes while the service or a command holds it.
 * ST_AGAIN: it is still held. Release it with file_unlock. */
MUST_USE enum status home_lock(const struct election_dir *dir, int *lock, struct fault *fault);

/* If root runs this process and another user owns the folder, switches to that user. */
MUST_USE enum status home_become_owner(const struct dir *home, struct fault *fault);
/* Switches to root and back.  Does nothing if the process has no saved root. */
void home_as_root(bool is_root);
/* Gives up root permanently. */
void home_drop_root(void);
/* Reads a file with the rights of whoever ran the command, so path must come from that person and
 * never from the home folder.  The caller frees *out. */
MUST_USE enum status home_read_input(uint8_t **out, size_t *len, const char *path, size_t max,
                                     struct fault *fault);

#endif
