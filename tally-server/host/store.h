/*
 * store.h: the small files in which an election on this machine keeps its state.
 *
 * Names are relative to the current directory.  A file is always replaced as a whole.
 */
#ifndef KALPIS_HOST_STORE_H
#define KALPIS_HOST_STORE_H

#include "tally-server/host/layout.h"

enum { STORE_TEXT = 4096 };

/* Sets the fault for a file that cannot be written.  Returns st. */
enum status store_refuse(struct fault *fault, enum status st, const char *name);
/* False, and "", if the file is missing or too long. */
bool store_get(char *out, size_t size, const char *name);
/* 0 if the file is missing. */
uint64_t store_number(const char *name);
__attribute__((format(printf, 3, 4)))
MUST_USE enum status store_put(struct fault *fault, const char *name, const char *format, ...);
/* Records the time, in minutes. */
MUST_USE enum status store_mark(struct fault *fault, const char *name);
/* Writes only if the contents differ. */
MUST_USE enum status store_write(struct fault *fault, const char *name, const void *bytes,
                                 size_t len, enum file_access access);
MUST_USE enum status store_publish(struct fault *fault, const char *to, const char *from);
/* Removes everything in a folder. */
void store_empty(const char *folder);

MUST_USE enum status draft_close(struct draft *d, const char *name, enum file_access access,
                                 struct fault *fault);

#endif
