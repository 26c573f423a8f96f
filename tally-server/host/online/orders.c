/*
 * orders.c: the organiser's commands during an election.  They leave files for the service.
 */
#include "tally-server/host/online/orders.h"

#include "common/base/clock.h"
#include "common/text/text.h"
#include "common/words/words.h"
#include "tally-server/host/online/codes.h"
#include "tally-server/host/online/members.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct order {
	const char *name;
	const char *question[2];   /* for its arguments; the second is optional */
	enum status (*give)(struct online *o, char argument[2][TALK_LINE], struct fault *fault);
};

/* As the service last wrote it. */
static uint64_t read_closes(void)
{
	char state[2 * ONLINE_TEXT];
	const char *at = store_get(state, sizeof(state), "status.json") ?
	                 strstr(state, "\"closes\": ") : NULL;

	return at == NULL ? 0 : strtoull(at + strlen("\"closes\": "), NULL, 10) / 60;
}

static enum status check_not_closed(struct fault *fault)
{
	const uint64_t closes = read_closes();

	if (file_is_there("over") || file_is_there("abandoned") ||
	    (file_is_there("opened") && closes != 0 && clock_unix_min() >= closes))
		return fault_set(fault, ST_PHASE, "voting has closed");
	return ST_OK;
}

static enum status check_new_address(char address[static MAIL_ADDRESS_BYTES], const char *typed,
                                     const struct members *m, size_t own, struct fault *fault)
{
	if (!mail_address(address, typed))
		return fault_set(fault, ST_FORMAT, "\"%s\" is not an email address", typed);
	if (members_find(m, address) != m->count && members_find(m, address) != own)
		return fault_set(fault, ST_DUPLICATE, "another member has the address %s", address);
	return ST_OK;
}

static enum status request_code(size_t member, struct fault *fault)
{
	const uint64_t now = clock_unix_min();
	char when[CLOCK_TEXT_BYTES];
	enum status st = store_put(fault, host_name("changes/%u", change_next()), "%llu %zu",
	                           (unsigned long long)now, member);

	clock_format_here(when, change_due(now, read_closes()));
	if (st == ST_OK)
		talk_say(TALK_OK, "The new code will be sent on %s, or when voting opens.", when);
	return st;
}

static enum status check_room(const struct members *m, bool is_late, struct fault *fault)
{
	const uint64_t enrolled = store_number("enrolled"), late = m->count - enrolled;

	if (enrolled == 0 ||
	    (is_late ? late < store_number("vacant") : change_next() <= ONLINE_LOST_CODES + late))
		return ST_OK;
	if (is_late)
		return fault_set(fault, ST_QUOTA, "all places for late voters have been given out");
	return fault_set(fault, ST_QUOTA, "no more than %d codes can be replaced", ONLINE_LOST_CODES);
}

/* A late voter gets the ballot style and the weight of the member with the least weight, among
 * those who have the same ballot as `like`. */
static enum status add_member(struct members *m, const char *typed, const char *like,
                              struct fault *fault)
{
	char address[MAIL_ADDRESS_BYTES];
	size_t model = like[0] == '\0' ? 0 : members_find(m, like);
	enum status st;

	if (model == m->count)
		return fault_set(fault, ST_NOT_FOUND, "no member has the number or address %s", like);
	for (size_t i = 0; i < m->count; i++) {
		const bool is_alike = strcmp(m->at[i].style, m->at[model].style) == 0;

		if (!is_alike && like[0] == '\0')
			return fault_set(fault, ST_USAGE, "also name a member who has the same ballot");
		if (is_alike && strtoul(m->at[i].weight, NULL, 10) < strtoul(m->at[model].weight, NULL, 10))
			model = i;
	}
	if ((st = check_new_address(address, typed, m, SIZE_MAX, fault)) != ST_OK ||
	    (st = check_room(m, true, fault)) != ST_OK)
		return st;
	m->at[m->count++] = (struct member){ address, m->at[model].style, m->at[model].weight, "" };
	if (file_is_there("enrolled"))
		return (st = request_code(m->count, fault)) == ST_OK ? members_save(m, fault) : st;
	if ((st = members_save(m, fault)) != ST_OK)
		return st;
	talk_say(TALK_OK, "The code will be sent when voting opens.");
	return store_put(fault, "listed", "%zu", m->count);
}

static enum status resend_to(struct members *m, const char *who, const char *typed,
                             struct fault *fault)
{
	char address[MAIL_ADDRESS_BYTES];
	const size_t i = members_find(m, who);
	enum status st;

	if (i == m->count)
		return fault_set(fault, ST_NOT_FOUND, "no member has the number or address %s", who);
	if ((st = check_new_address(address, typed[0] == '\0' ? m->at[i].address : typed, m, i,
	                            fault)) != ST_OK || (st = check_room(m, false, fault)) != ST_OK)
		return st;
	m->at[i].address = address;
	if ((st = members_save(m, fault)) != ST_OK || file_is_there("opened"))
		return st == ST_OK ? request_code(i + 1, fault) : st;
	talk_say(TALK_OK, "The code will be sent when voting opens.");
	return ST_OK;
}

static enum status change_members(bool is_new, char argument[2][TALK_LINE], struct fault *fault)
{
	struct members m;
	enum status st = members_load(&m, fault);

