/*
 * enter_invitation.c: gets a newcomer's invitation from a text, or by pairing (enter_impl.h).
 */
#include "tally-server/join/enter_impl.h"

#include "common/base/file.h"
#include "common/desk/network.h"
#include "common/desk/talk.h"
#include "common/prompt/platform.h"
#include "common/prompt/prompt.h"
#include "common/text/bounded.h"
#include "tally-server/join/nearby/pairing_dialogue.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

enum { PASTED_BYTES = 1 << 14, QUIET_ROUNDS = 8 };

static enum status read_text(struct invitation *out, const char *text, struct fault *fault)
{
	const enum status st = invitation_parse(out, text);
	struct address at;

	if (st == ST_OK)
		return ST_OK;
	/* A file's name can look like a host name. */
	if (!file_is_there(text) && invitation_parse_address(&at, text))
		return pairing_join(out, &at, false, fault);
	(void)fault_set(fault, ST_FORMAT, "%s",
	                fault_word(st == ST_HASH ? FAULT_TEXT("this invitation has a typing error") :
	                                           FAULT_TEXT("this is not a complete invitation")));
	fault_next(fault, "Copy the whole line that the organiser sent you. It has an address, a "
	                  "slash, and eight groups of five characters.");
	return ST_FORMAT;
}

/* A mail program may have broken the line, and a whole mail may be pasted.  What follows the
 * invitation is discarded. */
static enum status read_pasted(struct invitation *out, char line[static TALK_LINE],
                               struct fault *fault)
{
	char text[PASTED_BYTES] = "";
	enum status st = ST_OK;

	while (st == ST_OK && line[0] != '\0' && strlen(text) + strlen(line) < PASTED_BYTES) {
		bounded_append(text, PASTED_BYTES, "", "%s", line);
		if (invitation_parse(out, text) != ST_FORMAT)
			break;
		st = talk_ask_next(line, talk_word("If the invitation has another line, paste it. If not, "
		                                   "press Enter"));
	}
	(void)tcflush(STDIN_FILENO, TCIFLUSH);
	return st == ST_OK ? read_text(out, text, fault) : talk_interrupted(fault);
}

static enum status ask(char line[static TALK_LINE], const struct datagram *offers, size_t count)
{
	struct prompt_item items[PAIRING_OFFERS];
	struct prompt_menu menu = {
		.question = platform()->has_desktop ?
		                talk_word("Type the number of your election, or paste an invitation") :
		                talk_word("Type the number of your election, or an invitation"),
		.items = items,
		.count = count,
		.current = count,
		.takes_text = true,
	};
	enum status st;

	if (count == 0) {
		talk_say(TALK_PLAIN,
		         "If the organiser is in this room, you need no invitation. Ask them to "
		         "type pair, and then press Enter here.");
		if (!platform()->has_desktop)
			return talk_ask(line, "Otherwise type the invitation that the organiser sent you");
		return talk_ask(line, "Paste the invitation that the organiser sent you");
	}
	talk_say(TALK_PLAIN, "Elections nearby:");
	for (size_t i = 0; i < count; i++)
		items[i] = (struct prompt_item){ .label = offers[i].title,
			                             .value = offers[i].address.host };
	if ((st = prompt_menu(&menu)) != ST_OK) /* no question comes before this one */
		return st;
	if (menu.verb == PROMPT_CHOOSE)
		(void)snprintf(line, TALK_LINE, "%zu", menu.current + 1);
	else
		(void)snprintf(line, TALK_LINE, "%s", menu.typed);
	return ST_OK;
}

static enum status refuse_none_nearby(struct fault *fault)
{
	struct network_interface all[NETWORK_INTERFACES];

	(void)fault_set(fault, ST_FORMAT, "no election was found nearby");
	if (network_list(all) == 0) {
		fault_why(fault, "This computer has no address on any network. A link-local IPv6 address "
		                 "is not enough.");
		fault_next(fault, "Connect it to the organiser's router or hotspot.");
		return ST_FORMAT;
	}
	fault_why(fault,
	          "This computer hears no organiser who is pairing. The organiser may be on another "
	          "network, this computer's firewall may block UDP port %d, or guest Wi-Fi may keep "
	          "its computers apart.",
	          DATAGRAM_PORT);
	fault_next(fault, "Type the line with an address that the organiser's screen shows, or use an "
	                  "invitation.");
	return ST_FORMAT;
}

/* Listens until there is an offer, or the user presses Enter. */
static size_t await_offers(struct datagram offers[static PAIRING_OFFERS])
{
	size_t count;

	for (unsigned int round = 0; (count = pairing_list(offers)) == 0; round++) {
		if (round == 0)
			talk_say(TALK_WAIT, "Waiting for the organiser to type pair. To use an invitation or "
			                    "an address instead, press Enter.");
		if (round == QUIET_ROUNDS) {
			struct fault why = { .st = ST_OK };

			(void)refuse_none_nearby(&why);
			talk_say(TALK_WAIT, "%s", why.why);
		}
		if (round == 0 || round == QUIET_ROUNDS)
			prompt_begin_wait();
		if (poll(&(struct pollfd){ .fd = STDIN_FILENO, .events = POLLIN }, 1, 100) != 0)
			break;
	}
	prompt_end_wait();
	return count;
}

enum status enter_get_invitation(struct invitation *out, const char *text, bool is_nearby,
                                 struct fault *fault)
{
	struct datagram offers[PAIRING_OFFERS];
	char line[TALK_LINE];
	struct address at;
	unsigned long number;

	if (text != NULL && is_nearby && invitation_parse_host(&at, text))
		return pairing_join(out, &at, false, fault);
	if (text != NULL)
		return read_text(out, text, fault);
	for (bool is_first = true;; is_first = false) {
		const size_t count = is_nearby && is_first ? await_offers(offers) : pairing_list(offers);

		if (count == 0 && !is_first)
			return refuse_none_nearby(fault);
		if (count == 1 && is_nearby && is_first) {
			talk_say(TALK_OK, "Found: %s (%s)", offers[0].title, offers[0].address.host);
			return pairing_join(out, &offers[0].address, true, fault);
		}
		if (ask(line, offers, count) != ST_OK)
			return talk_interrupted(fault);
		if (line[0] == '\0')
			continue;
		if (invitation_parse_address(&at,
		                             strrchr(line, ' ') != NULL ? strrchr(line, ' ') + 1 : line) &&
		    (network_is_numeric(at.host) || strncmp(line, "kalpis join ", 12) == 0))
			return pairing_join(out, &at, false, fault);
		if (count == 0 || strspn(line, "0123456789") < strlen(line) - 1 ||
		    !talk_number(&number, line, ""))
			return read_pasted(out, line, fault);
		if (number >= 1 && number <= count)
			return pairing_join(out, &offers[number - 1].address, true, fault);
	}
}
