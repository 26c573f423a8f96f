/*
 * projector.c: writes what the projector shows at a meeting, both as a web page and as a text file
 * that a second terminal window can display (terminal_screen.c).
 */
#include "tally-server/hosted/election/meeting/documents/projector.h"

#include "common/base/file.h"
#include "common/design/design.h"
#include "common/desk/talk.h"
#include "common/text/bidi.h"
#include "common/text/text.h"
#include "common/text/wordlist.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/format.h"
#include "tally-server/hosted/election/meeting/agenda/agenda.h"
#include "tally-server/hosted/election/meeting/agenda/outcomes.h"
#include "tally-server/hosted/election/meeting/agenda/restored.h"
#include "tally-server/hosted/election/meeting/logic/members.h"
#include "tally-server/hosted/election/meeting/logic/quorum.h"
#include "tally-server/hosted/election/meeting/logic/record.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

bool meeting_read_bar(char *line, const char **name, unsigned int *permille, const char **figure)
{
	char *rest = line + 1;

	if (line[0] != '\t')
		return false;
	*name = strsep(&rest, "\t");
	*figure = rest;
	*permille = meeting_take(figure, MEETING_FULL_BAR);
	return *figure != NULL;
}

/* --- the web page ---------------------------------------------------------------------------- */

static void put_html_byte(FILE *f, char c)
{
	(void)fprintf(f, strchr("<>&\"", c) != NULL ? "&#%d;" : "%c", c);
}

void meeting_put_html(FILE *f, const char *tag, const char *text)
{
	(void)fprintf(f, "<%s dir=auto>", tag);
	for (; *text != '\0'; text++)
		put_html_byte(f, *text);
	(void)fprintf(f, "</%s>\n", tag);
}

static void put_html_qr(FILE *f, const struct qr *q)
{
	(void)fprintf(f, "<svg aria-hidden=true viewBox=\"-4 -4 %d %d\"><path d=\"", q->side + 8,
	              q->side + 8);
	for (int y = 0; y < q->side; y++)
		for (int x = 0; x < q->side; x++)
			if (qr_is_dark(q, x, y))
				(void)fprintf(f, "M%d %dh1v1h-1z", x, y);
	(void)fputs("\"/></svg>", f);
	meeting_put_html(f, "p",
	                 talk_word("This QR code is the fingerprint of this vote. To check the "
	                           "count later, take a photo of it."));
}

/* The result page shows the same words, so members can compare them by eye. */
static void put_html_fingerprint(FILE *f, const uint8_t print[static 32], const struct qr *q)
{
	char words[WORDLIST_TEXT];

	wordlist_text(words, print);
	(void)fputs("<aside>", f);
	if (q->side > 0)
		put_html_qr(f, q);
	else
		meeting_put_html(f, "p", talk_word("The fingerprint of this vote, in words:"));
	meeting_put_html(f, "b", words);
	(void)fputs("</aside>\n", f);
}

/* Writes a line of an amendment, and highlights the changed words, which are in brackets. */
static void put_html_change(FILE *f, const char *line, bool *is_marked)
{
	(void)fputs(*is_marked ? "<p dir=auto><mark>" : "<p dir=auto>", f);
	for (; *line != '\0'; line++)
		if (*line == (*is_marked ? ']' : '[')) {
			(void)fputs(*is_marked ? "]</mark>" : "<mark>[", f);
			*is_marked = !*is_marked;
		} else {
			put_html_byte(f, *line);
		}
	(void)fputs(*is_marked ? "</mark></p>\n" : "</p>\n", f);
}

static void put_html_section(FILE *f, char *page)
{
	const bool has_changes = strstr(page, FORMAT("\n%s ", talk_word("After:"))) != NULL;
	bool is_marked = false;
	const char *name, *figure;
	unsigned int permille;

	(void)fputs("<section>", f);
	meeting_put_html(f, "h2", strsep(&page, "\n"));
	for (char *line; (line = strsep(&page, "\n")) != NULL;)
		if (meeting_read_bar(line, &name, &permille, &figure)) {
			(void)fputs("<div>", f);
			meeting_put_html(f, "span", name);
			(void)fprintf(f, "<i style=\"width:%u%%\"></i>", permille / 10);
			meeting_put_html(f, "b", figure);
			(void)fputs("</div>", f);
		} else if (line[0] == '\0') {
			is_marked = false;
		} else if (has_changes) {
			put_html_change(f, line, &is_marked);
		} else {
			meeting_put_html(f, "p", line);
		}
	(void)fputs("</section>\n", f);
}

