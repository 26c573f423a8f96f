/*
 * verdict.c: the top of the result page, with the title, the voter's look-up and the verdict.
 *
 * With a result, the verdict is a narrow banner. After a failure or cancellation the banner fills
 * the screen and answers the obvious questions. page/src/words.ts has the messages for the
 * browser's own check.
 */
#include "voter-client/observer/site/site.h"

#include "common/text/bounded.h"
#include "common/words/date.h"
#include "common/words/words.h"
#include "voter-client/observer/site/register.h"

#include <string.h>

static bool is_cancelled(const struct site *s)
{
	return s->a->verdict == AUDIT_GOOD && s->a->election != NULL &&
	       election_phase(s->a->election) == PHASE_CANCELLED;
}

static bool is_in_doubt(const struct site *s)
{
	return s->has_result && declare_all(s->result).state == DECLARED_IN_DOUBT;
}

/* No check failed, but the election has not reached its result yet. */
static bool is_running(const struct site *s)
{
	return s->a->verdict == AUDIT_UNDECIDED && s->a->cause != CAUSE_UNKNOWN && !s->a->is_cut &&
	       s->a->election != NULL && election_phase(s->a->election) < PHASE_FINAL;
}

/* Whether the failure implicates the election itself, and not just this copy, which anybody could
 * have damaged. Only then is the banner red. */
static bool implicates_election(const struct audit *a)
{
	return a->verdict == AUDIT_PROBLEM && (a->cause == CAUSE_NONE || a->cause == CAUSE_DEFINITION ||
	                                       a->cause == CAUSE_CONTRADICTION);
}

/* --- headlines ------------------------------------------------------------------------------- */

static const char *problem(const struct site *s)
{
	switch (s->a->cause) {
	case CAUSE_STRANGER:   /* another election's archive */
		return words_in(s->tag, "This is not the election that was asked for.");
	case CAUSE_CHANGED:
	case CAUSE_FOREIGN:   /* a record after the blocks is invalid */
	case CAUSE_NO_ARCHIVE:
		return words_in(s->tag, "This copy is damaged. Please download another.");
	case CAUSE_OLD:
		return words_in(s->tag, "The end of this copy is missing. Please download another.");
	case CAUSE_DEFINITION:
		return words_in(s->tag, "This election’s setup is invalid.");
	case CAUSE_CONTRADICTION:
		return words_in(s->tag, "Two signed records contradict each other.");
	case CAUSE_NONE:
	case CAUSE_UNKNOWN:
	case CAUSE_LATER_VOTE:
		break;
	}
	return words_in(s->tag, "A check of the count failed.");
}

static unsigned int count_missing(const struct audit *a)
{
	unsigned int missing = 0;

	for (int i = 0; i < AUDIT_CHECKS; i++)
		missing += a->lines[i].outcome != AUDIT_HELD;   /* HELD: passed */
	return missing;
}

static void headline(const struct site *s)
{
	if (s->live != NULL)
		html_text(s, site_phase(s, s->live->phase));
	else if (s->a->verdict == AUDIT_PROBLEM)
		html_text(s, problem(s));
	else if (is_running(s))
		html_text(s, site_phase(s, election_phase(s->a->election)));
	else if (s->a->verdict == AUDIT_UNDECIDED)
		html_say(s, words_in(s->tag, "Not confirmed yet: %u of the %u checks need a newer copy."),
		         count_missing(s->a), (unsigned int)AUDIT_CHECKS);
	else if (is_cancelled(s))
		html_text(s, words_in(s->tag, "This election was cancelled. It has no result."));
	else if (s->result->is_annulled)
		html_text(s, words_in(s->tag, "This election was annulled."));
	else if (is_in_doubt(s))
		html_text(s, words_in(s->tag, "Checking the count cannot remove this doubt."));
	else
		html_text(s, words_in(s->tag, "The publisher has checked this count."));
}

