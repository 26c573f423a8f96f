/*
 * mime.c: builds a mail's parts with GMime, which is loaded on demand.
 */
#include "tally-server/officer/mail/mime.h"

#include "common/base/library.h"
#include "crypto/mem.h"

#include <gmime/gmime.h>
#include <string.h>

#define MIME_FUNCTIONS(F) \
	F(g_mime_, init) F(g_mime_, data_wrapper_new_with_stream) F(g_mime_, encoding_flush) \
	F(g_mime_, encoding_init_encode) F(g_mime_, encoding_outlen) F(g_mime_, multipart_add) \
	F(g_mime_, multipart_new_with_subtype) F(g_mime_, multipart_set_boundary) \
	F(g_mime_, object_set_content_id) F(g_mime_, object_set_content_type_parameter) \
	F(g_mime_, object_set_disposition) F(g_mime_, object_set_content_disposition_parameter) \
	F(g_mime_, object_write_to_stream) F(g_mime_, part_new_with_type) \
	F(g_mime_, part_set_content) F(g_mime_, part_set_content_encoding) \
	F(g_mime_, stream_mem_new_with_byte_array) F(g_mime_, stream_null_new) \
	F(g_, byte_array_sized_new) F(g_, object_unref) F(g_, object_weak_ref)

static LIBRARY_TABLE(mime_functions, MIME_FUNCTIONS) mime;

static void wipe(void *array, GObject *stream)
{
	const GByteArray *bytes = array;

	(void)stream;
	mem_wipe(bytes->data, bytes->len);
}

/* The stream owns the array, and wipes it when it is released. The array must never grow. */
static GMimeStream *wiped_stream(GByteArray *bytes)
{
	GMimeStream *stream = mime.stream_mem_new_with_byte_array(bytes);

	mime.object_weak_ref((GObject *)stream, wipe, bytes);
	return stream;
}

/* GMime's filters would leave copies in freed memory. So the content is encoded beforehand, and is
 * then passed on as binary data, which no filter sees. */
static GMimeObject *part_new(const char *type, const char *subtype, GMimeContentEncoding how,
                             const void *content, size_t len)
{
	GMimePart *part = mime.part_new_with_type(type, subtype);
	GMimeEncoding encoder;

	mime.encoding_init_encode(&encoder, how);
	GByteArray *encoded = mime.byte_array_sized_new((guint)mime.encoding_outlen(&encoder, len));
	GMimeStream *stream = wiped_stream(encoded);
	GMimeDataWrapper *data =
		mime.data_wrapper_new_with_stream(stream, GMIME_CONTENT_ENCODING_BINARY);

	encoded->len = (guint)mime.encoding_flush(&encoder, content, len, (char *)encoded->data);
	if (strcmp(type, "text") == 0)
		mime.object_set_content_type_parameter(&part->parent_object, "charset", "utf-8");
	mime.part_set_content(part, data);
	mime.part_set_content_encoding(part, how);
	part->encoding = GMIME_CONTENT_ENCODING_BINARY;
	mime.object_unref(data);
	mime.object_unref(stream);
	return &part->parent_object;
}

static GMimeObject *text_new(const char *subtype, const char *text)
{
	return part_new("text", subtype, GMIME_CONTENT_ENCODING_QUOTEDPRINTABLE, text, strlen(text));
}

static GMimeObject *file_new(const char *type, const char *subtype, const struct mime_file *file,
                             const char *disposition, const char *name)
{
	GMimeObject *part =
		part_new(type, subtype, GMIME_CONTENT_ENCODING_BASE64, file->bytes, file->len);

	mime.object_set_disposition(part, disposition);
	mime.object_set_content_disposition_parameter(part, "filename", name);
	return part;
}

/* Takes over both parts. No encoded text contains "=_", so none can end a part. */
static GMimeObject *combine(const char *subtype, const char *boundary, GMimeObject *first,
                            GMimeObject *second)
{
	GMimeMultipart *both = mime.multipart_new_with_subtype(subtype);

	mime.multipart_set_boundary(both, boundary);
	mime.multipart_add(both, first);
	mime.multipart_add(both, second);
	mime.object_unref(first);
	mime.object_unref(second);
	return &both->parent_object;
}

static GMimeObject *html_new(const struct mime_body *body)
{
	GMimeObject *html = text_new("html", body->html), *logo;

	if (body->logo.name == NULL)
		return html;
	logo = file_new("image", "png", &body->logo, GMIME_DISPOSITION_INLINE, "logo.png");
	mime.object_set_content_id(logo, body->logo.name);
	html = combine("related", "=_related", html, logo);
	mime.object_set_content_type_parameter(html, "type", "text/html");
	return html;
}

void mime_write(struct writer *w, const struct mime_body *body)
{
	if (mime.handle == NULL) {
		LIBRARY_LOAD(mime, MIME_FUNCTIONS, "libgmime-3.0.so.0");
		mime.init();
	}
	GMimeObject *all = text_new("plain", body->text);

	if (body->html != NULL)
		all = combine("alternative", "=_kalpis", all, html_new(body));
	if (body->csv.name != NULL)
		all = combine("mixed", "=_mixed", all, file_new("text", "csv", &body->csv,
		              GMIME_DISPOSITION_ATTACHMENT, body->csv.name));
	GMimeStream *counter = mime.stream_null_new();
	GByteArray *bytes =
		mime.byte_array_sized_new((guint)mime.object_write_to_stream(all, NULL, counter));
	GMimeStream *stream = wiped_stream(bytes);

	(void)mime.object_write_to_stream(all, NULL, stream);   /* memory cannot fail */
	writer_bytes(w, bytes->data, bytes->len);
	mime.object_unref(stream);
	mime.object_unref(counter);
	mime.object_unref(all);
}
