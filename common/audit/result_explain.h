/*
 * result_explain.h: produces the explanations shown with a result, one sentence at a time.
 *
 * A sentence that contains names or numbers comes with an identifier (`fact`), which the result
 * page's script uses to check those values (voter-client/observer/page/src/contest_facts.ts). A
 * sentence can therefore be reworded freely, as long as its names and numbers stay in the same
 * order.
 */
#ifndef KALPIS_AUDIT_RESULT_EXPLAIN_H
#define KALPIS_AUDIT_RESULT_EXPLAIN_H

#include "common/audit/result_words.h"

struct result_sentences {
	/* fact identifies the sentence for the page's script; NULL if it has no names or numbers. */
	void (*sentence)(void *ctx, const char *fact, const char *text);
	/* May also be called when the paragraph is empty. */
	void (*end_paragraph)(void *ctx);
	void *ctx;
};

/* These emit the sentences of result_explain and result_remarks, each with its identifier. */
void result_explain_contest(const struct result_sentences *to, const struct result_contest *c,
                            struct result_locale l);
void result_explain_election(const struct result_sentences *to, const struct result *r,
                             struct result_locale l);
/* Names every tie, and the rule that broke it if one did. */
void result_explain_ties(const struct result_sentences *to, const struct result_contest *c,
                         struct result_locale l);

#endif
