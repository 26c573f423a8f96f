/*
 * database.h: replaces the server's database with one from the backup, and sets the old one aside
 * (docs/spec/server-backup.md).
 */
#ifndef KALPIS_OPERATOR_DATABASE_H
#define KALPIS_OPERATOR_DATABASE_H

#include "tally-server/hosted/supervisor/operator/parts.h"

/* Checks the database in `unpacked`, and names each election in `home` that is newer than it. With
 * is_undo, ST_DENIED refuses to lose such an election. */
MUST_USE enum status database_prepare(const struct dir *unpacked, const struct dir *home,
                                      bool is_undo, struct fault *fault);
/* Sets the database of `home` aside, if it has one, and moves the prepared one in. The caller must
 * not be connected to either. */
MUST_USE enum status database_replace(const struct dir *unpacked, const struct dir *home,
                                      const struct parts *p, struct fault *fault);

#endif
