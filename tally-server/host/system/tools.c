/*
 * tools.c: runs system programs, such as rsync and Caddy, without a shell, and captures their
 * output.
 */
#include "tally-server/host/system/tools.h"

#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

enum { NOT_STARTED = 127 };

/* In a session of its own, the child cannot open this process's terminal. */
static pid_t start(const char *folder, int output, const char *const argv[])
{
	const pid_t parent = getpid(), pid = output < 0 ? -1 : fork();

	if (pid != 0)
		return pid > 0 ? pid : 0;
	if (prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 && getppid() == parent &&
	    chdir(folder) == 0 && setsid() >= 0 &&
	    dup2(open("/dev/null", O_RDONLY | O_CLOEXEC), 0) == 0 && dup2(output, 1) == 1 &&
	    dup2(output, 2) == 2)
		(void)execvp(argv[0], (char *const *)(uintptr_t)argv);
	_exit(NOT_STARTED);
}

enum status tool_capture(const struct dir *dir, char *output, size_t size, struct fault *fault,
                         const char *const argv[])
{
	char beginning[FAULT_TEXT_BYTES];
	int file = memfd_create("output", MFD_CLOEXEC), how = -1;
	const pid_t pid = start(dir->path, file, argv);
	ssize_t len;

	if (pid > 0)
		(void)waitpid(pid, &how, 0);
	len = file < 0 ? 0 : pread(file, output, size - 1, 0);
	output[len > 0 ? len : 0] = '\0';
	if (file >= 0)
		(void)close(file);
	if (how == 0)
		return ST_OK;
	if (WIFEXITED(how) && WEXITSTATUS(how) == NOT_STARTED && len <= 0)
		return fault_set(fault, ST_NOT_FOUND, "the program %s is missing on this computer",
		                 argv[0]);
	(void)snprintf(beginning, sizeof(beginning), "%s", output);
	for (char *p = beginning; (p = strpbrk(p, "\r\n")) != NULL;)
		*p = ' ';
	return fault_set(fault, ST_IO, "%s failed: %s", argv[0], beginning);
}

enum status tool_run(const struct dir *dir, struct fault *fault, const char *const argv[])
{
	char output[FAULT_TEXT_BYTES];

	return tool_capture(dir, output, sizeof(output), fault, argv);
}
