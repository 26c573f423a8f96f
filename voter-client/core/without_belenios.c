/*
 * without_belenios.c: stubs for the Belenios modules, which kalpis-verify does not link.
 *
 * Invariant: a Belenios election is rejected when its group is looked up (group_is_here). These
 * stubs are therefore reached only for native elections, which have no Belenios ballot text or
 * extra proofs.
 */
#include "common/ballot/ballot_text.h"
#include "common/belenios/setup.h"
#include "common/belenios/vote.h"
#include "common/define/dialect.h"
#include "crypto/belenios/belenios.h"
#include "crypto/belenios/belenios_credential.h"
#include "crypto/belenios/belenios_trustee.h"
#include "crypto/belenios/orproof.h"
#include "crypto/ceremony/dkg_impl.h"
#include "crypto/ceremony/threshold.h"
#include "crypto/group/group_impl.h"

/* --- groups: only their names ----------------------------------------------------------------- */

void group_modp_init(void)
{
}

const struct group *group_belenios2048(void)
{
	static const struct group named = { .name = "belenios-2048" };

	return &named;
}

const struct group *group_rfc3526_2048(void)
{
	static const struct group named = { .name = "rfc3526-2048" };

	return &named;
}

const char *belenios_group_name(const struct group *g)
{
	(void)g;
	return NULL;
}

/* --- trustee certificates and credentials ----------------------------------------------------- */

size_t belenios_proof_len(const struct group *g)
{
	(void)g;
	return 0;
}

enum status belenios_proof_decode(const struct group *g, struct belenios_proof *out,
                                  const uint8_t *bytes)
{
	(void)g, (void)out, (void)bytes;
	return ST_VERSION;
}

enum status belenios_cert_check_var(const struct group *g, const struct element *verification,
                                    const struct element *encryption,
                                    const struct belenios_proof *proof)
{
	(void)g, (void)verification, (void)encryption, (void)proof;
	return ST_VERSION;
}

/* --- the election in Belenios's format -------------------------------------------------------- */

void dialect_uuid(char out[static MANIFEST_UUID_CHARS + 1],
                  const uint8_t election_id[static ELECTION_ID_BYTES])
{
	(void)election_id;
	out[0] = '\0';
}

size_t dialect_ballot_max(const struct manifest *m)
{
	(void)m;
	return 0;
}

enum status dialect_election(struct bel_election **out, const struct manifest *m,
                             const struct element *y)
{
	(void)m, (void)y;
	*out = NULL;
	return ST_VERSION;
}

void bel_election_free(struct bel_election *e)
{
	(void)e;   /* always NULL */
}

/* --- key ceremony: native messages carry no Belenios data ------------------------------------- */

enum status dkg_coefexps_check(const struct dkg_params *p, uint8_t dealer,
                               const struct dkg_deal *deal)
{
	(void)p, (void)dealer, (void)deal;
	return ST_OK;
}

enum status dkg_deal_cert(const struct dkg_params *p, struct belenios_proof *out,
                          const uint8_t *bytes, size_t len)
{
	(void)p, (void)out, (void)bytes, (void)len;
	return ST_VERSION;
}

size_t dkg_key_proof_len(const struct dkg_params *p)
{
	(void)p;
	return 0;
}

enum status dkg_key_check(const struct dkg_params *p, const uint8_t *bytes, size_t len,
                          const struct element *share_key)
{
	(void)p, (void)bytes, (void)share_key;
	return len == 0 ? ST_OK : ST_FORMAT;
}

size_t dkg_signatures_len(const struct dkg_params *p)
{
	(void)p;
	return 0;
}

enum status dkg_signatures_check(const struct dkg_params *p, const uint8_t *bytes, size_t len,
                                 uint8_t trustee, const struct dkg_signed *of)
{
	(void)p, (void)bytes, (void)trustee, (void)of;
	return len == 0 ? ST_OK : ST_FORMAT;
}

/* --- decryption ------------------------------------------------------------------------------- */

void thdec_set_belenios(struct thdec *d, const char *fingerprint)
{
	(void)d, (void)fingerprint;
}

size_t thdec_factors_len(const struct thdec *d)
{
	(void)d;
	return 0;
}

enum status thdec_factors_check_var(const struct thdec *d, const uint8_t *bytes, size_t len,
                                    const struct element *share_key, const struct element *partial)
{
	(void)d, (void)bytes, (void)share_key, (void)partial;
	return len == 0 ? ST_OK : ST_FORMAT;
}

/* --- ballots: native ballots have no Belenios text -------------------------------------------- */

size_t orproof_key_room(const struct group *g)
{
	(void)g;
	return 0;
}

enum status orproof_key_init(struct orproof_key *k, struct element *storage, const struct group *g,
                             const struct element *y)
{
	(void)k, (void)storage, (void)g, (void)y;
	return ST_VERSION;
}

size_t ballot_text_signature_len(const struct manifest *m)
{
	(void)m;
	return 0;
}

enum status ballot_text_read(struct bel_vote **out, const struct ballot_setup *s,
                             const struct ballot_body *b)
{
	(void)s, (void)b;
	*out = NULL;
	return ST_VERSION;
}

enum status ballot_text_credential(const struct bel_vote *v, const struct ballot_setup *s,
                                   const uint8_t *credential)
{
	(void)v, (void)s, (void)credential;
	return ST_VERSION;
}

enum status ballot_text_signature(const struct bel_vote *v, const struct ballot_setup *s,
                                  const uint8_t *signature)
{
	(void)v, (void)s, (void)signature;
	return ST_VERSION;
}

enum status ballot_text_check(const struct bel_vote *v, const struct ballot_setup *s)
{
	(void)v, (void)s;
	return ST_VERSION;
}

enum status ballot_text_opened(const struct bel_vote *v, const struct ballot_setup *s,
                               const struct ballot_test *t)
{
	(void)v, (void)s, (void)t;
	return ST_VERSION;
}

void bel_vote_free(struct bel_vote *v)
{
	(void)v;   /* always NULL */
}
