/*
 * messages.h: the requests and answers with which members exchange bundles and archives.  All
 * travel inside CURVE (common/net/link.h).
 */
#ifndef KALPIS_JOIN_MESSAGES_H
#define KALPIS_JOIN_MESSAGES_H

#include "common/ledger/archive_place.h"
#include "common/transport/network/bundle.h"
#include "tally-server/join/invitation.h"

enum {
	OBJECT_ARCHIVE = SLOTS, /* the objects before it are the slots' bundles */
	OBJECTS = SLOTS + 1,
	OBJECT_CHUNK_BYTES = 1 << 20,
	REQUEST_BYTES = BUNDLE_SMALL_BYTES + ADDRESS_TEXT_MAX + 64,
	INDEX_BYTES = 8 + 16 * OBJECTS,
	CHANGES_BYTES_MAX = 16 + BLOCK_ID_BYTES + 17 * OBJECTS,
	ADMISSION_BYTES = 2 + WORKFLOW_ID_BYTES + 32,
	HEALTH_BYTES = 12
};

enum request_kind {
	REQUEST_JOIN = 1,  /* answered by an admission */
	REQUEST_INDEX = 2, /* answered by an index, once it differs from `seen`; 0.10.0 sends it */
	REQUEST_CHUNK = 3, /* answered by up to OBJECT_CHUNK_BYTES of an object */
	REQUEST_HEALTH = 4,  /* answered by the other's health */
	REQUEST_CHANGES = 5, /* like REQUEST_INDEX, but answered by what has changed since `seen` */
	REQUEST_DRIVE = 6 /* answered by one byte: 1 if the other's drive is slow, or else 0 */
};

#define HEALTH_TIME_MAX (UINT64_C(1) << 37)

struct health_flags {
	uint8_t node;                     /* enum node_health */
	uint8_t is_attended, is_disk_low; /* see struct computer */
	uint8_t battery; /* 0: not running on battery; else 1 + its charge in per cent */
};

/* What a computer says about itself. */
struct health {
	uint64_t unix_s; /* by its clock; below HEALTH_TIME_MAX */
	struct health_flags flags;
};

struct request {
	enum request_kind kind;
	uint8_t earlier_votes;                     /* how many of the evening's the sender has left */
	uint8_t secret[INVITATION_SECRET_BYTES];   /* JOIN */
	uint8_t signing[32];                       /* JOIN: the new member's key for bundles */
	uint64_t seen;                             /* INDEX: the generation that the sender has */
	struct address address;                    /* INDEX: the sender's own, if it has one */
	const uint8_t *bundle;                     /* INDEX: the sender's own, or empty; borrowed */
	size_t bundle_len;
	bool is_urgent;                            /* CHANGES: answer even if nothing has */
	uint8_t object;                            /* CHUNK */
	uint64_t size, offset;                     /* CHUNK */
	bool is_drive_slow;                        /* DRIVE: the sender's */
	struct health health;                      /* HEALTH: the sender's */
};

struct object_version {
	uint64_t version;                 /* for an archive, its height */
	uint64_t size;                    /* 0: there is no such object */
};

/* What a member can pass on. */
struct object_index {
	uint64_t generation;              /* changes with the rest */
	struct object_version object[OBJECTS];
	struct archive_place place; /* of the archive, without `end`; only in changes */
};

enum admission_verdict { ADMISSION_YES, ADMISSION_UNKNOWN, ADMISSION_USED, ADMISSION_EXPIRED };

struct admission {
	enum admission_verdict verdict;   /* the rest is zero unless ADMISSION_YES */
	uint8_t slot;
	uint8_t workflow_id[WORKFLOW_ID_BYTES];
	uint8_t signing[32];              /* the organiser's */
};

/* Returns the length, or 0 if the bundle does not fit. */
size_t request_write(uint8_t out[static REQUEST_BYTES], const struct request *q);
MUST_USE enum status request_read(struct request *out, const uint8_t *bytes, size_t len);
bool health_is_valid(const struct health_flags *f);
void health_write(uint8_t out[static HEALTH_BYTES], const struct health *h);
MUST_USE enum status health_read(struct health *out, const uint8_t *bytes, size_t len);
void index_write(uint8_t out[static INDEX_BYTES], const struct object_index *index);
/* Lists the objects for which has_changed is set, and returns the length. */
size_t index_changes_write(uint8_t out[static CHANGES_BYTES_MAX], const struct object_index *index,
                           const bool has_changed[static OBJECTS]);
/* Applies changes to *index. */
MUST_USE enum status index_changes_read(struct object_index *index, const uint8_t *bytes,
                                        size_t len);
void admission_write(uint8_t out[static ADMISSION_BYTES], const struct admission *a);
MUST_USE enum status admission_read(struct admission *out, const uint8_t *bytes, size_t len);

#endif
