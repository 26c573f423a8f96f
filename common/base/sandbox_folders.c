/*
 * sandbox_folders.c: which files a process reaches, by Landlock: see sandbox.h.
 *
 * Landlock is Linux 5.13 and later; Debian 12 has its second version.  Rights that a kernel does
 * not know yet are not asked for.
 */
#include "common/base/sandbox.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/landlock.h>
#include <stdint.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

/* Of a later kernel than the headers. */
#define REFER        (UINT64_C(1) << 13)
#define TRUNCATE     (UINT64_C(1) << 14)
#define RESOLVE_UNIX (UINT64_C(1) << 16)
enum { SCOPE_SOCKETS_AND_SIGNALS = 3 };
enum { VERSION_SCOPES = 6, VERSION_UNIX = 9 };

/* struct landlock_ruleset_attr.  An older kernel accepts it if the later members are 0. */
struct ruleset {
	uint64_t files, network, scopes;
};

static const uint64_t READ = LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_READ_DIR |
	LANDLOCK_ACCESS_FS_EXECUTE;
static const uint64_t OF_FILES = LANDLOCK_ACCESS_FS_READ_FILE | LANDLOCK_ACCESS_FS_WRITE_FILE |
	LANDLOCK_ACCESS_FS_EXECUTE | TRUNCATE | RESOLVE_UNIX;
static const uint64_t NOT_FOR_CHILDREN = LANDLOCK_ACCESS_FS_EXECUTE | LANDLOCK_ACCESS_FS_MAKE_SYM |
	LANDLOCK_ACCESS_FS_MAKE_FIFO | LANDLOCK_ACCESS_FS_MAKE_CHAR | LANDLOCK_ACCESS_FS_MAKE_BLOCK;
static const uint64_t BROKERED = LANDLOCK_ACCESS_FS_READ_DIR | LANDLOCK_ACCESS_FS_REMOVE_FILE |
	LANDLOCK_ACCESS_FS_REMOVE_DIR | RESOLVE_UNIX;

/* Everything that this version can forbid. */
static uint64_t all_rights(long version)
{
	uint64_t rights = (LANDLOCK_ACCESS_FS_MAKE_SYM << 1) - 1;

	if (version >= 2)
		rights |= REFER;
	if (version >= 3)
		rights |= TRUNCATE;
	return rights;
}

static enum status allow(int rules, const char *path, uint64_t rights)
{
	struct landlock_path_beneath_attr beneath = { .allowed_access = rights };
	struct stat info;
	long done;

	beneath.parent_fd = open(path, O_PATH | O_CLOEXEC);
	if (beneath.parent_fd < 0)
		return errno == ENOENT || errno == ENOTDIR ? ST_OK : ST_DENIED;
	if (fstat(beneath.parent_fd, &info) == 0 && !S_ISDIR(info.st_mode))
		beneath.allowed_access &= OF_FILES;
	done = syscall(SYS_landlock_add_rule, rules, LANDLOCK_RULE_PATH_BENEATH, &beneath, 0);
	(void)close(beneath.parent_fd);
	return done == 0 ? ST_OK : ST_DENIED;
}

static enum status allow_all(int rules, const char *const *paths, uint64_t rights)
{
	enum status st = ST_OK;

	for (size_t i = 0; st == ST_OK && paths[i] != NULL; i++)
		st = allow(rules, paths[i], rights);
	return st;
}

static long find_version(void)
{
	return syscall(SYS_landlock_create_ruleset, NULL, 0, LANDLOCK_CREATE_RULESET_VERSION);
}

static enum status enforce(const struct ruleset *handled, const char *const *write,
                           uint64_t write_rights, const char *const *read, const char *brokered)
{
	const long rules = syscall(SYS_landlock_create_ruleset, handled, sizeof(*handled), 0);
	enum status st;

	if (rules < 0)
		return ST_DENIED;
	if ((st = allow_all((int)rules, write, write_rights)) == ST_OK &&
	    (st = allow_all((int)rules, read, READ)) == ST_OK &&
	    (brokered == NULL ||
	     (st = allow((int)rules, brokered, handled->files & BROKERED)) == ST_OK) &&
	    (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 ||
	     syscall(SYS_landlock_restrict_self, (int)rules, 0) != 0))
		st = ST_DENIED;
	(void)close((int)rules);
	return st;
}

enum status sandbox_folders(const char *const *write, const char *const *read)
{
	const long version = find_version();
	const struct ruleset handled = { .files = all_rights(version) };

	return version < 1 ? ST_NOT_FOUND : enforce(&handled, write, handled.files, read, NULL);
}

static enum status confine_child(const char *const *write, const char *const *read,
                                 const char *brokered, bool has_tcp)
{
	const long version = find_version();
	const struct ruleset handled = {
		.files = all_rights(version) | (version >= VERSION_UNIX ? RESOLVE_UNIX : 0),
		.scopes = version >= VERSION_SCOPES ? SCOPE_SOCKETS_AND_SIGNALS : 0,
	};
	const enum status st = version < 1 ? ST_NOT_FOUND :
		enforce(&handled, write, handled.files & ~NOT_FOR_CHILDREN, read, brokered);

	return st == ST_OK ? sandbox_child_calls(has_tcp) : st;
}

enum status sandbox_child(const char *const *write, const char *const *read, bool has_tcp)
{
	return confine_child(write, read, NULL, has_tcp);
}

enum status sandbox_brokered(const char *const *write, const char *const *read, const char *folder)
{
	return confine_child(write, read, folder, false);
}
