/*
 * session_code.c: editing and checking a typed code (session.h).
 *
 * Hyphens and spaces are dropped.  A wrong code stays in the field: the next character replaces the
 * wrong one, and Backspace deletes it.  After a deletion, characters are inserted until the code is
 * complete again.
 *
 * Invariant: caret <= typed_len <= SESSION_TYPED_MAX.
 */
#include "voter-client/kiosk/session/session_impl.h"

#include "crypto/mem.h"

#include <string.h>

static const char KALPIS_CHARS[] = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
static const char BELENIOS_CHARS[] = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";

enum { BELENIOS_CODE_CHARS = 15 };

static bool asks_belenios(const struct session *s)
{
	/* OVER_PROOF asks for the end of the card's code, to claim an abandoned ballot. */
	return session_is_belenios(s) && (s->at == AT_CREDENTIAL || s->over == OVER_PROOF);
}

const char *session_alphabet(const struct session *s)
{
	return asks_belenios(s) ? BELENIOS_CHARS : KALPIS_CHARS;
}

/* The length of a whole code, even on the screen that asks only for its last characters. */
static size_t whole_len(const struct session *s)
{
	if (session_is_checking(s))
		return SECOND_DEVICE_CODE_CHARS;
	return asks_belenios(s) ? (size_t)BELENIOS_CODE_CHARS : (size_t)CREDENTIAL_CODE_CHARS;
}

size_t session_code_len(const struct session *s)
{
	return s->over == OVER_PROOF ? (size_t)SESSION_PROOF_CHARS : whole_len(s);
}

bool session_is_typing(const struct session *s)
{
	if (s->over == OVER_STAFF)   /* over: the overlay */
		return s->c.staff->is_typing(s->c.staff->ctx);
	return s->over == OVER_PROOF ||
	       (s->over == OVER_NONE && (s->at == AT_CREDENTIAL || s->at == AT_OLD_SLIP));
}

static void forget_keys(struct session *s)
{
	mem_wipe(s->keys, sizeof(s->keys));
	s->keys_len = 0;
	s->may_erase = false;
}

void session_forget_typed(struct session *s)
{
	forget_keys(s);
	mem_wipe(s->typed, sizeof(s->typed));
	s->typed_len = 0;
	s->caret = 0;
	s->has_gap = false;
	s->wrong_at = 0;
}

/* Maps lower case to upper case, O to 0, and I and L to 1.  Belenios codes are left unchanged. */
/* A character's canonical form: upper case, with digits for the letters that resemble them. */
static char normal_char(const struct session *s, char c)
{
	if (asks_belenios(s))
		return c;
	if (c >= 'a' && c <= 'z')
		c = (char)(c - 'a' + 'A');
	if (c == 'O')
		return '0';
	return c == 'I' || c == 'L' ? '1' : c;
}

/* Keeps the most recent raw key presses, so that a scanned code is found even after other input. */
static void keep_key(struct session *s, uint32_t c)
{
	if (s->keys_len == sizeof(s->keys))
		memmove(s->keys, s->keys + 1, --s->keys_len);
	s->keys[s->keys_len++] = (char)c;
}

void session_type_char(struct session *s, uint32_t c)
{
	if (!session_is_typing(s))
		return;
	keep_key(s, c);
	s->may_erase = false;
	if (c <= ' ' || c > '~' || c == '-' || s->caret >= SESSION_TYPED_MAX)
		return;
	if (s->has_gap && s->caret < s->typed_len && s->typed_len < session_code_len(s)) {
		memmove(s->typed + s->caret + 1, s->typed + s->caret, s->typed_len - s->caret);
		s->typed_len++;
	}
	s->typed[s->caret++] = normal_char(s, (char)c);
	if (s->caret > s->typed_len)
		s->typed_len = s->caret;
	s->typed[s->typed_len] = '\0';
	/* After a correction, the caret returns to the end. */
	if (s->wrong_at != 0)
		s->caret = s->typed_len;
	s->wrong_at = 0;
}

