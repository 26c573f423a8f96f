/*
 * terminal_cards.c: parses the commands about members and their cards.
 */
#include "tally-server/host/meeting/here.h"

#include "common/desk/answer.h"
#include "common/text/number.h"
#include "common/text/text.h"

#include <string.h>

/* Of a card that belongs to somebody.  0: there is none. */
static unsigned int find_card(const struct here *h, const char *typed, char *rest)
{
	const size_t len = strcspn(typed, " ");
	const char *name = typed + len + strspn(typed + len, " ");
	uint64_t at;

	if (number_decode(&at, typed, len, h->members) != ST_OK || at == 0) {
		talk_say(TALK_PLAIN, "Add the number of a card, from 1 to %u.", h->members);
		return 0;
	}
	if (rest != NULL)
		(void)snprintf(rest, HERE_NAME, "%.*s", (int)text_fit(name, strlen(name), HERE_NAME - 1),
		               name);
	return (unsigned int)at;
}

/* "7 10-12".  False: it is something else. */
static bool read_cards(bool is_named[static HERE_MEMBERS], const struct here *h, const char *text)
{
	bool has_one = false;

	while (*(text += strspn(text, ", ")) != '\0') {
		const size_t len = strcspn(text, ", "), first = strcspn(text, ", -");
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


static enum status replace(struct here *h, const char *typed, struct fault *fault)
{
	const unsigned int at = find_card(h, typed, NULL);

	return at == 0 ? ST_OK : here_replace_card(h, at - 1, fault);
}

static enum status add_member(struct here *h, const char *typed, struct fault *fault)
{
	char name[TALK_LINE];
	uint32_t shares = 1;

	(void)snprintf(name, sizeof(name), "%s", typed);
	if ((name[0] == '\0' && here_ask_name(name, HERE_NAME, true,
	                                      WORDS("What is the name of the new member?")) != ST_OK) ||
	    (name[0] != '\0' && here_ask_shares(h, name, &shares) != ST_OK))
		return talk_interrupted(fault);
	return here_admit_member(h, name, shares, fault);
}

static enum status set_absent(struct here *h, const char *typed, bool is_absent,
                              struct fault *fault)
{
	bool is_named[HERE_MEMBERS] = { false };

	if (read_cards(is_named, h, typed))
		return here_set_absent(h, is_named, is_absent, fault);
	talk_say(TALK_PLAIN, "Add the number of a card, from 1 to %u.", h->members);
	return ST_OK;
}

static enum status name_proxy(struct here *h, const char *typed, struct fault *fault)
{
	char name[HERE_NAME] = "";
	const unsigned int at = find_card(h, typed, name);

	if (at == 0)
		return ST_OK;
	if (name[0] == '\0' && here_ask_name(name, sizeof(name), true, WORDS("Who votes for them? To "
	                                     "end a proxy, just press Enter")) != ST_OK)
		return talk_interrupted(fault);
	return here_set_proxy(h, at - 1, name, fault);
}

static enum status count_table(struct here *h, const char *typed, struct fault *fault)
{
	uint64_t count;
	enum status st;

	if (number_decode(&count, typed, strlen(typed), h->members) != ST_OK) {
		talk_say(TALK_PLAIN, "Add the number of cards that have not been handed out.");
		return ST_OK;
	}
	if ((st = here_set_uncollected(h, (unsigned int)count, fault)) == ST_OK)
		talk_say(TALK_OK, "%s: %u of %u cards are in use.", h->title, here_out(h), h->members);
	return st;
}

enum status here_card_command(struct here *h, enum here_command command, const char *rest,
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
	if (command == COMMAND_TABLE)
		return count_table(h, rest, fault);
	if (command == COMMAND_PRINT)
		return here_print_cards(h, fault);
	if (command == COMMAND_CARDS && host_opt.plain)
		return here_change_cards(h, fault);
	if (command == COMMAND_CARDS)
		here_list_members(h);
	return ST_OK;
}

enum status here_change_cards(struct here *h, struct fault *fault)
{
	static const enum here_command MENU[] = { COMMAND_NONE, COMMAND_LOST, COMMAND_MEMBER,
	                                          COMMAND_PROXY, COMMAND_TABLE, COMMAND_PRINT };
	unsigned int which;
	char rest[TALK_LINE];
	enum status st = answer_menu(&which, rest, "A card is lost: type [lost] and its number. To add "
	                             "a member: [member] NAME. To record a proxy: [proxy], the number "
	                             "of the card, and who holds it. To correct how many cards have "
	                             "not been handed out: [table] and that number. To make the file "
	                             "with the cards again: [print]. Otherwise press Enter");

	return st == ST_OK ? here_card_command(h, MENU[which], rest, fault) : talk_interrupted(fault);
}
