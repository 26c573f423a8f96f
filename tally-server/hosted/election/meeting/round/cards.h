/*
 * cards.h: the voting cards.  Cards count from 0.
 */
#ifndef KALPIS_HOST_MEETING_ROUND_CARDS_H
#define KALPIS_HOST_MEETING_ROUND_CARDS_H

#include "common/define/credential.h"
#include "tally-server/hosted/election/meeting/logic/meeting.h"
#include "tally-server/officer/cards/link.h"

/* These return a card's voting code and the link that contains it. Both are secret. */
MUST_USE enum status meeting_read_card_code(char out[static CREDENTIAL_CODE_TEXT],
                                            const struct meeting *h, unsigned int card,
                                            struct fault *fault);
void meeting_card_link(char out[static CARD_LINK_BYTES], const struct meeting *h, const char *code);
/* Writes the file with the members' cards, followed by the reserve cards. */
MUST_USE enum status meeting_print_cards(struct meeting *h, struct fault *fault);
/* Generates the codes, the cards' file and the sign-in sheet, unless that is done already. */
MUST_USE enum status meeting_make_cards(struct meeting *h, struct fault *fault);
/* Resumes a meeting that release 0.1.0 stopped before its cards were printed: offers the cards
 * for printing, and deletes the codes once everybody has one. Does nothing for other meetings. */
MUST_USE enum status meeting_resume_cards(const struct meeting *h, struct fault *fault);
/* Writes the codes of this round's roll into its working folder. */
MUST_USE enum status meeting_copy_codes(const struct meeting *h, struct fault *fault);
/* Replaces a lost card with a reserve card, if the chair confirms it. */
MUST_USE enum status meeting_replace_card(struct meeting *h, unsigned int card,
                                          struct fault *fault);
/* Gives a new member a reserve card, which is valid from the next vote on. */
MUST_USE enum status meeting_admit_member(struct meeting *h, const char *name, uint32_t shares,
                                          struct fault *fault);
/* Replaces a card that a former proxy holder knows. A ballot that it has cast in the open vote
 * stands, and the new card then works from the next vote on. */
MUST_USE enum status meeting_renew_card(struct meeting *h, unsigned int card, struct fault *fault);
/* Puts an absent member's own code on the open vote's roll. ST_PHASE: that vote is closed. */
MUST_USE enum status meeting_unblock_card(const struct meeting *h, unsigned int card,
                                          struct fault *fault);

#endif
