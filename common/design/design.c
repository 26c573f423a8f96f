/*
 * design.c: embeds the shared style sheets, and looks up tokens in them.
 */
#include "common/design/design.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

__asm__(".pushsection .rodata\n"
        ".global design_tokens\n"
        "design_tokens:\n"
        ".incbin \"common/design/tokens.css\"\n"
        ".byte 0\n"
        ".global design_page\n"
        "design_page:\n"
        ".incbin \"common/design/page.css\"\n"
        ".byte 0\n"
        ".popsection\n");

const char *design_value(size_t *len, const char *name, bool is_dark)
{
	const char *from = is_dark ? strstr(design_tokens, "@media") : design_tokens;
	char declaration[32];

	(void)snprintf(declaration, sizeof declaration, "--%s: ", name);
	const char *value = strstr(from, declaration);
	assert(value != NULL);
	value += strlen(declaration);
	*len = strcspn(value, ";");
	return value;
}

uint32_t design_colour(const char *name)
{
	size_t len;
	const char *value = design_value(&len, name, false);

	assert(value[0] == '#');
	assert(len == strlen("#rrggbb"));
	return (uint32_t)strtoul(value + 1, NULL, 16);
}
