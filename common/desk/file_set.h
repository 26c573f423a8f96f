/*
 * file_set.h: the workflow files (workflow_file.h) and archives that a transport has brought.  The
 * usb_ functions synchronise them with the folder `kalpis` on a USB drive, and with the laptop's
 * copy.
 *
 * Both copies are read and merged, so any drive with enough space can replace a lost one, and an
 * outdated drive does no harm.  Files are identified by content, not by name.  USB file systems
 * have no journal, so a new file is written, synced and read back before the old one is deleted.
 *
 * Invariant: only workflow files and archives of this election are ever deleted, and never a file
 * that appeared after usb_read.
 */
#ifndef KALPIS_DESK_FILE_SET_H
#define KALPIS_DESK_FILE_SET_H

#include "common/base/fault.h"
#include "common/desk/people.h"

/* A workflow file that was read or newly created. */
struct held_file {
	struct workflow_file is;          /* the decoded file */
	uint8_t *bytes;              /* owned: the encoded file */
	size_t len;
	bool is_gone;                /* obsolete, for example now on the chain; to be deleted */
	bool is_ahead;               /* created on this laptop and not yet on the drive */
};

/* An archive of any election, not yet verified. */
struct chain_copy {
	char path[LIMIT_PATH_BYTES];
	uint8_t election_id[32];
	uint64_t height;
	uint64_t size;               /* at equal height, the larger file has more signatures */
	uint8_t tip[32];             /* id of the last block */
};

struct usb_location;
struct usb_part;

struct file_set {
	char folder[LIMIT_PATH_BYTES];   /* the folder `kalpis` on the drive */
	char store[LIMIT_PATH_BYTES];    /* the laptop's copy */
	uint8_t workflow_id[WORKFLOW_ID_BYTES]; /* the election's workflow id */
	struct held_file *items;                /* owned */
	size_t count;
	struct chain_copy *chains; /* owned; highest first after reading */
	size_t chains_len;
	struct usb_location *files; /* owned: the location of each file found */
	size_t files_len;
	struct usb_part *parts; /* owned: pieces of archives too large for one file */
	size_t parts_len;
	size_t part_max;                 /* the largest file size that the drive supports */
	uint8_t *ahead;                  /* during usb_read: hashes of files not yet on the drive */
	size_t ahead_len;
	unsigned int broken;             /* number of truncated or damaged files */
	unsigned int foreign;            /* number of workflow files of other elections */
};

#define USB_PRINT_FOLDER "1-to-print"
#define USB_WAITING_FOLDER "2-waiting"
/* Holds the final archive and the result page.  Programs never read or clean this folder. */
#define USB_RESULT_FOLDER "3-result"

enum { FILE_SET_MAX = 4096, USB_WORKFLOWS_MAX = 8 };

/* Lists the elections that have a list of people in this folder.  Returns how many (at most
 * USB_WORKFLOWS_MAX), or 0 if the folder is missing. */
size_t usb_workflows(uint8_t workflows[static USB_WORKFLOWS_MAX][WORKFLOW_ID_BYTES],
                     const char *folder);

/* Reads both copies of one election.  Either folder may be missing.  Call file_set_free even after
 * a failure. */
MUST_USE enum status usb_read(struct file_set *s, const char *folder, const char *store,
                              const uint8_t workflow_id[static WORKFLOW_ID_BYTES],
                              struct fault *fault);
void file_set_free(struct file_set *s);

/* For another transport.  file_set_begin makes an empty set, whose documents go into `folder`.  Of
 * two files that an author may have only once, file_set_take_file keeps the first. */
MUST_USE enum status file_set_begin(struct file_set *s, const char *folder,
                                    const uint8_t workflow_id[static WORKFLOW_ID_BYTES]);
MUST_USE enum status file_set_take_file(struct file_set *s, const uint8_t *bytes, size_t len);
/* Adds the archive at path to s->chains, or counts it as broken if it cannot be read. */
MUST_USE enum status file_set_take_chain(struct file_set *s, const char *path);

/* Returns the workflow file with this kind and author, or NULL. */
const struct workflow_file *file_set_find(const struct file_set *s, enum workflow_file_kind kind,
                                     enum person_role role, unsigned int number);
/* Adds a workflow file. If workflow_file_is_one_per_author(kind), it replaces the author's older
 * one. */
MUST_USE enum status file_set_add(struct file_set *s, enum workflow_file_kind kind,
                                  enum person_role role, unsigned int number, const void *bytes,
                                  size_t len);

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
/* Writes a file for people to print into the drive's subfolder 1-to-print. */
MUST_USE enum status usb_print(const struct file_set *s, const char *name, const void *bytes,
                               size_t len, struct fault *fault);

/* Reads an archive's election id, height, size and last block id, without verifying it. */
MUST_USE enum status chain_copy_look(struct chain_copy *out, const char *path);
/* Checks that the archive has this block at this height.  Returns ST_FORK if it has a different
 * one. */
MUST_USE enum status chain_copy_has_block(const char *path, uint64_t height,
                                          const uint8_t id[static 32]);

#endif
