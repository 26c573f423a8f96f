/*
 * rollback.c: keeps the earlier state of files and systemd units, and restores it.
 */
#include "tally-server/hosted/election/system/rollback.h"

#include "common/desk/talk.h"
#include "tally-server/hosted/election/system/tools.h"

#include <assert.h>
#include <errno.h>
#include <string.h>
#include <unistd.h>

enum { FILE_BYTES_MAX = 1 << 20 };

static const struct dir ROOT = { "/" };

enum status rollback_keep(struct rollback *r, const char *path, struct fault *fault)
{
	struct rollback_file f = { .path = path };
	const enum status st = stat(path, &f.info) != 0 ? file_status(errno) :
	                       file_read(path, &f.bytes, &f.len, FILE_BYTES_MAX);

	if (st != ST_OK && st != ST_NOT_FOUND)
		return fault_set(fault, st, "%s cannot be read: %s", path, fault_reason(st));
	assert(r->file_count < ROLLBACK_FILES_MAX);
	r->file[r->file_count++] = f;
	return ST_OK;
}

static enum status systemctl(const char *verb, const char *unit, struct fault *fault)
{
	const enum status st = tool_run(&ROOT, fault, ARGV("systemctl", "--quiet", verb, unit));

	if (st != ST_OK)
		fault_next(fault, "Run: %s", FORMAT("sudo journalctl -e -u %s", unit));
	return st;
}

enum status rollback_systemctl(struct rollback *r, const char *verb, const char *unit,
                               struct fault *fault)
{
	size_t i = 0;

	while (i < r->unit_count && strcmp(r->unit[i].name, unit) != 0)
		i++;
	assert(i < ROLLBACK_UNITS_MAX);
	if (i == r->unit_count)
		r->unit[r->unit_count++] = (struct rollback_unit){
			unit, NULL, tool_is_unit(unit, "enabled"), tool_is_unit(unit, "active")
		};
	if (strcmp(verb, "restart") == 0 || strcmp(verb, "reload") == 0)
		r->unit[i].refresh = verb;
	return systemctl(verb, unit, fault);
}

enum status rollback_retire(struct rollback *r, const char *unit, struct fault *fault)
{
	const enum status st = rollback_systemctl(r, "disable", unit, fault);

	return st != ST_OK ? st : rollback_systemctl(r, "stop", unit, fault);
}

static enum status restore_file(const struct rollback_file *f, struct fault *fault)
{
	enum status st;

	if (f->bytes == NULL)
		st = unlink(f->path) == 0 || errno == ENOENT ? ST_OK : file_status(errno);
	else if ((st = dir_write(&ROOT, fault, f->path, f->bytes, f->len, FILE_PRIVATE)) != ST_OK)
		return st;
	else if (chown(f->path, f->info.st_uid, f->info.st_gid) == 0)
		st = chmod(f->path, f->info.st_mode & ACCESSPERMS) == 0 ? ST_OK : file_status(errno);
	else if (geteuid() == 0)   /* other users cannot give a file away, so it stays private */
		st = file_status(errno);
	return st == ST_OK ? ST_OK : dir_refuse(&ROOT, fault, st, f->path);
}

static enum status restore_unit(const struct rollback_unit *u, struct fault *fault)
{
	const enum status st = tool_is_unit(u->name, "enabled") == u->was_enabled ? ST_OK :
	                       systemctl(u->was_enabled ? "enable" : "disable", u->name, fault);

	if (st != ST_OK)
		return st;
	return systemctl(!u->was_active ? "stop" : u->refresh != NULL ? u->refresh : "start", u->name,
	                 fault);
}

bool rollback_end(struct rollback *r, bool must_undo)
{
	struct fault fault;
	bool is_complete = true;

	while (r->file_count > 0) {
		const struct rollback_file *f = &r->file[--r->file_count];

		if (must_undo && restore_file(f, &fault) != ST_OK) {
			talk_fault(&fault);
			is_complete = false;
		}
		wipe_and_free(f->bytes, f->len);
	}
	for (; r->unit_count > 0; r->unit_count--)
		if (must_undo && restore_unit(&r->unit[r->unit_count - 1], &fault) != ST_OK) {
			talk_fault(&fault);
			is_complete = false;
		}
	return is_complete;
}