/* Writes the script with which the page updates itself on a server. It polls, because a failed
 * reload would never be retried. If the server is silent, the page shows when it last answered. */
static void put_polling(FILE *f)
{
	(void)fputs("let seen=Date.now(),last;setInterval(async()=>{try{"
	            "const r=await fetch(location.href,{signal:AbortSignal.timeout(5000)});"
	            "if(!r.ok)throw r;const t=await r.text();seen=Date.now();"
	            "if(t!=last){last=t;const n=new DOMParser().parseFromString(t,'text/html');"
	            "document.querySelector('style').replaceWith(n.querySelector('style'));"
	            "document.body.replaceWith(n.body);fit()}}catch{}"
	            "const o=document.querySelector('footer'),old=Date.now()-seen>6000;"
	            "o.hidden=!old;o.lastElementChild.textContent=new Date(seen).toLocaleTimeString()"
	            "},1000);onresize=fit", f);
}

static void put_restore(FILE *f, const struct meeting *h)
{
	const struct meeting_event *restore = meeting_recent_restore(h);

	if (restore == NULL)
		return;
	(void)fputs("<header>", f);
	meeting_put_html(f, "span", restore->text);
	meeting_put_html(f, "b", meeting_restore_advice(h, false));
	(void)fputs("</header>", f);
}

/* Writes all pages side by side as one HTML page, in the largest font that fits. Without
 * JavaScript, the font size is an estimate. print is NULL if no round is open. */
static void put_html(FILE *f, const struct meeting *h, const uint8_t *print, const struct qr *q,
                     char *text)
{
	unsigned int lines = 6, columns;
	char nonce[2 * 16 + 1] = "";

	for (const char *c = text; *c != '\0'; c++)
		lines += *c == '\n' ? 1u : *c == MEETING_NEW_PAGE[0] ? 2u : 0u;
	columns = lines > 70 ? 3 : lines > 28 ? 2 : 1;
	(void)fprintf(f, "<!doctype html>\n<html lang=%s><meta charset=utf-8>", words_user_language());
	if (h->is_hosted) {
		format_random_hex(nonce, sizeof(nonce) / 2);
		(void)fprintf(f, "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src "
		              "'none'; style-src 'unsafe-inline'; connect-src 'self'; script-src "
		              "'nonce-%s'\">", nonce);
	} else {
		(void)fputs("<meta http-equiv=refresh content=2>", f);
	}
	(void)fprintf(f, "<style>%sbody{font:%uvmin/1.25 var(--sans);background:var(--paper);"
	              "color:var(--ink);"
	              "margin:3vmin 4vmin;display:grid;grid-template-columns:1fr auto;gap:0 4vmin}"
	              "h1{grid-column:1/3;font-size:4vmin;color:var(--soft)}"
	              "h2{font-size:1.15em;margin:0}"
	              "main{columns:%u}section{break-inside:avoid;padding-bottom:.8em}p{margin:.3em 0}"
	              "div{display:grid;grid-template-columns:4fr 3fr 6em;gap:.5em;"
	              "align-items:center}"
	              "i{height:.75em;background:var(--lead)}aside{width:36vmin;font-size:3vmin}"
	              "header{grid-column:1/3;margin-bottom:3vmin}footer{position:fixed;inset:auto 0 0}"
	              "header,footer{padding:2vmin 4vmin;font-size:4vmin;"
	              "background:var(--warn)}svg{shape-rendering:crispEdges;background:var(--on)}"
	              "</style>\n", design_tokens,
	              1 + (lines < 14 ? 5 : 60 * columns / (lines + 4 * columns * columns)), columns);
	meeting_put_html(f, "title", h->title);
	meeting_put_html(f, "h1", h->title);
	put_restore(f, h);
	(void)fputs("<main>", f);
	for (char *page; (page = strsep(&text, MEETING_NEW_PAGE)) != NULL;)
		if (page[0] != '\0')
			put_html_section(f, page);
	(void)fputs("</main>\n", f);
	if (print != NULL)
		put_html_fingerprint(f, print, q);
	if (h->is_hosted) {
		(void)fputs("<footer hidden>", f);
		meeting_put_html(f, "span", talk_word("No connection. Last updated:"));
		(void)fputs("<b></b></footer>", f);
	}
	(void)fprintf(f, "<script nonce=\"%s\">function fit(){"
	              "for(let s=9,d=document.documentElement;s>1;s-=.25){"
	              "document.body.style.fontSize=s+'vmin';"
	              "if(d.scrollHeight<=d.clientHeight&&d.scrollWidth<=d.clientWidth)break}}fit();",
	              nonce);
	if (h->is_hosted)
		put_polling(f);
	(void)fputs("</script>\n", f);
}

