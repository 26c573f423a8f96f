/*
 * terminal.h: what the files of a meeting's terminal share, beginning with how terminal.c reads the
 * chair's answers.
 *
 * The dialogues also use answer_word and answer_menu, whose questions have keywords in [brackets].
 * They report which keyword was typed; Enter alone gives false or 0.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_TERMINAL_H
#define KALPIS_HOST_MEETING_TERMINAL_TERMINAL_H

#include "common/desk/talk.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"
#include "tally-server/hosted/election/meeting/logic/meeting.h"
#include "tally-server/hosted/election/meeting/round/voting.h"

struct meeting_prompt {
	bool may_go_back;   /* typing `back` returns ST_DENIED; see meeting_went_back */
	bool takes_lines;      /* several lines may be pasted at once */
	uint32_t commands;     /* a bit for each command that `help` lists */
	bool shows_turnout; /* the prompt shows the turnout; see meeting_show_turnout */
};
enum meeting_back { BACK_NOT, BACK_STEP, BACK_UNDO };   /* typed: neither, `back`, `undo` */

/* Sets the answers into which a typed "yes" or "no" is turned at later prompts; NULL: not
 * replaced. */
void meeting_yes_means(const char *yes, const char *no);
/* Sets the behaviour of the following prompts, and returns the previous settings. */
struct meeting_prompt meeting_set_prompt(struct meeting_prompt now);
/* Did the last prompt end because the chair typed `back` or `undo`? The call resets this state. */
enum meeting_back meeting_went_back(void);
/* Handles `help` (ST_AGAIN) and `back` (ST_DENIED, or ST_AGAIN where going back is not allowed) at
 * a prompt with hidden input. ST_OK: the text is neither word. */
MUST_USE enum status meeting_interpret_hidden(const struct passphrase *typed);
/* Asks for printable text.  is_optional: an empty answer is accepted too. */
MUST_USE enum status meeting_ask_name(char *out, size_t size, bool is_optional,
                                      const char *question);
MUST_USE enum status meeting_confirm(bool *is_yes, const char *question);
/* Makes prompts keep the turnout of h's open vote up to date, if line editing is in use. NULL stops
 * the updates. */
void meeting_show_turnout(const struct meeting *h);
bool meeting_edits_lines(void);   /* is the line editor in use? */
void meeting_start_input(void);   /* installs the meeting's input handlers for all prompts */
/* Sets whether typing `abandon` ends the following prompts and waits with ST_DENIED. Returns true
 * if it was typed since the last call. */
bool meeting_allow_abandon(bool is_allowed);
/* The terminal's chair_view.wants_to_abandon. During a long wait, it reads what the chair types. */
bool meeting_wants_to_abandon(uint64_t waited_ms);

/* --- terminal_commands.c: the chair's commands, and the prompt that reads one ----------------- */

enum meeting_command { /* END counts a vote, STOP cancels it; HELP in the .c file explains all */
	                   COMMAND_NONE,
	                   COMMAND_VOTE,
	                   COMMAND_END,
	                   COMMAND_STOP,
	                   COMMAND_HAND,
	                   COMMAND_NEW,
	                   COMMAND_AGENDA,
	                   COMMAND_CHANGE,
	                   COMMAND_AMEND,
	                   COMMAND_DROP,
	                   COMMAND_ACCEPTED,
	                   COMMAND_DECLINED,
	                   COMMAND_ABSENT,
	                   COMMAND_PRESENT,
	                   COMMAND_UNISSUED,
	                   COMMAND_PROXY,
	                   COMMAND_LOST,
	                   COMMAND_MEMBER,
	                   COMMAND_LIMIT,
	                   COMMAND_PRINT,
	                   COMMAND_CARDS,
	                   COMMAND_SHOW,
	                   COMMAND_TRUSTEE,
	                   COMMAND_LAPTOPS,
	                   COMMAND_FINISH,
	                   COMMAND_KINDS
};
/* A bit for each command from COMMAND_ABSENT to COMMAND_CARDS. */
enum { CARD_COMMANDS = (2 << COMMAND_CARDS) - (1 << COMMAND_ABSENT) };

bool meeting_is_command(const char *word, enum meeting_command command);
void meeting_list_commands(uint32_t commands); /* a bit for each enum meeting_command */
/* rest receives the text after the command's name. Enter alone gives COMMAND_NONE. */
MUST_USE enum status meeting_ask_command(enum meeting_command *out, char rest[static TALK_LINE],
                                         struct meeting_prompt prompt, const char *question);

/* --- terminal_screen.c: labels, bars, QR codes and the projector ------------------------------ */

/* The height of the terminal; SIZE_MAX if it is not known. */
size_t meeting_screen_rows(void);
/* Returns the width of the terminal, or 80 if the width is unknown or below 40 columns. */
size_t meeting_screen_columns(void);
/* Prints the text padded to `columns`, or cut with an ellipsis. */
void meeting_put_label(FILE *f, const char *text, size_t columns);
void meeting_put_bar(FILE *f, size_t columns, const char *name, unsigned int permille,
                     const char *figure); /* permille: the bar's length; figure: shown after it */
void meeting_show_qr(const char *text);
/* Shows the projector's pages while another process runs the meeting. */
void meeting_watch_projector(struct meeting *h);

