/*
 * fast_eight_backend.h: the fields of struct fast_backend (fast.h) that the AVX-512 backend shares
 * with its emulation in plain C.
 */
#ifndef KALPIS_GROUP_FAST_EIGHT_BACKEND_H
#define KALPIS_GROUP_FAST_EIGHT_BACKEND_H

#include "crypto/group/fast/fast_eight_few.h"
#include "crypto/group/fast/fast_eight_read.h"
#include "crypto/group/fast/fast_eight_windows.h"

#define EIGHT_BACKEND \
	.lanes = EIGHT, .terms_min = 6, .read = eight_read, .prepare = eight_prepare, \
	.windows = eight_windows, .few = eight_few, .few_max = 90

#endif
