/*
 * result_events.c: sorts an election's special cases by source and topic, and words their effect.
 */
#include "common/explain/result_events.h"

#include "common/audit/result_doubt.h"
#include "common/audit/result_rules.h"
#include "common/explain/declaration.h"
#include "common/explain/sentence.h"
#include "common/text/bounded.h"
#include "common/words/words.h"

#include <string.h>

enum topic { TOPIC_OUTAGES, TOPIC_LIST, TOPIC_CODES, TOPIC_PAPERS, TOPICS };

/* The page's script knows these names too (summary_facts.ts). */
static const char *const TOPIC_NAMES[TOPICS] = {
	WORDS("Server outages"), WORDS("List of voters"), WORDS("Voting codes"), WORDS("Paper ballots")
};
static const char *const STATED_HEADING =
	WORDS("From the publisher’s own records, which the checks do not cover");

static enum topic topic_of(enum stated_count which)
{
	switch (which) {
	case STATED_REMOVED:
		return TOPIC_LIST;
	case STATED_UNREACHED:
	case STATED_PRINTED:
	case STATED_REDIRECTED:
	case STATED_BLOCKED:
	case STATED_UNCONFIRMED:
		return TOPIC_CODES;
	case STATED_SPOILED:
	case STATED_UNTYPED:
	case STATED_UNOPENED:
	case STATED_CONFIRMERS:
	case STATED_MISTAKEN:
	case STATED_SURPLUS:
	case STATED_INVALID:
		return TOPIC_PAPERS;
	case STATED_RESTORES:
	case STATED_LOST:
	case STATED_STOPPED:
	case STATED_INTERRUPTED:
	case STATED_LAST_HOUR:
	case STATED_COUNTS:
		break;
	}
	return TOPIC_OUTAGES;
}

/* --- the table ------------------------------------------------------------------------------- */

static void explain_added(const struct result_sentences *to, const struct result *r,
                          const char *tag)
{
	const unsigned int added = r->late.given, voted = r->late.voted;

	if (added == 0)
		return;
	say(to, "added", words_count(tag, "%u voter was added during the vote.",
	                             "%u voters were added during the vote.", added), added);
	say(to, "added", words_count(tag, "%u ballot came from added voters.",
	                             "%u ballots came from added voters.", voted), voted);
}

static void explain_removed(const struct result_sentences *to, const struct result *r,
                            struct result_locale l)
{
	if (r->removed == 0)
		return;
	say(to, "removed", words_count(l.tag, "%u member was removed during the vote, and does not "
	                               "count towards the turnout, a quorum or a majority.",
	                               "%u members were removed during the vote, and do not count "
	                               "towards the turnout, a quorum or a majority.", r->removed),
	    r->removed);
	for (const struct result_contest *c = r->contests; c < r->contests + r->posts_len; c++)
		if (c->is_changed_by_removals)
			say(to, "removed-effect", words_in(l.tag, "That changed the outcome of “%s”."),
			    result_title(c, l).text);
}

static void explain_papers(const struct result_sentences *to, const struct result *r,
                           const char *tag)
{
	say(to, "papers", words_count(tag, "The tellers checked in %u paper ballot, and typed in %u.",
	                              "The tellers checked in %u paper ballots, and typed in %u.",
	                              r->papers_received), r->papers_received, r->papers_entered);
	say(to, NULL, "%s", words_in(tag, "Only the tellers can confirm that this matches the "
	                             "papers."));
}

static bool has_recorded(const struct result *r)
{
	return r->late.given > 0 || r->removed > 0 || r->papers_received > 0;
}

/* Does the publisher state this number, and the archive not show it anyway? */
static bool is_stated(const struct result *r, enum stated_count which)
{
	return r->stated.count[which] > 0 &&
	       (which != STATED_REMOVED || r->stated.count[which] != r->removed);
}

/* Returns a set of topics. */
static unsigned int stated_topics(const struct result *r)
{
	unsigned int set = 0;

	for (enum stated_count i = 0; i < STATED_COUNTS; i++)
		set |= (unsigned int)is_stated(r, i) << topic_of(i);
	return set;
}

