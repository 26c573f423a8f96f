/*
 * receipt_cards.h: prints cards without names one by one, on a receipt printer that is plugged into
 * this computer.  The codes reach neither a print queue nor the network.
 */
#ifndef KALPIS_OFFICER_RECEIPT_CARDS_H
#define KALPIS_OFFICER_RECEIPT_CARDS_H

#include "tally-server/officer/cards/card_files.h"

struct receipt_job {
	const char *device; /* under /dev, or "" for the first printer that answers */
	bool is_narrow;     /* the paper is 58 mm wide, not 80 */
	size_t printed;     /* how many cards the printer has confirmed so far */
};

/* Prints the remaining cards.  ST_NOT_FOUND: no printer answers.  ST_IO: the card at job->printed
 * failed, and may have come out in part. */
MUST_USE enum status receipt_cards_print(struct receipt_job *job, const struct manifest *m,
                                         const struct card_files *cards);

#endif
