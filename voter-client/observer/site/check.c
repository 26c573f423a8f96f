/*
 * check.c: the result page's section on verifying the election yourself, and the signature lines of
 * its printed version.
 */
#include "voter-client/observer/site/site.h"

#include "common/office/key_holders.h"
#include "common/office/office.h"
#include "common/text/wordlist.h"
#include "common/words/words.h"

static const char *const OUTCOMES[] = {
	[AUDIT_HELD] = WORDS("passed"),
	[AUDIT_FAILED] = WORDS("FAILED"),
	[AUDIT_MISSING] = WORDS("missing"),
	[AUDIT_NOT_RUN] = WORDS("not reached"),
};

static void checks(const struct site *s)
{
	static const char *const COLUMNS[] = { WORDS("What it shows"), WORDS("Items"),
	                                       WORDS("Outcome"), NULL };
	char text[HTML_NUMBER];

	html(s, "<div class=\"block\" id=\"checks\"><h3>");
	html_fact(s, "checks", words_in(s->tag, "The %u checks"), (unsigned int)AUDIT_CHECKS);
	html_format(s, "</h3>\n<details%s><summary>", s->a->verdict == AUDIT_GOOD ? "" : " open");
	html_fill(s, "%s</summary>\n<table class=\"checks\"><caption>%s</caption>\n",
	          words_in(s->tag, "See what each one shows"),
	          words_in(s->tag, "Results of the publisher’s check with voter-observer"));
	html_columns(s, COLUMNS);
	for (int i = 0; i < AUDIT_CHECKS; i++) {
		const struct audit_line *line = &s->a->lines[i];

		html_format(s, "<tr data-fact=\"check\"><th scope=\"row\">%d. <strong>%s</strong>: ",
		            i + 1, audit_check_name((enum audit_check)i));
		html_fill(s, "%s</th><td class=\"num share\">%s</td><td class=\"num share\">%s</td></tr>\n",
		          words_in(s->tag, audit_check_text((enum audit_check)i)),
		          html_number(text, s, line->count, 0), words_in(s->tag, OUTCOMES[line->outcome]));
	}
	html(s, "</tbody></table></details></div>\n");
}

void site_fingerprint(const struct site *s)
{
	char print[OFFICE_FINGERPRINT_TEXT], words[WORDLIST_TEXT];

	if (s->m == NULL)
		return;
	html_fill(s, "<div class=\"block\"><h3>%s</h3>\n<p>%s",
	          words_in(s->tag, "Is this your election?"),
	          words_in(s->tag, "Compare this fingerprint with the one that was announced. If they "
	                           "differ, this page shows a different election."));
	wordlist_text(words, manifest_poster_id(s->m));
	html_format(s, "</p>\n<p class=\"poster\"><b data-fact=\"words\">%s</b></p>\n", words);
	if (s->m->previous.number != 0) {
		office_fingerprint_format(print, s->m->previous.first);
		html_format(s, "<p class=\"print\" data-fact=\"first\">%s</p>\n", print);
		html_paragraph(s, NULL,
		               words_in(s->tag, "That is the fingerprint of this meeting’s first vote. A "
		                                "check with it needs the earlier votes’ archives too. To "
		                                "check only this vote, use its own fingerprint:"));
	}
	office_fingerprint_format(print, s->m->election_id);
	html_format(s, "<p class=\"print\" id=\"fingerprint\" data-fact=\"fingerprint\">%s</p></div>\n",
	            print);
}

/* The sentence that links to the archive. An archive of the wrong election is not described as
 * having failed a check, because it may itself be valid. */
static const char *archive_text(const struct site *s)
{
	if (s->a->cause == CAUSE_STRANGER)   /* another election's archive */
		return words_in(s->tag, "[The archive that was checked], which belongs to a different "
		                "election: %s kB.");
	if (s->a->verdict == AUDIT_PROBLEM)
		return words_in(s->tag, "[The archive that failed a check]: compare it with another copy. "
		                "%s kB.");
	return words_in(s->tag, "[The archive]: the election’s public record, with every vote "
	                        "encrypted. %s kB.");
}

bool site_has_tables(const struct audit *a)
{
	return a->verdict == AUDIT_GOOD && a->election != NULL &&
	       election_phase(a->election) == PHASE_FINAL;
}

void site_archive(const struct site *s)
{
	char text[HTML_NUMBER];

	html(s, "<p data-fact=\"size\">");
	html_link(s, "election.kalpis", archive_text(s),
	          html_number(text, s, (s->copy->len + 999) / 1000, 0));
	html(s, "</p>\n");
}

static void pictures(const struct site *s)
{
	char stem[SITE_NAME / 2], name[SITE_NAME];

	html_text(s, words_in(s->tag, "Pictures to share:"));
	for (uint16_t c = 0; c < s->m->contests_len; c++) {
		html_format(s, "%s <a href=\"%s\" data-fact=\"picture\">", c == 0 ? "" : ",",
		            site_name(name, s->m, s->language, site_picture(stem, c), "png"));
		html_in(s, &s->m->contests[c].title);
		html(s, "</a>");
	}
}

