/*
 * terminal.h: reads the chair's answers at a terminal.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_TERMINAL_H
#define KALPIS_HOST_MEETING_TERMINAL_TERMINAL_H

#include "tally-server/host/meeting/logic/meeting.h"

struct here_prompt {
	bool may_go_back;      /* typing `back` returns ST_DENIED; see here_went_back */
	bool takes_lines;      /* several lines may be pasted at once */
	uint32_t commands;     /* a bit for each command that `help` lists */
	bool shows_turnout;    /* the prompt shows the turnout; see here_follow */
};
enum here_back { BACK_NOT, BACK_STEP, BACK_UNDO };

/* Sets the answers into which a typed "yes" or "no" is turned at later prompts; NULL: not
 * replaced. */
void here_yes_means(const char *yes, const char *no);
/* Sets the behaviour of the following prompts, and returns the previous settings. */
struct here_prompt here_set_prompt(struct here_prompt now);
/* Did the last prompt end because the chair typed `back` or `undo`? The call resets this state. */
enum here_back here_went_back(void);
/* Handles `help` (ST_AGAIN) and `back` (ST_DENIED, or ST_AGAIN where going back is not allowed) at
 * a prompt with hidden input. ST_OK: the text is neither word, or --plain is in use. */
MUST_USE enum status here_interpret_hidden(const struct passphrase *typed);
/* Asks for printable text.  may_end: an empty answer is accepted too. */
MUST_USE enum status here_ask_name(char *out, size_t size, bool may_end, const char *question);
MUST_USE enum status here_confirm(bool *is_yes, const char *question);
/* Makes prompts keep the turnout of h's open vote up to date, if line editing is in use. NULL stops
 * the updates. */
void here_follow(const struct here *h);
bool here_edits_lines(void);
void here_start_input(void);

#endif
