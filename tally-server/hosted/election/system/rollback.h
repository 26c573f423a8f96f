/*
 * rollback.h: records a setup's changes to files and systemd units, so that it can undo them.
 *
 * The record is in memory. Every function needs the rights for the change, which are normally
 * root's. Names are borrowed, and must stay valid until rollback_end.
 */
#ifndef KALPIS_HOST_SYSTEM_ROLLBACK_H
#define KALPIS_HOST_SYSTEM_ROLLBACK_H

#include "common/base/fault.h"

#include <stdbool.h>
#include <stdint.h>
#include <sys/stat.h>

enum { ROLLBACK_FILES_MAX = 24, ROLLBACK_UNITS_MAX = 8 };

/* All zeros: nothing has changed. */
struct rollback {
	size_t file_count, unit_count;
	struct rollback_file {
		const char *path;
		uint8_t *bytes;   /* NULL: it did not exist */
		size_t len;
		struct stat info;
	} file[ROLLBACK_FILES_MAX];
	struct rollback_unit {
		const char *name;
		const char *refresh;   /* "restart" or "reload" if it has read the new files, or NULL */
		bool was_enabled, was_active;
	} unit[ROLLBACK_UNITS_MAX];
};

/* Call this before a file is created or changed. */
MUST_USE enum status rollback_keep(struct rollback *r, const char *path, struct fault *fault);
/* Runs `systemctl VERB UNIT`. The verb is enable, disable, start, stop, restart or reload. */
MUST_USE enum status rollback_systemctl(struct rollback *r, const char *verb, const char *unit,
                                        struct fault *fault);
/* Disables and stops a unit. */
MUST_USE enum status rollback_retire(struct rollback *r, const char *unit, struct fault *fault);
/* Empties the record. If must_undo, first restores the files and then the units; whatever cannot be
 * restored is printed, and the result is then false. */
bool rollback_end(struct rollback *r, bool must_undo);

#endif
