/*
 * reports.c: the result page's section on reported problems. Reports with cryptographic proof are
 * listed apart from unproven claims.
 */
#include "voter-client/observer/site/site.h"

#include "common/explain/result_complaints.h"
#include "common/explain/result_events.h"
#include "common/explain/result_register.h"
#include "common/words/words.h"

#include <string.h>

enum { NAME_BYTES = 96 };

static bool is_proof(const struct audit_report *r)
{
	return r->type == TX_EVIDENCE || r->is_proven;
}

/* --- one report ------------------------------------------------------------------------------ */

static const char *party(char out[static NAME_BYTES], const struct site *s,
                         const struct report_party *p)
{
	static const char *const NUMBERED[] = {
		[PARTY_TRUSTEE] = WORDS("Trustee %u"),
		[PARTY_NODE] = WORDS("Node %u"),
		[PARTY_KIOSK] = WORDS("Kiosk %u"),
	};

	if (p->role == PARTY_REGISTRAR)
		return words_in(s->tag, "Registrar");
	if (NUMBERED[p->role] == NULL)
		return words_in(s->tag, "Election officer");
	(void)snprintf(out, NAME_BYTES, words_in(s->tag, NUMBERED[p->role]),
	               p->index + (p->role == PARTY_NODE ? 1u : 0u));
	return out;
}

static const char *offence_text(const struct site *s, enum evidence_kind kind)
{
	switch (kind) {
	case EVIDENCE_DOUBLE_VOTE:
		return words_in(s->tag, "signed two conflicting messages about one block");
	case EVIDENCE_UNSOUND_BLOCK:
		return words_in(s->tag, "signed a block that can never be valid");
	case EVIDENCE_FALSE_MESSAGE:
		return words_in(s->tag, "signed a message that its own proofs refute");
	case EVIDENCE_BREACH:
		return words_in(s->tag, "promised to record a ballot, and did not");
	case EVIDENCE_TWO_FATES:
	case EVIDENCE_CAST_AND_TESTED:
		return words_in(s->tag, "signed two conflicting statements about one ballot");
	case EVIDENCE_FORK:
	case EVIDENCE_ROLLBACK:
	case EVIDENCE_FALSE_ANSWER:
		break;                          /* never in a transaction */
	}
	return words_in(s->tag, "broke a rule");
}

static void one(const struct site *s, const struct audit_report *r)
{
	char by[NAME_BYTES], about[NAME_BYTES];
	const char *who = party(by, s, &r->by);
	uint32_t voters;

	if (is_proof(r)) {
		html_say(s, words_in(s->tag, "%s %s. Reported by: %s."), party(about, s, &r->about),
		         offence_text(s, r->kind), who);
		return;
	}
	if (r->type == TX_INCIDENT)
		html_say(s, words_in(s->tag, "%s reports an incident (%s)."), who,
		         words_in(s->tag, incident_name(r->category)));
	else
		html_say(s, r->type == TX_COMPLAINT ? words_in(s->tag, "%s made a complaint.") :
		         words_in(s->tag, "%s made a report."), who);
	if (r->has_about) {
		html(s, " ");
		html_say(s, words_in(s->tag, "About: %s."), party(about, s, &r->about));
	}
	if (r->type == TX_REPORT && r->text[0] == '\0' && !complaints_decode(&voters, r))
		html_fill(s, " %s", words_in(s->tag, "The text of this report is not in this archive."));
}

/* --- the lists ------------------------------------------------------------------------------- */

static void block(const struct site *s, bool proofs, size_t count)
{
	const char *id = proofs ? "proofs" : "claims";
	char complaints[RESULT_TEXT];

	html_fill(s, "<div class=\"block\"><h3>%s",
	          proofs ? words_in(s->tag, "Reports with proof") :
	                   words_in(s->tag, "Reports without proof"));
	html_format(s, " (<span id=\"%s\" data-fact=\"%s\">%zu</span>)</h3>\n<p class=\"soft\">", id,
	            id, count);
	html_fill(s, "%s</p>\n",
	          proofs ? words_in(s->tag, "Signatures prove who broke a rule. You do not have to "
	                                    "trust the person who reported it.") :
	                   words_in(s->tag, "These are signed statements. Nobody has checked whether "
	                                    "they are true."));
	if (count > 0)
		html(s, "<ul class=\"said\">\n");
	for (size_t i = 0; i < s->a->reports_len; i++) {
		const struct audit_report *r = &s->a->reports[i];

		if (is_proof(r) != proofs || site_note(s, r) != NULL)
			continue;
		html(s, "<li data-fact=\"report\">");
		one(s, r);
		if (r->text[0] != '\0')
			html_fill(s, "<blockquote data-fact=\"report-text\">%s</blockquote>", r->text);
		if (r->has_about && r->about.index <= LIMIT_KIOSKS &&
		    result_complaints_text(complaints, r,
		                           bidi_isolate(s->day->kiosk[r->about.index].label).text,
		                           s->tag)[0] != '\0')
			html_fill(s, "<blockquote data-fact=\"complaints\">%s</blockquote>", complaints);
		html(s, "</li>\n");
	}
	html(s, count > 0 ? "</ul>\n</div>\n" : "</div>\n");
}

