/*
 * base64.c: one call of libsodium, with room for the ending.
 */
#include "crypto/base64.h"

#include <assert.h>
#include <sodium.h>

void base64_encode(char *out, const void *in, size_t len)
{
	assert(sodium_base64_ENCODED_LEN(len, sodium_base64_VARIANT_ORIGINAL) == BASE64_CHARS(len));
	(void)sodium_bin2base64(out, BASE64_CHARS(len), in, len, sodium_base64_VARIANT_ORIGINAL);
}

enum status base64_decode(void *out, size_t *len, const char *text, size_t count)
{
	return sodium_base642bin(out, count, text, count, NULL, len, NULL,
	                         sodium_base64_VARIANT_ORIGINAL) == 0 ? ST_OK : ST_FORMAT;
}
