/*
 * changes.c: finds the passages in which two texts differ.
 *
 * After a difference, the texts are taken to agree again at the nearest run of equal words. The
 * result is not always the shortest list of changes, but it is always complete.
 */
#include "tally-server/hosted/election/meeting/agenda/changes.h"

#include "common/desk/talk.h"
#include "common/text/bounded.h"
#include "tally-server/hosted/election/meeting/agenda/body.h"

#include <string.h>

#define SPACES " \n"
enum { EQUAL_WORDS = 3, SEARCHED_WORDS = 600, CONTEXT_BYTES = 40, OPENING_BYTES = 24 };

/* A passage of the old text, and what replaces it. Each word includes the spaces before it. */
struct change {
	const char *old, *old_end, *new, *new_end;
};

static const char *skip_word(const char *text)
{
	text += strspn(text, SPACES);
	return text + strcspn(text, SPACES);
}

static bool begin_alike(const char *a, const char *b, unsigned int words)
{
	for (; words > 0; words--, a = skip_word(a), b = skip_word(b))
		if (skip_word(a) - a != skip_word(b) - b || memcmp(a, b, (size_t)(skip_word(a) - a)) != 0)
			return false;
	return true;
}

/* Moves c to the next change. Returns false if there is none. */
static bool find_next(struct change *c)
{
	const char *old[SEARCHED_WORDS + 1] = { c->old_end }, *new[SEARCHED_WORDS + 1] = { c->new_end };

	if (strcmp(old[0], new[0]) == 0)
		return false;
	while (begin_alike(old[0], new[0], 1)) {
		old[0] = skip_word(old[0]);
		new[0] = skip_word(new[0]);
	}
	for (unsigned int skipped = 1; skipped <= SEARCHED_WORDS; skipped++) {
		old[skipped] = skip_word(old[skipped - 1]);
		new[skipped] = skip_word(new[skipped - 1]);
		for (unsigned int i = 0; i <= skipped; i++)
			if (begin_alike(old[i], new[skipped - i], EQUAL_WORDS)) {
				*c = (struct change){ old[0], old[i], new[0], new[skipped - i] };
				return true;
			}
	}
	*c = (struct change){ old[0], strchr(old[0], '\0'), new[0], strchr(new[0], '\0') };
	return true;
}

/* Appends len bytes, if they fit. */
static bool append(char out[static MEETING_BODY], const char *text, ptrdiff_t len)
{
	const size_t used = strlen(out);

	return bounded_printf(out + used, MEETING_BODY - used, "%.*s", (int)len, text);
}

/* Appends a line with a passage of `text` in brackets, and a few words on either side. It begins
 * with the first words of the paragraph, which tell similar clauses apart. */
static bool append_passage(char out[static MEETING_BODY], const char *label, const char *text,
                           const char *from, const char *to)
{
	const char *before, *after = to, *first = from == to ? to : from + strspn(from, SPACES);
	const char *paragraph = from, *opening_end;
	const size_t used = strlen(out);

	while (paragraph > text && paragraph[-1] != '\n')
		paragraph--;
	before = opening_end = paragraph;
	while (from - before > CONTEXT_BYTES)
		before = skip_word(before);
	while (opening_end < before && skip_word(opening_end) - paragraph <= OPENING_BYTES)
		opening_end = skip_word(opening_end);
	while (*after != '\0' && *after != '\n' && skip_word(after) - to <= CONTEXT_BYTES)
		after = skip_word(after);
	return bounded_printf(out + used, MEETING_BODY - used, "%s %.*s%s%.*s%s[%.*s]%.*s%s\n", label,
	                      (int)(opening_end - paragraph), paragraph,
	                      before > opening_end ? " …" : "", (int)(first - before), before,
	                      from == to && from > text ? " " : "", (int)(to - first), first,
	                      (int)(after - to), to, *after != '\0' ? " …" : "");
}

bool meeting_list_changes(char out[static MEETING_BODY], const char *old, const char *new)
{
	struct change c = { .old_end = old, .new_end = new };

	out[0] = '\0';
	while (find_next(&c))
		if (!append_passage(out, talk_word("Before:"), old, c.old, c.old_end) ||
		    !append_passage(out, talk_word("After:"), new, c.new, c.new_end) ||
		    !append(out, "\n", 1))
			return false;
	meeting_trim_body(out);
	return true;
}

bool meeting_merge_changes(char out[static MEETING_BODY], const char *base, const char *a,
                           const char *b)
{
	struct change c[2] = { { .old_end = base, .new_end = a }, { .old_end = base, .new_end = b } };
	bool has[2] = { find_next(&c[0]), find_next(&c[1]) };

	out[0] = '\0';
	while (has[0] || has[1]) {
		const unsigned int i = !has[0] || (has[1] && c[1].old < c[0].old);

		if ((has[1 - i] && c[1 - i].old <= c[i].old_end) || !append(out, base, c[i].old - base) ||
		    !append(out, c[i].new, c[i].new_end - c[i].new))
			return false;
		base = c[i].old_end;
		has[i] = find_next(&c[i]);
	}
	return append(out, base, (ptrdiff_t)strlen(base));
}
