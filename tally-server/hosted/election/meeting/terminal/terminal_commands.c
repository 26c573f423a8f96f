/*
 * terminal_commands.c: the chair's commands and their help.
 */
#include "tally-server/hosted/election/meeting/terminal/terminal.h"

#include "common/text/fold.h"
#include "crypto/mem.h"

#include <string.h>

enum { WORD = 64 };

/* Translators: the word in brackets is typed by the chair.  It must be a single word. */
static const char *const HELP[COMMAND_KINDS] = {
	[COMMAND_VOTE] = WORDS("[vote]: open a secret ballot; or: vote all, vote 4, vote 4 without 7"),
	[COMMAND_END] = WORDS("[end]: close the vote and count it"),
	[COMMAND_STOP] = WORDS("[stop]: cancel the vote without counting it"),
	[COMMAND_HAND] = WORDS("[hand] 4: enter or correct a show of hands on question 4"),
	[COMMAND_NEW] = WORDS("[new]: add a question; new 4: repeat question 4 after a missed quorum"),
	[COMMAND_AGENDA] = WORDS("[agenda] FILE: add the questions in a text file"),
	[COMMAND_CHANGE] = WORDS("[change] 4: edit question 4"),
	[COMMAND_AMEND] = WORDS("[amend] 4: add an amendment to motion 4"),
	[COMMAND_DROP] = WORDS("[drop] 4: take question 4 off the agenda"),
	[COMMAND_ACCEPTED] = WORDS("[accepted] 4: those elected in question 4 accept"),
	[COMMAND_DECLINED] = WORDS("[declined] 4: somebody elected in question 4 declines"),
	[COMMAND_ABSENT] = WORDS("[absent] 7 10-12: these members are not here; block their cards"),
	[COMMAND_PRESENT] = WORDS("[present] 7: this member has arrived; unblock the card"),
	[COMMAND_UNISSUED] = WORDS("[table] 5: five more cards have not been handed out"),
	[COMMAND_PROXY] = WORDS("[proxy] 7 NAME: this person votes with card 7"),
	[COMMAND_LOST] = WORDS("[lost] 7: replace card 7 with a reserve card"),
	[COMMAND_MEMBER] = WORDS("[member] NAME: give a new member a reserve card"),
	[COMMAND_LIMIT] = WORDS("[limit] 3: one person may hold at most three proxies"),
	[COMMAND_SHOW] = WORDS("[show] 4: put question 4 on the projector; again: its next page"),
	[COMMAND_PRINT] = WORDS("[print]: make the file with the cards again"),
	[COMMAND_CARDS] = WORDS("[cards]: show who has which card"),
	[COMMAND_TRUSTEE] = WORDS("[three]: replace one of the three trustees"),
	[COMMAND_LAPTOPS] = WORDS("[laptops]: vote on additional laptops"),
	[COMMAND_FINISH] = WORDS("[finish]: write the minutes and end the meeting"),
};

static bool is_command(const char *typed, const char *help)
{
	char word[WORD];

	help += help[0] == '[';
	(void)snprintf(word, sizeof(word), "%.*s", (int)strcspn(help, "]"), help);
	return fold_is_same(typed, word);
}

bool meeting_is_command(const char *word, enum meeting_command command)
{
	return is_command(word, HELP[command]) || is_command(word, talk_word(HELP[command]));
}

void meeting_list_commands(uint32_t commands)
{
	for (unsigned int i = COMMAND_VOTE; i < COMMAND_KINDS; i++) {
		const char *help = talk_word(HELP[i]), *end = strchr(help, ']');

		if ((commands >> i & 1) != 0 && end != NULL)
			talk_say(TALK_LIST, "%.*s%s", (int)(end - help - 1), help + 1, end + 1);
	}
	talk_say(TALK_LIST, "A name works in place of a number: lost Ann Bo");
	if ((commands >> COMMAND_FINISH & 1) != 0)
		talk_say(TALK_LIST, "undo: take back the last change. Enter: show the agenda");
	else
		talk_say(TALK_LIST, "abandon: give up this vote if it hangs or fails");
}

enum status meeting_ask_command(enum meeting_command *out, char rest[static TALK_LINE],
                                struct meeting_prompt prompt, const char *question)
{
	const struct meeting_prompt before = meeting_set_prompt(prompt);
	char line[TALK_LINE];
	enum status st = ST_OK;

	*out = COMMAND_NONE;
	while (*out == COMMAND_NONE && (st = talk_ask(line, "%s", question)) == ST_OK &&
	       line[0] != '\0') {
		char *after = line, *word;

		if (talk_is_secret(line)) {
			mem_wipe(line, sizeof(line));
			talk_clear();
			continue;
		}
		word = strsep(&after, " ");
		(void)snprintf(rest, TALK_LINE, "%s", after == NULL ? "" : after + strspn(after, " "));
		for (unsigned int i = COMMAND_VOTE; i < COMMAND_KINDS; i++)
			if ((prompt.commands >> i & 1) != 0 &&
			    meeting_is_command(word, (enum meeting_command)i))
				*out = (enum meeting_command)i;
		if (*out == COMMAND_NONE)
			talk_say(TALK_PLAIN, "\"%s\" is not a command here. For a list, type help.", word);
	}
	(void)meeting_set_prompt(before);
	return st;
}
