/*
 * orders.c: the table of commands, and those that concern the whole election.
 *
 * A command only leaves files for the service.  It holds the lock while it writes them, but never
 * while it waits for a person or a mail server.
 */
#include "tally-server/host/online/orders.h"

#include "common/base/clock.h"
#include "common/text/fold.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "tally-server/host/online/mail.h"
#include "tally-server/host/online/notices.h"

#include <stdlib.h>
#include <string.h>

struct order {
	const char *name;
	const char *question[2];   /* for its arguments; the second is optional */
	order_fn *give;
	bool needs_lock;           /* false: it takes the lock itself, if at all */
};

/* As the service last wrote it. */
static uint64_t read_closes(const struct online *o)
{
	char state[4 * ONLINE_TEXT];
	const char *at = dir_get(&o->dir.work, state, sizeof(state), "status.json") ?
	                 strstr(state, "\"closes\": ") : NULL;

	return at == NULL ? 0 : strtoull(at + strlen("\"closes\": "), NULL, 10) / 60;
}

static bool has_ended(const struct online *o)
{
	return dir_has(&o->dir.work, "over") || dir_has(&o->dir.work, "abandoned");
}

enum status order_check_not_closed(const struct online *o, struct fault *fault)
{
	const uint64_t closes = read_closes(o);

	if (has_ended(o) || dir_has(&o->dir.work, "codes-accounted") ||
	    (dir_has(&o->dir.work, "opened") && closes != 0 && clock_unix_min() >= closes))
		return fault_set(fault, ST_PHASE, "voting has closed");
	return ST_OK;
}

enum status order_check_open(const struct online *o, struct fault *fault)
{
	return dir_has(&o->dir.work, "opened") ? order_check_not_closed(o, fault) :
	       fault_set(fault, ST_PHASE, "voting has not opened yet");
}

enum status order_lock(const struct online *o, int *lock, struct fault *fault)
{
	enum status st = home_lock(&o->dir, lock, fault);

	if (st == ST_OK && (st = dir_mark(&o->dir.work, fault, "ordered")) != ST_OK)
		file_unlock(*lock);
	return st;
}

/* --- the commands ----------------------------------------------------------------------------- */

static bool is_trustee(const struct online *o, unsigned int trustee, const char *typed)
{
	char name[TALK_LINE], address[MAIL_ADDRESS_BYTES];

	return answer_trustee(o, trustee, name, address) &&
	       (strcmp(typed, host_name("%u", trustee + 1)) == 0 || fold_is_same(typed, name) ||
	        fold_is_same(typed, address));
}

/* The link goes only to the address that the trustee was first invited at. */
static enum status invite(struct online *o, const struct order_call *call, struct fault *fault)
{
	unsigned int trustee = 0, number = 1;
	char key[64];
	enum status st;

	while (trustee < ONLINE_TRUSTEES && !is_trustee(o, trustee, call->argument[0]))
		trustee++;
	if (trustee == ONLINE_TRUSTEES || call->argument[1][0] != '\0') {
		(void)fault_set(fault, ST_NOT_FOUND, "name one trustee, by number, name or address");
		fault_next(fault, "To correct a trustee's address before voting opens, run: kalpis online "
		           "change");
		return ST_NOT_FOUND;
	}
	if (has_ended(o))
		return fault_set(fault, ST_PHASE, "the election is already over");
	do
		(void)snprintf(key, sizeof(key), "invitation-%u-%u", trustee + 1, ++number);
	while (queue_key_time(&o->dir, key) != 0);
	if ((st = notices_invite(o, trustee, key, fault)) == ST_OK)
		talk_say(TALK_OK, "The invitation is being sent to %s.",
		         o->answer[ANSWER_TRUSTEE_1 + trustee]);
	return st;
}

static enum status remind(struct online *o, const struct order_call *call, struct fault *fault)
{
	enum status st = order_check_open(o, fault);

	(void)call;
	if (st == ST_OK && (st = dir_mark(&o->dir.work, fault, "remind")) == ST_OK)
		talk_say(TALK_OK, "All members will get a reminder.");
	return st;
}

static enum status wish(const struct online *o, const char *step, const char *value,
                        struct fault *fault)
{
	enum status st = dir_put(&o->dir.work, fault, "wish", "%s\n%s", step, value);

	if (st == ST_OK)
		talk_say(TALK_WAIT, "Two trustees must approve this within three days, and before voting "
		         "closes. They will be asked by mail.");
	return st;
}

static enum status extend(struct online *o, const struct order_call *call, struct fault *fault)
{
	char until[CLOCK_TEXT_BYTES];
	uint32_t minutes;
	enum status st;

	if ((st = order_check_open(o, fault)) != ST_OK ||
	    (st = answer_moment(&minutes, call->argument[0], fault)) != ST_OK)
		return st;
	if (minutes <= read_closes(o))
		return fault_set(fault, ST_FORMAT, "the new closing time must be later than the old one");
	clock_format(until, 60ULL * minutes, 1);
	return wish(o, "extend", until, fault);
}