const char *site_incident(char out[static RESULT_TEXT], const struct manifest *m,
                          const struct audit_incident *i, const char *tag)
{
	const char *why = risk_explain_mismatch(m, i, tag);
	unsigned int said = (unsigned int)i->said, found = (unsigned int)i->found;
	char text[24];
	size_t len;

	switch (i->figure) {
	case FIGURE_BALLOTS:
		(void)snprintf(text, sizeof(text), "%llu", (unsigned long long)i->said);
		(void)snprintf(out, RESULT_TEXT, words_in(tag, "ballots cast: %s according to the closing "
		               "reports, %u in the public record"), text, found);
		break;
	case FIGURE_CLOSINGS:
		(void)snprintf(out, RESULT_TEXT, words_in(tag, "closing reports: %u received, %u expected"),
		               said, found);
		break;
	case FIGURE_TESTS:
		(void)snprintf(out, RESULT_TEXT, words_in(tag, "audits at device %u: %u according to its "
		               "closing report, %u in the public record"), i->kiosk, said, found);
		break;
	}
	len = strlen(out);
	if (why[0] != '\0')
		(void)snprintf(out + len, RESULT_TEXT - len, ". %s", why);
	return out;
}

static void incidents(const struct site *s)
{
	unsigned int more = (unsigned int)s->a->incidents_more;
	char text[RESULT_TEXT];

	if (s->a->incidents_len == 0)
		return;
	html_fill(s, "<div class=\"block\"><h3>%s</h3>\n<ul class=\"said\">\n",
	          words_in(s->tag, "Figures that do not match"));
	for (size_t i = 0; i < s->a->incidents_len; i++) {
		html(s, "<li>");
		html_fact(s, "mismatch", "%s", site_incident(text, s->m, &s->a->incidents[i], s->tag));
		html(s, "</li>\n");
	}
	if (more > 0) {
		html(s, "<li>");
		html_fact(s, "more-mismatches", words_count(s->tag, "and %u more", "and %u more", more),
		          more);
		html(s, "</li>\n");
	}
	html(s, "</ul></div>\n");
}

/* --- corrections and late ballots ------------------------------------------------------------- */

static void correction(const struct site *s, uint16_t unit)
{
	char text[RESULT_TEXT];

	if (result_events_corrections(text, s->a, unit, site_locale(s))[0] != '\0')
		html_fill(s, "<li data-fact=\"correction\">%s</li>\n", text);
}

static void kiosk_anomalies(const struct site *s, unsigned int kiosk)
{
	uint32_t waiting = election_kiosk_waiting(s->a->election, kiosk);

	if (waiting > 0) {
		html(s, "<li data-fact=\"lost-ballots\">");
		html_say(s, words_in(s->tag, "device %u: the public record lacks %u of the ballots in its "
		                     "closing report"), kiosk, waiting);
		html(s, "</li>\n");
	}
	if (election_is_approved(s->a->election, kiosk)) {
		html(s, "<li data-fact=\"approved\">");
		html_say(s, words_in(s->tag, "device %u: the trustees approved its closing report"), kiosk);
		html(s, "</li>\n");
	}
}

/* List the corrections to the roll, late and missing ballots, and closing reports that trustees
 * approved. These break no rule but matter in a dispute. page/src/anomalies.ts recomputes them. */
static void anomalies(const struct site *s)
{
	struct election_day day;

	if (!s->has_result || manifest_is_first(s->m))   /* format 1 */
		return;
	election_day(s->a->election, &day);
	html_fill(s, "<div class=\"block\"><h3>%s</h3>\n<ul class=\"said\">\n",
	          words_in(s->tag, "Corrections and late ballots"));
	for (uint16_t unit = 0; unit < s->m->units_len; unit++)
		correction(s, unit);
	html(s, "<li data-fact=\"late-ballots\">");
	html_say(s, words_in(s->tag, "late ballots: %u recorded after the polls closed"),
	         day.late);
	html(s, "</li>\n");
	for (unsigned int k = 0; k < LIMIT_KIOSKS; k++)
		kiosk_anomalies(s, k);
	html(s, "</ul></div>\n");
}

static void sentence(const struct site *s, size_t proofs, size_t claims)
{
	if (proofs + claims == 0) {
		html_text(s,
		          site_notes(s) == 0 ?
		              words_in(s->tag, "This copy of the record has no report of a problem.") :
		              words_in(s->tag, "Apart from the organiser’s notes, there are no reports."));
		if (s->a->incidents_len > 0 || (s->has_result && result_register_surplus(s->result) > 0))
			html_fill(s, " %s", words_in(s->tag, "However, some figures do not match."));
		return;
	}
	if (proofs > 0)
		html_say(s, words_count(s->tag, "%zu problem was reported with "
		                            "proof.", "%zu problems were reported with proof.",
		                        proofs), proofs);
	if (claims > 0) {
		html(s, proofs > 0 ? " " : "");
		html_say(s, words_count(s->tag, "%zu report was made without "
		                            "proof.", "%zu reports were made without proof.",
		                        claims), claims);
	}
	if (proofs == 0)
		html_fill(s, " %s",
		          words_in(s->tag, "No report in this copy proves a breach of the rules."));
}

void site_reports(const struct site *s)
{
	size_t proofs = 0, claims;

	for (size_t i = 0; i < s->a->reports_len; i++)
		proofs += is_proof(&s->a->reports[i]);
	claims = s->a->reports_len - proofs - site_notes(s);
	html_section(s, "reports");
	html(s, "<span data-fact=\"reports\">");
	sentence(s, proofs, claims);
	html(s, "</span></h2>\n<p>");
	if (proofs + claims == 0)
		html_say(s, words_in(s->tag, "Reports by officials, trustees and servers would appear "
		                            "here."));
	else if (s->live == NULL)
		html_say(s, words_in(s->tag, "These reports are not used to verify the count."));
	html(s, "</p></header>\n<div>");
	incidents(s);
	block(s, true, proofs);
	block(s, false, claims);
	anomalies(s);
	html(s, "</div></section>\n");
}
