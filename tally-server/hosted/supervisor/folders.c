/*
 * folders.c: creates the server's folders with their permissions.
 */
#include "tally-server/hosted/supervisor/folders.h"

#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/base/layout.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define HTTP_SOCKET "http"   /* the socket on which a gateway or front listens */

const char *const FOLDERS_GATEWAY_READS[] = {
	LAYOUT_GATEWAY, LAYOUT_PUBLIC, LAYOUT_STATUS, LAYOUT_RESULT, LAYOUT_RESULTS, NULL
};
const char *const FOLDERS_GATEWAY_WRITES[] = { LAYOUT_INBOX, LAYOUT_GATEWAY_DATA, NULL };

struct dir folders_of(const struct dir *home, const char *parent, uint64_t id)
{
	return dir_child(home, FORMAT("%s/%llu", parent, (unsigned long long)id));
}

struct dir folders_work(const struct dir *home, uint64_t id)
{
	return dir_child(home, FORMAT(FOLDERS_ELECTIONS "/%llu/" LAYOUT_WORK, (unsigned long long)id));
}

struct election_dir folders_of_election(const struct dir *home, uint64_t id)
{
	const struct dir folder = folders_of(home, FOLDERS_ELECTIONS, id);
	struct election_dir dir;

	layout_online(&dir, &folder);
	return dir;
}

struct dir folders_site(const struct dir *home, const char *name)
{
	return dir_child(home, FORMAT(FOLDERS_SITES "/%s", name));
}

/* A meeting keeps its keys at the top of its folder. */
struct dir folders_keys(const struct dir *election)
{
	return dir_child(election, dir_has(election, LAYOUT_AUTOMATIC) ? LAYOUT_AUTOMATIC :
	                           LAYOUT_WORK "/" LAYOUT_AUTOMATIC);
}

struct path folders_socket(const struct dir *run, const char *name)
{
	const struct dir folder = dir_child(run, name);

	return dir_path(&folder, HTTP_SOCKET);
}

static enum status make_all(const struct dir *parent, const char *const *names,
                            enum file_access access, struct fault *fault)
{
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && names[i] != NULL; i++)
		st = dir_make(parent, fault, names[i], access);
	return st;
}

enum status folders_make(const struct dir *home, struct fault *fault)
{
	static const char *const PUBLIC[] = { FOLDERS_ELECTIONS, FOLDERS_SITES, FOLDERS_FRONT, NULL };
	static const char *const PRIVATE[] = { FOLDERS_PRIVATE, FOLDERS_HOSTED, FOLDERS_RUNNING,
	                                       FOLDERS_MAIL, FOLDERS_PARTNERS, NULL };
	const enum status st = make_all(home, PUBLIC, FILE_PUBLIC, fault);

	return st != ST_OK ? st : make_all(home, PRIVATE, FILE_PRIVATE, fault);
}

/* Lets the home folder's group, and thus the gateway, write to a subfolder. A restore may have lost
 * the group and the permissions, so they are set each time. */
static enum status share(const struct dir *election, const char *name, const struct dir *home,
                         struct fault *fault)
{
	const struct path path = dir_path(election, name);
	struct stat info;

	if (stat(home->path, &info) == 0 && lchown(path.text, (uid_t)-1, info.st_gid) == 0 &&
	    chmod(path.text, 0770) == 0)
		return ST_OK;
	return dir_refuse(election, fault, file_status(errno), name);
}

enum status folders_make_election(const struct dir *home, uint64_t id, struct fault *fault)
{
	const struct dir election = folders_of(home, FOLDERS_ELECTIONS, id);
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id);
	enum status st;

	if ((st = dir_make(&hosted, fault, ".", FILE_PRIVATE)) != ST_OK ||
	    (st = dir_make(&election, fault, ".", FILE_PUBLIC)) != ST_OK ||
	    (st = dir_make(&election, fault, LAYOUT_WORK, FILE_PRIVATE)) != ST_OK ||
	    (st = make_all(&election, FOLDERS_GATEWAY_READS, FILE_PUBLIC, fault)) != ST_OK)
		return st;
	st = make_all(&election, FOLDERS_GATEWAY_WRITES, FILE_PRIVATE, fault);
	for (size_t i = 0; st == ST_OK && FOLDERS_GATEWAY_WRITES[i] != NULL; i++)
		st = share(&election, FOLDERS_GATEWAY_WRITES[i], home, fault);
	return st;
}

void folders_remove(const struct dir *folder)
{
	dir_empty(folder, ".");
	(void)rmdir(folder->path);   /* it may never have existed */
}

void folders_discard(const struct dir *home, const struct dir *election)
{
	struct stat info;

	folders_remove(election);
	for (const char *const *name = FOLDERS_GATEWAY_WRITES; *name != NULL; name++)
		if (lstat(dir_path(election, *name).text, &info) == 0 &&
		    dir_make(home, NULL, FOLDERS_DISCARDED, FILE_PUBLIC) == ST_OK)
			(void)rename(dir_path(election, *name).text,   /* or the folder stays */
			             folders_of(home, FOLDERS_DISCARDED, info.st_ino).path);
	folders_remove(election);
}

bool folders_sweep(const struct dir *home)
{
	struct file_names left = { 0 };
	bool is_empty;

	if (!dir_has(home, FOLDERS_DISCARDED))
		return true;
	dir_empty(home, FOLDERS_DISCARDED);
	is_empty = dir_list_all(home, FOLDERS_DISCARDED, &left, 1) == ST_OK && left.count == 0;
	file_names_free(&left);
	return is_empty;
}

enum status folders_swap(const struct dir *folder, const struct dir *place, struct fault *fault)
{
	if (renameat2(AT_FDCWD, folder->path, AT_FDCWD, place->path,
	              dir_has(place, ".") ? RENAME_EXCHANGE : 0) == 0)
		return ST_OK;
	return dir_refuse(place, fault, file_status(errno), ".");
}

int folders_lock_election(const struct dir *home, uint64_t id, bool is_shared)
{
	const int fd = open(folders_of(home, FOLDERS_ELECTIONS, id).path,
	                    O_RDONLY | O_DIRECTORY | O_CLOEXEC);

	if (fd < 0 || flock(fd, (is_shared ? LOCK_SH : LOCK_EX) | LOCK_NB) == 0)
		return fd;
	(void)close(fd);
	return -1;
}

void folders_remove_election(const struct dir *home, uint64_t id)
{
	const struct dir election = folders_of(home, FOLDERS_ELECTIONS, id);
	const struct dir hosted = folders_of(home, FOLDERS_HOSTED, id);
	struct stat info;

	/* A draft's mailer or test may still run, and would put new files under the old path. */
	if (lstat(election.path, &info) == 0 &&
	    dir_make(home, NULL, FOLDERS_DISCARDED, FILE_PUBLIC) == ST_OK) {
		const struct dir moved = folders_of(home, FOLDERS_DISCARDED, info.st_ino);

		if (rename(election.path, moved.path) == 0)
			folders_discard(home, &moved);
	}
	folders_discard(home, &election);
	folders_remove(&hosted);
}
