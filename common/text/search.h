/*
 * search.h: finds names as people type them on any keyboard: "lukasz" for Łukasz, "oneill" for
 * O'Neill, and "muller" or "mueller" for Müller. The console's search.ts follows the same rule.
 *
 * Invariant: this is used only to look people up. Nothing that is signed or stored depends on it.
 */
#ifndef KALPIS_TEXT_SEARCH_H
#define KALPIS_TEXT_SEARCH_H

#include "common/text/fold.h"

/* Two texts match if their search keys match in at least one of these forms. */
enum search_form {
	SEARCH_SHORT,   /* ü is u, and apostrophes are dropped */
	SEARCH_LONG,    /* ü is ue, and apostrophes are kept */
	SEARCH_FORMS
};

/* Like fold_words, but also transliterates, and drops Arabic and Hebrew vowel marks. */
void search_words(char out[static FOLD_BYTES], const char *text, enum search_form form);
bool search_contains(const char *text, const char *typed);
bool search_is_same(const char *text, const char *typed);   /* equal keys in either form */
/* Returns three upper-case spellings of a lower-case letter such as ø, of which the later ones may
 * be NULL. Returns NULL if it is enough to remove the letter's accent. */
const char *const *search_spellings(uint32_t letter);

#endif
