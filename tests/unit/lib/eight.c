/*
 * eight.c: compiles the eight-lane arithmetic with emulated vector operations (eight.h).
 */
#define FAST_WORDS_ARE_PLAIN

#include "tests/unit/lib/eight.h"

#include "crypto/group/fast/fast_eight_backend.h"

const struct fast_backend eight_plain = {
	.name = "eight lanes in plain C",
	EIGHT_BACKEND,
};
