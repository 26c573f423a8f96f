/*
 * usb_drive.h: synchronises a file set with the folder `kalpis` on a USB drive, and with the
 * laptop's copy.
 *
 * Both copies are read and merged, so any drive with enough space can replace a lost one, and an
 * outdated drive does no harm.  Files are identified by content, not by name.  USB file systems
 * have no journal, so a new file is written, synced and read back before the old one is deleted.
 *
 * Invariant: only workflow files and archives of this election are ever deleted, and never a file
 * that appeared after usb_read.
 */
#ifndef KALPIS_USB_DRIVE_H
#define KALPIS_USB_DRIVE_H

#include "common/desk/file_set.h"

#define USB_WAITING_FOLDER "2-waiting"

/* Lists the elections that have a list of people in this folder.  Returns how many (at most
 * WORKFLOWS_MAX), or 0 if the folder is missing. */
size_t usb_workflows(uint8_t workflows[static WORKFLOWS_MAX][WORKFLOW_ID_BYTES],
                     const char *folder);

/* Reads both copies of one election.  Either folder may be missing.  Call file_set_free even after
 * a failure. */
MUST_USE enum status usb_read(struct file_set *s, const char *folder, const char *store,
                              const uint8_t workflow_id[static WORKFLOW_ID_BYTES],
                              struct fault *fault);

/*
 * Writes the merged state to the laptop's copy and then to the drive.  chain is the newest archive,
 * or NULL if there is none yet.  people is used for file names.
 */
MUST_USE enum status usb_write(struct file_set *s, const struct people *people,
                               const struct chain_copy *chain, struct fault *fault);
/* Copies the archive to the laptop and updates chain->path, so that the drive can be unplugged. */
MUST_USE enum status usb_keep(struct file_set *s, struct chain_copy *chain);
/* Is the drive outdated?  It is if it lacks a current workflow file that has been on a drive
 * before, or if it has archives and all are shorter than chain.  chain is the newest archive, or
 * NULL. */
bool usb_is_older(const struct file_set *s, const struct chain_copy *chain);
/* Switches to the drive at folder, which may be the same one again, and reads its files.  They are
 * assumed to be no newer than what s already holds.  "" means no drive. */
MUST_USE enum status usb_move(struct file_set *s, const char *folder);

#endif
