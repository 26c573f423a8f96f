/*
 * discover.h: the printers that voter-printer finds on this machine.
 *
 * Invariant: printers that answer come first, in the order in which they were found.
 */
#ifndef KALPIS_PRINTER_DISCOVER_H
#define KALPIS_PRINTER_DISCOVER_H

#include "common/base/limits.h"
#include "crypto/status.h"

#include <stdbool.h>
#include <stddef.h>

enum { DISCOVER_MAX = 32, DISCOVER_DEVICE_BYTES = 160 };

enum discover_how { DISCOVER_ANSWERS, DISCOVER_SILENT, DISCOVER_DENIED, DISCOVER_BUSY };

struct discover_found {
	char device[DISCOVER_DEVICE_BYTES];   /* as kiosk.ini names it */
	unsigned int speed;               /* of a serial line */
	enum discover_how how;            /* the result of probing it */
};

struct discover {
	size_t len;
	size_t answer;                    /* how many of them answer */
	struct discover_found found[DISCOVER_MAX];
};

/* `devices` is the folder of device files, or NULL for /dev.  ST_NOT_FOUND if voter-printer is not
 * installed. */
MUST_USE enum status discover_printers(struct discover *out, const char *devices);

#endif
