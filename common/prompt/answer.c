/*
 * answer.c: parses answers leniently.  It ignores case, brackets and quotation marks in keywords,
 * and unescapes paths that were dragged into the window.
 */
#include "common/prompt/answer.h"

#include "common/base/file.h"
#include "common/define/plan.h"
#include "common/prompt/frame.h"
#include "common/text/fold.h"
#include "common/text/hex.h"
#include "crypto/mem.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { PROMPT_BYTES = QUESTION_BYTES, WORD_BYTES = QUESTION_WORD_BYTES };

/* --- keywords -------------------------------------------------------------------------------- */

enum { WORDS_MAX = 12 };

/* Copies the contents of each pair of brackets in text.  Returns how many there are. */
static unsigned int find_words(char out[static WORDS_MAX][WORD_BYTES], const char *text)
{
	unsigned int len = 0;

	for (const char *at = strchr(text, '['); at != NULL && len < WORDS_MAX; at = strchr(at, '[')) {
		at++;
		(void)snprintf(out[len++], WORD_BYTES, "%.*s", (int)strcspn(at, "]"), at);
	}
	return len;
}

/* Removes the brackets around the last "[word]".  Others stay: they may be part of a name. */
static void drop_brackets(char *question, const char *word)
{
	size_t len = strlen(word);

	for (char *at = question + strlen(question); at > question; at--)
		if (at[-1] == '[' && strncmp(at, word, len) == 0 && at[len] == ']') {
			memmove(at - 1, at, len);
			memmove(at - 1 + len, at + len + 1, strlen(at + len + 1) + 1);
			return;
		}
}

static bool is_same(const char *typed, const char *word)
{
	char one[FOLD_BYTES], other[FOLD_BYTES];

	fold_words(one, typed);
	fold_words(other, word);
	return strcmp(one, other) == 0;
}

bool answer_is_secret(char line[static TALK_LINE])
{
	if (!talk_is_secret(line))
		return false;
	mem_wipe(line, TALK_LINE);
	if (!frame_is_open()) /* whose field is empty again, and whose page is still needed */
		talk_clear();
	talk_say(TALK_WAIT, "You typed your secret words before they were asked for. Type them only at "
	         "the \"Secret words\" prompt, where they are hidden.");
	return true;
}

/* Does the line begin with this keyword?  Sets *rest to the text after it. */
static bool begins(const char *line, const char *word, const char **rest)
{
	char first[WORD_BYTES];
	size_t words = 1, len = 0;

	for (const char *at = word; *at != '\0'; at++)
		words += *at == ' ';
	for (size_t i = 0; i < words; i++) {
		len += strspn(line + len, " ");
		len += strcspn(line + len, " ");
	}
	(void)snprintf(first, sizeof(first), "%.*s", (int)len, line);
	*rest = line + len + strspn(line + len, " ");
	return is_same(first, word);
}

/* Without `rest`, only the last keyword counts, and it must be the whole answer. */
__attribute__((format(printf, 3, 0))) static enum status ask(unsigned int *which, char *rest,
                                                             const char *question, va_list args)
{
	char text[PROMPT_BYTES], marked[PROMPT_BYTES], line[TALK_LINE], word[WORDS_MAX][WORD_BYTES],
		english[WORDS_MAX][WORD_BYTES];
	const unsigned int end = find_words(english, question);
	const unsigned int first = rest == NULL && end > 0 ? end - 1 : 0;
	const char *after = "";
	enum status st;

	*which = 0;
	if (find_words(word, talk_word(question)) != end)
		memcpy(word, english, sizeof(word));
	(void)vsnprintf(text, sizeof(text), talk_word(question), args);
	memcpy(marked, text, sizeof(marked));
	for (unsigned int i = end; i > first; i--)
		drop_brackets(text, word[i - 1]);
	while ((st = question_ask_words(line, text, marked, word + first, end - first)) == ST_OK &&
	       line[0] != '\0') {
		if (answer_is_secret(line))
			continue;
		for (unsigned int i = first; i < end; i++)
			if (rest == NULL ? is_same(line, word[i]) || is_same(line, english[i]) :
			                   begins(line, word[i], &after) || begins(line, english[i], &after)) {
				*which = i + 1;
				if (rest != NULL)
					(void)snprintf(rest, TALK_LINE, "%s", after);
				return ST_OK;
			}
		if (rest == NULL)
			talk_say(TALK_PLAIN, "Please type %s, or just press Enter.",
			         end > 0 ? word[first] : "");
		else
			talk_say(TALK_PLAIN, "\"%s\" is not one of the choices.", line);
	}
	return st;
}

