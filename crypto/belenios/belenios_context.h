/*
 * belenios_context.h: two texts that newer versions of Belenios require a threshold trustee to sign
 * (belenios.md, "Versions"; protocol-ceremony.md 14.8).  The first is a certificate of the
 * trustee's public keys that includes the trustee's index, the number of trustees and the
 * threshold.  The second has all certificates and the trustee's own polynomial commitments; signing
 * it shows that all trustees saw the same certificates.
 *
 * Invariant: each text depends only on its arguments, and equals Belenios's byte for byte.
 */
#ifndef KALPIS_BELENIOS_BELENIOS_CONTEXT_H
#define KALPIS_BELENIOS_BELENIOS_CONTEXT_H

#include "crypto/belenios/belenios_trustee.h"

enum {
	BELENIOS_CONTEXT_TEXT = BELENIOS_CERT_TEXT + 100,
	/* Each certificate takes its escaped message and two scalars. */
	BELENIOS_CERTS_TEXT = SHAMIR_MAX * (BELENIOS_CONTEXT_TEXT + 2 * DECIMAL_TEXT + 100) +
	                      BELENIOS_COEFEXPS_TEXT + 40
};

/* The certificates of all trustees, in order.  All pointers are borrowed. */
struct belenios_certs {
	uint8_t size;                         /* number of trustees, at most SHAMIR_MAX */
	uint8_t threshold;
	const struct element *verification;   /* this and the next two have `size` items */
	const struct element *encryption;
	const struct belenios_proof *certs;   /* signatures of belenios_context_text */
};

/* Writes {"context":{..},"verification":"..","encryption":".."} for the trustee with this index,
 * counted from 1.  c->certs is not read.  Returns the length without the NUL. */
size_t belenios_context_text(const struct group *g, char out[static BELENIOS_CONTEXT_TEXT],
                             const struct belenios_certs *c, uint8_t index);
/* Writes certs_sig|{"certs":[..],"coefexps":[..]}.  coefexps holds the signer's c->threshold
 * polynomial commitments. */
size_t belenios_certs_text(const struct group *g, char out[static BELENIOS_CERTS_TEXT],
                           const struct belenios_certs *c, const struct element *coefexps);

#endif
