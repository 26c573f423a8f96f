/*
 * tools.h: runs system programs, such as rsync and Caddy, without a shell.
 */
#ifndef KALPIS_HOST_SYSTEM_TOOLS_H
#define KALPIS_HOST_SYSTEM_TOOLS_H

#include "tally-server/hosted/election/base/program.h"

/* Runs a program from the PATH to its end, in this folder and without a terminal.  ST_IO: it
 * failed, and the fault has the beginning of its output. */
MUST_USE enum status tool_run(const struct dir *dir, struct fault *fault, const char *const argv[]);
/* Like tool_run, and stores as much of the program's output in `output` as fits. */
MUST_USE enum status tool_capture(const struct dir *dir, char *output, size_t size,
                                  struct fault *fault, const char *const argv[]);
/* Like tool_capture, for a program that talks to another machine (network_client.h). Of the
 * server's files, it can open only the listed ones. */
MUST_USE enum status tool_connect(const struct dir *dir, char *output, size_t size,
                                  const char *const *write, const char *const *read,
                                  struct fault *fault, const char *const argv[]);
/* Is this systemd unit in that state, which is "active" or "enabled"? */
bool tool_is_unit(const char *unit, const char *state);

#endif
