/*
 * terminal.h: reads the chair's answers at a terminal.
 *
 * The dialogues also use answer_word and answer_menu, whose questions have keywords in [brackets].
 * They report which keyword was typed; Enter alone gives false or 0.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_TERMINAL_H
#define KALPIS_HOST_MEETING_TERMINAL_TERMINAL_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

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

#endif
