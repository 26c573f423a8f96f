/*
 * punycode.c: converts the domain of an email address to ASCII, with libidn2.
 */
#include "common/base/punycode.h"

#include "common/text/bounded.h"

#include <idn2.h>
#include <string.h>

/* As in browsers, "ß" stays, and names that only IDNA2003 allows, such as emoji, still work. */
static char *look_up(const char *domain)
{
	static const int MODES[] = { IDN2_NONTRANSITIONAL, IDN2_TRANSITIONAL };
	uint8_t *ascii = NULL;

	for (size_t i = 0; i < sizeof(MODES) / sizeof(MODES[0]); i++)
		if (idn2_lookup_u8((const uint8_t *)domain, &ascii, IDN2_NFC_INPUT | MODES[i]) == IDN2_OK)
			return (char *)ascii;
	return NULL;
}

/* The mapping turns full-width signs into ASCII, and drops invisible characters. */
static bool is_host_name(const char *name)
{
	return name != NULL && name[0] != '\0' && name[0] != '.' && strstr(name, "..") == NULL &&
	       name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-_.")] == '\0';
}

bool punycode_address(char *out, size_t size, const char *address)
{
	const char *at = strrchr(address, '@');
	const bool is_plain = at != NULL && punycode_is_ascii(at);
	char *mapped = at == NULL || is_plain ? NULL : look_up(at + 1);
	const bool is_done = (is_plain || is_host_name(mapped)) &&
	                     bounded_printf(out, size, "%.*s@%s", (int)(at - address), address,
	                                    is_plain ? at + 1 : mapped);

	idn2_free(mapped);
	if (!is_done)
		out[0] = '\0';
	return is_done;
}
