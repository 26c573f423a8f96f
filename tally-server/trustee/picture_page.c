/*
 * picture_page.c: matches the downloaded pictures to the manifest's hashes (docs/spec/remote.md
 * 5.3). It never decodes one.
 */
#include "tally-server/trustee/trustee.h"

#include "common/base/file.h"
#include "common/base/reader.h"
#include "common/desk/talk.h"
#include "common/office/brand.h"
#include "common/office/trustee_tasks.h"
#include "crypto/base64.h"
#include "crypto/hash.h"

#include <stdlib.h>
#include <string.h>

enum { PHOTOGRAPH_BYTES = 32 << 10 };

static bool has_photographs(const struct manifest_contest *c)
{
	for (uint16_t i = 0; i < c->options_len; i++)
		if (c->options[i].picture != NULL)
			return true;
	return false;
}

/* The caller frees the result. A missing file counts as empty. */
static uint8_t *read_download(size_t *len, const char *folder, const char *name)
{
	char path[LIMIT_PATH_BYTES];
	uint8_t *bytes;

	if (file_join(path, sizeof(path), folder, name) == ST_OK &&
	    file_read(path, &bytes, len, TASKS_PICTURES_BYTES) == ST_OK)
		return bytes;
	*len = 0;
	return NULL;
}

static void put_heading(FILE *f, int level, const char *text)
{
	(void)fprintf(f, "<h%d dir=\"auto\">", level);
	for (; *text != '\0'; text++)
		(void)fprintf(f, *text == '<' || *text == '&' ? "&#%d;" : "%c", *text);
	(void)fprintf(f, "</h%d>\n", level);
}

static bool put_logo(FILE *f, const struct manifest *m, const char *folder)
{
	struct brand brand;
	size_t len;
	uint8_t *bytes = read_download(&len, folder, TASKS_BRAND);
	const bool is_signed = len > 0 && brand_decode(&brand, bytes, len) == ST_OK &&
	                       brand.logo_len > 0 && brand_matches(&brand, m);

	if (is_signed)
		brand_put_logo(f, &brand);
	free(bytes);
	return is_signed;
}

static bool put_next_photograph(FILE *f, struct reader *r, const uint8_t *hash)
{
	char text[BASE64_CHARS(PHOTOGRAPH_BYTES)];
	uint8_t digest[HASH256_BYTES];
	const uint8_t *bytes;
	size_t len;

	if (reader_vec32(r, &bytes, &len, PHOTOGRAPH_BYTES) != ST_OK)
		return false;
	hash256(digest, bytes, len);
	base64_encode(text, bytes, len);
	return memcmp(digest, hash, sizeof(digest)) == 0 &&
	       fprintf(f, "<img alt=\"\" src=\"data:image/jpeg;base64,%s\">\n", text) > 0;
}

/* Returns whether the page has every picture. The photographs come in the manifest's order. */
static bool put_page(FILE *f, const struct manifest *m, const char *folder)
{
	size_t len;
	uint8_t *bytes = read_download(&len, folder, TASKS_PHOTOGRAPHS);
	struct reader r;
	bool is_whole;

	reader_init(&r, bytes != NULL ? bytes : (const uint8_t *)"", len);
	(void)fputs("<!doctype html>\n<meta charset=\"utf-8\">\n", f);
	is_whole = m->logo == NULL || put_logo(f, m, folder);
	put_heading(f, 1, m->title.in[0]);
	for (const struct manifest_contest *c = m->contests; c < m->contests + m->contests_len; c++) {
		if (!has_photographs(c))
			continue;
		put_heading(f, 2, c->title.in[0]);
		for (uint16_t i = 0; is_whole && i < c->options_len; i++) {
			const uint8_t *hash = c->options[i].picture;

			(void)fputs("<hr>", f);
			put_heading(f, 3, c->options[i].name.in[0]);
			is_whole = hash == NULL || put_next_photograph(f, &r, hash);
		}
	}
	free(bytes);
	return is_whole;
}

static bool save_page(const char *path, const struct manifest *m, const char *folder)
{
	char *text = NULL;
	size_t len;
	FILE *f = open_memstream(&text, &len);
	const bool is_whole = f != NULL && put_page(f, m, folder);
	const bool is_saved = f != NULL && fclose(f) == 0 && is_whole &&
	                      file_write(path, text, len, FILE_REPLACE, FILE_PRIVATE) == ST_OK;

	free(text);
	return is_saved;
}

enum status picture_page_offer(const struct manifest *m, const char *folder, struct fault *fault)
{
	char path[LIMIT_PATH_BYTES];
	bool has_pictures = m->logo != NULL;

	for (uint16_t i = 0; i < m->contests_len; i++)
		has_pictures = has_pictures || has_photographs(&m->contests[i]);
	if (!has_pictures)
		return ST_OK;
	if (file_join(path, sizeof(path), folder, TASKS_PICTURE_PAGE) != ST_OK ||
	    !save_page(path, m, folder)) {
		(void)fault_set(fault, ST_DENIED, "the pictures that you would sign cannot be shown");
		fault_next(fault, "Try again. If this lasts, tell the server's operator.");
		return ST_DENIED;
	}
	talk_say(TALK_NEXT, "You also sign the pictures. To see them, open this file in a browser:");
	printf("%s\n", path);
	return ST_OK;
}
