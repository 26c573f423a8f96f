/*
 * result_explain.c: the sentences that explain how an outcome follows from the counts, and the
 * notes that apply to the whole election.
 */
#include "common/explain/result_explain.h"

#include "common/audit/ties.h"
#include "common/define/rule_words.h"
#include "common/explain/result_chart.h"
#include "common/explain/result_events.h"
#include "common/explain/result_rule_words.h"
#include "common/explain/sentence.h"
#include "common/words/digits.h"
#include "common/words/words.h"

#include <stdio.h>
#include <string.h>

/* --- single transferable vote ---------------------------------------------------------------- */

static void explain_rounds(const struct result_sentences *to, const struct result_contest *c,
                           struct result_locale l)
{
	const uint64_t quota = count_quota(&c->count) / c->count.one;
	char text[DIGITS_TEXT], round[RESULT_TEXT];

	if (result_cell(c, ROW_QUOTA, 0).is_shown) {
		say(to, NULL, "%s", words_in(l.tag, c->contest->rule->sentence));
		say(to, "quota", words_in(l.tag, "The quota for a seat starts at %s votes, and falls if "
		                          "votes are exhausted."),
		    digits_text(text, l.tag, result_cell(c, ROW_QUOTA, 0).figure, c->table.decimals));
	} else if (c->count.rounds_len > 0) {
		say(to, "quota", words_count(l.tag, "The quota for a seat is %s vote.",
		                             "The quota for a seat is %s votes.", quota),
		    digits_text(text, l.tag, quota, 0));
	}
	if (c->redirected > 0)
		say(to, "redirected",
		    words_count(l.tag, "%s ballot starts with somebody who is not counted here, and goes "
		                "to its next choice.", "%s ballots start with somebody who is not counted "
		                "here, and go to their next choice.", c->redirected),
		    digits_text(text, l.tag, c->redirected, 0));
	if (c->only_withdrawn > 0)
		say(to, "only-withdrawn",
		    words_count(l.tag, "%s ballot ranks only candidates who are not counted here.",
		                "%s ballots rank only candidates who are not counted here.",
		                c->only_withdrawn),
		    digits_text(text, l.tag, c->only_withdrawn, 0));
	end_paragraph(to);
	for (const uint16_t *s = c->table.column; s < c->table.column + c->table.columns; s++) {
		if (result_round(round, c, *s, l)[0] != '\0')
			say(to, "transfers", words_in(l.tag, "Round %u: %s"), *s + 1u, round);
		end_paragraph(to);
	}
	if (c->table.columns < c->count.rounds_len)
		say(to, NULL, "%s", words_in(l.tag, "The rounds that are not shown only pass on more "
		                             "surplus votes."));
	if (result_cell(c, ROW_EXHAUSTED, 0).is_shown)
		say(to, NULL, "%s", words_in(l.tag, "Exhausted votes could not be transferred: the ballot "
		                             "had no further choice, or a fraction was lost in rounding."));
}

/* --- majorities and ties --------------------------------------------------------------------- */

static void explain_stage_tie(const struct result_sentences *to, const struct result_contest *c,
                              unsigned int stage, struct result_locale l)
{
	const struct count_round *s = &c->count.round[stage];
	const struct bidi_text from = result_name(c, count_source(s), l);
	const uint64_t each = c->count.round[stage - 1].votes[count_source(s)];
	char names[RESULT_TEXT], votes[DIGITS_TEXT];

	say(to, "round-ties", words_in(l.tag, "In round %u, %s were tied at %s each."), stage,
	    result_set_names(names, c, s->tied, l), result_chart_votes(votes, c, each, l.tag));
	if (s->tie_round > 0)
		say(to, "round-ties", s->surplus != 0 ?
		    words_in(l.tag, "By the rules, the latest round in which they differed decides: %s had "
		             "more votes in round %u, so that surplus was transferred first.") :
		    words_in(l.tag, "By the rules, the latest round in which they differed decides: %s had "
		             "fewer votes in round %u, and was eliminated."), from.text, s->tie_round);
	else
		say(to, "round-ties", s->surplus != 0 ?
		    words_in(l.tag, "Earlier rounds did not settle it, so an automatic lot did: the "
		             "surplus of %s was transferred first.") :
		    words_in(l.tag, "Earlier rounds did not settle it, so an automatic lot did: %s was "
		             "eliminated."), from.text);
	end_paragraph(to);
}

