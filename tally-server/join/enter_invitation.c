/*
 * enter_invitation.c: gets a newcomer's invitation from a text, or by pairing (enter_impl.h).
 */
#include "tally-server/join/enter_impl.h"

#include "common/desk/talk.h"
#include "common/text/bounded.h"
#include "tally-server/join/nearby/pairing_dialogue.h"

#include <string.h>
#include <termios.h>
#include <unistd.h>

enum { PASTED_BYTES = 1 << 14 };

static enum status pair(struct invitation *out, const struct address *at, struct fault *fault)
{
	const enum status st = pairing_join(out, at, fault);

	if (st != ST_NOT_FOUND)
		return st;
	(void)fault_set(fault, ST_FORMAT, "no organiser is waiting for this computer at %s", at->host);
	fault_why(fault, "That is only an address, not a complete invitation.");
	fault_next(fault,
	           "If the organiser is in the room, ask them to type: pair. Otherwise, copy the "
	           "whole line that they sent you.");
	return ST_FORMAT;
}

static enum status read_text(struct invitation *out, const char *text, struct fault *fault)
{
	const enum status st = invitation_parse(out, text);
	struct address at;

	if (st == ST_OK)
		return ST_OK;
	if (invitation_parse_address(&at, text))
		return pair(out, &at, fault);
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
	if (count == 0) {
		talk_say(TALK_PLAIN,
		         "If the organiser is in this room, you need no invitation. Ask them to "
		         "type pair and choose this computer, and then press Enter here.");
		return talk_ask(line, "Paste the invitation that the organiser sent you");
	}
	talk_say(TALK_PLAIN, "Elections nearby:");
	for (size_t i = 0; i < count; i++)
		talk_say(TALK_LIST, "%zu  %s (%s)", i + 1, offers[i].title, offers[i].address.host);
	return talk_ask(line, "Type the number of your election, or paste an invitation");
}

static enum status refuse_none_nearby(struct fault *fault)
{
	(void)fault_set(fault, ST_FORMAT, "no election was found nearby");
	fault_why(fault, "Both computers must be on one network. Guest Wi-Fi often keeps its computers "
	                 "apart; a phone's hotspot or your own router does not.");
	fault_next(fault, "Type the line with an address that the organiser's screen shows, or use an "
	                  "invitation.");
	return ST_FORMAT;
}

enum status enter_get_invitation(struct invitation *out, const char *text, struct fault *fault)
{
	struct datagram offers[PAIRING_OFFERS];
	char line[TALK_LINE];
	unsigned long number;

	if (text != NULL)
		return read_text(out, text, fault);
	for (bool is_first = true;; is_first = false) {
		const size_t count = pairing_list(offers);

		if (count == 0 && !is_first)
			return refuse_none_nearby(fault);
		if (ask(line, offers, count) != ST_OK)
			return talk_interrupted(fault);
		if (line[0] == '\0')
			continue;
		if (count == 0 || strspn(line, "0123456789") < strlen(line) - 1 ||
		    !talk_number(&number, line, ""))
			return read_pasted(out, line, fault);
		if (number >= 1 && number <= count)
			return pair(out, &offers[number - 1].address, fault);
	}
}
