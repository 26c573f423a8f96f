/*
 * succession.h: follows a meeting's votes from the first fingerprint (hall.md 5.4, 5.7).
 *
 * One archive is given, and those of the other votes lie beside it as vote-NUMBER.kalpis. The
 * caller audits each archive that succession_next names, and passes the audit to succession_accept.
 *
 * Invariant: names and manifests only say where to look. A vote is accepted only if the verified
 * archive before it names its fingerprint.
 */
#ifndef KALPIS_AUDIT_SUCCESSION_H
#define KALPIS_AUDIT_SUCCESSION_H

#include "common/audit/audit.h"
#include "common/define/vote_number.h"

enum { SUCCESSION_NAME_BYTES = 32 };

struct succession {
	const char *given; /* borrowed */
	unsigned int given_number;
	unsigned int last; /* the highest number that has an archive here */
	uint8_t first[ELECTION_ID_BYTES];

	unsigned int count;                            /* of accepted votes */
	struct manifest *manifest[MANIFEST_VOTES_MAX]; /* theirs; owned */
	unsigned int passed;                           /* of these, with the verdict yes */
	bool is_unfinished;                            /* the latest audit has ended the walk */
	bool has_successor;                            /* the last accepted vote names `expected` */

	char path[LIMIT_PATH_BYTES];         /* of the next archive */
	uint8_t expected[ELECTION_ID_BYTES]; /* the fingerprint to audit it with */
};

/* Returns `out`, which gets "vote-NUMBER.kalpis". */
const char *succession_name(char out[static SUCCESSION_NAME_BYTES], unsigned int number);
/* The path of a vote's archive in the same folder as `file`. False if it is too long. */
bool succession_beside(char out[static LIMIT_PATH_BYTES], const char *file, unsigned int number);
/* The manifest in an archive's first block, for the caller to free, or NULL. Nothing is verified,
 * and a pipe is not read. */
struct manifest *succession_peek(const char *path);
/* The same for an open file, which it closes. */
struct manifest *succession_peek_file(FILE *file);

/* Is this the archive of a vote in a hall, with those of other votes beside it? The caller must
 * then compare `first` with the poster. *out needs succession_free in either case. */
bool succession_begin(struct succession *out, const char *path);
/* The same for a file that only contains an archive. It frees m, its manifest or NULL. */
bool succession_begin_with(struct succession *out, const char *path, struct manifest *m);
/* Sets `path` and `expected`. ST_NOT_FOUND: there is nothing more to audit, and *fault is not set.
 * ST_INCOMPLETE: there is a later archive, but the way to it is missing. */
MUST_USE enum status succession_next(struct succession *s, struct fault *fault);
/* ST_OK, whatever the archive's own verdict, unless it is no archive (ST_INCOMPLETE) or its vote
 * does not follow the others (ST_ELECTION). Also ST_NO_MEMORY. */
MUST_USE enum status succession_accept(struct succession *s, const struct audit *a,
                                       struct fault *fault);
void succession_free(struct succession *s);

#endif
