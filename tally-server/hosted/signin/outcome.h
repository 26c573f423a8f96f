/*
 * outcome.h: how a sign-in ends. The names appear on the pages and in the log, and kalpis-signin(1)
 * explains the failures. OUTCOME_TESTED: a test sign-in succeeded, and no code was released.
 */
#ifndef KALPIS_SIGNIN_OUTCOME_H
#define KALPIS_SIGNIN_OUTCOME_H

enum outcome {
	OUTCOME_FAILED,   /* of this server */
	OUTCOME_OK, OUTCOME_TESTED, OUTCOME_BUSY, OUTCOME_NO_ELECTION, OUTCOME_NO_PROVIDER,
	OUTCOME_NOT_OPEN,
	/* The callback. */
	OUTCOME_NO_COOKIE, OUTCOME_PAGE_EXPIRED, OUTCOME_WRONG_STATE, OUTCOME_OTHER_ELECTION,
	OUTCOME_OTHER_PROVIDER, OUTCOME_CANCELLED, OUTCOME_PROVIDER_ERROR,
	/* The requests to the provider. It may refuse this client, or the authorisation code. */
	OUTCOME_PROVIDER_DOWN, OUTCOME_CLIENT_REFUSED, OUTCOME_CODE_REFUSED, OUTCOME_MALFORMED,
	/* The token. WRONG_SUBJECT: UserInfo describes another account. */
	OUTCOME_WRONG_ALGORITHM, OUTCOME_WRONG_SIGNATURE, OUTCOME_WRONG_ISSUER, OUTCOME_WRONG_AUDIENCE,
	OUTCOME_WRONG_NONCE, OUTCOME_TOKEN_EXPIRED, OUTCOME_TOKEN_EARLY, OUTCOME_WRONG_SUBJECT,
	/* The account. LOW_ASSURANCE: its `acr` is not accepted. UNVERIFIED: its email address. */
	OUTCOME_OLD_LOGIN, OUTCOME_LOW_ASSURANCE, OUTCOME_WRONG_CLAIM, OUTCOME_MISSING_CLAIM,
	OUTCOME_UNVERIFIED, OUTCOME_NOT_LISTED, OUTCOME_SECOND_ACCOUNT, OUTCOME_SECOND_MEMBER,
	OUTCOME_REPLAYED,   /* this sign-in, or a later one, has already been used */
	OUTCOMES
};

const char *outcome_name(enum outcome outcome);
/* OUTCOME_FAILED if there is no such name. */
enum outcome outcome_named(const char *name);
/* Tells the member what happened and what to do. The texts are untranslated; `text` may have one %s
 * for the provider's name. */
const char *outcome_heading(enum outcome outcome);
const char *outcome_text(enum outcome outcome);

#endif
