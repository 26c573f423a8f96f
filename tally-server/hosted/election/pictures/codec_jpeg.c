/*
 * codec_jpeg.c: JPEG, with the orientation that phones record in its Exif data.
 */
#include "tally-server/hosted/election/pictures/codec.h"

#include "common/base/library.h"

#include <jpeglib.h>

#include <jerror.h>
#include <sys/param.h>

enum { MEGAPIXELS = 110, QUALITY = 82, REDUCTION_MAX = 8, EXIF_MARKER = JPEG_APP0 + 1 };
/* Ordinary progressive files have about ten scans, and each passes over the whole image. */
enum { SCANS_MAX = 64, REDUCED_PIXELS_MAX = 4000000 };

#define JPEG_FUNCTIONS(F) \
	F(jpeg_, std_error) F(jpeg_, CreateDecompress) F(jpeg_, mem_src) F(jpeg_, save_markers) \
	F(jpeg_, read_header) F(jpeg_, start_decompress) F(jpeg_, read_scanlines) \
	F(jpeg_, CreateCompress) F(jpeg_, stdio_dest) F(jpeg_, set_defaults) F(jpeg_, set_quality) \
	F(jpeg_, start_compress) F(jpeg_, write_scanlines) F(jpeg_, finish_compress) \
	F(jpeg_, destroy)
static LIBRARY_TABLE(jpeg_functions, JPEG_FUNCTIONS) jpeg;

static void load(void)
{
	LIBRARY_LOAD(jpeg, JPEG_FUNCTIONS, JPEG_LIB_VERSION < 80 ? "libjpeg.so.62" : "libjpeg.so.8");
	exif_load();
}

static void give_up(j_common_ptr info, enum status st)
{
	const struct codec_input *in = info->client_data;

	jpeg.destroy(info);
	in->give_up(st);
}

static void on_error(j_common_ptr info)
{
	const int code = info->err->msg_code;

	give_up(info, code == JERR_NO_BACKING_STORE || code == JERR_OUT_OF_MEMORY ? ST_QUOTA :
	                                                                            ST_FORMAT);
}

static void on_progress(j_common_ptr info)
{
	if (((j_decompress_ptr)info)->input_scan_number > SCANS_MAX)
		give_up(info, ST_QUOTA);
}

/* libjpeg only warns of lost pixels, and paints them grey. Other warnings are common for the files
 * of ordinary cameras. A progressive file that ends between two scans would be blurred. */
static void on_message(j_common_ptr info, int level)
{
	const int code = info->err->msg_code;

	if (level < 0 &&
	    (code == JWRN_HIT_MARKER || code == JWRN_HUFF_BAD_CODE || code == JWRN_MUST_RESYNC ||
	     (code == JWRN_JPEG_EOF && ((j_decompress_ptr)info)->progressive_mode)))
		on_error(info);
}

static unsigned int orientation_of(const struct jpeg_marker_struct *marker)
{
	unsigned int orientation = 0;

	for (; marker != NULL && orientation == 0; marker = marker->next)
		orientation = exif_orientation(marker->data, marker->data_length);
	return orientation;
}

/* Files for print have inverted CMYK values, which libjpeg does not convert. */
static void convert_cmyk(uint8_t *row, size_t width)
{
	for (uint8_t *p = row; p < row + RASTER_CHANNELS * width; p += RASTER_CHANNELS) {
		for (size_t c = 0; c < 3; c++)
			p[c] = (uint8_t)(p[c] * p[3] / UINT8_MAX);
		p[3] = UINT8_MAX;
	}
}

static enum status read_pixels(struct raster *out, j_decompress_ptr d, size_t side_min)
{
	const uint64_t pixels = (uint64_t)d->image_width * d->image_height;

	if (pixels > MEGAPIXELS * UINT64_C(1000000))
		return ST_LIMIT;
	out->orientation = orientation_of(d->marker_list);
	d->scale_num = d->scale_denom = 1;
	while (d->scale_denom < REDUCTION_MAX &&
	       (MIN(d->image_width, d->image_height) / d->scale_denom >= 2 * side_min ||
	        pixels / d->scale_denom / d->scale_denom > REDUCED_PIXELS_MAX))
		d->scale_denom *= 2;
	if (d->out_color_space != JCS_CMYK)
		d->out_color_space = JCS_EXT_RGBA;
	(void)jpeg.start_decompress(d);
	if (!raster_allocate(out, d->output_width, d->output_height))
		return ST_QUOTA;
	for (size_t y = 0; y < out->height; y++) {
		uint8_t *row = out->pixels + RASTER_CHANNELS * out->width * y;

		(void)jpeg.read_scanlines(d, &row, 1);
		if (d->out_color_space == JCS_CMYK)
			convert_cmyk(row, out->width);
	}
	return ST_OK;
}

static enum status decode(struct raster *out, const struct codec_input *in)
{
	struct codec_input input = *in;
	struct jpeg_error_mgr errors;
	struct jpeg_progress_mgr progress = { .progress_monitor = on_progress };
	struct jpeg_decompress_struct d = { .err = jpeg.std_error(&errors), .client_data = &input };
	enum status st;

	errors.error_exit = on_error;
	errors.emit_message = on_message;
	jpeg.CreateDecompress(&d, JPEG_LIB_VERSION, sizeof(d));
	d.mem->max_memory_to_use = CODEC_IMAGE_BYTES;
	d.progress = &progress;
	jpeg.mem_src(&d, in->bytes, in->len);
	jpeg.save_markers(&d, EXIF_MARKER, UINT16_MAX);
	(void)jpeg.read_header(&d, TRUE);
	st = read_pixels(out, &d, in->side_min);
	jpeg.destroy((j_common_ptr)&d);
	return st;
}

/* libjpeg ends the process if memory runs out. */
static bool encode(FILE *f, const struct raster *in)
{
	struct jpeg_error_mgr errors;
	struct jpeg_compress_struct c = { .err = jpeg.std_error(&errors) };

	jpeg.CreateCompress(&c, JPEG_LIB_VERSION, sizeof(c));
	jpeg.stdio_dest(&c, f);
	c.image_width = (JDIMENSION)in->width;
	c.image_height = (JDIMENSION)in->height;
	c.input_components = RASTER_CHANNELS;
	c.in_color_space = JCS_EXT_RGBA;
	jpeg.set_defaults(&c);
	jpeg.set_quality(&c, QUALITY, TRUE);
	c.optimize_coding = TRUE;
	jpeg.start_compress(&c, TRUE);
	for (size_t y = 0; y < in->height; y++) {
		uint8_t *row = in->pixels + RASTER_CHANNELS * in->width * y;

		(void)jpeg.write_scanlines(&c, &row, 1);
	}
	jpeg.finish_compress(&c);
	jpeg.destroy((j_common_ptr)&c);
	return true;
}

const struct codec CODEC_JPEG = { "\xff\xd8\xff", MEGAPIXELS, load, decode, encode };
