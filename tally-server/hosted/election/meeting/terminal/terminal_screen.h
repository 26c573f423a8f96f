/*
 * terminal_screen.h: charts and QR codes as text, and the projector's view in a second window.
 */
#ifndef KALPIS_HOST_MEETING_TERMINAL_TERMINAL_SCREEN_H
#define KALPIS_HOST_MEETING_TERMINAL_TERMINAL_SCREEN_H

#include "tally-server/hosted/election/meeting/logic/meeting.h"

/* The height of the terminal; SIZE_MAX if it is not known. */
size_t meeting_screen_rows(void);
/* Returns the width of the terminal, or 80 if the width is unknown or below 40 columns. */
size_t meeting_screen_columns(void);
/* Prints the text padded to `columns`, or cut with an ellipsis. */
void meeting_put_label(FILE *f, const char *text, size_t columns);
void meeting_put_bar(FILE *f, size_t columns, const char *name, unsigned int permille,
                     const char *figure);   /* permille: the bar's length; figure: shown after it */
void meeting_show_qr(const char *text);
/* Shows the projector's pages while another process runs the meeting. */
void meeting_watch_projector(struct meeting *h);

#endif
