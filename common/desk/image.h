/*
 * image.h: what the workflows do differently on the bootable image, which has no desktop, file
 * manager or shell (docs/run/drive.md).
 *
 * The image's menu sets KALPIS_IMAGE to a program that lets the user choose from the USB drives
 * (tally-server/image/menu/drives.py).  Each function that runs it returns ST_AGAIN if the user
 * goes back.
 */
#ifndef KALPIS_DESK_IMAGE_H
#define KALPIS_DESK_IMAGE_H

#include "common/base/subprocess.h"
#include "common/desk/talk.h"

#define IMAGE_VARIABLE "KALPIS_IMAGE"

enum { IMAGE_PATHS = 4 };

bool image_is_running(void);

MUST_USE enum status image_choose_spreadsheet(char path[static TALK_LINE]);
MUST_USE enum status image_choose_drive(char path[static LIMIT_PATH_BYTES]);
/* Copies files and folders into a new folder on a drive, which is named after `title`, and writes a
 * sentence that says so.  `paths` has at most IMAGE_PATHS entries before its NULL. */
MUST_USE enum status image_save(char sentence[static TALK_LINE], const char *title,
                                const char *const *paths);

/* The lock is a file that names the configuration of a kiosk that was started.  While it exists,
 * also after a restart, the menu runs nothing but `voter-client unlock`. */
MUST_USE enum status image_lock(const char *config, struct fault *fault);
MUST_USE enum status image_unlock(struct fault *fault);
bool image_is_locked(void);
MUST_USE enum status image_locked_config(char config[static LIMIT_PATH_BYTES], struct fault *fault);

#endif
