/*
 * font.h: the terminal's font: which characters it has, and its size.
 *
 * An xterm changes its size through a control sequence, provided that allowFontOps is on and the
 * font's name includes a size ("-fa 'DejaVu Sans Mono:pixelsize=24'").  The Linux console changes
 * it through setfont.  Other terminals keep their size.
 *
 * Invariant: font_stop restores the font that font_start found.
 */
#ifndef KALPIS_FULL_FONT_H
#define KALPIS_FULL_FONT_H

#include "crypto/status.h"

#include <stdbool.h>
#include <stdint.h>

enum { FONT_SIZES = 4, FONT_USUAL = 1 };      /* sizes count from 0, the smallest */

/* Probes the terminal, which must be in raw mode.  Pending input is discarded.  Returns whether the
 * terminal understands UTF-8. */
bool font_start(void);
bool font_has_sizes(void);
/* Sets the font size, if the terminal allows it. This changes the number of rows and columns. */
void font_set_size(uint8_t size);
void font_stop(void);

/* The character to draw for `code`: itself, or on a console that lacks it a similar symbol.
 * Returns 0 if the caller must fall back to ASCII. */
uint32_t font_instead(uint32_t code);
/* Whether the character can be displayed.  Also true if that cannot be determined, as in a remote
 * terminal. */
bool font_has(uint32_t code);

/* The Linux console (font_console.c).  Returns false if the terminal is not one. */
bool font_console_start(void);
bool font_console_has_sizes(void);
void font_console_set_size(uint8_t size);
void font_console_stop(void);
/* Whether the console's current font has the character. */
bool font_console_has(uint32_t code);

/* For a terminal on the local desktop (font_desktop.c): whether any installed font has the
 * character. */
bool font_desktop_has(uint32_t code);

#endif
