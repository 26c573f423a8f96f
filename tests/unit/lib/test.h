/*
 * test.h: includes cmocka and the headers that it requires.
 */
#ifndef KALPIS_TESTS_UNIT_LIB_TEST_H
#define KALPIS_TESTS_UNIT_LIB_TEST_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* A cmocka setup function that initialises groups, signatures and randomness. */
int test_start(void **state);

#endif