/* ranked.md 7.3 and protocol.md E3: names those who lost a tie with re-open nominations. */
static void explain_reopen_ties(const struct result_sentences *to, const struct result_contest *c,
                                struct result_locale l)
{
	const struct outcome_rule *rule = &c->contest->outcome;
	const struct count *count = &c->count;
	const unsigned int reopen_out = count->eliminated_in[rule->reopen];
	char names[RESULT_TEXT];
	uint64_t set = 0;

	if (!rule->is_format7 || !rule->has_reopen || count->rounds_len == 0)
		return;
	for (unsigned int i = 0; i < c->contest->options_len; i++) {
		const unsigned int out = count->eliminated_in[i];
		const struct count_round *r = &count->round[out > 0 ? out - 2 : count->rounds_len - 1];

		if (count->elected_in[i] == 0 && r->votes[i] == r->votes[rule->reopen] &&
		    (out > 0 ? reopen_out == 0 || reopen_out > out : count_has(r->elected, rule->reopen)))
			set |= UINT64_C(1) << i;
	}
	set &= ~count->rejected;
	if (set != 0)
		say(to, "reopen-ties", words_in(l.tag, "%s had as many votes as “%s”. By the rules, a "
		                                "candidate loses such a tie."),
		    result_set_names(names, c, set, l), result_name(c, rule->reopen, l).text);
	end_paragraph(to);
}

static void explain_later_ties(const struct result_sentences *to, const struct result_contest *c,
                               struct result_locale l)
{
	uint16_t order[LIMIT_OPTIONS], all = result_order(c, 0, order), those[LIMIT_OPTIONS], len = 0;
	char names[RESULT_TEXT];

	for (uint16_t i = 0; i < all; i++) {
		if (c->is_tied_later[order[i]])
			those[len++] = order[i];
		if (len == 0 ||
		    (i + 1 < all && result_votes(c, 0, order[i + 1]) == result_votes(c, 0, order[i])))
			continue;
		say(to, "later-ties", words_in(l.tag, "Once that was settled, there was another tie: %s."),
		    result_names(names, c, those, len, l));
		len = 0;
	}
}

static void explain_tie_winners(const struct result_sentences *to, const struct result_contest *c,
                                struct result_locale l)
{
	uint16_t those[LIMIT_OPTIONS], len = 0;
	char names[RESULT_TEXT];

	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if (c->outcome.is_tied[i] && c->option[i].status == RESULT_ELECTED)
			those[len++] = i;
	if (len > 0 && c->lots > 0)
		say(to, "tie-winners", words_in(l.tag, "After the published decision, %s won."),
		    result_names(names, c, those, len, l));
}

/* The manifest's tie rule defaults to "again" (a new vote), so that value may not be a deliberate
 * choice.  The text therefore names the tie rule only if it is a lot. */
static void explain_tie(const struct result_sentences *to, const struct result_contest *c,
                        struct result_locale l)
{
	uint16_t those[LIMIT_OPTIONS], len = 0;
	char names[RESULT_TEXT];

	for (uint16_t i = 0; i < c->contest->options_len; i++)
		if (c->outcome.is_tied[i])
			those[len++] = i;
	if (len == 0)
		return;
	say(to, "tie", words_in(l.tag, "There is a tie in the count: %s."),
	    result_names(names, c, those, len, l));
	explain_tie_winners(to, c, l);
	explain_later_ties(to, c, l);
	len = result_with_status(c, RESULT_TIED, those);
	if (len > 0 && c->result->stated.is_meeting)
		say(to, NULL, "%s", words_in(l.tag, "A run-off is a separate vote with its own result. The "
		                             "minutes say how the meeting dealt with this tie."));
	else if (len == 1)
		say(to, "tied-alone", words_in(l.tag, "%s is the only one still tied, but does not win "
		                               "automatically: that takes a published decision."),
		    result_name(c, those[0], l).text);
	else if (len > 1)
		say(to, NULL, "%s", c->contest->is_tie_by_lot ?
		    words_in(l.tag, "It will be settled by lot.") :
		    words_in(l.tag, "The count does not settle it."));
}

void result_explain_ties(const struct result_sentences *to, const struct result_contest *c,
                         struct result_locale l)
{
	uint16_t those[LIMIT_OPTIONS], len;
	char names[RESULT_TEXT];

