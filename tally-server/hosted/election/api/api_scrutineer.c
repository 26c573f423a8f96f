/*
 * api_scrutineer.c: checks the scrutineer of a draft, and announces them to the members.
 */
#include "tally-server/hosted/election/api/api_scrutineer.h"

#include "common/define/names.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/api/api_text.h"
#include "tally-server/hosted/election/online/mail/mail.h"

#include <string.h>

enum { NAME_BYTES_MAX = 254, SENTENCE_BYTES = 1024 };

static bool is_name(const char *name)
{
	const enum text_flaw flaw = text_flaw(name, strlen(name), NULL);

	return !names_is_blank(name) && strlen(name) <= NAME_BYTES_MAX &&
	       (flaw == TEXT_FINE || flaw == TEXT_NOT_NFC);
}

/* Writes the sentence and then `text`, which may be "". */
static void announce(char *out, size_t size, const char *language, const char *name,
                     const char *text)
{
	char sentence[SENTENCE_BYTES];

	(void)snprintf(sentence, sizeof(sentence), words_in(language, "The scrutineer, %s, will also "
	               "see who voted, and may ask you whether you did."), name);
	(void)snprintf(out, size, "%s%s%s", sentence, text[0] == '\0' ? "" : "\n\n", text);
}

static void check_address(struct api *a, const char *typed)
{
	static const char FIELD[] = "/scrutineer/address";
	char address[MAIL_ADDRESS_BYTES];
	struct fault fault;

	if (names_is_blank(typed)) {
		api_add_blocker(a, "missing", FIELD, FAULT_TEXT("give this person's email address"));
	} else if (!mail_address(address, typed)) {
		(void)fault_set(&fault, ST_FORMAT, "\"%s\" is not an email address", typed);
		fault_next(&fault, "Correct it, or type it again.");
		api_add_problem(a, "invalid", FIELD, true, &fault);
	} else if (mail_is_same_mailbox(address, a->o->answer[ANSWER_ORGANISER]) ||
	           mail_is_same_mailbox(address, envelope_text(&a->request, "organiser"))) {
		(void)fault_set(&fault, ST_FORMAT, "the scrutineer has the organiser's mailbox");
		fault_next(&fault, "Name somebody independent, with a mail account of their own.");
		api_add_problem(a, "alias", FIELD, true, &fault);
	}
}

void api_scrutineer_check(struct api *a)
{
	const json_t *scrutineer = json_object_get(a->draft, "scrutineer");
	const char *name = json_text(scrutineer, "name");
	char message[SENTENCE_BYTES + ONLINE_MESSAGE_BYTES + 2];
	struct fault fault;

	if (!json_is_object(scrutineer))
		return;
	if (!is_name(name))
		api_add_blocker(a, names_is_blank(name) ? "missing" : "invalid", "/scrutineer/name",
		                FAULT_TEXT("write the scrutineer's name, on one short line"));
	check_address(a, json_text(scrutineer, "address"));
	if (!is_name(name))
		return;
	announce(message, sizeof(message), a->o->language, name, a->o->message);
	if (answer_check_message(message, &fault) == ST_OK)
		memcpy(a->o->message, message, strlen(message) + 1);
	else
		api_add_blocker(a, "invalid", "/message", FAULT_TEXT("shorten your message, to leave room "
		                "for the sentence about the scrutineer"));
}

enum status api_scrutineer_announce(struct api *a, struct fault *fault)
{
	const json_t *scrutineer = json_object_get(a->draft, "scrutineer");
	struct plan *p = &a->o->form->plan;
	const char *name = api_text_line(p, scrutineer, "name");

	if (name == NULL || !is_name(name))
		return ST_OK;
	/* Only a form has named its languages by now. A missing translation is taken from the first. */
	for (uint16_t i = p->languages > 0 ? p->languages : 1; i-- > 0;) {
		const char *own = p->description.in[p->description.in[i] != NULL ? i : 0];
		const char *text = own != NULL ? own : "";
		const size_t size = SENTENCE_BYTES + strlen(text) + 2;
		char *longer = arena_alloc(&p->arena, size, 1);

		if (longer == NULL)
			return api_no_memory(fault);
		announce(longer, size, p->languages > 0 ? p->language[i] : a->o->language, name, text);
		p->description.in[i] = longer;
	}
	return ST_OK;
}
