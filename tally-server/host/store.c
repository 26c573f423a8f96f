/*
 * store.c: reads and replaces the small files of an election: see store.h.
 */
#include "tally-server/host/store.h"

#include "common/base/clock.h"
#include "common/base/crash.h"
#include "crypto/mem.h"

#include <ftw.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

enum { OPEN_FOLDERS_MAX = 16, COPY_BYTES_MAX = 1 << 30 };

enum status store_refuse(struct fault *fault, enum status st, const char *name)
{
	(void)fault_set(fault, st, "%s cannot be written: %s", name, fault_reason(st));
	fault_next(fault, "Check the folder's owner and the disk.");
	return st;
}

bool store_get(char *out, size_t size, const char *name)
{
	size_t len = 0;
	bool is_read = file_read_into(name, out, &len, size - 1) == ST_OK;

	out[is_read ? len : 0] = '\0';
	return is_read;
}

uint64_t store_number(const char *name)
{
	char text[32];

	return store_get(text, sizeof(text), name) ? strtoull(text, NULL, 10) : 0;
}

enum status store_write(struct fault *fault, const char *name, const void *bytes, size_t len,
                        enum file_access access)
{
	uint8_t *old = NULL;
	size_t old_len;
	bool is_same = file_read(name, &old, &old_len, len) == ST_OK && old_len == len &&
	               memcmp(old, bytes, len) == 0;
	enum status st;

	free(old);
	if (is_same)
		return ST_OK;
	if ((st = file_write(name, bytes, len, FILE_REPLACE, access)) != ST_OK)
		return store_refuse(fault, st, name);
	crash_point("online-written");
	return ST_OK;
}

enum status store_put(struct fault *fault, const char *name, const char *format, ...)
{
	char text[2 * STORE_TEXT];
	va_list args;
	enum status st;

	va_start(args, format);
	(void)vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	st = store_write(fault, name, text, strlen(text), FILE_PRIVATE);
	mem_wipe(text, sizeof(text));
	return st;
}

enum status store_mark(struct fault *fault, const char *name)
{
	return store_put(fault, name, "%llu", (unsigned long long)clock_unix_min());
}

enum status store_publish(struct fault *fault, const char *to, const char *from)
{
	uint8_t *bytes;
	size_t len;
	enum status st = file_read(from, &bytes, &len, COPY_BYTES_MAX);

	if (st != ST_OK)
		return store_refuse(fault, st, to);
	st = store_write(fault, to, bytes, len, FILE_PUBLIC);
	free(bytes);
	return st;
}

static int remove_entry(const char *path, const struct stat *info, int type, struct FTW *where)
{
	(void)info, (void)type;
	if (where->level > 0)
		(void)remove(path);
	return 0;
}

void store_empty(const char *folder)
{
	(void)nftw(folder, remove_entry, OPEN_FOLDERS_MAX, FTW_DEPTH | FTW_PHYS);
}

enum status draft_close(struct draft *d, const char *name, enum file_access access,
                        struct fault *fault)
{
	enum status st = fclose(d->f) == 0 ? store_write(fault, name, d->text, d->len, access) :
	                 fault_set(fault, ST_NO_MEMORY, "not enough memory");

	free(d->text);
	return st;
}
