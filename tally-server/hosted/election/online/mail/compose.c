/*
 * compose.c: chooses a queued mail's subject, heading, button, greeting and reply address.
 */
#include "tally-server/hosted/election/online/mail/compose.h"

#include "common/define/credential.h"
#include "common/words/words.h"
#include "crypto/mem.h"
#include "tally-server/hosted/election/backup/gaps.h"
#include "tally-server/hosted/election/online/mail/mail.h"
#include "tally-server/hosted/election/pictures/election_pictures.h"

#include <string.h>

/* --- subjects --------------------------------------------------------------------------------- */

/* The queue does not store subject lines, so this also works for messages that an earlier release
 * queued. */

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

/* Returns the subject line without the election's title, or NULL if it has nothing else. */
static const char *subject_heading(const struct online *o, const char *name)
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

/* Returns the label of the button in that message, or NULL if it has none. */
static const char *subject_button(const struct online *o, const char *name, const char *text)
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

/* --- codes that reminders repeat (docs/spec/online.md 9.6) ------------------------------------ */

/* Each member has a file with the lines: address, code, fingerprint, name. */

enum { RECORD_BYTES = MAIL_ADDRESS_BYTES + sizeof(struct queue_code) };

void kept_codes_add(const struct online *o, const struct queue_entry *e)
{
	char record[RECORD_BYTES];
	struct queue_message m;
	struct fault fault;

	if (e->kind != QUEUE_CODE || dir_number(&o->dir.work, STATE_REMIND_DIRECT) == 0)
		return;
	if (queue_read(&m, &o->dir, e) &&
	    dir_make(&o->dir.work, &fault, STATE_REMINDER_CODES, FILE_PRIVATE) == ST_OK) {
		const char *name = FORMAT(STATE_REMINDER_CODES "/%zu", e->member);

		(void)snprintf(record, sizeof(record), "%s\n%s\n%s\n%s", m.to, m.code.card.code,
		               m.code.card.print, m.code.holder);
		if (dir_write(&o->dir.work, &fault, name, record, strlen(record), FILE_PRIVATE) != ST_OK)
			(void)dir_remove(&o->dir.work, name);
	}
	mem_wipe(record, sizeof(record));
	mem_wipe(&m, sizeof(m));
}

static bool is_on_roll(const struct roll *roll, const char *text)
{
	const struct manifest *m = roll->manifest;
	struct credential_code code;
	struct credential credential;
	size_t wrong_at;
	const bool is_valid = credential_code_parse(&code, &wrong_at, text, strlen(text)) == ST_OK &&
	                      credential_derive(&credential, m->suite, m->election_id, &code) ==
	                          ST_OK &&
	                      roll_find(roll, credential.key_bytes) != ROLL_NONE;

	mem_wipe(&code, sizeof(code));
	credential_wipe(&credential);
	return is_valid;
}

static void take_line(char *out, size_t size, char **rest)
{
	const char *line = strsep(rest, "\n");

	(void)snprintf(out, size, "%s", line != NULL ? line : "");
}

/* Finds the valid code that was mailed to this member at `to`.  The caller wipes *out. */
static bool kept_codes_find(struct queue_code *out, const struct online *o, size_t member,
                            const char *to)
{
	char record[RECORD_BYTES], address[MAIL_ADDRESS_BYTES], *rest = record;

	if (!dir_get(&o->dir.work, record, sizeof(record), FORMAT(STATE_REMINDER_CODES "/%zu", member)))
		return false;
	take_line(address, sizeof(address), &rest);
	take_line(out->card.code, sizeof(out->card.code), &rest);
	take_line(out->card.print, sizeof(out->card.print), &rest);
	take_line(out->holder, sizeof(out->holder), &rest);
	mem_wipe(record, sizeof(record));
	return strcmp(address, to) == 0 &&
	       is_on_roll(election_roll(o->conductor.chain.election), out->card.code);
}

/* --- the message ------------------------------------------------------------------------------ */

