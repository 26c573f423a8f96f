/*
 * terminal_cards.c: parses the commands about members and their cards.
 */
#include "tally-server/hosted/election/meeting/terminal/terminal.h"

#include "common/text/number.h"
#include "tally-server/hosted/election/meeting/actions/attendance.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/round/cards.h"

#include <string.h>

enum { MATCHES_SHOWN = 10 };

static bool is_numeric(const char *text)
{
	return text[strspn(text, "0123456789,;.- ")] == '\0';
}

static bool refuse_number(const struct meeting *h)
{
	talk_say(TALK_PLAIN, "Add a member's name, or the number of a card from 1 to %u.", h->members);
	return false;
}

bool meeting_read_card(unsigned int *card, const struct meeting *h, const char *typed)
{
	bool is_match[MEETING_MEMBERS];
	unsigned int count, shown = 0;
	uint64_t at;

	if (is_numeric(typed)) {
		if (number_decode(&at, typed, strcspn(typed, " "), h->members) != ST_OK || at == 0)
			return refuse_number(h);
		*card = (unsigned int)at - 1;
		return true;
	}
	if ((count = meeting_match_members(is_match, h, typed)) == 0)
		talk_say(TALK_PLAIN, "No member is called \"%s\".", typed);
	else if (count > 1)
		talk_say(TALK_PLAIN, "Several members are called \"%s\". Use the number of the card:",
		         typed);
	for (unsigned int i = 0; i < h->members; i++) {
		if (is_match[i])
			*card = i;
		if (is_match[i] && count > 1 && shown++ < MATCHES_SHOWN)
			talk_say(TALK_LIST, "%u %s", i + 1, h->member[i].label);
	}
	if (count > MATCHES_SHOWN)
		talk_say(TALK_LIST, "%s", "…");
	return count == 1;
}

/* Parses numbers and ranges, such as "7 10-12".  False: the text is invalid, or has none. */
static bool read_ranges(bool is_named[static MEETING_MEMBERS], const struct meeting *h,
                        const char *text)
{
	bool has_one = false;

	while (*(text += strspn(text, ",;. ")) != '\0') {
		const size_t len = strcspn(text, ",;. "), first = strcspn(text, ",;. -");
		const size_t second = first < len ? first + 1 : 0;
		uint64_t from, to;

		if (number_decode(&from, text, first, h->members) != ST_OK || from == 0 ||
		    number_decode(&to, text + second, len - second, h->members) != ST_OK || to < from)
			return false;
		while (from <= to)
			has_one = is_named[from++ - 1] = true;
		text += len;
	}
	return has_one;
}

/* A comma separates members, unless the whole text is one name such as "Lee, Kim". */
bool meeting_read_cards(bool is_named[static MEETING_MEMBERS], const struct meeting *h,
                        const char *typed)
{
	bool is_match[MEETING_MEMBERS];
	const char *separator =
		strchr(typed, ';') == NULL && meeting_match_members(is_match, h, typed) == 0 ? "," : ";";
	char line[TALK_LINE], *at = line;
	unsigned int card = 0;

	if (is_numeric(typed))
		return read_ranges(is_named, h, typed) || refuse_number(h);
	(void)snprintf(line, sizeof(line), "%s", typed);
	for (const char *piece; (piece = strsep(&at, separator)) != NULL;) {
		piece += strspn(piece, " ");
		if (is_numeric(piece)) {
			if (piece[0] != '\0' && !read_ranges(is_named, h, piece))
				return refuse_number(h);
		} else if (meeting_read_card(&card, h, piece)) {
			is_named[card] = true;
		} else {
			return false;
		}
	}
	return true;
}

static enum status replace(struct meeting *h, const char *typed, struct fault *fault)
{
	unsigned int card = 0;

	return meeting_read_card(&card, h, typed) ? meeting_replace_card(h, card, fault) : ST_AGAIN;
}

static enum status add_member(struct meeting *h, const char *typed, struct fault *fault)
{
	char name[TALK_LINE];
	uint32_t shares = 1;

	(void)snprintf(name, sizeof(name), "%s", typed);
	if ((name[0] == '\0' &&
	     meeting_ask_name(name, MEETING_NAME, true, WORDS("What is the name of the new member?")) !=
	         ST_OK) ||
	    (name[0] != '\0' && meeting_ask_shares(h, name, &shares) != ST_OK))
		return talk_interrupted(fault);
	return meeting_admit_member(h, name, shares, fault);
}

/* A number is a member's card, and anything else is the name of a guest. */
static enum status give_proxy(struct meeting *h, unsigned int card, const char *typed,
                              struct fault *fault)
{
	bool is_match[MEETING_MEMBERS];
	unsigned int own = 0;
	enum status st;

	if (typed[0] != '\0' && is_numeric(typed))
		return !meeting_read_card(&own, h, typed) ? ST_AGAIN :
		       meeting_set_proxy(h, card, (struct meeting_holder){ own + 1, "" }, fault);
	st = meeting_set_proxy(h, card, (struct meeting_holder){ 0, typed }, fault);
	if (st == ST_OK && meeting_match_members(is_match, h, typed) == 1 &&
	    meeting_read_card(&own, h, typed))
		talk_say(TALK_PLAIN, "%s is recorded as a guest. If you mean the member, type proxy %u %u.",
		         typed, card + 1, own + 1);
	return st;
}

