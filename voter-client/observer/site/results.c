/*
 * results.c: the results at the top of the page, with a headline and a chart for each contest.
 *
 * The bars only illustrate the printed figures.
 */
#include "voter-client/observer/site/site.h"

#include "common/explain/result_events.h"
#include "common/explain/result_rule_words.h"
#include "common/text/wordlist.h"
#include "common/words/words.h"
#include "voter-client/observer/site/register.h"

enum { UNLISTED_CONTESTS = 3 }; /* more than these always get a list of their outcomes */

/* Write one notice as a paragraph. This is a callback for struct result_lines, whose ctx is the
 * struct site. */
static void draw_notice(void *site, const char *text)
{
	html_paragraph(site, "notice", text);
}

static void draw_decision(void *site, const char *text)
{
	html_paragraph(site, "decision", text);
}

void html_declared(const struct site *s, const struct declared_text *said)
{
	if (said->text[0] == '\0')
		return;
	html(s, said->state == DECLARED_IN_DOUBT ? "<p class=\"doubt\" data-fact=\"doubt\">" :
	                                           "<p data-fact=\"provisional\">");
	html_fill(s, "%s</p>\n", said->text);
}

/* --- figures --------------------------------------------------------------------------------- */

void html_share(const struct site *s, const struct view *v, uint64_t count)
{
	unsigned int share = view_share(v, count);
	char text[HTML_NUMBER];

	if (v->whole == 0)
		return;
	html_format(s, count > 0 && share == 0 ? "&lt; %s %%" : "%s %%",
	            html_number(text, s, count > 0 && share == 0 ? 1 : share, 1));
}

/* Finish a row after its heading, with the figures. */
static void end_row(const struct site *s, const struct view *v, uint64_t votes)
{
	char text[HTML_NUMBER];

	html_format(s, "</th><td>%s</td><td class=\"pc\">", html_number(text, s, votes, v->decimals));
	html_share(s, v, votes);
	html(s, "</td></tr>\n");
}

static void bar_row(const struct site *s, const struct view *v, uint64_t votes)
{
	const unsigned int share = view_share(v, votes);

	if (v->whole == 0)
		return;
	html_format(s,
	            "<tr class=\"line\" aria-hidden=\"true\"><td colspan=\"3\"><svg class=\"bar\" "
	            "aria-hidden=\"true\"><rect width=\"%u.%u%%\"/></svg></td></tr>\n",
	            share / 10, share % 10);
}

static void draw_row(const struct site *s, const struct result_contest *c, unsigned int way,
                     uint16_t option)
{
	char facts[RESULT_TEXT];

	html_format(s, "<tr%s data-fact=\"votes\"><th scope=\"row\">",
	            result_is_leading(c, way, option) ? " class=\"top\"" : "");
	html_in(s, &c->contest->options[option].name);
	html_small(s, "facts", result_facts(facts, c, option, site_locale(s)));
	html_small(s, "status", result_label(c, option, site_locale(s)));
	end_row(s, &c->view[way], result_votes(c, way, option));
	if (!c->table.has_transfers)   /* bars of first choices could put a loser ahead of a winner */
		bar_row(s, &c->view[way], result_votes(c, way, option));
}

/* If candidates belong to lists, the lists' totals come before the candidates. */
static void draw_lists(const struct site *s, const struct result_contest *c)
{
	uint16_t order[LIMIT_OPTIONS], len = c->contest->lists == NULL ? 0 : result_lists(c, order);
	const struct view v = { .whole = result_list_votes(c), .decimals = c->view[0].decimals };
	char label[RESULT_TEXT];

	if (len == 0)
		return;
	html_fill(s, "<table class=\"bars\"><caption>%s</caption>",
	          words_in(s->tag, "Lists, with the votes of all their candidates."));
	html_hidden_columns(s, words_in(s->tag, "List"), words_in(s->tag, "Votes"), true);
	for (uint16_t i = 0; i < len; i++) {
		const struct outcome_list *list = &c->settled.list[order[i]];

		html_format(s, "<tr%s data-fact=\"list\"><th scope=\"row\">",
		            list->seats > 0 ? " class=\"top\"" : "");
		html_in(s, &c->contest->lists[order[i]].name);
		html_small(s, "status", result_list_label(label, c, order[i], site_locale(s)));
		end_row(s, &v, list->votes);
		bar_row(s, &v, list->votes);
	}
	html(s, "</tbody></table>\n");
}

/* Write the note below a table of votes: what the percentages are based on, and the number of blank
 * votes, which are not included in that base. */
