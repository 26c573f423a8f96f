/*
 * script.c: chooses a voice that can read the script in which a name is written (speaker.h).
 *
 * An English voice would spell out an Arabic name letter by letter.
 */
#include "voter-client/kiosk/voice/speaker/speaker.h"

#include "common/text/unicode.h"

#include <string.h>

struct script {
	uint32_t first;
	uint32_t last;
	/* The languages that use this script.  The first one's voice reads it within other
	 * languages. */
	const char *languages;
};

static const struct script SCRIPTS[] = {
	{ 0x0370, 0x03ff, "el" },
	{ 0x0400, 0x052f, "ru uk bg sr mk be kk ky mn tt ba cv" },
	{ 0x0530, 0x058f, "hy" },
	{ 0x0590, 0x05ff, "he yi" },
	{ 0x0600, 0x077f, "ar fa ur ps sd ug ku ckb" },
	{ 0x0900, 0x097f, "hi mr ne" },
	{ 0x0980, 0x09ff, "bn as" },
	{ 0x0a00, 0x0a7f, "pa" },
	{ 0x0b80, 0x0bff, "ta" },
	{ 0x0e00, 0x0e7f, "th" },
	{ 0x10a0, 0x10ff, "ka" },
	{ 0x1200, 0x139f, "am" },
	{ 0x3040, 0x30ff, "ja" },
	{ 0x3400, 0x9fff, "cmn zh yue ja" },
	{ 0xac00, 0xd7a3, "ko" },
};

static bool is_written_in(const struct script *s, const char *language)
{
	size_t len = strcspn(language, "-");

	for (const char *at = s->languages; *at != '\0'; at += strcspn(at, " "), at += *at == ' ')
		if (strcspn(at, " ") == len && strncmp(at, language, len) == 0)
			return true;
	return false;
}

/* The character's script if this language's voice cannot read it; otherwise NULL. */
static const struct script *foreign(uint32_t code, const char *language)
{
	for (size_t i = 0; i < sizeof(SCRIPTS) / sizeof(SCRIPTS[0]); i++)
		if (code >= SCRIPTS[i].first && code <= SCRIPTS[i].last)
			return is_written_in(&SCRIPTS[i], language) ? NULL : &SCRIPTS[i];
	return NULL;
}

/* Spaces, digits and punctuation stay with the preceding run. */
static bool is_neutral(uint32_t code)
{
	return code < 0x41;
}

size_t script_run(char voice[static SCRIPT_VOICE_BYTES], const char *language, const char *text)
{
	size_t left = strlen(text), at = 0, len;
	const struct script *run = NULL, *here;
	bool has_begun = false;
	uint32_t code;

	while (left > at && (len = unicode_next(&code, text + at, left - at)) != 0) {
		here = is_neutral(code) ? run : foreign(code, language);
		if (has_begun && here != run)
			break;
		has_begun = has_begun || !is_neutral(code);
		run = here;
		at += len;
	}
	len = run == NULL ? strlen(language) : strcspn(run->languages, " ");
	len = len < SCRIPT_VOICE_BYTES ? len : SCRIPT_VOICE_BYTES - 1;
	memcpy(voice, run == NULL ? language : run->languages, len);
	voice[len] = '\0';
	return at == 0 ? left : at;
}