bool result_has_events(const struct result *r)
{
	return has_recorded(r) || stated_topics(r) != 0;
}

static void list_stated(const struct result_events *to, const struct result *r, const char *tag)
{
	char text[STATED_TEXT];

	to->source(to->sentences.ctx, words_in(tag, STATED_HEADING), true);
	for (enum topic topic = 0; topic < TOPICS; topic++) {
		if ((stated_topics(r) >> topic & 1) == 0)
			continue;
		to->topic(to->sentences.ctx, words_in(tag, TOPIC_NAMES[topic]));
		for (enum stated_count i = 0; i < STATED_COUNTS; i++)
			if (topic_of(i) == topic && is_stated(r, i))
				say(&to->sentences, NULL, "%s", stated_sentence(text, &r->stated, i, tag));
		end_paragraph(&to->sentences);
	}
}

void result_events_list(const struct result_events *to, const struct result *r,
                        struct result_locale l)
{
	const struct result_sentences *row = &to->sentences;

	if (has_recorded(r))
		to->source(row->ctx, words_in(l.tag, "From the public record"), false);
	if (r->late.given > 0 || r->removed > 0) {
		to->topic(row->ctx, words_in(l.tag, TOPIC_NAMES[TOPIC_LIST]));
		explain_added(row, r, l.tag);
		explain_removed(row, r, l);
		end_paragraph(row);
	}
	if (r->papers_received > 0) {
		to->topic(row->ctx, words_in(l.tag, TOPIC_NAMES[TOPIC_PAPERS]));
		explain_papers(row, r, l.tag);
		end_paragraph(row);
	}
	if (stated_topics(r) != 0)
		list_stated(to, r, l.tag);
}

/* --- the effect ------------------------------------------------------------------------------ */

/* Were all candidates elected, with no requirement that fewer or more ballots could have missed? */
static bool has_no_rival(const struct result_contest *c)
{
	const struct outcome_rule *rule = &c->contest->outcome;
	unsigned int standing = 0;

	for (uint16_t i = 0; i < c->contest->options_len; i++)
		standing += !c->is_passed_over[i] || c->option[i].status == RESULT_DECLINED ||
		            c->option[i].reason == RESULT_BY_OTHER_POST;
	return c->has_outcome && !result_has_rules(c) && rule->needed == NEEDED_MOST &&
	       c->quorum.needed + c->quorum_weight.needed == 0 && standing == c->outcome.elected;
}

bool result_events_is_close(const struct result_contest *c)
{
	return result_has_doubt(c->result) && c->ways > 0 && !result_has_no_bound(c) &&
	       !has_no_rival(c) && !result_own_count_is_safe(c);
}

enum result_effect result_events_effect_of(const struct result_contest *c)
{
	if (!result_has_doubt(c->result) || c->state == RESULT_CALLED_OFF ||
	    !result_contest_may_depend(c))
		return EFFECT_NONE;
	if (result_doubt_is_unbounded(c->result))
		return EFFECT_UNBOUNDED;
	if (has_no_rival(c))
		return EFFECT_NO_RIVAL;
	if (result_own_count_is_safe(c))
		return EFFECT_INDIRECT;
	return result_has_no_bound(c) ? EFFECT_UNTESTED : EFFECT_CLOSE;
}

void result_events_cases(char out[static STATED_TEXT], const struct result *r, const char *tag)
{
	const uint32_t *n = r->stated.count;
	const bool has_changes = r->removed > 0 || n[STATED_REMOVED] > 0 || n[STATED_REDIRECTED] > 0 ||
	                         n[STATED_BLOCKED] > 0;
	const struct {
		bool applies;
		const char *name;
	} cases[] = {
		{ n[STATED_LOST] > 0, WORDS("lost ballots") },
		{ n[STATED_LOST] == 0 && n[STATED_RESTORES] > 0, WORDS("possibly lost ballots") },
		{ n[STATED_STOPPED] > 0 || n[STATED_INTERRUPTED] > 0, WORDS("server outages") },
		{ r->papers_received > 0 || n[STATED_UNOPENED] > 0, WORDS("paper ballots") },
		{ n[STATED_PRINTED] > 0, WORDS("letters by post") },
		{ n[STATED_UNREACHED] > 0 || n[STATED_UNCONFIRMED] > 0, WORDS("undelivered codes") },
		{ r->late.given > 0 && !has_changes, WORDS("voters who were added late") },
		{ has_changes, WORDS("list changes") },
	};

	out[0] = '\0';
	for (size_t i = 0; i < sizeof(cases) / sizeof(*cases); i++) {
		const size_t len = strlen(out);

		if (cases[i].applies)
			(void)snprintf(out + len, STATED_TEXT - len, "%s%s", len == 0 ? "" : ", ",
			               words_in(tag, cases[i].name));
	}
}

