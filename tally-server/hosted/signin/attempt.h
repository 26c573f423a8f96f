/*
 * attempt.h: one attempt to sign in, which only the browser's cookie remembers
 * (docs/spec/sign-in.md §2).
 *
 * The cookie is NAME.SECONDS.SECRET. The state, the nonce and the PKCE verifier are hashes of all
 * of it, so none can be moved to another election or time, or be derived from the others.
 */
#ifndef KALPIS_SIGNIN_ATTEMPT_H
#define KALPIS_SIGNIN_ATTEMPT_H

#include "tally-server/hosted/signin/outcome.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

/* ATTEMPT_S: the seconds after which an attempt expires. */
enum { ATTEMPT_NAME_BYTES = 48, ATTEMPT_HASH_TEXT = 43 + 1, ATTEMPT_S = 15 * 60 };

/* Secret: wipe it. */
struct attempt {
	char name[ATTEMPT_NAME_BYTES];   /* of the election */
	uint64_t began_s;
	char cookie[ATTEMPT_NAME_BYTES + 96];
	char state[ATTEMPT_NAME_BYTES + ATTEMPT_HASH_TEXT];   /* NAME.HASH */
	char nonce[ATTEMPT_HASH_TEXT], verifier[ATTEMPT_HASH_TEXT], challenge[ATTEMPT_HASH_TEXT];
};

/* Copies the name of an election or a provider, which must be followed by `end`. Returns false, and
 * sets out to "", if there is none. */
bool attempt_read_name(char out[static ATTEMPT_NAME_BYTES], const char *text, char end);
/* False: memory ran out. */
bool attempt_begin(struct attempt *out, const char *name, uint64_t now_s);
/* Checks a callback's state against the cookie. After any outcome but OUTCOME_OK and
 * OUTCOME_PAGE_EXPIRED, the callback does not belong to this cookie. */
enum outcome attempt_resume(struct attempt *out, const char *cookie, const char *state,
                            uint64_t now_s);

/* Writes text in the encoding of forms and query strings. */
void attempt_put_encoded(FILE *f, const char *text);
/* Writes "&key=value". */
void attempt_put_parameter(FILE *f, const char *key, const char *value);

#endif
