/*
 * printer_conf.h: this machine's kiosk configuration files, and the printer that they name.
 *
 * The printer is saved in a drop-in file, kiosk.d/printer.ini, which is read after kiosk.ini, so
 * that the user's own file is never edited.
 */
#ifndef KALPIS_KIOSK_PRINTER_CONF_H
#define KALPIS_KIOSK_PRINTER_CONF_H

#include "common/base/fault.h"
#include "common/base/limits.h"
#include "voter-client/kiosk/printer/printer.h"

#include <stdbool.h>
#include <stddef.h>

enum { PRINTER_CONFS_MAX = 16 };

struct printer_confs {
	size_t len;
	char path[PRINTER_CONFS_MAX][LIMIT_PATH_BYTES];
};

/*
 * Finds the file `named` or, if that is NULL, all of these: kiosk.ini in the current folder, the
 * service's kiosk.ini, and the files that `stick` wrote under `home`.  ST_NOT_FOUND if there is
 * none.
 */
MUST_USE enum status printer_confs_find(struct printer_confs *out, const char *named,
                                        const char *home, struct fault *fault);
/* Saves the printer for the configuration file `path`.  ST_CONFLICT if another drop-in file
 * overrides it. */
MUST_USE enum status printer_conf_write(const char *path, const struct printer_config *c,
                                        struct fault *fault);
/*
 * Finds the printer that `path` names or, failing that, one from another configuration on this
 * machine.  `home` is as for printer_confs_find, and out->device points into `device`.  Returns
 * false if there is none.  Another configuration's test of the cutter holds only with
 * is_same_meeting, because another printer may have been plugged into that port since.
 */
bool printer_conf_known(struct printer_config *out, char device[static LIMIT_PATH_BYTES],
                        const char *path, const char *home, bool is_same_meeting);

#endif