static void draw_foot(const struct site *s, const struct view *v)
{
	char text[RESULT_TEXT], number[HTML_NUMBER];

	html(s, "<p class=\"blankline\">");
	html_fact(s, "whole", "%s", result_shares(text, v, s->tag));
	html(s, "<span class=\"nb\">");
	if (v->contest->blank)
		html_fact(s, "blank", words_in(s->tag, "%s blank"),
		          html_number(number, s, v->counts[0], v->decimals));
	html(s, "</span></p>\n");
}

static void draw_counts(const struct site *s, const struct result_contest *c, unsigned int way)
{
	uint16_t rows[LIMIT_OPTIONS], len = result_rows(c, way, rows);
	char text[RESULT_TEXT];

	html(s, "<table class=\"bars\">");
	if (result_caption(text, c, &c->view[way], site_locale(s))[0] != '\0')
		html_fill(s, "<caption><span data-fact=\"weight\">%s</span></caption>", text);
	html_hidden_columns(s, words_in(s->tag, "Choice"),
	                    c->has_pairs ? words_in(s->tag, "Candidates placed lower") :
	                    manifest_has_points(c->contest) ? words_in(s->tag, "Points") :
	                                                      words_in(s->tag, "Votes"),
	                    true);
	for (uint16_t i = 0; i < len; i++)
		draw_row(s, c, way, rows[i]);
	html(s, "</tbody></table>\n");
	draw_foot(s, &c->view[way]);
}

/* --- a narrow lead, magnified ---------------------------------------------------------------- */

/*
 * For a close race between two options, draw a magnified bar of the range around 50 %. Shares are
 * computed in thousandths of a percent, because tenths are too coarse.
 */
static void draw_close_race(const struct site *s, const struct result_contest *c)
{
	uint16_t order[LIMIT_OPTIONS], len = c->ways == 1 ? result_order(c, 0, order) : 0;
	unsigned int over_half, reach;
	uint64_t part;

	if (len != 2 || c->contest->options_len != 2 || c->contest->max != 1 ||
	    manifest_is_ranked(c->contest) || c->view[0].whole == 0)
		return;
	part = result_votes(c, 0, order[0]) * 100000 / c->view[0].whole;   /* the winner's */
	over_half = (unsigned int)(part - 50000);
	reach = over_half < 900 ? 1000 : 5000;
	if (over_half == 0 || over_half > 4500)
		return;
	html_format(s, "<div class=\"lens\" aria-hidden=\"true\"><svg viewBox=\"0 0 100 10\" "
	            "preserveAspectRatio=\"none\"><path d=\"M%u 0H%uL100 10H0z\"/></svg><svg><rect "
	            "width=\"100%%\"/><rect class=\"y\" width=\"%u.%u%%\"/><line x1=\"50%%\" "
	            "x2=\"50%%\" y1=\"0\" y2=\"100%%\"/></svg><p data-fact=\"scale\"><span>%u %%</span>"
	            "<span>50 %%</span><span>%u %%</span></p></div>\n", 50 - reach / 1000,
	            50 + reach / 1000, 50 + over_half * 50 / reach, over_half * 500 / reach % 10,
	            50 - reach / 1000, 50 + reach / 1000);
}

/* --- a contest ------------------------------------------------------------------------------- */

/* If a winner declined, point to the decision: only its free text says who got the seat. */
static void draw_declined_seat(const struct site *s, const struct result_contest *c)
{
	uint16_t declined[LIMIT_OPTIONS];

	if (!s->publisher.is_meeting || result_with_status(c, RESULT_DECLINED, declined) == 0)
		return;
	html(s, "<div class=\"notices\">");
	html_paragraph(s, NULL,
	               words_in(s->tag, "This is only the count. A seat was declined "
	                                "afterwards, and the meeting decided what to do next. Its "
	                                "decision is shown above."));
	html(s, "</div>\n");
}

/* What has to be read out with the figures. */
static void draw_seats(const struct site *s, const struct result_contest *c)
{
	const struct result_locale l = site_locale(s);
	struct html_prose prose;
	const struct result_sentences sentences = html_prose_begin(&prose, s);

	html(s, "<div class=\"seats\">");
	result_explain_seats(&sentences, c, l);
	if (!result_has_one_quorum(s->result, l))
		result_explain_quorum(&sentences, c, l);
	result_explain_ties(&sentences, c, l);
	result_explain_next(&sentences, c, l);
	html(s, "</div><div class=\"notices\">");
	result_notices(&(struct result_lines){ draw_notice, (void *)(uintptr_t)s }, c, l);
	html(s, "</div>\n");
}

static void draw_rule(const struct site *s, const struct result_contest *c)
{
	struct html_prose prose;
	const struct result_sentences sentences = html_prose_begin(&prose, s);

	html(s, "<div class=\"rule\">");
	result_explain_count(&sentences, c, site_locale(s));
	html(s, "</div>\n");
}

