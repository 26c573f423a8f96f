/*
 * api_json.c: builds the JSON values that the console's API returns.
 */
#include "tally-server/hosted/election/api_json.h"

#include "common/text/clean.h"

#include <stdlib.h>
#include <string.h>

bool api_is(const json_t *object, const char *key, const char *text)
{
	return strcmp(json_text(object, key), text) == 0;
}

json_t *api_integer(uint64_t number)
{
	return json_integer((json_int_t)number);
}

json_t *api_problem(const struct problems *list, enum problem_kind kind, const char *language)
{
	const struct fault words = problem_explain(list, kind, false, language);

	return json_pack("{ss ss ss sI ss}", "what", words.what, "next", words.next,
	                 "code", problem_name(kind == PROBLEM_LAPSED ? PROBLEM_STEP :
	                                      kind == PROBLEM_MAIL_DOMAIN ? PROBLEM_MAIL : kind),
	                 "since", 60 * (json_int_t)list->of[kind].since, "actor", problem_actor(kind));
}

json_t *api_time(uint64_t seconds)
{
	return seconds == 0 ? json_null() : api_integer(seconds);
}

json_t *api_string(const char *text)
{
	char *copy = strdup(text);
	json_t *value;

	if (copy == NULL)
		return NULL;
	(void)clean_line(copy);   /* the checks of each field report forbidden characters */
	value = json_string(copy);
	free(copy);
	return value;
}

/* Capitalises the first letter by subtracting 0x20. That works for ASCII and for U+00E0 to U+00FE
 * in UTF-8, which is enough because all translations use the Latin alphabet. */
json_t *api_sentence(const char *phrase)
{
	unsigned char text[2 * FAULT_TEXT_BYTES];
	const size_t len = strlen(phrase);

	(void)snprintf((char *)text, sizeof(text), "%s%s", phrase,
	               len == 0 || strchr(".?!", phrase[len - 1]) != NULL ? "" : ".");
	if (text[0] >= 'a' && text[0] <= 'z' &&
	    strcspn(phrase, "@.") >= strcspn(phrase, " "))   /* not an address or a file name */
		text[0] -= 0x20;
	else if (text[0] == 0xc3 && text[1] >= 0xa0 && text[1] <= 0xbe)
		text[1] -= 0x20;
	return api_string((const char *)text);
}

enum status api_no_memory(struct fault *fault)
{
	(void)fault_set(fault, ST_NO_MEMORY, "not enough memory");
	return ST_NO_MEMORY;
}
