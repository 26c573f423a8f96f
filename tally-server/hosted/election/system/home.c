/*
 * home.c: creates and locks an online election's home folder, and switches between root and the
 * folder's owner.
 */
#include "tally-server/hosted/election/system/home.h"

#include "common/office/office.h"

#include <errno.h>
#include <grp.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { LOCK_TRIES = 6000, LOCK_PAUSE_US = 20000 };

static uid_t owner;   /* the home folder's owner; 0 if this process cannot become root again */

/* --- users ------------------------------------------------------------------------------------ */

/* Root stays only as the saved user id, which execve resets. */
void home_as_root(bool is_root)
{
	const uid_t user = is_root ? 0 : owner;

	if (owner != 0 && setresuid(user, user, 0) != 0)
		abort();
}

void home_drop_root(void)
{
	if (owner != 0 && setresuid(owner, owner, owner) != 0)
		abort();
	owner = 0;
}

enum status home_become_owner(const struct dir *home, struct fault *fault)
{
	const struct passwd *user;
	struct stat folder;

	if (geteuid() != 0 || stat(home->path, &folder) != 0 || folder.st_uid == 0)
		return ST_OK;
	if ((user = getpwuid(folder.st_uid)) == NULL ||
	    initgroups(user->pw_name, user->pw_gid) != 0 || setgid(user->pw_gid) != 0) {
		(void)fault_set(fault, ST_DENIED, "cannot switch to the user who owns %s", home->path);
		fault_next(fault, "Check the folder's owner and the disk.");
		return ST_DENIED;
	}
	owner = folder.st_uid;
	home_as_root(false);
	return ST_OK;
}

enum status home_read_input(uint8_t **out, size_t *len, const char *path, size_t max,
                            struct fault *fault)
{
	enum status st;

	home_as_root(true);
	st = office_read(out, len, path, max, fault);
	home_as_root(false);
	return st;
}

/* --- the folder ------------------------------------------------------------------------------- */

enum status home_make_folders(const struct election_dir *dir, struct fault *fault)
{
	static const char *const PRIVATE[] = { ".", STATE_ANSWERS, STATE_OUTBOX, STATE_QUEUED,
		                                   STATE_CHANGES };
	const struct dir *const public[] = { &dir->gateway, &dir->public, &dir->status, &dir->inbox };
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && i < sizeof(public) / sizeof(public[0]); i++)
		st = dir_make(public[i], fault, ".", FILE_PUBLIC);
	for (size_t i = 0; st == ST_OK && i < sizeof(PRIVATE) / sizeof(PRIVATE[0]); i++)
		st = dir_make(&dir->work, fault, PRIVATE[i], FILE_PRIVATE);
	return st;
}

enum status home_attach(struct election_dir *out, const char *path, struct fault *fault)
{
	struct dir home;
	enum status st;

	if (mkdir(path, 0700) != 0 && errno != EEXIST)
		return fault_set(fault, file_status(errno), "%s cannot be written: %s", path,
		                 strerror(errno));
	if ((st = dir_open(&home, path, fault)) != ST_OK ||
	    (st = home_become_owner(&home, fault)) != ST_OK)
		return st;
	layout_online(out, &home);
	return home_make_folders(out, fault);
}

enum status home_lock(const struct election_dir *dir, int *lock, struct fault *fault)
{
	const enum status st = dir_lock(&dir->home, lock, STATE_STEP_LOCK, LOCK_TRIES, LOCK_PAUSE_US);

	if (st == ST_AGAIN)
		return fault_set(fault, st, "the service is busy; try again in a minute");
	return st == ST_OK ? ST_OK : dir_refuse(&dir->home, fault, st, STATE_STEP_LOCK);
}
