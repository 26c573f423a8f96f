/*
 * rounds.c: the table of an STV count, with a row per candidate and a column per round.
 *
 * Each bar shows the votes, with this round's gain in another colour and a line at the quota. The
 * text gives the same information.
 */
#include "voter-client/observer/site/site.h"

#include "common/words/words.h"

struct chart {
	const struct site *s;
	const struct result_contest *contest;
	const struct rounds *r;
	uint64_t most;            /* votes at full bar width, in units of 1/100,000 */
};

static uint64_t find_most(const struct rounds *r)
{
	uint64_t most = r->count.quota;

	for (unsigned int s = 0; s < r->count.stages_len; s++)
		for (unsigned int i = 0; i < r->contest->options_len; i++)
			if (r->count.stage[s].votes[i] > most)
				most = r->count.stage[s].votes[i];
	return most;
}

/* A bar's width in tenths of a percent. */
static unsigned int wide(const struct chart *c, uint64_t votes)
{
	return (unsigned int)(votes * 1000 / c->most);
}

static void draw_bar(const struct chart *c, unsigned int stage, unsigned int option)
{
	const struct stv *v = &c->r->count;
	uint64_t votes = v->stage[stage].votes[option];
	uint64_t before = stage == 0 ? votes : v->stage[stage - 1].votes[option];
	unsigned int old = wide(c, before < votes ? before : votes), all = wide(c, votes);
	unsigned int quota = wide(c, v->quota);

	html_format(c->s, "<svg class=\"bar\" aria-hidden=\"true\"><rect width=\"%u.%u%%\"/>", old / 10,
	            old % 10);
	if (all > old)
		html_format(c->s, "<rect class=\"rest\" x=\"%u.%u%%\" width=\"%u.%u%%\"/>", old / 10,
		            old % 10, (all - old) / 10, (all - old) % 10);
	html_format(c->s, "<line x1=\"%u.%u%%\" x2=\"%u.%u%%\" y2=\"100%%\"/></svg>", quota / 10,
	            quota % 10, quota / 10, quota % 10);
}

/* On a narrow screen the cells wrap, and each shows its round. */
static void begin_cell(const struct chart *c, unsigned int stage)
{
	html(c->s, "<td data-round=\"");
	html_say(c->s, words_in(c->s->tag, "Round %u"), stage + 1);
	html(c->s, "\">");
}

static void draw_cell(const struct chart *c, unsigned int stage, unsigned int option)
{
	const struct stv_stage *s = &c->r->count.stage[stage];
	char text[HTML_NUMBER];

	begin_cell(c, stage);
	if (!rounds_is_over(c->r, stage + 1, option)) {
		draw_bar(c, stage, option);
		(void)html_number(text, c->s, rounds_votes(c->r, stage, option), c->r->decimals);
		html_format(c->s, "<span>%s</span>", text);
	}
	if (c->r->count.elected_in[option] == stage + 1 &&
	    c->contest->option[option].status == RESULT_ELECTED) {
		html(c->s, " <strong>✓ ");
		html_text(c->s, result_label(c->contest, (uint16_t)option, site_locale(c->s)));
		html(c->s, "</strong>");
	} else if (s->from == option && !s->is_surplus) {
		html(c->s, "✗ ");
		html_text(c->s, words_in(c->s->tag, "eliminated"));
	}
	html(c->s, "</td>");
}

static void draw_exhausted(const struct chart *c)
{
	char text[HTML_NUMBER];

	html(c->s, "<tr class=\"soft\" data-fact=\"rounds\"><th scope=\"row\">");
	html_text(c->s, words_in(c->s->tag, "Exhausted"));
	html(c->s, "</th>");
	for (unsigned int r = 0; r < c->r->count.stages_len; r++) {
		begin_cell(c, r);
		html_format(c->s, "%s</td>",
		            html_number(text, c->s, rounds_exhausted(c->r, r), c->r->decimals));
	}
	html(c->s, "</tr>\n");
}

static void draw_table(const struct chart *c)
{
	const struct site *s = c->s;
	const uint8_t *order = c->r->order;

	html(s, "<div class=\"wide\" tabindex=\"0\" role=\"region\" aria-label=\"");
	html_text(s, words_in(s->tag, "Rounds"));
	html(s, "\"><table class=\"rounds\">\n<thead><tr data-fact=\"columns\"><th scope=\"col\">");
	html_text(s, words_in(s->tag, "Choice"));
	html(s, "</th>");
	for (unsigned int r = 0; r < c->r->count.stages_len; r++) {
		html(s, "<th scope=\"col\">");
		html_say(s, words_in(s->tag, "Round %u"), r + 1);
		html(s, "</th>");
	}
	html(s, "</tr></thead>\n<tbody>\n");
	for (unsigned int i = 0; i < c->r->order_len; i++) {
		html(s, "<tr data-fact=\"rounds\"><th scope=\"row\">");
		html_in(s, &c->r->contest->options[order[i]].name);
		html(s, "</th>");
		for (unsigned int r = 0; r < c->r->count.stages_len; r++)
			draw_cell(c, r, order[i]);
		html(s, "</tr>\n");
	}
	if (rounds_has_exhausted(c->r))
		draw_exhausted(c);
	html(s, "</tbody></table></div>\n");
}

void site_rounds(const struct site *s, const struct result_contest *c)
{
	const struct chart chart = { s, c, &c->rounds, find_most(&c->rounds) };

	if (c->rounds.count.stages_len > 1)   /* one round would only repeat the first choices */
		draw_table(&chart);
}
