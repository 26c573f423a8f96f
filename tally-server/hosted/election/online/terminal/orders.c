/*
 * orders.c: the commands of `kalpis online` for the orders of orders/table.h. No lock is held while
 * waiting for a person or a mail server.
 */
#include "tally-server/hosted/election/online/terminal/orders.h"

#include "common/office/auto_record.h"
#include "common/text/fold.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/online/mail/mail.h"
#include "tally-server/officer/operations/define.h"

#include <string.h>

struct dialogue {
	order_handler *run;   /* completes the keys, gives the order and prints the outcome */
	const char *key[2];   /* of the arguments */
	const char *usage;    /* the arguments, if the first is required */
	const char *command;  /* NULL: the order's name */
};

static enum status give(struct order_call *c, struct fault *fault)
{
	const enum status st = order_give(c, fault);

	if (st != ST_OK)
		return st;
	if (!c->needs_approval)
		talk_say(TALK_OK, "%s", json_text(c->receipt, "what"));
	else if (!online_has_people(c->o))
		talk_say(TALK_OK, "The change is being made now.");
	else if (c->facts.stage == STAGE_PUBLISHED)
		talk_say(TALK_WAIT, "%u trustees must approve this within three days. They will be asked "
		         "by mail.", online_threshold(c->o));
	else
		talk_say(TALK_WAIT, "%u trustees must approve this within three days, and before voting "
		         "closes. They will be asked by mail.", online_threshold(c->o));
	return st;
}

static bool is_trustee(const struct online *o, unsigned int trustee, const char *typed)
{
	char name[TALK_LINE], address[MAIL_ADDRESS_BYTES];

	return answer_trustee(o, trustee, name, address) &&
	       (strcmp(typed, FORMAT("%u", trustee + 1)) == 0 || fold_is_same(typed, name) ||
	        fold_is_same(typed, address));
}

static enum status invite(struct order_call *c, struct fault *fault)
{
	const struct online *o = c->o;
	unsigned int trustee = 0;
	enum status st;

	while (trustee < online_trustees(o) && !is_trustee(o, trustee, json_text(c->keys, "who")))
		trustee++;
	if (trustee == online_trustees(o) || !api_is(c->keys, "address", ""))
		return fault_set(fault, ST_NOT_FOUND, "name one trustee, by number, name or address");
	json_put(c->keys, "trustee", api_integer(trustee));
	if ((st = order_give(c, fault)) == ST_OK)
		talk_say(TALK_OK, "The invitation is being sent to %s.",
		         o->answer[ANSWER_TRUSTEE_1 + trustee]);
	return st;
}

/* Finds a candidate by name, or by the ids of question and candidate, as in "chair/ada". */
static enum status find_candidate(struct amendment *out, const struct manifest *m,
                                  const char *typed, struct fault *fault)
{
	char ids[FAULT_TEXT_BYTES] = "", id[2 * LIMIT_ID_BYTES + 2];
	unsigned int found = 0;

	for (uint16_t i = 0; i < m->contests_len; i++)
		/* sure_len counts the named options, without the spare ones. */
		for (uint16_t k = 0; k < m->contests[i].sure_len; k++) {
			const struct manifest_option *option = &m->contests[i].options[k];
			const size_t len = strlen(ids);

			(void)snprintf(id, sizeof(id), "%s/%s", m->contests[i].id, option->id);
			if (strcmp(typed, id) != 0 && !fold_is_same(typed, option->name.in[0]))
				continue;
			(void)snprintf(ids + len, sizeof(ids) - len, "%s%s", found++ > 0 ? ", " : "", id);
			*out = (struct amendment){ .contest = i, .option = k };
		}
	if (found == 0)
		return fault_set(fault, ST_NOT_FOUND, "there is no such candidate on the ballot");
	if (found == 1)
		return ST_OK;
	(void)fault_set(fault, ST_DUPLICATE, "\"%s\" is on the ballot more than once", typed);
	fault_next(fault, "Use one of these: %s", ids);
	return ST_DUPLICATE;
}

static enum status amend(struct order_call *c, struct fault *fault)
{
	struct amendment a = { .contest = 0 };
	struct manifest *m = NULL;
	enum status st = define_read_manifest(&m, dir_path(&c->o->dir.work, LAYOUT_MANIFEST).text,
	                                      fault);

	if (st == ST_OK && (st = find_candidate(&a, m, json_text(c->keys, "who"), fault)) == ST_OK)
		talk_say(TALK_PLAIN, c->order->waits == PENDING_LOT ?
		         WORDS("%s wins the tie in \"%s\". This cannot be undone.") :
		         WORDS("%s withdraws from \"%s\". This cannot be undone."),
		         m->contests[a.contest].options[a.option].name.in[0],
		         m->contests[a.contest].title.in[0]);
	manifest_free(m);
	json_put(c->keys, "question", api_integer(a.contest));
	json_put(c->keys, "option", api_integer(a.option));
	json_put(c->keys, "winners", json_pack("[i]", a.option));
	return st == ST_OK && (st = terminal_order_confirm(c, fault)) == ST_OK ? give(c, fault) : st;
}

