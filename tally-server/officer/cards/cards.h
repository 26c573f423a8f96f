/*
 * cards.h: issues voting cards: their codes, their printable files and their roll entries.
 *
 * A code stays in memory only until its card is written. What remains is its public key, and a
 * private line for the registrar with the card's fingerprint, ballot style, weight and note.
 *
 * Cards are written one per file, or all in one file and separated by form feeds. cards_next reads
 * both.
 *
 * A reserve card is not on the roll. It is kept in a sealed, numbered envelope until it replaces a
 * lost card (protocol.md 7.6).
 */
#ifndef KALPIS_OFFICER_CARDS_H
#define KALPIS_OFFICER_CARDS_H

#include "common/define/credential.h"
#include "common/define/roll.h"
#include "tally-server/officer/cards/bulk.h"
#include "tally-server/officer/register/voters.h"

#include <stdio.h>

/* A growing text in memory. */
struct card_list {
	FILE *file;                 /* memory stream that writes to `text` */
	char *text;                 /* owned; complete after cards_close */
	size_t len;
};

struct cards {
	const struct manifest *m;   /* borrowed */
	const char *folder;         /* output folder; borrowed */
	bool is_one_file;
	struct bulk all;            /* the single file, if is_one_file */
	uint8_t *entries;           /* owned: roll entries in order of creation */
	size_t entry_len;
	size_t count;
	size_t cap;
	struct card_list issued;    /* a line for each card that is on the roll */
	struct card_list reserve;   /* "NUMBER FINGERPRINT KEY" for each reserve card */
	unsigned int reserved;      /* number of reserve cards made */
	unsigned int earlier;       /* and of those made before, which they follow in number */
	struct cards_stock *stock;  /* owned, secret: a batch of generated codes */
	size_t expected;            /* how many more codes will be needed */
	struct credential_code *given;   /* owned, secret: supplied codes, or NULL */
	size_t given_len, given_at;      /* number of supplied codes; index of the next */
	char *advice;               /* owned: the instructions on every card */
};

/* Write one file per card into folder, or, if file is not NULL, all cards into that file. */
MUST_USE enum status cards_begin(struct cards *c, const struct manifest *m, const char *folder,
                                 const char *file);
/* Announce how many cards will be made, so that their codes are generated in parallel. */
void cards_expect(struct cards *c, size_t count);
/*
 * Use existing codes, one per line in order of issue, for cards that serve several elections. The
 * keys differ in each election, so two rolls cannot be linked. On ST_FORMAT or ST_CODE, *line is
 * the first invalid line. ST_USAGE: this is a Belenios election.
 */
MUST_USE enum status cards_have_codes(struct cards *c, const char *lines, unsigned int *line);
/* Issue a card to this voter, as FOLDER/NUMBER.card or in the single file. */
MUST_USE enum status cards_issue(struct cards *c, const struct voter *v);
/* Add the registrar's line for a card that was issued earlier. */
void cards_keep(struct cards *c, const struct voter *v);
/* Continue this list of reserve cards. */
void cards_keep_reserves(struct cards *c, const char *list);
/* Issue a reserve card, as FOLDER/reserve-NUMBER.card or in the single file. */
MUST_USE enum status cards_reserve(struct cards *c);
/* Finish the single file and both lists. */
MUST_USE enum status cards_close(struct cards *c);
void cards_free(struct cards *c);

/* The content of a card. Secret. */
struct card_face {
	char code[CREDENTIAL_CODE_TEXT];
	char print[CREDENTIAL_FINGERPRINT_TEXT]; /* the card's fingerprint */
	char style[LIMIT_ID_BYTES + 1];          /* "" on a reserve card */
	char note[VOTERS_NOTE_MAX + 1];          /* "" when there is none */
	unsigned int reserve;                    /* a reserve card's number, else 0 */
};

/* Parse the card at *at and advance past it. ST_NOT_FOUND: end of text. ST_FORMAT: not a card. */
MUST_USE enum status cards_next(struct card_face *out, const char **at);

/* The number of cards in the text of a reserve list. */
unsigned int cards_count_reserves(const char *list);
/* Find a reserve card's public key in the text of the reserve list. Returns ST_NOT_FOUND if the
 * card is not listed, and ST_FORMAT for a malformed line. */
MUST_USE enum status cards_find_reserve(uint8_t *key, size_t key_len, const char *list,
                                        unsigned int number);

#endif