/* --- terminal_members.c: the member list ------------------------------------------------------ */

/* Asks for a new member's shares, or gives 1 if the list has none.  ST_DENIED: no answer. */
enum status meeting_ask_shares(const struct meeting *h, const char *name, uint32_t *shares);
void meeting_list_members(const struct meeting *h);
/* Asks for the member list unless the meeting has one, and has the chair confirm the list. Does
 * nothing in a rehearsal. */
MUST_USE enum status meeting_ask_members(struct meeting *h, struct fault *fault);

/* --- terminal_cards.c: commands about members and their cards --------------------------------- */

/* Parses the number of a card, or a member's name.  False: the chair has been told why not. */
bool meeting_read_card(unsigned int *card, const struct meeting *h, const char *typed);
/* Like meeting_read_card, but parses a list, such as "7 10-12" or "Ann Bo, Cem". */
bool meeting_read_cards(bool is_named[static MEETING_MEMBERS], const struct meeting *h,
                        const char *typed);
/* Runs one of the commands in CARD_COMMANDS; `rest` is the text after the command's name. */
MUST_USE enum status meeting_card_command(struct meeting *h, enum meeting_command command,
                                          const char *rest, struct fault *fault);

/* --- terminal_trustees.c: the trustees and their secret words --------------------------------- */

/* Gives five secret words to each trustee who has none yet. A rehearsal only generates the
 * trustees' meeting keys. */
MUST_USE enum status meeting_give_words(struct meeting *h, struct fault *fault);
/* Each trustee in turn types their name and gets their secret words. */
MUST_USE enum status meeting_register_trustees(struct meeting *h, struct fault *fault);
/* Registers the trustees' phones unless that is done; is_redo starts again with new trustees.
 * The chair may choose keys on this computer instead. */
MUST_USE enum status meeting_register_phones(struct meeting *h, bool is_redo, struct fault *fault);
/* Replaces a trustee from the next round on. If the trustees use phones, all three are replaced. */
MUST_USE enum status meeting_replace_trustee(struct meeting *h, struct fault *fault);
/* Asks the trustees in turn until enough agree to count or cancel, and marks them in `by`. Nobody
 * is asked here in a rehearsal, or if the trustees use phones. To cancel, one trustee is enough if
 * another's key is unlocked. ST_AGAIN: too few agreed. */
MUST_USE enum status meeting_ask_approval(struct meeting *h, bool by[static MEETING_TRUSTEES],
                                          enum meeting_vote_end ending, struct fault *fault);
/* Asks for the secret words of each trustee whose key is locked, as after a restart. Does nothing
 * if the trustees use phones. ST_AGAIN: a trustee did not give the words. */
MUST_USE enum status meeting_unlock_all(struct meeting *h, struct fault *fault);
/* Like meeting_unlock_all, but goes on to the next trustee if one does not give the words. */
MUST_USE enum status meeting_unlock_available(struct meeting *h, struct fault *fault);

/* --- terminal_agenda.c: entering and changing questions --------------------------------------- */

/* The command `new`.  Sets *votes_now, unless it is NULL, if the chair wants to vote at once. */
MUST_USE enum status meeting_ask_new_question(struct meeting *h, bool *votes_now,
                                              struct fault *fault);
/* The command `agenda`.  typed: a file name, as it was typed or dragged into the window. */
MUST_USE enum status meeting_load_agenda(struct meeting *h, const char *typed, struct fault *fault);
/* The command `amend`, with the motion's number as it was typed. */
MUST_USE enum status meeting_ask_amendment(struct meeting *h, const char *typed,
                                           struct fault *fault);
/* The commands `change` and `drop`, with the question's number as it was typed. */
MUST_USE enum status meeting_ask_change(struct meeting *h, enum meeting_command command,
                                        const char *number, struct fault *fault);
/* Asks about the doubts that have arisen since the waiting question q was entered, such as a
 * candidate who has won another post. */
MUST_USE enum status meeting_ask_doubts(struct meeting *h, struct meeting_question *q,
                                        struct fault *fault);

/* --- terminal_rules.c: a question's further rules --------------------------------------------- */

/* Asks the chair to add one rule to q or to remove all its rules. For a motion, it asks only for a
 * description and a link. */
MUST_USE enum status meeting_ask_rules(struct meeting_question *q);
/* Asks whether members choose names or rank them. */
MUST_USE enum status meeting_ask_order(struct meeting_question *q);

/* --- terminal_voting.c: votes ----------------------------------------------------------------- */

/* Continues the open round from whatever stage it is in, until it is counted or cancelled. */
MUST_USE enum status meeting_continue_vote(struct meeting *h, struct fault *fault);
/* Runs the command `vote`, from selecting questions to the result. `on` is its argument, such as "4
 * 5 without 7", "all" or "". */
MUST_USE enum status meeting_hold_vote(struct meeting *h, const char *on, struct fault *fault);
/* The command `hand`: asks for the figures of a show of hands, or for corrected ones. */
MUST_USE enum status meeting_count_hands(struct meeting *h, const char *on, struct fault *fault);

/* --- terminal_view.c: the implementation of struct chair_view --------------------------------- */

extern const struct chair_view MEETING_TERMINAL;

#endif
