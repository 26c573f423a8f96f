/*
 * member.c: stores and finds the folders of this computer's roles (member.h).
 */
#include "common/transport/network/member.h"

#include "common/base/alloc.h"
#include "common/base/derived.h"
#include "common/base/nonstring.h"
#include "common/text/hex.h"
#include "common/transport/network/votes.h"
#include "crypto/mem.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char MAGIC[16] NONSTRING = "kalpis-member-1\n";

enum { SETTINGS_BYTES = 1024, NAME_BYTES = 256, LOCK_MS = 60000, POLL_MS = 20 };

struct member_path member_path(const struct member *m, const char *format, ...)
{
	struct member_path path;
	char name[NAME_BYTES];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(name, sizeof(name), format, args);
	va_end(args);
	(void)snprintf(path.text, sizeof(path.text), "%s/%s", m->dir, name);
	return path;
}

struct member_path member_home_file(const struct member *m, enum member_program program,
                                    const char *name)
{
	char hex[2 * WORKFLOW_ID_BYTES + 1];

	hex_encode(hex, m->workflow_id, sizeof(m->workflow_id));
	return member_path(m, "%s/%s/%s", program == PROGRAM_SERVER ? MEMBER_NODE : MEMBER_KEYS, hex,
	                   name);
}

enum status member_save(const struct member *m, struct fault *fault)
{
	uint8_t bytes[SETTINGS_BYTES];
	struct writer w;
	size_t len;
	enum status st;

	writer_init(&w, bytes, sizeof(bytes));
	writer_bytes(&w, MAGIC, sizeof(MAGIC));
	writer_u8(&w, (uint8_t)m->slot);
	writer_bytes(&w, m->workflow_id, sizeof(m->workflow_id));
	writer_u8(&w, m->has_given_address);
	writer_u8(&w, m->is_replacement);
	roster_put_address(&w, &m->address);
	roster_put_address(&w, &m->organiser_address);
	writer_bytes(&w, &m->own, sizeof(m->own));
	writer_bytes(&w, &m->organiser, sizeof(m->organiser));
	if ((st = writer_end(&w, &len)) == ST_OK)
		st = member_update(member_path(m, MEMBER_SETTINGS).text, bytes, len);
	return member_written(m, st, fault);
}

enum status member_load(struct member *m, const char *dir)
{
	uint8_t bytes[SETTINGS_BYTES], slot, is_given, is_replacement;
	struct reader r;
	size_t len;
	enum status st;

	memset(m, 0, sizeof(*m));
	if (snprintf(m->dir, sizeof(m->dir), "%s", dir) >= (int)sizeof(m->dir))
		return ST_LIMIT;
	if ((st = file_read_into(member_path(m, MEMBER_SETTINGS).text, bytes, &len, sizeof(bytes))) !=
	    ST_OK)
		return st;
	reader_init(&r, bytes, len);
	if ((st = reader_magic(&r, MAGIC, sizeof(MAGIC))) != ST_OK ||
	    (st = reader_u8(&r, &slot)) != ST_OK || (st = limit_check(slot, SLOTS - 1)) != ST_OK ||
	    (st = reader_bytes(&r, m->workflow_id, sizeof(m->workflow_id))) != ST_OK ||
	    (st = reader_u8(&r, &is_given)) != ST_OK ||
	    (st = reader_u8(&r, &is_replacement)) != ST_OK ||
	    (st = roster_get_address(&r, &m->address)) != ST_OK ||
	    (st = roster_get_address(&r, &m->organiser_address)) != ST_OK ||
	    (st = reader_bytes(&r, &m->own, sizeof(m->own))) != ST_OK ||
	    (st = reader_bytes(&r, &m->organiser, sizeof(m->organiser))) != ST_OK)
		return st;
	m->slot = slot;
	m->has_given_address = is_given != 0;
	m->is_replacement = is_replacement != 0;
	return reader_end(&r);
}

