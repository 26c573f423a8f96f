/*
 * confinement.c: adds the system's files and Kalpis's programs to a process's own paths, and
 * restricts it to them with Landlock.
 */
#include "tally-server/hosted/election/base/confinement.h"

#include "common/base/sandbox.h"
#include "common/base/sibling.h"
#include "tally-server/hosted/election/base/dir.h"

#include <libgen.h>
#include <stdlib.h>
#include <string.h>

#define SHARED_DATA "share/kalpis"   /* installed data, beside or above the programs' folder */

enum { PATHS_MAX = 256, PROGRAMS_MAX = 128 };

static const char *const SYSTEM[] = {
	"/usr", "/bin", "/lib", "/lib64", "/proc", "/dev/urandom", "/sys/devices/system/cpu",
	"/var/cache/fontconfig", "/etc/fonts", "/etc/ld.so.cache", "/etc/localtime", "/etc/ssl/certs",
	"/etc/ssl/openssl.cnf", "/etc/nsswitch.conf", "/etc/passwd", "/etc/group", NULL
};

struct paths {
	char *at[PATHS_MAX + 1];
	size_t count;
	bool is_incomplete;
};

static void add(struct paths *p, const char *path)
{
	if (p->count < PATHS_MAX && (p->at[p->count] = strdup(path)) != NULL)
		p->count++;
	else
		p->is_incomplete = true;
}

static void add_all(struct paths *p, const char *const *paths)
{
	for (size_t i = 0; paths != NULL && paths[i] != NULL; i++)
		add(p, paths[i]);
}

/* Adds the files next to this program, and Kalpis's shared data, unless the program is under /usr,
 * which SYSTEM covers. Other subfolders are left out, because a developer may keep a server's home
 * folder there. */
static void add_programs(struct paths *p)
{
	struct file_names names = { 0 };
	struct dir folder;

	if (sibling_path(folder.path, ".") != ST_OK || strncmp(folder.path, "/usr/", 5) == 0)
		return;
	add(p, dir_path(&folder, SHARED_DATA).text);
	add(p, dir_path(&folder, "../" SHARED_DATA).text);
	const enum status st = dir_list(&folder, ".", &names, PROGRAMS_MAX);

	if (st != ST_OK && st != ST_DENIED)   /* a program that was started confined cannot list them */
		p->is_incomplete = true;
	for (size_t i = 0; i < names.count; i++)
		if (!file_is_folder(dir_path(&folder, names.name[i]).text))
			add(p, dir_path(&folder, names.name[i]).text);
	file_names_free(&names);
}

/* A rule for a single file would lapse when the file is replaced, which a DHCP client does to
 * resolv.conf at each renewal. So this adds the folders of the resolver's files. */
static void add_resolver(struct paths *p)
{
	struct dir settings;

	add(p, "/etc");
	if (dir_open(&settings, "/etc/resolv.conf", NULL) == ST_OK)
		add(p, dirname(settings.path));
}

enum status confinement_enter(const struct confinement *c)
{
	static struct paths programs;   /* kept, because a confined process cannot list them again */
	const char *certificates = getenv("SSL_CERT_FILE");
	struct paths w = { .count = 0 }, r = { .count = 0 };
	enum status st;

	add(&w, "/dev/null");
	add_all(&w, c->write);
	add_all(&r, SYSTEM);
	add_all(&r, c->read);
	if (c->has_tcp)
		add_resolver(&r);
	if (programs.count == 0)
		add_programs(&programs);
	add_all(&r, (const char *const *)programs.at);
	if (certificates != NULL)
		add(&r, certificates);
	st = w.is_incomplete || r.is_incomplete || programs.is_incomplete ? ST_LIMIT :
	     c->brokered != NULL ?
	     sandbox_brokered((const char *const *)w.at, (const char *const *)r.at, c->brokered) :
	     sandbox_child((const char *const *)w.at, (const char *const *)r.at, c->has_tcp);
	for (size_t i = 0; i < PATHS_MAX; i++) {
		free(w.at[i]);
		free(r.at[i]);
	}
	return st;
}
