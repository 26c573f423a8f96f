/*
 * wall.c: a page for a wall display, with the turnout during voting and the winners afterwards. It
 * renews itself. In a hall it also shows how to reach the public page.
 */
#include "voter-client/observer/site/site.h"

#include "common/base/clock.h"
#include "common/design/design.h"
#include "common/paper/qr.h"
#include "common/text/wordlist.h"
#include "common/words/words.h"
#include "crypto/base64.h"
#include "crypto/hash.h"
#include "voter-client/observer/site/register.h"

#include <assert.h>
#include <string.h>

/* FEW contests are shown large. With more than MANY contests or options, the votes do not fit. */
enum { FEW = 3, MANY = 6 };
enum { EARLIER_SHOWN = 8 };
enum { RELOAD_S = 60, HALL_RELOAD_S = 10 };

static const char HEAD[] =
	"<meta charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width, "
	"initial-scale=1\">\n<meta http-equiv=\"Content-Security-Policy\" content=\"default-src "
	"'none'; style-src 'unsafe-inline'; img-src data:";

/* A browser whose reload fails stays on its error page, so in a hall the page fetches its next
 * version instead. Until one arrives, it says that it is out of date. */
static const char RENEW[] =
	"setInterval(async()=>{if(location.protocol==\"file:\")return;try{"
	"const r=await fetch(location.pathname,{cache:\"no-store\",signal:AbortSignal.timeout(8000)});"
	"if(!r.ok)throw r;"
	"const d=new DOMParser().parseFromString(await r.text(),\"text/html\");"
	"if(!d.getElementById(\"stale\"))throw r;"
	"document.title=d.title;document.body.replaceWith(d.body)}"
	"catch{document.getElementById(\"stale\").hidden=false}},3000)";

/* An address such as http://192.168.1.20:4030 is on the hall's own network, and so on no paper.
 * Returns NULL for any other. */
static const char *hall_address(const struct site *s)
{
	static const char SCHEME[] = "http://";
	const char *link = s->publisher.link, *host;

	if (s->live != NULL)
		return s->live->address;
	if (link == NULL || strncmp(link, SCHEME, strlen(SCHEME)) != 0)
		return NULL;
	host = link + strlen(SCHEME);
	return strchr(host, ':') != NULL && strchr(host, '/') == NULL &&
	       strstr(host, "localhost") == NULL ? link : NULL;
}

static void draw_title(const struct site *s)
{
	brand_put_logo(s->out, s->publisher.brand);
	html(s, "<div>");
	if (s->m->claims.organisation != NULL)
		html_paragraph(s, NULL, s->m->claims.organisation);
	html(s, "<h1>");
	if (s->m->previous.number != 0) {
		html_say(s, words_in(s->tag, "Vote %u"), s->m->previous.number);
		html_text(s, words_in(s->tag, ": "));
	}
	html_in(s, &s->m->title);
	html(s, "</h1>");
	if (s->m->rehearsal)
		html_small(s, "rehearsal", words_in(s->tag, "REHEARSAL: this is not an election."));
	html(s, "</div>");
}

static void draw_renewal(const struct site *s)
{
	uint8_t digest[HASH256_BYTES];
	char hash[BASE64_CHARS(HASH256_BYTES)];

	if (hall_address(s) == NULL) {
		html_format(s, "\">\n<meta http-equiv=\"refresh\" content=\"%u\">\n", RELOAD_S);
		return;
	}
	hash256(digest, RENEW, strlen(RENEW));
	base64_encode(hash, digest, sizeof(digest));
	html_format(s, "; script-src 'sha256-%s'; connect-src 'self'\">\n<script>%s</script>\n"
	            "<noscript><meta http-equiv=\"refresh\" content=\"%u\"></noscript>\n", hash, RENEW,
	            HALL_RELOAD_S);
}

