/*
 * orders.c: dispatches the organiser's terminal commands during an online election, and implements
 * those that concern the whole election.
 *
 * The functions of actions.h check and record each command. No lock is held while waiting for a
 * person or a mail server.
 */
#include "tally-server/host/online/terminal/orders.h"

#include "common/office/auto_record.h"
#include "common/text/fold.h"
#include "common/text/text.h"
#include "tally-server/host/online/mail/mail.h"
#include "tally-server/host/online/service/actions.h"
#include "tally-server/host/online/service/amendments.h"
#include "tally-server/officer/operations/define.h"

#include <string.h>

struct order {
	const char *name;
	const char *question[2];   /* prompts for the arguments; the second is optional */
	order_fn *give;
};

/* --- the commands ----------------------------------------------------------------------------- */

static bool is_trustee(const struct online *o, unsigned int trustee, const char *typed)
{
	char name[TALK_LINE], address[MAIL_ADDRESS_BYTES];

	return answer_trustee(o, trustee, name, address) &&
	       (strcmp(typed, FORMAT("%u", trustee + 1)) == 0 || fold_is_same(typed, name) ||
	        fold_is_same(typed, address));
}

/* The link goes only to the address that the trustee was first invited at. */
static enum status invite(struct online *o, const struct order_call *call, struct fault *fault)
{
	unsigned int trustee = 0;
	enum status st;

	while (trustee < online_trustees(o) && !is_trustee(o, trustee, call->argument[0]))
		trustee++;
	if (trustee == online_trustees(o) || call->argument[1][0] != '\0') {
		(void)fault_set(fault, ST_NOT_FOUND, "name one trustee, by number, name or address");
		fault_next(fault, "To correct a trustee's address before voting opens, run: kalpis online "
		           "change");
		return ST_NOT_FOUND;
	}
	if ((st = action_invite(o, trustee, fault)) == ST_OK)
		talk_say(TALK_OK, "The invitation is being sent to %s.",
		         o->answer[ANSWER_TRUSTEE_1 + trustee]);
	return st;
}

static enum status remind(struct online *o, const struct order_call *call, struct fault *fault)
{
	const enum status st = action_remind(o, call->argument[0], false, fault);

	if (st == ST_OK)
		talk_say(TALK_OK, "All members will get a reminder.");
	return st;
}

static enum status say_requested(const struct online *o, enum status st)
{
	if (st == ST_OK && !online_has_people(o))
		talk_say(TALK_OK, "The change is being made now.");
	else if (st == ST_OK && dir_has(&o->dir.work, STATE_OVER))
		talk_say(TALK_WAIT, "%u trustees must approve this within three days. They will be asked "
		         "by mail.", online_threshold(o));
	else if (st == ST_OK)
		talk_say(TALK_WAIT, "%u trustees must approve this within three days, and before voting "
		         "closes. They will be asked by mail.", online_threshold(o));
	return st;
}

static enum status extend(struct online *o, const struct order_call *call, struct fault *fault)
{
	uint32_t minutes;
	enum status st;

	if ((st = action_check_open(o, fault)) != ST_OK ||
	    (st = answer_moment(o, &minutes, call->argument[0], fault)) != ST_OK)
		return st;
	return say_requested(o, action_extend(o, minutes, fault));
}

static enum status cancel(struct online *o, const struct order_call *call, struct fault *fault)
{
	bool needs_approval;
	const enum status st = action_cancel(o, &needs_approval, call->argument[0], fault);

	if (st != ST_OK || needs_approval)
		return say_requested(o, st);
	talk_say(TALK_OK, "This election was cancelled. No votes will be counted.");
	return ST_OK;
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

/* Finds the candidate and prints the choice. format takes the candidate's name and the question's
 * title. */
static enum status choose_candidate(struct amendment *out, const struct online *o,
                                    const char *typed, const char *format, struct fault *fault)
{
	struct manifest *m = NULL;
	enum status st = define_read_manifest(&m, dir_path(&o->dir.work, LAYOUT_MANIFEST).text, fault);

	if (st == ST_OK && (st = find_candidate(out, m, typed, fault)) == ST_OK)
		talk_say(TALK_PLAIN, format, m->contests[out->contest].options[out->option].name.in[0],
		         m->contests[out->contest].title.in[0]);
	manifest_free(m);
	return st;
}

static enum status withdraw(struct online *o, const struct order_call *call, struct fault *fault)
{
	struct amendment a = { .contest = 0 };
	enum status st;

	if ((st = action_check_open(o, fault)) != ST_OK ||
	    (st = choose_candidate(&a, o, call->argument[0], WORDS("%s withdraws from \"%s\". This "
	                           "cannot be undone."), fault)) != ST_OK ||
	    (st = order_confirm(o, "withdraw", fault)) != ST_OK)
		return st;
	return say_requested(o, action_withdraw(o, a.contest, a.option, call->argument[1], fault));
}

static enum status lot(struct online *o, const struct order_call *call, struct fault *fault)
{
	struct amendment a = { .contest = 0 };
	enum status st;

