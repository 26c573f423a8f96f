/*
 * former_keys.c: prunes the local folders of earlier keys, and repeats that at the destination.
 */
#include "tally-server/hosted/supervisor/operator/former_keys.h"

#include "tally-server/hosted/election/base/program.h"

#include <fnmatch.h>
#include <string.h>
#include <unistd.h>

/* In PARTS_WORK, with a folder's name. */
#define RETIRED "retired-%s"
#define PRUNED  "pruned-%s"   /* the destination has yet to follow */

enum status former_keys_retire(const struct parts *p, struct fault *fault)
{
	return dir_mark(&p->work, fault, FORMAT(RETIRED, p->name));
}

static enum status prune(const struct parts *former, const struct packing *packed,
                         const struct dir *home, struct fault *fault)
{
	const bool is_retired = dir_has(&former->work, FORMAT(RETIRED, former->name)) &&
	                        packed->skipped.st == ST_OK;
	const char *pruned = FORMAT(PRUNED, former->name);
	struct file_names names;
	enum status st = parts_list(former, &names, fault);

	if (st == ST_OK && is_retired)
		st = dir_put(&former->work, fault, pruned, "%s", "");
	for (size_t i = 0; st == ST_OK && i < names.count; i++) {
		const char *name = names.name[i], *current = packing_current(packed, home, name);

		if (!is_retired && current != NULL &&
		    (current[0] == '\0' || !generations_has_erased_data(name, current)))
			continue;
		if ((st = dir_put(&former->work, fault, pruned, "%s", "")) == ST_OK &&
		    !dir_remove(&former->folder, name))
			st = dir_refuse(&former->folder, fault, ST_IO, name);
	}
	file_names_free(&names);
	return st;
}

enum status former_keys_prune(const struct parts *p, const struct packing *packed,
                              const struct dir *home, const struct offsite *to, struct fault *fault)
{
	struct file_names names = { 0 };
	struct parts former = *p;
	enum status st = dir_list(&p->work, ".", &names, PARTS_MAX);

	if (st != ST_OK)
		return fault_set(fault, st, "%s cannot be read: %s", p->work.path, fault_reason(st));
	for (size_t i = 0; st == ST_OK && i < names.count; i++) {
		const char *name = names.name[i];

		if (fnmatch("kalpis-server-????????????", name, 0) != 0 || strcmp(name, p->name) == 0)
			continue;
		(void)snprintf(former.name, sizeof(former.name), "%s", name);
		former.folder = dir_child(&p->work, name);
		if ((st = prune(&former, packed, home, fault)) != ST_OK ||
		    !dir_has(&p->work, FORMAT(PRUNED, name)) ||
		    (st = offsite_upload(to, name, ARGV("-r", "--existing", "--ignore-existing",
		                                        "--delete"), fault)) != ST_OK)
			continue;
		(void)dir_remove(&p->work, FORMAT(PRUNED, name));
		if (rmdir(former.folder.path) == 0)
			(void)dir_remove(&p->work, FORMAT(RETIRED, name));
	}
	file_names_free(&names);
	return st;
}
