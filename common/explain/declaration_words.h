/*
 * declaration_words.h: words the state of a declaration. Its seats are in result_headline.
 *
 * A view shows the alarm first, in red. Then come the outcomes, each with its note, and then the
 * aside. The page's script checks the notes word for word (declaration.ts).
 */
#ifndef KALPIS_EXPLAIN_DECLARATION_WORDS_H
#define KALPIS_EXPLAIN_DECLARATION_WORDS_H

#include "common/explain/declaration.h"
#include "common/explain/result_explain.h"

struct declared_text {
	enum declared_state state;
	enum declared_reason reason;
	char text[2048]; /* "" if there is nothing to say */
};

/* The line beside an outcome: "In doubt: ballots may be missing." It has no names or numbers, and
 * is empty if the outcome is final, or if its headline says what it awaits. */
struct declared_text declared_note(const struct result_contest *c, const char *tag);
/* The same for a reason. That for DECLARED_MEMBERS is a printf format, and takes their kinds. */
const char *declared_reason_note(enum declared_reason reason, const char *tag);
/* The election's worst state. If that is a doubt, the text says so and why. */
struct declared_text declared_alarm(const struct result *r, const char *tag);
/* A hall's warnings that put no outcome in doubt, such as too few extra ballots to matter. */
struct declared_text declared_aside(const struct result *r, const char *tag);
/* The sentences of the alarm after its first, or else those of the aside. Some are empty. */
void declared_explain(const struct result_sentences *to, const struct result *r,
                      const struct declaration *all, bool are_doubts, const char *tag);
/* A cancellation or annulment, the alarm and the aside, for where the notes have no room. */
struct declared_text declared_warnings(const struct result *r, const char *tag);

/* The totals of the winners and the tied options, or of all options if there are few or nobody won.
 * Blank votes are added if there are any, or if they count towards the majority. */
void declared_votes(const struct result_lines *to, const struct result_contest *c, unsigned int way,
                    struct result_locale l);

#endif