	if (!dir_has(&o->dir.work, STATE_OVER))
		return fault_set(fault, ST_PHASE, "there is no tie to settle");
	if ((st = choose_candidate(&a, o, call->argument[0], WORDS("%s wins the tie in \"%s\". This "
	                           "cannot be undone."), fault)) != ST_OK ||
	    (st = order_confirm(o, "lot", fault)) != ST_OK)
		return st;
	return say_requested(o, action_lot(o, a.contest, &a.option, 1, call->argument[1], fault));
}

/* Approves a step for which the automatic trustees need the operator's consent; `kalpis online
 * status` shows their question. With `kalpis online`, the organiser is also the operator. */
static enum status approve(struct online *o, const struct order_call *call, struct fault *fault)
{
	const enum status st = auto_record_answer(dir_path(&o->dir.work, LAYOUT_AUTOMATIC).text,
	                                          call->argument[0], true, fault);

	if (st == ST_OK)
		talk_say(TALK_OK, "The election goes on.");
	return st;
}

static enum status delete(struct online *o, const struct order_call *call, struct fault *fault)
{
	const struct outbox_count mails = outbox_count_in(&o->dir);
	const bool is_announced = dir_has(&o->dir.work, STATE_OVER);
	const enum status st = action_delete(o, fault);

	(void)call;
	if (st != ST_OK)
		return st;
	talk_say(TALK_OK, "The list of members, the server's keys and the backup are being deleted. "
	         "Delete your own copies of the list, too.");
	if (mails.fresh + mails.refused > 0 || !is_announced)
		talk_say(TALK_WAIT, "The last mails are sent first, for one day at most. Mails that the "
		         "mail server refuses are deleted unsent.");
	return st;
}

static enum status mail(struct online *o, const struct order_call *call, struct fault *fault)
{
	if (call->argument[0][0] != '\0' && call->argument[1][0] == '\0')
		return fault_set(fault, ST_USAGE, "nothing was changed, because an answer is missing");
	return mail_settings_change(o, call->argument[0],
	                            strcmp(call->argument[1], "-") == 0 ? "" : call->argument[1],
	                            fault);
}

static enum status password(struct online *o, const struct order_call *call, struct fault *fault)
{
	(void)call;
	return mail_settings_password(o, fault);
}

static const struct order ORDERS[] = {
	{ "members", { NULL, NULL }, order_members },
	{ "add", { WORDS("Email address of the new member"),
	           WORDS("If ballots differ, name a member who has the same one") }, order_add },
	{ "resend", { WORDS("Whose code is lost? Number or email address"),
	              WORDS("New email address (Enter: the same)") }, order_resend },
	{ "replace", { WORDS("Name a file with one member on each line, or type all"), NULL },
	  order_replace },
	{ "remove", { WORDS("Who is to be removed? Number or email address"), NULL }, order_remove },
	{ "letters", { WORDS("Name of the new PDF file"), NULL }, order_letters },
	{ "invite", { WORDS("Which trustee? Number, name or email address"), NULL }, invite },
	{ "remind", { NULL, NULL }, remind },
	{ "extend", { WORDS("New closing time"), NULL }, extend },
	{ "cancel", { WORDS("Reason for cancelling (Enter: do not cancel)"), NULL }, cancel },
	{ "withdraw", { WORDS("Which candidate withdraws?"),
	                WORDS("Your public statement (Enter: a standard one)") }, withdraw },
	{ "lot", { WORDS("Who has won the tie?"), WORDS("How was it settled? (Enter: by lot)") }, lot },
	{ "approve", { WORDS("Type the letters and digits that identify the question"), NULL },
	  approve },
	{ "delete", { NULL, NULL }, delete },
	{ "mail", { NULL, NULL }, mail },
	{ "password", { NULL, NULL }, password },
};

const char *order_names(const struct online *o)
{
	if (dir_has(&o->dir.work, STATE_OVER))
		return dir_has(&o->dir.work, STATE_TIED) ? "lot, members, mail, delete" :
		                                           "members, mail, delete";
	return "members, add, resend, replace, remove, letters, invite, remind, extend, withdraw, "
	       "cancel, mail";
}

static const struct order *find_order(const char *name)
{
	for (size_t i = 0; i < sizeof(ORDERS) / sizeof(ORDERS[0]); i++)
		if (strcmp(ORDERS[i].name, name) == 0)
			return &ORDERS[i];
	return NULL;
}

enum status order_check_name(const char *name, struct fault *fault)
{
	if (find_order(name) != NULL)
		return ST_OK;
	return fault_set(fault, ST_USAGE, "\"%s\" is not one of the commands", name);
}

enum status order_give(struct online *o, const char *const *words, bool is_urgent, bool is_json,
                       struct fault *fault)
{
	const struct order *order = find_order(words[0]);
	struct order_call call = { .is_urgent = is_urgent, .is_json = is_json };

	if (order == NULL)
		return order_check_name(words[0], fault);
	for (unsigned int i = 0; i < 2 && (i == 0 || call.argument[0][0] != '\0'); i++)
		if (words[1] != NULL && words[i + 1] != NULL)
			(void)snprintf(call.argument[i], TALK_LINE, "%s", words[i + 1]);
		else if (words[1] == NULL && o->is_asking && order->question[i] != NULL &&
		         talk_ask(call.argument[i], "%s", talk_word(order->question[i])) != ST_OK)
			return talk_interrupted(fault);
	if (order->question[0] != NULL && call.argument[0][0] == '\0')
		return fault_set(fault, ST_USAGE, "nothing was changed, because an answer is missing");
	if (text_flaw(call.argument[0], strlen(call.argument[0]), NULL) != TEXT_FINE)
		return fault_set(fault, ST_FORMAT, "the answer contains a control character");
	return order->give(o, &call, fault);
}
