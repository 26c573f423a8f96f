/*
 * text_file.c: the question about a text file's encoding.
 */
#include "common/prompt/text_file.h"

#include "common/desk/talk.h"
#include "common/table/encoding.h"

#include <stdlib.h>

enum status text_file_ask(const char **encoding, const void *bytes, size_t len, struct fault *fault)
{
	struct encoding_choices choices = { .count = 0 };
	unsigned int chosen = 0;

	if (*encoding == NULL)
		encoding_list_choices(&choices, bytes, len);
	if (choices.count == 0)
		return ST_OK;
	talk_say(TALK_WAIT, "Some letters in this file can be read in different ways.");
	for (unsigned int i = 0; i < choices.count; i++)
		talk_say(TALK_LIST, "%u  %s", i + 1, choices.of[i].sample);
	talk_say(TALK_LIST, "%u  %s", choices.count + 1, talk_word("None of these"));
	while (chosen == 0)
		if (talk_choose(&chosen, choices.count + 1, "Which spelling is right? Type its number") !=
		    ST_OK)
			return talk_interrupted(fault);
	if (chosen <= choices.count)
		*encoding = choices.of[chosen - 1].name;
	return ST_OK;
}

enum status text_file_decode(uint8_t **bytes, size_t *len, const char *path, const char *encoding,
                             bool has_option, struct fault *fault)
{
	char *text = NULL;
	size_t text_len;
	enum status st = talk_is_terminal() ? text_file_ask(&encoding, *bytes, *len, fault) : ST_OK;

	if (st == ST_OK)
		st = encoding_convert(&text, &text_len, path, *bytes, *len, encoding, fault);
	if (st == ST_FORMAT && has_option)
		fault_next(fault, "Save it as UTF-8 text. Or use --encoding NAME");
	if (text != NULL) {
		free(*bytes);
		*bytes = (uint8_t *)text;
		*len = text_len;
	}
	return st;
}