static void draw_effect(const struct site *s, const struct result_contest *c)
{
	char text[RESULT_TEXT];

	if (result_events_effect(text, c, s->tag)[0] == '\0')
		return;
	html(s, "<p class=\"effect warn\">");
	html_fact(s, "effect", "%s", text);
	html(s, " ");
	html_link(s, "#events", words_in(s->tag, "[See what happened]"));
	html(s, "</p>\n");
}

static void draw_figures(const struct site *s, const struct result_contest *c)
{
	draw_lists(s, c);
	for (unsigned int way = 0; way < c->ways; way++)
		draw_counts(s, c, way);
	draw_close_race(s, c);
	if (c->has_pairs || c->table.has_transfers)
		site_ranked(s, c);
}

/* The counts that a decline has replaced, latest first. */
static void draw_earlier(const struct site *s, const struct result_contest *c)
{
	for (unsigned int n = 1; c->ways > 0 && (c = c->previous) != NULL; n++) {
		html_details(s, words_in(s->tag, "The earlier count, which no longer applies"));
		html_format(s, "<div data-of=\"c%up%u\">", c->index, n);
		if (c->table.has_transfers)
			site_chart(s, c);
		draw_figures(s, c);
		html(s, "</div></details>\n");
	}
}

static void draw_contest(const struct site *s, const struct result_contest *c)
{
	const struct result_locale l = site_locale(s);
	const bool has_long_rule = c->has_outcome &&
	                           (manifest_is_ranked(c->contest) || result_has_rules(c));
	const struct declared_text note = declared_note(c, s->tag);
	char text[RESULT_TEXT];

	html_format(s, "<article class=\"contest card\" id=\"c%u\" aria-labelledby=\"h-c%u\" "
	            "data-of=\"c%u\" data-effect=\"%d\" data-reason=\"%s\"%s%s><p class=\"kicker\" "
	            "data-fact=\"title\">", c->index, c->index, c->index, result_events_effect_of(c),
	            declared_reason_name(note.reason),
	            result_has_things(c) ? " data-options=\"things\"" : "",
	            s->publisher.is_meeting ? " data-tie=\"past\"" : "");
	html_in(s, &c->contest->title);
	html_fill(s, "</p>\n<h2 id=\"h-c%u\" data-fact=\"outcome\">%s</h2>\n", c->index,
	          result_headline(text, c, l));
	html_declared(s, &note);
	html(s, "<div class=\"decided\">");
	result_contest_decisions(&(struct result_lines){ draw_decision, (void *)(uintptr_t)s }, c, l);
	html(s, "</div>\n");
	draw_declined_seat(s, c);
	html_paragraph(s, "margin", result_margin(text, c, l));
	(c->table.has_transfers ? site_chart : draw_figures)(s, c);
	if (!has_long_rule)
		draw_rule(s, c);
	draw_seats(s, c);
	site_adopted(s, c);
	draw_effect(s, c);
	if (has_long_rule) {
		html_details(s, c->table.has_transfers ? words_in(s->tag, "Exact figures, round by round") :
		             words_in(s->tag, "How the rules give this outcome"));
		if (c->table.has_transfers)
			draw_figures(s, c);
		draw_rule(s, c);
		html(s, "</details>\n");
	}
	draw_earlier(s, c);
	site_texts(s, c);
	site_districts(s, c);
	html(s, "</article>\n");
}

/* --- all contests ---------------------------------------------------------------------------- */

void site_words_label(const struct site *s)
{
	html_text(s, manifest_is_remote(s->m) ?
	          words_in(s->tag, "These words identify the election:") :
	          words_in(s->tag, "Is this your election? It was announced with these words:"));
}

static void draw_turnout(const struct site *s)
{
	char live[HTML_NUMBER], roll[HTML_NUMBER], share[HTML_NUMBER];
	struct html_prose prose;
	const struct result_sentences sentences = html_prose_begin(&prose, s);

	html(s, "<div class=\"turnout\"><p><b>");
	html_fact(s, "turnout", words_in(s->tag, "%s of %s have voted: %s %%"),
	          html_number(live, s, s->sum.live, 0), html_number(roll, s, s->sum.voters, 0),
	          html_number(share, s, view_permille(s->sum.live, s->sum.voters), 1));
	html(s, "</b></p><div data-of=\"c0\">");
	if (result_has_one_quorum(s->result, site_locale(s)))
		result_explain_quorum(&sentences, s->result->contests, site_locale(s));
	html(s, "</div></div>\n");
}

