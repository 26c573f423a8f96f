/*
 * punycode.h: the ASCII form of an email address's domain (RFC 5890, with the mapping of UTS 46).
 */
#ifndef KALPIS_BASE_PUNYCODE_H
#define KALPIS_BASE_PUNYCODE_H

#include <stdbool.h>
#include <stddef.h>

/*
 * Copies the address.  A domain that is not ASCII is mapped as browsers do, and gets labels like
 * "xn--...".  Returns false if the address has no '@', if IDNA does not allow its domain, or if the
 * result is too long.
 */
bool punycode_address(char *out, size_t size, const char *address);
/* Whether text is all ASCII.  An address with other characters needs SMTPUTF8 (RFC 6531). */
static inline bool punycode_is_ascii(const char *text)
{
	while (*text != '\0' && (unsigned char)*text < 0x80)
		text++;
	return *text == '\0';
}

#endif