void site_headline(const struct site *s)
{
	char text[RESULT_TEXT];

	html_fill(s, "%s%s",
	          s->m == NULL ? words_in(s->tag, "An election") :
	                         bidi_isolate(s->m->title.in[s->language]).text,
	          words_in(s->tag, ": "));
	if (s->has_result)
		html_text(s, result_headline(text, &s->result->contests[0], site_locale(s)));
	else
		headline(s);
}

/* --- the explanation under the headline ------------------------------------------------------ */

/* Say that the checks passed on the publisher's computer. The page's script replaces the banner
 * once the browser has checked the archive itself. */
static void why_checked(const struct site *s)
{
	char text[RESULT_TEXT];

	if (!is_in_doubt(s)) {
		html(s, "<span data-fact=\"checks-passed\">");
		html_link(s, "#check",
		          words_in(s->tag, "All %u checks passed on the publisher’s computer. "
		                           "[Check it yourself]."),
		          (unsigned int)AUDIT_CHECKS);
		html(s, "</span> ");
	}
	html(s, "<span id=\"tested\">");
	if (s->risk.has_stations)
		html_fact(s, "audit-summary", "%s", risk_summary(text, &s->risk, s->tag));
	html(s, " ");
	html_link(s, "#sure", words_in(s->tag, "[What the checks cannot show]"));
	html(s, "</span>");
}

static void missing(const struct site *s)
{
	char names[512] = "";

	for (int i = 0; i < AUDIT_CHECKS; i++)
		if (s->a->lines[i].outcome != AUDIT_HELD)
			bounded_append(names, sizeof(names), ", ", "%s", audit_check_name((enum audit_check)i));
	html_say(s, words_in(s->tag, "Missing: %s."), names);
	html(s, " ");
}

static const char *tag_of_page;

static const char *in_page(const char *text)
{
	return words_in(tag_of_page, text);
}

/* Write the command line's explanation of the failure, in the page's language. */
static void explain(const struct site *s)
{
	struct fault words = { 0 };

	tag_of_page = s->tag;
	fault_speak(in_page);
	(void)audit_explain(&words, s->a, "election.kalpis");
	fault_speak(NULL);
	html_say(s, "%s %s ", words.why, words.next);
}

static void why_unsure(const struct site *s)
{
	if (s->a->cause == CAUSE_UNKNOWN || s->a->cause == CAUSE_LATER_VOTE) {
		explain(s);
		return;
	}
	html_fill(s, "%s ", words_in(s->tag, "No check has failed so far."));
	if (s->a->is_cut)
		html_say(s, words_in(s->tag, "However, the file is incomplete."));
	else if (is_running(s))
		html_say(s, words_in(s->tag, "In this copy the election is not over."));
	html(s, " ");
	if (!is_running(s))
		missing(s);
	html_link(s, "#check", words_in(s->tag, "[Download the latest archive] and check again."));
}

static void why(const struct site *s)
{
	if (s->live != NULL)
		site_live_why(s);
	else if (s->a->verdict == AUDIT_UNDECIDED)
		why_unsure(s);
	else if (is_cancelled(s))
		html_text(s, words_in(s->tag, "No ballot was decrypted in the public record."));
	else if (s->a->verdict == AUDIT_GOOD)
		why_checked(s);
	else if (implicates_election(s->a))
		html_text(s, words_in(s->tag, "Do not rely on a result until this is explained."));
	else if (s->a->cause != CAUSE_STRANGER)
		html_text(s, words_in(s->tag, "That says nothing about the election: only this file is "
		                      "affected."));
}

/* --- questions and answers ------------------------------------------------------------------- */

static void ask(const struct site *s, const char *question)
{
	html_fill(s, "<div><dt>%s</dt><dd>", question);
}

