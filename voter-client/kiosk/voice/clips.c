/*
 * clips.c: finds the longest recording that matches the start of a text.
 */
#include "voter-client/kiosk/voice/clips.h"

#include "common/base/alloc.h"
#include "common/base/file.h"
#include "voter-client/kiosk/voice/aloud.h"

#include <stdlib.h>
#include <string.h>

struct clips {
	const struct manifest *m;
	char folder[LIMIT_LANGUAGES][LIMIT_PATH_BYTES];
	struct file_names names[LIMIT_LANGUAGES];
};

static const char SUFFIX[] = ".wav";

enum status clips_open(struct clips **out, const char *folder, const struct manifest *m)
{
	struct clips *c;
	enum status st = ST_OK;

	*out = NULL;
	if (!file_is_folder(folder))
		return ST_NOT_FOUND;
	if ((c = alloc_zero(1, sizeof(*c))) == NULL)
		return ST_NO_MEMORY;
	c->m = m;
	for (uint16_t i = 0; i < m->languages_len && st == ST_OK; i++) {
		st = file_join(c->folder[i], sizeof(c->folder[i]), folder, m->languages[i]);
		if (st == ST_OK && file_is_folder(c->folder[i]))
			st = file_list(&c->names[i], c->folder[i], CLIPS_MAX);
	}
	if (st != ST_OK) {
		clips_free(c);
		return st;
	}
	*out = c;
	return ST_OK;
}

void clips_free(struct clips *c)
{
	if (c == NULL)
		return;
	for (size_t i = 0; i < LIMIT_LANGUAGES; i++)
		file_names_free(&c->names[i]);
	free(c);
}

/* --- the texts of the election --------------------------------------------------------------- */

typedef void text_fn(void *ctx, const struct manifest_text *text);

static void each_text(const struct manifest *m, text_fn *call, void *ctx)
{
	call(ctx, &m->title);
	for (uint16_t i = 0; i < m->units_len; i++)
		call(ctx, &m->units[i].name);
	for (uint16_t i = 0; i < m->contests_len; i++) {
		call(ctx, &m->contests[i].title);
		/* manifest_named counts the options, without placeholder candidates. */
		for (uint16_t k = 0; k < manifest_named(&m->contests[i]); k++)
			call(ctx, &m->contests[i].options[k].name);
	}
}

struct beginning {
	const char *text;
	size_t len;
	uint16_t language;
	const char *whole;       /* a manifest text with this prefix; or NULL */
	bool is_shared;
};

static void compare(void *ctx, const struct manifest_text *text)
{
	struct beginning *b = ctx;
	const char *other = text->in[b->language];

	if (strncmp(other, b->text, b->len) != 0)
		return;
	b->is_shared = b->is_shared || (b->whole != NULL && strcmp(b->whole, other) != 0);
	b->whole = other;
}

/*
 * For a recording whose file name is a truncated text, returns how many bytes of `text` it covers.
 * If the prefix belongs to one manifest text, that is its length, since a choice may follow it.  If
 * it belongs to several, it is ambiguous, and the result is 0.  If to none, it covers all of
 * `text`.
 */
static size_t covered_by_prefix(const struct clips *c, uint16_t language, const char *text,
                                size_t len)
{
	struct beginning b = { .text = text, .len = len, .language = language };

	each_text(c->m, compare, &b);
	if (b.whole == NULL)
		return strlen(text);
	len = strlen(b.whole);
	return b.is_shared || strncmp(b.whole, text, len) != 0 ? 0 : len;
}

/* --- matching --------------------------------------------------------------------------------- */

/* How many bytes at the start of text this file covers; 0 if it does not match. */
static size_t covered(const struct clips *c, uint16_t language, const char *file, const char *text)
{
	size_t len = strlen(file), i = 0;

	if (len < sizeof(SUFFIX) || strcmp(file + len - (sizeof(SUFFIX) - 1), SUFFIX) != 0)
		return 0;
	len -= sizeof(SUFFIX) - 1;
	while (i < len && text[i] != '\0' && (text[i] == '/' ? '-' : text[i]) == file[i])
		i++;
	if (i < len)
		return 0;
	/* The name of a long text's file is truncated at a character boundary. */
	if (len > CLIPS_NAME_BYTES - 4)
		return covered_by_prefix(c, language, text, len);
	return aloud_is_letter(text[i]) ? 0 : i;
}

/* Finds the longest recording that matches the start of text, and returns the length that it
 * covers. */
static size_t best(const struct clips *c, uint16_t language, const char *text, const char **file)
{
	const struct file_names *names = &c->names[language];
	size_t most = 0;

	for (size_t i = 0; i < names->count; i++) {
		size_t len = covered(c, language, names->name[i], text);

		if (len > most) {
			most = len;
			*file = names->name[i];
		}
	}
	return most;
}

struct clips_piece clips_next(const struct clips *c, uint16_t language, const char *text)
{
	struct clips_piece piece = { .text = text };
	const char *file = NULL;
	size_t len;

	if (c == NULL || c->names[language].count == 0)
		return (struct clips_piece){ .text = text, .len = strlen(text) };
	if ((len = best(c, language, text, &file)) > 0)
		return (struct clips_piece){ .text = text, .len = len, .file = file };
	/* The piece to synthesise ends at the next word that has a recording. */
	do
		piece.len++;
	while (text[piece.len] != '\0' &&
	       (aloud_is_letter(text[piece.len - 1]) ||
	        best(c, language, text + piece.len, &file) == 0));
	return piece;
}

enum status clips_path(const struct clips *c, uint16_t language, const char *file, char *out,
                       size_t out_size)
{
	return file_join(out, out_size, c->folder[language], file);
}

/* --- what is missing ------------------------------------------------------------------------- */

struct missing {
	const struct clips *c;
	void (*tell)(void *ctx, const char *language, const char *text);
	void *ctx;
	size_t count;
};

static void count_missing(void *ctx, const struct manifest_text *text)
{
	struct missing *search = ctx;
	const struct manifest *m = search->c->m;

	for (uint16_t i = 0; i < m->languages_len; i++) {
		const char *file = NULL;

		if (best(search->c, i, text->in[i], &file) == strlen(text->in[i]))
			continue;
		search->count++;
		if (search->tell != NULL)
			search->tell(search->ctx, m->languages[i], text->in[i]);
	}
}

size_t clips_missing(const struct clips *c,
                     void (*tell)(void *ctx, const char *language, const char *text), void *ctx)
{
	struct missing search = { .c = c, .tell = tell, .ctx = ctx };

	each_text(c->m, count_missing, &search);
	return search.count;
}