const char *result_events_effect(char out[static RESULT_TEXT], const struct result_contest *c,
                                 const char *tag)
{
	char cases[STATED_TEXT];

	out[0] = '\0';
	if (!result_doubt_is_unbounded(c->result) || stated_has_losses(&c->result->stated) ||
	    c->state == RESULT_CALLED_OFF || c->contest->is_uncontested)
		return out;
	result_events_cases(cases, c->result, tag);
	(void)snprintf(out, RESULT_TEXT,
	               words_in(tag, "The special cases (%s) may have mattered to this outcome."),
	               cases);
	return out;
}

/* Names a set of contests after an introduction, unless the set is empty. */
static void name_contests(const struct result_sentences *to, const struct result *r, uint64_t set,
                          const char *introduction, struct result_locale l)
{
	enum { LIST_BYTES = 3 * sizeof(struct bidi_text) }; /* all lists then fit in RESULT_TEXT */
	size_t bytes = 0;

	if (set != 0)
		say(to, "effect", "%s", introduction);
	while (set != 0) {
		const struct result_contest *c = &r->contests[__builtin_ctzll(set)];

		set &= set - 1;
		say(to, "effect", set != 0 ? words_in(l.tag, "“%s”,") : words_in(l.tag, "“%s”."),
		    result_title(c, l).text);
		bytes += strlen(result_title(c, l).text) + strlen("“”, ");
		if (bytes > LIST_BYTES && set != 0) {
			end_paragraph(to);
			bytes = 0;
		}
	}
}

/* The page's script checks this word for word (summary_facts.ts). */
void result_events_conclusion(const struct result_sentences *to, const struct result *r,
                              struct result_locale l)
{
	uint64_t with[EFFECT_INDIRECT + 1] = { 0 };
	char cases[STATED_TEXT];

	if (r->contests_len == 0 || !result_has_doubt(r))
		return;
	for (uint16_t i = 0; i < r->posts_len; i++)
		with[result_events_effect_of(&r->contests[i])] |= UINT64_C(1) << i;
	result_events_cases(cases, r, l.tag);
	/* Late voters in a clear result are no news. The table of events still counts them. */
	if (__builtin_popcountll(with[EFFECT_NONE]) == r->posts_len &&
	    strcmp(cases, words_in(l.tag, "voters who were added late")) == 0)
		return;
	say(to, "effect", words_in(l.tag, "This election had special cases (%s)."), cases);
	name_contests(to, r, with[EFFECT_CLOSE],
	              words_count(l.tag, "This outcome is close enough for them to matter:",
	                          "These outcomes are close enough for them to matter:",
	                          (unsigned int)__builtin_popcountll(with[EFFECT_CLOSE])), l);
	name_contests(to, r, with[EFFECT_UNTESTED],
	              words_in(l.tag, "Their effect is not calculated for the kind of count in:"), l);
	name_contests(to, r, with[EFFECT_INDIRECT],
	              words_in(l.tag, "Another winner of an earlier post could change:"), l);
	name_contests(to, r, with[EFFECT_NO_RIVAL], words_in(l.tag, "Nobody else could have won:"), l);
	if (with[EFFECT_UNBOUNDED] != 0)
		say(to, "effect", "%s", words_in(l.tag, "They may have mattered to every outcome."));
	else if (with[EFFECT_NONE] != 0 && declare_all(r).state != DECLARED_IN_DOUBT)
		say(to, "effect", "%s",
		    __builtin_popcountll(with[EFFECT_NONE]) == r->posts_len ?
		        words_in(l.tag, "They could not have changed any outcome.") :
		        words_in(l.tag, "They could not have changed any other outcome."));
	end_paragraph(to);
}

