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

/* manifest_keys.c.  Each list ends with NULL; "more" are those that may be missing. */
struct manifest_keys {
	const char *const *root, *const *root_more;
	const char *const *contest_more;   /* besides those of its type; of a ranked one none */
};
struct manifest_keys load_keys(enum manifest_format format);

/* manifest_format4.c: the optional keys that format 4 adds.  Each list ends with NULL. */
extern const char *const FORMAT4_ELECTION_KEYS[];
extern const char *const FORMAT4_CONTEST_KEYS[], *const FORMAT4_OPTION_KEYS[];
/* jnode_keys with one of these lists.  load_format4_allowed refuses them where they may not be. */
MUST_USE enum status load_object_keys(const struct jnode *at, const char *const *required,
                                      const char *const *optional, const char *const *format4);
/* Refuses every key of format 4 in an earlier format or with a Belenios suite. */
MUST_USE enum status load_format4_allowed(const struct manifest *m, const struct jnode *root);
/* Does this definition or manifest use a key of format 4?  If so, path is that of the first. */
bool load_find_format4_key(char path[static REFUSAL_PATH_BYTES], const struct jnode *root);
/* Remote voting, automatic closing and vacant places.  After load_day. */
MUST_USE enum status load_format4(struct manifest_box *box, const struct jnode *root);

/* manifest_format5.c.  These correspond to the functions for format 4. */
#define FORMAT5_ELECTION_KEYS \
	"announce_by", "description", "members_close", "operator", "organisation", "voted_list"
MUST_USE enum status load_format5_allowed(const struct manifest *m, const struct jnode *root);
bool load_find_format5_key(char path[static REFUSAL_PATH_BYTES], const struct jnode *root);
MUST_USE enum status load_format5(struct manifest_box *box, const struct jnode *root);

/* manifest_format6.c. */
bool load_find_format6_key(char path[static REFUSAL_PATH_BYTES], const struct jnode *root);
/* Loads "seats".  After the contest's options. */
MUST_USE enum status load_seats(const struct manifest *m, struct manifest_contest *c,
                                const struct jnode *at);
/* Loads "reopen".  After the contest's other rules. */
MUST_USE enum status load_reopen(const struct manifest *m, struct manifest_contest *c,
                                 const struct jnode *at);

/* Refuses the key `at` in a format before `first`, or with a Belenios suite. */
MUST_USE enum status load_require_format(const struct manifest *m, const struct jnode *at,
                                         enum manifest_format first);

/* manifest_format7.c. */
bool load_find_format7_key(char path[static REFUSAL_PATH_BYTES], const struct jnode *root);
/* Loads the hash of a picture, if the object has this key. */
MUST_USE enum status load_picture(struct manifest_box *box, const uint8_t **out,
                                  const struct jnode *at, const char *key);
/* After the contest's categories, and before load_reopen. */
MUST_USE enum status load_format7_rules(const struct manifest *m, struct manifest_contest *c,
                                        const struct jnode *at);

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
/* manifest_ranked.c: the keys of a ranked contest, and after its options what they say. */
extern const char *const RANKED_KEYS[], *const RANKED_MORE_KEYS[];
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
