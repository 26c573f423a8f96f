/*
 * fast_eight_way.h: the fields of struct fast_way (fast.h) that the AVX-512 backend shares with its
 * emulation in plain C.
 */
#ifndef KALPIS_GROUP_FAST_EIGHT_WAY_H
#define KALPIS_GROUP_FAST_EIGHT_WAY_H

#include "crypto/group/fast/fast_eight_few.h"
#include "crypto/group/fast/fast_eight_read.h"
#include "crypto/group/fast/fast_eight_windows.h"

#define EIGHT_WAY \
	.lanes = EIGHT, .terms_min = 6, .read = eight_read, .prepare = eight_prepare, \
	.windows = eight_windows, .few = eight_few, .few_max = 90

#endif
