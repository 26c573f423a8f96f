/*
 * api_disclosure.c: checks and describes the draft's keys `voted_list`, `announce_by` and
 * `scrutineer`.
 */
#include "tally-server/hosted/election/api/api_disclosure.h"

#include "common/define/names.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/api/api_text.h"
#include "tally-server/hosted/election/conductor/embargo.h"
#include "tally-server/hosted/election/online/mail/mail.h"

#include <string.h>

/* The manifest's closing time: with paper ballots, the deadline for entering them; 0: unknown. */
static uint32_t count_begins(const struct api *a)
{
	return a->o->paper.until != 0 ? a->o->paper.until : answer_time(a->o, ANSWER_CLOSES);
}

/* Sets *out to 0 unless the draft has a valid time. */
static enum status read_announce_by(uint32_t *out, const struct api *a, struct fault *fault)
{
	const char *text = json_string_value(json_object_get(a->draft, "announce_by"));
	const uint32_t closes = count_begins(a);
	uint32_t minutes = 0;

	*out = 0;
	if (text == NULL || closes == 0)
		return ST_OK;
	if (online_has_partners(a->o)) {
		(void)fault_set(fault, ST_FORMAT, "partner servers publish the result themselves, so it "
		                "cannot be announced later");
		fault_next(fault, "Publish the result at once, or choose another key holder.");
		return ST_FORMAT;
	}
	if (text[0] != '\0' && answer_moment(a->o, &minutes, text, fault) != ST_OK)
		return ST_FORMAT;
	if (minutes <= closes || minutes - closes > MANIFEST_ANNOUNCE_MINUTES) {
		(void)fault_set(fault, ST_FORMAT, "the result must be published after the count, and at "
		                "most 30 days later");
		fault_next(fault, "Choose a day and time in that period.");
		return ST_FORMAT;
	}
	*out = minutes;
	return ST_OK;
}

void api_disclosure_check(struct api *a)
{
	struct fault fault;
	uint32_t minutes;

	if (read_announce_by(&minutes, a, &fault) != ST_OK)
		api_add_problem(a, "invalid", "/announce_by", true, &fault);
}

void api_disclosure_claim(struct api *a, bool is_test)
{
	struct plan *p = &a->o->form->plan;
	struct fault ignored;   /* api_disclosure_check reports it */

	p->claims.has_voted_list = json_is_true(json_object_get(a->draft, "voted_list")) ||
	                           json_is_object(json_object_get(a->draft, "scrutineer"));
	if (!is_test)
		(void)read_announce_by(&p->claims.announce_by, a, &ignored);
}

void api_disclosure_describe(struct api *a, json_t *result)
{
	const uint64_t until = embargo_until(&a->o->dir);
	struct fault fault;

	if (result == NULL || !embargo_holds_result(&a->o->dir))
		return;
	(void)json_object_del(result, "url");
	json_put(result, "held_until", api_time(60 * (until != 0 ? until : clock_unix_min())));
	(void)fault_set(&fault, ST_PHASE, "the result has not been announced yet");
	api_add_problem(a, "held", "", false, &fault);
}

/* --- the scrutineer --------------------------------------------------------------------------- */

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

	(void)snprintf(sentence, sizeof(sentence),
	               words_in(language, "The scrutineer, %s, will also "
	                                  "see who voted, and may ask you whether you did."),
	               name);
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
		api_add_blocker(a, "invalid", "/message",
		                FAULT_TEXT("shorten your message, to leave room "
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
