/*
 * declaration_words.c: the sentences of declaration_words.h.
 */
#include "common/explain/declaration_words.h"

#include "common/audit/ties.h"
#include "common/explain/result_chart.h"
#include "common/explain/result_events.h"
#include "common/explain/result_papers.h"
#include "common/explain/result_register.h"
#include "common/text/bounded.h"
#include "common/words/digits.h"
#include "common/words/words.h"

#include <stdio.h>
#include <string.h>

enum { FEW_OPTIONS = 6 };

const char *declared_reason_note(enum declared_reason reason, const char *tag)
{
	switch (reason) {
	case DECLARED_PAPERS_DIFFER:
		return words_in(tag, "In doubt: the papers differ from the electronic count.");
	case DECLARED_EXTRA_BALLOTS:
		return words_in(tag, "In doubt: extra ballots could have decided this outcome.");
	case DECLARED_LOST_BALLOTS:
		return words_in(tag, "In doubt: ballots may be missing.");
	case DECLARED_MEMBERS:
		return words_in(tag, "In doubt: votes that cannot be checked (%s) could have decided this "
		                     "outcome.");
	case DECLARED_RUN_OFF:
		return words_in(tag, "In doubt: the result of the run-off is itself in doubt.");
	case DECLARED_EARLIER_POST:
		return words_in(tag, "In doubt: this depends on an earlier post that is in doubt.");
	case DECLARED_AWAITS_HAND_COUNT:
		return words_in(tag, "Provisional until the papers have been counted by hand.");
	case DECLARED_AWAITS_CHECKS:
	case DECLARED_AWAITS_DECISION:
	case DECLARED_NO_REASON:
		break;
	}
	return "";
}

struct declared_text declared_note(const struct result_contest *c, const char *tag)
{
	const struct declaration d = declare(c);
	struct declared_text out = { .state = d.state, .reason = d.reason };
	char cases[STATED_TEXT];

	result_events_cases(cases, c->result, tag);
	(void)snprintf(out.text, sizeof(out.text), declared_reason_note(d.reason, tag), cases);
	return out;
}

static void add_if(struct declared_text *to, bool applies, const char *sentence)
{
	if (applies && sentence[0] != '\0')
		bounded_sentence(to->text, sizeof(to->text), "%s", sentence);
}

void declared_explain(const struct result_sentences *to, const struct result *r,
                      const struct declaration *all, bool are_doubts, const char *tag)
{
	char text[RESULT_TEXT];

	if (are_doubts == declared_has(all, DECLARED_PAPERS_DIFFER))
		to->sentence(to->ctx, "papers-counted", result_papers_warning(r, tag));
	if (are_doubts == declared_has(all, DECLARED_EXTRA_BALLOTS))
		to->sentence(to->ctx, "register", result_register_warning(text, r, tag));
	if (are_doubts == declared_has(all, DECLARED_LOST_BALLOTS))
		to->sentence(to->ctx, NULL, result_events_warning(r, tag));
}

static void add_sentence(void *to, const char *fact, const char *sentence)
{
	(void)fact;
	add_if(to, true, sentence);
}

/* Adds the warnings that are reasons for a doubt, or else those that are not. */
static void add_warnings(struct declared_text *to, const struct result *r, struct declaration all,
                         bool are_doubts, const char *tag)
{
	to->state = all.state;
	to->reason = all.reason;
	add_if(to, are_doubts && all.state == DECLARED_IN_DOUBT,
	       words_in(tag, "This result is in doubt."));
	declared_explain(&(struct result_sentences){ add_sentence, NULL, to }, r, &all, are_doubts,
	                 tag);
}

struct declared_text declared_alarm(const struct result *r, const char *tag)
{
	struct declared_text out = { .text = "" };

	add_warnings(&out, r, declare_all(r), true, tag);
	return out;
}

struct declared_text declared_aside(const struct result *r, const char *tag)
{
	struct declared_text out = { .text = "" };

	add_warnings(&out, r, declare_all(r), false, tag);
	return out;
}

struct declared_text declared_warnings(const struct result *r, const char *tag)
{
	const struct declaration all = declare_all(r);
	struct declared_text out = { .text = "" };

	add_if(&out, r->contests_len == 0, words_in(tag, "The election was cancelled."));
	add_if(&out, r->is_annulled, words_in(tag, "The result was annulled."));
	add_warnings(&out, r, all, true, tag);
	add_warnings(&out, r, all, false, tag);
	return out;
}

void declared_votes(const struct result_lines *to, const struct result_contest *c, unsigned int way,
                    struct result_locale l)
{
	uint16_t order[LIMIT_OPTIONS], len = result_order(c, way, order);
	const bool shows_all = len <= FEW_OPTIONS || c->outcome.elected + c->outcome.tied == 0;
	char text[2 * RESULT_TEXT], name[RESULT_TEXT];
	size_t at = 0;

	for (uint16_t i = 0; i < len; i++) {
		struct result_bar bar = { .option = order[i] };

		if (c->table.has_transfers)
			result_chart_bar(&bar, c, i, l.tag);
		else
			(void)digits_text(bar.votes, l.tag, result_votes(c, way, order[i]),
			                  c->view[way].decimals);
		if (bar.votes[0] == '\0' || (!shows_all && !result_is_leading(c, way, bar.option) &&
		                             ties_prospect(c, bar.option) != TIE_WINS_ANYWAY))
			continue;
		if (at > RESULT_TEXT / 2) {
			to->line(to->ctx, text);
			at = 0;
		}
		at += (size_t)snprintf(text + at, sizeof(text) - at, "%s%s:\u00a0%s", at == 0 ? "" : " · ",
		                       result_labelled_name(name, c, bar.option, l), bar.votes);
		if (c->table.has_transfers && c->count.eliminated_in[bar.option] > 0)
			at += (size_t)snprintf(text + at, sizeof(text) - at, " (%s)", bar.note);
	}
	if (at > 0 && c->contest->blank &&
	    (c->view[way].counts[0] > 0 || c->contest->outcome.base == BASE_BALLOTS))
		(void)snprintf(text + at, sizeof(text) - at, " · %s:\u00a0%s",
		               words_in(l.tag, "Blank votes"),
		               digits_text(name, l.tag, c->view[way].counts[0], c->view[way].decimals));
	if (at > 0)
		to->line(to->ctx, text);
}
