/*
 * redline.c: reads one mark of a deletion or an insertion.
 */
#include "common/text/redline.h"

#include <string.h>

/* These are not taken from the catalogues, because signed texts outlive a translation. */
static const char *const DELETED[] = { "[deleted", "[gestrichen", "[suprimido", "[supprimé", NULL };
static const char *const INSERTED[] = { "[added", "[eingefügt", "[añadido", "[ajouté",
	"[underlined", "[unterstrichen", "[subrayado", "[souligné", NULL };
static const char *const COLONS[] = { ": ", " : ", "\u00a0: ", "\u202f: ", NULL };

static size_t prefix_len(const char *text, const char *const *prefixes)
{
	for (; *prefixes != NULL; prefixes++)
		if (strncmp(text, *prefixes, strlen(*prefixes)) == 0)
			return strlen(*prefixes);
	return 0;
}

bool redline_at(struct redline *out, const char *text)
{
	size_t at;

	if (text[0] != '[')
		return false;
	out->is_deleted = prefix_len(text, DELETED) > 0;
	at = prefix_len(text, out->is_deleted ? DELETED : INSERTED);
	out->words = at + prefix_len(text + at, COLONS);
	if (out->words == at)
		return false;
	for (at = out->words;; at++) {
		at += strcspn(text + at, "[]\n");
		if (text[at] != '[')
			break;
		at += 1 + strcspn(text + at + 1, "[]\n");
		if (text[at] != ']')
			return false;
	}
	out->end = at;
	return text[at] == ']' && at > out->words;
}