static void put_greeting(char note[static ONLINE_TEXT], const struct online *o)
{
	const char *advice = gaps_advise_invited(&o->dir.work, o->language);

	online_quote(note, o->message);
	if (advice[0] != '\0')
		(void)snprintf(note + strlen(note), ONLINE_TEXT - strlen(note), "%s%s\n",
		               note[0] == '\0' ? "" : "\n", advice);
	if (o->is_test)
		(void)snprintf(note + strlen(note), ONLINE_TEXT - strlen(note), "%s\n",
		               words_in(o->language, "This is your test ballot. It works for two hours, or "
		                        "until you start the election, and is never counted. The members' "
		                        "mail will have your own dates and key holders."));
}

/* Copies the organiser's words from a queued reminder. */
static void copy_quotation(char note[static ONLINE_TEXT], const char *text)
{
	const char *from = strstr(text, "\n> "), *to = from != NULL ? strstr(from, "\n\n") : NULL;

	note[0] = '\0';
	if (to != NULL)
		(void)snprintf(note, ONLINE_TEXT, "%.*s", (int)(to - from), from + 1);
}

static void lead_to_console(struct mail_message *message, char origin[static ONLINE_TEXT],
                            const struct online *o)
{
	const char *console = o->hosted->console, *path = strstr(console, "/#");

	if (path == NULL ||
	    strstr(message->text, FORMAT("%.*s/#", (int)(path - console), console)) == NULL)
		return;
	(void)snprintf(origin, ONLINE_TEXT, "%.*s", (int)(path - console), console);
	message->origin = origin;
	if (message->button == NULL) {
		message->button = words_in(o->language, "Manage the election");
		message->m = NULL;   /* so that no link to the election itself becomes this button */
	}
}

struct mail_message compose_mail(struct compose_texts *texts, struct queue_message *m,
                                 const struct online *o, const struct queue_entry *e,
                                 bool is_for_member)
{
	const bool is_for_non_voter = strstr(e->name, "member-" PERSONAL_NON_VOTERS_KEY) == e->name;
	struct mail_message message = {
		.kind = MAIL_NOTICE, .m = o->conductor.chain.manifest, .to = m->to, .text = m->text,
		.note = texts->note, .card = &m->code.card, .holder = m->code.holder, .is_online = true,
		.closes = online_closes(o), .is_test = o->is_test, .origin = o->answer[ANSWER_ADDRESS],
		.language = o->language, .heading = subject_heading(o, e->name),
		.brand = election_pictures_brand(&texts->brand, &o->dir.work),
		.button = subject_button(o, e->name, m->text)
	};

	message.caption = message.heading != NULL ? o->title : NULL;
	if (e->kind == QUEUE_CODE || (strstr(e->name, "member-returned-") == e->name &&
	                              kept_codes_find(&m->code, o, e->member, m->to))) {
		message.kind = MAIL_CARD;
		message.is_replacement = m->code.is_replacement;
		put_greeting(texts->note, o);
	} else if (strstr(e->name, "member-remind-") == e->name && strstr(m->text, "/lost/") != NULL &&
	           kept_codes_find(&m->code, o, e->member, m->to)) {
		message.kind = MAIL_CARD;
		message.reminder = is_for_non_voter ? PERSONAL_TO_SOME : PERSONAL_TO_ALL;
		copy_quotation(texts->note, m->text);
	}
	if (message.kind == MAIL_CARD)
		message.roll = mail_roll_of(o->conductor.chain.election);
	/* An automatic reply would tell the organiser who has not voted. */
	if (is_for_non_voter ? message.m->claims.has_voted_list :
	    is_for_member || strcmp(m->to, o->answer[ANSWER_ORGANISER]) != 0)
		message.reply_to = o->answer[ANSWER_ORGANISER];
	if (is_for_member)
		message.sender_name = mail_sender_name(o);
	if (o->hosted != NULL && e->kind == QUEUE_OFFICIAL)
		lead_to_console(&message, texts->origin, o);
	return message;
}
