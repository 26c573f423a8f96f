/*
 * status_page.c: the stage and the next step first, then turnout and dates, and the rest folded.
 */
#include "tally-server/hosted/election/online/service/service.h"

#include "common/office/key_holders.h"
#include "common/words/words.h"
#include "tally-server/hosted/election/base/html.h"
#include "tally-server/hosted/election/conductor/objection.h"
#include "tally-server/hosted/election/online/joint/awaited.h"
#include "tally-server/hosted/election/online/mail/mail.h"
#include "tally-server/hosted/election/online/members/lost_links.h"
#include "tally-server/hosted/election/online/members/sign_in.h"
#include "tally-server/hosted/election/online/service/restores.h"
#include "tally-server/hosted/election/pictures/election_pictures.h"

#include <stdlib.h>
#include <string.h>

bool status_page_offers_lost_links(const struct online *o)
{
	return o->own == 0 && lost_links_are_offered(o);
}

bool status_page_has_result(const struct online *o)
{
	return facts_is(&o->dir.work, FACT_OVER) && dir_has(&o->dir.result, LAYOUT_INDEX);
}

/* The folder result-TIME is listed if result-TIME.title exists.  The newest comes first. */
static void put_earlier_results(FILE *f, const struct online *o)
{
	const struct dir *home = &o->dir.home;
	char folder[32], title[TALK_LINE], *end;
	struct file_names names;
	bool is_first = true;

	if (dir_list(home, ".", &names, ONLINE_FILES_MAX) != ST_OK)
		return;
	for (size_t i = names.count; i-- > 0;) {
		if (strncmp(names.name[i], "result-", 7) != 0)
			continue;
		(void)snprintf(folder, sizeof(folder), "result-%llu",
		               strtoull(names.name[i] + 7, &end, 10));
		if (strcmp(end, ".title") != 0 || !dir_has(home, folder))
			continue;
		if (is_first)
			(void)fprintf(f, "<section><h2>%s</h2>\n", words_in(o->language, "Earlier results"));
		is_first = false;
		(void)dir_get(home, title, sizeof(title), names.name[i]);
		(void)fprintf(f, "<p><a href=\"/%s/\">", folder);
		html_put_text(f, title[0] != '\0' ? title : words_in(o->language, "An earlier election"));
		(void)fputs("</a>", f);
	}
	if (!is_first)
		(void)fputs("</section>\n", f);
	file_names_free(&names);
}

/* Lists the trustees who object on the public page. Their reasons are omitted, because only the
 * organiser may see them. */
static void put_objections(FILE *f, const struct online *o)
{
	char name[TALK_LINE], address[MAIL_ADDRESS_BYTES];
	struct objection objection;

	for (unsigned int i = 0; i < online_trustees(o); i++)
		if (objection_find(&objection, &o->dir, i) && objection.kind != OBJECTION_LOST_KEY &&
		    answer_trustee(o, i, name, address)) {
			(void)fprintf(f, "%s ", words_in(o->language, "Does not agree:"));
			html_put_text(f, name);
			(void)fputc('\n', f);
		}
}

static void put_row(FILE *f, const char *label, const char *value)
{
	(void)fprintf(f, "<div><dt>%s</dt><dd>", label);
	html_put_text(f, value);
	(void)fputs("</dd></div>\n", f);
}

static void put_time(FILE *f, const struct online *o, const char *label, uint64_t minutes)
{
	char when[WORDS_MOMENT];

	if (minutes == 0)
		return;
	online_time_in_words(when, o, minutes);
	put_row(f, words_in(o->language, label), when);
}

static void put_progress(FILE *f, const struct online *o, const struct facts *s)
{
	const enum online_phase phase = s->phase;
	char name[TALK_LINE], address[MAIL_ADDRESS_BYTES];

	if (phase >= ONLINE_OPEN && phase <= ONLINE_FINAL && s->members > 0) {
		(void)fputs("<p class=\"turnout\">", f);
		(void)fprintf(f, words_in(o->language, "Turnout: %llu of %llu\n"),
		              (unsigned long long)s->ballots, (unsigned long long)s->members);
		(void)fprintf(f, "</p><svg class=\"meter\" aria-hidden=\"true\"><rect height=\"100%%\" "
		              "width=\"%u%%\"/></svg>\n", (unsigned int)(100 * s->ballots / s->members));
	}
	(void)fputs("<dl class=\"rows\">", f);
	if (phase < ONLINE_OPEN)
		put_time(f, o, WORDS("Opening time:"), s->opens);
	if (s->stage <= STAGE_TYPING) {
		put_time(f, o, WORDS("Closing time:"), s->closes);
		put_time(f, o, WORDS("Typing of paper ballots ends:"), s->typing_ends);
	}
	for (unsigned int i = 0; i < online_trustees(o); i++)
		if (online_awaits(o, i) && answer_trustee(o, i, name, address))
			put_row(f, words_in(o->language, "Waiting for:"), name);
	(void)fputs("</dl>\n", f);
}

/* Writes how many codes are in each delivery state, without names, so that everybody can see
 * whether members were left without a code. */
