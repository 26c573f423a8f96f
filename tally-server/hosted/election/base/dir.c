/*
 * dir.c: joins paths, and reads and atomically replaces the files of a folder.
 */
#include "tally-server/hosted/election/base/dir.h"

#include "common/base/broker.h"
#include "common/base/clock.h"
#include "common/base/crash.h"
#include "common/text/bounded.h"
#include "crypto/mem.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <ftw.h>
#include <limits.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { OPEN_FOLDERS_MAX = 16, COPY_BYTES_MAX = 1 << 30 };

_Static_assert(LIMIT_PATH_BYTES >= PATH_MAX, "realpath writes up to PATH_MAX bytes");

/* --- paths ------------------------------------------------------------------------------------ */

enum status dir_open(struct dir *out, const char *path, struct fault *fault)
{
	const int error = realpath(path, out->path) == NULL ? errno : 0;

	if (error == 0)
		return ST_OK;
	out->path[0] = '\0';
	return fault_set(fault, file_status(error), "%s cannot be read: %s", path, strerror(error));
}

struct path dir_path(const struct dir *d, const char *name)
{
	struct path p;
	bool fits = false;

	if (name[0] == '/')
		fits = bounded_printf(p.text, sizeof(p.text), "%s", name);
	else if (strcmp(name, ".") == 0)
		fits = bounded_printf(p.text, sizeof(p.text), "%s", d->path);
	else if (d->path[0] != '\0')
		fits = bounded_printf(p.text, sizeof(p.text), "%s/%s", d->path, name);
	if (!fits)
		p.text[0] = '\0';
	return p;
}

struct dir dir_child(const struct dir *d, const char *name)
{
	const struct path p = dir_path(d, name);
	struct dir child;

	memcpy(child.path, p.text, strlen(p.text) + 1);
	return child;
}

/* --- reading ---------------------------------------------------------------------------------- */

uint64_t dir_changed_ns(const struct dir *d, const char *name)
{
	struct stat info;

	return stat(dir_path(d, name).text, &info) != 0 ? 0 :
	       (uint64_t)info.st_mtim.tv_sec * 1000000000 + (uint64_t)info.st_mtim.tv_nsec;
}

bool dir_has(const struct dir *d, const char *name)
{
	return file_is_there(dir_path(d, name).text);
}

bool dir_get(const struct dir *d, char *out, size_t size, const char *name)
{
	size_t len = 0;
	const bool is_read = file_read_into(dir_path(d, name).text, out, &len, size - 1) == ST_OK;

	out[is_read ? len : 0] = '\0';
	return is_read;
}

uint64_t dir_number(const struct dir *d, const char *name)
{
	char text[32];

	return dir_get(d, text, sizeof(text), name) ? strtoull(text, NULL, 10) : 0;
}

enum status dir_read(const struct dir *d, const char *name, uint8_t **out, size_t *len, size_t max)
{
	return file_read(dir_path(d, name).text, out, len, max);
}

enum status dir_list_all(const struct dir *d, const char *name, struct file_names *out, size_t max)
{
	return file_list(out, dir_path(d, name).text, max);
}

enum status dir_list(const struct dir *d, const char *name, struct file_names *out, size_t max)
{
	const enum status st = dir_list_all(d, name, out, max);
	size_t kept = 0;

	if (st != ST_OK)
		return st;
	for (size_t i = 0; i < out->count; i++)
		if (fnmatch("*.tmp", out->name[i], 0) == 0)
			free(out->name[i]);
		else
			out->name[kept++] = out->name[i];
	out->name[kept] = NULL;
	out->count = kept;
	return ST_OK;
}

/* --- writing ---------------------------------------------------------------------------------- */

enum status dir_refuse(const struct dir *d, struct fault *fault, enum status st, const char *name)
{
	(void)fault_set(fault, st, "%s cannot be written: %s", dir_path(d, name).text,
	                fault_reason(st));
	fault_next(fault, "Check the folder's owner and the disk.");
	return st;
}

enum status dir_write(const struct dir *d, struct fault *fault, const char *name,
                      const void *bytes, size_t len, enum file_access access)
{
	const struct path p = dir_path(d, name);
	uint8_t *old = NULL;
	size_t old_len = 0;
	const bool is_same = file_read(p.text, &old, &old_len, len) == ST_OK && old_len == len &&
	                     memcmp(old, bytes, len) == 0;
	enum status st;

	wipe_and_free(old, old_len);
	if (is_same)
		return ST_OK;
	errno = 0;
	if ((st = file_write(p.text, bytes, len, FILE_REPLACE, access)) != ST_OK)
		return dir_refuse(d, fault, st, name);
	crash_point("online-written");
	return ST_OK;
}