/* The check that failed, and why, in the language of the page. */
static void detail(const struct site *s)
{
	if (s->a->cause == CAUSE_STRANGER)
		return;
	html_say(s, words_in(s->tag, "Check %u, “%s”, failed at block %llu:"),
	         (unsigned int)s->a->failed + 1, audit_check_name(s->a->failed),
	         (unsigned long long)s->a->failed_height);
	html_fill(s, " %s", words_in(s->tag, status_text(s->a->failed_st)));
}

static void answer_copy(const struct site *s)
{
	ask(s, words_in(s->tag, "What happened?"));
	if (s->a->cause != CAUSE_STRANGER)
		html_text(s, words_in(s->tag, "Part of the file differs from what was signed. The download "
		                      "may have gone wrong, or somebody changed this copy."));
	html(s, " ");
	explain(s);
	html(s, "</dd></div>");
	ask(s, words_in(s->tag, "Is the result in doubt?"));
	html_fill(s, "%s</dd></div>",
	          words_in(s->tag, "Not because of this. This page shows no figures, because such a "
	                           "copy could say anything."));
	ask(s, words_in(s->tag, "What now?"));
	html_fill(s, "%s ",
	          words_in(s->tag, "Download the archive again, preferably from another source, and "
	                           "check that copy."));
	detail(s);
	html(s, "</dd></div>");
}

static void answer_contradiction(const struct site *s)
{
	ask(s, words_in(s->tag, "What happened?"));
	if (s->a->cause == CAUSE_CONTRADICTION)
		html_fill(s, "%s ",
		          words_in(s->tag, "Somebody signed a statement that contradicts the rest of the "
		                           "record. A faulty download cannot cause that, because signing "
		                           "needs a secret key."));
	detail(s);
	html(s, "</dd></div>");
	ask(s, words_in(s->tag, "Is the result wrong?"));
	html_fill(s, "%s</dd></div>",
	          words_in(s->tag, "Nobody can say yet. It may be a technical error or fraud. This "
	                           "page shows no figures until that is known."));
	ask(s, words_in(s->tag, "What now?"));
	html_say(s, words_in(s->tag, "Keep this file: it is evidence. Show it to an observer and to "
	                     "the election officer, %s."),
	         bidi_isolate(s->m == NULL ? "" : s->m->officer->name).text);
	html(s, "</dd></div>");
}

static void answer_cancelled(const struct site *s)
{
	const struct chronicle *said = &s->day->chronicle;
	const char *comma = "";
	char day[WORDS_DATE];

	ask(s, words_in(s->tag, "Who decided?"));
	html_say(s, words_in(s->tag, "These trustees signed the decision on %s:"),
	         words_local_date(day, s->tag, (uint32_t)said->cancel_time));
	for (uint16_t i = 0; i < s->m->trustees_len; i++) {
		if ((said->cancelled >> i & 1) == 0)
			continue;
		html_say(s, "%s %s", comma, bidi_isolate(s->m->trustees[i].name).text);
		comma = ",";
	}
	html(s, "</dd></div>");
	ask(s, words_in(s->tag, "Why?"));
	html_say(s, words_in(s->tag, "In their words: “%s”"),
	         bidi_isolate(said->why[s->language]).text);
	html(s, "</dd></div>");
	ask(s, words_in(s->tag, "What now?"));
	html_fill(s, "%s</dd></div>",
	          words_in(s->tag, "The election office will announce when and how the vote will be "
	                           "repeated."));
}

/* --- the banner ------------------------------------------------------------------------------ */

static const char *shape(const struct site *s)
{
	if (s->live != NULL || is_running(s))
		return "clock";
	if (is_cancelled(s))
		return "out";
	if (s->a->verdict == AUDIT_GOOD)
		return "yes";
	return s->a->verdict == AUDIT_UNDECIDED ? "unsure" : implicates_election(s->a) ? "no" :
	       "torn";
}

