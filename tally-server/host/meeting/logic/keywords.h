/*
 * keywords.h: recognises words such as "yes" in answers and agendas.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_KEYWORDS_H
#define KALPIS_HOST_MEETING_LOGIC_KEYWORDS_H

#include <stdbool.h>

/* here_is_word accepts `word` in English or in the meeting's language. here_is_yes and here_is_no
 * also accept the German, French and Spanish words, and their first letters. */
bool here_is_word(const char *line, const char *word);
bool here_is_yes(const char *line);
bool here_is_no(const char *line);

#endif