	if (!c->has_outcome || c->outcome.kind != OUTCOME_DECIDED)
		return;
	explain_tie(to, c, l);
	end_paragraph(to);
	for (unsigned int i = 1; i < c->count.rounds_len; i++)
		if (c->count.round[i].tied != 0)
			explain_stage_tie(to, c, i, l);
	explain_reopen_ties(to, c, l);
	for (uint16_t i = 0; c->contest->lists != NULL && i < c->contest->outcome.apportion.lists_len;
	     i++)
		if ((len = ties_in_list(those, c, i)) > 0)
			say(to, "broken-ties", words_in(l.tag, "%s have equal votes, so their order on the "
			                                "list decides."),
			    result_names(names, c, those, len, l));
	end_paragraph(to);
}

/* Did an automatic lot begin this round? One between losers without votes changes nothing. */
static bool has_lot_that_matters(const struct result_contest *c, unsigned int stage)
{
	const struct count_round *r = &c->count.round[stage];
	bool has_winner = false;

	if (r->tied == 0 || r->tie_round > 0)
		return false;
	for (uint16_t i = 0; i < c->contest->options_len; i++)
		has_winner |= count_has(r->tied, i) && c->outcome.is_elected[i];
	return has_winner || c->count.round[stage - 1].votes[count_source(r)] > 0;
}

void result_explain_lots(const struct result_sentences *to, const struct result_contest *c,
                         struct result_locale l)
{
	if (!c->has_outcome || c->is_annulled || c->outcome.kind != OUTCOME_DECIDED)
		return;
	explain_tie(to, c, l);
	end_paragraph(to);
	for (unsigned int k = 1; k < c->count.rounds_len; k++)
		if (has_lot_that_matters(c, k))
			explain_stage_tie(to, c, k, l);
}

static void explain_ballot_quorum(const struct result_sentences *to, const struct result_contest *c,
                                  const char *tag)
{
	const uint64_t needed = c->quorum.needed;
	char text[DIGITS_TEXT];

	say(to, "quorum", c->quorum.reached < needed ?
	    words_count(tag, "Too few people voted: %s ballot was needed.",
	                "Too few people voted: %s ballots were needed.", needed) :
	    words_count(tag, "The quorum of %s ballot was reached.",
	                "The quorum of %s ballots was reached.", needed),
	    digits_text(text, tag, needed, 0));
}

static void explain_weight_quorum(const struct result_sentences *to, const struct result_contest *c,
                                  const char *tag)
{
	const struct view *v = &c->view[c->ways - 1];   /* way: unweighted or weighted */
	char text[DIGITS_TEXT];

	say(to, "quorum-weight", c->quorum_weight.reached < c->quorum_weight.needed ?
	    words_in(tag, "The quorum by voting weight, which is %s, was not reached.") :
	    words_in(tag, "The quorum by voting weight, which is %s, was reached."),
	    digits_text(text, tag, c->quorum_weight.needed, v->decimals));
	if (v->is_weighted && v->is_told)   /* is_told: its size may be shown */
		say(to, "weight-cast", words_in(tag, "Those who voted have a weight of %s."),
		    digits_text(text, tag, c->quorum_weight.reached, v->decimals));
}

void result_explain_quorum(const struct result_sentences *to, const struct result_contest *c,
                           struct result_locale l)
{
	if (c->quorum.needed > 0)
		explain_ballot_quorum(to, c, l.tag);
	if (c->quorum_weight.needed > 0)
		explain_weight_quorum(to, c, l.tag);
	end_paragraph(to);
}

static void explain_needed(const struct result_sentences *to, const struct result_contest *c,
                           struct result_locale l)
{
	char text[DIGITS_TEXT];

	switch (c->outcome.kind) {
	case OUTCOME_NO_QUORUM:
		break;
	case OUTCOME_DEPENDS:
		if (c->waits_for == MANIFEST_NONE && c->present.is_bounded)
			say(to, NULL, "%s",
			    words_in(l.tag, "The outcome depends on how many members were "
			                    "present, which the public record does not settle."));
		else if (c->waits_for == MANIFEST_NONE)
			say(to, NULL, "%s", words_in(l.tag, "The outcome depends on how many voting cards were "
			                             "handed out, which the public record does not show."));
		break;
	case OUTCOME_DECIDED:
		if (!c->has_pairs && c->ways == 1 && c->view[0].is_told &&
		    c->contest->outcome.needed != NEEDED_MOST)
			say(to, "needed", words_in(l.tag, "Votes needed: %s."),
			    digits_text(text, l.tag, c->outcome.least[0], c->view[0].decimals));
		break;
	}
}