void session_erase_char(struct session *s)
{
	bool is_on_wrong = s->wrong_at == s->caret + 1;

	if (!session_is_typing(s) || (s->caret == 0 && !is_on_wrong))
		return;
	forget_keys(s);
	if (!is_on_wrong)
		s->caret--;
	memmove(s->typed + s->caret, s->typed + s->caret + 1, s->typed_len - s->caret);
	s->typed_len--;
	s->has_gap = true;
	s->wrong_at = 0;
}

size_t session_shortcut_presses(const struct session *s, const char *keys)
{
	return s->c.starts_with_code && s->at == AT_CREDENTIAL && s->over == OVER_NONE &&
	               !s->has_keyboard && strspn(s->typed, keys) == s->typed_len ?
	           s->typed_len :
	           0;
}

bool session_is_shortcut(const struct session *s, const char *keys, char c)
{
	return c != '\0' && strchr(keys, c) != NULL && session_shortcut_presses(s, keys) == 2;
}

void session_drop_shortcut(struct session *s)
{
	mem_wipe(s->typed, sizeof(s->typed));
	s->typed_len = s->caret = 0;
}

bool session_has_whole_code(const struct session *s)
{
	struct credential_code code;
	size_t wrong_at;
	const bool is_whole = s->at == AT_CREDENTIAL && s->over == OVER_NONE &&
	                      s->typed_len == CREDENTIAL_CODE_CHARS &&
	                      credential_code_parse(&code, &wrong_at, s->typed, s->typed_len) == ST_OK;

	mem_wipe(&code, sizeof(code));
	return is_whole;
}

/* The position, from 1, of the first character outside the alphabet; 0 if there is none. */
static size_t bad_character_at(const struct session *s)
{
	for (size_t i = 0; i < s->typed_len; i++)
		if (strchr(session_alphabet(s), s->typed[i]) == NULL)
			return i + 1;
	return 0;
}

static bool refuse(struct session *s, enum session_notice notice, size_t at, size_t number)
{
	forget_keys(s);
	s->wrong_at = at;
	s->has_gap = false;
	s->caret = at != 0 ? at - 1 : s->typed_len;
	s->focus = 0;
	(void)session_say(s, notice, (uint32_t)number);
	return false;
}

/* The secret code on a slip has the Kalpis format even in a Belenios election. */
/* Parses a code of the expected kind into s->code or s->belenios_code. On failure *wrong_at is the
 * position of the wrong character, from 1, or 0 if it cannot be located. */
static enum status parse_code(struct session *s, const char *text, size_t len, size_t *wrong_at)
{
	*wrong_at = 0;
	if (session_is_checking(s))
		return second_device_parse_code(&s->code, wrong_at, text, len);
	return asks_belenios(s) ? belenios_code_parse(s->belenios_code, text, len) :
	                          credential_code_parse(&s->code, wrong_at, text, len);
}

/* Recovers a scanned code when the scanner and the kiosk use different keyboard layouts. A barcode
 * scanner sends key presses, which the kiosk maps to characters. If their layouts differ, Z may
 * arrive as Y, or 1 as "&". Only the latest keys are used, so earlier input does not matter. */

enum { KEYS = 41, LAYOUTS = 3 };

/* US, German and French layouts in Latin-1: the same physical keys, without and with Shift. */
static const char LAYOUT[LAYOUTS][2][KEYS + 1] = {
	{ "1234567890-qwertyuiopasdfghjkl;zxcvbnm,./", "!@#$%^&*()_QWERTYUIOPASDFGHJKL:ZXCVBNM<>?" },
	{ "1234567890\xdfqwertzuiopasdfghjkl\xf6yxcvbnm,.-", "!\"\xa7$%&/"
	                                                     "()=?QWERTZUIOPASDFGHJKL\xd6YXCVBNM;:_" },
	{ "&\xe9\"'(-\xe8_\xe7\xe0)azertyuiopqsdfghjklmwxcvbn,;:!", "1234567890\xb0"
	                                                            "AZERTYUIOPQSDFGHJKLMWXCVBN?./"
	                                                            "\xa7" },
};

