/*
 * key_guard.c: decides which files of an election's folder its API process may use.
 *
 * Landlock cannot exclude some names from a folder, so it lets the API process only list and delete
 * files. A broker process opens, creates and renames them on request, if the table of files allows
 * it (tally-server/hosted/election/state/files.h).
 *
 * Invariant: a guarded name is never opened, created, or either side of a rename. So the API
 * process cannot give a key another name, under which it or the service would read the key later.
 * A file that begins like a key or a passphrase is refused whatever its name.
 */
#include "tally-server/hosted/supervisor/key_guard.h"

#include "common/base/broker.h"
#include "common/base/sandbox.h"
#include "tally-server/hosted/election/base/program.h"
#include "tally-server/hosted/election/state/files.h"

#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

/* Whatever the table says, a path is refused if it contains one of these. Settings name files and
 * programs for the service to use. The last two are other spellings of a path. */
static const char *const GUARDED[] = { ".key", ".ini", "/.", "//" };
/* See crypto/seal.h and common/base/passphrase.h. */
static const char *const KEY_BEGINNINGS[] = { "KALPSEK1", "KALPSEAL", "machine-key:" };

static bool holds_key(const char *path)
{
	const int fd = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	char head[sizeof("machine-key:")] = "";
	const bool is_read = fd >= 0 && read(fd, head, sizeof(head) - 1) > 0;

	if (fd >= 0)
		(void)close(fd);
	for (size_t i = 0; is_read && i < sizeof(KEY_BEGINNINGS) / sizeof(KEY_BEGINNINGS[0]); i++)
		if (strncasecmp(head, KEY_BEGINNINGS[i], strlen(KEY_BEGINNINGS[i])) == 0)
			return true;
	return false;
}

static bool allows(const char *path, bool is_change, const void *context)
{
	const struct dir *folder = context;
	const size_t len = strlen(folder->path);
	bool is_guarded;

	if (strncmp(path, folder->path, len) != 0 || path[len] != '/')
		return false;
	is_guarded = !files_allow_api(path + len + 1, is_change);
	for (size_t i = 0; i < sizeof(GUARDED) / sizeof(GUARDED[0]); i++)
		is_guarded = is_guarded || strcasestr(path + len, GUARDED[i]) != NULL;
	if (!is_guarded && !holds_key(path))
		return true;
	(void)fprintf(stderr, "kalpis-server: the API process may not use %s\n", path);
	return false;
}

bool key_guard_fork(const char *folder)
{
	struct dir resolved;
	int ends[2];
	pid_t pid;

	if (dir_open(&resolved, folder, NULL) != ST_OK ||
	    socketpair(AF_UNIX, SOCK_SEQPACKET, 0, ends) != 0 || (pid = fork()) < 0)
		return false;
	if (pid == 0) {
		if (close(ends[0]) != 0 || dup2(ends[1], BROKER_SOCKET) < 0)
			return false;
		closefrom(BROKER_SOCKET + 1);
		return prctl(PR_SET_PDEATHSIG, SIGTERM) == 0;
	}
	(void)close(ends[1]);
	(void)close(STDIN_FILENO);   /* the broker never sees the request */
	(void)close(STDOUT_FILENO);
	if (sandbox_child(ARGV(resolved.path), ARGV(NULL), false) == ST_OK)
		broker_serve(ends[0], allows, &resolved);
	(void)close(ends[0]);
	_exit(waitpid(pid, NULL, 0) != pid);
}
