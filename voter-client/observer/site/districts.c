/*
 * districts.c: the table of a contest's results by district, with a row per district and a column
 * per option, ordered by votes. A contest that is counted both unweighted and weighted has two
 * tables, for which `way` is 0 and 1.
 */
#include "voter-client/observer/site/site.h"

#include "common/words/words.h"

enum { UNITS_NAMED = 6 };

static void draw_units(const struct site *s, uint16_t group)
{
	const struct tally *t = election_tally(s->a->election);
	unsigned int named = 0, more = 0;

	for (size_t i = 0; i < t->members_len; i++) {
		if (t->members[i].group != group)
			continue;
		if (named == UNITS_NAMED) {
			more++;
			continue;
		}
		html(s, named++ == 0 ? "" : ", ");
		html_in(s, &s->m->units[t->members[i].unit].name);
	}
	if (more > 0) {
		html(s, " ");
		html_say(s, words_count(s->tag, "and %u more", "and %u more", more), more);
	}
}

/* Write one option's share and count in one district. The cell is highlighted if the option has
 * votes and no other option has more. */
static void draw_cell(const struct site *s, const struct view *v, uint16_t slot)
{
	bool is_first = v->counts[slot] > 0;
	char text[HTML_NUMBER];

	/* view_first: the first option's index in counts */
	for (uint16_t i = view_first(v->contest); i < v->contest->ciphertexts_len; i++)
		is_first = is_first && v->counts[i] <= v->counts[slot];
	html(s, is_first ? "<td class=\"top\"><b>" : "<td><b>");
	html_share(s, v, v->counts[slot]);
	html_format(s, "</b> <small>%s</small></td>", html_number(text, s, v->counts[slot],
	                                                          v->decimals));
}

static void draw_district(const struct site *s, const struct result_group *g, unsigned int way,
                          const uint16_t *order, uint16_t len)
{
	const bool has_blank = s->m->contests[g->tally->contest].blank;
	char text[HTML_NUMBER];

	html(s, "<tr data-fact=\"district\"><th scope=\"row\">");
	draw_units(s, g->index);
	html(s, "</th>");
	if (g->ways == 0) {
		html_fill(s, "<td colspan=\"%u\">%s</td></tr>\n", len + has_blank,
		          words_in(s->tag, "not published"));
		return;
	}
	for (uint16_t i = 0; i < len; i++)
		draw_cell(s, &g->view[way], order[i]);
	if (has_blank)
		html_format(s, "<td><small>%s</small></td>",
		            html_number(text, s, g->view[way].counts[0], g->view[way].decimals));
	html(s, "</tr>\n");
}

/* Order the columns by total votes or, if no total is published, as on the ballot. */
static uint16_t columns(const struct result_contest *c, unsigned int way,
                        uint16_t out[static LIMIT_OPTIONS + 1])
{
	/* manifest_named counts the options, without placeholder candidates. */
	const uint16_t named = manifest_named(c->contest);

	if (c->ways > 0)
		return view_order(&c->view[way], out);
	for (uint16_t i = 0; i < named; i++)
		out[i] = (uint16_t)(view_first(c->contest) + i);
	return named;
}

static void draw_table(const struct site *s, const struct result_contest *c, unsigned int way)
{
	const struct view kind = { .is_weighted = way == 1 || c->contest->count == COUNT_WEIGHT };
	uint16_t order[LIMIT_OPTIONS + 1], len = columns(c, way, order);
	char text[RESULT_TEXT];

	html_format(s, "<div class=\"scroll\" tabindex=\"0\" data-of=\"c%u\"><table class=\"matrix\">"
	            "<caption>", c->index);
	html_fact(s, "district-weight", "%s", result_caption(text, c, &kind, site_locale(s)));
	html_fill(s, "</caption><thead><tr data-fact=\"district-columns\"><th scope=\"col\">%s",
	          words_in(s->tag, "District"));
	for (uint16_t i = 0; i < len; i++) {
		html(s, "</th><th scope=\"col\">");
		html_in(s, &manifest_slot_option(c->contest, order[i])->name);
	}
	if (c->contest->blank)
		html_fill(s, "</th><th scope=\"col\">%s", words_in(s->tag, "Blank"));
	html(s, "</th></tr></thead>\n<tbody>\n");
	for (uint16_t g = 0; g < c->groups_len; g++)
		draw_district(s, &c->groups[g], way, order, len);
	html(s, "</tbody></table></div>\n");
}

void site_districts(const struct site *s, const struct result_contest *c)
{
	if (c->state == RESULT_CALLED_OFF || c->state == RESULT_WITHHELD || c->groups_len < 2)
		return;
	draw_table(s, c, 0);
	if (c->contest->count == COUNT_BOTH)
		draw_table(s, c, 1);
}