void result_explain_unsettled(const struct result_sentences *to, const struct result_contest *c,
                              struct result_locale l)
{
	if (!c->has_outcome || c->is_annulled)
		return;
	if (c->outcome.kind == OUTCOME_NO_QUORUM && !result_is_motion(c))
		result_explain_quorum(to, c, l);
	if (c->outcome.kind == OUTCOME_DEPENDS)
		explain_needed(to, c, l);
	end_paragraph(to);
}

/* --- unusual winners ------------------------------------------------------------------------- */

/* Did any ballot contribute to this elected option's seat? */
static bool has_support(const struct result_contest *c, uint16_t option)
{
	for (unsigned int k = 0; k <= c->count.earlier_len; k++)
		for (unsigned int s = 0; s < count_at(&c->count, k)->rounds_len; s++)
			if (count_at(&c->count, k)->round[s].votes[option] > 0)
				return true;
	for (uint16_t other = 0; c->has_pairs && other < c->contest->options_len; other++)
		if (c->pairs.before[option][other] > 0)
			return true;
	return !c->has_pairs && result_votes(c, 0, option) > 0;
}

static void explain_winners(const struct result_sentences *to, const struct result_contest *c,
                            struct result_locale l)
{
	uint16_t those[LIMIT_OPTIONS], elected = result_with_status(c, RESULT_ELECTED, those), len = 0;
	char names[RESULT_TEXT];

	for (uint16_t i = 0; i < elected; i++)
		if (!has_support(c, those[i]))
			those[len++] = those[i];
	if (len > 0)
		say(to, "unsupported", c->has_pairs ?
		    words_count(l.tag, "%s wins although no ballot ranked them above anybody.",
		                "%s win although no ballot ranked them above anybody.", len) :
		    words_count(l.tag, "%s wins without a single vote.", "%s win without a single vote.",
		                len), result_names(names, c, those, len, l));
	if (!(c->result->manifest->counts_again && c->contest->is_post) &&
	    result_with_status(c, RESULT_DECLINED, those) > 0)
		say(to, NULL, "%s", words_in(l.tag, "The count does not pass a declined seat on. If a "
		                             "decision names a successor, the tables still show what the "
		                             "count gave that person."));
}

static void explain_rules(const struct result_sentences *to, const struct result_contest *c,
                          struct result_locale l)
{
	char text[RULE_SENTENCE_TEXT];

	if (c->invalid_rankings > 0)
		say(to, "invalid", words_count(l.tag, "%u ballot held no valid ranking, and counts as "
		                               "blank.", "%u ballots held no valid ranking, and count as "
		                               "blank.", c->invalid_rankings), c->invalid_rankings);
	end_paragraph(to);
	for (unsigned int i = 0; c->has_outcome && rule_sentence(text, c->contest, i, l.names, l.tag);
	     i++) {
		to->sentence(to->ctx, "limits", text);
		end_paragraph(to);
	}
}

void result_explain_count(const struct result_sentences *to, const struct result_contest *c,
                          struct result_locale l)
{
	char rule[RULE_WORDS_TEXT];

	if (c->contest->is_uncontested)
		return;
	if (c->state == RESULT_WITHHELD)
		say(to, "minimum", words_in(l.tag, "With fewer than %u ballots no result is published, "
		                            "because it could reveal how somebody voted."),
		    c->result->manifest->publish_min);
	if (c->has_outcome && rule_words(rule, c->contest, l.tag)[0] != '\0')
		to->sentence(to->ctx, "seats", rule);
	if (c->has_rounds && c->outcome.kind == OUTCOME_DECIDED)
		explain_rounds(to, c, l);
	else if (c->has_outcome)
		explain_needed(to, c, l);
	end_paragraph(to);
	if (c->has_outcome)
		explain_winners(to, c, l);
	end_paragraph(to);
	explain_rules(to, c, l);
}

/* --- the whole election ---------------------------------------------------------------------- */

void result_explain_remote(const struct result_sentences *to, const struct result *r,
                           struct result_locale l)
{
	const struct manifest_remote *remote = &r->manifest->remote;
	const char *tag = l.tag;
	char origins[MANIFEST_GATEWAYS_MAX * (MANIFEST_ORIGIN_BYTES + 2)];
	size_t at = 0;