/* --- posting --------------------------------------------------------------------------------- */

struct qr meeting_make_qr(const char *text)
{
	struct qr q = { .side = 0 };

	return qr_text(&q, text, QR_RECOVERS_7) == ST_OK ? q : (struct qr){ .side = 0 };
}

/* Closes the draft, and saves its text. If the file cannot be written, it is removed, so that the
 * projector does not show outdated contents. */
static void save_view(struct draft *d, const struct dir *folder, const char *name,
                      enum file_access access)
{
	if (fclose(d->f) == 0 && folder->path[0] != '\0' &&
	    file_write(dir_path(folder, name).text, d->text, d->len, FILE_REPLACE, access) != ST_OK)
		(void)dir_remove(folder, name);
	free(d->text);
}

static void post(const struct meeting *h, const char *text, bool has_qr)
{
	char digits[65] = "", *copy = strdup(text);
	uint8_t print[32];
	struct draft d;
	struct qr q;

	if (h->is_open && layout_fingerprint(print, &h->dir.work, NULL) == ST_OK)
		for (size_t i = 0; i < sizeof(print); i++)      /* upper case gives a smaller QR code */
			(void)snprintf(digits + 2 * i, 3, "%02X", print[i]);
	q = has_qr ? meeting_make_qr(digits) : (struct qr){ .side = 0 };
	if (draft_open(&d, NULL) == ST_OK) {
		(void)fprintf(d.f, "%s\n%s", digits, text);
		save_view(&d, &h->folder, MEETING_POSTED, FILE_PRIVATE);
	}
	if (copy != NULL && draft_open(&d, NULL) == ST_OK) {
		put_html(d.f, h, digits[0] != '\0' ? print : NULL, &q, copy);
		if (h->is_hosted)
			save_view(&d, &h->dir.status, LAYOUT_INDEX, FILE_PUBLIC);
		else
			save_view(&d, &h->documents, MEETING_PROJECTOR, FILE_PRIVATE);
	}
	free(copy);
}

void meeting_project(const struct meeting *h, const char *text)
{
	post(h, text, true);
}

void meeting_project_question(const struct meeting *h, const char *text)
{
	post(h, text, h->origin[0] == '\0');
}

static void post_outcomes(const struct meeting *h, const struct meeting_question *only,
                          const char *first)
{
	const struct meeting_question *q[MEETING_QUESTIONS];
	const unsigned int count = meeting_list_decided(q, h);
	struct draft d;

	if (draft_open(&d, NULL) != ST_OK)
		return;
	if (first != NULL)
		(void)fprintf(d.f, "%s" MEETING_NEW_PAGE, first);
	for (unsigned int i = 0; i < count; i++)
		if (only == NULL || q[i] == only)
			(void)fprintf(d.f, "%s\n\n%s" MEETING_NEW_PAGE, meeting_title(q[i]).text,
			              meeting_outcome(h, q[i]));
	if (fclose(d.f) == 0)
		meeting_project(h, d.len > 0 ? d.text : talk_word("Waiting for the first vote."));
	free(d.text);
}

void meeting_project_outcomes(const struct meeting *h, const struct meeting_question *only)
{
	post_outcomes(h, only, NULL);
}

