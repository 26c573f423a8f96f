/*
 * command.h: `kalpis server provider`, with which the operator adds, changes, lists and removes
 * identity providers (docs/run/sign-in.md).
 *
 * Invariant: new settings take effect only after a test sign-in has succeeded with them, unless the
 * operator gives --no-test.
 */
#ifndef KALPIS_SUPERVISOR_SIGNIN_COMMAND_H
#define KALPIS_SUPERVISOR_SIGNIN_COMMAND_H

#include "common/base/cli.h"
#include "tally-server/hosted/election/base/dir.h"

extern const struct cli_option COMMAND_PROVIDER_OPTIONS[];
extern const struct cli_operand COMMAND_PROVIDER_OPERANDS[];

/* Runs as the owner of `home`. It reads the operator's files, and then gives up root. */
MUST_USE enum status command_provider(const struct dir *home, struct fault *fault);

#endif
