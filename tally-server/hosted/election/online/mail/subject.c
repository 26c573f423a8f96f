/*
 * subject.c: chooses a mail's subject line by the prefix of its name in the mail queue.
 *
 * The queue does not store subject lines, so this also works for messages that an earlier release
 * queued.
 */
#include "tally-server/hosted/election/online/mail/subject.h"

#include "common/words/words.h"

#include <string.h>

static const struct {
	const char *prefix, *text;
} SUBJECTS[] = {
	{ "a-backup-stays", WORDS("Please delete the backup") },
	{ "a-blocked-", WORDS("Your voting link was replaced") },
	{ "a-bounces-", WORDS("An invitation did not arrive") },
	{ "a-cancelled", WORDS("The election was cancelled") },
	{ "a-deletion", WORDS("The members' data will be deleted") },
	{ "a-expiry-", WORDS("The election will be cancelled") },
	{ "a-forgotten-", WORDS("The election has not been counted") },
	{ "a-held", WORDS("The result is ready to announce") },
	{ "a-invitation-", WORDS("Invitation to be a trustee") },
	{ "a-lapsed-", WORDS("Your request was not carried out") },
	{ "a-late-", WORDS("A trustee has not responded") },
	{ "a-letter", WORDS("Please print and post the letters") },
	{ "a-lost-key-", WORDS("A trustee has lost their key") },
	{ "a-decline-", WORDS("A winner has declined") },
	{ "a-lot-", WORDS("A tie was settled") },
	{ "a-corrected-", WORDS("A correction to the ballot") },
	{ "a-moved-", WORDS("Your email address was changed") },
	{ "a-nominate-", WORDS("Your nomination") },
	{ "a-nominate-call-", WORDS("Call for nominations") },
	{ "a-nominate-changed-", WORDS("Your entry on the ballot was changed") },
	{ "a-nominate-decided-", WORDS("The decision on your nomination") },
	{ "a-nominate-ended-", WORDS("Nominations have closed") },
	{ "a-nominate-proposed-", WORDS("You have been proposed") },
	{ "a-nominate-restored-", WORDS("The election server was restored") },
	{ "a-nominate-statement-", WORDS("Please write your statement") },
	{ "a-nominate-support-", WORDS("You are asked for your support") },
	{ "a-nominations-", WORDS("Nominations") },
	{ "a-nominations-restored-", WORDS("The election server was restored") },
	{ "a-objection-", WORDS("A trustee does not agree") },
	{ "a-opened", WORDS("Voting is open") },
	{ "a-over", WORDS("The result") },
	{ "a-own-restored-", WORDS("The election server was restored") },
	{ "a-own-result-", WORDS("The result") },
	{ "a-printed-", WORDS("Your code was printed for a letter") },
	{ "a-problem-", WORDS("The election server needs you") },
	{ "a-question-", WORDS("Your approval is needed") },
	{ "a-refusals", WORDS("Some mails were refused") },
	{ "a-refused-", WORDS("Your request was not carried out") },
	{ "a-removed-", WORDS("You were removed from the list of voters") },
	{ "a-scrutineer", WORDS("You are the scrutineer") },
	{ "a-scrutineer-decision-", WORDS("Please check your report again") },
	{ "a-scrutineer-list-", WORDS("List of who voted") },
	{ "a-server-", WORDS("One of the election's servers needs attention") },
	{ "a-tellers", WORDS("Please type the paper ballots") },
	{ "a-test", WORDS("Test of the mail settings") },
	{ "a-turn-", WORDS("Your turn as a trustee") },
	{ "a-turn-count-", WORDS("Please count the votes") },
	{ "a-uncounted-", WORDS("The election has not been counted") },
	{ "a-unsent-", WORDS("Some members never got a code") },
	{ "a-untyped-", WORDS("Some paper ballots have not been typed") },
	{ "a-waiting-", WORDS("The election is waiting for the server's operator") },
	{ "a-withdrawn-", WORDS("A candidate has withdrawn") },
	{ "member-cancelled-", WORDS("The election was cancelled") },
	{ "member-corrected-", WORDS("A correction to the ballot") },
	{ "member-extended-", WORDS("Voting was extended") },
	{ "member-link-", WORDS("Did you ask for a new voting link?") },
	{ "member-decline-", WORDS("A winner has declined") },
	{ "member-lot-", WORDS("A tie was settled") },
	{ "member-mistake-", WORDS("Correction: no paper ballot has arrived from you") },
	{ "member-paper-", WORDS("Your paper ballot has arrived") },
	{ "member-postponed-", WORDS("The result comes later") },
	{ "member-remind-", WORDS("Reminder to vote") },
	{ "member-renewal-", WORDS("Your request for a new voting link") },
	{ "member-restored-", WORDS("The election server was restored") },
	{ "member-result-", WORDS("The result") },
	{ "member-returned-", WORDS("Your invitation to vote") },
	{ "member-signedin-", WORDS("You have signed in") },
	{ "member-signin-", WORDS("Sign in to vote") },
	{ "member-withdrawn-", WORDS("A candidate has withdrawn") },
};

const char *subject_heading(const struct online *o, const char *name)
{
	for (size_t i = sizeof(SUBJECTS) / sizeof(SUBJECTS[0]); i-- > 0;)
		if (strncmp(name, SUBJECTS[i].prefix, strlen(SUBJECTS[i].prefix)) == 0)
			return words_in(o->language, SUBJECTS[i].text);
	return NULL;
}

void subject_of(char out[static SUBJECT_BYTES], const struct online *o, const char *name)
{
	const char *heading = subject_heading(o, name);

	(void)snprintf(out, SUBJECT_BYTES, "%s%s%s", heading != NULL ? heading : "",
	               heading != NULL ? ": " : "", o->title[0] != '\0' ? o->title : "Kalpis");
}

const char *subject_button(const struct online *o, const char *name, const char *text)
{
	if (strstr(name, "member-result-") == name || strstr(name, "member-lot-") == name ||
	    strstr(name, "member-decline-") == name || strstr(name, "a-over") == name)
		return words_in(o->language, "See the result");
	if (strstr(name, "a-" QUEUE_NOMINATION_KEY) == name)
		return words_in(o->language, "Open my nomination page");
	if (strstr(name, "a-invitation-") == name || strstr(name, "a-turn-") == name)
		return words_in(o->language, "Open my trustee page");
	if (strstr(name, "member-returned-") == name)
		return words_in(o->language, "Get my voting link");
	if (strstr(name, "member-signin-") != name && strstr(name, "member-remind-") != name)
		return NULL;
	return strstr(text, "/lost") != NULL ? words_in(o->language, "Get a new voting link") :
	                                       words_in(o->language, "Sign in to vote");
}
