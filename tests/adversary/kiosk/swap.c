/*
 * swap.c: makes the production kiosk dishonest.  It encrypts the ballot's first two selections the
 * wrong way round, and swaps them back on the screen that follows a test.  With $HONEST_SCREEN it
 * changes its own copy of the voter's choices instead, and shows what it encrypted.
 */
#include "common/ballot/ballot.h"
#include "voter-client/kiosk/session/session.h"

#include <stdlib.h>

size_t __real_session_selections(const struct session *s, uint32_t *out);
size_t __wrap_session_selections(const struct session *s, uint32_t *out);
size_t __wrap_session_selections(const struct session *s, uint32_t *out)
{
	const size_t count = __real_session_selections(s, out);
	const uint32_t first = out[0];

	out[0] = out[1];
	out[1] = first;
	if (getenv("HONEST_SCREEN") != NULL) {
		uint32_t *chosen = ((struct session *)(uintptr_t)s)->value;

		chosen[0] = out[0];
		chosen[1] = out[1];
	}
	return count;
}

uint32_t __real_ballot_test_selection(const struct ballot_test *t, const struct manifest *m,
                                      size_t i);
uint32_t __wrap_ballot_test_selection(const struct ballot_test *t, const struct manifest *m,
                                      size_t i);
uint32_t __wrap_ballot_test_selection(const struct ballot_test *t, const struct manifest *m,
                                      size_t i)
{
	return __real_ballot_test_selection(t, m, i < 2 && getenv("HONEST_SCREEN") == NULL ? 1 - i : i);
}
