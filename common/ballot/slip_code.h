/*
 * slip_code.h: the contents of the two QR codes on a kiosk's printed slip (formats-kiosk.md §2).
 *
 *     BALLOT.3WMK-P6HN-79GN-T5TM.…   upper half: the kiosk's signed commitment to the ballot
 *     CAST.3WMK-P6HN-79GN-T5TM.…     lower half: the ballot's status (CAST, TESTED or VOID)
 *
 * The text may be preceded by the URL of the election's public page and "#".
 *
 * Invariant: parsing is unambiguous.  It does not verify the signature; slip_code_check does.
 */
#ifndef KALPIS_BALLOT_SLIP_CODE_H
#define KALPIS_BALLOT_SLIP_CODE_H

#include "common/ballot/slip.h"

enum {
	SLIP_PAGE_MAX = 200,     /* maximum length of the page's URL */
	SLIP_CODE_TEXT = 608,    /* the longest text, including the NUL */
	SLIP_FILE_MAX = 4096     /* maximum size of a slip saved as a text file */
};

struct slip_code {
	bool is_fate;                  /* true for the lower half, which has no before or blinding */
	enum slip_fate fate;
	struct slip_top top;
	uint8_t election_id[32];
	uint8_t before[32];            /* kiosk's previous chain hash; with blinding, it opens the
	                                * device commitment */
	uint8_t blinding[32];
	uint8_t signature[SIGN_BYTES];
};

/* Formats the text of a QR code.  page is the URL of the public page (at most SLIP_PAGE_MAX bytes),
 * or "". */
void slip_code_write(char out[static SLIP_CODE_TEXT], const struct slip_code *c, const char *page);
/*
 * Parses the scanned text of a QR code, or the contents of a slip's text file.  If a file contains
 * both halves, the lower one is returned.  Returns ST_FORMAT for any other input.
 */
MUST_USE enum status slip_code_read(struct slip_code *out, const char *text, size_t len);
/* Verifies that the holder of kiosk_key signed this half of the slip for the election m. Fails with
 * ST_ELECTION or ST_SIGNATURE. */
MUST_USE enum status slip_code_check(const struct slip_code *c, const struct manifest *m,
                                     const uint8_t kiosk_key[static SIGN_KEY_BYTES]);

#endif
