/*
 * pin.h: the secret that opens the staff screen: a PIN, or a longer code on a card that is scanned.
 *
 * The PIN file is a sealed file (crypto/seal.h), so each attempt costs about a second and much
 * memory.  Each wrong attempt doubles the delay before the next, up to 15 minutes, and a restart
 * does not reset it.
 *
 * Invariant: neither the PIN nor an attempt is ever logged, or left in memory.
 */
#ifndef KALPIS_STAFF_PIN_H
#define KALPIS_STAFF_PIN_H

#include "common/base/fault.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { PIN_CHARS_MIN = 6, PIN_CHARS_MAX = 32, PIN_WAIT_MAX_S = 900 };

enum pin_answer { PIN_GOOD, PIN_WRONG, PIN_WAIT };

struct pin;

/* Why the PIN is too weak, as a static text; NULL if it is acceptable. */
const char *pin_flaw(const char *text, size_t len);
/* Writes the PIN file, replacing any existing one. */
MUST_USE enum status pin_write(const char *path, const char *text, size_t len,
                               struct fault *fault);

MUST_USE enum status pin_open(struct pin **out, const char *path, uint64_t now_ms,
                              struct fault *fault);
void pin_close(struct pin *p);

/* Ignores spaces, hyphens and case.  PIN_WAIT if the delay has not passed; the PIN is then not
 * checked. */
enum pin_answer pin_try(struct pin *p, uint64_t now_ms, const char *text, size_t len);
/* Seconds until the next attempt is allowed. */
uint32_t pin_wait_s(const struct pin *p, uint64_t now_ms);

#endif
