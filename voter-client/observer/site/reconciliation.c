/*
 * reconciliation.c: a waterfall chart from the ballots encrypted at the kiosks to the ballots
 * counted.
 *
 * If a kiosk has not sent its closing report, the rows that depend on it say so and have no bar.
 */
#include "voter-client/observer/site/site.h"

#include "common/audit/view.h"
#include "common/explain/result_register.h"
#include "common/words/words.h"
#include "voter-client/observer/site/register.h"

struct waterfall {
	const struct site *s;
	uint64_t whole;          /* the count that fills the chart's width */
	uint64_t left;           /* running total after the rows so far */
	bool is_known;           /* every kiosk has sent its closing report */
};

enum step { STEP_FIRST, STEP_MINUS, STEP_SUM, STEP_LAST };

/* Whether the chart has rows for the kiosks' own figures. They are omitted if there were no polling
 * stations, and also with remote voting, because two gateways may report the same ballot. */
static bool shows_kiosks(const struct site *s)
{
	return s->risk.has_stations && !s->risk.is_remote;
}

/* n as a share of the chart's width, in hundredths of a percent. */
static unsigned int place(const struct waterfall *f, uint64_t n)
{
	return f->whole == 0 ? 0 : (unsigned int)((n * 10000 + f->whole / 2) / f->whole);
}

static void bar(const struct waterfall *f, enum step step, uint64_t count)
{
	unsigned int from = step == STEP_MINUS ? place(f, f->left) : 0;
	unsigned int wide = place(f, count), to = place(f, f->left);

	html(f->s, "<svg class=\"bar\" aria-hidden=\"true\">");
	if (count > 0)
		html_format(f->s, "<rect%s x=\"%u.%02u%%\" width=\"%u.%02u%%\"/>",
		            step == STEP_MINUS ? " class=\"rest\"" : "", from / 100, from % 100, wide / 100,
		            wide % 100);
	if (step != STEP_LAST)
		html_format(f->s, "<line x1=\"%u.%02u%%\" x2=\"%u.%02u%%\" y1=\"%s\" y2=\"2.72em\"/>",
		            to / 100, to % 100, to / 100, to % 100, count > 0 ? "1.25em" : "0");
	html(f->s, "</svg>");
}

static void row(struct waterfall *f, const char *fact, const char *name, enum step step,
                uint64_t count)
{
	static const char *const SIGN[] = { [STEP_FIRST] = "", [STEP_MINUS] = "−", [STEP_SUM] = "=",
	                                    [STEP_LAST] = "=" };
	char text[HTML_NUMBER];

	f->left = step == STEP_MINUS ? f->left - count : count;
	html_format(f->s, "<tr%s data-fact=\"%s\"><th scope=\"row\"><div class=\"row\">",
	            step == STEP_MINUS ? "" : " class=\"sum\"", fact);
	html_text(f->s, words_in(f->s->tag, name));
	bar(f, step, count);
	html_format(f->s, "</div></th><td class=\"num\"><span class=\"eq\"><span>%s</span> "
	            "<span>%s</span></span></td></tr>\n", SIGN[step],
	            html_number(text, f->s, count, 0));
}

static void row_unknown(const struct waterfall *f, const char *name)
{
	const struct state_summary *sum = &f->s->sum;

	html_fill(f->s,
	          "<tr data-fact=\"unreported\"><th scope=\"row\"><div class=\"row\">%s<span "
	          "class=\"gap\">",
	          words_in(f->s->tag, name));
	html_say(f->s, words_count(f->s->tag, "%u of %u kiosk has not closed",
	                           "%u of %u kiosks have not closed", sum->kiosks),
	         sum->kiosks - sum->closings, sum->kiosks);
	html_fill(f->s, "</span></div></th><td class=\"num none\">%s</td></tr>\n",
	          words_in(f->s->tag, "not reported"));
}

/* The rows that come from the kiosks' closing reports. */
static void rows_stated(struct waterfall *f)
{
	static const char *const NAME[] = { WORDS("Encrypted at the kiosks"),
	                                    WORDS("Used for audits"), WORDS("Void"),
	                                    WORDS("Cast as votes") };
	const struct chronicle *d = &f->s->day->chronicle;

	if (!shows_kiosks(f->s))
		return;
	if (!f->is_known) {
		for (int i = 0; i < 4; i++)
			row_unknown(f, NAME[i]);
		return;
	}
	row(f, "encrypted", NAME[0], STEP_FIRST, d->cast + d->tested + d->voided);
	row(f, "audited", NAME[1], STEP_MINUS, d->tested);
	row(f, "void", NAME[2], STEP_MINUS, d->voided);
	row(f, "cast", NAME[3], STEP_SUM, d->cast);
	if (d->cast > f->s->sum.ballots)
		row(f, "unrecorded", WORDS("Cast, but not in the public record"), STEP_MINUS,
		    d->cast - f->s->sum.ballots);
}

