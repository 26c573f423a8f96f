/*
 * keywords.h: recognises words such as "yes" in answers and agendas.
 */
#ifndef KALPIS_HOST_MEETING_KEYWORDS_H
#define KALPIS_HOST_MEETING_KEYWORDS_H

#include <stdbool.h>

/* These accept the word in English or in the language of the meeting. */
bool here_is_word(const char *line, const char *word);
bool here_is_yes(const char *line);
bool here_is_no(const char *line);

#endif
