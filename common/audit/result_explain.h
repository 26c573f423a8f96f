/*
 * result_explain.h: the explanations beside a result, sentence by sentence.
 *
 * They are written here only.  A sentence that contains names or figures comes with the key under
 * which the result page's script checks them (voter-client/observer/page/src/contest_facts.ts), so
 * its wording can change freely as long as they stay in the same order.
 */
#ifndef KALPIS_AUDIT_RESULT_EXPLAIN_H
#define KALPIS_AUDIT_RESULT_EXPLAIN_H

#include "common/audit/result_words.h"

struct result_sentences {
	/* fact: the key of its names and figures, or NULL if it has none. */
	void (*sentence)(void *ctx, const char *fact, const char *text);
	/* May also be called when the paragraph is empty. */
	void (*end_paragraph)(void *ctx);
	void *ctx;
};

/* The sentences of result_explain and result_remarks, with their keys. */
void result_explain_contest(const struct result_sentences *to, const struct result_contest *c,
                            struct result_locale l);
void result_explain_election(const struct result_sentences *to, const struct result *r,
                             struct result_locale l);

#endif
