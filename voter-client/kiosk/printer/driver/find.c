/*
 * find.c: finds this machine's printers (driver.h).
 *
 * A receipt printer is recognised by its reply to a status request.  USB printers that do not reply
 * are reported too, so that the user can see what is plugged in.
 */
#include "voter-client/kiosk/printer/driver/driver.h"

#include <glob.h>
#include <stdio.h>
#include <string.h>

enum { USUAL_SPEED = 115200 };

struct search {
	const char *devices;
	find_fn *tell;
	void *ctx;
};

/* The most common speed is tried first. */
static const unsigned int SPEEDS[] = { USUAL_SPEED, 38400, 19200, 9600 };

/* A serial port may be the system console, which must not be probed. */
static bool is_console(const char *path)
{
	const char *name = strrchr(path, '/') + 1;
	char names[256] = "";
	FILE *f = fopen("/sys/class/tty/console/active", "re");
	bool found = false;

	if (f == NULL)
		return false;
	if (fgets(names, sizeof(names), f) != NULL)
		for (char *rest = names, *one; (one = strsep(&rest, " \n")) != NULL;)
			found = found || strcmp(one, name) == 0;
	(void)fclose(f);
	return found;
}

static enum driver_paper paper_of(const struct driver_config *c)
{
	struct driver_printer printer;
	enum driver_paper paper;

	if (receipt_open(&printer, c) != ST_OK)
		return PAPER_OFFLINE;
	paper = printer.paper(printer.ctx);
	printer.free(printer.ctx);
	return paper;
}

static void try_port(const struct search *s, const char *path, bool is_serial)
{
	struct find_found found = { .device = path, .speed = USUAL_SPEED, .paper = PAPER_OFFLINE };
	size_t speeds = is_serial ? sizeof(SPEEDS) / sizeof(SPEEDS[0]) : 1;

	if (is_serial && is_console(path))
		return;
	for (size_t i = 0; i < speeds; i++) {
		const struct driver_config c = { .device = path, .width = DRIVER_DOTS_MIN,
		                                 .speed = SPEEDS[i] };

		found.why = receipt_answers(&c);
		if (found.why == ST_OK) {
			found.speed = SPEEDS[i];
			found.paper = paper_of(&c);
		}
		if (found.why != ST_TIMEOUT)
			break;
	}
	/* Device files exist even for absent serial ports, so silent ones are not reported. */
	if (found.why == ST_OK || !is_serial || found.why == ST_AGAIN)
		s->tell(s->ctx, &found);
}

static void try_ports(const struct search *s, const char *pattern, bool is_serial)
{
	char path[512];
	glob_t names;

	(void)snprintf(path, sizeof(path), "%s/%s", s->devices, pattern);
	if (glob(path, 0, NULL, &names) != 0)
		return;
	for (size_t i = 0; i < names.gl_pathc; i++)
		try_port(s, names.gl_pathv[i], is_serial);
	globfree(&names);
}

void find_printers(const char *devices, find_fn *tell, void *ctx)
{
	const struct search s = { .devices = devices, .tell = tell, .ctx = ctx };

	try_ports(&s, "usb/lp*", false);
	try_ports(&s, "ttyUSB*", true);
	try_ports(&s, "ttyACM*", true);
	try_ports(&s, "ttyS*", true);
	queue_find(tell, ctx);
}
