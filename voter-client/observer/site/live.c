/*
 * live.c: the page shown during voting, with the phase, the turnout and each node's status.
 */
#include "voter-client/observer/site/site.h"

#include "common/audit/view.h"
#include "common/base/clock.h"
#include "common/words/date.h"
#include "common/words/words.h"

#include <stdio.h>

enum { MINUTE_S = 60, HTML_COMMAND_BYTES = 320 };

const char *site_phase(const struct site *s, enum election_phase phase)
{
	static const char *const TEXT[] = {
		[PHASE_ENROL] = WORDS("The polls have not opened yet."),
		[PHASE_OPEN] = WORDS("The polls are open."),
		[PHASE_CLOSED] = WORDS("The polls have closed."),
		[PHASE_ENDED] = WORDS("Voting has ended. The trustees have yet to decrypt the result."),
		[PHASE_FINAL] = WORDS("The result is in, and is being checked."),
	};

	if (phase > PHASE_FINAL)
		return words_in(s->tag, "This election ended without a result.");
	return words_in(s->tag, TEXT[phase < PHASE_ENROL ? PHASE_ENROL : phase]);
}

enum { CLOCK_TEXT = WORDS_DATE + 16, DAY_MIN = 24 * 60 };

/* A hall's readers are in this computer's time zone. */
static const char *clock_text(char out[static CLOCK_TEXT], const struct site *s, uint64_t unix_s)
{
	unsigned int minutes = (unsigned int)(unix_s / MINUTE_S % DAY_MIN);
	char day[WORDS_DATE], here[CLOCK_TEXT_BYTES];

	if (s->live->address != NULL) {
		clock_format_here(here, unix_s / MINUTE_S);
		(void)snprintf(out, CLOCK_TEXT, "%s, %.5s",
		               words_local_date(day, s->tag, (uint32_t)(unix_s / MINUTE_S)), here + 11);
		return out;
	}
	(void)snprintf(out, CLOCK_TEXT, "%s, %02u:%02u UTC",
	               words_date(day, s->tag, (uint32_t)(unix_s / MINUTE_S)), minutes / 60,
	               minutes % 60);
	return out;
}

void site_live_why(const struct site *s)
{
	char text[CLOCK_TEXT];

	if (s->live->phase < PHASE_FINAL)
		html_fill(s, "%s ",
		          words_in(s->tag, "There is no result yet. The trustees decrypt it together after "
		                           "voting has ended."));
	if (s->live->phase == PHASE_OPEN && s->live->closes > 0) {
		html_say(s, words_in(s->tag, "The polls close: %s."),
		         clock_text(text, s, (uint64_t)s->live->closes * MINUTE_S));
		html(s, " ");
	}
	html_say(s, s->live->address != NULL ?
	         words_in(s->tag, "This page comes from an official’s computer. Last update: %s.") :
	         words_in(s->tag, "An observer keeps this page up to date. Last update: %s."),
	         clock_text(text, s, s->live->now));
}

/* --- turnout --------------------------------------------------------------------------------- */

static void turnout(const struct site *s)
{
	static const char *const COLUMNS[] = { WORDS("Turnout"), WORDS("Voters"), NULL };
	const struct site_live *l = s->live;
	char text[HTML_NUMBER], of[HTML_NUMBER], moment[CLOCK_TEXT];
	unsigned int share = view_permille(l->turnout, l->roll);

	html_section(s, "turnout");
	if (l->turnout == 0 && l->address == NULL)
		html_say(s, words_in(s->tag, "Turnout will be shown when more people have voted."));
	else
		html_say(s, words_count(s->tag, "%s of the %s eligible voters has voted.",
		                        "%s of the %s eligible voters have voted.", l->turnout),
		         html_number(text, s, l->turnout, 0), html_number(of, s, l->roll, 0));
	html(s, "</h2>\n");
	if (l->address == NULL)
		html_paragraph(s, NULL, words_in(s->tag, "This figure is updated in steps, so more people "
		                                         "may have voted."));
	html(s, "</header>\n<div>");
	if (l->turnout > 0) {
		html(s, "<table>\n<caption>");
		html_say(s, words_in(s->tag, "As of %s"), clock_text(moment, s, l->turnout_at));
		html(s, "</caption>\n");
		html_columns(s, COLUMNS);
		html_format(s, "<tr class=\"sum\"><th scope=\"row\"><div class=\"row\"><span>%s "
		            "%%</span><svg class=\"bar\" aria-hidden=\"true\"><rect width=\"%u.%u%%\"/>"
		            "</svg></div></th><td class=\"num\">", html_number(of, s, share, 1),
		            share / 10, share % 10);
		html_format(s, "%s</td></tr>\n</tbody></table>", html_number(text, s, l->turnout, 0));
	}
	html(s, "</div></section>\n");
}