void result_events_brief(const struct result_sentences *to, const struct result *r,
                         struct result_locale l)
{
	char cases[STATED_TEXT];

	if (stated_has_losses(&r->stated) || result_doubt_is_unbounded(r)) {
		result_events_conclusion(to, r, l);
		return;
	}
	if (r->contests_len == 0 || !result_has_doubt(r))
		return;
	result_events_cases(cases, r, l.tag);
	if (strcmp(cases, words_in(l.tag, "paper ballots")) == 0 && r->papers_received > 0)
		say(to, NULL,
		    words_count(l.tag, "%u member voted on paper, as the result page explains.",
		                "%u members voted on paper, as the result page explains.",
		                r->papers_received),
		    r->papers_received);
	else
		say(to, NULL,
		    words_in(l.tag, "The result page says whether this election’s special cases (%s) "
		                    "could have changed an outcome."),
		    cases);
	end_paragraph(to);
}

/* --- plain paragraphs and notes -------------------------------------------------------------- */

void result_events_explain(const struct result_sentences *to, const struct result *r,
                           struct result_locale l)
{
	char text[RESULT_TEXT];

	explain_added(to, r, l.tag);
	explain_removed(to, r, l);
	end_paragraph(to);
	if (r->papers_received > 0)
		explain_papers(to, r, l.tag);
	end_paragraph(to);
	if (stated_topics(r) != 0)
		say(to, NULL, "%s:", words_in(l.tag, STATED_HEADING));
	for (enum stated_count i = 0; i < STATED_COUNTS; i++)
		if (is_stated(r, i))
			say(to, NULL, "%s", stated_sentence(text, &r->stated, i, l.tag));
	end_paragraph(to);
	result_events_conclusion(to, r, l);
}

const char *result_events_gaps(char out[static RESULT_TEXT], uint32_t minutes, const char *tag)
{
	const size_t at = (size_t)snprintf(out, RESULT_TEXT, "%s: ", words_in(tag, STATED_HEADING));

	(void)snprintf(out + at, RESULT_TEXT - at, words_count(tag,
		"The server has no records for about %u minute of the vote, for example during a restart.",
		"The server has no records for about %u minutes of the vote, for example during a restart.",
		minutes), minutes);
	return out;
}

const char *result_events_corrections(char out[static RESULT_TEXT], const struct audit *a,
                                      uint16_t unit, struct result_locale l)
{
	const struct bidi_text name = bidi_isolate(a->manifest->units[unit].name.in[l.names]);
	struct election_corrections c;

	out[0] = '\0';
	election_corrections(a->election, unit, &c);
	if (c.struck + c.added > 0)
		bounded_append(out, RESULT_TEXT, "",
		               words_in(l.tag,
		                        "Voter list of %s: %u removed, %u added, %u voting codes "
		                        "replaced, blocked or given to late voters (new codes used: %u)"),
		               name.text, c.struck, c.added, c.changed, c.changed_voted);
	else if (c.changed > 0)
		bounded_append(out, RESULT_TEXT, "",
		               words_count(l.tag,
		                           "Voter list of %s: %u voting code was replaced, blocked or "
		                           "given to a late voter (new codes used: %u)",
		                           "Voter list of %s: "
		                           "%u voting codes were replaced, blocked or given to late voters "
		                           "(new codes used: %u)",
		                           c.changed),
		               name.text, c.changed, c.changed_voted);
	return out;
}

const char *result_events_note(const struct manifest *m, const struct audit_report *report)
{
	static const char CATEGORY[] = "other: ";

	return manifest_is_remote(m) && report->by.role == PARTY_OFFICER && !report->is_proven &&
	       !report->has_about && strncmp(report->text, CATEGORY, strlen(CATEGORY)) == 0 ?
	       report->text + strlen(CATEGORY) : NULL;
}

const char *result_events_warning(const struct result *r, const char *tag)
{
	return stated_has_losses(&r->stated) ?
	           words_in(tag, "Ballots may be missing from this result.") :
	           "";
}
