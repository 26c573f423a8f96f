/*
 * keywords.c: compares typed words, ignoring case and accents.
 */
#include "tally-server/hosted/election/meeting/agenda/keywords.h"

#include "common/desk/talk.h"
#include "common/text/fold.h"

bool meeting_is_word(const char *line, const char *word)
{
	return fold_is_same(line, word) || fold_is_same(line, talk_word(word));
}

static bool is_among(const char *line, const char *const *words)
{
	while (*words != NULL && !fold_is_same(line, *words))
		words++;
	return *words != NULL;
}

bool meeting_is_yes(const char *line)
{
	return meeting_is_word(line, WORDS("Yes")) ||
	       is_among(line, (const char *[]){ "y", "ja", "j", "sí", "si", "s", "oui", "o", NULL });
}

bool meeting_is_no(const char *line)
{
	return meeting_is_word(line, WORDS("No")) ||
	       is_among(line, (const char *[]){ "n", "nein", "non", NULL });
}
