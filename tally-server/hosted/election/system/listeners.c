/*
 * listeners.c: reads the kernel's tables of TCP sockets, and finds a socket's process in /proc.
 */
#include "tally-server/hosted/election/system/listeners.h"

#include "common/desk/talk.h"
#include "tally-server/hosted/election/base/format.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { LOCAL_ADDRESS = 1, STATE = 3, INODE = 9, COLUMNS };

static const char LISTENING[] = "0A";

/* Returns the inode of a socket in this table that listens on the port, or 0. */
static unsigned long find_socket(const char *table, unsigned int port)
{
	FILE *f = fopen(table, "re");
	char line[FORMAT_BYTES];
	unsigned long inode = 0;

	if (f == NULL)
		return 0;
	while (inode == 0 && fgets(line, sizeof(line), f) != NULL) {
		const char *column[COLUMNS], *at = line;

		for (size_t i = 0; i < COLUMNS; i++) {
			column[i] = at + strspn(at, " ");
			at = column[i] + strcspn(column[i], " ");
		}
		if (strncmp(column[STATE], LISTENING, strlen(LISTENING)) == 0 &&
		    (at = strchr(column[LOCAL_ADDRESS], ':')) != NULL && strtoul(at + 1, NULL, 16) == port)
			inode = strtoul(column[INODE], NULL, 10);
	}
	(void)fclose(f);
	return inode;
}

static void read_name(char out[static LISTENERS_NAME_BYTES], unsigned long pid)
{
	FILE *f = fopen(FORMAT("/proc/%lu/comm", pid), "re");

	if (f == NULL)
		return;
	if (fgets(out, LISTENERS_NAME_BYTES, f) != NULL)
		out[strcspn(out, "\n")] = '\0';
	(void)fclose(f);
}

static void find_program(char out[static LISTENERS_NAME_BYTES], unsigned long inode)
{
	const char *wanted = FORMAT("socket:[%lu]", inode);
	glob_t links;

	if (glob("/proc/[0-9]*/fd/*", GLOB_NOSORT, NULL, &links) != 0)
		return;
	for (size_t i = 0; i < links.gl_pathc && out[0] == '\0'; i++) {
		char target[FORMAT_BYTES] = "";

		if (readlink(links.gl_pathv[i], target, sizeof(target) - 1) > 0 &&
		    strcmp(target, wanted) == 0)
			read_name(out, strtoul(links.gl_pathv[i] + strlen("/proc/"), NULL, 10));
	}
	globfree(&links);
}

struct listener listeners_find(unsigned int port)
{
	const unsigned long ipv6 = find_socket("/proc/net/tcp6", port);
	const unsigned long inode = ipv6 != 0 ? ipv6 : find_socket("/proc/net/tcp", port);
	struct listener l = { .port = inode == 0 ? 0 : port, .has_ipv6 = ipv6 != 0 };

	if (inode != 0)
		find_program(l.program, inode);
	return l;
}

enum status listeners_refuse(const struct listener *l, struct fault *fault)
{
	if (l->program[0] == '\0')
		(void)fault_set(fault, ST_IO, "another program already uses port %u", l->port);
	else
		(void)fault_set(fault, ST_IO, "%s already uses port %u", l->program, l->port);
	fault_why(fault, "Two programs cannot share a port.");
	return ST_IO;
}

void listeners_warn_if_stopped(const struct listener *l)
{
	if (l->is_stopped)
		talk_say(TALK_WAIT, "%s is stopped, but may take port %u after a reboot. Disable it if you "
		         "do not need it.", l->program, l->port);
}
