/*
 * api_text.h: turns typed or pasted text into text that a manifest can hold.
 *
 * The functions that take a plan copy the string under `key` into its arena, in Unicode NFC, and
 * return NULL if it is blank. They clean it (common/text/clean.h); compiling the plan refuses any
 * forbidden character that remains.
 */
#ifndef KALPIS_HOST_API_API_TEXT_H
#define KALPIS_HOST_API_API_TEXT_H

#include "common/define/plan.h"   /* struct plan: an election definition in memory */
#include "tally-server/hosted/election/base/json.h"

/* Cleans a text and replaces its tabs, but keeps its spaces. The caller frees the copy. */
char *api_text_plain(const char *typed);
/* If the `field` of a Problem or an Error points to a forbidden character in `texts`, which is the
 * draft or a request's body, quotes its place under `next`. */
void api_text_locate_flaw(json_t *problem, const json_t *texts);

/* One line, with white space collapsed and trimmed. */
const char *api_text_line(struct plan *p, const json_t *object, const char *key);
/* A long text (formats-files.md 1.7). If it has several lines, it keeps their indentation. */
const char *api_text_long(struct plan *p, const json_t *object, const char *key);

#endif
