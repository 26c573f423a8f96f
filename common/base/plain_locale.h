/*
 * plain_locale.h: LC_ALL=C at a terminal asks for ASCII.
 *
 * Only symbols and punctuation are replaced. Letters stay, because names must remain distinct.
 * Files and pipes always get UTF-8: scripts set LC_ALL=C to get English.
 */
#ifndef KALPIS_BASE_PLAIN_LOCALE_H
#define KALPIS_BASE_PLAIN_LOCALE_H

#include <stdbool.h>
#include <stdint.h>

/* Whether this character should give way to its substitute from text_ascii. */
bool plain_locale_replaces(uint32_t code);
/* From now on, replaces these characters in stdout if it is a terminal. */
void plain_locale_filter_stdout(void);

#endif
