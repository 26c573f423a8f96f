/*
 * print.h: the result of an election on paper, as PDF; the papers before it are the officer's
 * (tally-server/officer/papers/papers.h).
 *
 * What voters read is in the languages of the election (common/words/).  The paper follows from the
 * archive alone, so all who print one have the same; only hours are those of the clocks where it is
 * printed.
 */
#ifndef KALPIS_PRINT_PRINT_H
#define KALPIS_PRINT_PRINT_H

#include "common/audit/audit.h"
#include "common/audit/chronicle.h"
#include "common/audit/result.h"
#include "common/paper/pdf.h"

struct print_wish {
	enum pdf_kind kind;
	enum pdf_size size;
	uint16_t language;           /* index into the manifest's languages */
	const char *link;            /* what the QR code holds, and where the public page is; NULL: the
	                                fingerprint */
	bool is_meeting;             /* leave out what concerns polling stations only */
};

/*
 * The result, to be signed and pinned up.  *out is the caller's to free, and NULL after a failure,
 * of which *fault tells.  ST_INCOMPLETE: the archive has none that holds.
 */
MUST_USE enum status print_sheet(uint8_t **out, size_t *len, const struct audit *a,
                                 const struct chronicle *day, const struct print_wish *wish,
                                 struct fault *fault);

/* One contest of a verified result as a picture to share: the headline and a chart. */
MUST_USE enum status print_picture(uint8_t **out, size_t *len, const struct result_contest *c,
                                   uint16_t language, struct fault *fault);

#endif
