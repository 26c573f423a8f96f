/*
 * file_set.h: the workflow files (workflow_file.h) and archives that a transport has brought.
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

#define PRINT_FOLDER "1-to-print"
/* Holds the final archive and the result page.  Programs never read or clean this folder. */
#define RESULT_FOLDER_NAME "3-result"

#define FILE_SET_NONE SIZE_MAX

enum { FILE_SET_MAX = 4096, WORKFLOWS_MAX = 8 };

void file_set_free(struct file_set *s);

/* file_set_begin makes an empty set, whose documents go into `folder`.  Of
 * two files that an author may have only once, file_set_take_file keeps the first. */
MUST_USE enum status file_set_begin(struct file_set *s, const char *folder,
                                    const uint8_t workflow_id[static WORKFLOW_ID_BYTES]);
MUST_USE enum status file_set_take_file(struct file_set *s, const uint8_t *bytes, size_t len);
/* Takes ownership of bytes, and adds the file unless an identical one is known.  Sets *at to its
 * index, or to FILE_SET_NONE if a file by the same author supersedes it.  One that is_ahead
 * supersedes that file instead. */
MUST_USE enum status file_set_intern(struct file_set *s, size_t *at, const struct workflow_file *is,
                                     uint8_t *bytes, size_t len, bool is_ahead);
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

/* Writes a file for people to print into the subfolder 1-to-print of s->folder. */
MUST_USE enum status file_set_print(const struct file_set *s, const char *name, const void *bytes,
                               size_t len, struct fault *fault);

/* Reads an archive's election id, height, size and last block id, without verifying it. */
MUST_USE enum status chain_copy_look(struct chain_copy *out, const char *path);
/* Checks that the archive has this block at this height.  Returns ST_FORK if it has a different
 * one. */
MUST_USE enum status chain_copy_has_block(const char *path, uint64_t height,
                                          const uint8_t id[static 32]);

#endif
