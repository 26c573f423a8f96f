/*
 * program.h: runs other programs as children, without a shell.
 *
 * A program name that does not begin with "/" names a Kalpis program in the same folder as the
 * running executable. Each child runs in the folder `dir`, and the names of its input and log are
 * relative to that folder.
 */
#ifndef KALPIS_HOST_PROGRAM_H
#define KALPIS_HOST_PROGRAM_H

#include "common/base/passphrase.h"
#include "common/base/subprocess.h"
#include "tally-server/hosted/election/base/dir.h"

#include <sys/types.h>

/* Runs a program to its end, and appends its output to LAYOUT_LOG.  ST_IO unless it exits with 0;
 * fault then has the program's message. */
MUST_USE enum status program_run(const struct dir *dir, const char *const argv[],
                                 struct fault *fault);
/* Like program_run, and sets *code to the exit code, or to -1 if the program did not exit normally.
 * secret, unless NULL, is the passphrase of its key, and is passed through a pipe. */
MUST_USE enum status program_run_for_code(const struct dir *dir, int *code,
                                          const struct passphrase *secret, const char *const argv[],
                                          struct fault *fault);
/* Runs a program on the terminal if input is NULL; otherwise with that file as its input, and its
 * output in LAYOUT_LOG.  Returns the exit code, or -1 if there is none. */
int program_show(const struct dir *dir, const char *input, const char *const argv[]);
/* Runs a program on the terminal, and calls tick about once a second until it has ended. */
int program_show_while(const struct dir *dir, const char *const argv[], void (*tick)(void *ctx),
                       void *ctx);
/* Runs a program, and replaces the file `output` with what it prints.  Returns as program_show. */
int program_capture(const struct dir *dir, const char *output, const char *const argv[]);
/* Runs a program, and stores as much of its output in `output` as fits. Returns as program_show. */
int program_read(const struct dir *dir, char *output, size_t size, const char *const argv[]);
/* Starts a program in the background.  Returns its process id, or 0 if it cannot be started. */
pid_t program_start(const struct dir *dir, const char *log, const char *const argv[]);
/* Replaces the fault's message with the last error that the program wrote to this log after offset
 * `from`, if there is one.  Returns the fault's status. */
enum status program_explain(const struct dir *dir, const char *log, const char *program, long from,
                            struct fault *fault);

/* Children started from now on get this signal when this process ends, even if it is killed. */
void program_end_with_parent(int signal_number);
/* From now on, must_stop is called before a child starts, and several times a second while this
 * process waits for one. If it returns true, the child is killed and counts as failed. NULL ends
 * the calls. */
void program_watch(bool (*must_stop)(uint64_t waited_ms));

#endif
