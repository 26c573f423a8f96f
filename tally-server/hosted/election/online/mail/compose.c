/*
 * compose.c: chooses a queued mail's heading, button, greeting and reply address.
 */
#include "tally-server/hosted/election/online/mail/compose.h"

#include "common/words/words.h"
#include "tally-server/hosted/election/backup/gaps.h"
#include "tally-server/hosted/election/online/mail/kept_codes.h"
#include "tally-server/hosted/election/online/mail/mail.h"
#include "tally-server/hosted/election/online/mail/subject.h"
#include "tally-server/hosted/election/pictures/election_pictures.h"

#include <string.h>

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
