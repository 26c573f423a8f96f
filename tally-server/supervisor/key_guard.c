/*
 * key_guard.c: decides which files of an election's folder its API process may use.
 *
 * Landlock cannot exclude some names from a folder, so it lets the API process only list and delete
 * files. A broker process opens, creates and renames them on request. It refuses keys and
 * passphrases, the folders of the nodes, the gateway and the automatic trustees, the stored codes
 * of members who sign in, and any change to a page that the election serves.
 *
 * Invariant: a guarded name is never opened, created, or either side of a rename. So the API
 * process cannot give a key another name, under which it or the service would read the key later.
 * A file that begins like a key or a passphrase is refused whatever its name.
 */
#include "tally-server/supervisor/key_guard.h"

#include "common/base/broker.h"
#include "common/base/sandbox.h"
#include "tally-server/host/base/program.h"

#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

/* A path below the folder is refused if it contains one of these, once "/" has been appended. That
 * covers the temporary files of the same names. */
static const char *const GUARDED[] = {
	".key", "/" LAYOUT_PASSPHRASE,
	"/server-",                     /* the nodes' folders and settings */
	"/gateway",                     /* its folders and passphrase */
	".ini",                         /* settings name files and programs for the service to use */
	"/" LAYOUT_AUTOMATIC "/",       /* also holds the operator's approvals */
	"/" CODE_STORE_FOLDER "/codes",
	"/public/",                     /* has the page in which trustees unlock their keys */
	"/.", "//",                     /* other spellings, and the record of verified archives */
};

/* These are served at the election's address, where a script could get at voters' codes and
 * trustees' keys. */
static const char *const READ_ONLY[] = { "/status/", "/result/", "/results/", NULL };
/* See crypto/seal.h and common/base/passphrase.h. */
static const char *const KEY_BEGINNINGS[] = { "KALPSEK1", "KALPSEAL", "machine-key:", NULL };

static bool begins_with(const char *text, const char *const *beginnings)
{
	for (size_t i = 0; beginnings[i] != NULL; i++)
		if (strncasecmp(text, beginnings[i], strlen(beginnings[i])) == 0)
			return true;
	return false;
}

static bool holds_key(const char *path)
{
	const int fd = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	char head[sizeof("machine-key:")] = "";
	const bool is_read = fd >= 0 && read(fd, head, sizeof(head) - 1) > 0;

	if (fd >= 0)
		(void)close(fd);
	return is_read && begins_with(head, KEY_BEGINNINGS);
}

static bool allows(const char *path, bool is_change, const void *context)
{
	const struct dir *folder = context;
	const size_t len = strlen(folder->path);
	char below[LIMIT_PATH_BYTES + 1];
	bool is_guarded;

	if (strncmp(path, folder->path, len) != 0 || path[len] != '/')
		return false;
	(void)snprintf(below, sizeof(below), "%s/", path + len);
	is_guarded = is_change && begins_with(below, READ_ONLY);
	for (size_t i = 0; i < sizeof(GUARDED) / sizeof(GUARDED[0]); i++)
		is_guarded = is_guarded || strcasestr(below, GUARDED[i]) != NULL;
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