/* Links to the outcomes from the contest `first` on. */
static void draw_outcomes(const struct site *s, uint16_t first)
{
	char text[RESULT_TEXT];

	html_fill(s, "<nav class=\"card no-print\" aria-label=\"%s\"><ul class=\"also\">\n",
	          words_in(s->tag, "Results"));
	for (uint16_t i = first; i < s->m->posts_len; i++) {
		const struct result_contest *c = result_post(s->result, i);

		html_format(s, "<li><a href=\"#c%u\" data-of=\"c%u\" data-fact=\"summary\"><small>",
		            c->index, c->index);
		html_in(s, &c->contest->title);
		html_fill(s, "</small><b>%s</b></a>", result_headline(text, c, site_locale(s)));
		if (declare(c).state == DECLARED_IN_DOUBT)
			html_small(s, "doubt", words_in(s->tag, "In doubt"));
		html(s, "</li>\n");
	}
	html(s, "</ul></nav>\n");
}

void site_decisions(const struct site *s)
{
	const struct result_lines lines = { draw_decision, (void *)(uintptr_t)s };

	result_election_decisions(&lines, s->result, site_locale(s));
}

static void draw_remarks(const struct site *s)
{
	struct html_prose prose;
	const struct result_sentences sentences = html_prose_begin(&prose, s);
	char words[WORDLIST_TEXT];
	bool lacks_rule = false;

	for (uint16_t c = 0; c < s->m->contests_len; c++)
		lacks_rule |= !s->m->contests[c].has_outcome && !manifest_is_ranked(&s->m->contests[c]);
	html(s, "<div class=\"remarks\">");
	result_explain_claims(&sentences, s->result, site_locale(s));
	if (lacks_rule)
		html_paragraph(s, NULL, words_in(s->tag, "Where no winner is named, the election office "
		                                 "declares the result."));
	html(s, "<p class=\"poster\"><small>");
	site_words_label(s);
	html(s, "</small> <b data-fact=\"words\">");
	wordlist_text(words, manifest_poster_id(s->m));
	html_fill(s, "%s</b></p></div>\n", words);
}

static void draw_earlier_post(const struct site *s, const struct result_contest *c,
                              struct result_locale l)
{
	char text[RESULT_TEXT];

	html_fill(s, "<li data-fact=\"post\"><small>%s</small><b>%s</b>", result_title(c, l).text,
	          result_headline(text, c, l));
	if (declare(c).state == DECLARED_IN_DOUBT)
		html_small(s, "doubt", words_in(s->tag, "In doubt"));
	html(s, "</li>\n");
}

/* A run-off can change other posts too, so its page lists the earlier votes (run-off.md 3.6). */
static void draw_evening(const struct site *s)
{
	html_fill(s, "<div class=\"card\" id=\"evening\"><h2>%s</h2>\n",
	          words_in(s->tag, "The earlier votes, after this run-off"));
	for (unsigned int i = 0; i < s->publisher.earlier.count; i++) {
		const struct result *r = s->publisher.earlier.result[i];

		html_format(s, "<div data-of=\"v%u\"><h3>", i + 1);
		html_fact(s, "title", words_in(s->tag, "Vote %u: %s"), i + 1,
		          bidi_isolate(r->manifest->title.in[s->language]).text);
		html(s, "</h3><ul class=\"also\">\n");
		for (uint16_t k = 0; k < r->posts_len; k++)
			draw_earlier_post(s, result_post(r, k), site_locale(s));
		html(s, "</ul></div>\n");
	}
	html(s, "</div>\n");
}

void site_results(const struct site *s)
{
	/* A public election leads with its main contest. */
	const uint16_t listed_from = s->has_summary ? 0 : 1;
	const bool has_list = s->m->posts_len > (s->has_summary ? 1 : UNLISTED_CONTESTS);
	const bool has_evening = s->m->run_off.posts != 0 && s->publisher.earlier.count > 0 &&
	                         s->m->format >= MANIFEST_FORMAT_10;

	html(s, "<section id=\"results\" class=\"wrap\" aria-labelledby=\"h-c0\"><div "
	     "class=\"decided\">");
	site_decisions(s);
	if (s->m->run_off.posts != 0 && !has_evening)
		html_paragraph(s, NULL,
		               words_in(s->tag, "This is a run-off. The result of the vote that it "
		                                "repeats shows who holds each post."));
	html(s, "</div>\n");
	draw_turnout(s);
	for (uint16_t c = 0; c < s->m->posts_len; c++) {
		if (c == listed_from && has_list) {
			draw_outcomes(s, c);
			site_conclusion(s);
		}
		draw_contest(s, result_post(s->result, c));
	}
	if (!has_list)
		site_conclusion(s);
	site_register_numbers(s);
	if (has_evening)
		draw_evening(s);
	site_events(s);
	draw_remarks(s);
	site_introduction(s);
	html(s, "</section>\n");
}
