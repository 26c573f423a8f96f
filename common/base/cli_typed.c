/*
 * cli_typed.c: quotes a word of a command that the user is told to type.
 */
#include "common/base/cli.h"

#include <stdio.h>
#include <string.h>

/* Double quotes also work in the shells of Windows, but bash expands "!" inside them. */
const char *cli_typed(char out[static CLI_TYPED_BYTES], const char *name)
{
	const char quote = strchr(name, '!') != NULL ? '\'' : '"';
	size_t len = 0;

	if (name[0] != '\0' && name[0] != '~' && strpbrk(name, " \t\n'\"\\$`&;|<>()*?[]{}#!") == NULL) {
		(void)snprintf(out, CLI_TYPED_BYTES, "%s", name);
		return out;
	}
	out[len++] = quote;
	for (; *name != '\0' && len + 6 < CLI_TYPED_BYTES; name++) {
		if (quote == '\'' && *name == '\'')
			len += (size_t)snprintf(out + len, CLI_TYPED_BYTES - len, "'\\'");
		else if (quote == '"' && strchr("\"\\$`", *name) != NULL)
			out[len++] = '\\';
		out[len++] = *name;
	}
	out[len++] = quote;
	out[len] = '\0';
	return out;
}
