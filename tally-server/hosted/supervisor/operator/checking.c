/*
 * checking.c: downloads parts into a folder of their own, and compares them with their digests.
 */
#include "tally-server/hosted/supervisor/operator/checking.h"

#include "common/base/log.h"
#include "tally-server/hosted/election/base/program.h"
#include "tally-server/hosted/supervisor/folders.h"

#include <string.h>
#include <unistd.h>

static void remove_download(const struct parts *p)
{
	const struct dir scratch = dir_child(&p->work, PARTS_SCRATCH);

	folders_remove(&scratch);
}

/* Makes *remote a copy of the destination. With has_own it begins as hard links to the local parts,
 * which saves their transfer. rsync replaces a file that differs, and never writes into it. */
static enum status download(struct parts *remote, const struct parts *p, const struct offsite *from,
                            bool has_own, struct fault *fault)
{
	const struct dir scratch = dir_child(&p->work, PARTS_SCRATCH);
	struct file_names own = { 0 };
	enum status st;

	*remote = *p;
	remote->folder = dir_child(&scratch, p->name);
	remove_download(p);
	if ((st = dir_make(&scratch, fault, ".", FILE_PRIVATE)) != ST_OK ||
	    (st = dir_make(&remote->folder, fault, ".", FILE_PRIVATE)) != ST_OK ||
	    (has_own && (st = parts_list(p, &own, fault)) != ST_OK))
		return st;
	for (size_t i = 0; i < own.count; i++)   /* after a failure, the part is downloaded */
		(void)!link(dir_path(&p->folder, own.name[i]).text,
		            dir_path(&remote->folder, own.name[i]).text);
	file_names_free(&own);
	st = offsite_transfer(from, p->name, PARTS_SCRATCH, ARGV("-r", "--checksum"), fault);
	if (st == ST_OK || strstr(fault->what, "No such file") == NULL)
		return st;
	return parts_refuse_missing(p, from->place, fault);
}

enum status checking_fetch(const struct parts *p, const struct offsite *from, struct fault *fault)
{
	struct file_names names = { 0 };
	struct parts remote;
	enum status st = download(&remote, p, from, true, fault);

	if (st == ST_OK)
		st = parts_list(&remote, &names, fault);
	for (size_t i = 0; st == ST_OK && i < names.count; i++)
		if (parts_check(p, names.name[i]) != ST_OK && parts_check(&remote, names.name[i]) == ST_OK)
			st = dir_rename(&remote.folder, fault, names.name[i],
			                dir_path(&p->folder, names.name[i]).text);
	file_names_free(&names);
	remove_download(p);
	return st;
}

enum status checking_list(const struct parts *p, const struct offsite *from, bool has_own,
                          struct fault *fault)
{
	struct parts remote;
	enum status st = download(&remote, p, from, has_own, fault);

	if (st == ST_OK)
		st = parts_print(&remote, fault);
	remove_download(p);
	return st;
}

static void log_damage(const char *name, bool is_repaired)
{
	LOG_EVENT(LOG_LEVEL_WARN, "backup-damaged",
	          LOG_NUMBER("election", generations_parse(name).election),
	          LOG_NUMBER("packed", generations_parse(name).unix_s),
	          LOG_TEXT("repaired", is_repaired ? "yes" : "no"));
}

enum status checking_repair(const struct parts *p, const struct offsite *from, struct fault *fault)
{
	struct file_names names;
	enum status st = parts_list(p, &names, fault), found;
	bool has_fetched = false;

	for (size_t i = 0; st == ST_OK && i < names.count; i++) {
		if (parts_check(p, names.name[i]) == ST_OK)
			continue;
		if (!has_fetched && (st = checking_fetch(p, from, fault)) != ST_OK && st != ST_NOT_FOUND)
			break;
		has_fetched = true;
		found = parts_check(p, names.name[i]);
		log_damage(names.name[i], found == ST_OK);
		st = found == ST_OK || (found == ST_SEAL && dir_remove(&p->folder, names.name[i])) ? ST_OK :
		     parts_refuse(names.name[i], fault);
	}
	file_names_free(&names);
	return st;
}
