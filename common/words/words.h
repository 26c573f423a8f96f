/*
 * words.h: translates the programs' messages.
 *
 * The English text in the source is the key.  Each language has a GNU gettext catalogue,
 * LANGUAGE.po in this folder (how-to.md says how to add one).  Every call names its language by a
 * tag such as "fr" or "de-CH", so one process can use several at once, whatever locales are
 * installed.
 *
 * Invariant: a lookup never fails; it falls back to English.  Returned texts are UTF-8 and stay
 * valid for the life of the process.
 */
#ifndef KALPIS_WORDS_WORDS_H
#define KALPIS_WORDS_WORDS_H

#include "crypto/status.h"

#include <stdbool.h>
#include <stddef.h>

/*
 * Finds and loads all catalogues, without changing the process's locale.  Call it before starting
 * threads and before sandbox_folders.  Returns ST_NOT_FOUND if the folder of catalogues is not
 * found; everything is then in English.
 */
enum status words_start(void);

/* Is this language available?  English always is, and "de-CH" is if "de" is. */
bool words_has(const char *language);
/* Returns the tag of the available language with this index, where English is 0, or NULL if the
 * index is past the last language. */
const char *words_language(size_t index);
/* Returns a language's name for itself, such as "Français", or its tag if it is not available. */
const char *words_name(const char *language);

/* Returns the user's language from LC_ALL, LC_MESSAGES or LANG, or "en" if none is set. */
const char *words_locale(void);

/* Returns the available language closest to the user's: "fr" for "fr-BE", or else "en". */
const char *words_user_language(void);

/* Calls words_start, and has error messages translated into the user's language from now on. */
void words_use_locale(void);

/* Translates text.  So that xgettext finds it, pass a literal, or mark the literal with WORDS(). */
__attribute__((format_arg(2)))
const char *words_in(const char *language, const char *text);
/* Does the translation into languages[at] differ from those into all earlier languages?  Languages
 * without a catalogue all give the English text. */
bool words_are_distinct(const char *const languages[], size_t at, const char *text);
/* Returns the translated plural form for n: words_count(l, "%u name", "%u names", n). */
__attribute__((format_arg(2), format_arg(3)))
const char *words_count(const char *language, const char *one, const char *many, unsigned long n);

#endif
