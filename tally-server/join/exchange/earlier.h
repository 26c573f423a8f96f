/*
 * earlier.h: answers a member that is in another of the evening's votes than this host.
 *
 * One that is behind gets what this host had when it left that vote, which leads to the successor.
 * One that is ahead gets nothing.
 */
#ifndef KALPIS_JOIN_EXCHANGE_EARLIER_H
#define KALPIS_JOIN_EXCHANGE_EARLIER_H

#include "common/transport/network/member.h"
#include "tally-server/join/messages.h"

/* The generations of these two answers.  They are never held. */
#define GENERATION_AHEAD UINT64_MAX /* the host has left the asker's vote */
#define GENERATION_BEHIND (UINT64_MAX - 1)

/* Writes the answer to a request for the index or its changes, and returns its length. */
size_t earlier_write_index(uint8_t out[static CHANGES_BYTES_MAX], const struct member *m,
                           const struct request *q);
/* The file of the object that a request for a chunk names.  It may not exist. */
struct member_path earlier_path(const struct member *m, const struct request *q);

#endif