/* Until the codes are sent there are no votes, so the organiser decides alone.  The same holds if
 * the trustees never count: otherwise the personal data could never be deleted. */
static enum status cancel(struct online *o, const struct order_call *call, struct fault *fault)
{
	const char *reason = call->argument[0];
	const bool has_votes = dir_has(&o->dir.work, "opened");
	const bool needs_trustees = has_votes && order_check_not_closed(o, fault) == ST_OK;
	enum status st;

	if (has_ended(o))
		return fault_set(fault, ST_PHASE, "the election is already over");
	if (needs_trustees && strlen(reason) > LIMIT_REPORT_TEXT)
		return fault_set(fault, ST_LIMIT, "the reason is too long");
	if (has_votes && !needs_trustees &&
	    clock_unix_min() < read_closes(o) + (uint64_t)ONLINE_KEEP_DAYS * DAY_MIN) {
		fault_next(fault, "Ask the trustees to count. If they cannot, you can cancel the election "
		           "30 days after voting closed.");
		return ST_PHASE;
	}
	if ((st = dir_put(&o->dir.work, fault, "cancel-reason", "%s", reason)) != ST_OK)
		return st;
	if (needs_trustees)
		return wish(o, "cancel", reason, fault);
	if ((st = dir_mark(&o->dir.work, fault, "abandoned")) == ST_OK)
		talk_say(TALK_OK, "This election was cancelled. No votes will be counted.");
	return st;
}

static enum status delete(struct online *o, const struct order_call *call, struct fault *fault)
{
	const struct outbox_count mails = outbox_count_in(&o->dir);
	enum status st = ST_OK;

	(void)call;
	if (!has_ended(o))
		return fault_set(fault, ST_PHASE, "the election is not over yet");
	if (!dir_has(&o->dir.work, "delete-now") &&
	    (st = dir_mark(&o->dir.work, fault, "delete-now")) != ST_OK)
		return st;
	talk_say(TALK_OK, "The list of members, the server's keys and the backup are being deleted. "
	         "Delete your own copies of the list, too.");
	if (mails.fresh + mails.refused > 0 || !dir_has(&o->dir.work, "over"))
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
	{ "members", { NULL, NULL }, order_members, false },
	{ "add", { WORDS("Email address of the new member"),
	           WORDS("If ballots differ, name a member who has the same one") }, order_add, false },
	{ "resend", { WORDS("Whose code is lost? Number or email address"),
	              WORDS("New email address (Enter: the same)") }, order_resend, false },
	{ "replace", { WORDS("Name a file with one member on each line, or type all"), NULL },
	  order_replace, false },
	{ "remove", { WORDS("Who is to be removed? Number or email address"), NULL }, order_remove,
	  false },
	{ "letters", { WORDS("Name of the new PDF file"), NULL }, order_letters, false },
	{ "invite", { WORDS("Which trustee? Number, name or email address"), NULL }, invite, true },
	{ "remind", { NULL, NULL }, remind, true },
	{ "extend", { WORDS("New closing time"), NULL }, extend, true },
	{ "cancel", { WORDS("Reason for cancelling (Enter: do not cancel)"), NULL }, cancel, true },
	{ "delete", { NULL, NULL }, delete, true },
	{ "mail", { NULL, NULL }, mail, false },
	{ "password", { NULL, NULL }, password, false },
};

const char *order_names(bool is_over)
{
	return is_over ? "members, mail, delete" :
	       "members, add, resend, replace, remove, letters, invite, remind, extend, cancel, mail";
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

enum status order_give(struct online *o, const char *const *words, struct fault *fault)
{
	const struct order *order = find_order(words[0]);
	struct order_call call = { .is_urgent = host_opt.now, .is_json = host_opt.json,
	                           .was_asked = words[1] == NULL && o->is_asking };
	enum status st;
	int lock;

	if (order == NULL)
		return order_check_name(words[0], fault);
	for (unsigned int i = 0; i < 2 && (i == 0 || call.argument[0][0] != '\0'); i++)
		if (words[1] != NULL && words[i + 1] != NULL)
			(void)snprintf(call.argument[i], TALK_LINE, "%s", words[i + 1]);
		else if (call.was_asked && order->question[i] != NULL &&
		         talk_ask(call.argument[i], "%s", talk_word(order->question[i])) != ST_OK)
			return talk_interrupted(fault);
	if (order->question[0] != NULL && call.argument[0][0] == '\0')
		return fault_set(fault, ST_USAGE, "nothing was changed, because an answer is missing");
	if (text_flaw(call.argument[0], strlen(call.argument[0]), NULL) != TEXT_FINE)
		return fault_set(fault, ST_FORMAT, "the answer contains a control character");
	if (!order->needs_lock)
		return order->give(o, &call, fault);
	if ((st = order_lock(o, &lock, fault)) != ST_OK)
		return st;
	st = order->give(o, &call, fault);
	file_unlock(lock);
	return st;
}
