/*
 * line.c: reads and writes the connection to a receipt printer, which is a device file, a serial
 * line or a TCP port (driver.h).
 */
#include "voter-client/kiosk/printer/driver/driver.h"

#include "common/base/alloc.h"
#include "common/base/clock.h"

#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <termios.h>
#include <unistd.h>

enum { CONNECT_MS = 3000, PAUSE_MS = 10 };

struct line {
	int fd;
};

/* --- opening ---------------------------------------------------------------------------------- */

static const struct { unsigned int baud; speed_t speed; } SPEEDS[] = {
	{ 9600, B9600 }, { 19200, B19200 }, { 38400, B38400 }, { 57600, B57600 }, { 115200, B115200 },
};

/* Sets a serial line to raw mode, with hardware flow control. */
static void make_raw(int fd, unsigned int baud)
{
	struct termios t;

	if (tcgetattr(fd, &t) != 0)
		return;   /* a USB printer is not a terminal */
	cfmakeraw(&t);
	t.c_cflag |= CLOCAL | CREAD | CRTSCTS;
	for (size_t i = 0; i < sizeof(SPEEDS) / sizeof(SPEEDS[0]); i++)
		if (SPEEDS[i].baud == baud)
			(void)cfsetspeed(&t, SPEEDS[i].speed);
	(void)tcsetattr(fd, TCSANOW, &t);
}

static int wait_connected(int fd)
{
	struct pollfd p = { .fd = fd, .events = POLLOUT };
	socklen_t len = sizeof(int);
	int error = 0;

	if (poll(&p, 1, CONNECT_MS) == 1 && getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &len) == 0 &&
	    error == 0)
		return fd;
	close(fd);
	return -1;
}

/* Connects to HOST:PORT or [ADDRESS]:PORT. Returns the socket, or -1. */
static int dial(const char *where)
{
	const struct addrinfo hints = { .ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICSERV };
	char host[256];
	const char *colon = strrchr(where, ':');
	struct addrinfo *found = NULL;
	size_t len;
	int fd = -1;

	if (colon == NULL || (len = (size_t)(colon - where)) >= sizeof(host))
		return -1;
	if (len > 2 && where[0] == '[' && colon[-1] == ']') {
		where++;
		len -= 2;
	}
	(void)snprintf(host, sizeof(host), "%.*s", (int)len, where);
	if (getaddrinfo(host, colon + 1, &hints, &found) != 0)
		return -1;
	for (const struct addrinfo *a = found; a != NULL && fd < 0; a = a->ai_next) {
		fd = socket(a->ai_family, a->ai_socktype | SOCK_NONBLOCK | SOCK_CLOEXEC, a->ai_protocol);
		if (fd >= 0) {
			(void)connect(fd, a->ai_addr, a->ai_addrlen);   /* wait_connected has the result */
			fd = wait_connected(fd);
		}
	}
	freeaddrinfo(found);
	return fd;
}

enum status line_open(struct line **out, const struct driver_config *c)
{
	static const char net[] = "tcp:";
	int fd;

	*out = NULL;
	if (strncmp(c->device, net, strlen(net)) == 0) {
		fd = dial(c->device + strlen(net));
	} else {
		fd = open(c->device, O_RDWR | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
		if (fd >= 0)
			make_raw(fd, c->speed);
	}
	if (fd < 0)
		return errno == EACCES || errno == EPERM ? ST_DENIED : errno == EBUSY ? ST_AGAIN :
		                                                                       ST_NOT_FOUND;
	if ((*out = alloc_zero(1, sizeof(**out))) == NULL) {
		close(fd);
		return ST_NO_MEMORY;
	}
	(*out)->fd = fd;
	return ST_OK;
}

void line_close(struct line *p)
{
	if (p == NULL)
		return;
	(void)tcflush(p->fd, TCIOFLUSH);   /* or close() blocks if no printer is attached */
	close(p->fd);
	free(p);
}

/* --- reading and writing ---------------------------------------------------------------------- */

size_t line_write(struct line *p, const uint8_t *bytes, size_t len, int wait_ms)
{
	struct pollfd out = { .fd = p->fd, .events = POLLOUT };
	size_t done = 0;

	while (done < len) {
		ssize_t n = write(p->fd, bytes + done, len - done);

		if (n > 0)
			done += (size_t)n;
		else if (n == 0 || (errno != EAGAIN && errno != EINTR) || poll(&out, 1, wait_ms) != 1 ||
		         (out.revents & POLLOUT) == 0)
			break;
	}
	return done;
}

/* This loops with pauses, because a USB printer may poll as readable without having any data. */
int line_read(struct line *p, int wait_ms)
{
	const uint64_t until = clock_mono_ms() + (uint64_t)wait_ms;
	struct pollfd in = { .fd = p->fd, .events = POLLIN };
	uint8_t byte;

	for (;;) {
		const ssize_t n = poll(&in, 1, wait_ms) == 1 ? read(p->fd, &byte, 1) : 0;
		const bool has_failed = n < 0 && errno != EAGAIN && errno != EINTR;
		const uint64_t now_ms = clock_mono_ms();

		if (n == 1)
			return byte;
		if (has_failed || now_ms >= until)
			return -1;
		wait_ms = (int)(until - now_ms);
		(void)poll(NULL, 0, PAUSE_MS);
	}
}

bool line_is_gone(const struct line *p)
{
	struct pollfd state = { .fd = p->fd, .events = POLLRDHUP };

	return poll(&state, 1, 0) == 1;
}
