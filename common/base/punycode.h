/*
 * punycode.h: the ASCII form of an email address's domain (RFC 3492, RFC 5890).
 */
#ifndef KALPIS_BASE_PUNYCODE_H
#define KALPIS_BASE_PUNYCODE_H

#include <stdbool.h>
#include <stddef.h>

/*
 * Copies the address, with each non-ASCII label of its domain in lower case and as "xn--...".  The
 * local part stays as it is.  Returns false if the address has no '@', if its domain is not UTF-8,
 * or if an encoded label or the result is too long.
 */
bool punycode_address(char *out, size_t size, const char *address);
/* Whether text is all ASCII.  An address with other characters needs SMTPUTF8 (RFC 6531). */
bool punycode_is_ascii(const char *text);

#endif