/* The class attribute of the verdict in the header. */
static const char *verdict_class(const struct site *s)
{
	struct declared_text warnings;

	if (s->live != NULL)
		return "";
	warnings = declared_warnings(s->result, s->tag);
	return warnings.state == DECLARED_IN_DOUBT ? " class=\"doubt\"" :
	       warnings.text[0] == '\0'            ? " class=\"yes\"" :
	                                             "";
}

static void draw_head(const struct site *s, const char *headline)
{
	char closes[CLOCK_TEXT_BYTES];

	html_fill(s, "<!doctype html>\n<html lang=\"%s\">\n<head>\n",
	          words_has(s->tag) ? s->tag : "en");
	html(s, HEAD);
	draw_renewal(s);
	html_fill(s, "<title>%s</title>\n<style>\n", headline);
	html(s, design_tokens);
	html(s, site_wall_style);
	html(s, "</style>\n");
	brand_put_style(s->out, s->publisher.brand);
	html(s, "</head>\n<body>\n<header>");
	draw_title(s);
	html_format(s, "<p%s><strong>", verdict_class(s));
	html_text(s, headline);
	if (s->live != NULL && s->live->phase == PHASE_OPEN && s->live->closes > 0) {
		clock_format_here(closes, s->live->closes);
		html(s, " ");
		html_say(s, words_in(s->tag, "The polls close at %.5s."), closes + 11);
	}
	html(s, "</strong></p></header>\n<main>");
}

static void draw_clock(const struct site *s, const char *place, uint64_t unix_s)
{
	char text[CLOCK_TEXT_BYTES];

	clock_format_here(text, unix_s / 60);
	html_format(s, "<i class=\"%s\">%.5s</i>", place, text + 11);
}

/* Chart the turnout that this monitor has seen, from its first figure until now. */
static void draw_day(const struct site *s)
{
	const struct site_live *l = s->live;
	uint64_t first, span;

	if (l->steps == 0 || l->roll == 0)
		return;
	first = l->step[0].at;
	span = l->now > first ? l->now - first : 1;
	html(s, "<div class=\"day\" aria-hidden=\"true\"><svg viewBox=\"0 0 1000 100\" "
	     "preserveAspectRatio=\"none\"><path d=\"M0 75H1000M0 50H1000M0 25H1000M0 0H1000\"/>");
	for (int i = 0; i < 2; i++) {
		html(s, i == 0 ? "<path class=\"area\" d=\"M0 100" : "<path class=\"step\" d=\"M0 100");
		for (size_t k = 0; k < l->steps; k++)
			html_format(s, "H%llu V%llu",
			            (unsigned long long)((l->step[k].at - first) * 1000 / span),
			            (unsigned long long)(100 - l->step[k].turnout * 100 / l->roll));
		html(s, i == 0 ? "H1000V100z\"/>" : "H1000\"/></svg>");
	}
	html(s, "<i class=\"all\">100 %</i><i class=\"half\">50 %</i>");
	draw_clock(s, "first", first);
	draw_clock(s, "now", l->now);
	html(s, "</div>");
}

static void draw_turnout(const struct site *s)
{
	const struct site_live *l = s->live;
	char share[HTML_NUMBER], voted[HTML_NUMBER], roll[HTML_NUMBER];

	html(s, "<section>");
	if (l->turnout > 0 || (l->address != NULL && l->phase >= PHASE_OPEN)) {
		html_format(s, "<p class=\"huge\">%s %%</p>\n<p class=\"t\">",
		            html_number(share, s, view_permille(l->turnout, l->roll), 1));
		html_say(s, words_count(s->tag, "%s of the %s eligible voters has voted.",
		                        "%s of the %s eligible voters have voted.", l->turnout),
		         html_number(voted, s, l->turnout, 0), html_number(roll, s, l->roll, 0));
		html(s, "</p>\n");
	}
	html_fill(s, "<p class=\"t\">%s",
	          words_in(s->tag, "There is no result yet. It will appear here."));
	if (l->address != NULL) {
		html(s, "</p>\n<p class=\"t\">");
		site_live_agreement(s);
	}
	html(s, "</p></section>\n");
	draw_day(s);
}

