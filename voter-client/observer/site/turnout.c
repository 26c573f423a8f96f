/*
 * turnout.c: the result page's tables of ballots by kiosk and by hour.
 *
 * Invariant: no row has fewer ballots than publish_min. Small adjacent rows are merged, and a small
 * remainder joins the row before it.
 */
#include "voter-client/observer/site/site.h"

#include "common/explain/result_events.h"
#include "common/words/date.h"
#include "common/words/words.h"

#include <stdio.h>

/* One row, which covers the kiosks or hours from first to last. */
struct stretch {
	unsigned int first, last;
	uint64_t cast, tested, voided;
};

enum { STRETCHES_MAX = LIMIT_KIOSKS + SITE_HOURS };

struct stretches {
	struct stretch row[STRETCHES_MAX];
	size_t len;
	uint64_t most;               /* the largest row's ballots */
};

static bool is_enough(uint32_t least, uint64_t cast)
{
	return cast > 0 && cast >= least;
}

static void merge(struct stretch *into, const struct stretch *next)
{
	into->last = next->last;
	into->cast += next->cast;
	into->tested += next->tested;
	into->voided += next->voided;
}

/* Merge a kiosk or hour into the last row if that is still too small, or else start a new row. */
static void put(struct stretches *all, uint32_t least, const struct stretch *one)
{
	struct stretch *last = all->len == 0 ? NULL : &all->row[all->len - 1];

	if (last == NULL || is_enough(least, last->cast))
		all->row[all->len++] = *one;
	else
		merge(last, one);
}

/* If the last row has fewer than `least` ballots, merge it into the row before. Also set all->most.
 * Returns false if all rows together have too few ballots. */
static bool settle(struct stretches *all, uint32_t least)
{
	struct stretch *last = all->len == 0 ? NULL : &all->row[all->len - 1];

	if (last != NULL && !is_enough(least, last->cast) && all->len > 1) {
		merge(last - 1, last);
		all->len--;
	}
	for (size_t i = 0; i < all->len; i++)
		if (all->row[i].cast > all->most)
			all->most = all->row[i].cast;
	return all->len > 0 && is_enough(least, all->row[0].cast);
}

static void bar(const struct site *s, uint64_t part, uint64_t whole)
{
	unsigned int wide = whole == 0 ? 0 : (unsigned int)(part * 10000 / whole);

	html_format(s, "<svg class=\"bar\" aria-hidden=\"true\"><rect width=\"%u.%02u%%\"/></svg>",
	            wide / 100, wide % 100);
}

/* --- kiosks ----------------------------------------------------------------------------------- */

static void kiosk_names(const struct site *s, const struct stretch *row)
{
	const char *comma = "";

	for (unsigned int k = row->first; k <= row->last; k++) {
		if (!s->day->kiosk[k].has_closed)
			continue;
		html(s, comma);
		if (s->day->kiosk[k].label[0] != '\0')
			html_text(s, bidi_isolate(s->day->kiosk[k].label).text);
		else
			html_say(s, words_in(s->tag, "Kiosk %u"), k);
		comma = ", ";
	}
}

static void kiosk_rows(const struct site *s, const struct stretches *all)
{
	static const char *const COLUMNS[] = { WORDS("Kiosk"), WORDS("Audited"), WORDS("Void"),
	                                       WORDS("Cast as votes"), NULL };
	char cast[HTML_NUMBER], tested[HTML_NUMBER], voided[HTML_NUMBER];

	html_fill(s, "<table>\n<caption>%s</caption>\n",
	          words_in(s->tag, "Ballots by kiosk, from their signed closing reports"));
	html_columns(s, COLUMNS);
	for (size_t i = 0; i < all->len; i++) {
		const struct stretch *row = &all->row[i];

		html(s, "<tr data-fact=\"kiosk\"><th scope=\"row\"><div class=\"row\"><span>");
		kiosk_names(s, row);
		html(s, "</span>");
		bar(s, row->cast, all->most);
		html_format(s, "</div></th><td class=\"num share\">%s</td><td class=\"num "
		               "share\">%s</td><td "
		            "class=\"num\">%s</td></tr>\n", html_number(tested, s, row->tested, 0),
		            html_number(voided, s, row->voided, 0), html_number(cast, s, row->cast, 0));
	}
	html(s, "</tbody></table>\n");
}

static void kiosks(const struct site *s)
{
	static struct stretches all;
	unsigned int silent = 0;
	char text[HTML_NUMBER];

	all = (struct stretches){ .len = 0 };
	for (unsigned int k = 0; k <= LIMIT_KIOSKS; k++) {
		const struct site_kiosk *one = &s->day->kiosk[k];

		if (one->has_closed)
			put(&all, s->m->publish_min,
			    &(struct stretch){ k, k, one->cast, one->tested, one->voided });
		else if (one->is_known)
			silent++;
	}
	if (settle(&all, s->m->publish_min))
		kiosk_rows(s, &all);
	else
		html_paragraph(s, NULL,
		               words_in(s->tag, "There are too few ballots to list them by kiosk."));
	if (silent > 0) {
		html_fill(s, "<p class=\"after\" data-fact=\"unclosed\"><span class=\"gap\">%s</span> ",
		          words_in(s->tag, "not reported"));
		html_say(s, words_count(s->tag, "%s kiosk has not closed.", "%s kiosks have not closed.",
		                        silent), html_number(text, s, silent, 0));
		html(s, "</p>\n");
	}
}

