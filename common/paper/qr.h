/*
 * qr.h: encodes text as a QR code's matrix of modules (its black and white squares).
 *
 * This is the only module that uses libqrencode.  Callers do the drawing.  They must draw dark on
 * light, and leave a quiet zone of QR_QUIET light modules on every side.
 */
#ifndef KALPIS_PAPER_QR_H
#define KALPIS_PAPER_QR_H

#include "crypto/status.h"

#include <stddef.h>
#include <stdint.h>

enum {
	QR_SIDE_MAX = 177,
	QR_QUIET = 4
};

/* The error correction level: the percentage of the code that can be damaged.  A higher level makes
 * a larger code. */
enum qr_level {
	QR_RECOVERS_7,
	QR_RECOVERS_15,
	QR_RECOVERS_25,
	QR_RECOVERS_30
};

struct qr {
	uint8_t side;   /* width in modules, without the quiet zone */
	uint8_t bits[(QR_SIDE_MAX * QR_SIDE_MAX + 7) / 8];   /* use qr_is_dark to read this */
};

/*
 * Makes the smallest code that holds the text.  Upper-case letters, digits and "$%*+-./: " take
 * less space than other characters.  Returns ST_LIMIT if the text is too long and ST_FORMAT if it
 * is empty; *out is then unchanged.
 */
MUST_USE enum status qr_text(struct qr *out, const char *text, enum qr_level level);

/* Is the module in this column and row dark?  Those outside the code are light. */
bool qr_is_dark(const struct qr *code, int column, int row);

#endif
