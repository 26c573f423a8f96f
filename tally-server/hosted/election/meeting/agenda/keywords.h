/*
 * keywords.h: recognises words such as "yes" in answers and agendas.
 */
#ifndef KALPIS_HOST_MEETING_AGENDA_KEYWORDS_H
#define KALPIS_HOST_MEETING_AGENDA_KEYWORDS_H

#include <stdbool.h>

/* meeting_is_word accepts `word` in English or in the meeting's language. meeting_is_yes and
 * meeting_is_no also accept the German, French and Spanish words, and their first letters. */
bool meeting_is_word(const char *line, const char *word);
bool meeting_is_yes(const char *line);
bool meeting_is_no(const char *line);

#endif
