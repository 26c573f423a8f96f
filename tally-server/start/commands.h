/*
 * commands.h: the subcommands of `kalpis`. As with git, most of them run another program.
 */
#ifndef KALPIS_START_COMMANDS_H
#define KALPIS_START_COMMANDS_H

#include <stdbool.h>

/* Print the subcommands, grouped by what people want to do. Returns the exit code. */
int commands_help(void);
/* Is this a subcommand that another program carries out? */
bool commands_is_forwarded(const char *name);
bool commands_exists(const char *name);
/* The subcommand that this word is a misspelling of, or NULL. */
const char *commands_suggest(const char *word);
/*
 * Replace this process by the program behind the forwarded subcommand argv[1], with the remaining
 * arguments. Returns an exit code if that program cannot be started, or had to run as a child.
 */
int commands_forward(char **argv);

#endif
