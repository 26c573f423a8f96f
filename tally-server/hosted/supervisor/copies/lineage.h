/*
 * lineage.h: the uploads from which this disk descends (docs/spec/server-copies.md §1).
 *
 * Invariant: a mark is saved here before it is uploaded, so a disk knows all of its own marks.
 * Only the holder of the backup's lock changes the lineage. No decision uses the clock.
 */
#ifndef KALPIS_COPIES_LINEAGE_H
#define KALPIS_COPIES_LINEAGE_H

#include "tally-server/hosted/election/base/json.h"
#include "tally-server/hosted/supervisor/operator/parts.h"
#include "tally-server/hosted/supervisor/settings.h"

#define LINEAGE_FILE "private/lineage"

enum { LINEAGE_TAG_DIGITS = 16, LINEAGE_TAGS = 1024, LINEAGE_MAC_TEXT = 64 + 1 };
enum { LINEAGE_MACHINE_BYTES = 64 + 1 };

/* Identifies one upload. */
struct lineage_mark {
	uint64_t epoch;    /* increases when the operator settles which copy continues */
	uint64_t serial;   /* increases with each mark; 0: there is no mark */
	char tag[LINEAGE_TAG_DIGITS + 1];      /* random */
	struct part_name part;                 /* the server's part of that upload, or "" */
	uint64_t unix_min;                     /* this and `machine` are only shown to people */
	char machine[LINEAGE_MACHINE_BYTES];
	char next_place[FORMAT_BYTES];         /* in a former destination's last mark: the new one */
};

struct lineage {
	char secret[LINEAGE_MAC_TEXT];   /* all copies of a server share it */
	struct lineage_mark last;
	/* The tags of the latest serials, the newest first. All earlier serials count as known. */
	char tags[LINEAGE_TAGS * LINEAGE_TAG_DIGITS + 1];
	struct part_name restored;       /* after a restore and until the next mark: the part used */
};

/* A missing file gives an empty lineage. Its secret is derived from the backup's key if there is
 * one, and is random otherwise. Call lineage_wipe afterwards. */
void lineage_read(struct lineage *out, const struct settings *s);
void lineage_wipe(struct lineage *l);
MUST_USE enum status lineage_save(const struct lineage *l, const struct dir *home,
                                  struct fault *fault);
/* Saves the secret, unless the file exists. This needs no lock. */
MUST_USE enum status lineage_create(const struct settings *s, struct fault *fault);

struct lineage_mark lineage_last(const struct settings *s);
/* Did this disk write that mark, descend from it, or settle it? True for all zeros, and false for
 * one that has only a time. */
bool lineage_knows(const struct settings *s, const struct lineage_mark *mark);
bool lineage_is_before(const struct lineage_mark *a, const struct lineage_mark *b);
/* Continues from this mark, unless it is older than the last one. */
void lineage_adopt(struct lineage *l, const struct lineage_mark *mark);
/* Makes the next mark. */
void lineage_advance(struct lineage *l, const char *part);
/* Begins an epoch after its own and the other mark's. */
void lineage_settle(struct lineage *l, const struct lineage_mark *other);

const char *lineage_machine(char out[static LINEAGE_MACHINE_BYTES]);   /* this host's name */
json_t *lineage_mark_encode(const struct lineage_mark *mark);
struct lineage_mark lineage_mark_decode(const json_t *object);

/* Returns the MAC of a text under the secret, in hexadecimal. */
const char *lineage_mac(char out[static LINEAGE_MAC_TEXT], const struct lineage *l,
                        const char *context, const char *text);
bool lineage_is_mac(const char *mac, const struct lineage *l, const char *context,
                    const char *text);
/* Returns an object with the last mark and its MAC, which the caller releases. */
json_t *lineage_sign(const struct lineage *l, const char *context);
/* Reads such an object. Returns false, and leaves *out unchanged, unless it is authentic. */
bool lineage_verify(struct lineage_mark *out, const struct lineage *l, const char *context,
                    const json_t *object);

#endif
