/*
 * wish.c: formats a setting for advice in messages, as a command-line option or a key of
 * online.ini.
 */
#include "tally-server/officer/register/wish.h"

#include <stdio.h>
#include <string.h>

const char *wish_setting(char out[static WISH_TEXT_BYTES], const struct voters_wish *wish,
                         const char *name, const char *value)
{
	char typed[CLI_TYPED_BYTES];

	if (wish->source == WISH_OPTIONS) {
		(void)snprintf(out, WISH_TEXT_BYTES, "--%s %.200s", name, cli_typed(typed, value));
		return out;
	}
	(void)snprintf(out, WISH_TEXT_BYTES, fault_word("%s = %.160s (in the section [members])"), name,
	               value);
	for (char *at = out; *at != '='; at++)
		*at = *at == '-' ? '_' : *at;
	return out;
}

void wish_advise(struct fault *fault, const struct voters_wish *wish, const char *name,
                 const char *value)
{
	char before[FAULT_TEXT_BYTES], setting[WISH_TEXT_BYTES];

	if (fault == NULL || wish->source == WISH_DIALOGUE)
		return;
	memcpy(before, fault->next, sizeof(before));
	fault_next(fault, "%s Or use %s", before, wish_setting(setting, wish, name, value));
}
