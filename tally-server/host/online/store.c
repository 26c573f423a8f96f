/*
 * store.c: the home folder, its owner and its lock: see online.h.
 */
#include "tally-server/host/online/online.h"

#include <errno.h>
#include <grp.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { LOCK_TRIES = 6000, LOCK_PAUSE_US = 20000 };

static uid_t owner;   /* 0: this process did not give up root */

/* Root stays only as the saved user id, which no child inherits. */
void store_as_root(bool is_root)
{
	uid_t user = is_root ? 0 : owner;

	if (owner != 0 && setresuid(user, user, 0) != 0)
		abort();
}

static bool become_owner(const char *home)
{
	const struct passwd *user;
	struct stat folder;

	if (geteuid() != 0 || stat(home, &folder) != 0 || folder.st_uid == 0)
		return true;
	if ((user = getpwuid(folder.st_uid)) == NULL || setgroups(0, NULL) != 0 ||
	    setgid(user->pw_gid) != 0)
		return false;
	owner = folder.st_uid;
	store_as_root(false);
	return true;
}

enum status store_enter(struct online *o, const char *home, struct fault *fault)
{
	static const char *const FOLDERS[] = {
		"gateway", "public", "status", "inbox", "private", "private/answers", "private/outbox",
		"private/queued", "private/changes"
	};
	enum status st = ST_OK;

	if (o->from[0] == '\0' && getcwd(o->from, sizeof(o->from)) == NULL)
		o->from[0] = '\0';
	if ((mkdir(home, 0700) != 0 && errno != EEXIST) || chdir(home) != 0 || !become_owner("."))
		return store_refuse(fault, file_status(errno), home);
	for (size_t i = 0; i < sizeof(FOLDERS) / sizeof(FOLDERS[0]); i++) {
		st = file_make_folder(FOLDERS[i], strncmp(FOLDERS[i], "private", 7) == 0 ? FILE_PRIVATE :
		                                                                         FILE_PUBLIC);
		if (st != ST_OK && st != ST_EXISTS)
			return store_refuse(fault, st, home);
	}
	if ((st = dir_open(&o->dir.home, ".", fault)) != ST_OK)
		return st;
	layout_online(&o->dir, &o->dir.home);
	return chdir("private") == 0 ? ST_OK : store_refuse(fault, file_status(errno), home);
}

enum status store_lock(int *lock, struct fault *fault)
{
	enum status st = file_lock(lock, "../step.lock");

	for (int i = 0; st == ST_AGAIN && i < LOCK_TRIES; i++) {
		(void)usleep(LOCK_PAUSE_US);
		st = file_lock(lock, "../step.lock");
	}
	if (st == ST_AGAIN)
		return fault_set(fault, st, "the service is busy; try again in a minute");
	return st == ST_OK ? ST_OK : store_refuse(fault, st, "step.lock");
}