void meeting_project_end(const struct meeting *h)
{
	post_outcomes(h, NULL, talk_word("The meeting is over."));
}

/* --- the question under debate ---------------------------------------------------------------- */

/* Returns the length of the text's first page, which can be read from the back of a hall. It
 * ends at an empty line if possible, so that both versions of a changed passage stay together. */
static size_t measure_page(const char *text)
{
	enum { COLUMNS = 80, LINES = 10 };
	const size_t all = strlen(text);
	size_t len = 0, paragraphs = 0, blocks = 0, take, skip;

	for (unsigned int lines = 0; lines < LINES && len < all; lines += take > 0) {
		text_wrap(text + len, all - len, COLUMNS, &take, &skip);
		len += take + skip;
		if (text[len - 1] == '\n' && lines >= LINES / 2)
			paragraphs = len;
		if (text[len - 1] == '\n' && text[len] == '\n' && lines >= LINES / 3)
			blocks = len + 1;
	}
	if (len < all && blocks > 0)
		return blocks;
	return len < all && paragraphs > 0 ? paragraphs : len;
}

unsigned int meeting_count_pages(const struct meeting_question *q)
{
	unsigned int pages = 1;

	for (const char *at = q->rules.body; *(at += measure_page(at)) != '\0';)
		pages++;
	return pages;
}

unsigned int meeting_shown_page(const struct meeting *h, const struct meeting_question *q)
{
	return h->debated_page > 0 && h->debated_page <= meeting_count_pages(q) ? h->debated_page : 1;
}

void meeting_put_question(FILE *f, const struct meeting *h, const struct meeting_question *q,
                          unsigned int page)
{
	const char *quorum = meeting_quorum_text(FORMAT_BUFFER, q), *text = q->rules.body;
	const unsigned int pages = meeting_count_pages(q);

	(void)fprintf(f, "%s. %s", meeting_item_number(FORMAT_BUFFER, h, q), meeting_title(q).text);
	if (q->rules.details[0].description[0] != '\0')
		(void)fprintf(f, "\n%s", q->rules.details[0].description);
	for (unsigned int i = 1; i < page; i++)
		text += measure_page(text);
	if (text[0] != '\0')
		(void)fprintf(f, "\n%.*s", (int)measure_page(text), text);
	if (pages > 1)
		(void)fprintf(f, "\n\n%s", FORMAT(talk_word("Page %u of %u"), page, pages));
	for (unsigned int i = 0; i < q->names && !q->is_motion; i++)
		(void)fprintf(f, "%s%s", i == 0 ? "\n" : " · ", bidi_isolate(q->name[i]).text);
	(void)fprintf(f, "\n%s: %s", talk_word("Needed"), meeting_majority_text(q));
	if (meeting_has_shares(h) &&
	    (q->count_by != MEETING_SHARES || meeting_majority_rule(q).needed == NEEDED_MOST))
		(void)fprintf(f, " (%s)", talk_word(MEETING_COUNT_WORDS[q->count_by]));
	if (quorum[0] != '\0')
		(void)fprintf(f, " · %s", FORMAT(talk_word("valid only if %s"), quorum));
	if (meeting_weight_risk(h, q) != NULL)
		(void)fprintf(f, "\n%s", meeting_weight_risk(h, q));
}

void meeting_project_item(struct meeting *h, const struct meeting_question *q, unsigned int page)
{
	struct draft d;

	h->debated = q->state == MEETING_READY ? meeting_question_number(h, q) : 0;
	h->debated_page = page <= meeting_count_pages(q) ? page : 1;
	if (h->debated == 0) {
		meeting_project_outcomes(h, q->state == MEETING_DONE ? q : NULL);
	} else if (draft_open(&d, NULL) == ST_OK) {
		meeting_put_question(d.f, h, q, h->debated_page);
		if (fclose(d.f) == 0)
			meeting_project(h, d.text);
		free(d.text);
	}
}

void meeting_update_projector(struct meeting *h)
{
	if (h->debated > h->questions) {   /* its addition was undone */
		h->debated = 0;
		meeting_project_outcomes(h, NULL);
	} else if (h->debated != 0) {
		meeting_project_item(h, &h->question[h->debated - 1], h->debated_page);
	}
}
