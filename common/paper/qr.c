/*
 * qr.c: encodes QR codes with libqrencode, and packs their modules into a bitmap.
 */
#include "common/paper/qr.h"

#include <errno.h>
#include <string.h>

#include <qrencode.h>

/* The capacity of the largest QR code in its densest mode (digits only). */
enum { QR_BYTES_MAX = 7089 };

static const QRecLevel LEVELS[] = { [QR_RECOVERS_7] = QR_ECLEVEL_L,
	                                [QR_RECOVERS_15] = QR_ECLEVEL_M,
	                                [QR_RECOVERS_25] = QR_ECLEVEL_Q,
	                                [QR_RECOVERS_30] = QR_ECLEVEL_H };

static enum status take(struct qr *out, QRcode *made, int reason)
{
	if (made == NULL)
		return reason == ERANGE ? ST_LIMIT : reason == ENOMEM ? ST_NO_MEMORY : ST_INTERNAL;
	memset(out, 0, sizeof(*out));
	out->side = (uint8_t)made->width;
	for (size_t i = 0; i < (size_t)made->width * (size_t)made->width; i++)
		if (made->data[i] & 1)
			out->bits[i / 8] |= (uint8_t)(1u << i % 8);
	QRcode_free(made);
	return ST_OK;
}

enum status qr_text(struct qr *out, const char *text, enum qr_level level)
{
	size_t len = strlen(text);
	QRcode *made;

	if (len == 0)
		return ST_FORMAT;
	if (len > QR_BYTES_MAX)
		return ST_LIMIT;
	errno = 0;
	made = QRcode_encodeString(text, 0, LEVELS[level], QR_MODE_8, 1);
	return take(out, made, errno);
}

bool qr_is_dark(const struct qr *code, int column, int row)
{
	size_t i;

	if (column < 0 || row < 0 || column >= code->side || row >= code->side)
		return false;
	i = (size_t)row * code->side + (size_t)column;
	return (code->bits[i / 8] >> i % 8 & 1) != 0;
}
