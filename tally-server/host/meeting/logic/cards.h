/*
 * cards.h: the voting cards, attendance and proxies.  Cards count from 0.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_CARDS_H
#define KALPIS_HOST_MEETING_LOGIC_CARDS_H

#include "common/define/credential.h"
#include "tally-server/host/meeting/logic/meeting.h"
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
/* Resumes a meeting that release 62f86bd stopped before its cards were printed: offers the cards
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
/* Marks the members in is_named as absent or present. An absent member's card is blocked from the
 * next vote on, and a proxy for it ends. A present member's card is unblocked at once, unless the
 * member is excluded from the open vote. */
MUST_USE enum status meeting_set_absent(struct meeting *h,
                                        const bool is_named[static MEETING_MEMBERS], bool is_absent,
                                        struct fault *fault);
/* Records that `name` holds this card as a proxy, and marks the card's owner as present. An empty
 * name ends the proxy. */
MUST_USE enum status meeting_set_proxy(struct meeting *h, unsigned int card, const char *name,
                                       struct fault *fault);
/* Records how many valid cards have not been handed out. */
MUST_USE enum status meeting_set_uncollected(struct meeting *h, unsigned int count,
                                             struct fault *fault);

#endif