/* Ranked and weighted totals need the explanations of the result page, and are left out. */
static void draw_votes(const struct site *s, const struct result_contest *c)
{
	uint16_t order[LIMIT_OPTIONS], len = result_rows(c, 0, order);
	char votes[HTML_NUMBER], caption[RESULT_TEXT];

	if (len > MANY || c->ways != 1 || s->result->is_weighted || manifest_is_ranked(c->contest))
		return;
	html(s, "<p>");
	for (uint16_t i = 0; i < len; i++) {
		html(s, "<span>");
		if (c->is_passed_over[order[i]])
			html_text(s, result_labelled_name(caption, c, order[i], site_locale(s)));
		else
			html_in(s, &c->contest->options[order[i]].name);
		html_format(s, ": <strong>%s</strong></span> ",
		            html_number(votes, s, result_votes(c, 0, order[i]), c->view[0].decimals));
	}
	html_fill(s, "%s</p>", result_caption(caption, c, &c->view[0], site_locale(s)));
}

static void draw_note(void *site, const char *text)
{
	html_paragraph(site, NULL, text);
}

static void draw_contest(const struct site *s, const struct result_contest *c)
{
	const struct declared_text note = declared_note(c, s->tag);
	const bool has_room = s->result->posts_len <= MANY;
	char text[RESULT_TEXT];

	html(s, "<li>");
	if (!has_room && note.state == DECLARED_IN_DOUBT)
		html_small(s, "doubt", words_in(s->tag, "In doubt"));
	html(s, "<small>");
	html_in(s, &c->contest->title);
	html_fill(s, "</small><div><b>%s</b>", result_headline(text, c, site_locale(s)));
	if (has_room || note.state != DECLARED_IN_DOUBT)
		html_declared(s, &note);
	result_notices(&(struct result_lines){ draw_note, (void *)(uintptr_t)s }, c, site_locale(s));
	result_outcome_notes(&(struct result_lines){ draw_note, (void *)(uintptr_t)s }, c,
	                     site_locale(s));
	if (has_room && !c->is_annulled && !c->contest->is_uncontested)
		draw_votes(s, c);
	html(s, "</div></li>\n");
}

static void draw_results(const struct site *s)
{
	char turnout[RESULT_TEXT];

	html(s, "<div class=\"result\">");
	html_format(s, "<ol%s>\n",
	            s->result->posts_len <= FEW ? " class=\"few\"" :
	            s->result->posts_len > MANY ? " class=\"many\"" :
	                                          "");
	for (uint16_t c = 0; c < s->result->posts_len; c++)
		draw_contest(s, result_post(s->result, c));
	html(s, "</ol>");
	html_paragraph(s, NULL, result_turnout(turnout, s->result, s->tag));
	site_register_wall(s);
	html(s, "<div class=\"decided\">");
	site_decisions(s);
	html(s, "</div></div>");
}

static void draw_address(const struct site *s, const char *address)
{
	struct qr code;

	html(s, "<aside>");
	if (qr_text(&code, address, QR_RECOVERS_15) == ST_OK) {
		html_format(s, "<svg aria-hidden=\"true\" viewBox=\"%d %d %d %d\"><path d=\"", -QR_QUIET,
		            -QR_QUIET, code.side + 2 * QR_QUIET, code.side + 2 * QR_QUIET);
		for (int y = 0; y < code.side; y++)
			for (int x = 0; x < code.side; x++)
				if (qr_is_dark(&code, x, y))
					html_format(s, "M%d %dh1v1h-1z", x, y);
		html(s, "\"/></svg>");
	}
	html_fill(s, "<p>%s <b>%s</b></p>",
	          words_in(s->tag, "Check your slip here, on this hall’s network:"), address);
	html_paragraph(s, NULL, words_in(s->tag, "If the page does not open, switch off mobile data."));
	html_fill(s, "<p id=\"stale\" hidden>%s</p></aside>\n",
	          words_in(s->tag, "That computer does not answer, so this screen may be out of "
	                           "date."));
}

