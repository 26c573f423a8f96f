/*
 * manifest_load.h: what the files that load a manifest share.  Only common/define/ includes it.
 *
 * Invariant: a load_* function either filled its part of the manifest and returned ST_OK, or
 * refused with path and reason.
 */
#ifndef KALPIS_DEFINE_MANIFEST_LOAD_H
#define KALPIS_DEFINE_MANIFEST_LOAD_H

#include "common/define/arena.h"
#include "common/define/jnode.h"
#include "common/define/manifest.h"

/* The manifest and all its parts lie in one arena; the arena's head lies behind the manifest. */
struct manifest_box {
	struct manifest m;   /* first: manifest_free finds the box by it */
	struct arena arena;
};

/* The number under a key.  If the key is missing, load_optional sets *out to `absent`. */
MUST_USE enum status load_number(uint32_t *out, const struct jnode *at, const char *key,
                                 uint32_t min, uint32_t max);
MUST_USE enum status load_optional(uint32_t *out, const struct jnode *at, const char *key,
                                   uint32_t min, uint32_t max, uint32_t absent);
/* Copies the text in one language under a key, if the object has that key. */
MUST_USE enum status load_name(struct manifest_box *box, const char **out, const struct jnode *at,
                               const char *key);
/* An id: [a-z0-9][a-z0-9-]*, at most LIMIT_ID_BYTES.  Copied. */
MUST_USE enum status load_id(struct manifest_box *box, const char **out, const struct jnode *at);
/* A text in every language and in no other.  Copied. */
MUST_USE enum status load_text(struct manifest_box *box, struct manifest_text *out,
                               const struct jnode *at);
/* The same, but from format 5 on the texts may be long. */
MUST_USE enum status load_description(struct manifest_box *box, struct manifest_text *out,
                                      const struct jnode *at);
/* Trustees, registrar, officer, deputies: cards, and that no key or address is there twice. */
MUST_USE enum status load_cards(struct manifest_box *box, const struct jnode *root);
/* Units, contests, styles and layouts, in this order. */
MUST_USE enum status load_ballots(struct manifest_box *box, const struct jnode *root);
/* Of a Belenios suite: what it has more, and that it has nothing that Belenios has not.  Of another
 * suite: that it has none of it.  After load_ballots. */
MUST_USE enum status load_belenios(struct manifest_box *box, const struct jnode *root);

/* manifest_keys.c: the objects that have keys in its table. A contest's bit is 1 << its type. */
enum {
	IN_ELECTION = 1, IN_SCORE = 1 << CONTEST_SCORE, IN_RANKED = 1 << CONTEST_RANKED,
	IN_MARKED = 1 << CONTEST_CHOOSE | IN_SCORE, IN_CONTEST = IN_MARKED | IN_RANKED,
	IN_OPTION = 1 << 8, IN_CARD_CHANGES = 1 << 9
};
/* Refuses unknown and missing keys. The optional keys since format 4 always count as known, and are
 * left to load_refuse_additions. `required`, unless NULL, replaces the table's required keys. */
MUST_USE enum status load_keys(const struct jnode *at, unsigned int object,
                               enum manifest_format format, const char *const *required);
/* An object's keys in the order of the table; NULL after the last. */
const char *load_key_at(unsigned int object, size_t index);
/* Refuses an addition since format 4 in an earlier format, or with a Belenios suite. */
MUST_USE enum status load_refuse_additions(const struct manifest *m, const struct jnode *root);
/* The answer of a program that lacks the suite's group: ST_VERSION, or a refusal of an election key
 * that is too new, where release 0.7.0 refused that key too. */
MUST_USE enum status load_without_group(const struct manifest *m, const struct jnode *root);

/* The first is a part of load_day, and the other three come after it. */
MUST_USE enum status load_card_changes(struct manifest_box *box, const struct jnode *root);
MUST_USE enum status load_claims(struct manifest_box *box, const struct jnode *root);
MUST_USE enum status load_paper(struct manifest *m, const struct jnode *root);
MUST_USE enum status load_remote(struct manifest_box *box, const struct jnode *root);
/* manifest_hall.c: loads the keys of hall.md §1, after all others. */
MUST_USE enum status load_hall(struct manifest *m, const struct jnode *root);
/* Call this after load_hall. */
MUST_USE enum status load_run_off(struct manifest_box *box, const struct jnode *root);
/* Adds the posts of a run-off's list to the set. */
MUST_USE enum status load_run_off_posts(uint64_t *set, const struct manifest *m,
                                        const struct jnode *list);

/* Loads "seats".  After the contest's options. */
MUST_USE enum status load_seats(const struct manifest *m, struct manifest_contest *c,
                                const struct jnode *at);
/* Loads "reopen" and "no_further_places".  After the contest's other rules. */
MUST_USE enum status load_reopen(struct manifest_contest *c, const struct jnode *at);
/* manifest_slate.c: loads the keys of slate.md §1. `contests` are the manifest's, with room for the
 * uncontested posts. */
MUST_USE enum status load_slate(struct manifest_box *box, struct manifest_contest *contests,
                                const struct jnode *root);
MUST_USE enum status load_options(struct manifest_box *box, struct manifest_contest *c,
                                  const struct jnode *at);
/* Refuses an id that another item of its list has. */
MUST_USE enum status load_refuse_twice(const struct jnode *at, const char *id);
/* Loads the hash of a picture, if the object has this key. */
MUST_USE enum status load_picture(struct manifest_box *box, const uint8_t **out,
                                  const struct jnode *at, const char *key);

/* manifest_day.c: nothing in format 1.  After load_ballots and load_belenios. */
MUST_USE enum status load_day(struct manifest_box *box, const struct jnode *root);
/* ST_VERSION for an engine or a type of contest that this program does not know in this format:
 * said first, whatever else is wrong. */
MUST_USE enum status load_known(const struct manifest *m, const struct jnode *root);
/* How the votes of a contest are added up.  After its type and options. */
MUST_USE enum status load_counting(struct manifest_box *box, struct manifest_contest *c,
                                   const struct jnode *at);
/* manifest_outcome.c: who is elected, from format 3 on.  After load_counting. */
MUST_USE enum status load_outcome(const struct manifest *m, struct manifest_contest *c,
                                  const struct jnode *at);
/* manifest_allocation.c: categories, budget, minimum of votes and lists.  After load_outcome. */
MUST_USE enum status load_allocation(struct manifest_box *box, struct manifest_contest *c,
                                     const struct jnode *at);
/* manifest_details.c: the description and link of a contest or an option. */
MUST_USE enum status load_details(struct manifest_box *box, struct manifest_details *out,
                                  const struct jnode *at);
/* manifest_ranked.c: what the keys of a ranked contest say.  After its options. */
MUST_USE enum status load_ranked(struct manifest_box *box, struct manifest_contest *c,
                                 const struct jnode *at);
/* The choices of a ranked contest are named after its options. */
MUST_USE enum status name_choices(const struct manifest *m, const struct manifest_contest *c);
/* A part of load_known: how a ranked contest is counted. */
MUST_USE enum status load_known_rule(const struct manifest *m, const struct jnode *contest);
/* One of a few words: its place in the list, which ends with NULL. */
MUST_USE enum status load_choice(unsigned int *out, const struct jnode *parent, const char *key,
                                 const char *const *words);

#endif
