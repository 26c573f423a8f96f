/*
 * candidates.h: keeps a draft's ballot and its nominations in step.
 *
 * A question with the key `post` is open to nominations, and an option with the key `nomination`
 * belongs to that entry. Both keys move with their objects when the organiser rearranges the draft.
 *
 * Invariant: a member's words reach the ballot only by the organiser's decision, and the organiser
 * cannot change or remove them there without a mail to the candidate.
 */
#ifndef KALPIS_HOST_API_NOMINATIONS_CANDIDATES_H
#define KALPIS_HOST_API_NOMINATIONS_CANDIDATES_H

#include "tally-server/hosted/election/api/api.h"
#include "tally-server/hosted/election/online/nominations/nominations.h"
#include "tally-server/hosted/election/pictures/picture.h"

/* The questions that the ballot is made from: NULL while a spreadsheet form replaces them. */
json_t *candidates_questions(const struct api *a);
/* The question's POST; 0 if it has none, or does not elect people. */
uint32_t candidates_post(const json_t *question);
/* These return NULL if the draft has none. */
json_t *candidates_question_of_post(const struct api *a, uint64_t post);
json_t *candidates_question(const struct api *a, const json_t *entry);
json_t *candidates_option(const struct api *a, const json_t *entry);
/* Returns a text of the draft as a new JSON string of one line. */
json_t *candidates_line(const json_t *object, const char *key);

/* Records the entry's option and question as they are now, without telling the candidate. */
void candidates_remember(const struct api *a, json_t *entry);
/* Adapts the entries, in memory, to a ballot that has changed, as after a restore. Returns whether
 * it had. */
bool candidates_compare(const struct api *a, struct nominations *n);
/* Takes refused and withdrawn candidates off the ballot, and notices the organiser's edits. */
void candidates_follow(struct api *a, struct nominations *n);
/* Does that, and saves the nominations and then the draft. The next call repairs an interruption
 * between those two. */
MUST_USE enum status candidates_save(struct api *a, struct nominations *n, struct fault *fault);
/* Saves a->draft, with candidates_save if it has nominations. */
api_handler candidates_save_draft;
/* Queues the remaining mails. The caller holds the election's lock, and is about to start it. */
api_handler candidates_finish;

/* The name of an entry's photograph in the working folder. Returns out. */
const char *candidates_photograph_file(char out[static FORMAT_BYTES], const json_t *entry);
bool candidates_photograph(struct picture *out, const struct api *a, const json_t *entry);

#endif
