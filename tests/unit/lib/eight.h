/*
 * eight.h: the arithmetic in eight lanes (fast_eight.h) in plain C, for processors that have no
 * AVX-512 IFMA: the same sources, with other words below them.
 */
#ifndef KALPIS_TEST_EIGHT_H
#define KALPIS_TEST_EIGHT_H

#include "crypto/group/fast/fast.h"

extern const struct fast_backend eight_plain;

#endif
