/*
 * sentence.h: passes formatted sentences to a struct result_sentences. Private to this folder.
 */
#ifndef KALPIS_EXPLAIN_SENTENCE_H
#define KALPIS_EXPLAIN_SENTENCE_H

#include "common/explain/result_explain.h"
#include "common/text/bounded.h"

#include <stdarg.h>
#include <stdio.h>

enum { NAMES_PER_PARAGRAPH = 12 };   /* the longest names then fit in RESULT_TEXT */

__attribute__((format(printf, 3, 4)))
static inline void say(const struct result_sentences *to, const char *fact, const char *format, ...)
{
	char text[RESULT_TEXT];
	va_list args;

	text[0] = '\0';
	va_start(args, format);
	bounded_vsentence(text, sizeof(text), format, args);
	va_end(args);
	to->sentence(to->ctx, fact, text);
}

static inline void end_paragraph(const struct result_sentences *to)
{
	to->end_paragraph(to->ctx);
}

#endif
