/*
 * print.h: the result of an election as a PDF or a picture.  Documents for use before the result
 * are in tally-server/officer/papers/papers.h.
 *
 * Texts are in one of the election's languages (common/words/).  For the same options, the output
 * depends only on the archive and the local time zone.
 */
#ifndef KALPIS_PRINT_PRINT_H
#define KALPIS_PRINT_PRINT_H

#include "common/audit/audit.h"
#include "common/audit/chronicle.h"
#include "common/audit/result.h"
#include "common/office/brand.h"
#include "common/paper/pdf.h"

struct print_options {
	enum pdf_kind kind;
	enum pdf_size size;
	uint16_t language;           /* index into the manifest's languages */
	const char *link;            /* URL of the result page, for the QR code; NULL: the code holds
	                              * the fingerprint */
	bool is_meeting;             /* omit what concerns only polling stations */
	const struct brand *brand;   /* or NULL */
	const struct result *result; /* NULL: the one that the archive alone gives */
	/* The votes of a meeting, from the first on, after declare_evening; or none. */
	const struct result *const *votes;
	unsigned int votes_len;
};

/*
 * Makes the result sheet, which officials sign and display.  The caller frees *out, which is NULL
 * after a failure.  ST_INCOMPLETE: the archive has no verified result.
 */
MUST_USE enum status print_sheet(uint8_t **out, size_t *len, const struct audit *a,
                                 const struct chronicle *day, const struct print_options *options,
                                 struct fault *fault);

/* Renders one contest of a verified result as a PNG image for sharing, with the headline and a bar
 * chart.  The caller frees *out. */
MUST_USE enum status print_picture(uint8_t **out, size_t *len, const struct result_contest *c,
                                   uint16_t language, struct fault *fault);

#endif