/* Returns the next key in Latin-1.  A key outside ASCII arrives as two bytes of UTF-8. */
static char next_key(const struct session *s, size_t *i)
{
	unsigned char c = (unsigned char)s->keys[(*i)++];

	if ((c == 0xc2 || c == 0xc3) && *i < s->keys_len)
		c = (unsigned char)(s->keys[(*i)++] + (c == 0xc3 ? 0x40 : 0));
	return (char)c;
}

/* The character that the scanner sent, given that the kiosk received c. */
static char meant(char c, size_t machine, size_t scanner)
{
	for (size_t shift = 0; shift < 2; shift++) {
		const char *at = memchr(LAYOUT[machine][shift], c, KEYS);

		if (at != NULL)
			return LAYOUT[scanner][shift][at - LAYOUT[machine][shift]];
	}
	return c;
}

static bool try_pair(struct session *s, size_t machine, size_t scanner)
{
	size_t len = 0, whole = whole_len(s), wrong_at;
	char text[sizeof(s->keys)];
	const char *code;
	bool is_code;

	for (size_t i = 0; i < s->keys_len;) {
		char c = meant(next_key(s, &i), machine, scanner);

		if (c != '-' && c != ' ')
			text[len++] = c;
	}
	code = text + (len > whole ? len - whole : 0);
	is_code = len >= whole && parse_code(s, code, whole, &wrong_at) == ST_OK;
	if (is_code) {
		for (size_t i = 0; i < whole; i++)
			s->typed[i] = normal_char(s, code[i]);
		s->typed[whole] = '\0';
		s->typed_len = s->caret = whole;
	}
	mem_wipe(text, sizeof(text));
	return is_code;
}

/* Tries to decode the latest key presses as a whole code, under each pair of keyboard layouts of
 * the scanner and the kiosk. On success, the code replaces the typed text. */
static bool try_layouts(struct session *s)
{
	for (size_t machine = 0; machine < LAYOUTS; machine++)
		for (size_t scanner = 0; scanner < LAYOUTS; scanner++)
			if (try_pair(s, machine, scanner))
				return true;
	return false;
}

bool session_read_code(struct session *s)
{
	size_t bad_at = bad_character_at(s), wrong_at = 0;
	enum status st = ST_FORMAT;

	if (bad_at == 0 && s->typed_len == session_code_len(s))
		st = parse_code(s, s->typed, s->typed_len, &wrong_at);
	if (st != ST_OK && try_layouts(s))
		st = ST_OK;
	if (st != ST_OK && bad_at != 0)
		return refuse(s, NOTICE_CODE_STRANGE, bad_at, bad_at);
	if (st != ST_OK && s->typed_len != session_code_len(s))
		return refuse(s, NOTICE_CODE_SHORT, 0, s->typed_len);
	if (st != ST_OK)
		return refuse(s, NOTICE_CODE_WRONG, wrong_at, wrong_at);
	if (s->at == AT_CREDENTIAL)
		memcpy(s->proof, s->typed + s->typed_len - SESSION_PROOF_CHARS, SESSION_PROOF_CHARS);
	session_forget_typed(s);
	return true;
}

/* Only the code's last characters are compared, so scanning the card or typing the whole code also
 * works. */
bool session_read_proof(struct session *s)
{
	bool is_same = (try_layouts(s) || s->typed_len >= SESSION_PROOF_CHARS) &&
	               mem_is_equal(s->typed + s->typed_len - SESSION_PROOF_CHARS, s->proof,
	                            SESSION_PROOF_CHARS);

	session_forget_typed(s);
	session_forget_code(s);
	if (!is_same)
		(void)session_say(s, NOTICE_PROOF_BAD, 0);
	return is_same;
}
