/*
 * members.h: the member list.  A member's index is also that of their card.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_MEMBERS_H
#define KALPIS_HOST_MEETING_LOGIC_MEMBERS_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"
#include "tally-server/officer/findings.h"

/* How well typed words identify a person: some words of the name, all words apart from those in
 * brackets, or the whole name.  Case and accents do not matter. */
enum meeting_match { MATCH_NONE, MATCH_PART, MATCH_WORDS, MATCH_EXACT };

/* Appends a member. Returns false if the list is full or the label is empty. */
bool meeting_add_member(struct meeting *h, const char *label, unsigned int weight);
/* Like meeting_add_member, but builds the label from a name and a membership number, either of
 * which may be "". */
bool meeting_enter_member(struct meeting *h, const char *name, const char *number,
                          unsigned int weight);
/* Takes a proxy from the member list (proxies_report), before the cards are made. */
void meeting_enter_proxy(void *meeting, size_t member, size_t holder, const char *name);
/* Replaces the members with those in a file. The caller must show *found to the chair: it holds
 * notes after a success, and errors after a failure. */
MUST_USE enum status meeting_read_members(struct meeting *h, struct findings *found,
                                          const char *path, struct fault *fault);
/* Adds "Member 1", "Member 2" and so on, for a meeting without a list. */
void meeting_number_members(struct meeting *h, unsigned int count);
/* Removes a member. Call it only before the cards are made, because later members are
 * renumbered. */
void meeting_remove_member(struct meeting *h, unsigned int card);
/* Gives every member one vote. */
void meeting_ignore_shares(struct meeting *h);
/* Parses a number of shares, scaled to the member list's decimal places. */
MUST_USE enum status meeting_parse_shares(uint32_t *shares, const struct meeting *h,
                                          const char *text, struct fault *fault);
enum meeting_match meeting_match_name(const char *name, const char *typed);
/* Marks the members whose names match best, and returns how many they are. */
unsigned int meeting_match_members(bool is_match[static MEETING_MEMBERS], const struct meeting *h,
                                   const char *typed);
/* Does any member have a weight other than 1? */
bool meeting_has_shares(const struct meeting *h);
/* How many members are entitled to vote in this round. */
unsigned int meeting_entitled_count(const struct meeting *h);
/* How many of them have a card that is not blocked, and so is valid in this round. */
unsigned int meeting_count_unblocked(const struct meeting *h);
/* The attendance of this round or, while a result is being corrected, of that vote. */
struct meeting_attendance meeting_attendance(const struct meeting *h);
/* How many valid cards have been handed out: the members who are present or represented. */
unsigned int meeting_present_count(const struct meeting *h);
/* With fewer members than this, no secret ballot can have a result. */
unsigned int meeting_fewest_voters(const struct meeting *h);
/* The shares of those entitled to vote and of those present, if every card is handed out. */
uint64_t meeting_entitled_shares(const struct meeting *h);
uint64_t meeting_present_shares(const struct meeting *h);

#endif
