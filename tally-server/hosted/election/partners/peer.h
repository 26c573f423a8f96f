/*
 * peer.h: another server's /peer document, as the fetcher stored it (docs/spec/partners.md §3).
 *
 * Everything in it is untrusted.  Its files must be verified before they are used.
 */
#ifndef KALPIS_HOST_PARTNERS_PEER_H
#define KALPIS_HOST_PARTNERS_PEER_H

#include "tally-server/hosted/election/partners/wanted.h"

struct json_t;

#define PEER_WITHDRAWN "withdrawn"   /* the phase of a server that has given up the election */

enum { PEER_WORD = 32 };

struct peer_state {
	struct json_t *doc;        /* NULL: there is none for this offer, and the rest is zero */
	bool has_other_offer;      /* the server's document is about another offer */
	bool has_node;
	uint64_t time;             /* minutes since 1970 */
	uint64_t height;           /* of its chain */
	uint64_t refused;          /* bit i: its trustee refused server i's close-of-poll report */
	/* trustee: its trustee's state, such as "ready". clause: the policy clause that is unmet. */
	char phase[PEER_WORD], trustee[PEER_WORD], clause[PEER_WORD];   /* [a-z-] only */
};

/* Reads a server's document from the folder WANTED_FOLDER, and frees the one that p held. */
void peer_read(struct peer_state *p, const struct dir *fetched, const struct offer *offer,
               unsigned int server);
void peer_free(struct peer_state *p);
/* Copies a text if it consists of lower-case letters and hyphens and fits; otherwise writes "". */
void peer_take_word(char out[static PEER_WORD], const char *text);

/* Decodes a file from its hexadecimal JSON string into a buffer that the caller frees.  Returns
 * NULL if `value` is anything else, or is empty. */
uint8_t *peer_decode(size_t *len, const struct json_t *value);
/* Returns NULL if `bytes` is NULL, or if memory ran out. */
struct json_t *peer_encode(const uint8_t *bytes, size_t len);
/* Returns NULL if the file cannot be read. */
struct json_t *peer_encode_file(const struct dir *d, const char *name);

#endif
