/*
 * outcome.c: the name of each outcome of a sign-in, and its message for the member.
 */
#include "tally-server/hosted/signin/outcome.h"

#include "common/words/words.h"

#include <string.h>

struct message {
	const char *heading, *text;
};

static const struct message FAILED = {
	WORDS("Signing in does not work at the moment"),
	WORDS("This server has a problem. Please try again in a few minutes.")
}, SIGNED_IN = {
	WORDS("You are signed in"), NULL
}, TESTED = {
	WORDS("The sign-in works"), WORDS("The terminal shows what %s sent. You can close this page.")
}, BUSY = {
	WORDS("Many people are signing in"), WORDS("Please try again in a minute.")
}, NO_ELECTION = {
	WORDS("There is no election at this address"),
	WORDS("Check the address that the organiser gave you. It ends with the election's name.")
}, NOT_OPEN = {
	WORDS("Voting is not open"), WORDS("You can sign in once voting has opened.")
}, NO_COOKIE = {
	WORDS("This page has expired"),
	WORDS("It works only once, for 15 minutes, and in the browser in which you began. Please sign "
	      "in again. If this keeps happening, allow cookies for this website.")
}, EXPIRED = {
	WORDS("This page has expired"),
	WORDS("It has already been used, or signing in took too long, or you began again in another "
	      "window. Please sign in again.")
}, CANCELLED = {
	WORDS("You were not signed in"),
	WORDS("The sign-in was cancelled, or %s did not allow it. You can try again.")
}, DOWN = {
	WORDS("The login service does not answer"),
	WORDS("%s cannot be reached at the moment. Please try again in a few minutes.")
}, UNTRUSTED = {
	WORDS("Your sign-in could not be confirmed"),
	WORDS("This server could not accept the answer from %s. Please try again. If it happens again, "
	      "tell the organiser.")
}, LOW_ASSURANCE = {
	WORDS("This way of signing in is not secure enough"),
	WORDS("Please sign in again, and choose a more secure method at %s.")
}, WRONG_CLAIM = {
	WORDS("This kind of account cannot be used"),
	WORDS("Please sign in to %s with the account that your organisation gave you.")
}, MISSING_CLAIM = {
	WORDS("We could not tell who you are"),
	WORDS("%s did not send the detail by which members are listed. Please sign in again, and allow "
	      "it to share your details. If that does not help, tell the organiser.")
}, UNVERIFIED = {
	WORDS("Your email address is not confirmed"),
	WORDS("Please confirm the address in your account at %s, and then sign in again.")
}, NOT_LISTED = {
	WORDS("This account is not on the list of voters"),
	WORDS("If you have another account at %s, sign in with that one. If you got a voting link or a "
	      "letter, use it instead. If you were only just added, try again in ten minutes. "
	      "Otherwise, please tell the organiser which account you used.")
}, SECOND_ACCOUNT = {
	WORDS("Another account has already signed in for you"),
	WORDS("Please use the account at %s with which you first signed in. If that was not you, or "
	      "you no longer have that account, tell the organiser at once.")
}, SECOND_MEMBER = {
	WORDS("This account has already signed in for another member"),
	WORDS("Each member needs an account of their own at %s. If the details of your account have "
	      "changed, tell the organiser.")
};

static const struct {
	const char *name;
	const struct message *message;
} TABLE[OUTCOMES] = {
	[OUTCOME_FAILED] = { "server-failed", &FAILED },
	[OUTCOME_OK] = { "signed-in", &SIGNED_IN },
	[OUTCOME_TESTED] = { "tested", &TESTED },
	[OUTCOME_BUSY] = { "busy", &BUSY },
	[OUTCOME_NO_ELECTION] = { "no-election", &NO_ELECTION },
	[OUTCOME_NO_PROVIDER] = { "no-provider", &FAILED },
	[OUTCOME_NOT_OPEN] = { "not-open", &NOT_OPEN },
	[OUTCOME_NO_COOKIE] = { "no-cookie", &NO_COOKIE },
	[OUTCOME_PAGE_EXPIRED] = { "page-expired", &EXPIRED },
	[OUTCOME_WRONG_STATE] = { "wrong-state", &EXPIRED },
	[OUTCOME_OTHER_ELECTION] = { "other-election", &EXPIRED },
	[OUTCOME_OTHER_PROVIDER] = { "other-provider", &UNTRUSTED },
	[OUTCOME_CANCELLED] = { "cancelled", &CANCELLED },
	[OUTCOME_PROVIDER_ERROR] = { "provider-error", &UNTRUSTED },
	[OUTCOME_PROVIDER_DOWN] = { "provider-down", &DOWN },
	[OUTCOME_CLIENT_REFUSED] = { "client-refused", &FAILED },
	[OUTCOME_CODE_REFUSED] = { "code-refused", &EXPIRED },
	[OUTCOME_MALFORMED] = { "malformed-answer", &UNTRUSTED },
	[OUTCOME_WRONG_ALGORITHM] = { "wrong-algorithm", &UNTRUSTED },
	[OUTCOME_WRONG_SIGNATURE] = { "wrong-signature", &UNTRUSTED },
	[OUTCOME_WRONG_ISSUER] = { "wrong-issuer", &UNTRUSTED },
	[OUTCOME_WRONG_AUDIENCE] = { "wrong-audience", &UNTRUSTED },
	[OUTCOME_WRONG_NONCE] = { "wrong-nonce", &UNTRUSTED },
	[OUTCOME_TOKEN_EXPIRED] = { "token-expired", &UNTRUSTED },
	[OUTCOME_TOKEN_EARLY] = { "token-early", &UNTRUSTED },
	[OUTCOME_WRONG_SUBJECT] = { "wrong-subject", &UNTRUSTED },
	[OUTCOME_OLD_LOGIN] = { "old-login", &UNTRUSTED },
	[OUTCOME_LOW_ASSURANCE] = { "low-assurance", &LOW_ASSURANCE },
	[OUTCOME_WRONG_CLAIM] = { "wrong-claim", &WRONG_CLAIM },
	[OUTCOME_MISSING_CLAIM] = { "missing-claim", &MISSING_CLAIM },
	[OUTCOME_UNVERIFIED] = { "unverified-address", &UNVERIFIED },
	[OUTCOME_NOT_LISTED] = { "not-listed", &NOT_LISTED },
	[OUTCOME_SECOND_ACCOUNT] = { "second-account", &SECOND_ACCOUNT },
	[OUTCOME_SECOND_MEMBER] = { "second-member", &SECOND_MEMBER },
	[OUTCOME_REPLAYED] = { "replayed", &EXPIRED },
};

const char *outcome_name(enum outcome outcome)
{
	return TABLE[outcome].name;
}

enum outcome outcome_named(const char *name)
{
	for (enum outcome outcome = 0; outcome < OUTCOMES; outcome++)
		if (strcmp(name, TABLE[outcome].name) == 0)
			return outcome;
	return OUTCOME_FAILED;
}

const char *outcome_heading(enum outcome outcome)
{
	return TABLE[outcome].message->heading;
}

const char *outcome_text(enum outcome outcome)
{
	return TABLE[outcome].message->text;
}