static void downloads(const struct site *s)
{
	char name[SITE_NAME];

	if (site_has_tables(s->a) && s->copy->base64 == NULL) {
		html_fill(s, "<div class=\"block\"><h3>%s</h3>\n<p>", words_in(s->tag, "Downloads"));
		html_link(s, site_name(name, s->m, s->language, "results", "xlsx"),
		          words_in(s->tag, "[The result for a spreadsheet]"));
		html(s, "</p>\n<p>");
		html_link(s, site_name(name, s->m, s->language, "results", "csv"),
		          words_in(s->tag, "[The same as CSV]"));
		html(s, "</p>\n<p>");
		html_link(s, "results.json", words_in(s->tag, "[The result as JSON], in NIST’s format for "
		                                      "election results"));
		html(s, "</p>\n<p>");
		if (!s->publisher.omits_documents)
			html_link(s, site_name(name, s->m, s->language, "result", "pdf"),
			          words_in(s->tag, "[The result as a printable sheet], for signing"));
		html(s, "</p>\n<p>");
		html_link(s, site_name(name, s->m, s->language, "wall", "html"),
		          words_in(s->tag, "[The result for a large screen]"));
		html(s, "</p>\n<p id=\"pictures\">");
		if (!s->publisher.omits_documents)
			pictures(s);
		html(s, "</p>\n</div>\n");
	}
}

/* No digits here: the page's own check rejects numbers that are not from the archive. */
static void stand_alone_verifiers(const struct site *s)
{
	html_fill(s, "<p>%s</p>\n<p>%s</p>\n",
	          words_in(s->tag, "Two verifiers need no installation. Download one from the Kalpis "
	                           "project’s release files, not from the organisers. On a Mac or "
	                           "Linux, make the file executable."),
	          words_in(s->tag, "On any computer with Python:"));
	html_command_of(s, "./kalpis-verify.pyz", "election.kalpis", "--fingerprint");
	html_fill(s, "<p>%s</p>\n", words_in(s->tag, "On Linux:"));
	html_command_of(s, "./kalpis-verify-linux-*", "election.kalpis", "");
}

void site_check(const struct site *s)
{
	html_section(s, "check");
	html_fill(s, "%s</h2>\n<p>%s</p></header>\n<div>",
	          words_in(s->tag, "You do not have to trust this page. Check the count yourself."),
	          words_in(s->tag, "The check runs on your own device, also offline, and uploads "
	                           "nothing."));
	site_checker(s);
	site_fingerprint(s);
	downloads(s);
	html_fill(s, "<div class=\"block\"><h3>%s</h3>\n",
	          words_in(s->tag, "With a program on your computer"));
	html_paragraph(s, NULL, words_in(s->tag, "To run all checks and repeat the count:"));
	html_command(s, "verify election.kalpis");
	html_paragraph(s, NULL, words_in(s->tag, "To check that a ballot was counted:"));
	html_command(s, "find NUMBER --archive election.kalpis");
	if (s->m == NULL || !manifest_is_belenios(s->m))   /* neither reads those ballots */
		stand_alone_verifiers(s);
	html(s, "</div>\n");
	checks(s);
	html(s, "</div></section>\n");
}

void site_sheet(const struct site *s)
{
	char print[OFFICE_FINGERPRINT_TEXT], head[OFFICE_FINGERPRINT_TEXT], words[WORDLIST_TEXT];

	office_fingerprint_format(print, s->m->election_id);
	office_fingerprint_format(head, s->a->head_id);
	html_fill(s,
	          "<section class=\"part only-print sheet\" aria-labelledby=\"h-sheet\">\n<h2 "
	          "id=\"h-sheet\">%s</h2>\n<ul class=\"lines\" data-fact=\"signers\"><li>%s</li><li>%s",
	          words_in(s->tag, "Signed by those who ran the election"), s->m->officer->name,
	          s->m->registrar->name);
	for (unsigned int i = 0; i < s->m->trustees_len; i++) {
		if (key_holders_is_server(s->m, i))
			continue;
		html_fill(s, "</li><li>%s", s->m->trustees[i].name);
	}
	html_fill(s, "</li></ul>\n<dl class=\"ids\"><dt>%s", words_in(s->tag, "Fingerprint"));
	wordlist_text(words, s->m->election_id);
	html_fill(s, "</dt><dd data-fact=\"sheet-fingerprint\">%s<br>%s</dd><dt>%s", print, words,
	          words_in(s->tag, "Last block"));
	html_format(s, "</dt><dd data-fact=\"last-block\">%s</dd></dl>\n</section>\n", head);
}
