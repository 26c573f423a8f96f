/*
 * caps.h: awards the seats of an STV count in format 7, and counts again while a cap is exceeded
 * (docs/spec/ranked.md §9).
 */
#ifndef KALPIS_COUNT_CAPS_H
#define KALPIS_COUNT_CAPS_H

#include "common/count/count.h"

/* *c is the first count, which has rounds. It becomes the last count, with its outcome. */
MUST_USE enum status caps_apply(struct count *c, const struct count_rule *rule,
                                const struct count_input *in);

#endif
