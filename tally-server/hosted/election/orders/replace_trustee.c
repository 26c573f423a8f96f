/*
 * replace_trustee.c: invites somebody else in place of a trustee who has not made a key.
 *
 * No manifest exists yet, so nothing that was signed changes. The service withdraws the old link
 * before it next reads the trustees' uploads (service/prepare.c).
 */
#include "tally-server/hosted/election/orders/order.h"

#include "common/define/names.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/api/api_draft.h"
#include "tally-server/hosted/election/api/api_text.h"
#include "tally-server/hosted/election/online/setup/setup.h"
#include "tally-server/hosted/election/state/queue.h"

#include <stdlib.h>
#include <string.h>

enum { REPLACEMENTS_MAX = 20 }; /* each sends mail to an address that the organiser chooses */

static enum status count_replacement(struct order_call *c, uint32_t *number, struct fault *fault)
{
	json_t *done = json_read(&c->o->dir.work, FORMAT(STATE_ORDER, c->order->name));
	enum status st;

	*number = api_number(done, "count") + 1;
	json_decref(done);
	if (*number > REPLACEMENTS_MAX)
		return fault_set(fault, ST_QUOTA, "trustees can be replaced at most %d times",
		                 REPLACEMENTS_MAX);
	done = json_pack("{so}", "count", api_integer(*number));
	st = order_save(c, done, fault);
	json_decref(done);
	return st;
}

/* Puts the new trustee into o->answer, without saving it. */
static enum status try_person(struct order_call *c, unsigned int trustee, struct fault *fault)
{
	char *name = api_text_plain(json_text(c->keys, "name"));
	char address[MAIL_ADDRESS_BYTES], text[8 * TALK_LINE];
	const bool has_name = !names_is_blank(name) && strpbrk(name, "<>@\"") == NULL;
	const bool has_address = mail_address(address, json_text(c->keys, "address"));

	if (has_address)
		(void)snprintf(text, sizeof(text), "%s <%s>", name + strspn(name, " "), address);
	free(name);
	if (!has_name)
		return api_blame(c->api, "/name",
		                 fault_set(fault, ST_FORMAT,
		                           "write this person's name, "
		                           "without an address or quotation marks"));
	if (!has_address)
		return api_blame(c->api, "/address",
		                 fault_set(fault, ST_FORMAT, "give this person's email address"));
	return answer_try(c->o, ANSWER_TRUSTEE_1 + trustee, text, fault) == ST_OK ?
	           ST_OK :
	           api_blame(c->api, "/name", ST_FORMAT);
}

/* A copy of the election takes its trustees from the draft. */
static enum status update_draft(struct order_call *c, unsigned int trustee, struct fault *fault)
{
	json_t *people = json_object_get(json_object_get(c->api->draft, "key"), "people");
	char name[TALK_LINE], address[MAIL_ADDRESS_BYTES];

	(void)answer_trustee(c->o, trustee, name, address);
	(void)json_array_set_new(people, trustee,
	                         json_pack("{so so}", "name", api_string(name), "address",
	                                   api_string(address)));
	return api_draft_save(c->api, fault);
}

enum status order_replace_trustee(struct order_call *c, struct fault *fault)
{
	const unsigned int trustee = api_number(c->keys, "trustee");
	char name[TALK_LINE], to[MAIL_ADDRESS_BYTES], before[TALK_LINE];
	struct online *o = c->o;
	uint32_t number;
	enum status st;

	if (trustee >= online_trustees(o) || !answer_trustee(o, trustee, name, to))
		return api_blame(c->api, "/trustee",
		                 fault_set(fault, ST_FORMAT, "there is no such trustee"));
	if (dir_has(&o->dir.work, layout_name(TRUSTEE_CARD, trustee).text))
		return fault_set(fault, ST_PHASE, "%s has made a key, and can no longer be replaced", name);
	memcpy(before, o->answer[ANSWER_TRUSTEE_1 + trustee], sizeof(before));
	if ((st = try_person(c, trustee, fault)) != ST_OK)
		return st;
	if (strcmp(before, o->answer[ANSWER_TRUSTEE_1 + trustee]) == 0)
		return api_blame(c->api, "/name",
		                 fault_set(fault, ST_FORMAT,
		                           "give another name or "
		                           "another address"));
	if ((st = count_replacement(c, &number, fault)) != ST_OK ||
	    (st = setup_note_invited(o, trustee, before, fault)) != ST_OK ||
	    (st = answer_save(o, ANSWER_TRUSTEE_1 + trustee, fault)) != ST_OK ||
	    (st = update_draft(c, trustee, fault)) != ST_OK)
		return st;
	st = queue_notice(&o->dir, FORMAT("trustee-replaced-%u", number), to,
	                  words_in(o->language,
	                           "The organiser has invited somebody else, or another "
	                           "address, as a trustee in your place. Your link no longer works. If "
	                           "you did not expect this, tell the other trustees."),
	                  fault);
	return order_confirm(c, st, WORDS("The new trustee is being invited."));
}
