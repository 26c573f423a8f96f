/*
 * invitation.h: what a person types after `kalpis join`: "HOST:PORT/CODE".  The code is 40 base 32
 * symbols: a hash of the organiser's transport key (96 bits), a secret (80 bits), and a checksum
 * of both and of the address (24 bits).
 *
 * Invariant: the secret is sent only inside a channel to a key with that hash.
 */
#ifndef KALPIS_JOIN_INVITATION_H
#define KALPIS_JOIN_INVITATION_H

#include "common/wire/address.h"

/* In place of "/CODE": the person has a spare key, and the address is that of any other host. */
#define INVITATION_SPARE "/spare"

enum {
	INVITATION_PIN_BYTES = 12,
	INVITATION_SECRET_BYTES = 10,
	INVITATION_TEXT = ADDRESS_TEXT_MAX + 64
};

struct invitation {
	struct address address;
	uint8_t pin[INVITATION_PIN_BYTES];
	uint8_t secret[INVITATION_SECRET_BYTES];
	bool is_spare;                       /* then it has only the address */
	bool is_paired;                      /* nobody has typed it */
};

void invitation_pin(uint8_t out[static INVITATION_PIN_BYTES], const uint8_t key[static 32]);
/* The hash by which the process with the sockets recognises a secret that it does not hold. */
void invitation_digest(uint8_t out[static 32],
                       const uint8_t secret[static INVITATION_SECRET_BYTES]);
void invitation_format(char out[static INVITATION_TEXT], const struct invitation *i);
/* Finds the invitation in any text, and ignores what mail and chat programs add to it.  ST_HASH:
 * mistyped.  ST_FORMAT: incomplete, or not an invitation. */
MUST_USE enum status invitation_parse(struct invitation *out, const char *text);
/* Is the whole text a host, perhaps with a port? */
bool invitation_parse_host(struct address *out, const char *text);
/* The same where a mere word may be something else: it needs a dot, brackets or a port. */
bool invitation_parse_address(struct address *out, const char *text);

#endif
