/*
 * usb_impl.h: internal declarations of the files that synchronise the USB drive with the
 * laptop's copy.
 */
#ifndef KALPIS_USB_IMPL_H
#define KALPIS_USB_IMPL_H

#include "common/base/file_copy.h"
#include "common/transport/usb/usb_drive.h"

/* A file found on disk: a workflow file or an archive, possibly of another election. */
struct usb_location {
	char *path;    /* owned */
	bool on_drive; /* on the USB drive, rather than the laptop */
	bool is_ours;  /* a workflow file of this election */
	size_t item;   /* index into items; FILE_SET_NONE if superseded or not ours */
};

/* Appends f to s->files, with a copy of path. */
MUST_USE enum status usb_list_file(struct file_set *s, struct usb_location f, const char *path);

/* Checks that the file's contents after the first `skip` bytes equal `from`.  ST_IO if they
 * differ. */
MUST_USE enum status usb_read_back(const char *path, size_t skip,
                                   const struct file_copy_source *from);

/* --- files not yet on the drive (usb_unsynced.c) ------------------------------------------- */

MUST_USE enum status usb_unsynced_read(struct file_set *s);
/* Is this complete, encoded workflow file on the list of files not yet written to the drive? */
bool usb_is_unsynced(const struct file_set *s, const uint8_t *item, size_t len);
/* Saves the list in the laptop's copy. */
MUST_USE enum status usb_unsynced_write(const struct file_set *s);
/* Clears the list, once all files have been written to the drive. */
void usb_unsynced_end(struct file_set *s);

/* --- archives split into pieces (usb_parts.c) ---------------------------------------------- */

bool usb_part_is(const void *bytes, size_t len); /* do these bytes begin such a piece? */
MUST_USE enum status usb_part_take(struct file_set *s, const char *path);
/* Reassembles on the laptop each archive that has all its pieces and is not already known. */
MUST_USE enum status usb_parts_join(struct file_set *s);
/* Writes an archive in pieces, skipping those that are already on the drive. */
MUST_USE enum status usb_parts_write(struct file_set *s, const char *folder,
                                     const struct chain_copy *chain,
                                     const struct file_copy_source *archive);
/* Deletes the pieces of this election's older archives. */
void usb_parts_remove(const struct file_set *s, const struct chain_copy *chain);
void usb_parts_free(struct file_set *s);

#endif
