/*
 * image.h: the lock and the log of a voting machine that runs from the bootable drive
 * (docs/run/drive.md).
 */
#ifndef KALPIS_DESK_IMAGE_H
#define KALPIS_DESK_IMAGE_H

#include "common/base/fault.h"
#include "common/base/limits.h"

/* The lock is a file that names the configuration of a kiosk that was started.  While it exists,
 * also after a restart, the menu runs nothing but `voter-client unlock`. */
MUST_USE enum status image_lock(const char *config, struct fault *fault);
MUST_USE enum status image_unlock(struct fault *fault);
bool image_is_locked(void);
MUST_USE enum status image_locked_config(char config[static LIMIT_PATH_BYTES], struct fault *fault);

/* Opens the kiosk's log on the drive for appending.  Returns -1 on any other computer. */
int image_open_log(void);

#endif