enum status dir_overwrite(const struct dir *d, const char *name, const void *bytes, size_t len)
{
	enum status st = dir_write(d, NULL, name, bytes, len, FILE_PRIVATE);
	const int fd = st == ST_OK ? -1 :
	               open(dir_path(d, name).text, O_WRONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);

	if (fd < 0)
		return st;
	if (write(fd, bytes, len) == (ssize_t)len)
		st = ST_OK;
	(void)close(fd);
	return st;
}

enum status dir_put(const struct dir *d, struct fault *fault, const char *name, const char *format,
                    ...)
{
	char text[2 * DIR_TEXT];
	va_list args;
	enum status st;

	va_start(args, format);
	st = bounded_vprintf(text, sizeof(text), format, args) ?
	     dir_write(d, fault, name, text, strlen(text), FILE_PRIVATE) :
	     dir_refuse(d, fault, ST_LIMIT, name);
	va_end(args);
	mem_wipe(text, sizeof(text));
	return st;
}

enum status dir_mark(const struct dir *d, struct fault *fault, const char *name)
{
	return dir_put(d, fault, name, "%llu", (unsigned long long)clock_unix_min());
}

enum status dir_publish(const struct dir *to, struct fault *fault, const char *name,
                        const struct dir *from, const char *source)
{
	uint8_t *bytes;
	size_t len;
	enum status st = dir_read(from, source, &bytes, &len, COPY_BYTES_MAX);

	if (st != ST_OK)
		return fault_set(fault, st, "%s cannot be read: %s", dir_path(from, source).text,
		                 fault_reason(st));
	st = dir_write(to, fault, name, bytes, len, FILE_PUBLIC);
	free(bytes);
	return st;
}

enum status dir_make(const struct dir *d, struct fault *fault, const char *name,
                     enum file_access access)
{
	const enum status st = file_make_folder(dir_path(d, name).text, access);

	return st == ST_OK || st == ST_EXISTS ? ST_OK : dir_refuse(d, fault, st, name);
}

enum status dir_rename(const struct dir *d, struct fault *fault, const char *from, const char *to)
{
	if (broker_rename(dir_path(d, from).text, dir_path(d, to).text, 0) == 0)
		return ST_OK;
	return dir_refuse(d, fault, file_status(errno), to);
}

bool dir_remove(const struct dir *d, const char *name)
{
	return unlink(dir_path(d, name).text) == 0;
}

static int remove_entry(const char *path, const struct stat *info, int type, struct FTW *where)
{
	(void)info, (void)type;
	if (where->level > 0)
		(void)remove(path);
	return 0;
}

void dir_empty(const struct dir *d, const char *name)
{
	(void)nftw(dir_path(d, name).text, remove_entry, OPEN_FOLDERS_MAX, FTW_DEPTH | FTW_PHYS);
}

enum status dir_lock(const struct dir *d, int *lock, const char *name, int retries,
                     unsigned int pause_us)
{
	enum status st;

	while ((st = file_lock(lock, dir_path(d, name).text)) == ST_AGAIN && retries-- > 0)
		(void)usleep(pause_us);
	return st;
}

enum status dir_probe_lock(const struct dir *d, const char *name)
{
	int lock;
	const enum status st = file_lock(&lock, dir_path(d, name).text);

	if (st == ST_OK)
		file_unlock(lock);
	return st;
}

/* --- drafts ----------------------------------------------------------------------------------- */

void wipe_and_free(void *bytes, size_t len)
{
	if (bytes != NULL)
		mem_wipe(bytes, len);
	free(bytes);
}

enum status draft_open(struct draft *draft, struct fault *fault)
{
	*draft = (struct draft){ .f = NULL };
	draft->f = open_memstream(&draft->text, &draft->len);
	return draft->f != NULL ? ST_OK : fault_set(fault, ST_NO_MEMORY, "not enough memory");
}

enum status draft_save(struct draft *draft, const struct dir *d, const char *name,
                       enum file_access access, struct fault *fault)
{
	const enum status st = fclose(draft->f) == 0 ?
	                       dir_write(d, fault, name, draft->text, draft->len, access) :
	                       fault_set(fault, ST_NO_MEMORY, "not enough memory");

	wipe_and_free(draft->text, draft->len);
	return st;
}
