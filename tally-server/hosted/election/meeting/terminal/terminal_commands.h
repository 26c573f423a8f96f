/*
 * terminal_commands.h: the names of the chair's commands, and the prompt that reads one.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_TERMINAL_COMMANDS_H
#define KALPIS_HOST_MEETING_TERMINAL_TERMINAL_COMMANDS_H

#include "common/desk/talk.h"
#include "tally-server/hosted/election/meeting/logic/meeting.h"
#include "tally-server/hosted/election/meeting/terminal/terminal.h"

enum meeting_command {   /* END counts a vote, STOP cancels it; HELP in the .c file explains all */
	COMMAND_NONE, COMMAND_VOTE, COMMAND_END, COMMAND_STOP, COMMAND_HAND, COMMAND_NEW,
	COMMAND_AGENDA, COMMAND_CHANGE, COMMAND_AMEND, COMMAND_DROP, COMMAND_ACCEPTED, COMMAND_DECLINED,
	COMMAND_ABSENT, COMMAND_PRESENT, COMMAND_UNISSUED, COMMAND_PROXY, COMMAND_LOST, COMMAND_MEMBER,
	COMMAND_LIMIT, COMMAND_PRINT, COMMAND_CARDS, COMMAND_SHOW, COMMAND_TRUSTEE, COMMAND_LAPTOPS,
	COMMAND_FINISH, COMMAND_KINDS
};
/* A bit for each command from COMMAND_ABSENT to COMMAND_CARDS. */
enum { CARD_COMMANDS = (2 << COMMAND_CARDS) - (1 << COMMAND_ABSENT) };

bool meeting_is_command(const char *word, enum meeting_command command);
void meeting_list_commands(uint32_t commands);   /* a bit for each enum meeting_command */
/* rest receives the text after the command's name. Enter alone gives COMMAND_NONE. */
MUST_USE enum status meeting_ask_command(enum meeting_command *out, char rest[static TALK_LINE],
                                         struct meeting_prompt prompt, const char *question);

#endif