/* One vote has room for few outcomes. A doubt stays on the screen even if they do not fit. */
static void draw_earlier_vote(const struct site *s, const struct result *r)
{
	const struct declared_text alarm = declared_alarm(r, s->tag);
	const bool fits = r->posts_len <= FEW;
	char text[RESULT_TEXT];

	html(s, "<li><small>");
	html_say(s, words_in(s->tag, "Vote %u"), manifest_vote_number(r->manifest));
	html_text(s, words_in(s->tag, ": "));
	html_in(s, &r->manifest->title);
	html(s, "</small>");
	html_declared(s, &alarm);
	if (r->contests_len == 0)
		html_paragraph(s, NULL, words_in(s->tag, "This election was cancelled. It has no result."));
	else if (r->is_annulled)
		html_paragraph(s, NULL, words_in(s->tag, "This election was annulled."));
	else if (!fits)
		html_paragraph(s, NULL, words_in(s->tag, "The result is on the web page."));
	for (uint16_t c = 0; fits && c < r->posts_len; c++) {
		html(s, "<p>");
		html_in(s, &result_post(r, c)->contest->title);
		html_fill(s, "%s%s", words_in(s->tag, ": "),
		          result_headline(text, result_post(r, c), site_locale(s)));
		if (declare(result_post(r, c)).state == DECLARED_IN_DOUBT)
			html_small(s, "doubt", words_in(s->tag, "In doubt"));
		html(s, "</p>");
	}
	html_paragraph(s, NULL, declared_aside(r, s->tag).text);
	html(s, "</li>\n");
}

static void draw_earlier(const struct site *s)
{
	const struct site_earlier *e = s->live != NULL ? &s->live->earlier : &s->publisher.earlier;

	if (e->count == 0)
		return;
	html(s, "<ol class=\"earlier\">\n");
	for (unsigned int i = e->count > EARLIER_SHOWN ? e->count - EARLIER_SHOWN : 0; i < e->count;
	     i++)
		draw_earlier_vote(s, e->result[i]);
	html(s, "</ol>\n");
}

static void draw_foot(const struct site *s)
{
	char words[WORDLIST_TEXT];

	html(s, "</main>\n");
	if (hall_address(s) != NULL)
		draw_address(s, hall_address(s));
	draw_earlier(s);
	html(s, "<footer><p>");
	/* The wall page has no verifier, so its footer says when or where to check the count. */
	html_fill(s, "%s</p><p>",
	          s->live != NULL ? words_in(s->tag, "After the election, anybody can check the "
	                                             "count.") :
	                            words_in(s->tag, "You can check this result yourself, on the "
	                                             "election’s web page."));
	site_words_label(s);
	wordlist_text(words, manifest_poster_id(s->m));
	html_format(s, " <b>%s</b></p></footer>\n</body>\n</html>\n", words);
}

static void draw_wall(const struct site *s)
{
	if (s->live != NULL) {
		draw_head(s, site_phase(s, s->live->phase));
		draw_turnout(s);
	} else {
		const struct declared_text alarm = declared_alarm(s->result, s->tag);

		draw_head(s, alarm.state == DECLARED_IN_DOUBT ? alarm.text :
		             s->result->is_annulled ? words_in(s->tag, "This election was annulled.") :
		                                      words_in(s->tag, "The publisher has checked this "
		                                                       "count."));
		draw_results(s);
	}
	draw_foot(s);
}

enum status site_wall_make(char **out, size_t *len, const struct audit *a,
                           const struct site_live *live, uint16_t language)
{
	assert(live != NULL);
	return html_render(out, len,
	                   &(struct site){
						   .a = a, .m = a->manifest, .live = live, .language = language },
	                   draw_wall);
}

enum status site_wall_result(char **out, size_t *len, const struct result *r,
                             const struct site_publisher *publisher, uint16_t language)
{
	return html_render(out, len,
	                   &(struct site){ .m = r->manifest,
	                                   .result = r,
	                                   .publisher = *publisher,
	                                   .language = language },
	                   draw_wall);
}
