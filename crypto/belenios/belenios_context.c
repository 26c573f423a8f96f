/* belenios_context.c: writes the JSON texts that a Belenios threshold trustee signs. */
#include "crypto/belenios/belenios_context.h"

#include <assert.h>
#include <string.h>

static void put(char *out, size_t *len, const char *text)
{
	size_t more = strlen(text);

	memcpy(out + *len, text, more);
	*len += more;
}

static void put_number(char *out, size_t *len, uint8_t value)
{
	assert(value < 100);
	if (value >= 10)
		out[(*len)++] = (char)('0' + value / 10);
	out[(*len)++] = (char)('0' + value % 10);
}

size_t belenios_context_text(const struct group *g, char out[static BELENIOS_CONTEXT_TEXT],
                             const struct belenios_certs *c, uint8_t index)
{
	char keys[BELENIOS_CERT_TEXT];
	size_t len = 0;

	assert(index >= 1 && index <= c->size);
	put(out, &len, "{\"context\":{\"group\":\"");
	put(out, &len, belenios_group_name(g));
	put(out, &len, "\",\"size\":");
	put_number(out, &len, c->size);
	put(out, &len, ",\"threshold\":");
	put_number(out, &len, c->threshold);
	put(out, &len, ",\"index\":");
	put_number(out, &len, index);
	put(out, &len, "},");
	(void)belenios_cert_text(g, keys, &c->verification[index - 1], &c->encryption[index - 1]);
	put(out, &len, keys + 1);   /* skip its opening brace */
	out[len] = '\0';
	return len;
}

/* Quotes are the only characters in a certificate that need escaping. */
static void put_escaped(char *out, size_t *len, const char *text)
{
	for (; *text != '\0'; text++) {
		if (*text == '"')
			out[(*len)++] = '\\';
		out[(*len)++] = *text;
	}
}

static void put_cert(const struct group *g, char *out, size_t *len, const struct belenios_certs *c,
                     uint8_t index)
{
	const struct belenios_proof *cert = &c->certs[index - 1];
	char text[BELENIOS_CONTEXT_TEXT];

	put(out, len, "{\"message\":\"");
	(void)belenios_context_text(g, text, c, index);
	put_escaped(out, len, text);
	put(out, len, "\",\"signature\":{\"challenge\":\"");
	*len += decimal_scalar_write(g, out + *len, &cert->challenge);
	put(out, len, "\",\"response\":\"");
	*len += decimal_scalar_write(g, out + *len, &cert->response);
	put(out, len, "\"}}");
}

size_t belenios_certs_text(const struct group *g, char out[static BELENIOS_CERTS_TEXT],
                           const struct belenios_certs *c, const struct element *coefexps)
{
	char text[BELENIOS_COEFEXPS_TEXT];
	size_t len = 0;

	assert(c->size <= SHAMIR_MAX && c->threshold <= SHAMIR_MAX);
	put(out, &len, "certs_sig|{\"certs\":[");
	for (uint8_t i = 1; i <= c->size; i++) {
		put(out, &len, i > 1 ? "," : "");
		put_cert(g, out, &len, c, i);
	}
	put(out, &len, "],");
	(void)belenios_coefexps_text(g, text, coefexps, c->threshold);
	put(out, &len, text + 1);
	out[len] = '\0';
	return len;
}
