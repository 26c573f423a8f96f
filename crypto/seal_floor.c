/*
 * seal_floor.c: the lowest Argon2id cost that an encrypted key file may have.  It is the first
 * release's cost, and must not rise with seal_cost.c, or old key files would no longer open.
 */
#include "crypto/seal.h"

const struct seal_cost seal_floor = { .operations = 3, .memory_kib = 256 << 10 };
