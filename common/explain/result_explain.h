/*
 * result_explain.h: produces the explanations shown with a result, one sentence at a time.
 *
 * A sentence that contains names or numbers comes with an identifier (`fact`), which the result
 * page's script uses to check those values (voter-client/observer/page/src/contest_facts.ts). A
 * sentence can therefore be reworded freely, as long as its names and numbers stay in the same
 * order.
 */
#ifndef KALPIS_EXPLAIN_RESULT_EXPLAIN_H
#define KALPIS_EXPLAIN_RESULT_EXPLAIN_H

#include "common/explain/result_words.h"

struct result_sentences {
	/* fact identifies the sentence for the page's script; NULL if it has no names or numbers. */
	void (*sentence)(void *ctx, const char *fact, const char *text);
	/* May also be called when the paragraph is empty. */
	void (*end_paragraph)(void *ctx);
	void *ctx;
};

/* Emits the sentences of result_remarks, each with its identifier. */
void result_explain_election(const struct result_sentences *to, const struct result *r,
                             struct result_locale l);

/* The sentences of result_outcome_notes, without the decisions. */
void result_explain_outcome(const struct result_sentences *to, const struct result_contest *c,
                            struct result_locale l);

/* The end of result_explain: the order of election, who was passed over, and vacant seats. */
void result_explain_seats(const struct result_sentences *to, const struct result_contest *c,
                          struct result_locale l);

/* Parts of result_explain_seats. The first names the winners that the headline does not. */
void result_explain_winners(const struct result_sentences *to, const struct result_contest *c,
                            struct result_locale l);
/* Who is left out for another post, and earlier counts. */
void result_explain_slate(const struct result_sentences *to, const struct result_contest *c,
                          struct result_locale l);
/* The automatic lot that put a winner just ahead of a loser, if there was one. */
void result_explain_last_seat(const struct result_sentences *to, const struct result_contest *c,
                              struct result_locale l);
/* Each seat that is not filled, and why. The outcome must be OUTCOME_DECIDED. */
void result_explain_vacancies(const struct result_sentences *to, const struct result_contest *c,
                              struct result_locale l);

/* Part of result_explain_vacancies: the votes that nobody reached, and what they are a share of. */
void result_explain_majority(const struct result_sentences *to, const struct result_contest *c,
                             struct result_locale l);
/* For views without result_explain_count: why the count decided nothing, if the headline does not
 * say. */
void result_explain_unsettled(const struct result_sentences *to, const struct result_contest *c,
                              struct result_locale l);
/* What follows an outcome that leaves something open. It comes after the reasons. */
void result_explain_next(const struct result_sentences *to, const struct result_contest *c,
                         struct result_locale l);

/* The first three parts of result_explain. */
void result_explain_quorum(const struct result_sentences *to, const struct result_contest *c,
                           struct result_locale l);
void result_explain_count(const struct result_sentences *to, const struct result_contest *c,
                          struct result_locale l);
/* Names every tie, and the rule that broke it if one did. */
void result_explain_ties(const struct result_sentences *to, const struct result_contest *c,
                         struct result_locale l);

/* The part of result_explain_ties about the ties and lots that can have decided a seat. */
void result_explain_lots(const struct result_sentences *to, const struct result_contest *c,
                         struct result_locale l);

/* Two parts of result_explain_election: who held the election, and where people could vote online.
 * The third is in result_events.h. */
void result_explain_claims(const struct result_sentences *to, const struct result *r,
                           struct result_locale l);
void result_explain_remote(const struct result_sentences *to, const struct result *r,
                           struct result_locale l);

/* result_paragraphs returns callbacks that join sentences, and pass each paragraph to `to`. *p and
 * *to must stay valid while they are used, and p is their ctx. */
struct result_paragraph {
	const struct result_lines *to;
	char text[RESULT_TEXT];
};
struct result_sentences result_paragraphs(struct result_paragraph *p,
                                          const struct result_lines *to);

#endif
