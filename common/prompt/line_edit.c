/*
 * line_edit.c: decodes the editing keys, and changes the line (line_edit.h).
 */
#include "common/prompt/line_edit.h"

#include "common/text/text.h"
#include "crypto/mem.h"

#include <string.h>

enum { ESCAPE = 0x1b };

enum key {
	KEY_NONE,
	KEY_LEFT,
	KEY_RIGHT,
	KEY_HOME,
	KEY_END,
	KEY_BACKSPACE,
	KEY_DELETE,
	KEY_ERASE_WORD,
	KEY_ERASE_BEFORE,
	KEY_ERASE_AFTER
};

static enum key key_of(const char *bytes)
{
	static const struct {
		const char *bytes;
		enum key key;
	} KEYS[] = {
		{ "\033[D", KEY_LEFT },       { "\033OD", KEY_LEFT },      { "\033[C", KEY_RIGHT },
		{ "\033OC", KEY_RIGHT },      { "\033[H", KEY_HOME },      { "\033OH", KEY_HOME },
		{ "\033[1~", KEY_HOME },      { "\033[7~", KEY_HOME },     { "\001", KEY_HOME },
		{ "\033[F", KEY_END },        { "\033OF", KEY_END },       { "\033[4~", KEY_END },
		{ "\033[8~", KEY_END },       { "\005", KEY_END },         { "\b", KEY_BACKSPACE },
		{ "\177", KEY_BACKSPACE },    { "\033[3~", KEY_DELETE },   { "\027", KEY_ERASE_WORD },
		{ "\025", KEY_ERASE_BEFORE }, { "\013", KEY_ERASE_AFTER },
	};

	for (size_t i = 0; i < sizeof(KEYS) / sizeof(KEYS[0]); i++)
		if (strcmp(KEYS[i].bytes, bytes) == 0)
			return KEYS[i].key;
	return KEY_NONE;
}

/* These two step over all that a reader sees as one character. */
static size_t offset_after(const char *text, size_t at)
{
	return at + text_next(text + at, strlen(text + at));
}

static size_t offset_before(const char *text, size_t end)
{
	size_t at = 0;

	for (size_t next; (next = offset_after(text, at)) < end && next > at;)
		at = next;
	return at;
}

static size_t word_before(const char *text, size_t at)
{
	while (at > 0 && text[at - 1] == ' ')
		at--;
	while (at > 0 && text[at - 1] != ' ')
		at--;
	return at;
}

static void erase(struct line_edit *e, size_t from, size_t to)
{
	memmove(e->text + from, e->text + to, strlen(e->text + to) + 1);
	e->cursor = from;
}

static void insert(struct line_edit *e, char byte)
{
	if (strlen(e->text) + 1 == sizeof(e->text))
		return;
	memmove(e->text + e->cursor + 1, e->text + e->cursor, strlen(e->text + e->cursor) + 1);
	e->text[e->cursor++] = byte;
}

static void obey(struct line_edit *e, enum key key)
{
	switch (key) {
	case KEY_NONE:
		break;
	case KEY_LEFT:
		e->cursor = offset_before(e->text, e->cursor);
		break;
	case KEY_RIGHT:
		e->cursor = offset_after(e->text, e->cursor);
		break;
	case KEY_HOME:
		e->cursor = 0;
		break;
	case KEY_END:
		e->cursor = strlen(e->text);
		break;
	case KEY_BACKSPACE:
		erase(e, offset_before(e->text, e->cursor), e->cursor);
		break;
	case KEY_DELETE:
		erase(e, e->cursor, offset_after(e->text, e->cursor));
		break;
	case KEY_ERASE_WORD:
		erase(e, word_before(e->text, e->cursor), e->cursor);
		break;
	case KEY_ERASE_BEFORE:
		erase(e, 0, e->cursor);
		break;
	case KEY_ERASE_AFTER:
		erase(e, e->cursor, strlen(e->text));
		break;
	}
}

void line_edit_end(struct line_edit *e)
{
	for (const char *c = e->sequence; *c != '\0'; c++)
		insert(e, *c);
	memset(e->sequence, 0, sizeof(e->sequence));
}

/* A sequence is Escape, "[" or "O", any parameters, and a final letter.  The kernel's console sends
 * "[[" and a letter for F1 to F5. */
void line_edit_add(struct line_edit *e, char byte)
{
	const size_t len = strlen(e->sequence);
	const bool is_final = len > 1 && byte >= '@' && byte <= '~' && !(len == 2 && byte == '[');
	const bool continues = len == 1 ? byte == '[' || byte == 'O' :
	                                  len > 1 && byte >= ' ' && byte <= '~' &&
	                                      len + 1 < sizeof(e->sequence);
	const enum key key = key_of((const char[]){ byte, '\0' });

	if (continues) {
		e->sequence[len] = byte;
		if (is_final) {
			obey(e, key_of(e->sequence));
			memset(e->sequence, 0, sizeof(e->sequence));
		}
		return;
	}
	line_edit_end(e);
	if (byte == ESCAPE)
		e->sequence[0] = byte;
	else if (key != KEY_NONE)
		obey(e, key);
	else if (byte != '\0')
		insert(e, byte);
}

void line_edit_apply(char line[static TALK_LINE])
{
	struct line_edit e = { .cursor = 0 };

	for (const char *c = line; *c != '\0' && *c != '\n'; c++)
		line_edit_add(&e, *c);
	line_edit_end(&e);
	memcpy(line, e.text, sizeof(e.text));
	mem_wipe(&e, sizeof(e)); /* people type their secret words at the wrong prompt */
}
