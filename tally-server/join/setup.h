/*
 * setup.h: creates a member's folder and keys, restores them from a spare key, and chooses the
 * member's address.
 */
#ifndef KALPIS_JOIN_SETUP_H
#define KALPIS_JOIN_SETUP_H

#include "common/transport/network/member.h"
#include "crypto/sign.h"

/* SPARE_COMPUTER.  It has only bytes, so it is stored as it is. */
struct computer_keys {
	uint8_t workflow_id[WORKFLOW_ID_BYTES], slot;
	struct member_keys own, organiser;
	uint8_t transport[32], seed[SIGN_SEED_BYTES]; /* secret */
};

/* Makes a folder with new keys under home. */
MUST_USE enum status member_create(struct member *m, const char *home, struct fault *fault);
/* Leaves the member's keys where the person's program finds them for the spare key. */
MUST_USE enum status member_back_up(const struct member *m, struct fault *fault);
/* Makes the member a replacement, with these keys.  Wipes the secret ones from *k, because the
 * child that connects next has a copy of this process's memory. */
MUST_USE enum status member_restore(struct member *m, struct computer_keys *k);

/* Sets the address from "HOST" or "HOST:PORT", and saves the member.  Without a port, it keeps the
 * member's own, or takes the first block that is free and that no other member in home has. */
MUST_USE enum status member_set_address(struct member *m, const char *home, const char *text,
                                        struct fault *fault);

#endif
