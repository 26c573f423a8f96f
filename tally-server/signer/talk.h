/*
 * talk.h: what a node and its signer say to each other over their socket pair.
 *
 * The signer begins with TALK_HELLO and a u8 status.  If that is ok, the node's public key (32),
 * its transport secret (32) and two seeds for CometBFT (64) follow, else three texts for a person.
 * Then the node asks and the signer answers, in turns.  A frame is a u32 length and that many
 * bytes, in the language of formats.md:
 *
 *  struct { uint8 kind; select (kind) {
 *      case 1 begin:   Hash election_id; opaque suite<0..32>; uint8 n; uint8 self; Key node_key[n];
 *      case 2 open:    uint8 create; uint64 node_instance;
 *      case 3 sign:    uint16 count (0..512); {VoteType type; uint64 view; Hash block}[count];
 *      case 4 replay:  uint32 from;
 *      case 5 has:     VoteType type; uint64 view; Hash block;
 *      case 6 compact, 7 guard: uint64 view;
 *      case 8 amnesia: ;
 *      case 9 promise: uint16 count (0..512); {Hash tx_id; uint64 time_min}[count];
 *      case 10 cosign: uint8 head; uint64 time; uint64 size; Hash root;
 *      case 11 evidence: opaque evidence<0..2^20>;
 *  } } Request;
 *
 *  struct { uint8 status; uint8 flags; uint64 floor; select (status is ok, kind) {
 *      case begin:   uint8 known; uint64 node_instance;
 *      case open:    uint8 found; uint64 records; uint64 cut_bytes; uint64 damage_at;
 *                    opaque aside<0..2^16-1>; uint64 instance; uint8 older;
 *      case sign:    {uint8 status; Signature sig}[count];
 *      case replay:  uint8 more; uint16 count; Vote[count];
 *      case has:     uint8 has;
 *      case promise: Signature sig[count];
 *      case cosign:  uint64 time; Signature sig;
 *      case evidence: Signature sig;
 *  } } Answer;
 *
 * begin and open come once, in this order, before anything else.  A status is its place in
 * crypto/status.h.
 *
 * Invariant: nothing longer than TALK_BYTES_MAX is sent or read; a frame comes whole or not at all.
 */
#ifndef KALPIS_SIGNER_TALK_H
#define KALPIS_SIGNER_TALK_H

#include "crypto/status.h"

#include <stddef.h>
#include <stdint.h>

#define SIGNER_PROGRAM "tally-signer"

enum { SIGNER_FD = 3 }; /* where it finds its end of the socket pair */

enum talk_kind {
	TALK_BEGIN = 1,       /* which election, which node: has this key signed there? */
	TALK_OPEN = 2,        /* open the log of votes; from here on the signer is confined */
	TALK_SIGN = 3,        /* votes */
	TALK_REPLAY = 4,      /* votes that were signed */
	TALK_HAS = 5,         /* is this vote known? */
	TALK_COMPACT = 6,
	TALK_GUARD = 7,
	TALK_AMNESIA = 8,
	TALK_PROMISE = 9,     /* a node's words to kiosks */
	TALK_COSIGN = 10,     /* its word on the end or the result (ledger/checkpoint.h) */
	TALK_EVIDENCE = 11    /* that it brings this evidence (ledger/report.h) */
};

enum {
	TALK_BYTES_MAX = 2 << 20,
	TALK_VOTES_MAX = 512,         /* in one frame */
	TALK_PROMISES_MAX = 512,
	TALK_HEAD_BYTES = 10,         /* of an answer: status, flags, floor */
	TALK_AMNESIA_FLAG = 1,
	TALK_COMPACT_FLAG = 2         /* compaction is worth its while */
};

/* What the signer says first, unasked: TALK_HELLO, a status; keys if it is ST_OK, else a fault. */
#define TALK_HELLO "kalpis-signer-1\n"
enum { TALK_HELLO_BYTES = 16 };

/* ST_IO: the other end is gone, or took nothing for as long as the socket's timeout allows. */
MUST_USE enum status talk_send(int fd, const void *bytes, size_t len);
/*
 * The next frame.  ST_NOT_FOUND: the other end closed between two frames; ST_TIMEOUT: nothing came;
 * ST_IO: it broke off within one; ST_LIMIT: longer than cap.
 */
MUST_USE enum status talk_receive(int fd, uint8_t *buf, size_t cap, size_t *len);

#endif
