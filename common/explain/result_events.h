/*
 * result_events.h: the table of what happened to the list of voters, their codes and paper ballots,
 * and which outcomes that could have mattered to (outcomes.md 10.7).
 */
#ifndef KALPIS_EXPLAIN_RESULT_EVENTS_H
#define KALPIS_EXPLAIN_RESULT_EVENTS_H

#include "common/audit/audit.h"
#include "common/explain/result_explain.h"

/* All callbacks get sentences.ctx. */
struct result_events {
	struct result_sentences sentences;
	/* Begins the rows of one source. is_stated: only the publisher vouches for them. */
	void (*source)(void *ctx, const char *heading, bool is_stated);
	/* Begins a row. Its text is the next paragraph. */
	void (*topic)(void *ctx, const char *name);
};

bool result_has_events(const struct result *r);
void result_events_list(const struct result_events *to, const struct result *r,
                        struct result_locale l);

/* Could the special cases have mattered to a contest? */
enum result_effect {
	EFFECT_NONE,
	EFFECT_CLOSE,
	EFFECT_UNTESTED,  /* no bound is known for its kind of count */
	EFFECT_NO_RIVAL,  /* they could only have left seats vacant */
	EFFECT_UNBOUNDED, /* see result_doubt_is_unbounded */
	EFFECT_INDIRECT   /* only by changing who wins an earlier post */
};
enum result_effect result_events_effect_of(const struct result_contest *c);
/* Is the contest's own count shown to be close enough for doubtful members to decide it? */
bool result_events_is_close(const struct result_contest *c);
/* Names the kinds of doubtful members (outcomes.md 10.1) that this election has. */
void result_events_cases(char out[static STATED_TEXT], const struct result *r, const char *tag);
/* The one statement on all outcomes. It is empty unless something raises the question. */
void result_events_conclusion(const struct result_sentences *to, const struct result *r,
                              struct result_locale l);
/* For members' mail: one sentence that points to the page. If ballots may be missing, or there is
 * no bound on the effect, it is the whole statement. */
void result_events_brief(const struct result_sentences *to, const struct result *r,
                         struct result_locale l);
/* The remark beside a contest's winners if voting was interrupted, or else "". */
const char *result_events_effect(char out[static RESULT_TEXT], const struct result_contest *c,
                                 const char *tag);
/* The table and the statement, as plain paragraphs. */
void result_events_explain(const struct result_sentences *to, const struct result *r,
                           struct result_locale l);

/* Words the publisher's gaps in service, for the result's details. */
const char *result_events_gaps(char out[static RESULT_TEXT], uint32_t minutes, const char *tag);
/* How a district's list of voters was changed, or "" if it was not. */
const char *result_events_corrections(char out[static RESULT_TEXT], const struct audit *a,
                                      uint16_t unit, struct result_locale l);
/* Returns the text of a report that is a note from an online election's organiser, or else NULL. */
const char *result_events_note(const struct manifest *m, const struct audit_report *report);
/* The sentence of declared_alarm if ballots may be missing, or else "". */
const char *result_events_warning(const struct result *r, const char *tag);

#endif
