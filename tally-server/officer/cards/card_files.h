/*
 * card_files.h: reads back a folder of voting cards, as written by cards.h, for printing.
 */
#ifndef KALPIS_OFFICER_CARD_FILES_H
#define KALPIS_OFFICER_CARD_FILES_H

#include "common/base/fault.h"
#include "tally-server/officer/papers/papers.h"

struct card_files {
	struct print_card *list;   /* in order of creation, with reserve cards last */
	size_t count;
	size_t cap;
};

/*
 * Read every *.card in the folder, or in its subfolder `cards`. ST_NOT_FOUND: there are none.
 * ST_FORMAT: a file is not a card. ST_ELECTION: a card is for another election. Call
 * card_files_free even after a failure.
 */
MUST_USE enum status card_files_read(struct card_files *out, const struct manifest *m,
                                     const char *folder, struct fault *fault);
/* Drops the reserve cards, which come last and have no addressee. */
void card_files_drop_reserves(struct card_files *cards);
/* Wipes the voting codes from memory, and frees the list. */
void card_files_free(struct card_files *c);

#endif
