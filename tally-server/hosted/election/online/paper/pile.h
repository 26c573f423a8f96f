/*
 * pile.h: the numbered paper ballots that tellers type (docs/spec/paper.md).
 *
 * Each ballot style has a pile.  The voting code of a paper follows from the tellers' secret, the
 * style and the paper's number, so the chain accepts each number once.
 */
#ifndef KALPIS_HOST_ONLINE_PAPER_PILE_H
#define KALPIS_HOST_ONLINE_PAPER_PILE_H

#include "common/office/draft.h"
#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/election/online/online.h"
#include "tally-server/hosted/election/state/envelopes.h"

enum { PILE_SECRET_TEXT = 33 };

struct pile_counts {
	uint32_t received, entered, spoiled, untyped;   /* papers; `received` is the total */
	uint32_t surplus;   /* of those, how many exceed the envelopes that really came */
};

/* Reads the tellers' secret, which the caller wipes. */
MUST_USE enum status pile_secret(char out[static PILE_SECRET_TEXT], const struct election_dir *dir,
                                 struct fault *fault);
/* Derives the public key of a paper.  Numbers count from 1. */
void pile_key(uint8_t out[static ROLL_CARD_BYTES], const struct manifest *m, const char *secret,
              uint16_t style, uint32_t number);
/* Allocates an array with the highest number in each style. NULL: not enough memory. */
uint32_t *pile_sizes(const struct roll *roll, const struct envelopes *list);
/* Drafts the removal of the highest spare number's place, in the pile that has the place `like`.
 * Returns false if there is none. */
bool pile_find_spare(struct draft_place *out, const struct online *o, uint32_t like);

/* Brings the piles up to date with the chain and the tellers' uploads, and publishes them for the
 * tellers.  The first call makes the secret. */
online_step pile_follow;
/* Returns the papers' states (paper.md 4), which the caller releases, or NULL if none are saved. */
json_t *pile_read(const struct election_dir *dir);
struct pile_counts pile_count(const json_t *pile);
/* The end of typing, in minutes since 1970. */
uint64_t pile_end(const json_t *pile);
bool pile_is_open(const json_t *pile);
/* Are papers untyped, with little time left? */
bool pile_is_urgent(const json_t *pile);

/* Returns the addresses of the organisers who confirmed exactly these numbers.  The caller releases
 * the array. */
json_t *pile_confirmers(const struct election_dir *dir, struct pile_counts counts);
/* invalid is the tellers' total of invalid answers. A different one withdraws the confirmations. */
MUST_USE enum status pile_confirm(const struct election_dir *dir, struct pile_counts counts,
                                  uint32_t invalid, const char *organiser, struct fault *fault);
uint32_t pile_invalid_answers(const struct election_dir *dir);
/* Withdraws all confirmations.  pile_is_restored is then true until the next one. */
MUST_USE enum status pile_note_restore(const struct election_dir *dir, struct fault *fault);
bool pile_is_restored(const struct election_dir *dir);

#endif