/* Whether all kiosks have reported and their reports match the chain. Each kiosk is checked
 * separately, because in the total an excess and a shortfall could cancel out. */
static bool is_accounted(const struct waterfall *f)
{
	const struct audit *a = f->s->a;

	for (unsigned int k = 0; k < LIMIT_KIOSKS; k++)
		if (election_kiosk_waiting(a->election, k) > 0)
			return false;
	return f->is_known && a->incidents_len == 0;
}

static void sentence(const struct waterfall *f, uint64_t locked)
{
	const struct site *s = f->s;
	uint32_t silent = s->sum.kiosks - s->sum.closings;
	char all[HTML_NUMBER], live[HTML_NUMBER];

	(void)html_number(live, s, s->sum.live, 0);
	if (s->a->verdict != AUDIT_GOOD) {
		html_say(s, words_in(s->tag, "These figures are not confirmed yet."));
		return;
	}
	if (is_accounted(f) && result_register_surplus(s->result) == 0) {
		(void)html_number(all, s, locked, 0);
		html_fact(s, "accounted",
		          words_count(s->tag, "All %s ballots are accounted for, and %s of them counts.",
		                      "All %s ballots are accounted for, and %s of them count.",
		                      s->sum.live), all, live);
		return;
	}
	html_fact(s, "live", words_count(s->tag, "%s ballot counts.", "%s ballots count.", s->sum.live),
	          live);
	if (!shows_kiosks(s) || is_accounted(f))
		return;
	html(s, " ");
	if (f->is_known)
		html_say(s, words_in(s->tag, "The kiosks’ figures do not match the public record."));
	else
		html_fact(s, "silent", words_count(s->tag, "%u kiosk did not report its figures.",
		                                   "%u kiosks did not report their figures.", silent),
		          silent);
}

static void turnout(const struct site *s)
{
	unsigned int share = view_permille(s->sum.live, s->sum.voters);
	char live[HTML_NUMBER], roll[HTML_NUMBER], text[HTML_NUMBER];

	html(s, "</tbody>\n<tfoot><tr data-fact=\"turnout\"><th scope=\"row\">");
	html_say(s, words_in(s->tag, "Turnout: %s of %s eligible voters"),
	         html_number(live, s, s->sum.live, 0), html_number(roll, s, s->sum.voters, 0));
	html_format(s, "</th><td class=\"num\">%s %%</td></tr>", html_number(text, s, share, 1));
	if (s->result->is_weighted && s->result->may_tell_weight)
		html_fill(s,
		          "<tr data-fact=\"weighted-turnout\"><th scope=\"row\">%s</th><td "
		          "class=\"num\">%s %%</td></tr>",
		          words_in(s->tag, "Turnout by weight"),
		          html_number(text, s, view_permille(s->result->voted_weight, s->sum.voters_weight),
		                      1));
	html(s, "</tfoot>\n</table></div></section>\n");
}

void site_reconciliation(const struct site *s)
{
	static const char *const COLUMNS[] = { WORDS("Step"), WORDS("Ballots"), NULL };
	const struct chronicle *d = &s->day->chronicle;
	const bool has_replaced = s->sum.ballots > s->sum.live;
	uint64_t locked = d->cast + d->tested + d->voided;
	struct waterfall f = { .s = s,
		                   .is_known = s->sum.closings == s->sum.kiosks && s->sum.kiosks > 0 &&
		                               shows_kiosks(s) };

	f.whole = f.is_known && locked > s->sum.ballots ? locked : s->sum.ballots;
	html_section(s, "adding-up");
	sentence(&f, locked);
	html(s, "</h2>\n<p class=\"no-print\">");
	if (has_replaced)
		html_say(s, "%s ", words_in(s->tag, "Each voter’s last ballot counts."));
	if (shows_kiosks(s))
		html_text(s, words_in(s->tag, "A ballot that was used to audit a kiosk does not count."));
	html(s, "</p></header>\n<div>");
	site_register_districts(s);
	html_fill(s, "<table class=\"fall\">\n<caption>%s</caption>\n",
	          words_in(s->tag, "What happened to the ballots"));
	html_columns(s, COLUMNS);
	rows_stated(&f);
	row(&f, "recorded", WORDS("In the public record"),
	    f.is_known && d->cast >= s->sum.ballots ? STEP_SUM : STEP_FIRST, s->sum.ballots);
	if (has_replaced)
		row(&f, "replaced", WORDS("Replaced by a later ballot"), STEP_MINUS,
		    s->sum.ballots - s->sum.live);
	row(&f, "counted", WORDS("Counted"), STEP_LAST, s->sum.live);
	turnout(s);
}
