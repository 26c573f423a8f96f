/*
 * slip_text.h: the slip that a voter takes home, as text (formats-kiosk.md).
 *
 * The top half is written before the voter decides; the second half after it.  It never holds a
 * choice, a name, a time, or the slip's secret, which is on a paper of its own.
 *
 * Invariant: a slip names exactly one fate, or none yet.
 */
#ifndef KALPIS_BOOTH_SLIP_TEXT_H
#define KALPIS_BOOTH_SLIP_TEXT_H

#include "common/ballot/slip.h"
#include "common/define/credential.h"
#include "crypto/belenios/belenios.h"

#include <stdbool.h>

enum { SLIP_TEXT_MAX = 4096, SLIP_SECRET_TEXT_MAX = 512 };

enum slip_half {
	SLIP_TOP_ONLY,    /* not decided */
	SLIP_WAITING,     /* cast, no receipt yet */
	SLIP_DECIDED      /* fate holds */
};

struct slip {
	struct slip_top top;
	uint8_t before[32];                /* opening of the device commitment */
	uint8_t blinding[32];
	enum slip_half half;
	enum slip_fate fate;
	uint64_t height;                   /* CAST: a certified block at or after its own */
	bool is_lost;                      /* VOID, though it was to be cast */
	bool has_fingerprint;              /* CAST and WAITING */
	uint64_t fingerprint;              /* of the credential */
	char smart[BELENIOS_HASH_TEXT];    /* Belenios's tracker of the ballot; "" elsewhere */
};

/* On paper and in the file, above the number, and of the secret code. */
extern const char *const SLIP_LOCKED;
extern const char *const SLIP_SECRET;

/* How it ended, in large letters, what that means, and what to do: on paper and in the file. */
struct slip_ending {
	const char *head;
	const char *text;
	const char *next;
	bool has_look_up;   /* website_advice follows */
};
struct slip_ending slip_ending_of(const struct slip *s);

/* Text and a NUL; returns its length.  Signs with the kiosk's key.  page is the address of the
 * election's public page, or "". */
size_t slip_text(char out[static SLIP_TEXT_MAX], const struct manifest *m, const struct slip *slip,
                 const struct sign_secret *kiosk, const char *page);
/* The folded paper with the secret code.  out is secret. */
size_t slip_secret_text(char out[static SLIP_SECRET_TEXT_MAX],
                        const uint8_t tracker[static 32], const struct credential_code *code);

#endif
