/*
 * stick.h: synchronises the folder `kalpis` on the USB drive ("stick") with the laptop's copy.  It
 * holds archives and workflow files (see usb_file.h).
 *
 * Both copies are read and merged, so any drive with enough space can replace a lost one, and an
 * outdated drive does no harm.  Files are identified by content, not by name.  USB file systems
 * have no journal, so a new file is written, synced and read back before the old one is deleted.
 *
 * Invariant: only workflow files and archives of this election are ever deleted, and never a file
 * that appeared after stick_read.
 */
#ifndef KALPIS_DESK_STICK_H
#define KALPIS_DESK_STICK_H

#include "common/base/fault.h"
#include "common/desk/people.h"

/* A workflow file that was read or newly created. */
struct stick_item {
	struct usb_file is;          /* the decoded file */
	uint8_t *bytes;              /* owned: the encoded file */
	size_t len;
	bool is_gone;                /* obsolete, for example now on the chain; to be deleted */
	bool is_ahead;               /* created on this laptop and not yet on the drive */
};

/* An archive of any election, not yet verified. */
struct stick_chain {
	char path[LIMIT_PATH_BYTES];
	uint8_t election_id[32];
	uint64_t height;
	uint64_t size;               /* at equal height, the larger file has more signatures */
	uint8_t tip[32];             /* id of the last block */
};

struct stick_file;
struct stick_part;

struct stick {
	char folder[LIMIT_PATH_BYTES];   /* the folder `kalpis` on the drive */
	char store[LIMIT_PATH_BYTES];    /* the laptop's copy */
	uint8_t desk[USB_FILE_DESK_BYTES];   /* the election's workflow id */
	struct stick_item *items;          /* owned */
	size_t count;
	struct stick_chain *chains; /* owned; highest first after reading */
	size_t chains_len;
	struct stick_file *files;        /* owned: the location of each file found */
	size_t files_len;
	struct stick_part *parts;        /* owned: pieces of archives too large for one file */
	size_t parts_len;
	size_t part_max;                 /* the largest file size that the drive supports */
	uint8_t *ahead;                  /* during stick_read: hashes of files not yet on the drive */
	size_t ahead_len;
	unsigned int broken;             /* number of truncated or damaged files */
	unsigned int foreign;            /* number of workflow files of other elections */
};

#define STICK_PRINT_FOLDER "1-to-print"
#define STICK_WAITING_FOLDER "2-waiting"
/* Holds the final archive and the result page.  Programs never read or clean this folder. */
#define STICK_RESULT_FOLDER "3-result"

enum { STICK_FILES_MAX = 4096, STICK_DESKS_MAX = 8 };

/* Lists the elections that have a list of people in this folder.  Returns how many (at most
 * STICK_DESKS_MAX), or 0 if the folder is missing. */
size_t stick_desks(uint8_t desks[static STICK_DESKS_MAX][USB_FILE_DESK_BYTES], const char *folder);

/* Reads both copies of one election.  Either folder may be missing.  Call stick_free even after a
 * failure. */
MUST_USE enum status stick_read(struct stick *s, const char *folder, const char *store,
                                const uint8_t desk[static USB_FILE_DESK_BYTES],
                                struct fault *fault);
void stick_free(struct stick *s);

/* For another transport.  stick_begin makes an empty set, whose documents go into `folder`.  Of two
 * files that an author may have only once, stick_take_file keeps the first. */
MUST_USE enum status stick_begin(struct stick *s, const char *folder,
                                 const uint8_t desk[static USB_FILE_DESK_BYTES]);
MUST_USE enum status stick_take_file(struct stick *s, const uint8_t *bytes, size_t len);
/* Adds the archive at path to s->chains, or counts it as broken if it cannot be read. */
MUST_USE enum status stick_take_chain(struct stick *s, const char *path);

/* Returns the workflow file with this kind and author, or NULL. */
const struct usb_file *stick_find(const struct stick *s, enum usb_file_kind kind,
                                  enum desk_role role,
                               unsigned int number);
/* Adds a workflow file. If usb_file_is_one_per_author(kind), it replaces the author's older one. */
MUST_USE enum status stick_add(struct stick *s, enum usb_file_kind kind, enum desk_role role,
                               unsigned int number, const void *bytes, size_t len);

/*
 * Writes the merged state to the laptop's copy and then to the drive.  chain is the newest archive,
 * or NULL if there is none yet.  people is used for file names.
 */
MUST_USE enum status stick_write(struct stick *s, const struct people *people,
                                 const struct stick_chain *chain, struct fault *fault);
/* Copies the archive to the laptop and updates chain->path, so that the drive can be unplugged. */
MUST_USE enum status stick_keep(struct stick *s, struct stick_chain *chain);
/* Is the drive outdated?  It is if it lacks a current workflow file that has been on a drive
 * before, or if it has archives and all are shorter than chain.  chain is the newest archive, or
 * NULL. */
bool stick_is_older(const struct stick *s, const struct stick_chain *chain);
/* Switches to the drive at folder, which may be the same one again, and reads its files.  They are
 * assumed to be no newer than what s already holds.  "" means no drive. */
MUST_USE enum status stick_move(struct stick *s, const char *folder);
/* Writes a file for people to print into the drive's subfolder 1-to-print. */
MUST_USE enum status stick_print(const struct stick *s, const char *name, const void *bytes,
                                 size_t len, struct fault *fault);

/* Reads an archive's election id, height, size and last block id, without verifying it. */
MUST_USE enum status stick_look(struct stick_chain *out, const char *path);
/* Checks that the archive has this block at this height.  Returns ST_FORK if it has a different
 * one. */
MUST_USE enum status stick_has_block(const char *path, uint64_t height,
                                     const uint8_t id[static 32]);

#endif
