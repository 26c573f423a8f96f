/*
 * eight.h: the eight-lane backend (fast_eight.h) with its vector operations emulated in plain C, so
 * that it can be tested without AVX-512 IFMA.
 */
#ifndef KALPIS_TEST_EIGHT_H
#define KALPIS_TEST_EIGHT_H

#include "crypto/group/fast/fast.h"

extern const struct fast_backend eight_plain;

#endif
