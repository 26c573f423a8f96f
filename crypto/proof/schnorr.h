/*
 * schnorr.h: Schnorr signatures over a suite's group, for credentials and slip keys
 * (protocol.md §5).
 *
 * A signature is R || z, both in their canonical encodings; it holds when z*g = R + c*PK.  On
 * ristretto255, c is that of RFC 9591 FROST(ristretto255, SHA-512), so that one verifier serves
 * single and threshold signers; in other groups c = H2S("schnorr", R, PK, M).  M: signable.h.
 *
 * Invariant: neither PK nor R is the identity, in single and in batch verification alike.
 */
#ifndef KALPIS_PROOF_SCHNORR_H
#define KALPIS_PROOF_SCHNORR_H

#include "crypto/group/group.h"
#include "crypto/signable.h"

enum { SCHNORR_BYTES_MAX = GROUP_ELEMENT_BYTES_MAX + GROUP_SCALAR_BYTES_MAX };

/* Bytes of a signature: group_element_len + group_scalar_len. */
size_t schnorr_len(const struct group *g);

/* secret is uniform in [1, q); pk = secret * generator.  The caller wipes secret. */
void schnorr_keygen(const struct group *g, struct scalar *secret, struct element *pk);

/*
 * Sign; sig has schnorr_len(g) bytes; m->group is g.  The nonce is H2S("nonce", 32 random bytes,
 * secret, M).  ST_KEY when secret is zero (its public key would be refused); sig is then zero.
 * Constant time in secret.
 */
MUST_USE enum status schnorr_sign(const struct group *g, uint8_t *sig, const struct scalar *secret,
                                  const struct signable *m);

/*
 * The same in two halves: the first needs no message, and is most of the work.  What it makes is
 * secret, and serves one signature: whoever sees two by one nonce knows the secret.  The nonce is
 * H2S("nonce", 32 random bytes, secret, name); name is what this signer gives to no other.
 */
struct schnorr_ahead {
	struct scalar nonce;
	uint8_t r[GROUP_ELEMENT_BYTES_MAX];
	uint8_t pk[GROUP_ELEMENT_BYTES_MAX];
	bool is_ready;
};
void schnorr_begin(const struct group *g, struct schnorr_ahead *out, const struct scalar *secret,
                   const void *name, size_t name_len);
/* ahead is wiped.  ST_PHASE: nothing was begun there.  ST_KEY as above. */
MUST_USE enum status schnorr_finish(const struct group *g, uint8_t *sig,
                                    struct schnorr_ahead *ahead, const struct scalar *secret,
                                    const struct signable *m);

/*
 * ST_KEY: pk is the identity.  ST_FORMAT: not schnorr_len(g) bytes.  ST_ELEMENT, ST_SCALAR: R or
 * z is not canonical.  ST_IDENTITY: R is the identity (RFC 9591 §6.2).  ST_SIGNATURE: false.
 */
MUST_USE enum status schnorr_verify(const struct group *g, const struct element *pk,
                                    const struct signable *m, const uint8_t *sig, size_t sig_len);

/* For batches: everything that schnorr_verify checks but the equation z*g - c*pk - r = 0. */
struct schnorr_claim {
	struct element r;
	struct scalar z;
	struct scalar c;
};
MUST_USE enum status schnorr_claim(const struct group *g, struct schnorr_claim *out,
                                   const struct element *pk, const struct signable *m,
                                   const uint8_t *sig, size_t sig_len);
/*
 * The same where a batch knows more: out->r was read already, and is not the identity; no more is
 * the key, which pk encodes.
 */
MUST_USE enum status schnorr_claim_read(const struct group *g, struct schnorr_claim *out,
                                        const uint8_t *pk, const struct signable *m,
                                        const uint8_t *sig);

MUST_USE enum status schnorr_verify_bytes(const struct group *g, const struct element *pk,
                                          const void *p, size_t len,
                                          const uint8_t *sig, size_t sig_len);

#endif