enum status answer_word(bool *is_typed, const char *question, ...)
{
	unsigned int which;
	va_list args;
	enum status st;

	va_start(args, question);
	st = ask(&which, NULL, question, args);
	va_end(args);
	*is_typed = which != 0;
	return st;
}

enum status answer_menu(unsigned int *which, char rest[static TALK_LINE], const char *question, ...)
{
	va_list args;
	enum status st;

	rest[0] = '\0';
	va_start(args, question);
	st = ask(which, rest, question, args);
	va_end(args);
	return st;
}

/* --- ranked voting --------------------------------------------------------------------------- */

enum { RANKED_NAMES_MIN = 3 };

void answer_explain_ranking(struct notices *to, unsigned int names)
{
	notices_add(to, TALK_PLAIN,
	            "Voters rank as many names as they like, starting with their favourite. "
	            "Whoever has enough first choices is elected. If nobody has, the last name is "
	            "eliminated, and those votes go to the next choices.");
	notices_add(to, TALK_PLAIN,
	            "The result shows how often each ranking was chosen. A vote buyer could "
	            "demand an unusual ranking and then look for it in the result.");
	if (names > PLAN_UNMIXED_MAX)
		notices_add(to, TALK_PLAIN,
		            "With so many names, the trustees count one after the other. Each "
		            "of them shuffles the ballots, so that nobody can tell whose is whose.");
}

enum status answer_order(bool *is_order, unsigned int names, unsigned int most)
{
	struct notices explanation = { .count = 0 };
	enum status st;

	*is_order = false;
	if (names < RANKED_NAMES_MIN || names > most)
		return ST_OK;
	st = answer_word(is_order, "Voters can either choose names or put them in order. To let them "
	                 "choose, press Enter. To let them rank, type [order]");
	if (st == ST_OK && *is_order)
		answer_explain_ranking(&explanation, names);
	notices_flush(&explanation);
	return st;
}

/* --- file names ------------------------------------------------------------------------------ */

/* Removes shell quoting in place, as in 'It'\''s here', "It's here" or It\'s\ here. */
static void drop_quotes(char *line)
{
	char *to = line, mark = '\0';

	for (const char *at = line; *at != '\0'; at++)
		if (mark == '\0' && (*at == '\'' || *at == '"'))
			mark = *at;
		else if (*at == mark)
			mark = '\0';
		else if (*at == '\\' && mark != '\'' && at[1] != '\0')
			*to++ = *++at;
		else
			*to++ = *at;
	*to = '\0';
}

/* Decodes a file URL, such as file:///home/ada/My%20list.ods, in place. */
static void decode_file_url(char *line)
{
	char *to = line;

	if (strncmp(line, "file://", 7) != 0)
		return;
	for (const char *at = line + 7; *at != '\0'; at++) {
		uint8_t byte;

		if (*at == '%' && strlen(at) > 2 && hex_decode_typed(&byte, 1, at + 1, 2) == ST_OK) {
			*to++ = (char)byte;
			at += 2;
		} else {
			*to++ = *at;
		}
	}
	*to = '\0';
}

/* Expands "~/", or prefixes a relative name with folder.  Does nothing if the result is too
 * long. */
static void resolve_path(char line[static TALK_LINE], const char *folder)
{
	char path[TALK_LINE];
	const char *name = line;

	if (line[0] == '~' && line[1] == '/') {
		folder = getenv("HOME");
		name += 2;
	}
	if (line[0] != '/' && line[0] != '\0' && folder != NULL &&
	    file_join(path, sizeof(path), folder, name) == ST_OK)
		memcpy(line, path, strlen(path) + 1);
}

void answer_file(char line[static TALK_LINE], const char *from)
{
	char typed[TALK_LINE];

	memcpy(typed, line, strlen(line) + 1);
	resolve_path(line, from);
	if (file_is_there(line))
		return;
	memcpy(line, typed, strlen(typed) + 1);
	drop_quotes(line);
	decode_file_url(line);
	resolve_path(line, from);
}
