/*
 * enter_impl.h: what the ways of entering an election share (enter.h).
 */
#ifndef KALPIS_JOIN_ENTER_IMPL_H
#define KALPIS_JOIN_ENTER_IMPL_H

#include "tally-server/join/enter.h"

/* Finds the member that has tried this invitation or has this signing key, or with NULL one that
 * `kalpis new` did not finish.  Otherwise creates one. */
MUST_USE enum status enter_find_or_create(struct member *m, const char *home, const uint8_t *digest,
                                          struct fault *fault);
/* Takes the address that the user gave, or else the one that was found. */
MUST_USE enum status enter_set_address(struct member *m, const struct enter_options *o,
                                       const char *found, struct fault *fault);
/* Takes the address that the user gave.  Otherwise, if the computer has lost the address that was
 * found for it, finds the new one. */
MUST_USE enum status enter_move(struct member *m, const struct enter_options *o,
                                struct fault *fault);
/* The port that --address may give is for one role, so a second role gets only the host. */
struct enter_options enter_beside(const struct member *first, const struct enter_options *o);
/* Reads the invitation in the text, or pairs with the address in it.  If text is NULL, it asks,
 * or with `is_nearby` waits for an organiser who is pairing. */
MUST_USE enum status enter_get_invitation(struct invitation *out, const char *text, bool is_nearby,
                                          struct fault *fault);
MUST_USE enum status enter_replace_computer(struct member *m, const struct enter_options *o,
                                            const struct invitation *i, struct fault *fault);

#endif
