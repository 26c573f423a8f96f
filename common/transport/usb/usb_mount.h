/*
 * usb_mount.h: locates the election's USB drive.
 */
#ifndef KALPIS_USB_MOUNT_H
#define KALPIS_USB_MOUNT_H

#include "common/base/fault.h"
#include "common/base/limits.h"

#include <stdint.h>

#define MOUNTS "/proc/self/mountinfo"
#define USB_MOUNT_DEVICES "/sys/class/block"

enum { USB_MOUNT_DEVICE = 32 };   /* buffer size for a device's path */

/*
 * Finds the drive mounted under /media or /run/media that contains `folder`.  If none does, finds
 * the only drive that has none of the folders in the NULL-terminated list not_with.  mounts is
 * normally MOUNTS.  Returns ST_NOT_FOUND if no drive qualifies, and ST_CONFLICT if several do.
 */
MUST_USE enum status usb_mount_find(char out[static LIMIT_PATH_BYTES], const char *mounts,
                                    const char *folder, const char *const *not_with);

/* Calls usb_mount_find for this computer.  If it finds nothing, tries to mount a plugged-in
 * drive. */
MUST_USE enum status usb_mount_look(char out[static LIMIT_PATH_BYTES], const char *folder,
                                    const char *const *not_with);
/* Like usb_mount_look, but prints the message `what` and waits for the drive.  Returns ST_DENIED if
 * the user interrupts. */
MUST_USE enum status usb_mount_wait(char out[static LIMIT_PATH_BYTES], const char *folder,
                                    const char *const *not_with, const char *what);

/*
 * Waits until the drive has been unplugged, and then either it or another drive is plugged in.
 * medium is the drive's path, or NULL to search for it.  Returns ST_TIMEOUT at until_ms, as
 * measured by clock_mono_ms.
 */
MUST_USE enum status usb_mount_return(const char *medium, const char *folder,
                                      const char *const *not_with, uint64_t until_ms);

/* Mounting a drive that is plugged in (usb_mount_open.c). */

/* Finds the first unmounted partition of a removable disk, such as "/dev/sdb1".  sys is normally
 * USB_MOUNT_DEVICES.  Returns ST_NOT_FOUND if there is none. */
MUST_USE enum status usb_mount_closed(char out[static USB_MOUNT_DEVICE], const char *mounts,
                                      const char *sys);
/* Mounts the device with udisksctl.  Returns ST_NOT_FOUND if that is not installed or fails. */
MUST_USE enum status usb_mount_open(const char *device);

#endif
