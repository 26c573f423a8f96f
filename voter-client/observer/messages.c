/*
 * messages.c: selects the language of voter-observer's messages, and prints them with line
 * wrapping.
 *
 * Invariant: messages are in English until observer_speak is called. They stay in English with
 * --json, and when the user's locale is C, which scripts rely on.
 */
#include "voter-client/observer/observer.h"   /* tongue: the user's language */

#include "common/base/plain_locale.h"
#include "common/text/text.h"
#include "common/words/words.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { COLUMNS = 80, TOLD_BYTES = 2048 };

const char *tongue = "en";   /* the language tag of messages */
const char FETCH[] = WORDS("Download the archive from the election's page or from a node.");

static const char *translate(const char *text)
{
	return words_in(tongue, text);
}

void observer_speak(void)
{
	if (opt.json)
		fault_speak(NULL);   /* JSON is always in English */
	else
		plain_locale_filter_stdout();
	if (opt.json || words_start() != ST_OK)
		return;
	tongue = words_user_language();
	fault_speak(translate);
}

uint16_t observer_names(const struct manifest *m)
{
	uint16_t language = strcmp(tongue, "en") == 0 ? 0 : manifest_find_language(m, tongue);

	return language == MANIFEST_NONE ? 0 : language;
}

/* Wrap text to 80 columns. The first line is indented by `first`, and the others by four. */
static void put_lines(size_t first, const char *format, va_list args)
{
	char whole[TOLD_BYTES];
	size_t take, skip;

	(void)vsnprintf(whole, sizeof(whole), format, args);
	for (const char *text = whole; *text != '\0'; text += take + skip, first = 4) {
		text_wrap(text, strlen(text), COLUMNS - first, &take, &skip);
		printf("%*s%.*s\n", (int)first, "", (int)take, text);
	}
}

void tell(const char *format, ...)
{
	va_list args;

	va_start(args, format);
	put_lines(0, format, args);
	va_end(args);
}

void tell_more(const char *format, ...)
{
	va_list args;

	va_start(args, format);
	put_lines(4, format, args);
	va_end(args);
}
