/*
 * dir.h: a folder as a value, and the small files in which the host keeps its state.
 *
 * Names are relative to the folder and may contain "/".  Nothing here depends on the current
 * directory, apart from dir_open.  A file is always replaced atomically.
 */
#ifndef KALPIS_HOST_DIR_H
#define KALPIS_HOST_DIR_H

#include "common/base/fault.h"
#include "common/base/file.h"

#include <stdio.h>

enum { DIR_TEXT = 4096 };

struct dir {
	char path[LIMIT_PATH_BYTES];   /* absolute */
};

struct path {
	char text[LIMIT_PATH_BYTES];
};

/* Resolves an existing folder to its absolute path. */
MUST_USE enum status dir_open(struct dir *out, const char *path, struct fault *fault);
/* The subfolder need not exist. */
struct dir dir_child(const struct dir *d, const char *name);
/*
 * An absolute name is returned unchanged.  If the path is too long it is "", which no file
 * operation accepts.  dir_path(d, name).text is valid until the end of the full expression.
 */
struct path dir_path(const struct dir *d, const char *name);

bool dir_has(const struct dir *d, const char *name);
/* False, and "", if the file is missing or too long. */
bool dir_get(const struct dir *d, char *out, size_t size, const char *name);
/* 0 if the file is missing. */
uint64_t dir_number(const struct dir *d, const char *name);
/* As file_read and file_list. */
MUST_USE enum status dir_read(const struct dir *d, const char *name, uint8_t **out, size_t *len,
                              size_t max);
MUST_USE enum status dir_list(const struct dir *d, const char *name, struct file_names *out,
                              size_t max);

/* Writes only if the contents differ. */
MUST_USE enum status dir_write(const struct dir *d, struct fault *fault, const char *name,
                               const void *bytes, size_t len, enum file_access access);
/* A private text file of less than 2 * DIR_TEXT bytes; ST_LIMIT if the text is longer. */
__attribute__((format(printf, 4, 5)))
MUST_USE enum status dir_put(const struct dir *d, struct fault *fault, const char *name,
                             const char *format, ...);
/* Records the time, in minutes since 1970. */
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

/* Sets the fault for a file that cannot be written, with the cause that errno holds.  Call it
 * directly after the failure.  Returns st. */
enum status dir_refuse(const struct dir *d, struct fault *fault, enum status st, const char *name);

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
/* A JSON string, or null for NULL. */
void put_json_text(FILE *f, const char *text);

#endif
