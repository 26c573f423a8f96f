/*
 * code_store.h: the stored voting codes of members who sign in, and the accounts that got them
 * (docs/spec/sign-in.md §5).
 *
 * Every function takes the election's sign-in folder. Only the service writes the codes, and only
 * sign-in workers write the accounts.
 *
 * Invariant: a code is released to one account only, and an account has at most one stored code.
 */
#ifndef KALPIS_HOST_ACCOUNTS_CODE_STORE_H
#define KALPIS_HOST_ACCOUNTS_CODE_STORE_H

#include "common/define/credential.h"
#include "crypto/hash.h"
#include "tally-server/hosted/election/base/dir.h"

#define CODE_STORE_PROVIDER "provider-name"   /* the provider's name in the server's settings */
#define CODE_STORE_ELECTION "election"        /* JSON: what the sign-in pages show */
#define CODE_STORE_WORKER   "worker"          /* the only folder that a worker can write */

/* The files are arrays of these records. Numbers are big-endian, and members count from 1. `print`
 * is the fingerprint of the code's credential. */
struct stored_code {
	uint8_t identifier[HASH256_BYTES];   /* hashed */
	uint8_t member[8];
	char print[CREDENTIAL_FINGERPRINT_TEXT];
	char code[CREDENTIAL_CODE_TEXT];     /* secret */
};

struct stored_account {
	uint8_t account[HASH256_BYTES];      /* the hash of the claim `sub` */
	uint8_t member[8];
	char print[CREDENTIAL_FINGERPRINT_TEXT];
	uint8_t began_s[8];                  /* of the latest sign-in */
	uint8_t nonce[HASH256_BYTES];        /* the hash of its nonce */
};

uint64_t code_store_number(const uint8_t bytes[static 8]);   /* decodes a record's number */
void code_store_fill(struct stored_code *out, size_t member, const char *identifier,
                     const char *code, const char *print);
/* Replaces all codes. */
MUST_USE enum status code_store_write(const struct dir *folder, const struct stored_code *codes,
                                      size_t count, struct fault *fault);
/* Deletes the member's code, and stores `code` instead unless it is NULL. */
MUST_USE enum status code_store_replace(const struct dir *folder, size_t member,
                                        const struct stored_code *code, struct fault *fault);

/* While a member's code is withheld, it is treated as if it were not stored. The API calls this, so
 * it does not touch the codes. */
MUST_USE enum status code_store_withhold(const struct dir *folder, size_t member, bool is_withheld,
                                         struct fault *fault);

/* One successful authentication at the provider. */
struct code_store_login {
	const char *identifier, *subject, *nonce;
	uint64_t began_s;
};

/*
 * Finds the identifier's code, and binds it to the account on disk. A refusal changes nothing.
 * ST_NOT_FOUND: no code has this identifier. ST_DUPLICATE: another account got the code.
 * ST_CONFLICT: the account has another member's code. ST_DENIED: this sign-in, or a later one, has
 * already been used. Any other failure is ST_IO. The caller wipes *out.
 */
MUST_USE enum status code_store_release(struct stored_code *out, const struct dir *folder,
                                        const struct code_store_login *login);

/* Reads the accounts in the order of their first sign-in. Workers write them, so their contents are
 * untrusted. The caller frees *out. */
MUST_USE enum status code_store_accounts(struct stored_account **out, size_t *count,
                                         const struct dir *folder);

#endif
