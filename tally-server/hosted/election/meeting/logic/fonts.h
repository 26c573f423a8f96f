/*
 * fonts.h: detects and replaces characters that no installed font can print.
 */
#ifndef KALPIS_HOST_MEETING_LOGIC_FONTS_H
#define KALPIS_HOST_MEETING_LOGIC_FONTS_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* Replaces each character that no installed font has with "?". */
void meeting_make_printable(char *text);
bool meeting_has_font(const char *text);
/* Warns the chair if the text has a character that no installed font can print. */
void meeting_check_font(const char *text);

#endif
