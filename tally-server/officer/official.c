/*
 * official.c: creates and opens officials' keys, and looks them up in the manifest.
 */
#include "tally-server/officer/official.h"

#include "common/base/crash.h"

#include <assert.h>
#include <string.h>

static const char *role_name(bool is_registrar)
{
	return fault_word(keyfile_kind_name(is_registrar ? KEYFILE_REGISTRAR : KEYFILE_OFFICER));
}

enum status official_take(struct official *o, const struct manifest *m, const struct keyfile *k,
                          bool is_registrar, struct fault *fault)
{
	uint8_t key[SIGN_KEY_BYTES];
	bool is_theirs;

	sign_from_seed(&o->secret, key, k->sign_seed);
	o->signer = act_official(m, key);
	is_theirs = is_registrar ? o->signer == ACT_REGISTRAR || o->signer == ACT_REGISTRAR_DEPUTY :
	            o->signer == ACT_OFFICER || o->signer == ACT_OFFICER_DEPUTY;
	return is_theirs ? ST_OK :
	       fault_set(fault, ST_ROLE, "this is not the key of this election's %s or of a deputy",
	                 role_name(is_registrar));
}

enum status official_open(struct official *o, const struct manifest *m,
                          const struct key_source *key, bool is_registrar, struct fault *fault)
{
	struct keyfile *k;
	enum status st;

	*o = (struct official){ .signer = 0 };
	if (key->path == NULL) {
		(void)fault_set(fault, ST_USAGE, "the %s has not signed", role_name(is_registrar));
		fault_next(fault, "Give the key file with --key.");
		return ST_USAGE;
	}
	if ((st = office_key(&k, key->path, is_registrar ? KEYFILE_REGISTRAR : KEYFILE_OFFICER,
	                     key->passphrase_file, fault)) != ST_OK)
		return st;
	if ((st = official_take(o, m, k, is_registrar, fault)) != ST_OK)
		(void)fault_set(fault, st, "%s is not the key of this election's %s or of a deputy",
		                key->path, role_name(is_registrar));
	office_forget(k);
	return st;
}

void official_forget(struct official *o)
{
	sign_secret_wipe(&o->secret);
	o->signer = 0;
}

void official_sign(const struct official *o, const struct election_params *params,
                   struct proposal *p)
{
	assert(p->by_len < ACT_OFFICIALS);
	act_approve(params, p, o->signer, &o->secret, &p->by[p->by_len++]);
}

enum status official_sign_from(struct proposal *p, const struct election *e,
                               const struct key_source *key, bool is_registrar, struct fault *fault)
{
	const struct election_params *params = election_params(e);
	struct official o;
	const enum status st = official_open(&o, params->manifest, key, is_registrar, fault);

	if (st == ST_OK)
		official_sign(&o, params, p);
	official_forget(&o);
	params_unref(params);
	return st;
}

enum status official_card(enum card_role role, const char *name, const struct keyfile *k,
                          uint8_t out[static CARD_BYTES_MAX], size_t *len, struct fault *fault)
{
	struct card draft = { .role = role };
	struct refusal why = { "", "", 0 };
	struct sign_secret secret;
	enum status st;

	if (strlen(name) >= sizeof(draft.name))
		return fault_set(fault, ST_LIMIT, "the name is too long");
	memcpy(draft.name, name, strlen(name) + 1);
	sign_from_seed(&secret, draft.sign_key, k->sign_seed);
	st = card_make(out, CARD_BYTES_MAX, len, &why, &draft, &secret, NULL);
	sign_secret_wipe(&secret);
	if (st != ST_OK) {
		(void)fault_set(fault, st, "the card cannot be made: %s: %s", why.path, why.reason);
		fault_why(fault, "The contents of a card are public.");
		fault_next(fault, "Correct it and run the command again. The key that was just made will "
		           "be reused.");
	}
	return st;
}

enum status official_keygen(enum card_role role, const char *name, const struct key_source *key,
                            const char *card, struct fault *fault)
{
	uint8_t bytes[CARD_BYTES_MAX];
	struct keyfile *k;
	size_t len = 0;
	enum status st = office_new_pair(&k, key->path, card,
	                                 role == CARD_OFFICER ? KEYFILE_OFFICER : KEYFILE_REGISTRAR,
	                                 key->passphrase_file, fault);

	if (st != ST_OK)
		return st;
	crash_point("keygen-key");
	st = official_card(role, name, k, bytes, &len, fault);
	office_forget(k);
	return st == ST_OK ? office_write(card, bytes, len, fault) : st;
}