/* --- hours ------------------------------------------------------------------------------------ */

size_t site_hours(struct site_hours out[static SITE_HOURS], const struct site_day *day,
                  uint32_t publish_min)
{
	static struct stretches all;

	all = (struct stretches){ .len = 0 };
	for (unsigned int h = 0; h < SITE_HOURS; h++)
		if (day->hour[h] > 0)
			put(&all, publish_min, &(struct stretch){ h, h, day->hour[h], 0, 0 });
	if (!settle(&all, publish_min))
		return 0;
	for (size_t i = 0; i < all.len; i++)
		out[i] = (struct site_hours){ .first = day->first_hour + all.row[i].first,
		                              .next = day->first_hour + all.row[i].last + 1,
		                              .ballots = all.row[i].cast,
		                              .is_open = all.row[i].last == SITE_HOURS - 1 };
	return all.len;
}

static void print_hours(const struct site *s, const struct site_hours *row)
{
	uint64_t first = row->first, next = row->next;
	unsigned int from = (unsigned int)(first % 24), to = (unsigned int)(next % 24);
	char day[WORDS_DATE], last[WORDS_DATE];

	(void)words_date(day, s->tag, (uint32_t)(first * 60));
	(void)words_date(last, s->tag, (uint32_t)(next * 60));
	if (row->is_open)
		html_say(s, words_in(s->tag, "%s, %02u:00, and later"), day, from);
	else if (first / 24 == next / 24)
		html_say(s, "%s, %02u:00–%02u:00", day, from, to);
	else
		html_say(s, "%s, %02u:00 – %s, %02u:00", day, from, last, to);
}

static void hours(const struct site *s)
{
	static struct site_hours row[SITE_HOURS];
	static const char *const COLUMNS[] = { WORDS("Time"), WORDS("Ballots"), NULL };
	size_t len = site_hours(row, s->day, s->m->publish_min);
	char text[HTML_NUMBER];
	uint64_t most = 0;

	if (len == 0)
		return;
	for (size_t i = 0; i < len; i++)
		most = row[i].ballots > most ? row[i].ballots : most;
	html_fill(s, "<table>\n<caption>%s</caption>\n",
	          words_in(s->tag, "Ballots by the hour in which they were recorded (UTC)"));
	html_columns(s, COLUMNS);
	for (size_t i = 0; i < len; i++) {
		html(s, "<tr data-fact=\"hour\"><th scope=\"row\"><div class=\"row\"><span>");
		print_hours(s, &row[i]);
		html(s, "</span>");
		bar(s, row[i].ballots, most);
		html_format(s, "</div></th><td class=\"num\">%s</td></tr>\n",
		            html_number(text, s, row[i].ballots, 0));
	}
	html(s, "</tbody></table>\n");
}

enum { MOMENT_SIZE = WORDS_DATE + 8 };

static const char *moment_text(char out[static MOMENT_SIZE], const struct site *s, uint64_t minutes)
{
	char day[WORDS_DATE];

	(void)snprintf(out, MOMENT_SIZE, "%s, %02u:%02u", words_date(day, s->tag, (uint32_t)minutes),
	               (unsigned int)(minutes / 60 % 24), (unsigned int)(minutes % 60));
	return out;
}

static void polls(const struct site *s)
{
	char opened[MOMENT_SIZE], closed[MOMENT_SIZE];
	struct election_day day;

	election_day(s->a->election, &day);
	html(s, "<p data-fact=\"polls\">");
	html_say(s, words_in(s->tag, "The polls were open from %s to %s (UTC)."),
	         moment_text(opened, s, s->day->chronicle.open_time),
	         moment_text(closed, s, day.close_time));
	html(s, "</p>\n");
}

void site_turnout(const struct site *s)
{
	const bool has_kiosks = s->risk.has_stations;
	char text[HTML_NUMBER], gaps[RESULT_TEXT];

	html_section(s, "where");
	html_fact(s, "ballots", words_count(s->tag, "%s ballot was cast.", "%s ballots were cast.",
	                                    s->sum.ballots), html_number(text, s, s->sum.ballots, 0));
	html(s, " ");
	if (has_kiosks)
		html_fact(s, "kiosks", words_count(s->tag, "%s kiosk took part.", "%s kiosks took part.",
		                                   s->risk.kiosks),
		          html_number(text, s, s->risk.kiosks, 0));
	html(s, "</h2>\n");
	polls(s);
	if (s->result->stated.gaps > 0)
		html_paragraph(s, "stated", result_events_gaps(gaps, s->result->stated.gaps, s->tag));
	html(s, "<p class=\"no-print\">");
	if (s->m->publish_min > 1)
		html_fact(s, "minimum", words_in(s->tag, "Rows with fewer than %u ballots are combined "
		                                 "with others, so that no single ballot stands out."),
		          s->m->publish_min);
	html(s, "</p></header>\n<div>");
	if (has_kiosks)
		kiosks(s);
	hours(s);
	html(s, "</div></section>\n");
}
