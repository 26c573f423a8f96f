/*
 * must.h: assertions for programs without cmocka: fuzzers, benchmarks and generators of test cases.
 * A failed assertion ends the program.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_MUST_H
#define KALPIS_TESTS_UNIT_LIB_MUST_H

#include "crypto/status.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>

static inline void must(bool what)
{
	if (!what)
		abort();
}

/* Prints the status if it is not ST_OK. */
static inline void must_ok(enum status st)
{
	if (st != ST_OK)
		(void)fprintf(stderr, "%s\n", status_name(st));
	must(st == ST_OK);
}

#endif
