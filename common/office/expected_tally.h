/*
 * expected_tally.h: predicts how the tally would group a given number of ballots, and which of the
 * groups would be too small to publish.
 */
#ifndef KALPIS_OFFICE_EXPECTED_TALLY_H
#define KALPIS_OFFICE_EXPECTED_TALLY_H

#include "common/rules/tally.h"

/* by_style has the number of ballots of each style.  Free *out with tally_free. */
MUST_USE enum status expected_tally_make(struct tally **out, const struct manifest *m,
                                         const uint32_t by_style[static LIMIT_STYLES],
                                         uint64_t called_off);  /* bit c: contest c is called off */

#endif
