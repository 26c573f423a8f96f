/*
 * officials.c: the result page's section on the officials, and on what each trustee signed.
 */
#include "voter-client/observer/site/site.h"

#include "common/office/due.h"
#include "common/office/key_holders.h"
#include "common/words/words.h"

/* Write one cell of a trustee's row. `all` is how many trustees took the step. Only a threshold of
 * trustees is needed, so a trustee who did not take it is shown neutrally, as "others did", unless
 * nobody took it. */
static void step_cell(const struct site *s, const char *fact, bool yes, unsigned int all)
{
	html_format(s, "<td data-fact=\"%s\">", fact);
	html(s, yes ? "<svg class=\"tick\" role=\"img\" aria-label=\"" : "");
	html_text(s, yes ? words_in(s->tag, "done") : all > 0 ? words_in(s->tag, "others did") :
	          words_in(s->tag, "nobody did"));
	html(s, yes ? "\"><use href=\"#tick\"/></svg></td>" : "</td>");
}

/* Whether this archive shows that all trustees signed the manifest. */
static bool is_manifest_signed(const struct site *s)
{
	return s->a->lines[AUDIT_CONSTITUTION].outcome == AUDIT_HELD;   /* HELD: passed */
}

static void trustee_row(const struct site *s, unsigned int i)
{
	const struct chronicle *day = &s->day->chronicle;
	const int all = s->m->day.closes_automatically ? 1 : 3;   /* opening, closing and end */
	int steps = trustee_in(day->opened, i + 1) + trustee_in(day->closed, i + 1) +
	            trustee_in(day->ended, i + 1);

	html_fill(s, "<tr><th scope=\"row\" data-fact=\"trustee\">%s</th>", s->m->trustees[i].name);
	step_cell(s, "signed-rules", is_manifest_signed(s), 0);
	if (steps == 0 || steps == all) {
		step_cell(s, "signed-phases", steps == all, 1);
	} else {
		html(s, "<td data-fact=\"signed-phases\">");
		html_say(s, words_in(s->tag, "%d of 3"), steps);
		html(s, "</td>");
	}
	step_cell(s, "decrypted", trustee_in(s->sum.shared, i + 1), trustee_count(s->sum.shared));
	html(s, "</tr>\n");
}

const char *site_one_host(const char *tag)
{
	return words_in(tag, "The servers that cosigned the result all have the same address, so their "
	                "signatures are not independent confirmations.");
}

/* Say how many servers cosigned the result, or warn that they all have one address. This is kept
 * out of the trustees' table: a server signs with its own key, whether or not its trustee took
 * part. */
static void cosignatures(const struct site *s)
{
	const unsigned int count = audit_cosigners(s->a, COSIGNED_RESULT);

	if (count == 0)
		return;
	html(s, "<p class=\"after\">");
	if (site_hosts(s->m) == 1)
		html_text(s, site_one_host(s->tag));
	else
		html_fact(s, "cosigned",
		          words_count(s->tag, "%u of %u servers has also cosigned the result.",
		                      "%u of %u servers have also cosigned the result.", count),
		          count, s->m->trustees_len);
	html(s, "</p>");
}

static void totals(const struct site *s)
{
	char text[HTML_NUMBER];

	html_fill(s,
	          "</tbody>\n<tfoot><tr><th scope=\"row\">%s</th><td "
	          "data-fact=\"all-signed\">%u</td><td></td><td "
	          "data-fact=\"all-decrypted\">%u</td></tr></tfoot>\n</table>\n<p class=\"after\" "
	          "data-fact=\"officials\">",
	          words_in(s->tag, "Total"), is_manifest_signed(s) ? s->m->trustees_len : 0,
	          trustee_count(s->sum.shared));
	html_say(s, words_count(s->tag, "%s person could vote. The list of voters was kept by %s.",
	                        "%s people could vote. The list of voters was kept by %s.",
	                        s->sum.voters),
	         html_number(text, s, s->sum.voters, 0), bidi_isolate(s->m->registrar->name).text);
	html(s, " ");
	html_say(s, words_in(s->tag, "The election officer was %s."),
	         bidi_isolate(s->m->officer->name).text);
	html(s, "</p>");
	cosignatures(s);
	html(s, "</div></section>\n");
}

void site_officials(const struct site *s)
{
	static const char *const COLUMNS[] = {
		WORDS("Trustee"), WORDS("Signed the rules"), WORDS("Signed each phase"),
		WORDS("Helped to decrypt"),
	};
	const bool has_server_key = key_holders_on_one_server(s->m) >= s->m->threshold;

	html_section(s, "who");
	if (has_server_key)
		html_text(s, words_in(s->tag, "One server alone could decrypt any ballot."));
	else if (s->m->threshold > 1)
		html_fact(s, "threshold", words_in(s->tag, "It takes the keys of %u of the %u trustees to "
		                                   "decrypt the result."),
		          s->m->threshold, s->m->trustees_len);
	else
		html_say(s, words_in(s->tag, "One trustee alone could decrypt any ballot."));
	html(s, "</h2>\n");
	if (has_server_key)
		html_paragraph(s, NULL, words_in(s->tag, "The trustees that are named after this server "
		                                 "are not people, and do not check each other. They are "
		                                 "keys that the server holds and uses automatically."));
	html_fill(s,
	          "<p>%s</p></header>\n<div><table class=\"grid\">\n<caption>%s</caption>\n<thead><tr>",
	          manifest_has_mixed(s->m) ?
	              words_in(s->tag, "In the public record, they decrypted the totals, and rankings "
	                               "that had been shuffled. No record can show what they did "
	                               "elsewhere.") :
	              words_in(s->tag, "In the public record, they decrypted the totals. No record can "
	                               "show what they did elsewhere."),
	          words_in(s->tag, "What each trustee did"));
	for (size_t i = 0; i < sizeof(COLUMNS) / sizeof(*COLUMNS); i++)
		html_fill(s, "<th scope=\"col\">%s</th>", words_in(s->tag, COLUMNS[i]));
	html(s, "</tr></thead>\n<tbody>\n");
	for (unsigned int i = 0; i < s->m->trustees_len; i++)
		trustee_row(s, i);
	totals(s);
}
