/*
 * recover.h: reconstructs a Shamir-shared secret, which only tests ever do.
 */
#ifndef KALPIS_TESTS_RECOVER_H
#define KALPIS_TESTS_RECOVER_H

#include "crypto/group/shamir.h"

/* Interpolates len shares. Fails the test if that is impossible. */
void recover(const struct group *g, struct scalar *secret, const uint8_t *indices,
             const struct scalar *shares, size_t len);

#endif
