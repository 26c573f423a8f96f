/*
 * discover.c: runs voter-printer and parses its list of printers.
 */
#include "voter-client/kiosk/printer/discover.h"

#include "common/base/clock.h"
#include "common/base/sibling.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { SEARCH_MS = 60000, TEXT_BYTES = DISCOVER_MAX * (DISCOVER_DEVICE_BYTES + 32) };

/* Parses a line with four fields: "found", the status, the speed and the device. */
static void take_line(struct discover *out, char *line)
{
	static const struct { const char *word; enum discover_how how; } silent[] = {
		{ "silent", DISCOVER_SILENT }, { "denied", DISCOVER_DENIED }, { "busy", DISCOVER_BUSY },
	};
	struct discover_found f = { .how = DISCOVER_ANSWERS };
	char *field[4];

	for (size_t i = 0; i < 4; i++)
		if ((field[i] = strsep(&line, "\t")) == NULL)
			return;
	if (strcmp(field[0], "found") != 0 || strlen(field[3]) >= sizeof(f.device) ||
	    out->len == DISCOVER_MAX)
		return;
	for (size_t i = 0; i < sizeof(silent) / sizeof(silent[0]); i++)
		if (strcmp(field[1], silent[i].word) == 0)
			f.how = silent[i].how;
	f.speed = (unsigned int)strtoul(field[2], NULL, 10);
	memcpy(f.device, field[3], strlen(field[3]) + 1);
	if (f.how != DISCOVER_ANSWERS) {
		out->found[out->len++] = f;
		return;
	}
	memmove(out->found + out->answer + 1, out->found + out->answer,
	        (out->len - out->answer) * sizeof(f));
	out->found[out->answer++] = f;
	out->len++;
}

/* Reads the program's output until it ends or the search times out. */
static void read_answers(struct discover *out, int fd)
{
	uint64_t until = clock_mono_ms() + SEARCH_MS;
	struct pollfd in = { .fd = fd, .events = POLLIN };
	static char text[TEXT_BYTES];
	size_t have = 0;
	char *rest = text, *line;

	while (have < sizeof(text) - 1 && clock_mono_ms() < until) {
		ssize_t n = poll(&in, 1, 100) == 1 ? read(fd, text + have, sizeof(text) - 1 - have) : -1;

		if (n == 0 || (n < 0 && (in.revents & (POLLERR | POLLNVAL)) != 0))
			break;
		have += n > 0 ? (size_t)n : 0;
	}
	text[have] = '\0';
	while ((line = strsep(&rest, "\n")) != NULL)
		take_line(out, line);
}

enum status discover_printers(struct discover *out, const char *devices)
{
	const char *const argv[] = { "voter-printer", "find", devices == NULL ? NULL : "--devices",
	                             devices, NULL };
	struct sibling program;
	enum status st = sibling_start(&program, argv);

	*out = (struct discover){ .len = 0 };
	if (st != ST_OK)
		return st;
	read_answers(out, program.fd);
	sibling_end(&program);
	return ST_OK;
}
