/*
 * socket_probe.c: with LD_PRELOAD, lets a test ask what a running process can reach.  On SIGWINCH,
 * the process tries the test's Unix socket $PROBE_SOCKET and file $PROBE_FILE, and tells its log.
 */
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

static struct sockaddr_un bus = { .sun_family = AF_UNIX };
static const char *file;
static char report[4][128];
static int report_len[4];

static void probe(int number)
{
	const int before = errno, fd = open(file, O_RDONLY | O_CLOEXEC);
	const int to = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	const bool is_connected = connect(to, (const struct sockaddr *)&bus, sizeof(bus)) == 0;
	const int which = 2 * is_connected + (fd >= 0);

	(void)number;
	(void)!write(STDERR_FILENO, report[which], (size_t)report_len[which]);
	(void)close(fd);
	(void)close(to);
	errno = before;
}

__attribute__((constructor)) static void start(int argc, char **argv)
{
	static const char *const REACHED[] = { "nothing", "the file", "the socket", "both" };
	const struct sigaction action = { .sa_handler = probe, .sa_flags = SA_RESTART };
	const char *path = getenv("PROBE_SOCKET");

	if ((file = getenv("PROBE_FILE")) == NULL || path == NULL || argc < 2)
		return;
	(void)snprintf(bus.sun_path, sizeof(bus.sun_path), "%s", path);
	for (size_t i = 0; i < 4; i++)
		report_len[i] = snprintf(report[i], sizeof(report[i]), "%.32s %.32s reaches %s\n",
		                         program_invocation_short_name, argv[1], REACHED[i]);
	(void)sigaction(SIGWINCH, &action, NULL);
}
