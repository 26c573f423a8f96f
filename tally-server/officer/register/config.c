/*
 * config.c: formats a command-line option for advice in messages.
 */
#include "tally-server/officer/register/config.h"

#include <stdio.h>
#include <string.h>

const char *config_setting(char out[static CONFIG_TEXT_BYTES], const char *name, const char *value)
{
	char typed[CLI_TYPED_BYTES];

	(void)snprintf(out, CONFIG_TEXT_BYTES, "--%s %.200s", name, cli_typed(typed, value));
	return out;
}

void config_advise(struct fault *fault, const struct voters_config *config, const char *name,
                   const char *value)
{
	char before[FAULT_TEXT_BYTES], setting[CONFIG_TEXT_BYTES];

	if (fault == NULL || config->source == FROM_DIALOGUE)
		return;
	memcpy(before, fault->next, sizeof(before));
	fault_next(fault, "%s Or use %s", before, config_setting(setting, name, value));
}
