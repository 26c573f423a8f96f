/*
 * terminal_view.c: the chair's user interface at a terminal (struct chair_view). It prints the
 * meeting's messages, and words each question for the chair.
 */
#include "tally-server/hosted/election/meeting/terminal/terminal.h"

#include "common/prompt/answer.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/officer/viewer.h"

#include <unistd.h>

/* --- output ---------------------------------------------------------------------------------- */

/* Flushed at once, because a message often announces a wait. */
static void say(enum talk_sign sign, const char *text)
{
	if (text[0] == '\0')
		talk_gap();
	else
		talk_say(sign, "%s", text);
	(void)fflush(stdout);
}

static void show_verbatim(const char *text)
{
	printf("%s\n", text);
}

static void show_bar(const char *label, unsigned int permille, const char *figure)
{
	meeting_put_bar(stdout, meeting_screen_columns() - 1, label, permille, figure);
}

static void show_cards(const char *path)
{
	viewer_show("The voting cards are made.", path);
}

/* --- decisions ------------------------------------------------------------------------------- */

static bool allows(const struct chair_choices *c, unsigned int answer)
{
	return (c->allowed >> answer & 1) != 0;
}

static enum status ask_yes_or_no(unsigned int *answer, const char *question)
{
	bool is_yes;
	const enum status st = meeting_confirm(&is_yes, question);

	*answer = is_yes ? CHAIR_YES : CHAIR_NO;
	return st;
}

/* Asks a question whose keywords are in [brackets]. meaning[0] is the answer for Enter, and
 * meaning[i] that for the ith keyword. The question may contain one %s, for the subject. A typed
 * "yes" counts as Enter, and "no" as the keyword `no`, unless that is NULL. */
static enum status ask_menu(unsigned int *answer, const unsigned int *meaning, const char *question,
                            const char *subject, const char *no)
{
	char rest[TALK_LINE];
	unsigned int which;
	enum status st;

	meeting_yes_means("", no);
	st = answer_menu(&which, rest, question, subject);
	meeting_yes_means(NULL, NULL);
	*answer = meaning[which];
	return st;
}

/* The question names one [word], which means yes.  Enter means no. */
static enum status ask_opt_in(unsigned int *answer, const char *question)
{
	bool is_typed;
	const enum status st = answer_word(&is_typed, question, "");

	*answer = is_typed ? CHAIR_YES : CHAIR_NO;
	return st;
}

/* The question names one [word], which means no.  Enter and "yes" mean yes. */
static enum status ask_opt_out(unsigned int *answer, const char *question)
{
	bool is_typed;
	enum status st;

	meeting_yes_means("", NULL);
	st = answer_word(&is_typed, question, "");
	meeting_yes_means(NULL, NULL);
	*answer = is_typed ? CHAIR_NO : CHAIR_YES;
	return st;
}

/* Lets the chair choose a name from a numbered list. Enter means CHAIR_NO. */
static enum status ask_name(unsigned int *answer, const struct chair_choices *c,
                            const char *question)
{
	unsigned int count = 0, which;
	enum status st;

	for (unsigned int i = 0; i < CHAIR_NAMES; i++)
		if (allows(c, CHAIR_NAME + i))
			talk_say(TALK_LIST, "%u %s", count = i + 1, c->name[i]);
	st = talk_choose(&which, count, question);
	*answer = which == 0 ? CHAIR_NO : CHAIR_NAME + which - 1;
	return st;
}

static enum status ask_count(unsigned int *answer, const struct chair_choices *c)
{
	char line[TALK_LINE];

	if (allows(c, CHAIR_NO))
		return ask_opt_out(answer, WORDS("The voting has ended. To count, press Enter. To cancel "
		                                 "this vote, type [stop]"));
	*answer = CHAIR_YES;
	return talk_ask(line, "The voting has ended. To count, press Enter");
}

static enum status ask_runoff(unsigned int *answer, const struct chair_choices *c)
{
	return ask_menu(answer, (const unsigned int[]){ CHAIR_YES, CHAIR_NO, CHAIR_LOT },
	                allows(c, CHAIR_LOT) ?
	                WORDS("To put it on the agenda, press Enter. If not, type [no]. To draw "
	                      "lots instead, type [lot]") :
	                WORDS("To put it on the agenda, press Enter. If not, type [no]"), "", "no");
}

static enum status ask_acceptance(unsigned int *answer, const struct chair_choices *c)
{
	char line[TALK_LINE];
	enum status st;

	*answer = CHAIR_LATER;
	/* Translators: typed by the chair if the options are places, dates or the like: one word. */
	talk_say(TALK_PLAIN, "If the options are not people, type %s.", talk_word("things"));
	while ((st = talk_ask(line, "Elected in question %u: %s. Do they accept? Type yes or no, or "
	                      "press Enter to ask them later", c->number, c->subject)) == ST_OK &&
	       line[0] != '\0') {
		*answer = meeting_is_yes(line) ? CHAIR_YES : meeting_is_no(line) ? CHAIR_NO :
		          meeting_is_word(line, "things") ? CHAIR_NOT_PEOPLE : CHAIR_LATER;
		if (*answer != CHAIR_LATER)
			break;
	}
	return st;
}

