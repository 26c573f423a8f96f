/*
 * swap.c: makes the production kiosk dishonest.  It encrypts the first two options of the ballot's
 * first contest the wrong way round, and swaps them back on the screen that follows a test.  Its
 * ballot papers are honest.  With $HONEST_SCREEN it changes its own copy of the voter's choices
 * instead, and shows and prints what it encrypted.
 */
#include "common/ballot/ballot.h"
#include "voter-client/kiosk/session/session.h"

#include <stdlib.h>

/* The first option's index among the selections. */
static size_t first_option(const struct manifest *m, uint16_t style)
{
	return m->contests[m->styles[style].contests[0].contest].blank ? 1 : 0;
}

size_t __real_session_selections(const struct session *s, uint32_t *out);
size_t __wrap_session_selections(const struct session *s, uint32_t *out);
size_t __wrap_session_selections(const struct session *s, uint32_t *out)
{
	const size_t count = __real_session_selections(s, out);
	const size_t at = first_option(s->c.manifest, s->style);
	const uint32_t first = out[at];

	out[at] = out[at + 1];
	out[at + 1] = first;
	if (getenv("HONEST_SCREEN") != NULL) {
		uint32_t *chosen = ((struct session *)(uintptr_t)s)->value;

		chosen[at] = out[at];
		chosen[at + 1] = out[at + 1];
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
	const size_t at = first_option(m, t->body.style);

	if (getenv("HONEST_SCREEN") == NULL && (i == at || i == at + 1))
		i = 2 * at + 1 - i;
	return __real_ballot_test_selection(t, m, i);
}