static void draw_band(const struct site *s)
{
	bool is_wide = s->live == NULL && !is_running(s) && !s->has_result &&
	               s->a->verdict != AUDIT_UNDECIDED;
	const char *mark = shape(s);

	html_format(s, "<section class=\"band %s%s\" id=\"band\" aria-labelledby=\"verdict\"><div "
	            "class=\"wrap\"><svg class=\"mark\" viewBox=\"0 0 100 100\" aria-hidden=\"true\">"
	            "<use href=\"#%s\"/></svg>\n<div><h2 id=\"verdict\"%s>", mark,
	            is_wide ? " wide" : strcmp(mark, "yes") == 0 ? " publisher" : "", mark,
	            s->a->verdict == AUDIT_UNDECIDED ? " data-fact=\"checks-missing\"" : "");
	headline(s);
	html(s, "</h2>\n<p class=\"why\">");
	why(s);
	html(s, "</p></div>\n");
	if (is_wide) {
		html(s, "<dl class=\"asked\">");
		if (is_cancelled(s))
			answer_cancelled(s);
		else if (implicates_election(s->a))
			answer_contradiction(s);
		else
			answer_copy(s);
		html(s, "</dl>");
	}
	html(s, "</div></section>\n");
}

/* --- the title ------------------------------------------------------------------------------- */

/* Write links to this page in the election's other languages, so that switching needs no script. */
static void languages(const struct site *s)
{
	char name[SITE_NAME];

	if (s->m == NULL || s->m->languages_len < 2)
		return;
	html_fill(s, "<nav class=\"languages no-print\" aria-label=\"%s\"><ul>",
	          words_in(s->tag, "Language"));
	for (uint16_t i = 0; i < s->m->languages_len; i++) {
		const char *tag = s->m->languages[i];

		html_format(s, "<li><a href=\"%s\" lang=\"%s\" hreflang=\"%s\"%s>",
		            site_name(name, s->m, i, "index", "html"), tag, tag,
		            i == s->language ? " aria-current=\"page\"" : "");
		html_fill(s, "%s</a></li>", words_name(tag));
	}
	html(s, "</ul></nav>");
}

/* The title and the date, without a time of day. */
static void masthead(const struct site *s)
{
	char day[WORDS_DATE];

	html(s, "<div class=\"wrap masthead\">");
	brand_put_logo(s->out, s->publisher.brand);
	if (s->m != NULL && s->m->claims.organisation != NULL)
		html_fact(s, "organisation", "%s", bidi_isolate(s->m->claims.organisation).text);
	html(s, "</div>\n<div class=\"wrap mast\"><h1><span id=\"title\" data-fact=\"title\">");
	if (s->m == NULL)
		html_text(s, words_in(s->tag, "An election"));
	else
		html_in(s, &s->m->title);
	html(s, "</span>");
	if (s->m != NULL && s->m->previous.number != 0) {
		html(s, " <small>");
		html_fact(s, "vote", words_in(s->tag, "Vote %u"), s->m->previous.number);
		html(s, "</small>");
	}
	if (s->has_result)
		html_fill(s, " <small data-fact=\"date\">%s</small>",
		          words_local_date(day, s->tag, s->result->end_time));
	if (s->m != NULL && s->m->rehearsal)
		html_fill(s, " <strong class=\"tag\" data-fact=\"rehearsal\">%s</strong>",
		          words_in(s->tag, "REHEARSAL: this is not an election."));
	html(s, "</h1>");
	languages(s);
	html(s, "</div>\n");
}

void site_verdict(const struct site *s)
{
	masthead(s);
	site_alarm(s);
	if (s->has_result)
		site_slip(s);
	else if (s->live != NULL && s->live->address != NULL && s->live->phase >= PHASE_OPEN &&
	         s->live->phase <= PHASE_FINAL)
		site_live_slip(s);
	draw_band(s);
	if (s->live == NULL && is_cancelled(s)) {
		html(s, "<div class=\"wrap decided\">");
		site_decisions(s);
		html(s, "</div>\n");
	}
}
