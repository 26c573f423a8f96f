/*
 * addresses.h: reads the postal addresses for voting cards from the voter register, for a print
 * shop.
 *
 * A card is matched to its row of the register by the voter number printed on the card.
 */
#ifndef KALPIS_OFFICER_ADDRESSES_H
#define KALPIS_OFFICER_ADDRESSES_H

#include "common/base/cli.h"
#include "common/table/book.h"
#include "tally-server/officer/cards/card_files.h"
#include "tally-server/officer/register/voters.h"

struct addresses {
	struct print_address *list;    /* one per card, in the order of the cards */
	size_t count;
	char *text;                    /* owned buffer that holds the lines of all addresses */
};

/*
 * Reads an address for each card. Each entry of lines gives the columns of one address line: a
 * heading such as "Street", or several, as in "Postcode+Town".
 *
 * Returns ST_NOT_FOUND if a card's number is not in the register, and ST_DUPLICATE if it appears
 * twice.  With may_be_missing, such a card gets an empty address instead of ST_NOT_FOUND.  Call
 * addresses_free even after a failure.
 */
MUST_USE enum status addresses_read(struct addresses *out, const struct manifest *m,
                                    const char *path, const struct voters_config *config,
                                    const struct cli_list *lines, const struct card_files *cards,
                                    bool may_be_missing, struct fault *fault);
void addresses_free(struct addresses *a);

#endif