size_t member_list(struct member **out, const char *home)
{
	char parent[LIMIT_PATH_BYTES], dir[LIMIT_PATH_BYTES];
	struct file_names names;
	size_t count = 0;

	*out = NULL;
	if (file_join(parent, sizeof(parent), home, MEMBER_FOLDER) != ST_OK ||
	    file_list(&names, parent, MEMBERS_MAX) != ST_OK)
		return 0;
	*out = alloc_zero(names.count + 1, sizeof(**out));
	for (size_t i = 0; i < names.count && *out != NULL; i++)
		count += file_join(dir, sizeof(dir), parent, names.name[i]) == ST_OK &&
		         member_load(&(*out)[count], dir) == ST_OK && !votes_has_later(&(*out)[count]);
	file_names_free(&names);
	return count;
}

bool member_has_election(const struct member *m)
{
	return !mem_is_zero(m->workflow_id, sizeof(m->workflow_id));
}

enum status member_set_voting(const struct member *m, bool is_voting, struct fault *fault)
{
	return member_written(
		m, derived_write(member_path(m, MEMBER_IS_VOTING).text, "1", is_voting, FILE_PRIVATE),
		fault);
}

bool member_is_voting(const struct member *m)
{
	return member_read(&(char){ 0 }, 1, member_path(m, MEMBER_IS_VOTING).text);
}

bool member_is_locked(const struct member *m, const char *name)
{
	int lock;
	const enum status st = file_lock(&lock, member_path(m, "%s", name).text);

	if (st == ST_OK)
		file_unlock(lock);
	return st == ST_AGAIN;
}

enum status member_wait_for_lock(int *lock, const char *path)
{
	enum status st = file_lock(lock, path);

	for (int waited = 0; st == ST_AGAIN && waited < LOCK_MS; waited += POLL_MS) {
		(void)usleep(POLL_MS * 1000);
		st = file_lock(lock, path);
	}
	return st;
}

/* --- files that other processes watch -------------------------------------------------------- */

enum status member_not_started(const char *program, enum status st, struct fault *fault)
{
	(void)fault_set(fault, st, "%s cannot be started", program);
	fault_next(fault, "Install it beside this program.");
	return st;
}

enum status member_written(const struct member *m, enum status st, struct fault *fault)
{
	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "%s cannot be written", m->dir);
	fault_next(fault, "Check that this laptop's disk is not full.");
	return st;
}

enum status member_locked(const struct member *m, enum status st, struct fault *fault)
{
	if (st == ST_OK)
		return ST_OK;
	(void)fault_set(fault, st, "files in %s cannot be locked", m->dir);
	fault_why(fault, "The folder may be on a network drive that has no locks, or on a disk that is "
	                 "full or read-only.");
	fault_next(fault,
	           "Name a folder on this computer's own disk: add --home FOLDER to the command.");
	return st;
}

enum status member_update(const char *path, const void *bytes, size_t len)
{
	uint8_t *old;
	size_t old_len;
	const bool is_same = file_read(path, &old, &old_len, len) == ST_OK && old_len == len &&
	                     (len == 0 || memcmp(old, bytes, len) == 0);

	free(old);
	return is_same ? ST_OK : file_write(path, bytes, len, FILE_REPLACE, FILE_PRIVATE);
}

enum status member_link(const char *from, const char *to)
{
	char temp[LIMIT_PATH_BYTES + sizeof(".new")];
	enum status st;

	(void)snprintf(temp, sizeof(temp), "%s.new", to);
	(void)unlink(temp);
	st = link(from, temp) == 0 && rename(temp, to) == 0 ? ST_OK : file_status(errno);
	(void)unlink(temp); /* rename keeps it if both names were already one file */
	return st;
}

enum status member_make_folder(const char *path)
{
	const enum status st = file_make_folder(path, FILE_PRIVATE);

	return st == ST_EXISTS ? ST_OK : st;
}

bool member_read(void *out, size_t len, const char *path)
{
	size_t got;

	if (file_read_into(path, out, &got, len) == ST_OK && got == len)
		return true;
	memset(out, 0, len);
	return false;
}
