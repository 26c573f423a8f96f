/*
 * session_impl.h: the session's internal interfaces.
 *
 * Invariant: `at` and `over` are changed only through these functions, so that the focus is always
 * valid in the new screen's menu.
 */
#ifndef KALPIS_SESSION_SESSION_IMPL_H
#define KALPIS_SESSION_SESSION_IMPL_H

#include "voter-client/kiosk/session/session.h"

/* --- session.c -------------------------------------------------------------------------------- */

/* Switches to a screen, and sets its initial focus. */
void session_enter(struct session *s, enum session_at at);
/* Opens an overlay, or with OVER_NONE closes it. */
void session_overlay(struct session *s, enum session_over over);
/* Closes the staff screen.  An abandoned locked ballot stays protected until its voter claims
 * it. */
void session_leave_staff(struct session *s);
/* Shows a message, which may quote `number`.  Returns 0, for a handler to return as its effects. */
unsigned int session_say(struct session *s, enum session_notice notice, uint32_t number);
/* Resets for the next voter, or shows that the kiosk is out of service. */
void session_begin_anew(struct session *s);
/* Shows the last screen.  Returns EFFECT_FORGET. */
unsigned int session_finish(struct session *s, enum session_end end);
void session_show_contest(struct session *s, uint16_t place);   /* place: as in votes.h */
/* Shows the page on which the voter reviews a ranking. */
void session_show_order(struct session *s);
void session_show_review(struct session *s);
bool session_has_seen_all(const struct session *s);   /* all contests of the ballot */
void session_forget_choices(struct session *s);
void session_forget_code(struct session *s);   /* wipes the parsed code */
/* Forgets the tracker of the ballot that was locked. */
void session_forget_number(struct session *s);
unsigned int session_submit_code(struct session *s);   /* returns a mask of enum session_effect */
unsigned int session_type_line(struct session *s, const char *text, size_t len);
/* Whether the voter may leave from this screen without voting. */
bool session_may_stop(const struct session *s);

/* --- session_acts.c --------------------------------------------------------------------------- */

/* Handles an event from the voter.  Returns a mask of enum session_effect. */
unsigned int session_act(struct session *s, const struct session_event *ev);

/* --- session_command.c ------------------------------------------------------------------------ */

/* Carries out a command; `number` need not be a valid one.  Returns a mask of enum
 * session_effect. */
unsigned int session_run_command(struct session *s, uint32_t number);

/* --- session_find.c --------------------------------------------------------------------------- */

/* Closes the search, and puts the focus on an option. */
void session_go_to_name(struct session *s, uint32_t option);
/* Goes to the only name with the initial s->letter, or lists the names if there are several. */
void session_go_to_letter(struct session *s);
/* Does the same as session_go_to_letter for a typed letter, unless no name has that initial. */
void session_look_for_letter(struct session *s, uint32_t c);

/* --- session_menu.c --------------------------------------------------------------------------- */

/* The menu index of a screen's initial focus. */
uint16_t session_first_focus(const struct session *s);
/* The first item with this command; the menu's length when there is none. */
uint16_t session_find_command(const struct menu *m, enum session_command command);
/* The first item in this area of the screen; 0 when there is none. */
uint16_t session_find_place(const struct menu *m, enum menu_place place);
/* on_minus: on the option's minus button */
void session_set_focus(struct session *s, uint32_t item, bool on_minus);
void session_move_focus(struct session *s, bool forward);
/* Keeps the focus on `item` after the menu has changed.  If it is gone, the initial focus
 * applies. */
void session_keep_focus(struct session *s, const struct menu_item *item);

/* --- session_code.c: code entry --------------------------------------------------------------- */

void session_forget_typed(struct session *s);   /* wipes the typed characters */
void session_type_char(struct session *s, uint32_t c);
/* Empties the field, but remembers the keys, so that a code that did begin with them is found. */
void session_drop_shortcut(struct session *s);
void session_erase_char(struct session *s);
/* Checks the typed code.  If it is invalid, shows a message and returns false. */
bool session_read_code(struct session *s);
/* Checks the last characters of the card's code, with which a voter claims an abandoned ballot. */
bool session_read_proof(struct session *s);

/* --- session_set.c ---------------------------------------------------------------------------- */

/* Changes a setting.  Returns false if the command is not an available setting. */
bool session_change_setting(struct session *s, enum session_command command);

/* --- session_remote.c ------------------------------------------------------------------------- */

/* Is the voter checking a recorded ballot with a check code? */
bool session_is_checking(const struct session *s);
/* Does the last screen offer CMD_CHECK? */
bool session_offers_check(const struct session *s);
unsigned int session_start_check(struct session *s);
/* Shows END_REMOTE. */
unsigned int session_conclude(struct session *s, enum session_outcome outcome);
/* Handles EV_OUTCOME, EV_NEWS and EV_CHECKED. */
unsigned int session_remote_event(struct session *s, const struct session_event *ev);

/* --- session_statements.c --------------------------------------------------------------------- */

/* Opens an option's statement. Closing it leads to that option. */
unsigned int session_open_statement(struct session *s, uint32_t option);

#endif
