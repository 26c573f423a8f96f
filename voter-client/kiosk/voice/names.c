/*
 * names.c: finds candidates' names that are spelt the same in every language, so that the voice of
 * the election's first language reads them.
 */
#include "voter-client/kiosk/voice/names.h"

#include "voter-client/kiosk/voice/aloud.h"

#include <string.h>

/* A contest with two options probably has answers, not names.  "No" is the same in English and
 * Spanish, but must be read in the voter's language. */
static bool has_names(const struct manifest_contest *c)
{
	return manifest_named(c) > 2;   /* options, without placeholders */
}

static bool is_untranslated(const struct manifest *m, const struct manifest_text *name)
{
	for (uint16_t i = 1; i < m->languages_len; i++)
		if (strcmp(name->in[i], name->in[0]) != 0)
			return false;
	return true;
}

/* The length of the longest proper name at the start of text, with the punctuation after it; 0 if
 * there is none. */
static size_t name_at(const struct manifest *m, const char *text, size_t len)
{
	size_t most = 0;

	for (uint16_t i = 0; i < m->contests_len; i++) {
		const struct manifest_contest *c = &m->contests[i];

		for (uint16_t k = 0; has_names(c) && k < manifest_named(c); k++) {
			const struct manifest_text *name = &c->options[k].name;
			size_t n = strlen(name->in[0]);

			if (n > most && n <= len && memcmp(text, name->in[0], n) == 0 &&
			    (n == len || !aloud_is_letter(text[n])) && is_untranslated(m, name))
				most = n;
		}
	}
	while (most > 0 && most < len && strchr(".,:;?!) ", text[most]) != NULL)
		most++;
	return most;
}

size_t names_run(const char **voice, const struct manifest *m, const char *language,
                 const char *text, size_t len)
{
	size_t at = 0, name;

	*voice = language;
	if (m->languages_len < 2 || strcmp(language, m->languages[0]) == 0)
		return len;
	while ((name = name_at(m, text + at, len - at)) > 0)
		at += name;
	if (at > 0) {
		*voice = m->languages[0];
		return at;
	}
	do
		at++;
	while (at < len && (aloud_is_letter(text[at - 1]) || name_at(m, text + at, len - at) == 0));
	return at;
}
