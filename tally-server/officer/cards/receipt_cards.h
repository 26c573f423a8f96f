/*
 * receipt_cards.h: prints cards without names one by one, on a receipt printer that is plugged into
 * this computer.  The codes reach neither a print queue nor the network.
 */
#ifndef KALPIS_OFFICER_RECEIPT_CARDS_H
#define KALPIS_OFFICER_RECEIPT_CARDS_H

#include "tally-server/officer/cards/card_files.h"

struct receipt_job {
	char device[256];   /* under /dev, or "" for the first printer that answers */
	unsigned int width; /* in dots (roll_width.h) */
	size_t printed;     /* how many cards the printer has confirmed so far */
};

/* Prints a card with this code, which must be on no roll.  It has no QR code, so that the code can
 * only be typed back from its printed letters.  Fails as receipt_cards_print does. */
MUST_USE enum status receipt_cards_test(const struct receipt_job *job, const char *code);
/* Prints the remaining cards.  ST_NOT_FOUND: no printer answers.  ST_IO: the card at job->printed
 * failed, and may have come out in part. */
MUST_USE enum status receipt_cards_print(struct receipt_job *job, const struct manifest *m,
                                         const struct card_files *cards);

#endif
