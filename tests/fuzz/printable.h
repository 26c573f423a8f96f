/*
 * printable.h: asserts that a message is safe to print, even if it quotes untrusted input.
 */
#ifndef KALPIS_TESTS_FUZZ_PRINTABLE_H
#define KALPIS_TESTS_FUZZ_PRINTABLE_H

#include "common/text/text.h"
#include "tests/unit/lib/must.h"

#include <string.h>

/* Allows any script, but no terminal control characters. */
static inline void must_be_printable(const char *s)
{
	enum text_flaw flaw = text_flaw(s, strlen(s), NULL);

	must(flaw == TEXT_FINE || flaw == TEXT_NOT_NFC);
}

#endif
