/*
 * official.h: an official's signing key, and the role that the manifest gives it.
 */
#ifndef KALPIS_OFFICER_OFFICIAL_H
#define KALPIS_OFFICER_OFFICIAL_H

#include "common/define/card.h"
#include "common/office/act.h"
#include "common/office/office.h"

struct key_source {
	const char *path;
	const char *passphrase_file;  /* NULL: ask at the terminal */
};

struct official {
	unsigned int signer;          /* enum act_signer */
	struct sign_secret secret;
};

/* Open the key of the registrar (is_registrar) or the officer, or of their deputy. ST_ROLE: the
 * manifest does not list the key in that role. Call official_forget even after a failure. */
MUST_USE enum status official_open(struct official *o, const struct manifest *m,
                                   const struct key_source *key, bool is_registrar,
                                   struct fault *fault);
/* Like official_open, for a key file that has already been decrypted. */
MUST_USE enum status official_take(struct official *o, const struct manifest *m,
                                   const struct keyfile *k, bool is_registrar,
                                   struct fault *fault);
void official_forget(struct official *o);
/* Add the official's signature to a proposal that has been validated. */
void official_sign(const struct official *o, const struct election_params *params,
                   struct proposal *p);

/* Opens the key, signs, and forgets it. */
MUST_USE enum status official_sign_from(struct proposal *p, const struct election *e,
                                        const struct key_source *key, bool is_registrar,
                                        struct fault *fault);

/* Writes to out the contents of an official's public-key file ("card"), signed with k. */
MUST_USE enum status official_card(enum card_role role, const char *name, const struct keyfile *k,
                                   uint8_t out[static CARD_BYTES_MAX], size_t *len,
                                   struct fault *fault);
/* Creates a signing key, and writes its public-key file to `card`.  If the secret key file exists
 * but `card` does not, the existing key is reused. */
MUST_USE enum status official_keygen(enum card_role role, const char *name,
                                     const struct key_source *key, const char *card,
                                     struct fault *fault);

#endif
