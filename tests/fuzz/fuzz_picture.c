/*
 * fuzz_picture.c: any bytes as an uploaded JPEG or PNG file. What decodes is opaque, and fits the
 * frames of a logo and a photograph.
 */
#include "tally-server/hosted/election/pictures/codec.h"
#include "tests/unit/lib/must.h"

#include <setjmp.h>
#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len);

const uint32_t fuzz_runs = 4000;

static jmp_buf escape;
static struct raster whole;

static void give_up(enum status st)
{
	must(st == ST_FORMAT || st == ST_QUOTA);
	longjmp(escape, 1);
}

static void check_fit(struct raster_frame frame)
{
	struct raster fitted;

	must(raster_fit(&fitted, &whole, frame));
	must(fitted.width <= frame.width && fitted.height <= frame.height);
	must(!frame.is_square || fitted.width == fitted.height);
	for (size_t i = 1; i <= fitted.width * fitted.height; i++)
		must(fitted.pixels[RASTER_CHANNELS * i - 1] == UINT8_MAX);
	free(fitted.pixels);
}

static void decode(const uint8_t *data, size_t len)
{
	const struct codec *codec = data[0] == 0xff ? &CODEC_JPEG : &CODEC_PNG;

	codec->load();
	if (codec->decode(&whole, &(struct codec_input){ data, len, 16, give_up, true }) != ST_OK)
		return;
	must(whole.width * whole.height <= CODEC_IMAGE_BYTES / RASTER_CHANNELS);
	check_fit((struct raster_frame){ 24, 8, false });
	check_fit((struct raster_frame){ 8, 8, true });
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t len)
{
	whole = (struct raster){ 0 };
	if (len == 0)
		return 0;
	if (setjmp(escape) == 0)
		decode(data, len);
	free(whole.pixels);
	return 0;
}