/* Approves a step for which the automatic trustees need the operator's consent; `kalpis online
 * status` shows their question. With `kalpis online`, the organiser is also the operator. */
static enum status approve(struct order_call *c, struct fault *fault)
{
	const enum status st = auto_record_answer(dir_path(&c->o->dir.work, LAYOUT_AUTOMATIC).text,
	                                          json_text(c->keys, "id"), true, fault);

	if (st == ST_OK)
		talk_say(TALK_OK, "The election goes on.");
	return st;
}

static enum status delete(struct order_call *c, struct fault *fault)
{
	const struct outbox_count mails = outbox_count_in(&c->o->dir);
	const enum status st = give(c, fault);

	if (st == ST_OK && (mails.fresh + mails.refused > 0 || !facts_is(&c->o->dir.work, FACT_OVER)))
		talk_say(TALK_WAIT, "The last mails are sent first, for one day at most. Mails that the "
		         "mail server refuses are deleted unsent.");
	return st;
}

static enum status mail(struct order_call *c, struct fault *fault)
{
	const char *key = json_text(c->keys, "key"), *value = json_text(c->keys, "value");

	if (key[0] != '\0' && value[0] == '\0')
		return fault_set(fault, ST_USAGE, "nothing was changed, because an answer is missing");
	return mail_settings_change(c->o, key, strcmp(value, "-") == 0 ? "" : value, fault);
}

static enum status password(struct order_call *c, struct fault *fault)
{
	return mail_settings_password(c->o, fault);
}

static const struct dialogue
	MEMBERS = { terminal_list, .key = { "filter" } },
	ADD = { terminal_add, { "address", "like" }, .usage = "ADDRESS [MEMBER]" },
	RESEND = { terminal_resend, { "who", "address" }, .usage = "MEMBER [ADDRESS]" },
	REMOVE = { terminal_remove, { "who" }, .usage = "MEMBER" },
	LETTERS = { terminal_letters, { "file", "who" }, .usage = "FILE [MEMBER]" },
	INVITE = { invite, { "who", "address" }, "TRUSTEE", .command = "invite" },
	REMIND = { give, .key = { "message" } },
	EXTEND = { give, { "closes" }, .usage = "\"YYYY-MM-DD HH:MM\"" },
	CANCEL = { give, { "reason" }, .usage = "REASON" },
	WITHDRAW = { amend, { "who", "reason" }, .usage = "CANDIDATE [STATEMENT]" },
	LOT = { amend, { "who", "reason" }, .usage = "CANDIDATE [STATEMENT]" },
	APPROVE = { approve, { "id" }, .usage = "ID" },
	DELETE = { .run = delete },
	MAIL = { mail, .key = { "key", "value" } },
	PASSWORD = { .run = password };

#define DIALOGUE(name, handler, dialogue, ...) dialogue,
static const struct dialogue *const DIALOGUES[] = { ORDER_TABLE(DIALOGUE) };

static const struct order *find_order(const char *name, struct fault *fault)
{
	for (size_t i = 0; i < sizeof(DIALOGUES) / sizeof(DIALOGUES[0]); i++) {
		const struct dialogue *d = DIALOGUES[i];

		if (d != NULL && strcmp(d->command != NULL ? d->command : ORDERS[i].name, name) == 0)
			return &ORDERS[i];
	}
	(void)fault_set(fault, ST_USAGE, "\"%s\" is not one of the commands", name);
	return NULL;
}

enum status terminal_order_give(struct online *o, const char *const *words, struct fault *fault)
{
	const struct order *order = find_order(words[0], fault);
	const struct dialogue *d = order == NULL ? NULL : DIALOGUES[order - ORDERS];
	struct api a = { .o = o, .language = words_locale() };
	const char *first = words[1] != NULL ? words[1] : "";
	const char *const typed[] = { first, words[2] != NULL ? words[2] : "" };
	struct order_call c;
	enum status st;

	if (d == NULL)
		return ST_USAGE;
	if (d->usage != NULL && first[0] == '\0') {
		(void)fault_set(fault, ST_USAGE, "nothing was changed, because an answer is missing");
		fault_next(fault, "Run: kalpis online %s %s", words[0], d->usage);
		return ST_USAGE;
	}
	if (text_flaw(first, strlen(first), NULL) != TEXT_FINE)
		return fault_set(fault, ST_FORMAT, "the answer contains a control character");
	a.body = json_object();
	for (unsigned int i = 0; i < 2 && d->key[i] != NULL; i++)
		json_put(a.body, d->key[i], json_string_nocheck(typed[i]));
	if ((st = order_begin(&c, order, BY_TERMINAL, &a, fault)) == ST_OK &&
	    (st = d->run(&c, fault)) == ST_OK && c.conflict != NULL)
		talk_say(TALK_PLAIN, "%s", talk_word(c.conflict->what));
	order_end(&c);
	json_decref(a.body);
	return st;
}
