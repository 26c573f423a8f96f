/*
 * stick_impl.h: internal declarations shared by stick*.c, which synchronise the USB drive with the
 * laptop's copy.
 */
#ifndef KALPIS_DESK_STICK_IMPL_H
#define KALPIS_DESK_STICK_IMPL_H

#include "common/desk/stick.h"
#include "common/desk/usb_copy.h"

#define STICK_NONE SIZE_MAX

/* A file found on disk: a workflow file or an archive, possibly of another election. */
struct stick_file {
	char *path;                  /* owned */
	bool on_stick;               /* on the USB drive, rather than the laptop */
	bool is_ours;                /* a workflow file of this election */
	size_t item;                  /* index into items; STICK_NONE if superseded or not ours */
};

/* Appends f to s->files, with a copy of path. */
MUST_USE enum status stick_list_file(struct stick *s, struct stick_file f, const char *path);

/* Checks that the file's contents after the first `skip` bytes equal `from`.  ST_IO if they
 * differ. */
MUST_USE enum status stick_read_back(const char *path, size_t skip,
                                     const struct usb_copy_source *from);

/* --- files not yet on the drive (stick_unsynced.c) ------------------------------------------- */

MUST_USE enum status stick_unsynced_read(struct stick *s);
/* Is this complete, encoded workflow file on the list of files not yet written to the drive? */
bool stick_is_unsynced(const struct stick *s, const uint8_t *item, size_t len);
/* Saves the list in the laptop's copy. */
MUST_USE enum status stick_unsynced_write(const struct stick *s);
/* Clears the list, once all files have been written to the drive. */
void stick_unsynced_end(struct stick *s);

/* --- archives split into pieces (stick_parts.c) ---------------------------------------------- */

bool stick_part_is(const void *bytes, size_t len);   /* do these bytes begin such a piece? */
MUST_USE enum status stick_part_take(struct stick *s, const char *path);
/* Reassembles on the laptop each archive that has all its pieces and is not already known. */
MUST_USE enum status stick_parts_join(struct stick *s);
/* Writes an archive in pieces, skipping those that are already on the drive. */
MUST_USE enum status stick_parts_write(struct stick *s, const char *folder,
                                       const struct stick_chain *chain,
                                       const struct usb_copy_source *archive);
/* Deletes the pieces of this election's older archives. */
void stick_parts_remove(const struct stick *s, const struct stick_chain *chain);
void stick_parts_free(struct stick *s);

#endif