/* Asks what becomes of each proxy of a holder who leaves. The owner of one that ends is added to
 * is_leaving. */
static enum status hand_over(struct meeting *h, bool is_leaving[static MEETING_MEMBERS],
                             struct meeting_holder holder, struct fault *fault)
{
	char line[TALK_LINE];
	enum status st;

	for (unsigned int i = 0; i < h->members; i++)
		while (!is_leaving[i] && meeting_holds(holder, &h->member[i])) {
			if (talk_ask(line, "%s holds the proxy of %s. To pass it on, type a member's card "
			             "number or a guest's name. To end it, press Enter", h->member[i].holder,
			             h->member[i].label) != ST_OK)
				return talk_interrupted(fault);
			is_leaving[i] = line[0] == '\0';
			if (!is_leaving[i] &&
			    (st = chair_explain(give_proxy(h, i, line, fault), fault)) != ST_OK &&
			    st != ST_AGAIN)
				return st;
		}
	return ST_OK;
}

static enum status set_absent(struct meeting *h, const char *typed, bool is_absent,
                              struct fault *fault)
{
	const struct meeting_holder guest = { 0, typed };
	bool is_named[MEETING_MEMBERS] = { false }, is_match[MEETING_MEMBERS];
	enum status st = ST_OK;

	if (is_absent && meeting_count_proxies(h, guest) > 0 &&
	    meeting_match_members(is_match, h, typed) == 0)
		st = hand_over(h, is_named, guest, fault);
	else if (!meeting_read_cards(is_named, h, typed))
		st = ST_AGAIN;
	for (unsigned int i = 0; i < h->members && is_absent && st == ST_OK; i++)
		if (is_named[i])
			st = hand_over(h, is_named, (struct meeting_holder){ i + 1, "" }, fault);
	return st == ST_OK ? meeting_state_attendance(h, is_named, is_absent, fault) : st;
}

static enum status limit_proxies(struct meeting *h, const char *typed, struct fault *fault)
{
	uint64_t most;

	if (number_decode(&most, typed, strlen(typed), MEETING_MEMBERS) != ST_OK)
		return chair_refuse(fault, "Add how many proxies one person may hold, or 0 for any "
		                    "number.");
	return meeting_limit_proxies(h, (unsigned int)most, fault);
}

/* Runs the command `proxy`, whose argument is like "7 Kim Lee" or "Ann Bo: Kim Lee". Asks for the
 * proxy holder's name if it is missing. */
static enum status name_proxy(struct meeting *h, const char *typed, struct fault *fault)
{
	const size_t len = strcspn(typed, typed[0] >= '0' && typed[0] <= '9' ? " :" : ":");
	char owner[TALK_LINE], name[TALK_LINE];
	unsigned int card = 0;

	(void)snprintf(owner, sizeof(owner), "%.*s", (int)len, typed);
	(void)snprintf(name, sizeof(name), "%s", typed + len + strspn(typed + len, ": "));
	if (!meeting_read_card(&card, h, owner)) {
		talk_say(TALK_PLAIN, "If Kim Lee votes for Ann Bo, type: proxy Ann Bo: Kim Lee");
		return ST_AGAIN;
	}
	if (name[0] == '\0' && meeting_ask_name(name, MEETING_NAME, true,
	                                        WORDS("Who votes for them? To "
	                                              "end a proxy, just press Enter")) != ST_OK)
		return talk_interrupted(fault);
	return give_proxy(h, card, name, fault);
}

static enum status set_uncollected(struct meeting *h, const char *typed, struct fault *fault)
{
	uint64_t count;
	enum status st;

	if (number_decode(&count, typed, strlen(typed), h->members) != ST_OK) {
		talk_say(TALK_PLAIN, "Add the number of cards that have not been handed out.");
		return ST_AGAIN;
	}
	if ((st = meeting_set_uncollected(h, (unsigned int)count, fault)) == ST_OK)
		talk_say(TALK_OK, "%s: %u of %u cards are in use.", h->title, meeting_present_count(h),
		         h->members);
	return st;
}

enum status meeting_card_command(struct meeting *h, enum meeting_command command, const char *rest,
                                 struct fault *fault)
{
	if (command == COMMAND_ABSENT || command == COMMAND_PRESENT)
		return set_absent(h, rest, command == COMMAND_ABSENT, fault);
	if (command == COMMAND_LOST)
		return replace(h, rest, fault);
	if (command == COMMAND_MEMBER)
		return add_member(h, rest, fault);
	if (command == COMMAND_PROXY)
		return name_proxy(h, rest, fault);
	if (command == COMMAND_LIMIT)
		return limit_proxies(h, rest, fault);
	if (command == COMMAND_UNISSUED)
		return set_uncollected(h, rest, fault);
	if (command == COMMAND_PRINT)
		return meeting_print_cards(h, fault);
	if (command == COMMAND_CARDS)
		meeting_list_members(h);
	return ST_OK;
}