/* --- nodes ----------------------------------------------------------------------------------- */

static const char *const STATES[] = {
	[STAND_AGREES] = WORDS("agrees"),
	[STAND_UNHEARD] = WORDS("does not answer"),
	[STAND_BEHIND] = WORDS("is behind"),
	[STAND_AHEAD] = WORDS("is ahead"),
	[STAND_BACK] = WORDS("sent conflicting or invalid data"),
	[STAND_FORKED] = WORDS("sent conflicting or invalid data"),
	[STAND_FALSE] = WORDS("sent conflicting or invalid data"),
};

static void node_row(const struct site *s, unsigned int i)
{
	const struct site_live *l = s->live;
	char text[HTML_NUMBER];

	html_fill(s, "<tr><th scope=\"row\"><div class=\"row\"><span>%s", s->m->trustees[i].name);
	html(s, l->node[i].state == STAND_AGREES ? "</span><span class=\"soft\">" : "</span><strong>");
	html_text(s, words_in(s->tag, STATES[l->node[i].state]));
	html(s, l->node[i].state == STAND_AGREES ? "</span>" : "</strong>");
	html_format(s, "</div></th><td class=\"num share\">%s</td>",
	            l->node[i].height == 0 ? "–" : html_number(text, s, l->node[i].height, 0));
	html_format(s, "<td class=\"num share\">%s %%</td><td class=\"num share\">",
	            html_number(text, s, l->node[i].heard, 1));
	if (l->node[i].longest_s == 0)
		html(s, "–");
	else
		html_say(s, words_in(s->tag, "%llu min"),
		         (unsigned long long)((l->node[i].longest_s + MINUTE_S - 1) / MINUTE_S));
	html(s, "</td></tr>\n");
}

unsigned int site_live_agreeing(const struct site_live *live)
{
	unsigned int agree = 0;

	for (unsigned int i = 0; i < live->nodes; i++)
		agree += live->node[i].state == STAND_AGREES;
	return agree;
}

void site_live_agreement(const struct site *s)
{
	html_say(s, words_count(s->tag, "%u of %u node shows the same record.",
	                        "%u of %u nodes show the same record.", s->live->nodes),
	         site_live_agreeing(s->live), s->live->nodes);
}

static void nodes(const struct site *s)
{
	static const char *const COLUMNS[] = {
		WORDS("Node"), WORDS("Last block"), WORDS("Reachable"), WORDS("Longest outage"), NULL
	};
	const struct site_live *l = s->live;

	html_section(s, "nodes");
	site_live_agreement(s);
	html_fill(s, "</h2>\n<p>%s</p></header>\n<div><table>\n<caption>%s</caption>\n",
	          words_in(s->tag, "Each trustee runs one server, called a node. Most nodes must agree "
	                           "on every ballot."),
	          words_in(s->tag, "The status of each node, and how much of the time it has "
	                           "answered"));
	html_columns(s, COLUMNS);
	for (unsigned int i = 0; i < l->nodes; i++)
		node_row(s, i);
	html(s, "</tbody></table></div></section>\n");
}

/* --- the page -------------------------------------------------------------------------------- */

static void links(const struct site *s)
{
	char name[SITE_NAME], typed[HTML_COMMAND_BYTES];

	html_fill(s, "<div class=\"block\"><h3>%s</h3>\n<p>%s</p>\n",
	          words_in(s->tag, "With a program on your computer"),
	          words_in(s->tag, "To watch the election without trusting this page, type this, with "
	                           "the fingerprint from the poster:"));
	(void)snprintf(typed, sizeof(typed), "watch %.300s", s->live->address);
	html_command_of(s, "kalpis", typed, "--fingerprint");
	html(s, "</div>\n<p>");
	html_link(s, site_name(name, s->m, s->language, "wall", "html"),
	          words_in(s->tag, "[This page for a projector]"));
	html(s, "</p>\n");
}

static void page(const struct site *s)
{
	site_head(s);
	turnout(s);
	nodes(s);
	site_reports(s);
	html_section(s, "check");
	html_fill(s, "%s</h2></header>\n<div>",
	          words_in(s->tag, "After the election, anybody can check the count."));
	site_fingerprint(s);
	if (s->live->address != NULL)
		links(s);
	html(s, "</div></section>\n</div>\n</main>\n");
	if (s->live->address != NULL)
		site_script(s);
	html(s, "</body>\n</html>\n");
}

enum status site_live_make(char **out, size_t *len, const struct audit *a,
                           const struct site_live *live, uint16_t language)
{
	struct site s = { .a = a, .m = a->manifest, .live = live, .language = language };

	return html_render(out, len, &s, page);
}
