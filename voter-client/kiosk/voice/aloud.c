/*
 * aloud.c: rewrites, in one pass, the parts of a text that speech synthesis would misread.
 */
#include "voter-client/kiosk/voice/aloud.h"

#include "common/ballot/ballot.h"
#include "common/words/words.h"
#include "voter-client/kiosk/voice/spoken.h"

#include <ctype.h>
#include <string.h>

/* Translators: what voices of your language misread, and how it is said. */
static const char SHORT_FORMS[] = WORDS("Prof.=Professor; Jr.=Junior; Art.=article; "
                                        "Sec.=section; para.=paragraph; Question No.=Question "
                                        "number; 1/2=one half; 1/3=one third; 2/3=two thirds; "
                                        "1/4=one quarter; 3/4=three quarters");

struct aloud {
	char *out;
	size_t size;
	size_t len;
	const char *language;
};

static void put(struct aloud *a, const char *text, size_t len)
{
	if (len > a->size - 1 - a->len)
		len = a->size - 1 - a->len;
	memcpy(a->out + a->len, text, len);
	a->len += len;
}

bool aloud_is_letter(char c)
{
	return isalnum((unsigned char)c) || (unsigned char)c >= 0x80;
}

/* --- replacements: each returns the number of bytes that it consumed -------------------------- */

/* Spells out a ballot number such as "3WMK-P6HN-79GN-T5TM", since letters like D and T sound
 * alike. */
static size_t put_number(struct aloud *a, const char *text, size_t left)
{
	const size_t len = BALLOT_TRACKER_TEXT - 1;
	char letter[SPOKEN_LETTER_BYTES];

	if (left < len || (left > len && aloud_is_letter(text[len])))
		return 0;
	for (size_t i = 0; i < len; i++)
		if (i % 5 == 4 ? text[i] != '-' : !isdigit((unsigned char)text[i]) &&
		                                  !isupper((unsigned char)text[i]))
			return 0;
	for (size_t i = 0; i < len; i++) {
		if (text[i] == '-')
			continue;
		spoken_letter(letter, a->language, text + i, 1);
		put(a, letter, strlen(letter));
		put(a, ". ", i + 1 < len ? 2 : 0);
	}
	return len;
}

static size_t put_short_form(struct aloud *a, const char *text, size_t left)
{
	const char *form = words_in(a->language, SHORT_FORMS), *said, *end;

	for (; *form != '\0'; form = end + strspn(end, "; ")) {
		size_t len = strcspn(form, "=");

		said = form + len + 1;
		end = said + strcspn(said, ";");
		if (len > left || memcmp(text, form, len) != 0 ||
		    (len < left && aloud_is_letter(form[len - 1]) &&
		     (aloud_is_letter(text[len]) || text[len] == '/')))
			continue;
		put(a, said, (size_t)(end - said));
		return len;
	}
	return 0;
}

static size_t put_bracket(struct aloud *a, const char *text, size_t left)
{
	if (text[0] == ')') {
		put(a, ",", left > 1 && strchr(".,:;?!)", text[1]) == NULL ? 1 : 0);
		return 1;
	}
	if (text[0] != '(')
		return 0;
	if (a->len > 0 && a->out[a->len - 1] == ' ')
		a->len--;
	put(a, ", ", a->len > 0 ? 2 : 0);
	return 1;
}

void aloud(char *out, size_t out_size, const char *language, const char *text, size_t len)
{
	struct aloud a = { .out = out, .size = out_size, .language = language };
	size_t took;

	for (size_t at = 0; at < len; at += took) {
		took = put_bracket(&a, text + at, len - at);
		if (took == 0 && (at == 0 || !aloud_is_letter(text[at - 1]))) {
			took = put_number(&a, text + at, len - at);
			if (took == 0)
				took = put_short_form(&a, text + at, len - at);
		}
		if (took == 0) {
			put(&a, text + at, 1);
			took = 1;
		}
	}
	out[a.len] = '\0';
}