	for (uint16_t i = 0; i < remote->gateways_len; i++)
		at += (size_t)snprintf(origins + at, sizeof(origins) - at, "%s%s", i == 0 ? "" : ", ",
		                       remote->gateways[i]);
	if (at == 0)
		return;
	say(to, "gateways", words_in(tag, "People could vote online, at %s."), origins);
	say(to, NULL, "%s", words_in(tag, "Online voting suits elections with a low risk of coercion: "
	                             "nobody can check that a voter was alone, and voters have to "
	                             "trust their device and that website."));
	end_paragraph(to);
}

void result_explain_claims(const struct result_sentences *to, const struct result *r,
                           struct result_locale l)
{
	const char *organisation = r->manifest->claims.organisation;
	const char *operator = r->manifest->claims.operator;

	if (organisation != NULL)
		say(to, "claims", words_in(l.tag, "Held by %s."), bidi_isolate(organisation).text);
	if (operator != NULL)
		say(to, "claims", words_in(l.tag, "The server was run by %s."),
		    bidi_isolate(operator).text);
	if (organisation != NULL || operator != NULL)
		say(to, NULL, "%s", words_in(l.tag, "The signed rules say so; the checks cannot confirm "
		                             "it."));
	end_paragraph(to);
}

void result_explain_election(const struct result_sentences *to, const struct result *r,
                             struct result_locale l)
{
	result_explain_claims(to, r, l);
	result_explain_remote(to, r, l);
	result_events_explain(to, r, l);
}

/* --- joining the sentences into paragraphs --------------------------------------------------- */

static void paragraph_add(void *ctx, const char *fact, const char *text)
{
	struct result_paragraph *p = ctx;
	const size_t len = strlen(p->text);

	(void)fact;   /* only the result page checks the facts in sentences */
	(void)snprintf(p->text + len, sizeof(p->text) - len, "%s%s", len == 0 ? "" : " ", text);
}

static void paragraph_end(void *ctx)
{
	struct result_paragraph *p = ctx;

	if (p->text[0] != '\0')
		p->to->line(p->to->ctx, p->text);
	p->text[0] = '\0';
}

struct result_sentences result_paragraphs(struct result_paragraph *p,
                                          const struct result_lines *to)
{
	p->to = to;
	p->text[0] = '\0';
	return (struct result_sentences){ paragraph_add, paragraph_end, p };
}

void result_explain_outcome_only(const struct result_lines *to, const struct result_contest *c,
                                 struct result_locale l)
{
	struct result_paragraph p;
	const struct result_sentences sentences = result_paragraphs(&p, to);

	result_explain_quorum(&sentences, c, l);
	result_explain_count(&sentences, c, l);
	result_explain_ties(&sentences, c, l);
	result_explain_seats(&sentences, c, l);
}

void result_explain(const struct result_lines *to, const struct result_contest *c,
                    struct result_locale l)
{
	struct result_paragraph p;
	const struct result_sentences sentences = result_paragraphs(&p, to);

	result_explain_outcome_only(to, c, l);
	result_explain_next(&sentences, c, l);
}

void result_explain_rules(const struct result_lines *to, const struct result_contest *c,
                          struct result_locale l)
{
	struct result_paragraph p;
	const struct result_sentences sentences = result_paragraphs(&p, to);

	if (!c->contest->is_uncontested)
		explain_rules(&sentences, c, l);
	result_explain_unsettled(&sentences, c, l);
	result_explain_lots(&sentences, c, l);
	result_explain_seats(&sentences, c, l);
	result_explain_next(&sentences, c, l);
}

void result_explain_outcome(const struct result_sentences *to, const struct result_contest *c,
                            struct result_locale l)
{
	result_explain_unsettled(to, c, l);
	if (c->has_outcome && !c->is_annulled)
		result_explain_winners(to, c, l);
	if (c->has_outcome && !c->is_annulled && c->outcome.kind == OUTCOME_DECIDED) {
		result_explain_lots(to, c, l);
		result_explain_last_seat(to, c, l);
		result_explain_vacancies(to, c, l);
	}
	result_explain_next(to, c, l);
}

void result_outcome_notes(const struct result_lines *to, const struct result_contest *c,
                          struct result_locale l)
{
	struct result_paragraph p;
	const struct result_sentences sentences = result_paragraphs(&p, to);

	result_contest_decisions(to, c, l);
	result_explain_outcome(&sentences, c, l);
}

void result_remarks(const struct result_lines *to, const struct result *r, struct result_locale l)
{
	struct result_paragraph p;
	const struct result_sentences sentences = result_paragraphs(&p, to);

	result_explain_election(&sentences, r, l);
}