static enum status ask_successor(unsigned int *answer, const struct chair_choices *c)
{
	if (allows(c, CHAIR_YES))
		return ask_menu(answer, (const unsigned int[]){ CHAIR_YES, CHAIR_VOTE, CHAIR_NO },
		                WORDS("Next by the votes: %s. To fill the open seats this way, press "
		                      "Enter. For another vote, type [vote]. To leave the seat empty, "
		                      "type [empty]"), c->subject, NULL);
	return ask_menu(answer, (const unsigned int[]){ CHAIR_VOTE, CHAIR_NO },
	                WORDS("For another vote, press Enter. To leave the seat empty, type [empty]"),
	                "", NULL);
}

static enum status ask_replace_card(unsigned int *answer, const struct chair_choices *c)
{
	char question[MEETING_TEXT];

	(void)snprintf(question, sizeof(question), talk_word("Card %u belongs to %s. Cancel it and "
	               "hand out a reserve card?"), c->number, c->subject);
	return ask_yes_or_no(answer, question);
}

/* The link is a secret, so the screen is cleared afterwards. */
static enum status ask_scanned(unsigned int *answer, const struct chair_choices *c)
{
	char line[TALK_LINE];
	enum status st;

	talk_clear();
	show_verbatim(c->subject);   /* first, so that in a small window the QR code stays whole */
	meeting_show_qr(c->subject);
	st = talk_ask(line, "%s: scan this code with your phone. Then press Enter", c->name[0]);
	talk_clear();
	*answer = st == ST_OK ? CHAIR_YES : CHAIR_NO;
	return st == ST_OK || meeting_went_back() != BACK_NOT ? ST_OK : st;
}

static enum status ask_keep_waiting(unsigned int *answer, const struct chair_choices *c)
{
	enum { WAIT, CODE, STOP };
	char rest[TALK_LINE];
	unsigned long number;
	unsigned int which;
	enum status st;

	for (unsigned int i = 0; i < MEETING_TRUSTEES; i++)
		talk_say(TALK_LIST, "%u %s", i + 1, c->name[i]);
	st = answer_menu(&which, rest, "To go on waiting, press Enter. To show a trustee's QR code: "
	                 "[code] 1. To stop waiting, type [stop]");
	*answer = which == STOP ? CHAIR_NO : CHAIR_YES;
	if (which == CODE && talk_number(&number, rest, "") && number - 1 < MEETING_TRUSTEES)
		*answer = CHAIR_NAME + (unsigned int)number - 1;
	else if (which == CODE)
		talk_say(TALK_PLAIN, "Add the trustee's number: 1, 2 or 3.");
	return st == ST_OK || meeting_went_back() != BACK_NOT ? ST_OK : st;
}

static enum status dispatch(unsigned int *answer, enum chair_question id,
                            const struct chair_choices *c)
{
	switch (id) {
	case ASK_TOO_FEW:
		return ask_opt_in(answer, WORDS("To wait for more members, press Enter. To vote all the "
		                                "same, type [anyway]"));
	case ASK_CLOSE_EARLY:
		return ask_yes_or_no(answer, talk_word("Close the vote now?"));
	case ASK_CANCEL_UNUSED:
		return ask_menu(answer, (const unsigned int[]){ CHAIR_YES, CHAIR_NO },
		                WORDS("Nobody has voted yet, so no trustee is needed. To cancel the vote, "
		                      "press Enter. To keep it open, type [no]"), "", "no");
	case ASK_COUNT:
		return ask_count(answer, c);
	case ASK_WITHOUT_DEVICE:
		return ask_opt_in(answer, WORDS("To wait for it, press Enter. To count without it, type "
		                                "[without]: votes that it still holds are lost"));
	case ASK_HANDS_RIGHT:
		return ask_yes_or_no(answer, talk_word("Are these figures right?"));
	case ASK_RUNOFF:
		return ask_runoff(answer, c);
	case ASK_DRAWN:
		return ask_name(answer, c, WORDS("Who was drawn? Type the number"));
	case ASK_ACCEPTANCE:
		return ask_acceptance(answer, c);
	case ASK_WHO_DECLINES:
		return ask_name(answer, c, WORDS("Who declines? Type the number, or press only Enter"));
	case ASK_SUCCESSOR:
		return ask_successor(answer, c);
	case ASK_REPLACE_CARD:
		return ask_replace_card(answer, c);
	case ASK_NAMESAKE:
		return ask_yes_or_no(answer, talk_word("Is this a different person?"));
	case ASK_CARDS_OUT:
		return ask_opt_in(answer, WORDS("When all have a card, type [begin]"));
	case ASK_END_MEETING:
		return ask_yes_or_no(answer,
		                     talk_word("End the meeting and delete the codes of all cards?"));
	case ASK_SCANNED:
		return ask_scanned(answer, c);
	case ASK_KEEP_WAITING:
		return ask_keep_waiting(answer, c);
	case ASK_MISSING_TRUSTEE:
		return ask_name(answer, c, WORDS("To count without one of them, type that trustee's "
		                                 "number. Otherwise press Enter"));
	case ASK_ABANDON:
		return ask_yes_or_no(answer, talk_word("Give up this vote without the trustees? The "
		                                       "minutes will say so."));
	}
	return ST_RANGE;
}

static enum status ask(unsigned int *answer, enum chair_question id, const struct chair_choices *c,
                       struct fault *fault)
{
	return dispatch(answer, id, c) == ST_OK ? ST_OK : talk_interrupted(fault);
}

const struct chair_view MEETING_TERMINAL = {
	.say = say, .show_verbatim = show_verbatim, .show_bar = show_bar, .show_cards = show_cards,
	.ask = ask, .unlock_keys = meeting_unlock_available, .descriptor = STDIN_FILENO,
	.wants_to_abandon = meeting_wants_to_abandon,
};
