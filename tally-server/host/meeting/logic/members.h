/*
 * members.h: the member list.  A member's index is also that of their card.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_MEMBERS_H
#define KALPIS_HOST_MEETING_LOGIC_MEMBERS_H

#include "tally-server/host/meeting/logic/meeting.h"
#include "tally-server/officer/findings.h"

/* How well typed words identify a person: some words of the name, all words apart from those in
 * brackets, or the whole name.  Case and accents do not matter. */
enum here_match { MATCH_NONE, MATCH_PART, MATCH_WORDS, MATCH_EXACT };

/* Appends a member. Returns false if the list is full or the label is empty. */
bool here_add_member(struct here *h, const char *label, unsigned int weight);
/* Like here_add_member, but builds the label from a name and a membership number, either of which
 * may be "". */
bool here_enter_member(struct here *h, const char *name, const char *number, unsigned int weight);
/* Replaces the members with those in a file. The caller must show *found to the chair: it holds
 * notes after a success, and errors after a failure. */
MUST_USE enum status here_read_members(struct here *h, struct findings *found, const char *path,
                                       struct fault *fault);
/* Adds "Member 1", "Member 2" and so on, for a meeting without a list. */
void here_number_members(struct here *h, unsigned int count);
/* Removes a member. Call it only before the cards are made, because later members are
 * renumbered. */
void here_remove_member(struct here *h, unsigned int card);
/* Gives every member one vote. */
void here_ignore_shares(struct here *h);
/* Parses a number of shares, scaled to the member list's decimal places. If it is invalid, tells
 * the chair and returns false. */
bool here_parse_shares(uint32_t *shares, const struct here *h, const char *text);
enum here_match here_match_name(const char *name, const char *typed);
/* Marks the members whose names match best, and returns how many they are. */
unsigned int here_match_members(bool is_match[static HERE_MEMBERS], const struct here *h,
                                const char *typed);
/* Does any member have a weight other than 1? */
bool here_has_shares(const struct here *h);
/* How many members are entitled to vote in this round. */
unsigned int here_cards(const struct here *h);
/* Returns how many of the members entitled to vote in this round are present or represented, with a
 * card that is handed out and not blocked. */
unsigned int here_out(const struct here *h);

#endif
