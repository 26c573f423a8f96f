/*
 * check.c: the result page's section on verifying the election yourself, and the signature lines of
 * its printed version.
 */
#include "voter-client/observer/site/site.h"

#include "common/office/key_holders.h"
#include "common/office/office.h"
#include "common/text/wordlist.h"
#include "common/words/words.h"

static const char *outcome(const struct site *s, enum audit_outcome outcome)
{
	switch (outcome) {
	case AUDIT_HELD:   /* HELD: passed */
		return words_in(s->tag, "passed");
	case AUDIT_FAILED:
		return words_in(s->tag, "FAILED");
	case AUDIT_MISSING:
		return words_in(s->tag, "missing");
	case AUDIT_NOT_RUN:
		break;
	}
	return words_in(s->tag, "not reached");
}

static void checks(const struct site *s)
{
	static const char *const COLUMNS[] = { WORDS("What it shows"), WORDS("Items"),
	                                       WORDS("Outcome"), NULL };
	char text[HTML_NUMBER];

	html(s, "<div class=\"block\" id=\"checks\"><h3>");
	html_fact(s, "checks", words_in(s->tag, "The %u checks"), (unsigned int)AUDIT_CHECKS);
	html_format(s, "</h3>\n<details%s><summary>", s->a->verdict == AUDIT_GOOD ? "" : " open");
	html_text(s, words_in(s->tag, "See what each one shows"));
	html(s, "</summary>\n<table class=\"checks\"><caption>");
	html_text(s, words_in(s->tag, "Results of the publisher’s check with voter-observer"));
	html(s, "</caption>\n");
	html_columns(s, COLUMNS);
	for (int i = 0; i < AUDIT_CHECKS; i++) {
		const struct audit_line *line = &s->a->lines[i];

		html_format(s, "<tr data-fact=\"check\"><th scope=\"row\">%d. <strong>%s</strong>: ",
		            i + 1, audit_check_name((enum audit_check)i));
		html_text(s, words_in(s->tag, audit_check_text((enum audit_check)i)));
		html_format(s, "</th><td class=\"num share\">%s</td><td class=\"num share\">",
		            html_number(text, s, line->count, 0));
		html_text(s, outcome(s, line->outcome));
		html(s, "</td></tr>\n");
	}
	html(s, "</tbody></table></details></div>\n");
}

void site_fingerprint(const struct site *s)
{
	char print[OFFICE_FINGERPRINT_TEXT], words[WORDLIST_TEXT];

	if (s->m == NULL)
		return;
	html(s, "<div class=\"block\"><h3>");
	html_text(s, words_in(s->tag, "Is this your election?"));
	html(s, "</h3>\n<p>");
	html_say(s, words_in(s->tag, "Compare this fingerprint with the one that was announced. "
	                     "If they differ, this page shows a different election."));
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
		html(s, "<div class=\"block\"><h3>");
		html_text(s, words_in(s->tag, "Downloads"));
		html(s, "</h3>\n<p>");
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

static void command(const struct site *s, const char *text, const char *typed)
{
	html(s, "<p>");
	html_text(s, text);
	html(s, "</p>\n");
	html_command(s, typed);
}

/* No digits here: the page's own check rejects numbers that are not from the archive. */
static void stand_alone_verifiers(const struct site *s)
{
	html(s, "<p>");
	html_text(s, words_in(s->tag, "Two verifiers need no installation. Download one from the "
	                              "Kalpis project’s release files, not from the organisers. "
	                              "On a Mac or Linux, make the file executable."));
	html(s, "</p>\n<p>");
	html_text(s, words_in(s->tag, "On any computer with Python:"));
	html(s, "</p>\n");
	html_command_of(s, "./kalpis-verify.pyz", "election.kalpis", "--fingerprint");
	html(s, "<p>");
	html_text(s, words_in(s->tag, "On Linux:"));
	html(s, "</p>\n");
	html_command_of(s, "./kalpis-verify-linux-*", "election.kalpis", "");
}

void site_check(const struct site *s)
{
	html_section(s, "check");
	html_say(s, words_in(s->tag, "You do not have to trust this page. Check the count yourself."));
	html(s, "</h2>\n<p>");
	html_say(s, words_in(s->tag, "The check runs on your own device, also offline, and uploads "
	                             "nothing."));
	html(s, "</p></header>\n<div>");
	site_checker(s);
	site_fingerprint(s);
	downloads(s);
	html(s, "<div class=\"block\"><h3>");
	html_text(s, words_in(s->tag, "With a program on your computer"));
	html(s, "</h3>\n");
	command(s, words_in(s->tag, "To run all checks and repeat the count:"),
	        "verify election.kalpis");
	command(s, words_in(s->tag, "To check that a ballot was counted:"),
	        "find NUMBER --archive election.kalpis");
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
	html(s, "<section class=\"part only-print sheet\" aria-labelledby=\"h-sheet\">\n<h2 "
	     "id=\"h-sheet\">");
	html_text(s, words_in(s->tag, "Signed by those who ran the election"));
	html(s, "</h2>\n<ul class=\"lines\" data-fact=\"signers\"><li>");
	html_text(s, s->m->officer->name);
	html(s, "</li><li>");
	html_text(s, s->m->registrar->name);
	for (unsigned int i = 0; i < s->m->trustees_len; i++) {
		if (key_holders_is_server(s->m, i))
			continue;
		html(s, "</li><li>");
		html_text(s, s->m->trustees[i].name);
	}
	html(s, "</li></ul>\n<dl class=\"ids\"><dt>");
	html_text(s, words_in(s->tag, "Fingerprint"));
	wordlist_text(words, s->m->election_id);
	html_format(s, "</dt><dd data-fact=\"sheet-fingerprint\">%s<br>%s</dd><dt>", print, words);
	html_text(s, words_in(s->tag, "Last block"));
	html_format(s, "</dt><dd data-fact=\"last-block\">%s</dd></dl>\n</section>\n", head);
}
