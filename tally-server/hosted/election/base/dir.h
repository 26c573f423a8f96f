/*
 * dir.h: paths within a folder, and access to the small files that hold kalpis-host's state.
 *
 * Names are relative to the folder and may contain "/".  Nothing here depends on the current
 * directory, apart from dir_open.  Except by dir_overwrite, a file is replaced atomically.
 */
#ifndef KALPIS_HOST_DIR_H
#define KALPIS_HOST_DIR_H

#include "common/base/fault.h"
#include "common/base/file.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/state/names.h"

#include <stdio.h>

enum { DIR_TEXT = 4096 };   /* buffer size for a small text file */

struct dir {
	char path[LIMIT_PATH_BYTES];   /* absolute */
};

struct path {
	char text[LIMIT_PATH_BYTES];
};

/* Resolves an existing folder to its absolute path. */
MUST_USE enum status dir_open(struct dir *out, const char *path, struct fault *fault);
/* Returns the subfolder `name`, which need not exist. */
struct dir dir_child(const struct dir *d, const char *name);
/*
 * Returns the absolute path of a file in d; an absolute name is returned unchanged. If the path is
 * too long, the result is "", which no file operation accepts. dir_path(d, name).text is valid
 * until the end of the full expression.
 */
struct path dir_path(const struct dir *d, const char *name);

bool dir_has(const struct dir *d, const char *name);
/* The modification time in nanoseconds since 1970; 0: the file is missing. */
uint64_t dir_changed_ns(const struct dir *d, const char *name);
/* Reads a text file into out. If it is missing or too long, returns false and sets out to "". */
bool dir_get(const struct dir *d, char *out, size_t size, const char *name);
/* Returns the decimal number in a file, or 0 if the file is missing or does not begin with a
 * number. */
uint64_t dir_number(const struct dir *d, const char *name);
/* These call file_read and file_list on a name in d. */
MUST_USE enum status dir_read(const struct dir *d, const char *name, uint8_t **out, size_t *len,
                              size_t max);
MUST_USE enum status dir_list_all(const struct dir *d, const char *name, struct file_names *out,
                                  size_t max);
/* Omits the temporary files of file_write, which another process may still be writing. Code that
 * erases data must use dir_list_all. */
MUST_USE enum status dir_list(const struct dir *d, const char *name, struct file_names *out,
                              size_t max);

/* Writes a file, unless it already has these contents. */
MUST_USE enum status dir_write(const struct dir *d, struct fault *fault, const char *name,
                               const void *bytes, size_t len, enum file_access access);
/* Writes a private file whose length never changes. On a full disk, it is overwritten in place. */
MUST_USE enum status dir_overwrite(const struct dir *d, const char *name, const void *bytes,
                                   size_t len);
/* Writes formatted text to a private file. ST_LIMIT: the text has 2 * DIR_TEXT bytes or more. */
__attribute__((format(printf, 4, 5)))
MUST_USE enum status dir_put(const struct dir *d, struct fault *fault, const char *name,
                             const char *format, ...);
/* Writes the current time to a file, in minutes since 1970. */
MUST_USE enum status dir_mark(const struct dir *d, struct fault *fault, const char *name);
/* Copies a file from another folder, and makes the copy readable by everybody. */
MUST_USE enum status dir_publish(const struct dir *to, struct fault *fault, const char *name,
                                 const struct dir *from, const char *source);
/* Creates a subfolder, unless it exists.  "." creates d itself. */
MUST_USE enum status dir_make(const struct dir *d, struct fault *fault, const char *name,
                              enum file_access access);
MUST_USE enum status dir_rename(const struct dir *d, struct fault *fault, const char *from,
                                const char *to);
/* True if the file existed and was removed. */
bool dir_remove(const struct dir *d, const char *name);
/* Removes everything in a subfolder; with ".", everything in d. */
void dir_empty(const struct dir *d, const char *name);

/* Calls file_lock, and retries after each pause while another process holds the lock. */
MUST_USE enum status dir_lock(const struct dir *d, int *lock, const char *name, int retries,
                              unsigned int pause_us);
/* Takes a lock and releases it at once. ST_AGAIN: another process holds it. */
MUST_USE enum status dir_probe_lock(const struct dir *d, const char *name);
/* Sets the fault for a file that cannot be written. The cause is taken from errno if that matches
 * st, so call this function directly after the failure. Returns st. */
enum status dir_refuse(const struct dir *d, struct fault *fault, enum status st, const char *name);

/* Frees a buffer that may hold secrets, such as the contents of a file. It may be NULL. */
void wipe_and_free(void *bytes, size_t len);

/* A text that is built in memory. */
struct draft {
	FILE *f;
	char *text;
	size_t len;
};
MUST_USE enum status draft_open(struct draft *draft, struct fault *fault);
/* Writes the text as a file, and wipes and frees it even on failure. */
MUST_USE enum status draft_save(struct draft *draft, const struct dir *d, const char *name,
                                enum file_access access, struct fault *fault);

#endif
