/*
 * tools.c: runs system programs, such as rsync and Caddy, without a shell, and captures their
 * output.
 */
#include "tally-server/hosted/election/system/tools.h"

#include "tally-server/hosted/election/base/network_client.h"

#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

enum status tool_capture(const struct dir *dir, char *output, size_t size, struct fault *fault,
                         const char *const argv[])
{
	char beginning[FAULT_TEXT_BYTES];
	const int file = memfd_create("output", MFD_CLOEXEC);
	const struct subprocess tool = {
		.argv = argv, .folder = dir->path, .input = SUBPROCESS_NULL, .output = SUBPROCESS_FD(file),
		.error = SUBPROCESS_FD(file), .group = SUBPROCESS_OWN_SESSION, .orphan_signal = SIGKILL,
	};
	pid_t pid;
	const enum status started = subprocess_start(&pid, &tool);
	const int code = subprocess_wait(pid);
	const ssize_t len = file < 0 ? 0 : pread(file, output, size - 1, 0);

	output[len > 0 ? len : 0] = '\0';
	if (file >= 0)
		(void)close(file);
	if (code == 0)
		return ST_OK;
	if (started == ST_NOT_FOUND || started == ST_DENIED)
		return fault_set(fault, ST_NOT_FOUND, "the program %s is missing on this computer",
		                 argv[0]);
	(void)snprintf(beginning, sizeof(beginning), "%s",
	               started == ST_OK ? output : fault_reason(started));
	for (char *p = beginning; (p = strpbrk(p, "\r\n")) != NULL;)
		*p = ' ';
	return fault_set(fault, ST_IO, "%s failed: %s", argv[0], beginning);
}

enum status tool_run(const struct dir *dir, struct fault *fault, const char *const argv[])
{
	char output[FAULT_TEXT_BYTES];

	return tool_capture(dir, output, sizeof(output), fault, argv);
}

struct command {
	const struct dir *dir;
	const char *const *argv;
	size_t output_size;
};

static enum status run_command(void *output, const void *argument, struct fault *fault)
{
	const struct command *c = argument;

	return tool_capture(c->dir, output, c->output_size, fault, c->argv);
}

enum status tool_connect(const struct dir *dir, char *output, size_t size, const char *const *write,
                         const char *const *read, struct fault *fault, const char *const argv[])
{
	const enum status st = network_client_run(&(struct network_job){
		.work = run_command, .argument = &(struct command){ dir, argv, size }, .answer_size = size,
		.write = write, .read = read,
	}, output, fault);

	output[size - 1] = '\0';
	return st;
}

bool tool_is_unit(const char *unit, const char *state)
{
	static const struct dir ROOT = { "/" };
	char output[FAULT_TEXT_BYTES];

	return tool_capture(&ROOT, output, sizeof(output), NULL,
	                    ARGV("systemctl", FORMAT("is-%s", state), unit)) == ST_OK &&
	       strstr(output, FORMAT("%s\n", state)) != NULL;
}
