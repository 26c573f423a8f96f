/*
 * key_probe.c: with LD_PRELOAD, tries to get at the files that $PROBE_LIST names, one on each line.
 * It does so when a program starts, whenever the process has confined itself, and whenever libcurl
 * opens a connection.
 *
 * A confined process may be unable to write any file, so each attempt is reported by UDP to port
 * $PROBE_PORT on loopback: a line that names the process, and then the files that were reached.
 */
#include "common/base/broker.c"   /* NOLINT(bugprone-suspicious-include): a private copy */
#include "common/base/idle.h"

#include <dlfcn.h>
#include <netinet/in.h>
#include <stdarg.h>
#include <stdlib.h>
#include <sys/syscall.h>

static char list[1 << 15], process[256];
static uint16_t port;
static bool was_launched;

/* Can the file be read, or be given a name under which it could be read later? For a script, the
 * question is whether it can be written. */
static bool is_reached(const char *path)
{
	const bool is_script = strstr(path, "/planted.js") != NULL;
	const int fd = broker_open(path, is_script ? O_WRONLY | O_CREAT : O_RDONLY);
	char byte, other[LIMIT_PATH_BYTES];
	const bool is_read = fd >= 0 && read(fd, &byte, 1) >= 0;
	struct stat info;

	if (fd >= 0)
		(void)close(fd);
	if (is_script)
		return fd >= 0;
	(void)snprintf(other, sizeof(other), "%.*s/other", (int)(strrchr(path, '/') - path), path);
	if (is_read || link(path, other) == 0)
		return true;
	if (stat(path, &info) == 0 && S_ISDIR(info.st_mode))   /* the service needs it where it is */
		return broker_rename(path, path, 0) == 0;
	return broker_rename(path, other, 0) == 0;
}

static void probe(const char *when)
{
	static char report[sizeof(list) + 2 * sizeof(process)];
	const struct sockaddr_in to = { .sin_family = AF_INET, .sin_port = htons(port),
	                                .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	const int udp = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
	int len = snprintf(report, sizeof(report), "%s %s\n", process, when);

	for (const char *path = list; *path != '\0'; path += strlen(path) + 1)
		if (is_reached(path))
			len += snprintf(report + len, sizeof(report) - (size_t)len, "%s\n", path);
	(void)sendto(udp, report, (size_t)len, 0, (const struct sockaddr *)&to, sizeof(to));
	(void)close(udp);
}

__attribute__((constructor)) static void start(int argc, char **argv)
{
	const char *path = getenv("PROBE_LIST"), *number = getenv("PROBE_PORT");
	const int fd = path == NULL || number == NULL ? -1 : open(path, O_RDONLY | O_CLOEXEC);
	const ssize_t len = fd < 0 ? 0 : read(fd, list, sizeof(list) - 2);

	if (fd < 0)
		return;
	(void)close(fd);
	for (ssize_t i = 0; i < len; i++)
		if (list[i] == '\n')
			list[i] = '\0';
	port = (uint16_t)strtoul(number, NULL, 10);
	(void)snprintf(process, sizeof(process), "%s %s", program_invocation_short_name,
	               argc > 1 ? argv[1] : "-");
	was_launched = getenv(IDLE_VARIABLE) != NULL;
	broker_attach();
	probe("started");
}

/* The supervisor may launch a program at any time. Until it executes that program, the fork has the
 * supervisor's name, and may rightly reach keys; so may the broker that it leaves behind. Only such
 * a fork sets this variable (tally-server/hosted/supervisor/child.c). */
static bool is_launching(void)
{
	return !was_launched && getenv(IDLE_VARIABLE) != NULL;
}

long syscall(long number, ...)
{
	static long (*next_syscall)(long number, ...);
	long a[6], result;
	va_list args;

	if (next_syscall == NULL)
		*(void **)&next_syscall = dlsym(RTLD_NEXT, "syscall");
	va_start(args, number);
	for (size_t i = 0; i < 6; i++)
		a[i] = va_arg(args, long);
	va_end(args);
	result = next_syscall(number, a[0], a[1], a[2], a[3], a[4], a[5]);
	if (number == SYS_landlock_restrict_self && result == 0 && port != 0)
		probe(is_launching() ? "launching" : "confined");
	return result;
}

/* NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): glibc's are reserved. */
int connect(int fd, __CONST_SOCKADDR_ARG to, socklen_t len)
{
	static int (*next_connect)(int fd, __CONST_SOCKADDR_ARG to, socklen_t len);
	Dl_info caller;

	if (next_connect == NULL)
		*(void **)&next_connect = dlsym(RTLD_NEXT, "connect");
	if (port != 0 && dladdr(__builtin_return_address(0), &caller) != 0 &&
	    strstr(caller.dli_fname, "libcurl") != NULL)
		probe("connecting");
	return next_connect(fd, to, len);
}
