/*
 * names.h: chooses the voice that reads a name (kiosk.md, "By ear").
 *
 * In a contest with more than two options, an option that is spelt the same in all of the
 * election's languages is taken for a proper name. It is read by the voice of the first language,
 * which gives the locally known pronunciation.
 */
#ifndef KALPIS_VOICE_NAMES_H
#define KALPIS_VOICE_NAMES_H

#include "common/define/manifest.h"

/* Returns the length of the first run of a non-empty text that one voice reads. *voice is
 * `language`, or for proper names the election's first language. */
size_t names_run(const char **voice, const struct manifest *m, const char *language,
                 const char *text, size_t len);

#endif
