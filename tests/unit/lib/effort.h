/*
 * effort.h: the number of iterations of a test, as set by EFFORT (docs/develop/testing.md).
 */
#ifndef KALPIS_TESTS_UNIT_LIB_EFFORT_H
#define KALPIS_TESTS_UNIT_LIB_EFFORT_H

#include <stdbool.h>

/* `quick` if EFFORT is 0 or unset, and otherwise EFFORT times `full`. */
unsigned effort(unsigned quick, unsigned full);
/* Is EFFORT at least 1? */
bool is_full_effort(void);
/* The step of a loop that takes a sample: `quick`, or 1 at full effort. */
unsigned effort_step(unsigned quick);

#endif
