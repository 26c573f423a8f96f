/*
 * api_text.h: turns typed or pasted text into text that a manifest can hold.
 *
 * The functions that take a plan copy the string under `key` into its arena, in Unicode NFC, and
 * return NULL if it is blank. They change no visible character other than a word processor's
 * bullets; compiling the plan refuses forbidden ones.
 */
#ifndef KALPIS_HOST_API_API_TEXT_H
#define KALPIS_HOST_API_API_TEXT_H

#include "common/define/plan.h"   /* struct plan: an election definition in memory */
#include "tally-server/host/base/json.h"

/* Replaces only tabs, bullets, line breaks and line-break hints. The caller frees the copy. */
char *api_text_plain(const char *typed);
/* If a Problem concerns a text of the draft with a forbidden character, says where that is. */
void api_text_locate_flaw(json_t *problem, const json_t *draft);

/* One line, with white space collapsed and trimmed. */
const char *api_text_line(struct plan *p, const json_t *object, const char *key);
/* A long text (formats-files.md 1.7). If it has several lines, it keeps their indentation. */
const char *api_text_long(struct plan *p, const json_t *object, const char *key);

#endif
