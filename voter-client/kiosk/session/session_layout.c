/*
 * session_layout.c: recovers a scanned code when the scanner and the kiosk use different keyboard
 * layouts.
 *
 * A barcode scanner sends key presses, which the kiosk maps to characters.  If their layouts
 * differ, Z may arrive as Y, or 1 as "&".  Only the latest keys are used, so earlier input does not
 * matter.
 */
#include "voter-client/kiosk/session/session_impl.h"

#include "crypto/mem.h"

#include <string.h>

enum { KEYS = 41, LAYOUTS = 3 };

/* US, German and French layouts in Latin-1: the same physical keys, without and with Shift. */
static const char LAYOUT[LAYOUTS][2][KEYS + 1] = {
	{ "1234567890-qwertyuiopasdfghjkl;zxcvbnm,./",
	  "!@#$%^&*()_QWERTYUIOPASDFGHJKL:ZXCVBNM<>?" },
	{ "1234567890\xdfqwertzuiopasdfghjkl\xf6yxcvbnm,.-",
	  "!\"\xa7$%&/()=?QWERTZUIOPASDFGHJKL\xd6YXCVBNM;:_" },
	{ "&\xe9\"'(-\xe8_\xe7\xe0)azertyuiopqsdfghjklmwxcvbn,;:!",
	  "1234567890\xb0" "AZERTYUIOPQSDFGHJKLMWXCVBN?./\xa7" },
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
	size_t len = 0, whole = session_whole_len(s), wrong_at;
	char text[sizeof(s->keys)];
	const char *code;
	bool is_code;

	for (size_t i = 0; i < s->keys_len;) {
		char c = meant(next_key(s, &i), machine, scanner);

		if (c != '-' && c != ' ')
			text[len++] = c;
	}
	code = text + (len > whole ? len - whole : 0);
	is_code = len >= whole && session_parse_code(s, code, whole, &wrong_at) == ST_OK;
	if (is_code) {
		for (size_t i = 0; i < whole; i++)
			s->typed[i] = session_normal_char(s, code[i]);
		s->typed[whole] = '\0';
		s->typed_len = s->caret = whole;
	}
	mem_wipe(text, sizeof(text));
	return is_code;
}

bool session_try_layouts(struct session *s)
{
	for (size_t machine = 0; machine < LAYOUTS; machine++)
		for (size_t scanner = 0; scanner < LAYOUTS; scanner++)
			if (try_pair(s, machine, scanner))
				return true;
	return false;
}
