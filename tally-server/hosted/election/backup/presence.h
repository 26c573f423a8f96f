/*
 * presence.h: the record of the spans in which this history of an election was served
 * (docs/spec/server-copies.md §3). The server has such a record too.
 *
 * The supervisor keeps it (copies/presence_keeper.h), and gaps.h derives what is missing from it.
 * Two records are never united. Times are minutes since 1970.
 */
#ifndef KALPIS_HOST_BACKUP_PRESENCE_H
#define KALPIS_HOST_BACKUP_PRESENCE_H

#include "tally-server/hosted/election/base/dir.h"

enum { PRESENCE_SPANS_MAX = 128, PRESENCE_ID_TEXT = 12 + 1, PRESENCE_BALLOT_TEXT = 20 + 1 };

/* What another history can have done during an absence. The record stores these numbers. */
enum presence_stage {
	PRESENCE_VOTING = 0, /* taken ballots */
	PRESENCE_DRAFT = 1,  /* started the election, and then taken ballots */
	PRESENCE_IDLE = 2    /* nothing: voting was not due to open, or the count had begun */
};

/* The time between two spans. */
struct presence_absence {
	char id[PRESENCE_ID_TEXT]; /* random, in hexadecimal; in other records, it has the same times */
	enum presence_stage stage;
	bool is_gap; /* however short it is */
};

struct presence_span {
	struct presence_absence before; /* unused in the first span */
	uint64_t from, to;
	char ballot[PRESENCE_BALLOT_TEXT]; /* the last one, as in struct chains_ballots */
	bool has_ballot;                   /* the chain had it when it was last examined */
};

struct presence {
	size_t count;
	struct presence_span span[PRESENCE_SPANS_MAX];
};

/* ST_NOT_FOUND: there is no record. ST_FORMAT: it cannot be read. *out is then empty. */
MUST_USE enum status presence_read(struct presence *out, const struct dir *work);
MUST_USE enum status presence_save(const struct presence *p, const struct dir *work,
                                   struct fault *fault);
/* Appends a span of no length, and returns it. An absence without an id gets one. A full record
 * first loses its second span, which joins two absences into one gap. */
struct presence_span *presence_append(struct presence *p, uint64_t minute,
                                      struct presence_absence before);
/* Whoever changes the record or needs it unchanged takes this lock. Returns a descriptor to close,
 * or -1 after a few seconds. */
int presence_lock(const struct dir *work);

#endif
