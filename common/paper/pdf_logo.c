/*
 * pdf_logo.c: draws the organisation's logo.
 */
#include "common/paper/pdf_impl.h"

#include "common/base/reader.h"

static cairo_status_t read_png(void *reader, unsigned char *out, unsigned int len)
{
	return reader_bytes(reader, out, len) == ST_OK ? CAIRO_STATUS_SUCCESS : CAIRO_STATUS_READ_ERROR;
}

double pdf_logo(struct pdf *p, double y, double wide, double high)
{
	double width, height, scale;
	struct reader r;

	if (p->about->logo_len == 0)
		return 0;
	reader_init(&r, p->about->logo, p->about->logo_len);
	if (p->logo == NULL)
		p->logo = cairo.image_surface_create_from_png_stream(read_png, &r);
	if (cairo.surface_status(p->logo) != CAIRO_STATUS_SUCCESS)
		return 0;
	width = cairo.image_surface_get_width(p->logo);
	height = cairo.image_surface_get_height(p->logo);
	scale = MIN(wide / width, high / height);
	cairo.save(p->cr);
	cairo.translate(p->cr, pdf_place(p, PDF_MARGIN, width * scale),
	                (y + (high - height * scale) / 2) * PDF_MM);
	cairo.scale(p->cr, scale * PDF_MM, scale * PDF_MM);
	cairo.set_source_surface(p->cr, p->logo, 0, 0);
	cairo.rectangle(p->cr, 0, 0, width, height);
	cairo.fill(p->cr);   /* with cairo_paint, cairo 1.16 loses the open structure tags */
	cairo.restore(p->cr);
	return width * scale;
}