static void put_codes(FILE *f, const struct online *o)
{
	static const char *const NAMES[] = {
		[DELIVERY_WAITING] = WORDS("Not sent yet"), [DELIVERY_SENT] = WORDS("Email sent"),
		[DELIVERY_REFUSED] = WORDS("Email refused"), [DELIVERY_PRINTED] = WORDS("Letter printed"),
		[DELIVERY_REPLACED] = WORDS("New link sent"), [DELIVERY_SIGN_IN] = WORDS("Can sign in"),
	};
	struct delivery d = { .state = NULL };

	if (facts_is(&o->dir.work, FACT_OPENED) && delivery_read(&d, &o->dir, NULL) == ST_OK) {
		const size_t removed = d.total[DELIVERY_REMOVED];

		(void)fprintf(f, "<details%s><summary>%s</summary><dl class=\"rows\">",
		              d.total[DELIVERY_WAITING] + d.total[DELIVERY_REFUSED] > 0 ? " open" : "",
		              words_in(o->language, "Members’ voting codes"));
		for (size_t state = 0; state < sizeof(NAMES) / sizeof(*NAMES); state++)
			if (NAMES[state] != NULL && d.total[state] > 0)
				put_row(f, words_in(o->language, NAMES[state]), FORMAT("%zu", d.total[state]));
		(void)fputs("</dl><p>", f);
		if (removed > 0)
			(void)fprintf(f, words_count(o->language, "%zu further code was withdrawn.",
			              "%zu further codes were withdrawn.", removed), removed);
		(void)fputs("</p></details>\n", f);
	}
	delivery_free(&d);
}

static void put_trust(FILE *f, const struct online *o)
{
	if (o->offer.count == 0)
		(void)fputs(words_in(o->language, "Whoever controls this server could vote for absent "
		            "members, or serve a page that reads votes. Anybody can check the published "
		            "count."), f);
	else
		(void)fprintf(f, words_in(o->language, "Whoever controls %s could vote for members who "
		              "have not voted yet. Each of the election's servers could serve a page that "
		              "reads votes. Anybody can check the published count."),
		              o->offer.servers[0].host);
	(void)fputc('\n', f);
}

static void put_next_step(FILE *f, const struct online *o, const struct facts *s)
{
	const char *language = o->language;

	if (s->stage == STAGE_VOTING) {
		sign_in_put_link(f, o);
		(void)fprintf(f, "<p><a class=\"go\" href=\"/\">%s</a></p>\n",
		              words_in(language, "Go to the voting page"));
	}
	if (status_page_offers_lost_links(o))
		(void)fprintf(f, "<p><a href=\"/lost\">%s</a></p>\n",
		              words_in(language, "Have you lost your voting link?"));
	if (status_page_has_result(o))
		(void)fprintf(f, "<p><a class=\"go\" href=\"/result/\">%s</a></p>\n",
		              words_in(language, "See and check the result"));
	else if (s->phase == ONLINE_FINAL)
		(void)fprintf(f, "<p>%s</p>\n", words_in(language, "The result is not public yet."));
}

static void put_due_date(FILE *f, const struct online *o, const struct facts *s)
{
	char when[WORDS_MOMENT];

	if (s->announce_by == 0 || status_page_has_result(o))
		return;
	online_time_in_words(when, o, s->announce_by);
	(void)fputs("<p>", f);
	(void)fprintf(f, s->phase == ONLINE_FINAL ?
	              words_in(o->language, "The result is due by %s.") :
	              words_in(o->language, "The result is due by %s, or at the count if that is "
	                       "later."), when);
	(void)fputs("</p>\n", f);
}

static void put_footer(FILE *f, const struct online *o)
{
	const struct manifest *m = o->conductor.chain.manifest;
	const char *language = o->language, *fingerprint = o->conductor.fingerprint;
	char holders[KEY_HOLDERS_TEXT];

	put_codes(f, o);
	(void)fprintf(f, "<details><summary>%s</summary><p>",
	              words_in(language, "What you have to take on trust"));
	put_trust(f, o);
	if (m != NULL) {
		(void)fputs("<p>", f);
		html_put_text(f, key_holders_sentence(holders, m, language));
	}
	if (online_has_people(o) && o->answer[ANSWER_PAGE][0] == '\0')
		(void)fprintf(f, "<p>%s", words_in(language, "If this server hosts the trustees' page, "
		              "its operator could replace the page and steal their keys. It is safer if "
		              "somebody else hosts it."));
	(void)fputs("</details>\n", f);
	if (fingerprint[0] == '\0')
		return;
	(void)fprintf(f, "<details><summary>%s</summary><p>",
	              words_in(language, "Fingerprint of the election"));
	for (size_t i = 0; fingerprint[i] != '\0'; i += 4)
		(void)fprintf(f, "<code>%.4s</code> ", fingerprint + i);
	(void)fputs("</details>\n", f);
}

void status_page_put(FILE *f, const struct online *o, const struct facts *s,
                     const char *headline)
{
	struct brand brand;

	html_put_branded_head(f, o->language, o->title, o->answer[ANSWER_ORGANISATION],
	                      election_pictures_brand(&brand, &o->dir.work));
	(void)fprintf(f, "<main><div class=\"card\"><h2>%s</h2>\n", headline);
	put_next_step(f, o, s);
	(void)fputs("</div>\n<p class=\"notice\">", f);   /* invisible if empty */
	awaited_put_lines(f, o, html_put_text);
	put_objections(f, o);
	restores_describe(f, o);
	(void)fputs("</p>\n", f);
	put_progress(f, o, s);
	put_due_date(f, o, s);
	put_earlier_results(f, o);
	(void)fputs("</main><footer>", f);
	put_footer(f, o);
	(void)fputs("</footer></html>\n", f);
}
