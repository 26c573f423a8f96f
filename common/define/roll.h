/*
 * roll.h: who may vote: credential keys, weights and ballot styles; no names (formats-files.md §6).
 *
 * An entry is the encoded credential key, u32 weight, u16 style index.  Entries stand in strictly
 * ascending order of their keys: that is the shuffle, and it makes a repeated key visible.  The
 * roll travels in chunks of entries, one after the other; its root is that of the RFC 6962 tree
 * whose leaves are the entries.
 *
 * Invariant: a struct roll is immutable and complete: ordered, distinct in keys and fingerprints,
 * weights and styles within the manifest's rules.
 */
#ifndef KALPIS_DEFINE_ROLL_H
#define KALPIS_DEFINE_ROLL_H

#include "common/base/writer.h"
#include "common/define/manifest.h"
#include "common/define/refusal.h"

#define ROLL_NONE UINT32_MAX   /* no such entry */

struct roll_entry {
	const uint8_t *key;   /* group_element_len bytes, borrowed */
	uint32_t weight;      /* 1..LIMIT_WEIGHT */
	uint16_t style;       /* index into the manifest's styles */
};

struct roll {
	const struct manifest *manifest;   /* borrowed */
	uint8_t *entries;                  /* encoded, count * entry_len bytes */
	size_t entry_len;
	uint32_t count;
	uint64_t weight_sum;
	uint32_t vacant;                   /* of count: places that still wait for a late voter */
	uint64_t vacant_weight;            /* of weight_sum: theirs */
	uint32_t removed;                  /* of count: places of removed members */
	uint64_t removed_weight;
	uint32_t papers;                   /* of count: places whose paper ballot was checked in */
	bool is_weighted;                  /* not all weights are equal */
	uint8_t root[HASH256_BYTES];
	uint32_t *from;                    /* by the first bits of a key: the first place at or after */
	unsigned int from_bits;
	const struct roll *base;           /* whose entries these are; NULL: its own */
	uint64_t *prints;                  /* of all entries, sorted, where cards may change */
	struct roll_card *cards;           /* changed of late, by key */
	uint32_t *cards_at;                /* their places in `cards`, by place on the roll */
	uint32_t cards_len;
	const struct roll *older;          /* whose cards hold where none of these does, or NULL */
};

enum { ROLL_CARD_BYTES = 32 };       /* of a key on ristretto255: others change no cards (7.6) */

/* A place on the roll that has another key now (protocol.md 7.6). */
struct roll_card {
	uint8_t key[ROLL_CARD_BYTES];
	uint32_t place;
	enum card_reason reason;
	uint64_t print;                    /* fingerprint of the key */
};

/* A chunk as a transaction carries it. */
struct roll_chunk {
	const uint8_t *entries;   /* borrowed */
	size_t len;
};

size_t roll_entry_len(const struct group *g);
/* Entries that fit a transaction: at most LIMIT_ROLL_CHUNK. */
size_t roll_chunk_entries_max(const struct group *g);
void roll_entry_write(struct writer *w, const struct group *g, const struct roll_entry *e);
/* bytes has roll_entry_len; e borrows from it. */
void roll_entry_read(struct roll_entry *e, const struct group *g, const uint8_t *bytes);
/* Put encoded entries into canonical order. */
void roll_sort(const struct group *g, uint8_t *entries, size_t count);

/*
 * All that can be said of one chunk alone: length, order, keys that decode and are not the
 * identity, weights, styles.  Stateless: for worker threads.  ST_FORMAT, ST_LIMIT, ST_ORDER,
 * ST_DUPLICATE, ST_ELEMENT, ST_IDENTITY, ST_STYLE.
 */
MUST_USE enum status roll_chunk_check(const struct manifest *m, struct refusal *why,
                                      const uint8_t *entries, size_t len);

/*
 * The whole roll from chunks, in order, each of which passed roll_chunk_check (keys are not
 * decoded again).  Checks order across chunks, LIMIT_VOTERS, fingerprints and roll_weights_check;
 * copies.  Free with roll_free.  ST_ROLL for no entries at all.
 */
MUST_USE enum status roll_assemble(struct roll **out, struct refusal *why,
                                   const struct manifest *m,
                                   const struct roll_chunk *chunks, size_t chunks_len);
void roll_free(struct roll *r);
/* Write *r, or read it: *r is then the caller's to free; NULL after a failure. */
struct marshal;
void roll_pass(struct roll **r, const struct manifest *m, struct marshal *t);

/*
 * protocol.md 7.4: old without some keys, with some entries more; both ascend.  Checked whole, as
 * by roll_assemble.  ST_ROLL: a key that is not on it; ST_DUPLICATE: one that is.
 */
MUST_USE enum status roll_correct(struct roll **out, struct refusal *why, const struct roll *old,
                                  const uint8_t *struck, size_t struck_count,
                                  const uint8_t *added, size_t added_count);
/* 7.6: the same roll with another key at one place.  It borrows from old.  ST_DUPLICATE: the key or
 * its fingerprint is there already. */
MUST_USE enum status roll_change_card(struct roll **out, const struct roll *old, uint32_t place,
                                      const uint8_t *key, enum card_reason reason);

/*
 * formats-files.md 3.7: K * weight_sum <= 2^36, 2^32 of a Belenios suite (ST_LIMIT), and unequal
 * weights only where the manifest accepts that they reveal (ST_DEFINITION).
 */
MUST_USE enum status roll_weights_check(const struct manifest *m, struct refusal *why,
                                        uint64_t weight_sum, bool is_weighted);

/* Of a card of r or of an older roll: is it still that of its place? */
bool roll_has_card(const struct roll *r, const struct roll_card *card);

/* The base of turnout and majorities: the roll without its vacant and removed places
 * (protocol.md 7.21, 7.25). */
static inline uint32_t roll_voters(const struct roll *r)
{
	return r->count - r->vacant - r->removed;
}

static inline uint64_t roll_voters_weight(const struct roll *r)
{
	return r->weight_sum - r->vacant_weight - r->removed_weight;
}

/* Is this place still vacant?  index < count. */
bool roll_is_vacant(const struct roll *r, uint32_t index);
/* Is it a paper place, or a removed place (protocol.md 7.25)? */
bool roll_is_paper(const struct roll *r, uint32_t index);
bool roll_is_removed(const struct roll *r, uint32_t index);

/* index < count. */
void roll_at(const struct roll *r, uint32_t index, struct roll_entry *out);
/* The index of an encoded key; ROLL_NONE when it is not on the roll. */
uint32_t roll_find(const struct roll *r, const uint8_t *key);
/* The same, faster where the answer is `likely`. */
uint32_t roll_find_at(const struct roll *r, uint32_t likely, const uint8_t *key);

#endif
