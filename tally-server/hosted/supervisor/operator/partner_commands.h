/*
 * partner_commands.h: `kalpis server partner` (docs/run/partners.md).
 */
#ifndef KALPIS_OPERATOR_PARTNER_COMMANDS_H
#define KALPIS_OPERATOR_PARTNER_COMMANDS_H

#include "common/base/cli.h"
#include "tally-server/hosted/supervisor/settings.h"

/* Does the action exist, and does it take so many words? */
bool partner_commands_is_valid(const char *action, size_t count);
/* Carries out a valid action. *verdict becomes CLI_NO if a test failed, or else CLI_UNSURE if one
 * could not be run. */
MUST_USE enum status partner_commands_run(const struct settings *s, enum cli_exit *verdict,
                                          const char *action, const struct cli_list *words,
                                          struct fault *fault);

#endif
