/*
 * body.c: validates, edits, compares and shows a question's text, and puts it on the ballot.
 */
#include "tally-server/hosted/election/meeting/agenda/body.h"

#include "common/desk/talk.h"
#include "common/text/bounded.h"
#include "common/text/clean.h"
#include "common/text/text.h"
#include "tally-server/hosted/election/meeting/logic/chair.h"

#include <string.h>

enum { ALL_BODIES_BYTES = 400000 };

bool meeting_append_line(char body[static MEETING_BODY], const char *line)
{
	size_t len = strlen(body);

	if (len + (len > 0) + strlen(line) >= MEETING_BODY)
		return false;
	if (len > 0)
		body[len++] = '\n';
	memcpy(body + len, line, strlen(line) + 1);
	return true;
}

static enum status refuse_length(struct fault *fault)
{
	return chair_refuse(fault, "This text is too long. There is room for %d bytes, which is about "
	                    "3,000 words.", MEETING_BODY - 1);
}

enum status meeting_add_body_line(char body[static MEETING_BODY], const char *line,
                                  struct fault *fault)
{
	char quote[CLEAN_QUOTE_BYTES];

	if (text_flaw(line, strlen(line), NULL) == TEXT_FINE)
		return meeting_append_line(body, line) ? ST_OK : refuse_length(fault);
	return chair_refuse(fault, "A character cannot be shown. Type this passage again instead of "
	                    "pasting it: \"%s\"", clean_quote(quote, line) > 0 ? quote : line);
}

void meeting_trim_body(char body[static MEETING_BODY])
{
	for (size_t len = strlen(body); len > 0 && body[len - 1] == '\n'; len--)
		body[len - 1] = '\0';
}

enum status meeting_set_body(char body[static MEETING_BODY], const char *text, struct fault *fault)
{
	char given[MEETING_BODY], checked[MEETING_BODY] = "", *at = given;

	if (!bounded_printf(given, MEETING_BODY, "%s", text))
		return refuse_length(fault);
	for (const char *line; (line = strsep(&at, "\n")) != NULL;)
		if (meeting_add_body_line(checked, line, fault) != ST_OK)
			return ST_AGAIN;
	meeting_trim_body(memcpy(body, checked, MEETING_BODY));
	return ST_OK;
}

enum status meeting_replace_passage(char body[static MEETING_BODY], const char *old,
                                    const char *new, struct fault *fault)
{
	const char *at = strstr(body, old);
	char text[MEETING_BODY];

	if (at == NULL)
		return chair_refuse(fault, "The text does not contain these words.");
	if (strstr(at + 1, old) != NULL)
		return chair_refuse(fault, "These words occur more than once. Add some of those around "
		                    "them.");
	if (!bounded_printf(text, MEETING_BODY, "%.*s%s%s", (int)(at - body), body, new,
	                    at + strlen(old)))
		return refuse_length(fault);
	return meeting_set_body(body, text, fault);
}

enum status meeting_check_body_room(const struct meeting *h, const struct meeting_question *q,
                                    struct fault *fault)
{
	size_t len = strlen(q->rules.body) + strlen(q->new_body);

	for (const struct meeting_question *v = h->question; v < h->question + h->questions; v++)
		if (v != q && v->state <= MEETING_OPEN)
			len += strlen(v->rules.body) + strlen(v->new_body);
	if (len > ALL_BODIES_BYTES)
		return chair_refuse(fault, "The texts of the waiting questions are too long together. "
		                    "Shorten one, or add this one after the next vote.");
	return ST_OK;
}

void meeting_show_body(const char *body)
{
	size_t take, skip;

	for (size_t left = strlen(body); left > 0; body += take + skip, left -= take + skip) {
		text_wrap(body, left, 66, &take, &skip);
		chair_say(TALK_LIST, "    %.*s", (int)take, body);
	}
}

bool meeting_has_long_text(const struct meeting_question *q)
{
	return strlen(q->rules.body) >= MEETING_TEXT || strchr(q->rules.body, '\n') != NULL ||
	       (q->amends != 0 && q->rules.body[0] != '\0');
}

/* An amendment's ballot has its changes and, if both fit, the whole amended text. */
const char *meeting_ballot_body(char text[static MANIFEST_LONG_TEXT_BYTES + 1],
                                const struct meeting_question *q)
{
	const char *quoted = q->rules.details[0].description, *body = q->rules.body;
	const size_t size = MANIFEST_LONG_TEXT_BYTES + 1;
	const size_t len = (size_t)snprintf(text, size, "%s%s%s", quoted,
	                                    quoted[0] != '\0' && body[0] != '\0' ? "\n\n" : "", body);

	if (len > 0 && q->new_body[0] != '\0' &&
	    !bounded_printf(text + len, size - len, "\n\n%s\n\n%s",
	                    talk_word("With this amendment, the whole text reads:"), q->new_body))
		text[len] = '\0';
	return text;
}

/* --- comparing and merging versions, word by word --------------------------------------------- */

/* After a difference, the texts are taken to agree again at the nearest run of equal words. The
 * result is not always the shortest list of changes, but it is always complete. */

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
