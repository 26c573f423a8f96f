/*
 * picture.c: decodes an upload in a confined child, and encodes its pixels again.
 */
#include "tally-server/hosted/election/pictures/picture.h"

#include "common/text/hex.h"
#include "crypto/hash.h"
#include "tally-server/hosted/election/base/confined.h"
#include "tally-server/hosted/election/pictures/codec.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* Besides the image, the child holds its libraries and two copies of the upload. */
enum { MEMORY_BYTES = CODEC_IMAGE_BYTES + (96 << 20), PHOTOGRAPH_SIDE = 256 };

static const struct target {
	const struct codec *codec;
	struct raster_frame frame;
	size_t bytes_max;
} TARGETS[] = {
	[PICTURE_LOGO] = { &CODEC_PNG, { BRAND_LOGO_WIDTH, BRAND_LOGO_HEIGHT, false },
	                   BRAND_LOGO_BYTES },
	[PICTURE_PHOTOGRAPH] = { &CODEC_JPEG, { PHOTOGRAPH_SIDE, PHOTOGRAPH_SIDE, true },
	                         PICTURE_PHOTOGRAPH_BYTES },
};

struct upload {
	const struct codec *codec;
	const uint8_t *bytes;
	size_t len;
	struct raster_frame frame;
};

static bool is_of(const struct codec *codec, const uint8_t *bytes, size_t len)
{
	return len >= strlen(codec->magic) && memcmp(bytes, codec->magic, strlen(codec->magic)) == 0;
}

enum picture_kind picture_kind_of(const struct picture *p)
{
	return is_of(&CODEC_PNG, p->bytes, p->len) ? PICTURE_LOGO : PICTURE_PHOTOGRAPH;
}

void picture_hash(char out[static PICTURE_HASH_TEXT], const uint8_t *bytes, size_t len)
{
	uint8_t digest[HASH256_BYTES];

	hash256(digest, bytes, len);
	hex_encode(out, digest, sizeof(digest));
}

/* --- the child -------------------------------------------------------------------------------- */

static void load_codec(const void *argument)
{
	const struct upload *u = argument;

	u->codec->load();
}

static void give_up(enum status st)
{
	const struct envelope answer = { .head = json_pack("{si}", "failure", (int)st) };

	_exit(envelope_write(&answer, STDOUT_FILENO, 0) != ST_OK);
}

static void decode(struct envelope *answer, const void *argument)
{
	const struct upload *u = argument;
	const struct codec_input in = { u->bytes, u->len, 2 * u->frame.height, give_up,
	                                !u->frame.is_square };
	struct raster whole = { 0 }, fitted;
	const enum status st = u->codec->decode(&whole, &in);

	if (st != ST_OK || !raster_fit(&fitted, &whole, u->frame)) {
		(void)json_object_set_new(answer->head, "failure", json_integer(st));
		return;
	}
	(void)json_object_set_new(answer->head, "width", json_integer((json_int_t)fitted.width));
	answer->body = fitted.pixels;
	answer->len = RASTER_CHANNELS * fitted.width * fitted.height;
}

/* --- the parent ------------------------------------------------------------------------------- */

/* Returns ST_LIMIT if the file is too long at this size. */
static enum status encode_within(struct picture *out, const struct target *t,
                                 const struct raster *in, struct raster_frame frame)
{
	struct raster fitted = { 0 };
	char *bytes = NULL;
	FILE *f = open_memstream(&bytes, &out->len);
	const bool is_written = f != NULL && raster_fit(&fitted, in, frame) &&
	                        t->codec->encode(f, &fitted);
	const enum status st = f == NULL || fclose(f) != 0 || !is_written ? ST_NO_MEMORY :
	                       out->len > t->bytes_max ? ST_LIMIT : ST_OK;

	if (st == ST_OK) {
		memcpy(out->bytes, bytes, out->len);
		picture_hash(out->hash, out->bytes, out->len);
	}
	free(fitted.pixels);
	free(bytes);
	return st;
}

/* Reduces a detailed picture until it fits. Even noise does so at a third of the frame's width. */
static enum status encode(struct picture *out, const struct target *t, const struct raster *in,
                          struct fault *fault)
{
	struct raster_frame frame = t->frame;
	enum status st;

	t->codec->load();
	while ((st = encode_within(out, t, in, frame)) == ST_LIMIT) {
		frame.width = frame.width * 7 / 8;
		frame.height = frame.height * 7 / 8;
	}
	return st == ST_OK ? st : fault_set(fault, st, "not enough memory");
}

/* A child that exceeds a limit gives no answer. */
static enum status refuse(const struct upload *u, const struct envelope *answer,
                          struct fault *fault)
{
	const uint64_t failure = envelope_number(answer, "failure");

	if (failure == ST_FORMAT) {
		(void)fault_set(fault, ST_FORMAT, "this picture is damaged or incomplete");
		fault_next(fault, "Save it again as JPEG or PNG, or choose another picture.");
		return ST_FORMAT;
	}
	if (failure == ST_LIMIT)
		(void)fault_set(fault, ST_LIMIT, "this picture has more than %u million pixels",
		                u->codec->megapixels);
	else
		(void)fault_set(fault, ST_LIMIT, "this picture needs too much memory or time to be read");
	fault_next(fault, "Save a smaller copy, and choose that.");
	return ST_LIMIT;
}

enum status picture_encode(struct picture *out, enum picture_kind kind, const uint8_t *upload,
                           size_t len, unsigned int cpu_seconds, struct fault *fault)
{
	const struct target *t = &TARGETS[kind];
	const struct upload u = { is_of(&CODEC_PNG, upload, len) ? &CODEC_PNG : &CODEC_JPEG, upload,
	                          len, t->frame };
	const struct confined child = { load_codec, decode, &u, cpu_seconds,
	                                RASTER_CHANNELS * t->frame.width * t->frame.height,
	                                MEMORY_BYTES };
	struct envelope answer;
	struct raster r;
	enum status st;

	if (!is_of(u.codec, upload, len)) {
		(void)fault_set(fault, ST_FORMAT, "this file is not a JPEG or PNG picture");
		fault_next(fault, "Save it again as JPEG or PNG, or choose another picture.");
		return ST_FORMAT;
	}
	st = confined_run(&answer, &child);
	r = (struct raster){ .width = envelope_number(&answer, "width"), .pixels = answer.body };
	r.height = st == ST_OK && r.width > 0 ? answer.len / RASTER_CHANNELS / r.width : 0;
	if (st == ST_IO)
		(void)fault_set(fault, st, "the process that reads the file ended unexpectedly");
	else
		st = r.height > 0 ? encode(out, t, &r, fault) : refuse(&u, &answer, fault);
	envelope_free(&answer);
	return st;
}