	if (st == ST_OK && (st = check_not_closed(fault)) == ST_OK)
		st = (is_new ? add_member : resend_to)(&m, argument[0], argument[1], fault);
	members_free(&m);
	return st;
}

static enum status add(struct online *o, char argument[2][TALK_LINE], struct fault *fault)
{
	(void)o;
	return change_members(true, argument, fault);
}

static enum status resend(struct online *o, char argument[2][TALK_LINE], struct fault *fault)
{
	(void)o;
	return change_members(false, argument, fault);
}

static enum status check_open(struct fault *fault)
{
	return file_is_there("opened") ? check_not_closed(fault) :
	       fault_set(fault, ST_PHASE, "voting has not opened yet");
}

static enum status remind(struct online *o, char argument[2][TALK_LINE], struct fault *fault)
{
	enum status st = check_open(fault);

	(void)o, (void)argument;
	if (st == ST_OK && (st = store_mark(fault, "remind")) == ST_OK)
		talk_say(TALK_OK, "All members will get a reminder.");
	return st;
}

static enum status wish(const char *step, const char *value, struct fault *fault)
{
	enum status st = store_put(fault, "wish", "%s\n%s", step, value);

	if (st == ST_OK)
		talk_say(TALK_WAIT, "Two trustees must approve this within three days, and before voting "
		         "closes. They will be asked by mail.");
	return st;
}

static enum status extend(struct online *o, char argument[2][TALK_LINE], struct fault *fault)
{
	char until[CLOCK_TEXT_BYTES];
	uint32_t minutes;
	enum status st;

	(void)o;
	if ((st = check_open(fault)) != ST_OK ||
	    (st = answer_moment(&minutes, argument[0], fault)) != ST_OK)
		return st;
	if (minutes <= read_closes())
		return fault_set(fault, ST_FORMAT, "the new closing time must be later than the old one");
	clock_format(until, 60ULL * minutes, 1);
	return wish("extend", until, fault);
}

/* Until the codes are sent there are no votes, so the organiser decides alone.  The same holds if
 * the trustees never count: otherwise the personal data could never be deleted. */
static enum status cancel(struct online *o, char argument[2][TALK_LINE], struct fault *fault)
{
	const bool has_votes = file_is_there("opened");
	enum status st = check_not_closed(fault);

	(void)o;
	if (st == ST_OK && has_votes)
		return strlen(argument[0]) <= LIMIT_REPORT_TEXT ? wish("cancel", argument[0], fault) :
		       fault_set(fault, ST_LIMIT, "the reason is too long");
	if (file_is_there("over") || file_is_there("abandoned"))
		return fault_set(fault, ST_PHASE, "the election is already over");
	if (has_votes && clock_unix_min() < read_closes() + (uint64_t)ONLINE_KEEP_DAYS * DAY_MIN) {
		fault_next(fault, "Ask the trustees to count. If they cannot, you can cancel the election "
		           "30 days after voting closed.");
		return st;
	}
	if ((st = store_mark(fault, "abandoned")) == ST_OK)
		talk_say(TALK_OK, "This election was cancelled. No votes will be counted.");
	return st;
}

static enum status delete(struct online *o, char argument[2][TALK_LINE], struct fault *fault)
{
	enum status st;

	(void)o, (void)argument;
	if (!file_is_there("over") && !file_is_there("abandoned"))
		return fault_set(fault, ST_PHASE, "the election is not over yet");
	if ((st = store_mark(fault, "delete-now")) == ST_OK)
		talk_say(TALK_OK, "The list of members, the server's keys and the backup are being "
		         "deleted. Delete your own copies of the list, too.");
	return st;
}

static const struct order ORDERS[] = {
	{ "add", { WORDS("Email address of the new member"),
	           WORDS("If ballots differ, name a member who has the same one") }, add },
	{ "resend", { WORDS("Whose code is lost? Number or email address"),
	              WORDS("New email address (Enter: the same)") }, resend },
	{ "remind", { NULL, NULL }, remind },
	{ "extend", { WORDS("New closing time"), NULL }, extend },
	{ "cancel", { WORDS("Reason for cancelling (Enter: do not cancel)"), NULL }, cancel },
	{ "delete", { NULL, NULL }, delete },
};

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
	const bool has_arguments = words[1] != NULL;
	const struct order *order = find_order(words[0]);
	char argument[2][TALK_LINE] = { "", "" };
	enum status st;
	int lock;

	if (order == NULL)
		return order_check_name(words[0], fault);
	for (unsigned int i = 0; i < 2 && (i == 0 || argument[0][0] != '\0'); i++)
		if (has_arguments && words[i + 1] != NULL)
			(void)snprintf(argument[i], TALK_LINE, "%s", words[i + 1]);
		else if (!has_arguments && o->is_asking && order->question[i] != NULL &&
		         talk_ask(argument[i], "%s", talk_word(order->question[i])) != ST_OK)
			return talk_interrupted(fault);
	if (order->question[0] != NULL && argument[0][0] == '\0')
		return fault_set(fault, ST_USAGE, "nothing was changed, because an answer is missing");
	if (text_flaw(argument[0], strlen(argument[0]), NULL) != TEXT_FINE)
		return fault_set(fault, ST_FORMAT, "the answer contains a control character");
	if ((st = store_lock(&lock, fault)) != ST_OK)
		return st;
	if ((st = store_mark(fault, "ordered")) == ST_OK)
		st = order->give(o, argument, fault);
	file_unlock(lock);
	return st;
}
